/** The admin header and the newsletter email at desktop and phone widths. */

import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { renderNewsletter, wideTable } from '../support/newsletter-email.ts'
import { password, startBlogFixture, type BlogFixture } from './blog-fixture.ts'
import { axeViolations, hasBrowser, measureOverflow, openBrowser, withNewPage } from './chromium.ts'

describe.skipIf(!hasBrowser)('layout', { timeout: 120_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
    await fixture.blog.authors.add({ name: 'eva', role: 'admin', password }, 'tests')
  })
  afterAll(async () => {
    await browser.close()
    await fixture.stop()
  })

  test('the header’s links have the same position on every admin page', async () => {
    const page = await fixture.openTab(browser, 'eva')
    const positions = new Set<string>()
    for (const path of ['', '/posts', '/subscribers', '/settings', '/appearance']) {
      await page.goto(`${fixture.url}/admin${path}`)
      positions.add(
        await page.evaluate(
          "JSON.stringify([...document.querySelectorAll('.top a')].map((link) => link.getBoundingClientRect()))",
        ),
      )
    }
    expect(positions.size).toBe(1)
  })

  test('the phone header is one row, and its menu opens without JavaScript', async () => {
    const page = await fixture.openTab(browser, 'eva', { width: 320, javaScriptEnabled: false })
    await page.goto(`${fixture.url}/admin/posts`)
    expect((await page.locator('.top').boundingBox())?.height).toBeLessThan(64)
    await page.getByText('Menu', { exact: true }).press('Enter')
    expect(await measureOverflow(page)).toBeLessThanOrEqual(0)
    await page.getByRole('link', { name: 'Subscribers' }).press('Enter')
    await page.waitForURL('**/admin/subscribers')
  })

  test.each([
    { width: 1280, colorScheme: 'light' },
    { width: 320, colorScheme: 'dark' },
  ] as const)('the newsletter fits $width px and passes axe in $colorScheme mode', async (view) => {
    const body = `${wideTable}\n\n~~~js\nconst a = '${'x'.repeat(200)}' // long\n~~~\n\n> [!NOTE]\n> A [link](/).`
    const { html } = await renderNewsletter(fixture.blog, { body })
    await withNewPage(browser, view, async (page) => {
      await page.setContent(html)
      expect(await measureOverflow(page)).toBeLessThanOrEqual(0)
      expect((await page.locator('.stacked').boundingBox())?.width).toBeLessThan(view.width)
      expect(await axeViolations(page)).toEqual([])
    })
  })
})
