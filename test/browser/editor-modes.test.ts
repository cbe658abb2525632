/** Opening the editor, switching between rich text and Markdown, and the bars above the text. */

import { decodeHTMLStrict } from 'entities/decode'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { auditPage } from './authors.ts'
import { password, startBlogFixture, waitForSaveStatus, type BlogFixture } from './blog-fixture.ts'
import { collectPageProblems, hasBrowser, measureOverflow, openBrowser } from './chromium.ts'
import { placeCaretAfter, readBody, selectText, switchMode, useTool } from './editor-body.ts'

const text = '## Route\n\nTake **two** boats.'
const markdownScript = '**/assets/markdown-mode.*'

describe.skipIf(!hasBrowser)('the editor page', { timeout: 60_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
  })
  afterAll(async () => {
    await browser.close()
    await fixture.stop()
  })

  const openPage = (name = 'ann', width = 1280): Promise<Page> =>
    fixture.openTab(browser, name, { width })

  async function createPost(body = text): Promise<string> {
    const { id } = await fixture.post({ title: 'Trip', body, status: 'published' })
    return `${fixture.url}/admin/posts/${id}`
  }

  test('keeps the caret and the undo history when the mode changes', async () => {
    const page = await openPage()
    const problems = collectPageProblems(page, fixture.url)
    await page.goto(await createPost())
    await placeCaretAfter(page, 'boats')
    await page.keyboard.insertText(' and')
    await switchMode(page)
    await page.keyboard.insertText(' *a* raft')
    await switchMode(page)
    await page.keyboard.insertText('!')
    expect(await page.textContent('#body p')).toBe('Take two boats and a raft!.')
    expect(await page.textContent('.words')).toBe('7 words')
    for (let step = 0; step < 2; step++) await page.keyboard.press('Control+z')
    expect(await readBody(page)).toBe(text.replace('boats', 'boats and'))
    await switchMode(page)
    await page.keyboard.press('Control+z')
    expect(await readBody(page)).toBe(text)
    await page.keyboard.press('Control+Shift+Z')
    await page.keyboard.press('Control+i')
    await page.keyboard.type('x')
    await useTool(page, 'List')
    await page.keyboard.press('End')
    await page.keyboard.type('\nRow')
    expect(await readBody(page)).toBe('## Route\n\n- Take **two** boats and*x*.\n- Row')
    expect(problems).toEqual({ errors: [], foreign: [] })
  })

  test('decodes character references as the server does', async () => {
    const references = '&eacute; &#x1F600; &#150; &semi; &amp;lt; &notes; &copy &#12x; &nvlt;'
    const page = await openPage()
    await page.goto(await createPost(references))
    expect(await page.textContent('#body p')).toBe(decodeHTMLStrict(references))
  })

  test('stays in rich text and says so while Markdown mode cannot be loaded', async () => {
    const page = await openPage()
    const hint = page.getByText('Markdown mode could not be loaded.')
    // A route disables the cache, which may have the script from an earlier test.
    await page.route(markdownScript, (route) => route.continue())
    await page.goto(await createPost())
    await placeCaretAfter(page, 'boats')
    await page.context().setOffline(true)
    await useTool(page, 'Markdown')
    await hint.waitFor()
    await page.keyboard.type('!')
    expect(await readBody(page)).toContain('boats!')
    await page.context().setOffline(false)
    await switchMode(page)
    await page.route(markdownScript, (route) => route.abort())
    await page.reload()
    await hint.waitFor()
    await page.locator('#body.ProseMirror', { hasText: 'boats!' }).waitFor()
  })

  test('opens Markdown mode if rich text fails to render', async () => {
    const page = await openPage()
    await using _ = await page.addInitScript(`{
      const create = document.createElement.bind(document)
      document.createElement = (tag) => create(tag === 'h2' ? 'not a tag' : tag)
    }`)
    await page.goto(await createPost())
    await page.getByText('This post can only be edited as Markdown.').waitFor()
    await placeCaretAfter(page, 'boats')
    await useTool(page, 'Markdown')
    await page.keyboard.type('!')
    await waitForSaveStatus(page, 'Saved')
    expect(await page.locator('.body-editor [contenteditable=true]').allTextContents()).toEqual([
      '## RouteTake **two** boats!.',
    ])
  })

  test('keeps the text and the caret from before its script loaded', async () => {
    const page = await openPage()
    await page.route('**/assets/editor.*', async (route) => {
      await page.locator('textarea#body').press('Control+End')
      await page.keyboard.type(' *Early* on.')
      await page.keyboard.press('ArrowLeft')
      await route.continue()
    })
    await page.goto(await createPost())
    await page.locator('#body em').waitFor()
    await page.keyboard.type('ly')
    await waitForSaveStatus(page, 'Saved')
    expect(await fixture.readUnsavedBody(page.url().slice(-26))).toBe(`${text} *Early* only.`)
  })

  test('has a toolbar that is one Tab stop, works by keyboard and fits 320 px', async () => {
    const page = await openPage('ann', 320)
    const press = async (...keys: string[]): Promise<void> => {
      for (const key of keys) await page.keyboard.press(key)
    }
    await page.goto(await createPost())
    await selectText(page, 'boats')
    await press('Shift+Tab', 'ArrowRight', 'ArrowRight', 'Enter')
    await page.getByRole('menuitemradio', { name: 'Paragraph', checked: true }).waitFor()
    await press('ArrowDown', 'ArrowDown', 'Enter')
    await press('Shift+Tab', 'End', 'ArrowLeft', 'ArrowDown')
    await auditPage(page, 'insert-menu')
    await press('ArrowUp', 'ArrowUp', 'Enter')
    expect(await readBody(page)).toBe('## Route\n\n### Take **two** ~~boats~~.')
    await press('Shift+Tab', 'Enter', 'Escape', 'Shift+Tab', 'Shift+Tab')
    expect(await page.evaluate('document.activeElement.id')).toBe('title')
    expect(await page.getByRole('menu').count()).toBe(0)
  })

  test('does not move the toolbar at the first autosave of a new post', async () => {
    await fixture.post({ title: 'Earlier' })
    const page = await openPage()
    await page.goto(`${fixture.url}/admin/posts/new`)
    await page.getByText('Or continue where you left off').waitFor()
    await page.locator('#title').press('A')
    const before = await page.getByRole('toolbar').boundingBox()
    await waitForSaveStatus(page, 'Saved')
    expect(await page.getByRole('toolbar').boundingBox()).toEqual(before)
  })

  test('keeps Update in place at every width when a co-author joins and the status changes', async () => {
    const displayName = 'Maximiliane Wolfeschlegelsteinhausenbergerdorff-Featherstonehaugh'
    await fixture.blog.authors.add({ name: 'max', role: 'editor', password, displayName }, 'tests')
    const [page, other, url] = await Promise.all([openPage(), openPage('max'), createPost()])
    async function locateUpdate(): Promise<unknown[]> {
      const boxes = []
      for (const width of [320, 390, 560, 768, 840, 1024, 1280]) {
        await page.setViewportSize({ width, height: 900 })
        expect(await measureOverflow(page), `overflow at ${width} px`).toBe(0)
        boxes.push(await page.locator('#do-keep').boundingBox())
      }
      return boxes
    }
    await page.goto(url)
    await placeCaretAfter(page, 'Route')
    const alone = await locateUpdate()
    await other.goto(url)
    await placeCaretAfter(other, 'boats')
    await other.keyboard.type('!')
    await page.locator('#unpublished', { hasText: displayName }).waitFor()
    await page.locator('#others .avatar').waitFor()
    expect(await locateUpdate()).toEqual(alone)
    await page.context().setOffline(true)
    await page.keyboard.type('s')
    await waitForSaveStatus(page, 'Backed up in this browser')
    expect(await locateUpdate()).toEqual(alone)
  })
})
