/** Accessibility, size and layout checks for every theme. */

import { gzipSync } from 'node:zlib'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { homeNames, presetNames } from '../../buckets/sites/theme.ts'
import { findHtmlErrors } from '../support/validate-html.ts'
import { isFullRun, variants } from '../support/rounds.ts'
import { serveSample, type ServedSample } from './blogs.ts'
import {
  withNewPage,
  axeViolations,
  hasBrowser,
  saveScreenshot,
  collectPageProblems,
  openBrowser,
  measureOverflow,
  measureZoomedOverflow,
} from './chromium.ts'

const views = [
  [1280, 'light'],
  [320, 'dark'],
] as const

const watchShifts = `
  window.shifted = 0
  new PerformanceObserver((list) => {
    for (const entry of list.getEntries()) if (!entry.hadRecentInput) window.shifted += entry.value
  }).observe({ type: 'layout-shift', buffered: true })
`

/** Evaluates to the number of characters in the longest line of the first paragraph. */
const longestLine = `{
  const text = document.querySelector('.prose p').firstChild
  const lines = new Map()
  const letter = new Range()
  for (let at = 0; at < text.length; at++) {
    letter.setStart(text, at)
    letter.setEnd(text, at + 1)
    const { top } = letter.getBoundingClientRect()
    lines.set(top, (lines.get(top) ?? '') + text.data[at])
  }
  Math.max(...[...lines.values()].map((line) => line.trim().length))
}`

