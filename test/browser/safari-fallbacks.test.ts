/** Editor fallbacks for features that Safari lacks, tested by emulating Safari's behaviour in Chromium. */

import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'

import { png } from '../support/files.ts'
import { until } from '../support/program.ts'
import { hasBrowser, openBrowser } from './chromium.ts'
import { startBlogFixture, type BlogFixture } from './blog-fixture.ts'
import { dropFile, readBody } from './editor-body.ts'

const lines = Array.from({ length: 60 }, (_, number) => `Paragraph ${number}.`)

describe.skipIf(!hasBrowser)('editor with Safari limitations', { timeout: 60_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture
  let page: Page

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
  })
  beforeEach(async () => {
    const { id } = await fixture.post({ title: 'Long', body: lines.join('\n\n') })
    page = await fixture.openTab(browser, 'ann')
    await page.goto(`${fixture.url}/admin/posts/${id}`)
    await page.click('#preview')
    await page.frameLocator('iframe').getByText('Paragraph 59.').waitFor()
  })
  afterAll(async () => {
    await browser.close()
    await fixture.stop()
  })

  test('keeps the preview scroll position while typing, without relying on scroll events', async () => {
    const root = "document.querySelector('iframe').contentDocument.scrollingElement"
    await page.evaluate(`${root}.scrollTop = 700`)
    await page.locator('#body').press('Control+Home')
    await page.keyboard.type('Begun. ')
    await page.frameLocator('iframe').getByText('Begun. Paragraph 0.').waitFor()
    expect(await page.evaluate(`${root}.scrollTop`)).toBe(700)
  })

  test('inserts an image at the drop position without caretPositionFromPoint', async () => {
    await page.evaluate('delete Document.prototype.caretPositionFromPoint')
    await dropFile(page, 'Paragraph 5.', 'boat.png', png)
    const written = await until('the image is inserted', 30_000, async () => {
      const value = await readBody(page)
      return value.includes('/media/') && value
    })
    expect(written).toMatch(/\nParagraph 5\.\n+!\[\]\(\/media\/boat-\w+\.png\)\n+Paragraph 6\.\n/)
  })
})
