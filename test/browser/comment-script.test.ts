/** Progressive enhancement of the comment form. */

import type { Browser, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'

import { serveSample, type ServedSample } from './blogs.ts'
import { hasBrowser, openBrowser } from './chromium.ts'

describe.skipIf(!hasBrowser)('comment form script', { timeout: 60_000 }, () => {
  let browser: Browser
  let sample: ServedSample
  let page: Page

  beforeAll(async () => {
    ;[browser, sample] = await Promise.all([openBrowser(), serveSample()])
    page = await browser.newPage()
  })
  afterEach(async () => {
    page.removeAllListeners('request')
    await page.goto(`${sample.url}/healthz`)
    await page.evaluate('localStorage.clear(), sessionStorage.clear()')
    await page.context().clearCookies()
  })
  afterAll(async () => {
    await browser.close()
    sample.close()
  })

  const open = (path: string): Promise<unknown> => page.goto(sample.url + path)
  const readStamp = (): Promise<string> => page.inputValue('[name=stamp]')

  test('requests the anti-spam timestamp only when the form gets focus', async () => {
    await open('/posts/short')
    expect(await readStamp()).toBe('')
    const stampResponse = page.waitForResponse(/\/comments\/stamp\?/)
    await page.focus('#body')
    expect((await stampResponse).status()).toBe(200)
    await page.waitForFunction(
      () => document.querySelector<HTMLInputElement>('[name=stamp]')?.value !== '',
    )
  })

  test('submits once on a double click and includes the clicked button', async () => {
    await open('/posts/note-1')
    let posts = 0
    page.on('request', (request) => {
      if (request.method() === 'POST') posts += 1
    })
    await page.fill('#author', 'Ada')
    await page.fill('#body', 'Clicked twice')
    await page.dblclick('#respond button[name=preview]')
    await page.locator('.preview').waitFor()
    expect(posts).toBe(1)
    await page.dblclick('#respond button:not([name])')
    await page.locator('#comment-notice').waitFor()
    expect(posts).toBe(2)
  })

  test('restores a draft after a reload and clears it after submission', async () => {
    await open('/posts/note-2')
    await page.fill('#author', 'Ada')
    await page.fill('#body', 'A long thought')
    await page.reload()
    await page.locator('#respond').scrollIntoViewIfNeeded()
    await page.waitForFunction(
      () => document.querySelector<HTMLTextAreaElement>('#body')?.value === 'A long thought',
    )
    await page.click('#respond button:not([name])')
    await page.locator('#comment-notice').waitFor()
    expect(await page.inputValue('#body')).toBe('')
    expect(page.url()).not.toContain('comment=')
    await page.reload()
    await page.focus('#body')
    expect(await page.inputValue('#body')).toBe('')
  })

  test('keeps the idempotency key after a failure and Back, and renews it after a success', async () => {
    await open('/posts/note-6')
    const pageUrl = page.url()
    const submit = async (status: 303 | 503): Promise<string | null> => {
      // Mock responses do not count towards the rate limit.
      const headers = { location: `${pageUrl}?comment=held`, 'content-type': 'text/html' }
      await page.route('**/comments', (route) => route.fulfill({ status, headers, body: 'Mock' }), {
        times: 1,
      })
      await page.fill('#author', 'Ada')
      await page.fill('#body', 'Sent again')
      const [request] = await Promise.all([
        page.waitForRequest('**/comments'),
        page.waitForEvent('load'),
        page.click('#respond button:not([name])'),
      ])
      return new URLSearchParams(request.postData() ?? '').get('key')
    }
    const key = await submit(503)
    expect(key).toMatch(/^[\w-]{16,128}$/)
    await page.goto(pageUrl)
    expect(await submit(303)).toBe(key)
    await page.goBack()
    await page.reload()
    expect(await submit(303)).toBe(key)
    expect(await submit(303)).not.toBe(key)
  })

  test('remembers the name only when the checkbox is selected', async () => {
    await open('/posts/note-3')
    const send = async (body: string, shouldRemember: boolean): Promise<void> => {
      await page.fill('#author', 'Ada')
      await page.fill('#body', body)
      await page.setChecked('.remember input', shouldRemember)
      await page.click('#respond button:not([name])')
      await page.locator('#comment-notice').waitFor()
    }
    await send('First', false)
    await page.goto(`${sample.url}/posts/note-4`)
    await page.focus('#author')
    expect(await page.inputValue('#author')).toBe('')
    await send('Second', true)
    await page.goto(`${sample.url}/posts/note-5`)
    await page.focus('#author')
    expect(await page.inputValue('#author')).toBe('Ada')
  })

  test('moves the form below the parent comment for a reply, and back on cancel', async () => {
    await open('/posts/everything')
    const first = page.locator('#comments article').first()
    const reply = first.getByRole('link', { name: 'Reply to Ada' })
    const path = await reply.getAttribute('href')
    await reply.click()
    expect(await page.inputValue('[name=parent]')).toMatch(/^[0-9A-Z]{26}$/)
    expect(await page.locator('#comments #respond h2').textContent()).toBe('Reply to Ada')
    await page.getByRole('button', { name: 'Cancel reply' }).click()
    expect(await page.inputValue('[name=parent]')).toBe('')
    expect(await page.locator('#comments #respond').count()).toBe(0)
    expect(await page.locator('#respond h2').textContent()).toBe('Leave a comment')
    // Opening the reply link directly also focuses the form.
    await open(path!)
    await page.locator('textarea:focus').waitFor()
  })
})
