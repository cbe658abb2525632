/**
 * No field can inject executable content into a page, feed or API response. `test/browser/xss.test.ts` checks the
 * same blog in a real browser.
 */

import { describe, expect, test } from 'vitest'

import {
  addHostilePost,
  hostileApp,
  hostileSlug,
  setHostileSettings,
} from '../../../../support/hostile-blog.ts'
import { findUnsafeHtml } from '../../../../support/unsafe-html.ts'
import { payloads, textPayloadIndexes, textPayloads } from '../../../../support/payloads.ts'
import { withSearch } from '../../../../support/open-search.ts'
import { openTestApp } from '../../../../support/test-app.ts'
import { parseXml, type XmlElement } from '../../../../support/xml.ts'

const cases = payloads.map((payload, n) => [payload.slice(0, 40), n] as const)
const textCases = textPayloadIndexes.map((n) => cases[n]!)

const page = async (response: Response | Promise<Response>): Promise<string[]> => {
  const { headers, status } = await response
  expect([500, 501, 502]).not.toContain(status)
  if (status === 301) return []
  expect(headers.get('content-type')).toContain('text/html')
  expect(headers.get('content-security-policy')).not.toMatch(/unsafe|\*/)
  return findUnsafeHtml(await (await response).text(), { isFragment: false })
}

