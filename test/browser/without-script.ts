/** Steps for writing, moderating and changing the appearance with JavaScript disabled. */

import type { Browser, Locator, Page } from 'playwright-core'
import { expect } from 'vitest'

import { confirmPublication } from './authors.ts'
import { withNewPage } from './chromium.ts'
import { signIn, type BlogFixture } from './blog-fixture.ts'

const button = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: typeof name === 'string' })

/** Finds visible buttons that do nothing without JavaScript. */
const deadButtons = `
  [...document.querySelectorAll('button')]
    .filter((button) => button.checkVisibility() && (button.type === 'button' || !button.form))
    .map((button) => button.outerHTML)`

async function open(page: Page, url: string): Promise<void> {
  await page.goto(url)
  expect(await page.evaluate(deadButtons), url).toEqual([])
}

interface ImageFile {
  readonly name: string
  readonly mimeType: string
  readonly buffer: Buffer
}

async function write(page: Page, { url }: BlogFixture, picture: ImageFile): Promise<void> {
  await open(page, `${url}/admin/media`)
  await page.setInputFiles('#file', picture)
  await button(page, 'Upload').click()
  const markdown = await page.locator('.files .copied').first().inputValue()

  await open(page, `${url}/admin/posts/new`)
  await page.fill('#title', 'Without a script')
  await page.fill('#body', `It rained.\n\n${markdown}`)
  await page.fill('#at', '2090-01-01T09:30')
  await button(page, 'Publish').first().click()
  await confirmPublication(page)
  await page.locator('.status-badge.scheduled').waitFor()
  await page.fill('#at', '2020-01-01T09:30')
  await button(page, 'Update').first().click()
  await page.locator('#confirm').click()
  await page.getByRole('link', { name: 'View post' }).first().click()
  await page.locator('.prose img').waitFor()
}

/** Also checks that pressing Enter in a field does not activate a button such as "Show in menu". */
async function createPage(page: Page, { url }: BlogFixture): Promise<void> {
  await open(page, `${url}/admin/posts/new`)
  await page.fill('#title', 'Imprint')
  await page.getByLabel('Page').check()
  await button(page, 'Publish').first().click()
  await confirmPublication(page)
  const published = page.url()
  await page.press('#tags', 'Enter')
  const menu = page.getByRole('switch', { name: 'Show in menu' })
  expect([page.url(), await menu.getAttribute('aria-checked')]).toEqual([published, 'false'])
  await menu.click()
  await page.locator('[aria-checked=true]').waitFor()
}

async function resolveConflictAndRestore(page: Page, fixture: BlogFixture): Promise<void> {
  const post = await fixture.post({ title: 'Weather', body: 'It rained.', status: 'published' })
  await open(page, `${fixture.url}/admin/posts/${post.id}`)
  await page.fill('#body', 'It hailed.')
  await fixture.change(post, { body: 'It snowed.' }, 'ben')
  await button(page, 'Update').first().click()
  await button(page, 'Use Ben’s version').click()
  await page.getByText('Conflict resolved.').waitFor()
  expect(await page.inputValue('#body')).toBe('It snowed.')

  await fixture.change(post, { body: 'It thawed.' }, 'cho')
  await open(page, `${fixture.url}/admin/posts/${post.id}/conflicts`)
  await page.getByText('Write a new version').click()
  await page.getByLabel('Your version').fill('It stormed.')
  await button(page, 'Save my choice').click()
  await page.getByText('1 conflict resolved.').waitFor()
  expect((await fixture.readPost(post.id)).body).toBe('It stormed.')

  await page.getByRole('link', { name: 'History' }).click()
  await page
    .getByRole('link', { name: /^Restore/ })
    .last()
    .click()
  await button(page, 'Restore this revision').click()
  await page.getByText('Revision restored.').waitFor()
  expect(await page.inputValue('#body')).toBe('It rained.')
  await button(page, 'Update').first().click()
  await page.getByText('Post updated.').waitFor()
  expect((await fixture.readPost(post.id)).body).toBe('It rained.')
}

async function comment(page: Page, { url }: BlogFixture): Promise<void> {
  await open(page, `${url}/posts/without-a-script`)
  for (const words of ['Where was that?', 'Did it?']) {
    await page.fill('#author', 'Frances')
    await page.fill('#body', words)
    await button(page, 'Post comment').click()
  }
  await page
    .getByRole('link', { name: /^Edit or delete/ })
    .last()
    .click()
  await page.fill('#body', 'Did it rain?')
  await button(page, 'Save').click()
  await page.locator('#comment-notice', { hasText: 'Did it rain?' }).waitFor()
}

async function moderate(page: Page, { url }: BlogFixture): Promise<void> {
  await open(page, `${url}/admin/comments`)
  await page.locator('[name=every-above]').check()
  await button(page, 'Approve: selected comments').first().click()
  await button(page, 'Undo').waitFor()
  await page.goto(`${url}/posts/without-a-script`)
  await page.locator('.comment', { hasText: 'Did it rain?' }).waitFor()
}

/**
 * Without JavaScript, the colour input cannot select its checkbox, so it stays hidden until the checkbox is selected.
 */
async function changeAppearance(page: Page, { url }: BlogFixture): Promise<void> {
  await open(page, `${url}/admin/appearance`)
  const customColour = page.getByLabel('Custom colour')
  await customColour.uncheck()
  expect(await page.locator('#accent').isVisible()).toBe(false)
  await customColour.check()
  await page.fill('#accent', '#0a6b4f')
  await button(page, 'Preview').click()
  await page.frameLocator('[name=look]').locator('.masthead').waitFor()
  await button(page, 'Save').click()
  await page.getByText('Appearance saved.').waitFor()
}

/** @param name - an administrator's username. */
export async function runTasksWithoutScript(
  browser: Browser,
  fixture: BlogFixture,
  { name, picture }: { readonly name: string; readonly picture: ImageFile },
): Promise<void> {
  const view = { width: 1280, javaScriptEnabled: false }
  await withNewPage(browser, view, async (page) => {
    await signIn(page, fixture.url, name)
    await write(page, fixture, picture)
    await createPage(page, fixture)
    await resolveConflictAndRestore(page, fixture)
    await withNewPage(browser, view, (reader) => comment(reader, fixture))
    await moderate(page, fixture)
    await changeAppearance(page, fixture)
    const others = ['posts', 'settings', 'import', 'people', 'tokens', 'erasing', 'account']
    for (const path of others) await open(page, `${fixture.url}/admin/${path}`)
    await button(page, 'Sign out').click()
    await page.getByText('You are signed out.').waitFor()
  })
}
