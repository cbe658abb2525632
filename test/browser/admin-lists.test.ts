/** The admin post list and the appearance page, by keyboard, at phone width and without JavaScript. */

import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import {
  axeViolations,
  hasBrowser,
  collectPageProblems,
  openBrowser,
  measureOverflow,
} from './chromium.ts'
import { startBlogFixture, password, type BlogFixture } from './blog-fixture.ts'

describe.skipIf(!hasBrowser)('admin post list and appearance page', { timeout: 120_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
    await fixture.blog.authors.add({ name: 'dora', role: 'admin', password }, 'tests')
  })
  afterAll(async () => {
    await browser.close()
    await fixture.stop()
  })

  const press = (page: Page, name: string): Promise<void> =>
    page.getByRole('button', { name, exact: true }).press('Enter')

  test.each([
    [1280, true],
    [320, false],
  ])(
    'tags and unpublishes selected posts, then undoes the last action (%i px, JavaScript: %s)',
    async (width, javaScriptEnabled) => {
      const { id, title } = await fixture.post({ title: `Boats ${width}`, status: 'published' })
      const page = await fixture.openTab(browser, 'dora', { width, javaScriptEnabled })
      await page.goto(`${fixture.url}/admin/posts`)
      const checkbox = page.getByLabel(`Select: ${title}`)
      await checkbox.press('Space')
      expect(await measureOverflow(page)).toBeLessThanOrEqual(0)
      if (javaScriptEnabled) expect(await axeViolations(page)).toEqual([])
      await page.locator('.many [name=tag]').fill('Sea')
      await page.keyboard.press('Enter')
      await page.getByText('Tag added to 1 post.').waitFor()
      await checkbox.press('Space')
      await press(page, 'Unpublish')
      await page.locator('.status-badge.draft').waitFor()
      await press(page, 'Undo')
      await page.locator('.status-badge.draft').waitFor({ state: 'detached' })
      expect(await fixture.readPost(id)).toMatchObject({ status: 'published', tags: ['sea'] })
    },
  )

  test('selects a theme by thumbnail, previews a post in dark mode and reorders the menu', async () => {
    await fixture.post({ title: 'The newest', status: 'published' })
    await fixture.blog.changeSettings({ about: 'Notes from the harbour.' }, 'dora')
    const page = await fixture.openTab(browser, 'dora')
    const problems = collectPageProblems(page, fixture.url)
    await page.goto(`${fixture.url}/admin/appearance`)
    await page.frameLocator('[title=Letter]').getByText('The newest').waitFor({ state: 'attached' })
    expect(await axeViolations(page)).toEqual([])
    const swatch = await page.inputValue('#accent')
    await page.locator('.themes > div', { hasText: 'Poster' }).click({ position: { x: 30, y: 30 } })
    expect(await page.inputValue('#accent')).not.toBe(swatch)
    await page.getByLabel('Preview a post').check()
    await page.getByLabel('Dark', { exact: true }).check()
    await press(page, 'Move up: About')
    await page.keyboard.press('Enter')
    const previewStateScript = `(({ documentElement, body }) => [
      getComputedStyle(documentElement).colorScheme, body?.querySelector('h1')?.textContent, body?.querySelector('nav a')?.textContent,
    ].join())(document.querySelector('[name=look]').contentDocument)`
    await expect
      .poll(() => page.evaluate(previewStateScript).catch(String), { timeout: 60_000 })
      .toBe('dark,The newest,About')
    await press(page, 'Save')
    await page.getByText('Appearance saved.').waitFor()
    const { look } = await fixture.blog.settings()
    expect([look.preset, look.menu?.[0]]).toEqual(['poster', { url: '/about' }])
    expect(problems).toEqual({ errors: [], foreign: [] })
  })
})
