/** Authors at work: each in a browser of their own, at a server of their own. */

import { join } from 'node:path'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { expect } from 'vitest'

import { runToEnd, serve, type RunningServer } from '../support/program.ts'
import { axeViolations, keepPicture, overflow } from './chromium.ts'

const password = 'three words of theirs'

export interface Author {
  readonly name: string
  readonly server: RunningServer
  readonly context: BrowserContext
}

/** @param at.riak - the nodes that this server talks to. */
export async function sitDown(
  browser: Browser,
  name: string,
  at: { readonly folder: string; readonly riak: string },
): Promise<Author> {
  const server = await serve({
    RIAK_NODES: at.riak,
    RINGPOST_DATA: join(at.folder, name),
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

/** Their windows do not hear of each other, so that each saves a text of its own. */
export async function keepApart(...authors: readonly Author[]): Promise<void> {
  for (const { context } of authors) await context.route('**/together', (route) => route.abort())
}

/** @param page - below the text's own, such as `/history`. */
export async function open({ context, server }: Author, id: string, page = ''): Promise<Page> {
  const opened = await context.newPage()
  await opened.goto(`${server.url}/admin/posts/${id}${page}`)
  return opened
}

/** As somebody who types: over words of the text. */
export async function write(page: Page, words: string, instead: string): Promise<void> {
  const text = page.locator('#body')
  await text.fill((await text.inputValue()).replace(words, instead))
}

export async function save(page: Page): Promise<void> {
  await page.locator('#do-keep').click()
  await page.locator('#kept', { hasText: /^Saved$/ }).waitFor()
}

/** What programs are told of a text. */
export interface Stored {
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
  const answer = await fetch(`${server.url}/api/posts`, {
    method: 'POST',
    headers,
    body: JSON.stringify({ title, body, status: 'published' }),
  })
  expect(answer.status, await answer.clone().text()).toBe(201)
  return ((await answer.json()) as { id: string }).id
}

export async function read({ server }: Author, id: string, headers: Headers): Promise<Stored> {
  return (await (await fetch(`${server.url}/api/posts/${id}`, { headers })).json()) as Stored
}

/** Nothing for axe to object to, nothing off the side; a picture where they are wanted. */
export async function judged(page: Page, name: string): Promise<void> {
  expect(await axeViolations(page)).toEqual([])
  expect(await overflow(page)).toBe(0)
  await keepPicture(page, name)
}