describe.skipIf(!hasBrowser)('theme', () => {
  let browser: Browser
  let sample: ServedSample

  beforeAll(async () => {
    sample = await serveSample()
    browser = await openBrowser()
  })
  afterAll(async () => {
    await browser.close()
    sample.close()
  })

  /** @param turn - selects the view in which CI runs axe. It alternates between a theme's pages, and between themes. */
  async function auditPage(page: Page, name: string, turn: number): Promise<void> {
    for (const [index, [width, colorScheme]] of views.entries()) {
      const view = `${name}, ${width} px, ${colorScheme}`
      await page.setViewportSize({ width, height: 900 })
      await page.emulateMedia({ colorScheme })
      await saveScreenshot(page, view)
      expect(await measureOverflow(page), view).toBeLessThanOrEqual(0)
      if (isFullRun || index === turn % views.length)
        expect(await axeViolations(page), view).toEqual([])
    }
    expect(await measureZoomedOverflow(page), `${name} at 200% font size`).toBeLessThanOrEqual(0)
    const ariaTree = await page.locator('body').ariaSnapshot()
    expect(ariaTree, `${name}: decorative characters are hidden from screen readers`).not.toMatch(
      /heading "(?:#+ |[^"\n]* #")|link "~\//,
    )
  }

  test.each(presetNames)(
    '%s is accessible, within the size budget and free of layout shifts',
    (preset) =>
      withNewPage(browser, { width: 1280 }, async (page) => {
        const problems = collectPageProblems(page, sample.url)
        const fonts = new Set<string>()
        page.on('request', (request) => {
          const [, family] = /\/assets\/([a-z-]+?)-latin/.exec(request.url()) ?? []
          if (family !== undefined) fonts.add(family)
        })
        await page.addInitScript(watchShifts)
        const index = presetNames.indexOf(preset)
        const defaultHome = homeNames[index % homeNames.length] ?? 'full'
        // Two themes with the same home page start with different views.
        let turn = index + Math.floor(index / homeNames.length)
        for (const home of isFullRun ? homeNames : new Set([defaultHome, 'front'])) {
          await sample.blog.changeSettings({ look: { preset, home, accent: '#ffcc00' } }, 'ann')
          for (const path of home === 'full'
            ? variants(2, ['/', '/posts/everything', '/archive'])
            : ['/']) {
            const response = await page.goto(sample.url + path, { waitUntil: 'load' })
            const html = (await response?.text()) ?? ''
            const name = `${preset}, ${home}, ${path}`
            expect(await findHtmlErrors(html), name).toEqual([])
            expect(gzipSync(html).byteLength, name).toBeLessThan(path === '/' ? 30_000 : 14_000)
            expect(await page.evaluate('window.shifted'), name).toBe(0)
            // A linked comment is marked, like one that has just been posted.
            await page.evaluate("location.hash = document.querySelector('.comment')?.id ?? ''")
            await auditPage(page, name, turn++)
          }
        }
        const contact = { name: 'Contact', url: '/pages/contact' }
        await sample.blog.changeSettings({ tagline: '', menu: [contact] }, 'ann')
        await page.goto(sample.url)
        await page.getByText('Menu', { exact: true }).click()
        const places = ['.site-title', '.masthead ul']
        const boxes = () => Promise.all(places.map((each) => page.locator(each).boundingBox()))
        const [name, menu] = await boxes()
        expect(menu!.y - name!.y - name!.height, 'space below the site title').toBeGreaterThan(10)
        expect(fonts.size).toBe(preset === 'quiet' ? 0 : 2)
        expect(problems.errors.filter((each) => !each.includes('404'))).toEqual([])
        expect(problems.foreign).toEqual([])
      }),
  )

  test('limits lines to 75 characters, keeps the table of contents visible and lets custom CSS widen the column', async () => {
    const words =
      'The ferry leaves at six, whether or not there is anybody on board who wants to cross. '
    const body = ['One', 'Two', 'Three'].map((name) => `## ${name}\n\n${words.repeat(20)}\n\n`)
    const post = { title: 'Ferry', body: body.join(''), status: 'published' } as const
    await sample.blog.posts.create(post, { by: 'ann' })
    await withNewPage(browser, { width: 1280 }, async (page) => {
      for (const preset of presetNames) {
        await sample.blog.changeSettings({ look: { preset } }, 'ann')
        await page.goto(`${sample.url}/posts/ferry`)
        expect(await page.evaluate(longestLine), preset).toBeLessThanOrEqual(75)
        await page.evaluate('scrollTo(0, 1500)')
        expect((await page.locator('.toc').boundingBox())?.y, preset).toBeGreaterThan(0)
      }
      await sample.blog.changeSettings({ look: { css: 'main { max-width: 900px }' } }, 'ann')
      await page.goto(`${sample.url}/about`)
      expect(await page.locator('main').boundingBox()).toMatchObject({ x: 190, width: 900 })
    })
  })

  test('collapses a long menu on a phone and expands it without JavaScript', async () => {
    const menu = ['Projects', 'Photographs', 'Contact'].map((name) => ({ name, url: `/${name}` }))
    await withNewPage(browser, { width: 320, javaScriptEnabled: false }, async (page) => {
      const entries = page.locator('.masthead nav').getByRole('link')
      for (const preset of presetNames) {
        await sample.blog.changeSettings({ menu, look: { preset } }, 'ann')
        await page.setViewportSize({ width: 1280, height: 600 })
        await page.goto(`${sample.url}/archive`)
        expect(await entries.count(), preset).toBe(8)
        await page.setViewportSize({ width: 320, height: 600 })
        expect(await entries.count(), preset).toBe(0)
        await page.getByText('Menu', { exact: true }).press('Enter')
        expect(await entries.count(), preset).toBe(8)
      }
    })
    await sample.blog.changeSettings({ menu: [] }, 'ann')
  })

  test('reserves space for a cover image that fails to load', async () => {
    const post = { title: 'Lost', body: '![A boat](/lost.png)', status: 'published' } as const
    await sample.blog.posts.create(post, { by: 'ann' })
    await sample.blog.changeSettings({ look: { home: 'excerpts' } }, 'ann')
    await withNewPage(browser, { width: 1280 }, async (page) => {
      await page.goto(sample.url)
      expect((await page.getByAltText('A boat').boundingBox())?.height).toBeGreaterThan(100)
    })
  })

  test('does not shift the content when a scrollbar appears', async () => {
    await sample.blog.changeSettings({ look: { preset: 'letter' } }, 'ann')
    const withScrollbars = await openBrowser([], ['--hide-scrollbars'])
    const page = await withScrollbars.newPage()
    const places = []
    for (const height of [400, 40_000]) {
      await page.setViewportSize({ width: 1280, height })
      await page.goto(`${sample.url}/about`)
      places.push((await page.locator('main').boundingBox())?.x)
    }
    expect(places[0]).toBe(places[1])
    await sample.blog.changeSettings({ look: { preset: 'poster' } }, 'ann')
    await page.setViewportSize({ width: 1280, height: 400 })
    await page.goto(sample.url)
    const [name, foot] = [page.locator('.site-title'), page.locator('.foot')]
    expect((await name.boundingBox())?.x).toBe((await foot.boundingBox())?.x)
    await withScrollbars.close()
  })
})
