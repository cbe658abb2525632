/** How the editor displays text, how the caret moves through it, and the fields of tags and authors. */

import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import type { PostInput } from '../../src/store/blog/blog.ts'
import { startBlogFixture, type BlogFixture } from './blog-fixture.ts'
import { axeViolations, hasBrowser, openBrowser } from './chromium.ts'
import { evaluateInEditor, placeCaretAfter, readBody, switchMode } from './editor-body.ts'

const link = '[the map](https://example.org/map)'
const body = `Start.\n\n## Route\n\nTake **two** boats and ${link}\n\n> Quote\n\n$a*b*c$ and [](/empty)\n\nEnd.`

const readShown = async (page: Page): Promise<string> =>
  (await page.locator('#body > *').allTextContents()).join('\n')
const readSelection = (page: Page): Promise<string> =>
  evaluateInEditor(page, 'text.slice(body.selectedRange.from, body.selectedRange.to)')
const readChips = (page: Page, id = 'tags'): Promise<string[]> =>
  page.locator(`.chip-field:has(#${id}) bdi`).allTextContents()

describe.skipIf(!hasBrowser)('the editor', { timeout: 60_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
    await fixture.post({ title: 'Tagged', tags: ['Boats', 'row boats'], status: 'published' })
  })
  afterAll(async () => {
    await browser.close()
    await fixture.stop()
  })

  async function edit(input: PostInput): Promise<{ page: Page; id: string }> {
    const { id } = await fixture.post({ title: 'Trip', ...input })
    const permissions = ['clipboard-read', 'clipboard-write']
    const page = await fixture.openTab(browser, 'ann', { permissions })
    await page.goto(`${fixture.url}/admin/posts/${id}`)
    await placeCaretAfter(page, '')
    return { page, id }
  }

  test('hides delimiters and URLs, but not from the clipboard', async () => {
    const { page } = await edit({ body })
    await placeCaretAfter(page, 'the m')
    expect(await readShown(page)).toBe(
      'Start.\nRoute\nTake two boats and the map\nQuote\n$abc$ and [](/empty)\nEnd.',
    )
    await page.keyboard.press('Control+a')
    await page.keyboard.press('Control+c')
    expect(await page.evaluate('navigator.clipboard.readText()')).toBe(body)
  })

  test('shows the complete source in Markdown mode, and remembers that mode', async () => {
    const { page } = await edit({ body })
    await switchMode(page)
    await page.reload()
    await page.getByRole('button', { name: 'Markdown', pressed: true }).waitFor()
    expect(await readShown(page)).toBe(body)
  })

  test('moves the caret by one displayed character for each arrow key', async () => {
    const { page } = await edit({ body: 'a***b***c\n- [d](/x)e' })
    for (let step = 0; step < 6; step++) await page.keyboard.press('ArrowRight')
    await page.keyboard.type('2')
    for (let step = 0; step < 6; step++) await page.keyboard.press('ArrowLeft')
    await page.keyboard.type('1')
    expect(await readBody(page)).toBe('a1***b***c\n- [d](/x)e2')
  })

  test('moves the caret through formatted lines, and to their ends', async () => {
    const { page } = await edit({ body })
    for (let block = 1; block <= 5; block++) {
      await page.keyboard.press('ArrowDown')
      await expect
        .poll(() => evaluateInEditor(page, 'view.richText.state.selection.$head.index(0)'))
        .toBe(block)
    }
    await placeCaretAfter(page, 'Take')
    await page.keyboard.press('End')
    await page.keyboard.type('!')
    expect(await readBody(page)).toContain(`${link}!`)
    await page.keyboard.press('Backspace')
    await placeCaretAfter(page, 'Start')
    const line = page.locator('#body p', { hasText: 'Take' })
    await line.click({ position: { x: (await line.boundingBox())!.width - 5, y: 12 } })
    await page.keyboard.type('?')
    expect(await readBody(page)).toContain(`${link}?`)
  })

  test('does not move the text during a mouse selection', async () => {
    const { page } = await edit({ body })
    const locate = (word: string): Promise<{ left: number; top: number }> =>
      evaluateInEditor(
        page,
        `JSON.parse(JSON.stringify(view.richText.coordsAtPos(view.toPosition(text.indexOf('${word}')))))`,
      )
    const [from, to] = [await locate('ake'), await locate(' and [the')]
    await page.mouse.move(from.left, from.top + 8)
    await page.mouse.down()
    await page.mouse.move(to.left, to.top + 8, { steps: 8 })
    await page.mouse.up()
    await expect.poll(() => readSelection(page)).toBe('ake **two** boats')
  })

  test('selects the double-clicked word in formatted text', async () => {
    const { page } = await edit({ body: 'Start.\n\nWe ***go on a*** trip.' })
    const { left, top } = await evaluateInEditor<{ left: number; top: number }>(
      page,
      "JSON.parse(JSON.stringify(view.richText.coordsAtPos(view.toPosition(text.indexOf('n a')))))",
    )
    await page.mouse.click(left, top + 8)
    await page.mouse.down({ clickCount: 2 })
    await page.mouse.up({ clickCount: 2 })
    await expect.poll(() => readSelection(page)).toBe('on')
  })

  test('lays out lists, quotes and tables in the direction of their text', async () => {
    const { page } = await edit({ body: '- a\n\n1. שלום\n\n> مرحبا\n\n| א | ב |\n| - | - |' })
    expect(await page.locator('#body > :dir(rtl)').allTextContents()).toEqual([
      'שלום',
      'مرحبا',
      'אב',
    ])
    await placeCaretAfter(page, 'א')
    await page.keyboard.press('ArrowLeft')
    await page.keyboard.type('ג')
    expect(await readBody(page)).toContain('| א | גב |')
  })

  test('adds a tag for each pasted line or spreadsheet cell', async () => {
    const { page } = await edit({ body })
    await page.evaluate(`navigator.clipboard.writeText('sea\\r\\nrow boats\\tsalt, sand\\n')`)
    await page.getByRole('combobox', { name: 'Tags' }).press('Control+v')
    await expect.poll(() => readChips(page)).toEqual(['sea', 'row boats', 'salt', 'sand'])
  })

  test('adds, suggests and removes tags by keyboard, and saves a tag that is still being typed', async () => {
    const { page, id } = await edit({ body, tags: ['old'] })
    const input = page.getByRole('combobox', { name: 'Tags' })
    await input.press('Backspace')
    await input.pressSequentially('sea,SEA,"salt, fine",boa')
    expect(await page.locator('#tags-options li').allTextContents()).toEqual(['Boats', 'row boats'])
    await input.press('ArrowUp')
    expect(await axeViolations(page)).toEqual([])
    await input.press('Enter')
    expect(await readChips(page)).toEqual(['sea', 'salt, fine', 'row boats'])
    await page.getByRole('button', { name: 'Remove tag: sea' }).press('Enter')
    await page.keyboard.type('late')
    await page.keyboard.press('Control+s')
    await expect
      .poll(async () => (await fixture.readPost(id)).tags.length, { timeout: 20_000 })
      .toBe(3)
    expect((await readChips(page)).sort()).toEqual(['late', 'row boats', 'salt, fine'])
  })

  test('lists the authors of a new post, and preselects its first tag as the section', async () => {
    await fixture.post({ title: 'Lawns', author: '"Parks & Gardens"', status: 'published' })
    const page = await fixture.openTab(browser, 'ann')
    await page.goto(`${fixture.url}/admin/posts/new`)
    await page.locator('.chip-field #authors').waitFor()
    const id = /[0-9A-Z]{26}/.exec(page.url())![0]
    await page.fill('#title', 'Ferns')
    await page.locator('#tags').pressSequentially('Wood,Moss,Bark,')
    expect(await page.inputValue('#section')).toBe('wood')
    await page.getByRole('button', { name: 'Remove tag: Wood' }).click()
    expect(await page.locator('#section option').allTextContents()).toEqual([
      'None',
      'Moss',
      'Bark',
    ])

    const input = page.getByRole('combobox', { name: 'Authors' })
    await input.press('Backspace')
    await input.pressSequentially('Mia Roy, MPH\npark')
    await page.locator('#authors-options').getByText('Parks & Gardens').click()
    await page.getByText('Search and sharing').click()
    await page.locator('#metaTitle[placeholder=Ferns]').waitFor()
    await page.keyboard.press('Control+s')
    await expect
      .poll(() => fixture.readPost(id), { timeout: 20_000 })
      .toMatchObject({ author: 'Mia Roy,\\ MPH, Parks \\& Gardens', section: 'moss' })
    expect(await readChips(page, 'authors')).toEqual(['Mia Roy, MPH', 'Parks & Gardens'])
  })
})
