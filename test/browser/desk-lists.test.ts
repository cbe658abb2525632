/** The admin post list and the appearance page, by keyboard, at phone width and without JavaScript. */

import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { axeViolations, hasBrowser, listen, openBrowser, overflow } from './chromium.ts'
import { closeBrowser, openDesk, password, type Desk } from './desk.ts'

describe.skipIf(!hasBrowser)('admin post list and appearance page', { timeout: 120_000 }, () => {
  let browser: Browser
  let desk: Desk

  beforeAll(async () => {
    ;[browser, desk] = await Promise.all([openBrowser(), openDesk()])
    await desk.blog.authors.add({ name: 'dora', role: 'admin', password }, 'tests')
  })
  afterAll(async () => {
    await browser.close()
    await desk.stop()
  })

  const press = (page: Page, name: string): Promise<void> =>
    page.getByRole('button', { name, exact: true }).press('Enter')

  test.each([
    [1280, true],
    [320, false],
  ])(
    'tags and unpublishes selected posts, then undoes the last action (%i px, JavaScript: %s)',
    async (width, javaScriptEnabled) => {
      const { id, title } = await desk.post({ title: `Boats ${width}`, status: 'published' })
      const context = await desk.sitDown(browser, 'dora', { width, javaScriptEnabled })
      const page = await context.newPage()
      await page.goto(`${desk.url}/admin/posts`)
      const tick = page.getByLabel(`Select: ${title}`)
      await tick.press('Space')
      expect(await overflow(page)).toBeLessThanOrEqual(0)
      if (javaScriptEnabled) expect(await axeViolations(page)).toEqual([])
      await page.locator('.many [name=tag]').fill('Sea')
      await page.keyboard.press('Enter')
      await page.getByText('1 post updated.').waitFor()
      await tick.press('Space')
      await press(page, 'Unpublish')
      await page.locator('.shelf.draft').waitFor()
      await press(page, 'Undo')
      await page.locator('.shelf.draft').waitFor({ state: 'detached' })
      expect(await desk.now(id)).toMatchObject({ status: 'published', tags: ['sea'] })
      await closeBrowser(context)
    },
  )

  test('selects a theme by thumbnail, previews a post in dark mode and reorders the menu', async () => {
    await desk.post({ title: 'The newest', status: 'published' })
    const context = await desk.sitDown(browser, 'dora')
    const page = await context.newPage()
    const complaints = listen(page, desk.url)
    await page.goto(`${desk.url}/admin/appearance`)
    await page.frameLocator('[title=Letter]').getByText('The newest').waitFor({ state: 'attached' })
    expect(await axeViolations(page)).toEqual([])
    const swatch = await page.inputValue('#accent')
    await page.locator('.themes > div', { hasText: 'Poster' }).click({ position: { x: 30, y: 30 } })
    expect(await page.inputValue('#accent')).not.toBe(swatch)
    await page.getByLabel('Preview a post').check()
    await page.getByLabel('Dark', { exact: true }).check()
    await press(page, 'Move up: About')
    await page.keyboard.press('Enter')
    const shown = `(({ documentElement, body }) => [
      getComputedStyle(documentElement).colorScheme, body?.querySelector('h1')?.textContent, body?.querySelector('nav a')?.textContent,
    ].join())(document.querySelector('[name=look]').contentDocument)`
    await expect
      .poll(() => page.evaluate(shown).catch(String), { timeout: 60_000 })
      .toBe('dark,The newest,About')
    await press(page, 'Save')
    await page.getByText('Appearance saved.').waitFor()
    const { look } = await desk.blog.settings()
    expect([look.preset, look.menu?.[0]]).toEqual(['poster', { url: '/about' }])
    expect(complaints).toEqual({ errors: [], foreign: [] })
    await closeBrowser(context)
  })
})
