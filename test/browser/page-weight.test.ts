/** Page size budgets, third-party requests and layout shifts. */

import { get } from 'node:http'
import { brotliDecompressSync, gunzipSync, gzipSync } from 'node:zlib'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { until } from '../support/program.ts'
import { variants } from '../support/rounds.ts'
import {
  typicalPostPath,
  importedBlogUrl,
  importedBlogPaths,
  samplePaths,
  serveSample,
} from './blogs.ts'
import type { ServedSample } from './blogs.ts'
import { withNewPage, hasBrowser, openBrowser } from './chromium.ts'

let sample: ServedSample
beforeAll(async () => {
  sample = await serveSample()
})
afterAll(() => {
  sample.close()
})

interface MeasuredResponse {
  readonly text: string
  /** The size of the gzip-encoded response body. */
  readonly gzipBytes: number
}

/** `fetch` decompresses the body, so it is compressed again if there is no `Content-Length`. */
async function measureResponse(url: string): Promise<MeasuredResponse> {
  const response = await fetch(url, { headers: { 'accept-encoding': 'gzip' } })
  expect(response.headers.get('content-encoding'), url).toBe('gzip')
  const text = await response.text()
  const length = Number(response.headers.get('content-length') ?? Number.NaN)
  return { text, gzipBytes: Number.isNaN(length) ? gzipSync(text).byteLength : length }
}

/** Like {@link measureResponse}, but also checks that the stylesheet is inline. */
async function measurePage(origin: string, path: string): Promise<number> {
  const { text, gzipBytes } = await measureResponse(origin + path)
  expect(text).toContain('<style>')
  expect(text).not.toContain('rel="stylesheet"')
  weights.set(`${origin === sample.url ? 'sample' : 'imported'} ${path}`, gzipBytes)
  return gzipBytes
}

/** Measured sizes, which are logged after the run. */
const weights = new Map<string, number>()
afterAll(() => {
  for (const [page, bytes] of weights) console.log(`${page}: ${bytes} B gzipped`)
})

describe('gzipped size', () => {
  test('the stylesheet is under 10 kB', async () => {
    const { text } = await measureResponse(sample.url)
    const style = /<style>(.*?)<\/style>/s.exec(text)?.[1] ?? ''
    expect(style).toContain('@media print')
    expect(gzipSync(style).byteLength).toBeLessThan(10_000)
  })

  test('every script is under 5 kB', async () => {
    for (const path of samplePaths) {
      const html = await (await fetch(sample.url + path)).text()
      for (const [, source = ''] of html.matchAll(/<script[^>]+src="([^"]+)"/g)) {
        expect(
          (await measureResponse(new URL(source, sample.url).href)).gzipBytes,
          source,
        ).toBeLessThan(5_000)
      }
    }
  })

  test('every page except the home page is under 14 kB including CSS', async () => {
    for (const path of samplePaths.filter((each) => !each.startsWith('/?') && each !== '/')) {
      expect(await measurePage(sample.url, path), path).toBeLessThan(14_000)
    }
  })

  test('the home page is under 30 kB including CSS', async () => {
    expect(await measurePage(sample.url, '/')).toBeLessThan(30_000)
  })

  test('pages of the imported blog meet the same budgets', async () => {
    const baseUrl = importedBlogUrl()
    expect(await measurePage(baseUrl, '/')).toBeLessThan(30_000)
    expect(await measurePage(baseUrl, typicalPostPath)).toBeLessThan(14_000)
  })

  test('gzip and Brotli responses decompress to the same page', async () => {
    const fetchEncoded = async (encoding: string): Promise<Buffer | undefined> =>
      new Promise((resolve, reject) => {
        get(sample.url, { headers: { 'accept-encoding': encoding } }, (response) => {
          const chunks: Buffer[] = []
          response.on('data', (chunk: Buffer) => chunks.push(chunk))
          response.on('end', () => {
            const hasEncoding = (response.headers['content-encoding'] ?? 'identity') === encoding
            resolve(hasEncoding ? Buffer.concat(chunks) : undefined)
          })
        }).on('error', reject)
      })
    // Stronger compression runs in the background after the first request.
    const waitForEncoding = (encoding: string): Promise<Buffer> =>
      until(`the page is served with ${encoding} encoding`, 20_000, () => fetchEncoded(encoding))
    const plain = await waitForEncoding('identity')
    expect(gunzipSync(await waitForEncoding('gzip')).equals(plain)).toBe(true)
    expect(brotliDecompressSync(await waitForEncoding('br')).equals(plain)).toBe(true)
  })
})

