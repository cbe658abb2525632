/** Names, titles and tags that are wider than a phone screen must wrap instead of overflowing. */

import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import {
  hasBrowser,
  saveScreenshot,
  openBrowser,
  measureOverflow,
  measureZoomedOverflow,
} from './chromium.ts'
import { startBlogFixture, password, type BlogFixture } from './blog-fixture.ts'
import { variants } from '../support/rounds.ts'

const word = 'Donaudampfschifffahrtselektrizitätenhauptbetriebswerkbauunterbeamtengesellschaft'
const tag = 'rindfleischetikettierungsüberwachungsaufgaben'
const name = 'Wolfeschlegelsteinhausenbergerdorff'

describe.skipIf(!hasBrowser)('long words', { timeout: 240_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture
  let id: string

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
    const { blog } = fixture
    await blog.authors.add({ name: 'dan', role: 'admin', password, displayName: name }, 'tests')
    await blog.changeSettings(
      { title: name, stuff: [{ name: word, url: 'https://example.org/' }] },
      'dan',
    )
    const tags = [tag, 'tea']
    for (const title of [`${word} 1`, word, `${word} 2`]) {
      const post = await fixture.post({
        title,
        body: word,
        tags,
        author: name,
        status: 'published',
      })
      if (title === word) id = post.id
    }
    await blog.comments.add(id, { author: name, body: word }, { verdict: 'approved' })
    await blog.comments.add(id, { author: name, body: word }, { verdict: 'pending' })
    await blog.settle()
  })
  afterAll(async () => {
    await browser.close()
    await fixture.stop()
  })

  async function expectNoOverflow(page: Page, path: string): Promise<void> {
    await page.goto(fixture.url + path)
    await saveScreenshot(page, `long ${path}`)
    expect.soft(await measureOverflow(page), path).toBeLessThanOrEqual(0)
    expect
      .soft(await measureZoomedOverflow(page), `${path} at 200% font size`)
      .toBeLessThanOrEqual(0)
  }

  test.each(variants(1, [320, 1280]))('wrap on every public page at %d px', async (width) => {
    const reader = await browser.newContext({ viewport: { width, height: 900 } })
    const page = await reader.newPage()
    const slug = (await fixture.readPost(id)).slug
    for (const path of [
      '/',
      `/posts/${slug}`,
      '/tags',
      `/tags/${tag}`,
      '/archive',
      '/search?q=tea',
    ]) {
      await expectNoOverflow(page, path)
    }
    await reader.close()
  })

  test.each(variants(1, [320, 1280]))('wrap on every admin page at %d px', async (width) => {
    const page = await fixture.openTab(browser, 'dan', { width })
    await page.goto(`${fixture.url}/admin`)
    const menu = await page.evaluate<string[]>(
      "[...document.querySelectorAll('.top nav a, .shortcuts a')].map(({ pathname }) => pathname)",
    )
    const post = `/admin/posts/${id}`
    for (const path of ['/admin', ...menu, post, `${post}/history`, `${post}/around`]) {
      await expectNoOverflow(page, path)
    }
  })
})
