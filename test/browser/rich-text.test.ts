/** Writing without Markdown: the editor, the published page and the email show the same post. */

import type { Browser, Locator, Page, Route } from 'playwright-core'
import sharp from 'sharp'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { basePath } from '../support/base-path.ts'
import { password, startBlogFixture, waitForSaveStatus, type BlogFixture } from './blog-fixture.ts'
import {
  axeViolations,
  collectPageProblems,
  hasBrowser,
  measureOverflow,
  openBrowser,
  saveScreenshot,
} from './chromium.ts'
import { placeCaretAfter, readBody, selectText, useTool } from './editor-body.ts'

const loaf = `<svg xmlns="http://www.w3.org/2000/svg" width="900" height="300">
  <path fill="#e3d3b8" d="M0 0h900v300H0z"/><ellipse cx="450" cy="155" rx="230" ry="95" fill="#96562a"/></svg>`

const recipe = {
  lines: [
    'A dense loaf.',
    'It keeps a week.',
    'Fresh from the oven',
    'Ingredients',
    'Flour from the mill',
    'Water',
    'Sourdough starter',
    'Mix',
    'Bake',
    'Tip: wait a day.',
    'Serves four',
    'Freezes well',
  ],
  bold: ['Tip:'],
  italic: ['a day'],
  links: ['the mill', 'Sourdough starter'],
  headings: ['Ingredients'],
  items: 5,
}

async function expectRecipe(root: Locator): Promise<void> {
  const read = (selector: string) => root.locator(selector).allTextContents()
  const lines = (await root.innerText())
    .split('\n')
    .map((line) => line.replace(/^Edit$/, '').trim())
  expect(lines.filter((line) => line !== '').join('\n')).toContain(recipe.lines.join('\n'))
  // The editor keeps a typed space bold, which does not show.
  expect((await read('strong')).map((text) => text.trimEnd())).toEqual(recipe.bold)
  expect(await read('em')).toEqual(recipe.italic)
  expect(await read('li a')).toEqual(recipe.links)
  expect(await read('h2')).toEqual(recipe.headings)
  expect(await read('li')).toHaveLength(recipe.items)
  expect(await read('img[alt="A round loaf"]')).toHaveLength(1)
}

/** Types the text, and presses the keys that are written as `⟨Control+b⟩`. */
async function type({ keyboard }: Page, keys: string): Promise<void> {
  for (const [text, key] of keys.matchAll(/⟨(.+?)⟩|[^⟨]+/g))
    await (key ? keyboard.press(key) : keyboard.type(text))
}

async function paste(page: Page, text: string): Promise<void> {
  await page.evaluate((each) => navigator.clipboard.writeText(each), text)
  await page.keyboard.press('Control+v')
}

async function tabTo(page: Page, target: Locator, key: string): Promise<void> {
  const focused = target.and(page.locator(':focus'))
  for (let stops = 0; stops < 40 && (await focused.count()) === 0; stops++)
    await page.keyboard.press(key)
  expect(await focused.count()).toBe(1)
}

