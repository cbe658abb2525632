/** The Undo and Redo buttons, the `/` menu, callouts and collapsed link definitions. */

import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { auditPage, discardChanges } from './authors.ts'
import { startBlogFixture, type BlogFixture } from './blog-fixture.ts'
import { hasBrowser, openBrowser } from './chromium.ts'
import { placeCaretAfter, readBody, switchMode } from './editor-body.ts'

const findButton = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key)
}

/** Leaves a word uncommitted, as an on-screen keyboard does. */
async function compose(page: Page, text: string): Promise<void> {
  const session = await page.context().newCDPSession(page)
  const end = text.length
  await session.send('Input.imeSetComposition', { text, selectionStart: end, selectionEnd: end })
}

describe.skipIf(!hasBrowser)("the editor's menus", { timeout: 60_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
  })
  afterAll(async () => {
    await browser.close()
    await fixture.stop()
  })

  async function openPost(body: string): Promise<Page> {
    const page = await fixture.openTab(browser, 'ann', { width: 320, hasTouch: true })
    const { id } = await fixture.post({ title: 'Trip', body, status: 'published' })
    await page.goto(`${fixture.url}/admin/posts/${id}`)
    await placeCaretAfter(page, 'Go.')
    return page
  }

  test('undoes and redoes by touch in both modes, and restores discarded keystrokes', async () => {
    const page = await openPost('Go.')
    const [undo, redo] = [findButton(page, 'Undo'), findButton(page, 'Redo')]
    expect([await undo.isEnabled(), await redo.isEnabled()]).toEqual([false, false])
    for (const before of ['Go.', 'Go.on']) {
      await compose(page, 'on')
      await undo.tap()
      await expect.poll(() => page.textContent('#body:focus')).toBe(before)
      await redo.tap()
      expect([await readBody(page), await redo.isEnabled()]).toEqual([`${before}on`, false])
      await switchMode(page)
    }
    await findButton(page, 'Discard changes').waitFor()
    await page.keyboard.type('!')
    await page.fill('#title', 'Voyage')
    await discardChanges(page)
    await page.locator('#said:focus').press('Tab')
    expect(await page.textContent(':focus')).toBe('Restore changes')
    expect(await readBody(page)).toBe('Go.')
    await Promise.all([page.waitForEvent('load'), findButton(page, 'Restore changes').tap()])
    expect([await readBody(page), await page.inputValue('#title')]).toEqual(['Go.onon!', 'Voyage'])
  })

  test('inserts blocks from the / menu by keyboard and touch, and leaves other text alone', async () => {
    const page = await openPost('Go.')
    await page.keyboard.type('\n/usr/bin\n/s\n/table')
    await press(page, 'Escape', 'Enter', '/', 'h', 'ArrowUp', 'ArrowDown', 'Enter', 'Control+z')
    const text = 'Go.\n\n/usr/bin\n\n/s\n\n/table\n\n'
    expect(await readBody(page)).toBe(`${text}/h`)
    await press(page, 'Control+y', 'A', 'Enter', '/')
    await compose(page, 'warn')
    await page.getByRole('option', { name: 'Callout: Warning', selected: true }).tap()
    await press(page, 'B', 'Alt+Enter', 'Enter', 'ArrowDown', 'Enter', 'C', 'Enter', 'Enter', '/')
    expect(await readBody(page)).toBe(`${text}## A\n\n> [!TIP]\n> BC\n\n/`)
    await auditPage(page, 'slash-menu')
  })

  test('continues above link definitions, while the buttons of a phone stay in place', async () => {
    const page = await openPost('Go.\n\nEnd\n\n[a]: /a')
    const measure = async (selector: string) =>
      (await page.locator(selector).first().boundingBox())!
    const update = await measure('#do-keep')
    expect((await measure('.standing > a')).y).toBeLessThan(update.y)
    expect((await measure('.tools button')).height).toBeGreaterThanOrEqual(44)
    await press(page, 'Control+End', 'ArrowDown', 'e', 'Control+Home')
    await findButton(page, 'Discard changes').waitFor()
    expect(await measure('#do-keep')).toEqual(update)
    const { x, y, height } = await measure('.source-block')
    await page.mouse.click(x + 200, y + height + 10, { delay: 50 })
    await press(page, 'd')
    expect(await readBody(page)).toBe('Go.\n\nEnded\n\n[a]: /a')
  })

  test('skips collapsed link definitions with Up and Down', async () => {
    const page = await openPost('Go.\n\n[a]: /a\n\nEnd')
    await press(page, 'ArrowDown', 'x', 'ArrowUp', 'y')
    expect(await readBody(page)).toBe('Go.y\n\n[a]: /a\n\nxEnd')
  })

  test('expands link definitions before they can be changed', async () => {
    const source = "Go.\n\n[a]:   </a>  'A'\n\n [B]: /b\n\nEnd [a]."
    const page = await openPost(source)
    expect(await page.textContent('.words')).toBe('3 words')
    const name = 'Link definitions (2)'
    const waitFor = (expanded: boolean) => page.getByRole('button', { name, expanded }).waitFor()
    for (const [word, ...keys] of [
      ['Go.', 'Delete', 'ArrowRight'],
      ['Go.', 'Control+a'],
      ['End', 'Home', 'ArrowLeft'],
      ['/b\n\n', 'Backspace'],
    ]) {
      await placeCaretAfter(page, word!)
      await waitFor(false)
      await press(page, ...keys)
      await waitFor(true)
    }
    await press(page, 'c')
    for (const expanded of [false, true]) {
      await findButton(page, name).tap()
      await waitFor(expanded)
    }
    expect(await readBody(page)).toBe(source.replace('/b', '/bc'))
  })
})
