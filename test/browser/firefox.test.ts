/** Browser-dependent behaviour in Firefox, including keyboard shortcuts and the clipboard. */

import type { Browser, Page } from 'puppeteer-core'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'

import { png } from '../support/files.ts'
import { until } from '../support/program.ts'
import { startBlogFixture, type BlogFixture } from './blog-fixture.ts'
import { hasFirefox, openFirefox, switchUser } from './firefox.ts'
import { dropFile, placeCaretAfter, readBody } from './editor-body.ts'

const lines = ['First paragraph.', 'Second paragraph.', 'Third paragraph.'] as const
const text = lines.join('\n\n')

describe.skipIf(!hasFirefox)('Firefox', { timeout: 120_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture
  let page: Page
  const errors: string[] = []

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([openFirefox(), startBlogFixture()])
    page = (await browser.pages())[0]!
    await page.setViewport({ width: 1280, height: 900 })
    page.on('pageerror', (error) => errors.push(String(error)))
    page.on('console', (message) => {
      if (message.type() === 'error') errors.push(message.text())
    })
  })
  afterAll(async () => {
    await browser.close()
    await fixture.stop()
  })
  afterEach(() => {
    expect(errors.splice(0), 'console errors').toEqual([])
  })

  const open = async (path: string, name?: string): Promise<void> => {
    if (page.url().startsWith(fixture.url)) await page.evaluate('localStorage.clear()')
    // An open editor would report the change of user as an error.
    await page.goto('about:blank')
    await switchUser(browser, fixture, name)
    await page.goto(fixture.url + path)
  }
  const readValue = (selector: string): Promise<string> =>
    page.$eval(selector, (field) => ('value' in field ? String(field.value) : ''))
  const body = (): Promise<string> => readBody(page)
  const waitForSaveStatus = (words: string): Promise<unknown> =>
    page.waitForFunction(`document.querySelector('#kept').textContent === '${words}'`)
  const pressWithControl = async (key: 'b' | 's' | 'v' | 'z'): Promise<void> => {
    await page.keyboard.down('Control')
    await page.keyboard.press(key)
    await page.keyboard.up('Control')
  }

  test('previews, autosaves, restores and publishes a post typed with keyboard shortcuts', async () => {
    await open('/admin/posts/new', 'ann')
    await page.waitForSelector('.tools')
    await page.type('#title', 'By fox')
    await page.keyboard.press('Enter')
    await page.keyboard.type('Some ')
    await pressWithControl('b')
    await page.keyboard.type('bold')
    await pressWithControl('b')
    await page.keyboard.type('\n- one\ntwo')
    const written = 'Some **bold**\n\n- one\n- two'
    expect(await body()).toBe(written)
    await page.click('#preview')
    await page.waitForFunction(
      "document.querySelector('iframe')?.contentDocument?.querySelector('li + li')?.textContent === 'two'",
    )
    await waitForSaveStatus('Saved')
    await page.reload()
    expect([await readValue('#title'), await body()]).toEqual(['By fox', written])
    await page.click('#do-publish')
    await page.waitForSelector('#confirm')
    await page.click('#confirm')
    await page.waitForSelector('.status-badge.published')
    await page.goto(`${fixture.url}/posts/by-fox`)
    expect(await page.$eval('.prose strong', (word) => word.textContent)).toBe('bold')
  })

  test('saves an added tag and keeps the existing ones', async () => {
    const { id } = await fixture.post({ title: 'Tagged', body: text, tags: ['old'] })
    await open(`/admin/posts/${id}`, 'ann')
    await page.waitForSelector('.chip-field')
    await page.type('#tags', 'new,')
    await pressWithControl('s')
    await expect
      .poll(async () => (await fixture.readPost(id)).tags, { timeout: 20_000 })
      .toHaveLength(2)
  })

  test('converts pasted HTML to Markdown, undoes the paste and inserts a dropped image', async () => {
    const { id } = await fixture.post({ title: 'Pasted', body: text })
    await open(`/admin/posts/${id}`, 'ann')
    await placeCaretAfter(page, lines[0])
    const copied = "{ 'text/plain': ' We left', 'text/html': ' We <b>left</b>' }"
    await page.evaluate(`navigator.clipboard.write([new ClipboardItem(${copied})])`)
    await pressWithControl('v')
    await until('the paste is converted to Markdown', 30_000, async () =>
      (await body()).includes('We **left**'),
    )
    await pressWithControl('z')
    await pressWithControl('z')
    expect(await body()).toBe(text)
    await dropFile(page, lines[1], 'dot.png', png)
    await page.locator('.image button').click()
    await page.type('#dialog-alt', 'A dot')
    await page.keyboard.press('Enter')
    expect(await body()).toMatch(/Second paragraph\.\n+!\[A dot\]\(\/media\/\S+\.png\)\n+Third/)
  })

  test("merges another author's save into the editor and preserves the caret position", async () => {
    const post = await fixture.post({ title: 'Both', body: text })
    await open(`/admin/posts/${post.id}`, 'ann')
    await placeCaretAfter(page, 'Third')
    await fixture.change(post, { body: text.replace('First', 'Very first') }, 'ben')
    await page.keyboard.type(' and')
    await page.waitForFunction("document.querySelector('#body').textContent.includes('Very first')")
    await page.keyboard.type(' last')
    await pressWithControl('s')
    await waitForSaveStatus('Saved')
    const both = text.replace('First', 'Very first').replace('Third', 'Third and last')
    expect([await body(), (await fixture.readPost(post.id)).body]).toEqual([both, both])
  })

  test("publishes a reader's comment after a moderator approves it", async () => {
    await fixture.post({ title: 'Asked', body: text, status: 'published' })
    await open('/posts/asked')
    await page.type('#author', 'Ada')
    await page.type('#body', 'Seen from Firefox')
    await Promise.all([page.waitForNavigation(), page.click('#respond button:not([name])')])
    await page.waitForSelector('#comment-notice')
    await open('/admin/comments', 'ben')
    await Promise.all([
      page.waitForNavigation(),
      page.click('button[aria-label="Approve: comment by Ada"]'),
    ])
    await until('the comment is public', 30_000, async () => {
      await open('/posts/asked')
      return page.$eval('#comments', (all) => all.textContent.includes('Seen from Firefox'))
    })
  })
})
