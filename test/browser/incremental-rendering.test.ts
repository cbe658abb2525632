/** Content that is already visible must not move while a page streams in over a slow connection. */

import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { presetNames } from '../../buckets/sites/theme.ts'
import { basePath } from '../support/base-path.ts'
import { variants } from '../support/rounds.ts'
import { serveSample, type ServedSample } from './blogs.ts'
import { hasBrowser, openBrowser } from './chromium.ts'

/** Splits HTML at every boundary between a tag and text. */
const aroundTags = /(?<=>)(?=[^<])|(?<=[^>])(?=<)/
/** Splits HTML into fewer chunks. On a busy machine, the parser can still pause and paint anywhere. */
const afterBlocks = /(?<=<\/(?:h[1-6]|p|header|nav|footer|section)>)/

interface SlowProxy {
  readonly url: string
  readonly close: () => void
}

/**
 * Starts a proxy that sends pages in chunks. @param delayMs - must exceed one frame, so that each chunk is laid out
 * separately.
 */
async function startSlowProxy(
  blog: string,
  boundaries: RegExp,
  delayMs: number,
): Promise<SlowProxy> {
  const server = createServer((request, response) => {
    const send = async (): Promise<void> => {
      const page = await fetch(new URL(request.url ?? '/', blog))
      const type = page.headers.get('content-type') ?? ''
      response.writeHead(page.status, { 'content-type': type })
      if (!type.startsWith('text/html')) {
        response.end(Buffer.from(await page.arrayBuffer()))
        return
      }
      const html = await page.text()
      const body = html.indexOf('</head>')
      response.write(html.slice(0, body))
      for (const chunk of html.slice(body).split(boundaries)) {
        response.write(chunk)
        await new Promise((next) => setTimeout(next, delayMs))
      }
      response.end()
    }
    send().catch((error: unknown) => response.destroy(error as Error))
  })
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening))
  const { port } = server.address() as AddressInfo
  return { url: `http://127.0.0.1:${port}${basePath}`, close: () => server.close() }
}

/**
 * Records layout shifts in the form `LI node 17 328 → 17 340`. Text nodes are ignored, because a partly received word
 * may wrap as it grows. So are the parts of a centred line, which move while it grows. The line itself must not move.
 */
const watchShifts = `
  window.moved = []
  const isInCentredLine = (node) => {
    if (!node?.parentElement) return false
    const { display, justifyContent, textAlign } = getComputedStyle(node.parentElement)
    if (display === 'flex') return justifyContent === 'center'
    return textAlign === 'center' && getComputedStyle(node).display.startsWith('inline')
  }
  const isBox = ({ node }) => node?.nodeName !== '#text' && !isInCentredLine(node)
  const words = ({ node, previousRect, currentRect }) =>
    [node?.nodeName, node?.textContent?.slice(0, 30), previousRect.x, previousRect.y, '→', currentRect.x, currentRect.y].join(' ')
  new PerformanceObserver((list) => {
    for (const entry of list.getEntries()) if (!entry.hadRecentInput) window.moved.push(...entry.sources.filter(isBox).map(words))
  }).observe({ type: 'layout-shift', buffered: true })
`

describe.skipIf(!hasBrowser)('incremental rendering', () => {
  let browser: Browser
  let sample: ServedSample
  let tagProxy: SlowProxy
  let blockProxy: SlowProxy
  let pages: Page[]
  beforeAll(async () => {
    sample = await serveSample()
    tagProxy = await startSlowProxy(sample.url, aroundTags, 24)
    blockProxy = await startSlowProxy(sample.url, afterBlocks, 80)
    browser = await openBrowser()
    pages = await Promise.all(
      [1280, 320].map((width) => browser.newPage({ viewport: { width, height: 900 } })),
    )
    for (const page of pages) await page.addInitScript(watchShifts)
  })
  afterAll(async () => {
    await browser.close()
    tagProxy.close()
    blockProxy.close()
    sample.close()
  })

  const recordShifts = (url: string): Promise<unknown[]> =>
    Promise.all(
      pages.map(async (page) => {
        await page.goto(url, { waitUntil: 'load', timeout: 0 })
        return page.evaluate('window.moved')
      }),
    )

  test.each(['/?page=2', '/posts/short', '/tags', '/archive/2016', '/search?q=consistency'])(
    '%s has no layout shifts at either width, wherever the HTML is split',
    async (path) => {
      expect(await recordShifts(tagProxy.url + path)).toEqual([[], []])
    },
  )

  test.each(presetNames)(
    'excerpt images and the sidebar cause no layout shifts in the %s theme',
    async (preset) => {
      await sample.blog.changeSettings({ look: { preset, home: 'excerpts' } }, 'ann')
      for (const path of variants(1, ['/', '/?page=2', '/tags'])) {
        const found = await recordShifts(blockProxy.url + path)
        expect(found, `${path}: ${found.join()}`).toEqual([[], []])
      }
    },
  )
})
