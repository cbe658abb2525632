/**
 * Loads pages with XSS payloads in a real browser with CSP disabled, to test escaping and sanitising alone. No payload
 * may run, load an external resource or navigate away.
 */

import type { AddressInfo } from 'node:net'
import { serve } from '@hono/node-server'
import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { basePath } from '../support/base-path.ts'
import { fillHostileBlog, hostileSlug, setHostileSettings } from '../support/hostile-blog.ts'
import { payloads } from '../support/payloads.ts'
import { variants } from '../support/rounds.ts'
import { withSearch } from '../support/open-search.ts'
import { openTestApp } from '../support/test-app.ts'
import { withNewPage, hasBrowser, openBrowser } from './chromium.ts'

/** Counts calls to the functions that the payloads invoke. */
const detectorScript =
  'window.ran = 0; window.pwned = () => { window.ran += 1 }; window.alert = window.pwned'
/** Fires interaction events on every element and returns the number of payloads that ran. */
const fireEventsScript = `
  for (const element of document.querySelectorAll('body *')) {
    for (const kind of ['mouseover', 'mouseenter', 'pointerdown', 'focus', 'toggle', 'animationstart']) {
      element.dispatchEvent(new Event(kind, { bubbles: true }))
    }
  }
  window.ran
`
const injectedElementsScript = `
  [...document.querySelectorAll('pwned, [pwned], iframe, object, embed, base, body style, body link')]
    .map((element) => element.outerHTML.slice(0, 100))
`

/** For text that is escaped rather than sanitised. `unit/web/http/security` checks it with every payload. */
const textPayloads = variants(6, payloads)

describe.skipIf(!hasBrowser)('XSS payloads with CSP disabled', () => {
  let browser: Browser
  let base: string
  let close: () => void
  const app = openTestApp({ ...withSearch, publicUrl: `http://127.0.0.1${basePath}` })

  beforeAll(async () => {
    await fillHostileBlog(app.blog)
    const server = serve({ fetch: app.fetch, port: 0, hostname: '127.0.0.1' })
    await new Promise<void>((resolve) => server.once('listening', resolve))
    base = `http://127.0.0.1:${(server.address() as AddressInfo).port}${basePath}`
    close = () => void server.close()
    browser = await openBrowser()
  })
  afterAll(async () => {
    await browser.close()
    close()
  })

  /** @param before - is called with the index of each path before it is loaded. */
  async function visitAll(
    paths: readonly string[],
    before?: (index: number) => Promise<void>,
  ): Promise<void> {
    await withNewPage(browser, { width: 1280, bypassCSP: true }, async (page) => {
      const foreign: string[] = []
      page.on('request', (request) => {
        // Only images may load from other origins (`img-src https:`).
        const isOurs = request.url().startsWith(base) || request.url().startsWith('data:image/')
        if (!isOurs && request.resourceType() !== 'image') foreign.push(request.url())
      })
      await page.addInitScript(detectorScript)
      const tools = await page.context().newCDPSession(page)
      await tools.send('Network.setCacheDisabled', { cacheDisabled: true })
      for (const [index, path] of paths.entries()) {
        await before?.(index)
        await page.goto(base + path)
        expect(await page.evaluate(fireEventsScript), path).toBe(0)
        expect(await page.evaluate(injectedElementsScript), path).toEqual([])
        expect(new URL(page.url()).origin + basePath, path).toBe(base)
      }
      expect(foreign).toEqual([])
    })
  }

  test('do not run on post pages', async () => {
    await visitAll(payloads.map((_, n) => `/posts/${hostileSlug(n)}`))
  })

  test('do not run in listings or reflected query parameters', async () => {
    const encoded = textPayloads.map(encodeURIComponent)
    await visitAll([
      '/',
      '/tags',
      '/tags/shared',
      '/archive/2020/01',
      ...encoded.map((text) => `/search?q=${text}`),
      ...encoded.map((text) => `/admin/login?next=${text}`),
    ])
  })

  test('do not run from site settings', async () => {
    await visitAll(
      textPayloads.map(() => '/about'),
      (n) => setHostileSettings(app.blog, n),
    )
  })

  test('are detected on a page that does not escape them', async () => {
    await withNewPage(browser, { width: 1280, bypassCSP: true }, async (page) => {
      await page.addInitScript(detectorScript)
      await page.goto(base)
      await page.setContent('<p onmouseover="pwned()">x</p><pwned></pwned>')
      expect(await page.evaluate(fireEventsScript)).toBe(1)
      expect(await page.evaluate(injectedElementsScript)).toHaveLength(1)
    })
  })
})
