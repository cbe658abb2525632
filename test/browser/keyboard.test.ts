/** Keyboard-only navigation for readers and moderators. Every tab stop must have a visible focus indicator. */

import type { Browser, Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { serveSample, type ServedSample } from './blogs.ts'
import { withNewPage, hasBrowser, openBrowser } from './chromium.ts'
import { addAccount, testPassword } from '../support/test-app.ts'

const stopsMax = 150

interface TabStop {
  readonly isThere: boolean
  /** The tag name and text of the focused element. */
  readonly name: string
  /** Whether the element has an outline and is inside the scrollable area. */
  readonly isSeen: boolean
}

const focusStateScript = (selector: string): string => `(() => {
  const element = document.activeElement
  const style = getComputedStyle(element)
  const box = element.getBoundingClientRect()
  return {
    isThere: element.matches(${JSON.stringify(selector)}),
    name: element.tagName + ' ' + (element.textContent || element.name || '').trim().slice(0, 40),
    isSeen: style.outlineStyle !== 'none' && parseFloat(style.outlineWidth) > 0 &&
      box.right > 0 && box.bottom + scrollY > 0,
  }
})()`

/** Presses Tab until `selector` has the focus. @returns the names of the tab stops on the way. */
async function tabTo(page: Page, selector: string, key = 'Tab'): Promise<readonly string[]> {
  const passed: string[] = []
  while (passed.length < stopsMax) {
    await page.keyboard.press(key)
    const stop = await page.evaluate<TabStop>(focusStateScript(selector))
    const isPage = stop.name.startsWith('BODY')
    if (!isPage) expect(stop.isSeen, `no visible focus indicator on ${stop.name}`).toBe(true)
    passed.push(stop.name)
    if (stop.isThere) return passed
  }
  throw new Error(`${selector} is not reached by ${key}: ${passed.join(' | ')}`)
}

const readLabel = async (stop: Locator): Promise<string> =>
  (await stop.getAttribute('aria-label')) ?? (await stop.textContent()) ?? ''

/** Presses Tab until the focused element matches, unless it already does. Works with JavaScript disabled. */
async function tabUntil(page: Page, isTarget: (stop: Locator) => Promise<boolean>): Promise<void> {
  const stop = page.locator(':focus')
  for (let stops = 0; stops < stopsMax; stops++) {
    if ((await stop.count()) > 0 && (await isTarget(stop))) return
    await page.keyboard.press('Tab')
  }
  throw new Error(`target not reached after ${stopsMax} tab stops`)
}

const isWithin = (page: Page, selector: string): Promise<boolean> =>
  page.evaluate(`document.activeElement.closest(${JSON.stringify(selector)}) !== null`)

/** Presses a key and waits for the resulting page load. */
async function press(page: Page, key: 'Enter' | 'Space', expectedUrl: RegExp): Promise<void> {
  await Promise.all([page.waitForEvent('load'), page.keyboard.press(key)])
  expect(page.url()).toMatch(expectedUrl)
}

describe.skipIf(!hasBrowser)('keyboard navigation', { timeout: 120_000 }, () => {
  let browser: Browser
  let sample: ServedSample

  beforeAll(async () => {
    ;[browser, sample] = await Promise.all([openBrowser(), serveSample()])
    await addAccount(sample.blog, 'mona', 'editor')
  })
  afterAll(async () => {
    await browser.close()
    sample.close()
  })

  const onPage = (path: string, action: (page: Page) => Promise<void>): Promise<void> =>
    withNewPage(browser, { width: 1280 }, async (page) => {
      await page.goto(sample.url + path)
      await action(page)
    })

  test('the skip link is the first tab stop and leads to the main content', () =>
    onPage('/', async (page) => {
      expect(await tabTo(page, '.skip')).toHaveLength(1)
      await page.keyboard.press('Enter')
      expect(await isWithin(page, '#main')).toBe(true)
      const [next] = await tabTo(page, '#main a')
      expect(next).toBe('A Everything at once & more')
    }))

  test('a reader can search, open a result and reach the footer', () =>
    onPage('/', async (page) => {
      await tabTo(page, '.masthead a[href$="/search"]')
      await press(page, 'Enter', /\/search$/)
      await page.locator('input[name=q]:focus').waitFor()
      await page.keyboard.type('consistency')
      await press(page, 'Enter', /\/search\?q=consistency/)
      await tabTo(page, '.results a[href*="/posts/"]')
      await press(page, 'Enter', /\/posts\//)
      await tabTo(page, '.foot a:last-of-type')
    }))

  test.each([true, false])('a reader can reply to a comment (JavaScript: %s)', (hasScript) =>
    withNewPage(browser, { width: 1280, javaScriptEnabled: hasScript }, async (page) => {
      await page.goto(`${sample.url}/posts/everything`)
      const name = hasScript ? 'Radia' : 'Frances'
      await tabUntil(page, async (stop) => (await readLabel(stop)).includes('Reply to Ada'))
      await page.keyboard.press('Enter')
      await page.getByRole('heading', { name: 'Reply to Ada' }).waitFor()
      await tabUntil(page, async (stop) => (await stop.getAttribute('id')) === 'author')
      await page.keyboard.type(name)
      await tabUntil(page, async (stop) => (await stop.getAttribute('id')) === 'body')
      await page.keyboard.type('Typed, not clicked.')
      await tabUntil(page, async (stop) => (await readLabel(stop)) === 'Post comment')
      await page.keyboard.press('Space')
      await page.locator('#comment-notice').waitFor()
      expect(await page.locator('#comment-notice').textContent()).toContain('Typed, not clicked.')
    }),
  )

  test('a moderator can sign in, approve in bulk, undo and sign out', () =>
    onPage('/admin/comments', async (page) => {
      // Autofocus happens at first paint, which may come after the load event.
      await page.locator('[name=name]:focus').waitFor()
      await page.keyboard.type('mona')
      await tabTo(page, '[name=password]')
      await page.keyboard.type(testPassword)
      await press(page, 'Enter', /\/admin\/comments$/)
      const boxes = page.locator('.queued header input')
      const waiting = await boxes.count()
      expect(waiting).toBeGreaterThan(0)
      await tabTo(page, '.queued header input')
      await page.keyboard.press('Space')
      expect(await boxes.first().isChecked()).toBe(true)
      await tabTo(page, 'button[aria-label="Approve: selected comments"]', 'Shift+Tab')
      await press(page, 'Space', /#outcome$/)
      await page.getByRole('status').first().waitFor()
      expect(await boxes.count()).toBe(waiting - 1)
      await tabTo(page, '.notice button')
      await press(page, 'Enter', /#outcome$/)
      await page.getByText('Undone').waitFor()
      expect(await boxes.count()).toBe(waiting)
      await tabTo(page, '.who button', 'Shift+Tab')
      await press(page, 'Enter', /\/(?:admin\/login.*)?$/)
      await page.goto(`${sample.url}/admin/comments`)
      expect(page.url()).toContain('/admin/login')
    }))
})
