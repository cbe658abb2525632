/** Admin pages in the browser's language, checked for overflow with long labels and right-to-left layout. */

import { expect, onTestFinished, test } from 'vitest'

import {
  axeViolations,
  hasBrowser,
  saveScreenshot,
  openBrowser,
  measureOverflow,
} from './chromium.ts'
import { password, startBlogFixture } from './blog-fixture.ts'

test.skipIf(!hasBrowser)(
  'the admin UI is in German for a German browser and does not overflow horizontally',
  { timeout: 240_000 },
  async () => {
    const [browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
    onTestFinished(() => browser.close().then(fixture.stop))
    const post = await fixture.post({ title: 'Brot', body: 'Mehl.', status: 'published' })
    await fixture.change(post, { title: 'Brot backen' }, 'ben')
    await fixture.blog.authors.add({ name: 'dora', role: 'admin', password }, 'tests')
    const page = await fixture.openTab(browser, 'dora', { locale: 'de-DE' })
    const errors: Error[] = []
    page.on('pageerror', (error) => errors.push(error))
    const path = `/admin/posts/${post.id}`
    const others = ['/admin/account', '/admin/authors/profile?author=ann', '/admin/redirects']
    await fixture.blog.redirects.set([{ from: `/${'alt'.repeat(30)}`, to: '/', status: 301 }], {
      by: 'dora',
    })
    for (const pagePath of ['/admin', '/admin/posts', path, `${path}/history`, ...others]) {
      await page.setViewportSize({ width: 1280, height: 900 })
      await page.goto(fixture.url + pagePath)
      const name = `de-${pagePath.replace(/\W+/g, '-')}`
      await saveScreenshot(page, name)
      expect(await page.getAttribute('html', 'lang')).toBe('de')
      await page.setViewportSize({ width: 320, height: 900 })
      expect(await measureOverflow(page), `${pagePath} overflows`).toBeLessThanOrEqual(0)
      expect(await axeViolations(page), pagePath).toEqual([])
      await page.evaluate(`document.documentElement.dir = 'rtl'`)
      expect(
        await measureOverflow(page),
        `${pagePath} overflows in right-to-left layout`,
      ).toBeLessThanOrEqual(0)
      await page.setViewportSize({ width: 1280, height: 900 })
      await saveScreenshot(page, `${name}-rtl`)
    }
    await page.goto(fixture.url + path)
    await page.locator('#body').fill('Mehl und Wasser.')
    await page.getByRole('button', { name: 'Aktualisieren' }).first().click()
    await page.getByText('Deine Änderungen sind online', { exact: true }).waitFor()
    await page.getByText('3 Wörter').waitFor()
    expect(errors).toEqual([])
  },
)
