/** Names, titles and tags that are wider than a phone screen must wrap instead of overflowing. */

import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { hasBrowser, keepPicture, openBrowser, overflow, overflowEnlarged } from './chromium.ts'
import { openDesk, password, type Desk } from './desk.ts'

const word = 'Donaudampfschifffahrtselektrizitätenhauptbetriebswerkbauunterbeamtengesellschaft'
const tag = 'rindfleischetikettierungsüberwachungsaufgaben'
const name = 'Wolfeschlegelsteinhausenbergerdorff'

describe.skipIf(!hasBrowser)('long words', { timeout: 240_000 }, () => {
  let browser: Browser
  let desk: Desk
  let id: string

  beforeAll(async () => {
    ;[browser, desk] = await Promise.all([openBrowser(), openDesk()])
    const { blog } = desk
    await blog.authors.add({ name: 'dan', role: 'admin', password, displayName: name }, 'tests')
    await blog.changeSettings(
      { title: name, stuff: [{ name: word, url: 'https://example.org/' }] },
      'dan',
    )
    const tags = [tag, 'tea']
    for (const title of [`${word} 1`, word, `${word} 2`]) {
      const post = await desk.post({ title, body: word, tags, author: name, status: 'published' })
      if (title === word) id = post.id
    }
    await blog.comments.add(id, { author: name, body: word }, { verdict: 'approved' })
    await blog.comments.add(id, { author: name, body: word }, { verdict: 'pending' })
    await blog.settle()
  })
  afterAll(async () => {
    await browser.close()
    await desk.stop()
  })

  async function judge(page: Page, path: string): Promise<void> {
    await page.goto(desk.url + path)
    await keepPicture(page, `long ${path}`)
    expect.soft(await overflow(page), path).toBeLessThanOrEqual(0)
    expect.soft(await overflowEnlarged(page), `${path} at 200% font size`).toBeLessThanOrEqual(0)
  }

  test.each([1280, 320])('wrap on every public page at %d px', async (width) => {
    const reader = await browser.newContext({ viewport: { width, height: 900 } })
    const page = await reader.newPage()
    const slug = (await desk.now(id)).slug
    for (const path of [
      '/',
      `/posts/${slug}`,
      '/tags',
      `/tags/${tag}`,
      '/archive',
      '/search?q=tea',
    ]) {
      await judge(page, path)
    }
    await reader.close()
  })

  test.each([1280, 320])('wrap on every admin page at %d px', async (width) => {
    const admin = await desk.sitDown(browser, 'dan', { width })
    const page = await admin.newPage()
    await page.goto(`${desk.url}/admin`)
    const menu = await page.evaluate<string[]>(
      "[...document.querySelectorAll('.top nav a, .doors a')].map(({ pathname }) => pathname)",
    )
    const post = `/admin/posts/${id}`
    for (const path of ['/admin', ...menu, post, `${post}/history`, `${post}/around`]) {
      await judge(page, path)
    }
    await admin.close()
  })
})
