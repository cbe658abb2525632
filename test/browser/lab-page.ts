/** What a user does on the Lab's main page. */

import type { Page } from 'playwright-core'

const timeout = 120_000

export const press = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click()

export const waitForText = (
  page: Page,
  selector: string,
  hasText: string | RegExp,
): Promise<void> => page.locator(selector, { hasText }).first().waitFor({ timeout })

export async function partition(page: Page): Promise<void> {
  await press(page, 'Partition the network')
  await waitForText(page, '#summary', 'The network is partitioned')
}

/** Replaces text in an author's editor and saves. @returns the editor's status message. */
export async function saveEdit(
  page: Page,
  author: 'Ana' | 'Ben',
  from: string | RegExp,
  to: string,
): Promise<string> {
  const form = `form[data-by=${author}]`
  const area = page.locator(`${form} textarea:not([readonly])`)
  await area.fill((await area.inputValue({ timeout })).replace(from, to))
  await page.locator(`${form} button`).click()
  await waitForText(page, `${form} output`, /^(?:Saved|Write)/)
  return page.locator(`${form} output`).innerText()
}
