/** The post editor: preview, autosave, saving and merging concurrent edits. */

import type { Browser, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'

import { until } from '../support/program.ts'
import { confirmPublication } from './authors.ts'
import {
  axeViolations,
  hasBrowser,
  saveScreenshot,
  collectPageProblems,
  openBrowser,
  measureOverflow,
} from './chromium.ts'
import {
  startBlogFixture,
  waitForSaveStatus,
  waitForErrorBanner,
  type BlogFixture,
} from './blog-fixture.ts'
import { placeCaretAfter, readBody } from './editor-body.ts'

const lines = ['First paragraph.', 'Second paragraph.', 'Third paragraph.'] as const
const text = `${lines.join('\n\n')}\n`

/** Evaluates to the labels of links and buttons that overlap the page heading. */
const headingOverlapScript = `(() => {
  const words = document.createRange()
  words.selectNodeContents(document.querySelector('h1'))
  const box = words.getBoundingClientRect()
  const isOn = (at) => at.left < box.right && at.right > box.left && at.top < box.bottom && at.bottom > box.top
  return [...document.querySelectorAll('main :is(a, button)')].filter((each) => isOn(each.getBoundingClientRect())).map((each) => each.textContent)
})()`

describe.skipIf(!hasBrowser)('editor', { timeout: 120_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
  })
  afterAll(async () => {
    await browser.close()
    await fixture.stop()
  })
  afterEach(() => {
    fixture.riak.beforePut = undefined
  })

  const edit = async (id: string, options = {}, name = 'ann'): Promise<Page> => {
    const page = await fixture.openTab(browser, name, options)
    await page.goto(`${fixture.url}/admin/posts/${id}`)
    return page
  }

  test('shows a live, sanitised preview that matches the public page', async () => {
    const post = await fixture.post({ title: 'Seen', body: text, status: 'published' })
    const page = await edit(post.id)
    const problems = collectPageProblems(page, fixture.url)
    await page.click('#preview')
    const preview = page.frameLocator('iframe')
    await preview.locator('.prose', { hasText: 'Third paragraph.' }).waitFor()
    await page.locator('#body').press('Control+End')
    await page.keyboard.type(
      '\n## A *new* head\n\n<img src=x onerror=alert(1)>\n\n```js\nlet a = 1\n```\n',
    )
    await preview.locator('h2 em', { hasText: 'new' }).waitFor()
    await preview.locator('.hljs-keyword', { hasText: 'let' }).waitFor()
    expect(await preview.locator('[onerror]').count()).toBe(0)
    const styleScript = (selector: string): string =>
      `(() => { const style = getComputedStyle(document.querySelector('${selector}'))
        return [style.fontFamily, style.color, style.fontSize, style.lineHeight] })()`
    const frame = page.frames()[1]!
    const shown = await frame.evaluate(styleScript('.prose p'))
    await page.click('#do-keep')
    await waitForSaveStatus(page, 'Your changes are live')
    const reader = await fixture.openTab(browser, 'ann')
    await reader.setViewportSize({ width: await frame.evaluate<number>('innerWidth'), height: 900 })
    await reader.goto(`${fixture.url}/posts/seen`)
    expect(await reader.evaluate(styleScript('.prose p'))).toEqual(shown)
    // The only expected error is the missing image.
    expect(problems.errors.filter((each) => !/Failed to load resource/.test(each))).toEqual([])
    expect(problems.foreign.filter((url) => !url.startsWith('about:'))).toEqual([])
  })

  test('autosaves the working copy and leaves the published post unchanged until it is updated', async () => {
    const post = await fixture.post({ title: 'Kept', body: text, status: 'published' })
    const page = await edit(post.id)
    await placeCaretAfter(page, 'Second')
    await page.keyboard.type(' and best')
    await waitForSaveStatus(page, 'Saved')
    expect(await fixture.readUnsavedBody(post.id)).toContain('Second and best paragraph.')
    expect((await fixture.readPost(post.id)).body).toBe(text)
    await page.locator('#do-keep').click()
    await waitForSaveStatus(page, 'Your changes are live')
    expect((await fixture.readPost(post.id)).body).toContain('Second and best paragraph.')
    expect(await fixture.readUnsavedBody(post.id)).toBeUndefined()
  })

  test('ignores an Enter key that confirms an IME composition', async () => {
    const page = await edit((await fixture.post({ title: '京都', body: '- 寺' })).id)
    const input = await page.context().newCDPSession(page)
    // Safari sends the event after the composition ends; other browsers send it before.
    for (const eventInit of ['keyCode: 229', 'isComposing: true']) {
      for (const field of ['title', 'body']) {
        await placeCaretAfter(page, '寺')
        await page.focus(`#${field}`)
        if (field === 'body' && eventInit === 'isComposing: true')
          await input.send('Input.imeSetComposition', {
            text: 'て',
            selectionStart: 1,
            selectionEnd: 1,
          })
        const isPrevented = await page.evaluate(
          `!document.activeElement.dispatchEvent(
            new KeyboardEvent('keydown', { key: 'Enter', ${eventInit}, bubbles: true, cancelable: true }))`,
        )
        expect(isPrevented, `${field}, ${eventInit}`).toBe(false)
      }
    }
  })

  test("merges another author's save while typing and preserves the caret position", async () => {
    const post = await fixture.post({ title: 'Both', body: text })
    const page = await edit(post.id)
    await placeCaretAfter(page, 'Third')
    const remoteEdit = { body: text.replace('First', 'Very first'), tags: ['together'] }
    await fixture.change(post, remoteEdit, 'ben')
    await page.keyboard.type(' and')
    await page.locator('#body').getByText('Very first paragraph.').waitFor()
    await page.keyboard.type(' last')
    expect(await readBody(page)).toBe(
      text.replace('First', 'Very first').replace('Third', 'Third and last'),
    )
    expect(await page.locator('.chip-field:has(#tags) bdi').allTextContents()).toEqual(['together'])
    await page.keyboard.press('Control+s')
    await waitForSaveStatus(page, 'Saved')
    expect((await fixture.readPost(post.id)).body).toBe(await readBody(page))
  })

  test('accepts a save after 30 minutes despite a concurrent edit (Ghost 9841)', async () => {
    const post = await fixture.post({ title: 'Long', body: text })
    const page = await edit(post.id)
    fixture.advanceClock(1_800_000)
    await fixture.change(post, { summary: 'By Ben' }, 'ben')
    await placeCaretAfter(page, 'Second')
    await page.keyboard.type(' late')
    await page.keyboard.press('Control+s')
    await waitForSaveStatus(page, 'Saved')
    await waitForErrorBanner(page, '')
    expect(await fixture.readPost(post.id)).toMatchObject({
      body: text.replace('Second', 'Second late'),
      summary: 'By Ben',
    })
  })

  test("does not report a conflict for one author's overlapping saves on a slow server (Ghost 8969)", async () => {
    const page = await fixture.openTab(browser, 'ann')
    await page.goto(`${fixture.url}/admin/posts/new`)
    const id = /[0-9A-Z]{26}/.exec(page.url())![0]
    let release: () => void = () => undefined
    const slow = new Promise<void>((resolve) => (release = resolve))
    await page.locator('#title').fill('Slow')
    await page.locator('#body').fill('One')
    fixture.riak.beforePut = () => slow
    await page.keyboard.press('Control+s')
    await waitForSaveStatus(page, 'Saving…')
    await page.keyboard.type(' two')
    await page.keyboard.press('Control+s')
    await page.keyboard.type(' three')
    await page.keyboard.press('Control+s')
    fixture.riak.beforePut = undefined
    release()
    await until(
      'the complete body is saved',
      30_000,
      async () => (await fixture.readPost(id)).body === 'One two three',
    )
    await waitForSaveStatus(page, 'Saved')
    await waitForErrorBanner(page, '')
    expect(await readBody(page)).toBe('One two three')
  })

  test('leaves no unsaved changes after a double click on Publish', async () => {
    const page = await fixture.openTab(browser, 'ann')
    await page.goto(`${fixture.url}/admin/posts/new`)
    await page.locator('#title').fill('Twice')

    await page.getByRole('button', { name: 'Publish' }).first().dblclick()
    await Promise.all([page.waitForURL(/done=/), page.locator('#confirm').dblclick()])
    expect(await fixture.readUnsavedBody(new URL(page.url()).pathname.slice(-26))).toBeUndefined()
  })

  test('publishes with Ctrl+Enter from a field and with the button at the end of the form', async () => {
    const page = await fixture.openTab(browser, 'ann')
    const { id } = await fixture.post({ title: 'By keys', body: text })
    await page.goto(`${fixture.url}/admin/posts/${id}`)
    await page.locator('#summary').press('Control+Enter')
    await confirmPublication(page)
    await page.locator('#do-last', { hasText: 'Update' }).waitFor()
    expect((await fixture.readPost(id)).status).toBe('published')
    await page.locator('#summary').fill('Short.')
    await page.locator('#do-last').click()
    await until(
      'the summary is saved',
      30_000,
      async () => (await fixture.readPost(id)).summary === 'Short.',
    )
  })

  test('offers an outdated autosave instead of overwriting the newer revision (Gutenberg 79777)', async () => {
    const post = await fixture.post({ title: 'Newer', body: text })
    const old = { title: 'Newer', body: text.replace('Second', 'Old second') }
    const draft = { fields: old, basedOn: [post.revision], replaces: [] }
    await fixture.blog.drafts.save(post.id, 'ann', draft)
    const newer = text.replace('First', 'Newest first')
    await fixture.change(post, { body: newer }, 'ann')
    const page = await edit(post.id)
    expect(await readBody(page)).toBe(newer)
    const offer = page.locator('.unsaved-texts')
    expect(await offer.textContent()).toContain('The post has been updated since')
    await offer.locator('summary').click()
    expect(await offer.locator('ins, del').allTextContents()).toContain('Old second')
    await Promise.all([page.waitForEvent('load'), offer.locator('button[name=take]').click()])
    // The versions are merged in the editor without being saved.
    await until('the body contains both edits', 30_000, async () =>
      (await readBody(page)).includes('Newest'),
    )
    expect(await readBody(page)).toBe(newer.replace('Second', 'Old second'))
    expect((await fixture.readPost(post.id)).body).toBe(newer)
  })

  test('shows the current revision after back navigation (forem 21143, 4488)', async () => {
    const post = await fixture.post({ title: 'Back', body: text })
    const page = await edit(post.id)
    await page.goto(`${fixture.url}/admin/posts`)
    await fixture.change(post, { body: 'All new.\n' }, 'ben')
    await page.goBack()
    await until(
      'the current body is shown',
      30_000,
      async () => (await readBody(page)) === 'All new.\n',
    )
    await placeCaretAfter(page, 'new')
    await page.keyboard.type('er')
    await page.keyboard.press('Control+s')
    await waitForSaveStatus(page, 'Saved')
    expect((await fixture.readPost(post.id)).body).toBe('All newer.\n')
  })

  test('drops an empty trailing list item on save but keeps one with content', async () => {
    const { id } = await fixture.post({ title: 'Packed', body: '' })
    const page = await edit(id)
    const keys = page.keyboard
    await page.locator('#body').focus()
    await keys.type('- rope')
    await keys.press('Enter')
    await page.getByRole('button', { name: 'Bold', exact: true }).click()
    await keys.type('sail')
    await keys.press('End')
    await keys.press('Enter')
    expect(await readBody(page)).toBe('- rope\n- **sail**\n- ')
    await page.getByRole('button', { name: 'Publish' }).first().click()
    await confirmPublication(page)
    expect((await fixture.readPost(id)).body).toBe('- rope\n- **sail**')
    await page.locator('#body').press('Control+End')
    await keys.press('Enter')
    // Leaving the field also removes the empty item. Tab alone would indent it.
    await keys.press('Escape')
    await keys.press('Tab')
    expect(await readBody(page)).toBe('- rope\n- **sail**')
    await page.locator('#body').press('Control+End')
    await keys.type(', tar')
    await keys.press('Enter')
    await keys.press('Control+s')
    await waitForSaveStatus(page, 'Saved')
    expect(await fixture.readUnsavedBody(id)).toBe('- rope\n- **sail, tar**')
  })

  test('keeps relations in the autosave sent by a closing tab', async () => {
    const relations = [{ type: 'cites', to: 'https://tides.example/a' }]
    const { id } = await fixture.post({
      title: 'Tides',
      body: text,
      status: 'published',
      relations,
    })
    const page = await edit(id)
    await page.locator('#body').press('Control+End')
    await page.keyboard.type('One word.')
    await page.close({ runBeforeUnload: true })
    // The tab closes and sends its autosave after `close` has returned.
    await until('the autosave is stored', 30_000, async () => {
      return page.isClosed() && (await fixture.readUnsavedBody(id))?.includes('One word.')
    })
    const reopened = await edit(id)
    await until('the autosave is restored', 30_000, async () =>
      (await readBody(reopened)).includes('One word.'),
    )
    expect(await reopened.locator('#relations').inputValue()).toBe('cites: https://tides.example/a')
    await reopened.getByRole('button', { name: 'Update' }).first().click()
    await waitForSaveStatus(reopened, 'Your changes are live')
    const saved = await fixture.readPost(id)
    expect([saved.relations, saved.body.includes('One word.')]).toEqual([relations, true])
  })

  test('styles Markdown in the theme’s typeface without violating the CSP', async () => {
    const { look } = await fixture.blog.settings()
    await fixture.blog.changeSettings({ look: { ...look, fonts: 'book' } }, 'ann')
    const { id } = await fixture.post({ title: 'Styled', body: '## Tides\n\nA **high** one.' })
    const page = await fixture.openTab(browser, 'ann')
    const problems = collectPageProblems(page, fixture.url)
    const readStyle = (selector: string, name: string) =>
      page.evaluate(`getComputedStyle(document.querySelector('${selector}')).${name}`)
    await until('the editor uses the font', 30_000, async () => {
      await page.goto(`${fixture.url}/admin/posts/${id}`)
      return (await readStyle('#body', 'fontFamily')) === 'words, Georgia, serif'
    })
    expect(await readStyle('#body h2', 'fontFamily')).toContain('heads')
    expect(await readStyle('#body strong', 'fontWeight')).toBe('700')
    expect(await readStyle('#body', 'whiteSpace')).toBe('break-spaces')
    await page.selectOption('#language', 'de')
    const field = page.getByRole('textbox', { name: 'Content (Markdown)' })
    expect([await field.getAttribute('lang'), await field.getAttribute('spellcheck')]).toEqual([
      'de',
      'true',
    ])
    expect(problems).toEqual({ errors: [], foreign: [] })
    await fixture.blog.changeSettings({ look }, 'ann')
  })

  test('opens a very long post as Markdown, renders only part of it, and finds text in the rest', async () => {
    const body = `${'Some hay.\n\n'.repeat(20_000)}A needle.`
    const page = await edit((await fixture.post({ title: 'Haystack', body })).id)
    await page.getByRole('button', { name: 'Markdown', pressed: true }).waitFor()
    expect(await page.locator('.cm-line').count()).toBeLessThan(200)
    await page.locator('#title').press('Control+f')
    await page.keyboard.type('needle\n')
    await page.locator('.cm-searchMatch-selected').waitFor()
    expect(await axeViolations(page)).toEqual([])
  })

  test('opens the settings on a phone to show an invalid field', async () => {
    const page = await edit((await fixture.post({ title: 'Phone', body: text })).id, { width: 390 })
    const toggle = page.getByRole('button', { name: 'Post settings' })
    await toggle.click()
    await page.getByText('Relations and redirects').click()
    await page.fill('#relations', 'not a relation')
    await page.click('#preview')
    expect(await page.isVisible('#relations')).toBe(false)
    await page.keyboard.press('Control+s')
    await page.locator('#relations:focus').waitFor()
    expect(await axeViolations(page)).toEqual([])
  })

  test('shows who else has the post open before anyone types', async () => {
    const post = await fixture.post({ title: 'Open', body: text })
    const annPage = await edit(post.id)
    const others = annPage.locator('#others')
    expect(await others.textContent()).toBe('')
    const benPage = await edit(post.id, {}, 'ben')
    await benPage.locator('#others', { hasText: 'Ann is also editing this post.' }).waitFor()
    // Simulate Ann returning to her window.
    await until('Ben is listed as an editor', 30_000, async () => {
      await annPage.evaluate("dispatchEvent(new Event('focus'))")
      return (await others.textContent())?.includes('Ben is also editing')
    })
  })

  test('embeds a video URL that makes no request until clicked, and then contacts only its provider', async () => {
    const video = 'https://youtu.be/jNQXAC9IVRw'
    await fixture.post({ title: 'A film', body: `See:\n${video}\n`, status: 'published' })
    const site = 'https://www.youtube-nocookie.com'
    const page = await fixture.openTab(browser, 'ann')
    await page
      .context()
      .route(`${site}/**`, (route) =>
        route.fulfill({ contentType: 'text/html', body: '<p>It plays.' }),
      )
    const problems = collectPageProblems(page, fixture.url)
    await page.goto(`${fixture.url}/posts/a-film`)
    const card = page.getByRole('link', { name: 'Video on YouTube' })
    expect(await card.getAttribute('href')).toBe(video)
    expect(await axeViolations(page)).toEqual([])
    await saveScreenshot(page, 'card')
    expect(problems.foreign).toEqual([])
    await card.click()
    await page.frameLocator('iframe').getByText('It plays.').waitFor()
    expect(problems.foreign.map((url) => new URL(url).origin)).toEqual([site])
    expect(problems.errors).toEqual([])
  })

  test("interprets the publish date in the blog's time zone, not the browser's", async () => {
    await fixture.blog.changeSettings({ timeZone: 'Asia/Tokyo' }, 'ann')
    const post = await fixture.post({ title: 'Tomorrow', body: text })
    const page = await edit(post.id, { timezoneId: 'America/New_York', locale: 'en-GB' })
    const ahead = new Date(Date.now() + 86_400_000).toISOString().slice(0, 10)
    await page.getByLabel('Publish date').fill(`${ahead}T09:30`)
    await page.getByRole('button', { name: 'Schedule' }).first().click()
    await confirmPublication(page)
    expect(await fixture.readPost(post.id)).toMatchObject({
      status: 'published',
      publishedAt: `${ahead}T00:30:00.000Z`,
    })
    expect(await page.locator('#standing').textContent()).toMatch(/^Scheduled for .* 09:30 GMT\+9$/)
    await fixture.blog.changeSettings({ timeZone: 'UTC' }, 'ann')
  })

  test('collapses advanced fields unless they have a value or an error', async () => {
    const page = await edit((await fixture.post({ title: 'One part', body: '' })).id)
    const [relations, fold] = [
      page.getByLabel('Relations'),
      page.getByText('Relations and redirects'),
    ]
    expect(await relations.isVisible()).toBe(false)
    await fold.click()
    await relations.fill('my series, the second')
    await fold.click()
    await page.keyboard.press('Control+s')
    await relations.waitFor()
    await relations.fill('part of: my-series (2)')
    await page.keyboard.press('Control+s')
    await waitForSaveStatus(page, 'Saved')
    await page.reload()
    expect(await relations.isVisible()).toBe(true)
  })

  test('creates and publishes a post by keyboard alone', async () => {
    const page = await fixture.openTab(browser, 'ann')
    await page.goto(`${fixture.url}/admin/posts`)
    const tabTo = async (selector: string, key = 'Tab'): Promise<void> => {
      for (let stops = 0; stops < 60; stops++) {
        await page.keyboard.press(key)
        if (await page.evaluate(`document.activeElement.matches('${selector}')`)) return
      }
      throw new Error(`${selector} is not reached by ${key}`)
    }
    await tabTo('a[href$="/admin/posts/new"]')
    await Promise.all([page.waitForURL(/posts\/[0-9A-Z]{26}/), page.keyboard.press('Enter')])
    await page.locator('.tools').waitFor()
    if (!(await page.evaluate('document.activeElement.id === "title"'))) await tabTo('#title')
    await page.keyboard.type('No mouse')
    await page.keyboard.press('Enter')
    await page.keyboard.type('Some ')
    await page.keyboard.press('Control+b')
    await page.keyboard.type('bold')
    await page.keyboard.press('Control+b')
    expect(await readBody(page)).toBe('Some **bold**')
    await tabTo('#tags')
    await page.keyboard.type('keys')
    await page.keyboard.press('Enter')
    await tabTo('#do-publish', 'Shift+Tab')
    await page.keyboard.press('Space')
    await page.locator('#confirm').waitFor()
    await tabTo('#confirm')
    await Promise.all([page.waitForURL(/done=/), page.keyboard.press('Space')])
    const id = /[0-9A-Z]{26}/.exec(page.url())![0]
    expect(await fixture.readPost(id)).toMatchObject({ status: 'published', tags: ['keys'] })
    await page.locator('.body-editor').waitFor()
    await fixture.change(await fixture.readPost(id), { status: 'deleted' }, 'ann')
    await page.locator('#do-restore').press('Space')
    await waitForSaveStatus(page, 'Saved')
    // The focus moves to the button that replaced Restore.
    expect(await page.evaluate('document.activeElement.id')).toBe('do-publish')
  })

  test.each([1280, 320])(
    'has no axe violations, overflow or overlapping controls at %i px',
    async (width) => {
      const post = await fixture.post({ title: 'For all', body: text, tags: ['one'] })
      const draft = { fields: { title: 'x', body: 'y' }, basedOn: [], replaces: [] }
      await fixture.blog.drafts.save(post.id, 'ann', draft)
      const page = await fixture.openTab(browser, 'ann', { width })
      for (const path of ['/admin/posts', `/admin/posts/${post.id}`, '/admin/posts/new']) {
        await page.goto(fixture.url + path)
        if (width > 1000 && path.includes(post.id)) {
          expect(await axeViolations(page), 'with the settings').toEqual([])
          await page.click('#preview')
          await page.frameLocator('iframe').locator('.prose').waitFor()
        }
        expect(await axeViolations(page), path).toEqual([])
        expect(await measureOverflow(page), path).toBe(0)
        await saveScreenshot(page, `${width}${path.replace(post.id, 'id')}`)
      }
      await page.goto(`${fixture.url}/admin/posts`)
      await page.evaluate("document.documentElement.style.fontSize = '200%'")
      expect(await page.evaluate(headingOverlapScript), 'at 200% font size').toEqual([])
      // This equals a 1280 by 800 window at 400% zoom.
      await page.setViewportSize({ width: 320, height: 200 })
      await page.goto(`${fixture.url}/admin/posts/${post.id}`)
      await page.evaluate("document.querySelector('#body').scrollIntoView()")
      const bar = await page.locator('.writing-bar').boundingBox()
      expect(bar!.y + bar!.height, 'the toolbar scrolls out of view').toBeLessThan(0)
    },
  )
})
