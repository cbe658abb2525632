/** What is pasted, dropped, uploaded or edited in a dialog, in both modes of the editor. */

import type { Browser, Page, Route } from 'playwright-core'
import sharp from 'sharp'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { variants } from '../support/rounds.ts'
import { startBlogFixture, waitForSaveStatus, type BlogFixture } from './blog-fixture.ts'
import { axeViolations, collectPageProblems, hasBrowser, openBrowser } from './chromium.ts'
import {
  dropFile,
  placeCaretAfter,
  readBody,
  selectText,
  switchMode,
  useTool,
} from './editor-body.ts'

async function createImage(background: string) {
  const image = sharp({ create: { width: 300, height: 100, channels: 3, background } })
  return { name: `${background}.png`, mimeType: 'image/png', buffer: await image.png().toBuffer() }
}

const [red, blue] = await Promise.all([createImage('red'), createImage('blue')])
const dataUrl = `data:image/png;base64,${red.buffer.toString('base64')}`
const modes = ['rich text', 'Markdown']

function paste(page: Page, data: Record<string, string> | typeof red): Promise<void> {
  const additions = Buffer.isBuffer(data.buffer)
    ? [`new File([new Uint8Array([${data.buffer.join()}])], '${data.name}')`]
    : Object.entries(data).map(([type, text]) => `${JSON.stringify(text)}, 'text/${type}'`)
  return page.evaluate(`{
    const clipboardData = new DataTransfer()
    ${additions.map((each) => `clipboardData.items.add(${each})`).join(';')}
    document.querySelector('#body').dispatchEvent(new ClipboardEvent('paste', { bubbles: true, cancelable: true, clipboardData }))
  }`)
}

/** Shortens `/media/red-HASH.png` to `red`. */
const shorten = (body: string): string =>
  body.replace(/\/media\/(\w+)-[0-9a-v]{12}\.png/g, '$1').trimEnd()

async function expectBody(page: Page, expected: string): Promise<void> {
  await expect.poll(async () => shorten(await readBody(page)), { timeout: 20_000 }).toBe(expected)
}

/** Holds the next request until the returned function is called. */
async function holdRequest(page: Page, path: string): Promise<() => Promise<void>> {
  let hold: (route: Route) => void
  const held = new Promise<Route>((resolve) => (hold = resolve))
  await page.route(
    `**${path}`,
    (route) => {
      hold(route)
    },
    { times: 1 },
  )
  return async () => (await held).continue()
}

