/**
 * Browser translation replaces each text node with two nested `font` elements, including nodes that scripts add later.
 * This must not affect the saved content.
 */

import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { until } from '../support/program.ts'
import { hasBrowser, openBrowser } from './chromium.ts'
import { startBlogFixture, type BlogFixture } from './blog-fixture.ts'

/** Imitates Chrome's translator, using upper case as the target language. */
const translator = `addEventListener('DOMContentLoaded', () => {
  const isLeft = 'script, style, textarea, font, [translate=no]'
  const one = (text) => {
    if (text.parentElement?.closest(isLeft) !== null || text.data.trim() === '') return
    const [outer, inner] = [document.createElement('font'), document.createElement('font')]
    inner.textContent = text.data.toUpperCase()
    outer.append(inner)
    text.replaceWith(outer)
  }
  const all = (node) => {
    if (node.nodeType === Node.TEXT_NODE) return one(node)
    const walker = document.createTreeWalker(node, NodeFilter.SHOW_TEXT)
    const texts = []
    while (walker.nextNode()) texts.push(walker.currentNode)
    texts.forEach(one)
  }
  all(document.body)
  new MutationObserver((changes) => changes.forEach(({ addedNodes }) => addedNodes.forEach(all)))
    .observe(document.body, { childList: true, subtree: true })
})`

describe.skipIf(!hasBrowser)('editor under browser translation', { timeout: 60_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
  })
  afterAll(async () => {
    await browser.close()
    await fixture.stop()
  })

  test('saves the untranslated input and does not repeat the status message', async () => {
    const post = await fixture.post({ title: 'Bread', body: 'Flour.', tags: ['oven'] })
    const page = await fixture.openTab(browser, 'ann')
    await page.addInitScript(translator)
    const errors: Error[] = []
    page.on('pageerror', (error) => errors.push(error))
    await page.goto(`${fixture.url}/admin/posts/${post.id}`)
    const saveStatus = page.locator('#kept')
    await page.locator('#body').press('Control+End')
    await page.keyboard.type(' Water.')
    await saveStatus.getByText('SAVED', { exact: true }).waitFor()
    await page.evaluate(`{
      window.said = []
      new MutationObserver(() => kept.ariaLive !== 'off' && said.push(kept.textContent)).observe(kept, { childList: true, subtree: true })
    }`)
    await page.keyboard.type(' Salt.')
    expect(await page.evaluate('said')).toEqual([])
    await page.keyboard.press('Control+s')
    await until('the post is saved', 10_000, async () =>
      (await fixture.readPost(post.id)).body.includes('Salt'),
    )
    expect(await fixture.readPost(post.id)).toMatchObject({
      title: 'Bread',
      body: 'Flour. Water. Salt.',
      tags: ['oven'],
    })
    expect(errors).toEqual([])
  })
})