describe.skipIf(!hasBrowser)('page loading', () => {
  let browser: Browser
  let page: Page
  let requested: string[] = []

  beforeAll(async () => {
    browser = await openBrowser()
    page = await browser.newPage()
    page.on('request', (request) => requested.push(request.url()))
    await page.addInitScript(watchShifts)
    // A cached image or font could hide a shift.
    const devtools = await page.context().newCDPSession(page)
    await devtools.send('Network.enable')
    await devtools.send('Network.setCacheDisabled', { cacheDisabled: true })
  })
  afterAll(() => browser.close())

  /** Sums the layout shifts that user input did not cause. */
  const watchShifts = `
    window.shifted = 0
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries()) if (!entry.hadRecentInput) window.shifted += entry.value
    }).observe({ type: 'layout-shift', buffered: true })
  `

  async function visit(origin: string, path: string, width: number): Promise<void> {
    requested = []
    await page.setViewportSize({ width, height: 900 })
    await page.goto(origin + path, { waitUntil: 'load' })
    // Scroll to the bottom to trigger lazy loading, which must not shift the content.
    await page.evaluate('window.scrollTo(0, document.body.scrollHeight)')
    await page.waitForFunction(() =>
      Array.from(document.images).every(
        (image) => image.complete || !image.src.startsWith(location.origin),
      ),
    )
    // A shift is reported after the frame that shows it.
    await page.evaluate(
      'new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))',
    )
    expect(await page.evaluate('window.shifted')).toBe(0)
    expect(requested.filter((url) => !url.startsWith(origin) && !url.startsWith('data:'))).toEqual(
      [],
    )
  }

  test.each(samplePaths)('%s has no third-party requests or layout shifts', async (path) => {
    for (const width of variants(1, [320, 1280])) await visit(sample.url, path, width)
  })

  test('copy buttons do not change the layout of top-level or nested code blocks', async () => {
    const code = '```\ncode\n```'
    const within = (prefix: string): string => code.replace(/^/gm, prefix)
    const snippets = [
      code,
      within('> '),
      `> [!TIP]\n${within('> ')}`,
      `- item\n${within('  ')}`,
      code,
    ]
    const body = snippets.join('\n\nWords.\n\n')
    await sample.blog.posts.create(
      { title: 'Code', slug: 'code', body, status: 'published', kind: 'page', author: 'Vilem' },
      { by: 'vilem' },
    )
    const tops = (javaScriptEnabled: boolean): Promise<(number | undefined)[]> =>
      withNewPage(browser, { width: 320, javaScriptEnabled }, async (tab) => {
        await tab.goto(`${sample.url}/pages/code`, { waitUntil: 'load' })
        expect(await tab.locator('.code button').count()).toBe(javaScriptEnabled ? 5 : 0)
        const blocks = await tab.locator('pre, .prose p, .foot').all()
        return Promise.all(blocks.map(async (block) => (await block.boundingBox())?.y))
      })
    expect(await tops(true)).toEqual(await tops(false))
  })

  test.for([...importedBlogPaths, typicalPostPath])(
    '%s of the imported blog has no third-party requests or layout shifts',
    async (path) => {
      const baseUrl = importedBlogUrl()
      for (const width of variants(1, [1280, 320])) await visit(baseUrl, path, width)
    },
  )
})