describe.skipIf(!hasBrowser)('editor content', { timeout: 120_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
  })
  afterAll(async () => {
    await browser.close()
    await fixture.stop()
  })

  async function edit(body: string, mode?: string) {
    const post = await fixture.post({ title: 'Trip', body })
    const page = await fixture.openTab(browser, 'ann')
    await page.goto(`${fixture.url}/admin/posts/${post.id}`)
    if (mode === 'Markdown') await switchMode(page)
    await placeCaretAfter(page, body)
    return { page, post, keys: page.keyboard }
  }

  test('stops publishing if the upload that it waits for fails', async () => {
    const { page } = await edit('One.')
    await page.route('**/admin/media', async (route) => {
      await page.click('#do-publish')
      await route.abort()
    })
    await paste(page, red)
    await page.locator('#trouble', { hasText: 'Publishing failed' }).waitFor()
    await page.getByRole('button', { name: 'Skip this file' }).click()
    await page.click('#do-publish')
    await page.locator('#confirm').waitFor()
  })

  test.each(modes)('uploads files and covers without taking the focus, in %s', async (mode) => {
    const { page, post, keys } = await edit('One.\n\nTwo.', mode)
    for (const file of [red, blue]) await page.setInputFiles('#settings [type=file]', file)
    const dialog = page.getByRole('dialog', { name: 'Replace image' })
    await dialog.getByLabel('Alt text').fill('Sea')
    await keys.press('Enter')
    await expectBody(page, '![Sea](blue)\n\nOne.\n\nTwo.')
    await page.getByRole('button', { name: 'Remove', exact: true }).click()
    expect(await readBody(page)).toBe(post.body)

    await placeCaretAfter(page, 'One.')
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), useTool(page, 'Image')])
    await chooser.setFiles([red, blue])
    await expect.poll(() => readBody(page), { timeout: 20_000 }).toContain('blue')
    await keys.type('Below.')
    const start = 'One.\n\n![](red)\n\n![](blue)\n\nBelow.\n\nTwo.'
    await expectBody(page, start)
    await page.getByText('Add an image at the top').waitFor()
    expect(await page.locator('.cover-picker button').count(), 'cannot remove a body image').toBe(1)

    await dropFile(page, 'Two.', 'a.png', Buffer.from('<script>alert(1)</script>'))
    await page.locator('.uploads').getByText('Unsupported file type. Choose an image').waitFor()
    await page.getByRole('button', { name: 'Skip this file' }).click()
    expect(await page.locator('.uploads li').count()).toBe(0)

    // A save waits for a slow upload, which follows a co-author's edit.
    const finishUpload = await holdRequest(page, '/admin/media')
    await paste(page, red)
    await keys.type('Later.')
    await keys.press('Control+s')
    await fixture.change(post, { body: `Day ${post.body}` }, 'ben')
    await page.locator('#body').getByText('Day One.').waitFor()
    expect(await page.textContent('#kept')).toBe('Saving…')
    await finishUpload()
    await waitForSaveStatus(page, 'Saved')
    expect(shorten((await fixture.readPost(post.id)).body)).toBe(
      `Day ${start}\n\n![](red)\n\nLater.`,
    )
  })

  test('can redo typing that was undone during an upload', async () => {
    const { page, keys } = await edit('One.\n\nTwo.')
    await keys.insertText(' Three.')
    await placeCaretAfter(page, 'One.')
    const finishUpload = await holdRequest(page, '/admin/media')
    await paste(page, red)
    await keys.press('Control+z')
    await finishUpload()
    await expectBody(page, 'One.\n\n![](red)\n\nTwo.')
    await keys.press('Control+y')
    await expectBody(page, 'One.\n\n![](red)\n\nTwo. Three.')
  })

  test.each(modes)('converts pasted HTML and uploads its images, in %s', async (mode) => {
    const { page, keys } = await edit('Start.\n\n', mode)
    const problems = collectPageProblems(page, fixture.url)
    const finishConversion = await holdRequest(page, '/admin/pasted')
    await paste(page, { plain: 'We left', html: 'We <span style="font-weight:700">left</span>' })
    await keys.type(' at')
    await finishConversion()
    await expectBody(page, 'Start.\n\nWe **left** at')
    await keys.type(' noon')
    expect(await readBody(page)).toContain('** at noon')

    // Word pastes `file:` URLs that the page cannot read. The heading becomes the title.
    await page.fill('#title', '')
    await page.locator('#body').press('Control+a')
    await paste(page, {
      plain: 'At sea\n\nBoats',
      html: `<h1>At sea</h1><p><img src="file:///C:/a.png" alt="blue"></p><ul><li>Boats <img alt="red" src="${dataUrl}"></li></ul>`,
      rtf: `{\\rtf1 {\\*\\shppict{\\pict\\picw1\\pngblip\\bliptag7{\\*\\blipuid 5b7e}\n${blue.buffer.toString('hex')}}}{\\nonshppict{\\pict\\wmetafile8 01}}}`,
    })
    await expectBody(page, '![blue](blue)\n\n- Boats ![red](red)')
    expect(await page.inputValue('#title')).toBe('At sea')
    await keys.press('Control+z')
    await expectBody(page, 'At sea\n\nBoats')
    expect(problems.errors).toEqual([])
  })

  test('pastes plain text while offline, converts it on retry, and reports an unreadable image', async () => {
    const { page } = await edit('')
    await page.route('**/admin/pasted', (route) => route.abort(), { times: 1 })
    const html = `<figure><img alt="red" src="${dataUrl}"><figcaption>By <i>Jo</i></figcaption></figure><img src="file:///a.png">`
    await paste(page, { plain: 'By Jo', html })
    await expectBody(page, 'By Jo')
    await page.getByRole('button', { name: 'Try again' }).click()
    await expectBody(
      page,
      '<figure><img src="red" alt="red"><figcaption>By <em>Jo</em></figcaption></figure>',
    )
    await page.getByText('Some images could not be pasted').waitFor()
  })

  test('offers to undo the formatting of pasted text until the next edit', async () => {
    const { page, keys } = await edit('')
    const undo = page.locator('.hint', { hasText: 'Formatted as Markdown' }).getByRole('button')
    await page.fill('#title', '')
    await paste(page, { plain: '# Rye\n\n*Dark*' })
    expect(await page.inputValue('#title')).toBe('Rye')
    await undo.press('Enter')
    await expectBody(page, '\\# Rye\n\n\\*Dark\\*')
    expect(await page.inputValue('#title')).toBe('')
    await paste(page, { plain: ' *loaf*' })
    await undo.waitFor()
    await keys.type('.')
    expect(await undo.count()).toBe(0)
  })

  test.each(modes)('keeps the text and images if conversion loses a word, in %s', async (mode) => {
    const { page } = await edit('', mode)
    await paste(page, {
      plain: 'Tin 2*3*4',
      html: `<b>Tin</b><p>4</p><img alt="red" src="${dataUrl}">`,
    })
    await expectBody(page, 'Tin 2\\*3\\*4\n\n![red](red)')
    await page.getByText('Pasted as plain text').waitFor()
  })

  test.each(modes)('keeps an exponent that is pasted into a code block, in %s', async (mode) => {
    const { page } = await edit('```\nsize=\n```', mode)
    await placeCaretAfter(page, 'size=')
    await paste(page, { plain: '28', html: '2<sup>8</sup>' })
    await expectBody(page, '```\nsize=2⁸\n```')
  })

  test('pastes paragraphs into a list as items, and cells into a table', async () => {
    const { page, keys } = await edit('- a')
    await keys.press('Enter')
    await paste(page, { plain: 'b [1]\n\nm2', html: '<p><b>b</b> [1]</p><p>m<sup>2</sup></p>' })
    await page.locator('#body sup').waitFor()
    expect(await page.locator('#body li').allTextContents()).toEqual(['a', 'b [1]', 'm2'])
    await keys.press('Enter')
    // The table replaces the empty item.
    await useTool(page, 'Insert', 'Table')
    await paste(page, { plain: 'Day\tWind\tSky\nMon\t4\tClear\n' })
    expect(await readBody(page)).toContain(
      '</sup>\n\n| Day | Wind | Sky |\n| --- | --- | --- |\n| Mon | 4 | Clear |',
    )
  })

  test.each(modes)('edits a link while a co-author changes the text, in %s', async (mode) => {
    const { page, post, keys } = await edit('Start.\n\nSee [the mill](/old).', mode)
    await placeCaretAfter(page, 'the m')
    if (mode === 'Markdown') await keys.press('Control+k')
    else await page.locator('.link-tooltip', { hasText: '/old' }).getByText('Edit').click()
    await keys.type('no such\n')
    await page.getByText('Must be a URL').waitFor()
    await fixture.change(post, { body: `A new ${post.body}` }, 'ben')
    await page.locator('#body').getByText('A new').waitFor()
    await keys.press('Control+a')
    await keys.type('example.org\n')
    expect(await readBody(page)).toBe('A new Start.\n\nSee [the mill](https://example.org).')
    for (const key of ['Control+k', 'Escape', 'Control+k']) await keys.press(key)
    await page.getByRole('dialog').getByText('Remove').click()
    await selectText(page, 'mill')
    await paste(page, { plain: 'https://example.org/b' })
    expect(await readBody(page)).toContain('See the [mill](https://example.org/b).')
  })

  test('edits an image together with a co-author, restores it with Undo, and moves it', async () => {
    const { page, post, keys } = await edit('![Loaf](/media/a.png)\n\nText')
    await page.locator('#body [data-error="The image could not be loaded."]').waitFor()
    await page.locator('#body [alt=Loaf]').dblclick()
    await page.getByLabel('Alt text').fill('Rye')
    await fixture.change(post, { body: post.body.replace(')', ' "Fre")') }, 'ben')
    await page.locator('#body figcaption').waitFor()
    await keys.type('\nsh')
    const image = '![Rye](/media/a.png "Fresh")'
    await placeCaretAfter(page, '\n\n')
    for (const key of ['Backspace', 'Backspace']) await keys.press(key)
    await expectBody(page, 'Text')
    await keys.press('Control+z')
    await expectBody(page, `${image}\n\nText`)
    await placeCaretAfter(page, '\n\n')
    for (const key of ['Backspace', 'Control+x']) await keys.press(key)
    await placeCaretAfter(page, 'Text')
    await keys.press('Control+v')
    await expectBody(page, `Text\n\n${image}`)
  })

  test.each([
    ['beside an image', 'End'],
    ['on a selected image', 'ArrowLeft'],
  ])('moves text that is composed %s below it', async (_, key) => {
    const { page, post, keys } = await edit('![Loaf](/media/a.png)')
    await keys.press(key)
    const devtools = await page.context().newCDPSession(page)
    await devtools.send('Input.dispatchKeyEvent', {
      type: 'rawKeyDown',
      code: 'KeyN',
      windowsVirtualKeyCode: 229,
    })
    for (const text of ['n', 'に'])
      await devtools.send('Input.imeSetComposition', { text, selectionStart: 1, selectionEnd: 1 })
    await keys.insertText('日本')
    await expectBody(page, `${post.body}\n\n日本`)
  })

  // In CI, “uploads files and covers” inserts images and covers in Markdown mode.
  test.each(variants(1, modes))(
    'reuses an uploaded image in the body and as the cover, in %s',
    async (mode) => {
      const { page, keys } = await edit('Text', mode)
      await paste(page, blue)
      await expectBody(page, 'Text\n\n![](blue)')
      await page.route(/picker=/, (route) => route.abort(), { times: 1 })
      await useTool(page, 'Insert', 'Media library')
      await page.getByRole('dialog').getByText('Try again').click()
      const file = page.getByRole('button', { name: 'blue.png' })
      await file.click()
      await keys.type('End')
      await page.getByText('Choose from media library').click()
      await file.press('Enter')
      await expectBody(page, '![](blue)\n\nText\n\n![](blue)\n\n![](blue)\n\nEnd')
    },
  )

  test('moves selected text with a fast drag', async () => {
    const { page } = await edit('one two **three**')
    await selectText(page, 'three')
    const { x, y } = (await page.locator('#body p').boundingBox())!
    await page.locator('#body strong').hover()
    await page.mouse.down()
    await page.mouse.move(x + 1, y + 12, { steps: 4 })
    await page.mouse.up()
    await expectBody(page, '**three**one two')
  })

  test('adds, typesets and edits formulas, and adds an embed card', async () => {
    const { page, keys } = await edit('')
    await useTool(page, 'Insert', 'Formula')
    await keys.type('a^2\nSo ')
    await useTool(page, 'Insert', 'Formula')
    await keys.type('x\n')
    await page.locator('#body .formula-preview msup').waitFor()
    await page.locator('.formula math').click()
    await keys.type('_1\n')
    await useTool(page, 'Insert', 'Embed')
    await keys.type('vimeo.com\n')
    await page.getByText('cannot be embedded').waitFor()
    await keys.type('/1\nEnd')
    await page.locator('.embed-card[data-name="Video on Vimeo"]').waitFor()
    await expectBody(page, '```math\na^2\n```\n\nSo $$x_1$$\n\nhttps://vimeo.com/1\n\nEnd')
    expect(await axeViolations(page)).toEqual([])
  })
})
