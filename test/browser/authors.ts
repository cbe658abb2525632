/** What authors do in the editor, and sessions in which each has a separate browser context and server process. */

import { join } from 'node:path'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { expect } from 'vitest'

import { runToEnd, serve, type RunningServer } from '../support/program.ts'
import { variants } from '../support/rounds.ts'
import { axeViolations, saveScreenshot, measureOverflow } from './chromium.ts'
import { selectText } from './editor-body.ts'

const password = 'three words of theirs'

export interface Author {
  readonly name: string
  readonly server: RunningServer
  readonly context: BrowserContext
}

/**
 * Starts a server, creates an editor account and signs in.
 *
 * @param options.riak - the server's `RIAK_NODES`.
 */
export async function startAuthorSession(
  browser: Browser,
  name: string,
  options: { readonly folder: string; readonly riak: string },
): Promise<Author> {
  const server = await serve({
    RIAK_NODES: options.riak,
    RINGPOST_DATA: join(options.folder, name),
    SESSION_SECRET: 'a secret of thirty-two characters!!',
  })
  const args = ['author', 'add', name, '--role', 'editor']
  const added = await runToEnd(args, server.env, { input: `${password}\n` })
  expect(added.code, added.output).toBe(0)
  const context = await browser.newContext({ viewport: { width: 1280, height: 900 } })
  const page = await context.newPage()
  await page.goto(`${server.url}/admin/login`)
  await page.locator('#name').fill(name)
  await page.locator('#password').fill(password)
  await Promise.all([page.waitForURL(`${server.url}/admin`), page.keyboard.press('Enter')])
  await page.close()
  return { name, server, context }
}

const isPlainForm = (page: Page): Promise<boolean> => page.isVisible('textarea#body')

/** @param page - a subpath of the editor URL, such as `/history`. */
export async function openEditor(
  { context, server }: Author,
  id: string,
  page = '',
): Promise<Page> {
  const opened = await context.newPage()
  await opened.goto(`${server.url}/admin/posts/${id}${page}`)
  return opened
}

export async function replaceInBody(
  page: Page,
  search: string,
  replacement: string,
): Promise<void> {
  if (await isPlainForm(page)) {
    const field = page.locator('#body')
    await field.fill((await field.inputValue()).replace(search, replacement))
  } else {
    await selectText(page, search)
    await page.keyboard.insertText(replacement)
  }
}

/** Presses Update, and confirms if the post contains other people's changes. */
export async function save(page: Page): Promise<void> {
  const loaded = (await isPlainForm(page)) && page.waitForEvent('load')
  await page.locator('#do-keep').click()
  await loaded
  await finishPublishing(page)
}

/** Waits for the outcome of Publish or Update. @returns whether it is the confirmation page. */
export async function needsConfirmation(page: Page): Promise<boolean> {
  const confirm = page.locator('#confirm')
  const saved = page.locator(
    '#kept:text-matches("^(Saved|Your changes are live|To close the conflict)"), textarea#body',
  )
  await confirm.or(saved).waitFor({ timeout: 120_000 })
  return confirm.isVisible()
}

/** Accepts the confirmation page if there is one. */
export async function finishPublishing(page: Page): Promise<void> {
  if (await needsConfirmation(page)) await confirmPublication(page)
}

/** Accepts the publish step, and waits for the editor. */
export async function confirmPublication(page: Page): Promise<void> {
  await Promise.all([page.waitForURL(/done=/), page.locator('#confirm').click()])
}

export async function discardChanges(page: Page): Promise<void> {
  await Promise.all([
    page.waitForEvent('load'),
    page.getByRole('button', { name: 'Discard changes' }).click(),
  ])
}

/** Goes from the editor to History, restores the newest snapshot with this label and returns to the editor. */
export async function restoreSnapshot(page: Page, label: string): Promise<void> {
  await page.getByRole('link', { name: 'History', exact: true }).first().click()
  await page.getByRole('link', { name: label }).first().click()
  await page.getByRole('button', { name: 'Restore snapshot' }).click()
  await page.locator('.body-editor').waitFor()
}

/** A post as the API returns it. */
export interface ApiPost {
  readonly body: string
  readonly status: string
  readonly revision: string
  readonly conflicts: readonly unknown[]
}

export type Headers = Readonly<Record<string, string>>

export async function publish(
  { server }: Author,
  title: string,
  body: string,
  headers: Headers,
): Promise<string> {
  const response = await fetch(`${server.url}/api/posts`, {
    method: 'POST',
    headers,
    body: JSON.stringify({ title, body, status: 'published' }),
  })
  expect(response.status, await response.clone().text()).toBe(201)
  return ((await response.json()) as { id: string }).id
}

export async function fetchPost(
  { server }: Author,
  id: string,
  headers: Headers,
): Promise<ApiPost> {
  return (await (await fetch(`${server.url}/api/posts/${id}`, { headers })).json()) as ApiPost
}

/** Checks for axe violations and horizontal overflow, and saves a screenshot if enabled. */
export async function auditPage(page: Page, name: string): Promise<void> {
  expect(await axeViolations(page)).toEqual([])
  expect(await measureOverflow(page)).toBe(0)
  await saveScreenshot(page, name)
}

/** Audits the page at both widths, in dark and light. */
export async function auditLayouts(page: Page, name: string): Promise<void> {
  const views = variants(2, [
    [390, 'dark'],
    [1280, 'light'],
    [390, 'light'],
    [1280, 'dark'],
  ] as const)
  for (const [width, colorScheme] of views) {
    await page.setViewportSize({ width, height: 800 })
    await page.emulateMedia({ colorScheme })
    await auditPage(page, `${name}-${width}-${colorScheme}`)
  }
}
