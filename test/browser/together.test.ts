/** Live collaboration between two browsers that are connected to different servers. */

import type { Browser, BrowserContext, BrowserContextOptions, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'

import type { PostView } from '../../src/store/blog/blog.ts'
import { judged } from './authors.ts'
import { hasBrowser, openBrowser } from './chromium.ts'
import { caretBehind, closeBrowser, openDesk, told, type Desk } from './desk.ts'

const text = 'The sky is blue.\n\nGrass is green.\n\nSnow is white.\n'
const patient = { timeout: 30_000 }

const shows = (page: Page, body: string): Promise<void> =>
  expect.poll(() => page.locator('#body').inputValue(), patient).toBe(body)
const isTogether = (page: Page): Promise<void> =>
  page.locator('#others', { hasText: 'as you type' }).waitFor()

async function typeBehind(page: Page, words: string, typed: string): Promise<void> {
  await caretBehind(page, words)
  await page.keyboard.type(typed)
}

async function inputMethodIn(page: Page): Promise<(letters: string) => Promise<unknown>> {
  const keyboard = await page.context().newCDPSession(page)
  return (letters) =>
    keyboard.send('Input.imeSetComposition', {
      text: letters,
      selectionStart: letters.length,
      selectionEnd: letters.length,
    })
}

const select = (page: Page, words: string): Promise<unknown> =>
  page.evaluate(`{
    const at = body.value.indexOf(${JSON.stringify(words)})
    body.focus()
    body.setSelectionRange(at, at + ${words.length})
  }`)

describe.skipIf(!hasBrowser)('live collaboration', { timeout: 120_000 }, () => {
  let browser: Browser
  let desks: readonly [Desk, Desk]
  let post: PostView
  const contexts: BrowserContext[] = []

  beforeAll(async () => {
    const [opened, first] = await Promise.all([openBrowser(), openDesk()])
    browser = opened
    desks = [first, await openDesk({ beside: first })]
  })
  afterEach(async () => {
    for (const context of contexts.splice(0)) await closeBrowser(context)
  })
  afterAll(async () => {
    await browser.close()
    for (const desk of desks) await desk.stop()
  })

  async function edit(name: 'ann' | 'ben', how: BrowserContextOptions = {}): Promise<Page> {
    const desk = desks[name === 'ann' ? 0 : 1]
    const context = await desk.sitDown(browser, name, { width: 1000, ...how })
    contexts.push(context)
    const page = await context.newPage()
    await page.goto(`${desk.url}/admin/posts/${post.id}`)
    return page
  }

  async function meet(
    body = text,
    hers: BrowserContextOptions = {},
  ): Promise<readonly [Page, Page]> {
    post = await desks[0].post({ title: 'Together', body })
    const pages = await Promise.all([edit('ann', hers), edit('ben')])
    await Promise.all(pages.map(isTogether))
    return pages
  }

  test('syncs edits and carets, undoes only local changes and credits both authors on save', async () => {
    const [hers, his] = await meet()
    await Promise.all([typeBehind(hers, 'sky is', ' so'), typeBehind(his, 'Snow is', ' not')])
    const both = text.replace('sky is', 'sky is so').replace('Snow is', 'Snow is not')
    for (const page of [hers, his]) await shows(page, both)
    await hers.locator('.carets [data-name=Ben]').waitFor({ state: 'attached' })
    await judged(hers, 'together')
    await hers.keyboard.type(' very')
    await his.keyboard.press('Control+z')
    const undone = text.replace('sky is', 'sky is so very')
    await expect.poll(() => hers.locator('#body').inputValue(), patient).not.toContain('is not')
    await his.keyboard.press('Control+Shift+z')
    const redone = undone.replace('Snow is', 'Snow is not')
    for (const page of [hers, his]) await shows(page, redone)

    const changed = { body: text.replace('green', 'tall'), title: 'By a program' }
    await desks[0].change(post, changed, 'a program')
    const all = redone.replace('green', 'tall')
    for (const page of [hers, his]) await shows(page, all)
    await expect.poll(() => his.locator('#title').inputValue(), patient).toBe('By a program')

    await his.keyboard.press('Control+s')
    for (const page of [hers, his]) await told(page, 'Saved')
    expect(await desks[0].now(post.id)).toMatchObject({ body: all, conflicts: [] })
    for (const page of [hers, his]) await shows(page, all)
    await hers.goto(`${hers.url()}/history`)
    expect(await hers.locator('.history h2').first().textContent()).toContain('Ben and Ann')
  })

  test('shares private changes only on request and does not duplicate them after a reload', async () => {
    post = await desks[0].post({ title: 'Private', body: text })
    const hers = await edit('ann')
    await typeBehind(hers, 'blue', ' and secret')
    await told(hers, 'Autosaved')
    const his = await edit('ben')
    const share = hers.getByRole('button', { name: 'Share my changes' })
    await share.waitFor()
    await typeBehind(his, 'white', ' and cold')
    await told(his, 'Autosaved and shared with co-editors')
    await shows(his, text.replace('white', 'white and cold'))
    await share.click()
    const both = text.replace('white', 'white and cold').replace('blue', 'blue and secret')
    for (const page of [hers, his]) await shows(page, both)
    await hers.reload()
    await isTogether(hers)
    await typeBehind(hers, 'green', '!')
    for (const page of [hers, his]) await shows(page, both.replace('green', 'green!'))
  })

  test('merges offline edits from a closed tab exactly once', async () => {
    const [hers, his] = await meet()
    const context = hers.context()
    const url = hers.url()
    await context.setOffline(true)
    await typeBehind(hers, 'blue', ' from the train')
    await hers.close()
    await typeBehind(his, 'blue', ' at home')
    await his.keyboard.press('Control+s')
    await told(his, 'Saved')
    await context.setOffline(false)
    const back = await context.newPage()
    await back.goto(url)
    await expect
      .poll(() => his.locator('#body').inputValue(), patient)
      .toMatch(/^The sky is blue( at home from the train| from the train at home)\.\n/)
    await shows(back, await his.locator('#body').inputValue())
  })

  test('defers remote edits during IME composition', async () => {
    const [hers, his] = await meet()
    const compose = await inputMethodIn(hers)
    await caretBehind(hers, 'white')
    await compose('ゆ')
    await typeBehind(his, 'The', ' wide')
    await compose('ゆき')
    await shows(his, text.replace('The', 'The wide').replace('white', 'whiteゆき'))
    await shows(hers, text.replace('white', 'whiteゆき'))
    await hers.keyboard.insertText('雪')
    const both = text.replace('The', 'The wide').replace('white', 'white雪')
    for (const page of [hers, his]) await shows(page, both)
    await hers.keyboard.press('Control+z')
    await shows(hers, text.replace('The', 'The wide'))
  })

  test('defers remote edits while the context menu is open', async () => {
    const [hers, his] = await meet()
    await hers.locator('#body').dispatchEvent('contextmenu')
    await typeBehind(his, 'The', ' wide')
    await told(his, 'Autosaved and shared with co-editors')
    expect(await hers.inputValue('#body')).toBe(text)
    await hers.mouse.move(9, 9)
    await shows(hers, text.replace('The', 'The wide'))
  })

  test('applies remote edits during a typing pause on Android, where every word is composed', async () => {
    const [hers, his] = await meet(text, { userAgent: 'Mozilla/5.0 (Linux; Android 10; K)' })
    await typeBehind(hers, 'white', ' ')
    await inputMethodIn(hers).then((compose) => compose('now'))
    await typeBehind(his, 'The', ' wide')
    await shows(hers, text.replace('The', 'The wide').replace('white', 'white now'))
  })

  test('does not duplicate text that both authors delete and restore, or both format', async () => {
    const pages = await meet()
    const apart = async (act: (page: Page, isHers: boolean) => Promise<void>): Promise<void> => {
      for (const page of pages) await page.context().setOffline(true)
      for (const page of pages) await act(page, page === pages[0])
      for (const page of pages) await page.context().setOffline(false)
    }
    await apart(async (page, isHers) => {
      await select(page, isHers ? 'sky is' : ' is blue')
      await page.keyboard.press('Backspace')
    })
    for (const page of pages) await shows(page, text.replace('sky is blue', ''))
    for (const page of pages) await page.keyboard.press('Control+z')
    await typeBehind(pages[0], 'white', '!')
    await typeBehind(pages[1], 'green', '?')
    const restored = text.replace('white', 'white!').replace('green', 'green?')
    for (const page of pages) await shows(page, restored)
    await apart(async (page, isHers) => {
      await select(page, isHers ? 'blue.\n\nGrass' : 'sky is blue')
      await page.keyboard.press(isHers ? 'Control+Shift+8' : 'Control+b')
    })
    const marked = restored
      .replace('The sky is blue', '- The **sky is blue**')
      .replace('Grass', '- Grass')
    for (const page of pages) await shows(page, marked)
  })

  test('merges concurrent tag changes and records a conflict for concurrent title changes', async () => {
    const [hers, his] = await meet()
    await Promise.all([hers.fill('#tags', 'sky'), his.fill('#tags', 'snow')])
    await his.keyboard.press('Control+s')
    await expect.poll(() => hers.inputValue('#tags'), patient).toBe('snow, sky')
    await Promise.all([hers.fill('#title', 'Hers'), his.fill('#title', 'His')])
    await his.keyboard.press('Control+s')
    await expect.poll(async () => (await desks[0].now(post.id)).title, patient).toBe('His')
    await hers.keyboard.press('Control+s')
    await hers.locator('#said', { hasText: 'review the conflict' }).waitFor()
    expect((await desks[0].now(post.id)).conflicts).toMatchObject([{ field: 'title' }])
  })

  test('keeps the visible lines in place when another author types above them', async () => {
    const long = Array.from({ length: 200 }, (_, at) => `Line ${at}.\n`).join('')
    const [hers, his] = await meet(long)
    await hers.evaluate('body.scrollTop = 2000')
    const toEnd = () => hers.evaluate<number>('body.scrollHeight - body.scrollTop')
    const before = await toEnd()
    await typeBehind(his, 'Line 3.', '\nand\nmore')
    await shows(hers, long.replace('Line 3.', 'Line 3.\nand\nmore'))
    expect(Math.abs((await toEnd()) - before)).toBeLessThan(2)
  })

  test('draws a remote caret at the correct position in right-to-left text', async () => {
    const [hers, his] = await meet(`${text}مرحبا بالعالم\n`)
    await caretBehind(his, 'مرحبا')
    const left = async () => (await hers.locator('.carets [data-name=Ben]').boundingBox())?.x
    const field = await hers.locator('#body').boundingBox()
    await expect.poll(left, patient).toBeGreaterThan((field?.x ?? 0) + (field?.width ?? 0) / 2)
  })

  test('shows an API edit in an idle editor without creating an autosave', async () => {
    post = await desks[0].post({ title: 'Alone', body: text })
    const hers = await edit('ann')
    const changed = { body: text.replace('green', 'tall'), title: 'By a program' }
    await desks[1].change(post, changed, 'a program')
    await shows(hers, changed.body)
    expect(await hers.locator('#title').inputValue()).toBe(changed.title)
    expect((await desks[0].blog.drafts.read(post.id, 'ann'))?.versions ?? []).toEqual([])
  })
})
