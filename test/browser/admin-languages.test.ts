/** Admin pages in the browser's language, checked for overflow with long labels and right-to-left layout. */

import { expect, test } from 'vitest'

import { axeViolations, hasBrowser, keepPicture, openBrowser, overflow } from './chromium.ts'
import { closeBrowser, openDesk } from './desk.ts'

test.skipIf(!hasBrowser)(
  'the admin UI is in German for a German browser and does not overflow horizontally',
  { timeout: 240_000 },
  async () => {
    const [browser, desk] = await Promise.all([openBrowser(), openDesk()])
    const post = await desk.post({ title: 'Brot', body: 'Mehl.', status: 'published' })
    await desk.change(post, { title: 'Brot backen' }, 'ben')
    const ann = await desk.sitDown(browser, 'ann', { locale: 'de-DE' })
    const page = await ann.newPage()
    const errors: Error[] = []
    page.on('pageerror', (error) => errors.push(error))
    const path = `/admin/posts/${post.id}`
    for (const at of ['/admin', '/admin/posts', path, `${path}/history`, '/admin/account']) {
      await page.setViewportSize({ width: 1280, height: 900 })
      await page.goto(desk.url + at)
      const name = `de-${at.replace(/\W+/g, '-')}`
      await keepPicture(page, name)
      expect(await page.getAttribute('html', 'lang')).toBe('de')
      await page.setViewportSize({ width: 320, height: 900 })
      expect(await overflow(page), `${at} overflows`).toBeLessThanOrEqual(0)
      expect(await axeViolations(page), at).toEqual([])
      await page.evaluate(`document.documentElement.dir = 'rtl'`)
      expect(await overflow(page), `${at} overflows in right-to-left layout`).toBeLessThanOrEqual(0)
      await page.setViewportSize({ width: 1280, height: 900 })
      await keepPicture(page, `${name}-rtl`)
    }
    await page.goto(desk.url + path)
    await page.locator('#body').fill('Mehl und Wasser.')
    await page.getByRole('button', { name: 'Aktualisieren' }).first().click()
    await page.getByText('Gespeichert', { exact: true }).waitFor()
    await page.getByText('3 Wörter').waitFor()
    expect(errors).toEqual([])
    await closeBrowser(ann)
    await browser.close()
    await desk.stop()
  },
)
