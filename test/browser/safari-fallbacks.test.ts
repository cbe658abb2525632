/** Editor fallbacks for features that Safari lacks, tested by emulating Safari's behaviour in Chromium. */

import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { png } from '../support/files.ts'
import { until } from '../support/program.ts'
import { hasBrowser, openBrowser } from './chromium.ts'
import { startBlogFixture, type BlogFixture } from './blog-fixture.ts'

const lines = Array.from({ length: 60 }, (_, number) => `Paragraph ${number}.`)

describe.skipIf(!hasBrowser)('editor with Safari limitations', { timeout: 60_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture
  let page: Page

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
    const context = await fixture.signedInContext(browser, 'ann')
    const { id } = await fixture.post({ title: 'Long', body: lines.join('\n\n') })
    page = await context.newPage()
    await page.goto(`${fixture.url}/admin/posts/${id}`)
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
    await page.evaluate(`{
      delete Document.prototype.caretPositionFromPoint
      const body = document.querySelector('#body')
      body.setSelectionRange(0, 0)
      body.scrollTop = 10 * parseFloat(getComputedStyle(body).lineHeight)
      const { left, top } = body.getBoundingClientRect()
      const dataTransfer = new DataTransfer()
      dataTransfer.items.add(new File([new Uint8Array([${[...png].join()}])], 'boat.png'))
      const [clientX, clientY] = [left + body.clientWidth - 30, top + 30]
      body.dispatchEvent(new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer, clientX, clientY }))
    }`)
    const text = page.locator('#body')
    const written = await until('the image is inserted', 30_000, async () => {
      const value = await text.inputValue()
      return value.includes('/media/') && value
    })
    expect(written).toMatch(/\nParagraph 5\.\n+!\[\]\(\/media\/boat-\w+\.png\)\n+Paragraph 6\.\n/)
  })
})
