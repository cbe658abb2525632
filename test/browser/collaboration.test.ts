/** Live collaboration between two browsers that are connected to different servers. */

import type { Browser, BrowserContextOptions, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import type { PostView } from '../../src/store/blog/blog.ts'
import { auditPage } from './authors.ts'
import { hasBrowser, openBrowser } from './chromium.ts'
import {
  closeOffline,
  startBlogFixture,
  waitForSaveStatus,
  type BlogFixture,
} from './blog-fixture.ts'
import {
  evaluateInEditor,
  placeCaretAfter,
  readBody,
  selectText,
  switchMode,
  waitInPage,
} from './editor-body.ts'

const text = 'The sky is blue.\n\nGrass is green.\n\nSnow is white.\n'
const pollOptions = { timeout: 30_000 }

const expectBody = (page: Page, body: string): Promise<void> =>
  expect.poll(() => readBody(page), pollOptions).toBe(body)
const waitForCollaboration = (page: Page): Promise<void> =>
  waitInPage(page, "document.querySelector('#others').textContent.includes('also editing')")

async function typeAfter(page: Page, words: string, typed: string): Promise<void> {
  await placeCaretAfter(page, words)
  await page.keyboard.type(typed)
}

async function createImeComposer(page: Page): Promise<(composition: string) => Promise<unknown>> {
  const keyboard = await page.context().newCDPSession(page)
  return (composition) =>
    keyboard.send('Input.imeSetComposition', {
      text: composition,
      selectionStart: composition.length,
      selectionEnd: composition.length,
    })
}

describe.skipIf(!hasBrowser)('live collaboration', { timeout: 120_000 }, () => {
  let browser: Browser
  let fixtures: readonly [BlogFixture, BlogFixture]
  let post: PostView

  beforeAll(async () => {
    const [opened, first] = await Promise.all([openBrowser(), startBlogFixture()])
    browser = opened
    fixtures = [first, await startBlogFixture({ beside: first })]
  })
  afterAll(async () => {
    await browser.close()
    for (const fixture of fixtures) await fixture.stop()
  })

  async function edit(name: 'ann' | 'ben', options: BrowserContextOptions = {}): Promise<Page> {
    const fixture = fixtures[name === 'ann' ? 0 : 1]
    const page = await fixture.openTab(browser, name, { width: 1000, ...options })
    await page.goto(`${fixture.url}/admin/posts/${post.id}`)
    return page
  }

  async function openBothEditors(
    body = text,
    annOptions: BrowserContextOptions = {},
  ): Promise<readonly [Page, Page]> {
    post = await fixtures[0].post({ title: 'Together', body })
    const pages = await Promise.all([edit('ann', annOptions), edit('ben')])
    // The editor that connects first would notice the other at its next poll, after 2 s. A focus event polls now.
    await Promise.race(pages.map(waitForCollaboration))
    for (const page of pages) await page.evaluate("dispatchEvent(new Event('focus'))")
    await Promise.all(pages.map(waitForCollaboration))
    return pages
  }

  test('syncs edits and carets, undoes only local changes and credits both authors on save', async () => {
    const [annPage, benPage] = await openBothEditors()
    await Promise.all([typeAfter(annPage, 'sky is', ' so'), typeAfter(benPage, 'Snow is', ' not')])
    const both = text.replace('sky is', 'sky is so').replace('Snow is', 'Snow is not')
    for (const page of [annPage, benPage]) await expectBody(page, both)
    await annPage.locator('.remote-caret[data-name=Ben]').waitFor({ state: 'attached' })
    await auditPage(annPage, 'together')
    await annPage.keyboard.type(' very')
    await benPage.keyboard.press('Control+z')
    const undone = text.replace('sky is', 'sky is so very')
    await expect.poll(() => readBody(annPage), pollOptions).not.toContain('is not')
    await benPage.keyboard.press('Control+Shift+Z')
    const redone = undone.replace('Snow is', 'Snow is not')
    for (const page of [annPage, benPage]) await expectBody(page, redone)

    const changed = { body: text.replace('green', 'tall'), title: 'By a program' }
    await fixtures[0].change(post, changed, 'a program')
    const all = redone.replace('green', 'tall')
    for (const page of [annPage, benPage]) await expectBody(page, all)
    await expect
      .poll(() => benPage.locator('#title').inputValue(), pollOptions)
      .toBe('By a program')

    await benPage.keyboard.press('Control+s')
    await waitForSaveStatus(benPage, 'Saved')
    expect(await fixtures[0].readPost(post.id)).toMatchObject({ body: all, conflicts: [] })
    for (const page of [annPage, benPage]) await expectBody(page, all)
    await annPage.goto(`${annPage.url()}/history`)
    expect(await annPage.locator('.history h2').first().textContent()).toContain('Ben and Ann')
  })

  test('shares what was typed before the other editor connected, without duplicating it after a reload', async () => {
    post = await fixtures[0].post({ title: 'Early', body: text })
    const [annPage, benPage] = await Promise.all([edit('ann'), edit('ben')])
    for (const page of [annPage, benPage]) {
      await page.route('**/sync', (route) => route.abort())
      await page.reload()
    }
    await typeAfter(annPage, 'blue', ' and wide')
    await typeAfter(benPage, 'white', ' and cold')
    for (const page of [annPage, benPage]) await page.unrouteAll()
    const both = text.replace('white', 'white and cold').replace('blue', 'blue and wide')
    for (const page of [annPage, benPage]) await expectBody(page, both)
    await annPage.reload()
    await typeAfter(annPage, 'green', '!')
    for (const page of [annPage, benPage]) await expectBody(page, both.replace('green', 'green!'))
  })

  test('merges offline edits from a closed tab exactly once', async () => {
    const [annPage, benPage] = await openBothEditors()
    const context = annPage.context()
    const url = annPage.url()
    await context.setOffline(true)
    await typeAfter(annPage, 'blue', ' from the train')
    await closeOffline(annPage)
    await typeAfter(benPage, 'blue', ' at home')
    await benPage.keyboard.press('Control+s')
    await waitForSaveStatus(benPage, 'Saved')
    await context.setOffline(false)
    const back = await context.newPage()
    await back.goto(url)
    await expect
      .poll(() => readBody(benPage), pollOptions)
      .toMatch(/^The sky is blue( at home from the train| from the train at home)\.\n/)
    await expectBody(back, await readBody(benPage))
  })

  test('applies remote edits without interrupting an IME composition', async () => {
    const [annPage, benPage] = await openBothEditors()
    const compose = await createImeComposer(annPage)
    await placeCaretAfter(annPage, 'white')
    await compose('ゆ')
    await typeAfter(benPage, 'The', ' wide')
    await compose('ゆき')
    await expectBody(benPage, text.replace('The', 'The wide').replace('white', 'whiteゆき'))
    await expectBody(annPage, text.replace('The', 'The wide').replace('white', 'whiteゆき'))
    await annPage.keyboard.insertText('雪')
    const both = text.replace('The', 'The wide').replace('white', 'white雪')
    for (const page of [annPage, benPage]) await expectBody(page, both)
    await annPage.keyboard.press('Control+z')
    await expectBody(annPage, text.replace('The', 'The wide'))
  })

  test.each(['rich text', 'Markdown'])(
    'composes 日本 in %s while a co-author types in the same paragraph',
    async (mode) => {
      const [ann, ben] = await openBothEditors()
      if (mode === 'Markdown') await switchMode(ann)
      const compose = await createImeComposer(ann)
      await placeCaretAfter(ann, 'Grass is ')
      for (const [composition, word, typed] of [
        ['に', 'Grass', ' here'],
        ['にほ', 'green', ' now'],
      ] as const) {
        await compose(composition)
        await expect.poll(() => readBody(ben), pollOptions).toContain(composition)
        await typeAfter(ben, word, typed)
        await expect.poll(() => readBody(ann), pollOptions).toContain(word + typed)
      }
      await compose('にほん')
      await ann.keyboard.insertText('日本')
      const sentence = 'Grass here is 日本green now.'
      for (const page of [ann, ben]) {
        await expectBody(page, text.replace('Grass is green.', sentence))
        await page.locator('#body', { hasText: sentence }).waitFor()
      }
      await ann.keyboard.press('Control+z')
      await expectBody(ann, text.replace('Grass is green.', 'Grass here is green now.'))
    },
  )

  test('keeps a word selected for a spelling correction while another author types before it', async () => {
    const [annPage, benPage] = await openBothEditors()
    await selectText(annPage, 'blue')
    await annPage.locator('#body').dispatchEvent('contextmenu')
    await typeAfter(benPage, 'The', ' wide')
    await expectBody(annPage, text.replace('The', 'The wide'))
    expect(await annPage.evaluate('String(getSelection())')).toBe('blue')
  })

  test('applies remote edits during a typing pause on Android, where every word is composed', async () => {
    const [annPage, benPage] = await openBothEditors(text, {
      userAgent: 'Mozilla/5.0 (Linux; Android 10; K)',
    })
    await typeAfter(annPage, 'white', ' ')
    await createImeComposer(annPage).then((compose) => compose('now'))
    await typeAfter(benPage, 'The', ' wide')
    await expectBody(annPage, text.replace('The', 'The wide').replace('white', 'white now'))
  })

  test('does not duplicate text that both authors delete and restore, or both format', async () => {
    const pages = await openBothEditors()
    const whileOffline = async (
      act: (page: Page, isAnn: boolean) => Promise<void>,
    ): Promise<void> => {
      for (const page of pages) await page.context().setOffline(true)
      for (const page of pages) await act(page, page === pages[0])
      for (const page of pages) await page.context().setOffline(false)
    }
    await whileOffline(async (page, isAnn) => {
      await selectText(page, isAnn ? 'sky is' : ' is blue')
      await page.keyboard.press('Backspace')
    })
    for (const page of pages) await expectBody(page, text.replace('sky is blue', ''))
    for (const page of pages) await page.keyboard.press('Control+z')
    await typeAfter(pages[0], 'white', '!')
    await typeAfter(pages[1], 'green', '?')
    const restored = text.replace('white', 'white!').replace('green', 'green?')
    for (const page of pages) await expectBody(page, restored)
    await whileOffline(async (page, isAnn) => {
      await selectText(page, isAnn ? 'blue.\n\nGrass' : 'sky is blue')
      await page.keyboard.press(isAnn ? 'Control+Shift+8' : 'Control+b')
    })
    const marked = restored
      .replace('The sky is blue', '- The **sky is blue**')
      .replace('\nGrass', '- Grass')
    for (const page of pages) await expectBody(page, marked)
  })

  test('keeps a half-typed tag when a co-author adds one', async () => {
    const [ann, ben] = await openBothEditors()
    await ann.locator('#tags').pressSequentially('sk')
    await ben.fill('#tags', 'snow,')
    await ann.getByRole('button', { name: 'Remove tag: snow' }).waitFor()
    await ann.keyboard.type('y,')
    await expect
      .poll(
        async () => (await ben.locator('.chip-field:has(#tags) bdi').allTextContents()).sort(),
        pollOptions,
      )
      .toEqual(['sky', 'snow'])
  })

  test('shows a co-author’s caret inside a hidden URL', async () => {
    const [ann, ben] = await openBothEditors('First.\n\nSee [the sky](https://sky.example/blue).')
    await placeCaretAfter(ann, 'First')
    await switchMode(ben)
    await typeAfter(ben, 'https://sky', 's')
    await expectBody(ann, 'First.\n\nSee [the sky](https://skys.example/blue).')
    const caret = ann.locator('#body p:has(a) .remote-caret')
    await expect
      .poll(async () => (await caret.boundingBox())?.height, pollOptions)
      .toBeGreaterThan(10)
  })

  test('merges concurrent changes to the title and the tags', async () => {
    const pages = await openBothEditors()
    for (const page of pages) await page.context().setOffline(true)
    await Promise.all([pages[0].fill('#tags', 'sky'), pages[1].fill('#tags', 'snow')])
    await Promise.all([
      pages[0].fill('#title', 'All Together'),
      pages[1].fill('#title', 'Together now'),
    ])
    for (const page of pages) await page.context().setOffline(false)
    for (const page of pages) {
      await expect
        .poll(
          async () => (await page.locator('.chip-field:has(#tags) bdi').allTextContents()).sort(),
          pollOptions,
        )
        .toEqual(['sky', 'snow'])
      expect(await page.inputValue('#title')).toBe('All Together now')
    }
  })

  test.each(['focused', 'unfocused'])(
    'keeps the visible lines of the %s editor in place when another author types above them',
    async (focus) => {
      const long = Array.from({ length: 200 }, (_, at) => `Line ${at}.\n\n`).join('')
      const [annPage, benPage] = await openBothEditors(long)
      await placeCaretAfter(annPage, 'Line 70.')
      // An arrow key would scroll twice: the browser reveals the caret, and the editor adds its margin later.
      await evaluateInEditor(annPage, 'view.scrollToCaret()')
      expect(await annPage.evaluate('scrollY')).toBeGreaterThan(1000)
      if (focus === 'unfocused') await annPage.locator('#body').blur()
      const readTop = async () =>
        (await annPage.locator('#body').getByText('Line 70.').boundingBox())!.y
      const before = await readTop()
      await typeAfter(benPage, 'Line 3.', '\nand\nmore')
      await expectBody(annPage, long.replace('Line 3.', 'Line 3.\n\nand\n\nmore'))
      await expect
        .poll(async () => Math.abs((await readTop()) - before), pollOptions)
        .toBeLessThan(2)
    },
  )

  test('draws a remote caret at the correct position in right-to-left text', async () => {
    const [annPage, benPage] = await openBothEditors(`${text}\nمرحبا بالعالم\n`)
    await placeCaretAfter(benPage, 'مرحبا')
    const left = async () =>
      (await annPage.locator('.remote-caret[data-name=Ben]').boundingBox())?.x
    const field = await annPage.locator('#body').boundingBox()
    await expect.poll(left, pollOptions).toBeGreaterThan((field?.x ?? 0) + (field?.width ?? 0) / 2)
  })

  test('shows an API edit in an idle editor without creating an autosave', async () => {
    post = await fixtures[0].post({ title: 'Alone', body: text })
    const annPage = await edit('ann')
    const changed = { body: text.replace('green', 'tall'), title: 'By a program' }
    await fixtures[1].change(post, changed, 'a program')
    await expectBody(annPage, changed.body)
    expect(await annPage.locator('#title').inputValue()).toBe(changed.title)
    expect(await fixtures[0].readUnsavedBody(post.id)).toBeUndefined()
  })
})
