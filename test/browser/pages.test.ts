import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { isFullRun, variants } from '../support/rounds.ts'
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
import type { PageProblems } from './chromium.ts'

/** Covers both widths and both colour schemes. `npm run test:all` checks all four combinations. */
const views = variants(2, [
  { width: 1280, colorScheme: 'light' },
  { width: 320, colorScheme: 'dark' },
  { width: 1280, colorScheme: 'dark' },
  { width: 320, colorScheme: 'light' },
] as const)

/**
 * Pages on which CI omits axe, because another has all their parts: `/?page=2`, `/posts/everything?comment=held`,
 * `/archive/2016/03` and `/search?q=zzzz`.
 */
const repeatedPaths = new Set([
  '/',
  '/posts/everything',
  '/posts/short',
  '/archive/2016',
  '/search',
])

let browser: Browser
let sample: ServedSample
let page: Page
let problems: PageProblems

beforeAll(async () => {
  if (!hasBrowser) return
  sample = await serveSample()
  browser = await openBrowser()
  page = await browser.newPage()
  problems = collectPageProblems(page, sample.url)
})

afterAll(async () => {
  if (!hasBrowser) return
  await browser.close()
  sample.close()
})

async function open(path: string): Promise<void> {
  problems.errors.length = problems.foreign.length = 0
  await page.setViewportSize({ width: 1280, height: 900 })
  await page.emulateMedia({ colorScheme: 'light' })
  await page.goto(sample.url + path)
}

describe.skipIf(!hasBrowser)('public pages', () => {
  test.each(samplePaths)('%s has no axe violations or horizontal overflow', async (path) => {
    await open(path)
    const isAudited = isFullRun || !repeatedPaths.has(path)
    for (const { width, colorScheme } of views) {
      const view = `${width} px, ${colorScheme}`
      await page.setViewportSize({ width, height: 900 })
      await page.emulateMedia({ colorScheme })
      await saveScreenshot(page, `${path}-${width}-${colorScheme}`)
      expect(await measureOverflow(page), view).toBeLessThanOrEqual(0)
      if (isAudited) expect(await axeViolations(page), view).toEqual([])
    }
    await page.setViewportSize({ width: 320, height: 900 })
    expect(await measureZoomedOverflow(page), 'at 200% font size').toBeLessThanOrEqual(0)
    expect(problems.errors.filter((each) => !each.includes('404'))).toEqual([])
    expect(problems.foreign).toEqual([])
  })

  test('the text column fits about 60 to 75 characters per line', async () => {
    await open('/posts/everything')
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
  })

  // In CI, `walkthrough.test.ts` previews and submits comments without JavaScript.
  test.runIf(isFullRun)('a comment can be previewed and submitted without JavaScript', () =>
    withNewPage(browser, { width: 1280, javaScriptEnabled: false }, async (reader) => {
      await reader.goto(`${sample.url}/posts/short`)
      await reader.fill('#author', 'Ada')
      await reader.fill('#body', 'It *works*.')
      await reader.click('button[name=preview]')
      expect(await reader.locator('.preview em').textContent()).toBe('works')
      expect(await reader.inputValue('#body')).toBe('It *works*.')
      await reader.click('.respond button[type=submit]:not([name])')
      expect(await reader.locator('#comment-notice').textContent()).toContain('held for moderation')
      expect(reader.url()).toContain('#comment-notice')
    }),
  )
})