describe.skipIf(!hasBrowser)('rich-text editing', { timeout: 120_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture
  let buffer: Buffer

  beforeAll(async () => {
    buffer = await sharp(Buffer.from(loaf)).png().toBuffer()
    ;[browser, fixture] = await Promise.all([
      openBrowser(),
      startBlogFixture({ sendEmail: () => Promise.resolve() }),
    ])
    const { authors, newsletter, subscribers } = fixture.blog
    await authors.add({ name: 'dora', role: 'admin', password }, 'tests')
    await fixture.post({ title: 'Sourdough starter', status: 'published' })
    await newsletter.setEnabled(true, 'dora')
    await subscribers.importOne({ email: 'r@example.org', state: 'each', createdMs: undefined })
  })
  afterAll(async () => {
    await browser.close()
    await fixture.stop()
  })

  async function open(path: string, view = {}): Promise<Page> {
    const permissions = ['clipboard-read', 'clipboard-write']
    const page = await fixture.openTab(browser, 'dora', { permissions, ...view })
    await page.goto(fixture.url + path)
    return page
  }

  const edit = async (body: string): Promise<Page> =>
    open(`/admin/posts/${(await fixture.post({ title: 'Loaf', body })).id}`)

  test.each([
    { width: 1280, colorScheme: 'light', input: 'keyboard' },
    { width: 390, colorScheme: 'dark', input: 'toolbar' },
  ])(
    'publishes and emails a recipe as shown, written by $input at $width px',
    async ({ input, ...view }) => {
      const page = await open('/admin/posts/new', view)
      // The email's image has the fixture's public URL, which lacks its port.
      await page.context().route('http://127.0.0.1/**', (route) => route.fulfill({ body: buffer }))
      const problems = collectPageProblems(page, fixture.url)
      const press = async (name: string, shortcut?: string): Promise<void> => {
        const button = page.getByRole('button', { name, exact: true }).first()
        if (input === 'toolbar') return button.click()
        if (shortcut === undefined) {
          await type(page, '⟨Shift+Tab⟩')
          await tabTo(page, button, 'ArrowRight')
        }
        await page.keyboard.press(shortcut ?? 'Enter')
      }
      const inspect = async (name: string): Promise<void> => {
        expect(await measureOverflow(page), name).toBe(0)
        await saveScreenshot(page, `recipe-${name}-${view.width}-${view.colorScheme}`)
      }
      await page.locator('.tools').waitFor()
      await type(page, 'Rye bread\nA dense loaf.\nIt keeps a week.\n')
      const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press('Image')])
      await chooser.setFiles({ name: 'loaf.png', mimeType: 'image/png', buffer })
      await page.locator('#body .image img').waitFor()
      await inspect('upload')
      await type(page, '⟨Backspace⟩')
      await press('Add alt text', 'Enter')
      await type(page, 'A round loaf⟨Tab⟩')
      await inspect('image')
      await type(page, '\nFresh from the oven\n')
      await press('Heading')
      if (input === 'toolbar') await page.getByRole('menuitemradio', { name: 'Heading 2' }).click()
      else await type(page, '⟨ArrowDown⟩\n')
      await type(page, 'Ingredients\n')
      await press('List', 'Control+Shift+8')
      await type(page, 'Flour from the mill⟨Control+Shift+ArrowLeft⟩⟨Control+Shift+ArrowLeft⟩')
      await press('Link', 'Control+k')
      await paste(page, 'www.example.org/mill')
      await type(page, '\n\nWater\n')
      await press('Link', 'Control+k')
      await type(page, 'sourd')
      await page.locator('.link-targets button').first().waitFor()
      await inspect('link')
      expect(await axeViolations(page)).toEqual([])
      await type(page, '⟨ArrowDown⟩\n\n\n')
      if (input === 'toolbar') await useTool(page, 'Insert', 'Numbered list')
      else await press('Numbered list', 'Control+Shift+7')
      await type(page, 'Mix\nBake\n\n')
      for (const [name, text] of [
        ['Bold', 'Tip: '],
        ['Bold', 'wait '],
        ['Italic', 'a day'],
        ['Italic', '.\n'],
      ] as const) {
        await press(name, `Control+${name[0]!.toLowerCase()}`)
        await type(page, text)
      }
      await paste(page, 'Serves four\nFreezes well')
      await expectRecipe(page.locator('#body'))
      await page.locator('.cover-picker img').waitFor()
      await type(page, '⟨Control+Home⟩')
      await inspect('editor')

      await press('Publish', 'Control+Enter')
      const email = page.frameLocator('.email-preview iframe').locator('body')
      await email.getByText('Ingredients').waitFor()
      await expectRecipe(email)
      const hrefs = await email
        .locator('li a')
        .evaluateAll((links) => links.map((link) => link.getAttribute('href')))
      expect(hrefs).toEqual([
        'https://www.example.org/mill',
        `http://127.0.0.1${basePath}/posts/sourdough-starter`,
      ])
      await inspect('email')
      await tabTo(page, page.locator('#confirm'), 'Tab')
      await page.keyboard.press('Enter')
      await page.locator('#standing a').press('Enter')
      await expectRecipe(page.locator('article .prose'))
      await inspect('page')
      expect(problems.errors.filter((error) => !/image|resource|sandbox/.test(error))).toEqual([])
    },
  )

  test('types over a selection that spans several formats', async () => {
    const page = await edit('a **bold** [link](/x) b')
    await page.locator('#body strong').dblclick()
    await type(page, '⟨Control+i⟩new')
    await selectText(page, 'w*** [l')
    await type(page, 't')
    expect(await readBody(page)).toBe('a ***net***[ink](/x) b')
  })

  test.each([
    ['after Ctrl+B', 'a ', '⟨Control+b⟩', 'a **日本**b\n\n**c**'],
    ['in a new paragraph', 'b', '\n', 'a b\n\n日本\n\n**c**'],
    ['after bold text', 'c**', '', 'a b\n\n**c日本**'],
    ['before bold text', '\n\n', '', 'a b\n\n**日本c**'],
  ])('composes text with an input method %s', async (_, before, keys, expected) => {
    const page = await edit('a b\n\n**c**')
    await placeCaretAfter(page, before)
    await type(page, keys)
    const devtools = await page.context().newCDPSession(page)
    for (const text of ['n', 'に', 'にほ', 'にほん'])
      await devtools.send('Input.imeSetComposition', {
        text,
        selectionStart: text.length,
        selectionEnd: text.length,
      })
    await devtools.send('Input.insertText', { text: '日本' })
    await expect.poll(() => readBody(page)).toBe(expected)
  })

  test('converts Markdown that an input method has composed', async () => {
    const page = await edit('a')
    await placeCaretAfter(page, 'a')
    const devtools = await page.context().newCDPSession(page)
    const text = 'は**日本**'
    await devtools.send('Input.imeSetComposition', { text, selectionStart: 7, selectionEnd: 7 })
    await devtools.send('Input.insertText', { text })
    await expect.poll(() => readBody(page)).toBe('aは**日本**')
  })

  test('edits a table by keyboard and touch, and scrolls it on a phone', async () => {
    const page = await open('/admin/posts/new', { width: 320, hasTouch: true })
    await useTool(page, 'Insert', 'Table')
    await type(page, 'Flour⟨Tab⟩Price\nRye⟨Tab⟩2⟨Alt+Enter⟩⟨ArrowRight⟩\n')
    expect(await axeViolations(page)).toEqual([])
    await type(page, '⟨ArrowDown⟩\nMill')
    await page.getByRole('button', { name: 'Column' }).tap()
    await page.getByRole('menuitem', { name: 'Align right' }).tap()
    await type(page, 's⟨Escape⟩End')
    expect(await readBody(page)).toBe(
      '| Flour | Price | Mills |\n| --- | --- | --: |\n| Rye | 2 |  |\n\nEnd',
    )
    expect(await measureOverflow(page)).toBe(0)
  })

  test('operates the controls of tasks, code blocks and footnotes', async () => {
    const page = await edit('- [ ] a[^x]\n\n```\nb\n```\n\n[^x]: Note')
    await page.locator('#body').getByRole('checkbox').click()
    await placeCaretAfter(page, 'b')
    await type(page, '⟨Alt+Enter⟩js\nc')
    await page.locator('#body sup', { hasText: '1' }).click()
    await type(page, 's')
    await page.getByRole('button', { name: 'Back to text' }).click()
    await type(page, '!')
    expect(await readBody(page)).toBe('- [x] a[^x]!\n\n```js\nbc\n```\n\n[^x]: Notes')
    await page.getByRole('button', { name: 'Delete footnote' }).click()
    await page.locator('#body').click({ position: { x: 50, y: 350 } })
    await type(page, 'End')
    expect(await readBody(page)).toBe('- [x] a!\n\n```js\nbc\n```\n\nEnd')
    await placeCaretAfter(page, 'bc')
    await type(page, '⟨Escape⟩⟨Tab⟩')
    expect(await page.locator('#body:focus-within').count()).toBe(0)
  })

  test('reports no conflict when two co-authors save a draft at the same time', async () => {
    const first = await edit('Start')
    const path = new URL(first.url()).pathname.slice(basePath.length)
    const second = await open(path)
    const held = new Promise<Route>(
      (resolve) => void first.route(`**${path}`, resolve, { times: 1 }),
    )
    await placeCaretAfter(first, 'Start')
    await type(first, 'ed⟨Control+s⟩')
    const save = await held
    await second.locator('#body').getByText('Started').waitFor()
    await placeCaretAfter(second, 'Started')
    await type(second, '⟨Backspace⟩r⟨Control+s⟩')
    await waitForSaveStatus(second, 'Saved')
    await save.continue()
    await waitForSaveStatus(first, 'Saved')
    expect(await fixture.readPost(path.slice(-26))).toMatchObject({
      body: 'Starter',
      conflicts: [],
    })
    expect(await first.locator('.notice.bad').count()).toBe(0)
  })

  test('dismisses a notice without reloading the editor', async () => {
    const post = await fixture.post({ title: 'Overlap', body: 'One word' })
    const page = await open(`/admin/posts/${post.id}`)
    await page.fill('#slug', 'loaf')
    await waitForSaveStatus(page, 'Saved')
    await fixture.change(post, { slug: 'cake' }, 'ben')
    const loadedAt = await page.evaluate('performance.timeOrigin')
    await page.getByText('Dismiss').click()
    await page.getByText('Dismiss').waitFor({ state: 'detached' })
    expect(await page.evaluate('performance.timeOrigin')).toBe(loadedAt)
  })

  test('prompts before leaving Settings with typed text, but not when saving it', async () => {
    const page = await open('/admin/settings')
    const prompts: string[] = []
    page.on('dialog', (dialog) => {
      prompts.push(dialog.type())
      void dialog.dismiss()
    })
    await page.locator('#tagline').fill('Bread')
    await page.getByRole('link', { name: 'Dashboard' }).focus()
    await page.keyboard.press('Enter')
    await expect.poll(() => prompts).toHaveLength(1)
    await Promise.all([page.waitForEvent('load'), page.locator('#tagline').press('Enter')])
    await Promise.all([
      page.waitForURL('**/admin'),
      page.getByRole('link', { name: 'Dashboard' }).click(),
    ])
    expect([prompts, (await fixture.blog.settings()).tagline]).toEqual([['beforeunload'], 'Bread'])
  })

  test('prompts before leaving Appearance with a changed setting, but not a changed preview', async () => {
    const page = await open('/admin/appearance')
    const wouldPrompt = () =>
      page.evaluate("!dispatchEvent(new Event('beforeunload', { cancelable: true }))")
    await page.locator('[name=scheme][value=dark]').check()
    expect(await wouldPrompt()).toBe(false)
    await Promise.all([page.waitForEvent('framenavigated'), page.locator('#has-accent').check()])
    expect(await wouldPrompt()).toBe(true)
  })

  test('changes no byte of a post that is opened and updated, and says that it is live', async () => {
    const body = "__a__ <em>b</em>\nc\\\nd  \n\n\n* e\n\n7) f\n7) g\n\n>h\n\n![i](<j k.png> 'l')\n"
    const { id } = await fixture.post({ title: 'Old', body, status: 'published', webOnly: true })
    const page = await open(`/admin/posts/${id}`)
    await placeCaretAfter(page, '')
    await type(page, `${'⟨ArrowRight⟩'.repeat(25)}⟨Control+Enter⟩`)
    await waitForSaveStatus(page, 'Your changes are live')
    expect((await fixture.readPost(id)).body).toBe(body)
  })
})
