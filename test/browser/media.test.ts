/** Media uploads by drag and drop, by keyboard and without JavaScript, and the safety of uploaded files. */

import type { AddressInfo } from 'node:net'
import { serve } from '@hono/node-server'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { basePath } from '../support/base-path.ts'
import { hostileFiles, png, svg } from '../support/files.ts'
import { addAccount, openTestApp, startSession, type TestApp } from '../support/test-app.ts'
import {
  withNewPage,
  axeViolations,
  hasBrowser,
  saveScreenshot,
  openBrowser,
  measureOverflow,
} from './chromium.ts'
import { readBody } from './editor-body.ts'

const file = (name: string, bytes: Uint8Array, mimeType = 'image/png') => ({
  name,
  mimeType,
  buffer: Buffer.from(bytes),
})

describe.skipIf(!hasBrowser)('media library', { timeout: 120_000 }, () => {
  let browser: Browser
  let app: TestApp
  let server: ReturnType<typeof serve>
  let url = ''
  let cookie = ''

  beforeAll(async () => {
    browser = await openBrowser()
    app = openTestApp({
      publicUrl: `http://127.0.0.1${basePath}`,
      downloads: {
        get: (sourceUrl) =>
          Promise.resolve(
            sourceUrl.includes('closed')
              ? { reason: 'its server answers 403', isUnreachable: false }
              : png,
          ),
      },
    })
    server = serve({ fetch: app.fetch, port: 0, hostname: '127.0.0.1' })
    await new Promise<void>((resolve) => server.once('listening', resolve))
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${basePath}`
    await addAccount(app.blog, 'ann', 'author')
    cookie = (await startSession(app.blog, 'ann')).cookie.split('=')[1] ?? ''
  })
  afterAll(async () => {
    await browser.close()
    server.close()
    await app.close()
  })

  const withMediaPage = (
    action: (page: Page) => Promise<void>,
    options: { readonly width?: number; readonly javaScriptEnabled?: boolean } = {},
  ): Promise<void> =>
    withNewPage(browser, { width: 1200, ...options }, async (page) => {
      await page.context().addCookies([{ name: 'ringpost_session', value: cookie, url }])
      await page.goto(`${url}/admin/media`)
      await action(page)
    })

  const waitForUploadState = (page: Page, name: string, state: string): Promise<void> =>
    page.locator('.uploads li', { hasText: name }).getByText(state).waitFor()

  test('explains a 413 response from a reverse proxy', () =>
    withMediaPage(async (page) => {
      const response = { status: 413, contentType: 'text/html', body: '<h1>Too Large</h1>' }
      await page.route('**/admin/media', (route) =>
        route.request().method() === 'POST' ? route.fulfill(response) : route.continue(),
      )
      await page.locator('input[type=file]').setInputFiles(file('long.png', png))
      await waitForUploadState(
        page,
        'long.png',
        'The file exceeds the upload limit of the proxy server in front of this blog.',
      )
    }))

  test('uploads files dropped anywhere on the page, lists them and copies their Markdown', () =>
    withMediaPage(async (page) => {
      const dropped = await page.evaluateHandle<DataTransferLike>(`(() => {
        const dropped = new DataTransfer()
        const file = (bytes, name) => dropped.items.add(new File([new Uint8Array(bytes)], name))
        file([${[...png].join()}], 'dropped.png')
        file([104, 105], 'words.png')
        return dropped
      })()`)
      await page.dispatchEvent('main', 'drop', { dataTransfer: dropped })
      await waitForUploadState(page, 'dropped.png', 'uploaded')
      await waitForUploadState(page, 'words.png', 'Unsupported file type.')
      await page.locator('.files .name', { hasText: 'dropped.png' }).waitFor()
      await page.getByRole('button', { name: 'Copy' }).first().click()
      await page.getByRole('button', { name: 'Copied' }).waitFor()
      expect(await axeViolations(page)).toEqual([])
      await saveScreenshot(page, 'media')
    }))

  test('uploads a file chosen by keyboard with a single tab stop', () =>
    withMediaPage(async (page) => {
      // The listener must be registered before the file dialog opens.
      const opened = page.waitForEvent('filechooser')
      // Start from the target of the skip link.
      await page.locator('#main').focus()
      await page.keyboard.press('Tab')
      await page.keyboard.press('Enter')
      const chooser = await opened
      await chooser.setFiles([file('by key.svg', svg, 'image/svg+xml')])
      await waitForUploadState(page, 'by key.svg', 'uploaded')
      await page.locator('.files .name', { hasText: 'by key.svg' }).waitFor()
    }))

  test('offers to retry an upload that failed because the session expired', () =>
    withMediaPage(async (page) => {
      await page.context().clearCookies()
      await page.setInputFiles('#file', [file('late.png', Buffer.concat([png, png]))])
      await waitForUploadState(page, 'late.png', 'You are no longer signed in')
      await page.context().addCookies([{ name: 'ringpost_session', value: cookie, url }])
      await page.getByRole('button', { name: 'Try again' }).click()
      await waitForUploadState(page, 'late.png', 'uploaded')
    }))

  test('uploads without JavaScript at phone width', () =>
    withMediaPage(
      async (page) => {
        await page.setInputFiles('#file', [file('plain.png', Buffer.concat([png, svg]))])
        await page.getByRole('button', { name: 'Upload' }).press('Enter')
        await page.getByText('File uploaded:').waitFor()
        expect(await measureOverflow(page)).toBe(0)
        await saveScreenshot(page, 'media-plain')
      },
      { width: 320, javaScriptEnabled: false },
    ))

  test('copies external images in pasted HTML to the library', () =>
    withMediaPage(async (page) => {
      await page.goto(`${url}/admin/posts/new`)
      const html =
        '<p>Our boat <img alt="a" src="https://docs.example/boat?key=1&amp;s=2"></p>' +
        '<p>The <b>pier</b> <img alt="b" src="https://closed.example/pier.png"></p>'
      await page.evaluate(`{
        const clipboardData = new DataTransfer()
        clipboardData.setData('text/plain', 'Our boat The pier')
        clipboardData.setData('text/html', ${JSON.stringify(html)})
        const how = { bubbles: true, cancelable: true, clipboardData }
        document.querySelector('#body').dispatchEvent(new ClipboardEvent('paste', how))
      }`)
      const failedUpload = page.locator('.uploads li', {
        hasText: 'It still loads from closed.example',
      })
      await failedUpload.getByText('its server answers 403').waitFor()
      expect(await readBody(page)).toMatch(
        /^Our boat !\[a\]\(\/media\/[^)]+\)\n\nThe \*\*pier\*\* !\[b\]\(https:\/\/closed.example\/pier.png\)$/,
      )
      await failedUpload.getByRole('button', { name: 'Keep external image' }).click()
      expect(await failedUpload.count()).toBe(0)
    }))

  test('embeds an uploaded video with a player', () =>
    withMediaPage(async (page) => {
      await page.goto(`${url}/admin/posts/new`)
      await page.setInputFiles('input[type=file][multiple]', [
        file('pier.mp4', hostileFiles['a film that is HTML']!, 'video/mp4'),
      ])
      await page.click('#preview')
      await page.frameLocator('iframe').locator('video[controls]').waitFor()
      const written = (await readBody(page)).trim()
      expect(written).toMatch(/^<video src="\/media\/pier-\w+\.mp4" controls><\/video>$/)
      await page.goto(`${url}/admin/media`)
      expect(await page.locator('.files input').first().inputValue()).toBe(written)
    }))

  test('does not run scripts in an uploaded file that is opened directly', () =>
    withMediaPage(async (page) => {
      for (const [what, bytes] of Object.entries(hostileFiles)) {
        const sent = await page.request.post(`${url}/admin/media`, {
          headers: { accept: 'application/json', 'sec-fetch-site': 'same-origin' },
          multipart: { file: file('a.png', bytes) },
        })
        if (!sent.ok()) continue
        const { url: path } = (await sent.json()) as { url: string }
        // A browser without a PDF viewer downloads the file instead.
        await page.goto(url + path).catch((error: unknown) => {
          if (!String(error).includes('Download is starting')) throw error
        })
        expect([what, await page.title()]).not.toEqual([what, 'taken'])
      }
    }))
})

/** An opaque handle to the browser's `DataTransfer`. */
type DataTransferLike = object
