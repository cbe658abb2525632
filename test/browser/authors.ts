/** Helpers for tests in which each author has a separate browser context and server process. */

import { join } from 'node:path'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { expect } from 'vitest'

import { runToEnd, serve, type RunningServer } from '../support/program.ts'
import { axeViolations, saveScreenshot, measureOverflow } from './chromium.ts'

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

/** Blocks live collaboration requests, so that each author saves an independent edit. */
export async function blockCollaboration(...authors: readonly Author[]): Promise<void> {
  for (const { context } of authors) await context.route('**/together', (route) => route.abort())
}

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
  const text = page.locator('#body')
  await text.fill((await text.inputValue()).replace(search, replacement))
}

export async function save(page: Page): Promise<void> {
  await page.locator('#do-keep').click()
  await page.locator('#kept', { hasText: /^Saved$/ }).waitFor()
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
