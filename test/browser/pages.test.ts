import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { variants } from '../support/rounds.ts'
import { samplePaths, serveSample, type ServedSample } from './blogs.ts'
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
import type { PageProblems, View } from './chromium.ts'

/** Covers both widths and both colour schemes. `npm run test:all` checks all four combinations. */
const views = variants(2, [
  { width: 1280, colorScheme: 'light' },
  { width: 320, colorScheme: 'dark' },
  { width: 1280, colorScheme: 'dark' },
  { width: 320, colorScheme: 'light' },
] as const)

let browser: Browser
let sample: ServedSample

beforeAll(async () => {
  if (!hasBrowser) return
  sample = await serveSample()
  browser = await openBrowser()
})

afterAll(async () => {
  if (!hasBrowser) return
  await browser.close()
  sample.close()
})

const onPage = <T>(
  view: View,
  path: string,
  action: (page: Page, problems: PageProblems) => Promise<T>,
): Promise<T> =>
  withNewPage(browser, view, async (page) => {
    const problems = collectPageProblems(page, sample.url)
    await page.goto(sample.url + path)
    return action(page, problems)
  })

describe.skipIf(!hasBrowser)('public pages', () => {
  test.each(samplePaths)('%s has no axe violations or horizontal overflow', (path) =>
    onPage({ width: 1280 }, path, async (page, problems) => {
      for (const { width, colorScheme } of views) {
        const view = `${width} px, ${colorScheme}`
        await page.setViewportSize({ width, height: 900 })
        await page.emulateMedia({ colorScheme })
        await saveScreenshot(page, `${path}-${width}-${colorScheme}`)
        expect(await measureOverflow(page), view).toBeLessThanOrEqual(0)
        expect(await axeViolations(page), view).toEqual([])
      }
      await page.setViewportSize({ width: 320, height: 900 })
      expect(await measureZoomedOverflow(page), 'at 200% font size').toBeLessThanOrEqual(0)
      expect(problems.errors.filter((each) => !each.includes('404'))).toEqual([])
      expect(problems.foreign).toEqual([])
    }),
  )

  test('the text column fits about 60 to 75 characters per line', () =>
    onPage({ width: 1280, colorScheme: 'light' }, '/posts/everything', async (page) => {
      const characters = await page.evaluate(`(() => {
        const p = document.querySelector('.prose p')
        const probe = document.createElement('span')
        probe.textContent = 'the quick brown fox jumps over the lazy dog and runs away again '
        p.append(probe)
        const width = probe.getBoundingClientRect().width / probe.textContent.length
        probe.remove()
        return p.getBoundingClientRect().width / width
      })()`)
      expect(characters).toBeGreaterThan(55)
      expect(characters).toBeLessThan(80)
    }))

  test('the skip link is the first tab stop and is visible when focused', () =>
    onPage({ width: 1280, colorScheme: 'light' }, '/', async (page) => {
      await page.keyboard.press('Tab')
      const box = await page.locator('a.skip').boundingBox()
      expect(box?.x).toBeGreaterThanOrEqual(0)
      await page.keyboard.press('Enter')
      expect(await page.evaluate('document.activeElement.id')).toBe('main')
    }))

  test('a comment can be previewed and submitted without JavaScript', async () => {
    const context = await browser.newContext({ javaScriptEnabled: false })
    const page = await context.newPage()
    await page.goto(`${sample.url}/posts/short`)
    await page.fill('#author', 'Ada')
    await page.fill('#body', 'It *works*.')
    await page.click('button[name=preview]')
    expect(await page.locator('.preview em').textContent()).toBe('works')
    expect(await page.inputValue('#body')).toBe('It *works*.')
    await page.click('.respond button[type=submit]:not([name])')
    expect(await page.locator('#comment-notice').textContent()).toContain('held for moderation')
    expect(page.url()).toContain('#comment-notice')
    await context.close()
  })
})