describe('XSS payloads on public pages', () => {
  test.each(cases)('are inert in a post and its comments: %s', async (_, n) => {
    const { app } = await hostileApp()
    const response = await app.get(`/posts/${hostileSlug(n)}`)
    const html = await response.clone().text()
    // Sanitising must keep the surrounding text.
    expect(html).toContain(`T${n}`)
    expect(html).toContain(`B${n}`)
    expect(await page(response)).toEqual([])
  })

  test('are inert in listings, archives and tags', async () => {
    const { app } = await hostileApp()
    const paths = ['/', '/tags', '/tags/shared', '/archive', '/archive/2020', '/archive/2020/01']
    for (let n = 2; n <= 12; n++) paths.push(`/?page=${n}`)
    for (const payload of textPayloads) paths.push(`/tags/${encodeURIComponent(payload)}`)
    for (const path of paths) expect(await page(app.get(path)), path).toEqual([])
  })

  test.each(textCases)('are inert in site settings: %s', async (_, n) => {
    const app = openTestApp(withSearch)
    await addHostilePost(app.blog, 0)
    await setHostileSettings(app.blog, n)
    for (const path of ['/', '/about', '/posts/hostile-0', '/none', '/tags']) {
      expect(await page(app.get(path)), path).toEqual([])
    }
  })

  test('are inert in the settings that contain Markdown', async () => {
    const app = openTestApp()
    for (const [n, payload] of payloads.entries()) {
      await setHostileSettings(app.blog, n)
      expect(await page(app.get('/about')), payload).toEqual([])
    }
  })

  test.each(textCases)('are inert in paths and query parameters: %s', async (text) => {
    const { app } = await hostileApp()
    const encoded = encodeURIComponent(text)
    const paths = [
      `/${encoded}`,
      `/posts/${encoded}`,
      `/pages/${encoded}`,
      `/archive/${encoded}`,
      `/search?q=${encoded}`,
      `/search?q=a&page=${encoded}`,
      `/?page=${encoded}`,
      `/posts/hostile-0?reply=${encoded}`,
      `/posts/hostile-0?comment=${encoded}`,
      `/posts/hostile-0?comments=${encoded}`,
      `/admin/login?next=${encoded}`,
      `/admin/setup?token=${encoded}`,
    ]
    for (const path of paths) {
      const response = await app.get(path)
      const { location } = Object.fromEntries(response.headers)
      if (location !== undefined)
        expect(location, path).toMatch(/^\/(?![/\\])|^https:\/\/blog\.example\//)
      else expect(await page(response), path).toEqual([])
    }
  })

  test.each(cases)('are inert in previews and redisplayed forms: %s', async (_, n) => {
    const app = openTestApp()
    await addHostilePost(app.blog, 0)
    const text = payloads[n] ?? ''
    const path = `/posts/${hostileSlug(0)}/comments`
    const fields = { author: text, email: text, url: text, body: text, parent: text, ticket: text }
    for (const more of [{ preview: '1' }, { body: '' }, { author: '' }]) {
      expect(await page(app.form(path, { ...fields, ...more })), JSON.stringify(more)).toEqual([])
    }
    const login = { name: text, password: text, next: text }
    expect(await page(app.form('/admin/login', login))).toEqual([])
  })
})

/** Collects the HTML embedded in a feed. */
function contents(element: XmlElement): string[] {
  const own = element.children.filter(
    ({ name, attributes }) =>
      attributes.get('type') === 'html' ||
      (element.name === 'item' && /^(?:description|content:encoded)$/.test(name)),
  )
  return [...own.map(({ text }) => text), ...element.children.flatMap(contents)]
}

describe('XSS payloads in machine-readable output', () => {
  test('are escaped in feeds and inert in their embedded HTML', async () => {
    const { app } = await hostileApp()
    const checkFeed = async (path: string): Promise<void> => {
      const response = await app.get(path)
      expect(response.headers.get('content-type')).toMatch(/^application\/(?:atom\+|rss\+)?xml/)
      for (const html of contents(parseXml(await response.text()))) {
        expect(findUnsafeHtml(html, { isFragment: true }), path).toEqual([])
      }
    }
    const commentsFeed = (n: number): string => `/posts/${hostileSlug(n)}/comments.atom`
    for (const n of payloads.keys()) await checkFeed(commentsFeed(n))
    const paths = ['/feed.atom', '/feed.rss', '/tags/shared/feed.atom', '/sitemap.xml']
    for (const n of textPayloadIndexes) {
      await setHostileSettings(app.blog, n)
      for (const path of [...paths, commentsFeed(n)]) await checkFeed(path)
      const json = (await (await app.get('/feed.json')).json()) as {
        items: { content_html?: string }[]
      }
      for (const { content_html = '' } of json.items) {
        expect(findUnsafeHtml(content_html, { isFragment: true })).toEqual([])
      }
    }
  })

  /** Titles are stored without control characters and with collapsed whitespace. */
  const bare = (json: string): string => json.replace(/\s|\\u00[01][\da-f]|\\[bfnrt]/g, '')

  test('round-trip through JSON-LD without closing the script element', async () => {
    const { app } = await hostileApp()
    for (const [n, payload] of payloads.entries()) {
      const html = await (await app.get(`/posts/${hostileSlug(n)}`)).text()
      const blocks = [...html.matchAll(/<script type="application\/ld\+json">(.*?)<\/script>/gs)]
      expect(blocks.length).toBeGreaterThan(0)
      for (const [, text = ''] of blocks) {
        expect(text).not.toMatch(/[<>&\u2028\u2029]/)
        expect(bare(JSON.stringify(JSON.parse(text)))).toContain(
          bare(JSON.stringify(`${payload} T${n}`).slice(1, -1)),
        )
      }
    }
  })

  test('are served by the API as JSON with sanitised HTML', async () => {
    const { app, ids } = await hostileApp()
    for (const id of ids) {
      for (const path of [`/api/posts/${id}`, `/api/posts/${id}/comments`]) {
        const response = await app.get(path)
        expect(response.headers.get('content-type')).toMatch(/^application\/json/)
        expect(response.headers.get('x-content-type-options')).toBe('nosniff')
        const text = await response.text()
        for (const [, html = ''] of text.matchAll(/"html":("(?:[^"\\]|\\.)*")/g)) {
          expect(findUnsafeHtml(JSON.parse(html) as string, { isFragment: true })).toEqual([])
        }
      }
    }
    for (const payload of textPayloads) {
      const response = await app.get(`/api/posts/${encodeURIComponent(payload)}`)
      expect(response.headers.get('content-type')).toMatch(/^application\/problem\+json/)
    }
  })
})

describe('the XSS detector', () => {
  test.each(cases)('flags the raw payload unless it is known to be inert: %s', (_, n) => {
    const inert =
      /^(?:&lt;|javascript:|https:|\[|!\[|`\/|\.\.|\{\{|` on|\]\]>x|> \[|```|' pwned|" pwned|<div id="main")/
    const payload = payloads[n] ?? ''
    if (inert.test(payload)) return
    expect(findUnsafeHtml(payload, { isFragment: true })).not.toEqual([])
  })
})
