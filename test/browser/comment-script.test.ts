/** Progressive enhancement of the comment form. */

import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { serveSample, type ServedSample } from './blogs.ts'
import { hasBrowser, openBrowser } from './chromium.ts'

describe.skipIf(!hasBrowser)('comment form script', { timeout: 60_000 }, () => {
  let browser: Browser
  let sample: ServedSample

  beforeAll(async () => {
    ;[browser, sample] = await Promise.all([openBrowser(), serveSample()])
  })
  afterAll(async () => {
    await browser.close()
    sample.close()
  })

  async function open(path: string): Promise<Page> {
    const page = await (await browser.newContext()).newPage()
    await page.goto(sample.url + path)
    return page
  }

  const readStamp = (page: Page): Promise<string> => page.inputValue('[name=stamp]')

  test('requests the anti-spam timestamp only when the form gets focus', async () => {
    const page = await open('/posts/short')
    expect(await readStamp(page)).toBe('')
    const stampResponse = page.waitForResponse(/\/comments\/stamp\?/)
    await page.focus('#body')
    expect((await stampResponse).status()).toBe(200)
    await page.waitForFunction(
      () => document.querySelector<HTMLInputElement>('[name=stamp]')?.value !== '',
    )
  })

  test('submits once on a double click and includes the clicked button', async () => {
    const page = await open('/posts/note-1')
    let posts = 0
    page.on('request', (request) => {
      if (request.method() === 'POST') posts += 1
    })
    await page.fill('#author', 'Ada')
    await page.fill('#body', 'Clicked twice')
    await page.dblclick('#respond button[name=preview]')
    await page.waitForSelector('.preview')
    expect(posts).toBe(1)
    await page.dblclick('#respond button:not([name])')
    await page.waitForSelector('#comment-notice')
    expect(posts).toBe(2)
  })

  test('restores a draft after a reload and clears it after submission', async () => {
    const page = await open('/posts/note-2')
    await page.fill('#author', 'Ada')
    await page.fill('#body', 'A long thought')
    await page.reload()
    await page.locator('#respond').scrollIntoViewIfNeeded()
    await page.waitForFunction(
      () => document.querySelector<HTMLTextAreaElement>('#body')?.value === 'A long thought',
    )
    await page.click('#respond button:not([name])')
    await page.waitForSelector('#comment-notice')
    expect(await page.inputValue('#body')).toBe('')
    expect(page.url()).not.toContain('comment=')
    await page.reload()
    await page.focus('#body')
    expect(await page.inputValue('#body')).toBe('')
  })

  test('keeps the idempotency key after a failure and Back, and renews it after a success', async () => {
    const page = await open('/posts/note-6')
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
    const page = await open('/posts/note-3')
    const send = async (body: string, shouldRemember: boolean): Promise<void> => {
      await page.fill('#author', 'Ada')
      await page.fill('#body', body)
      await page.setChecked('.remember input', shouldRemember)
      await page.click('#respond button:not([name])')
      await page.waitForSelector('#comment-notice')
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
    const page = await open('/posts/everything')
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
    const replyPage = await open(path!)
    await replyPage.locator('textarea:focus').waitFor()
  })
})
