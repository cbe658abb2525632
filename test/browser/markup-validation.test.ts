/** Validates pages and feeds against their specifications. These tests do not need a browser. */

import { Parser } from 'htmlparser2'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { basePath } from '../support/base-path.ts'
import { findHtmlErrors } from '../support/validate-html.ts'
import { until } from '../support/program.ts'
import {
  importedBlogUrl,
  importedBlogPaths,
  samplePaths,
  serveSample,
  type ServedSample,
} from './blogs.ts'
import { validateAtom, validateJsonFeed, validateRss, validateSitemap } from './feed-validators.ts'
import { shortPostCount } from './generated-blog.ts'

let sample: ServedSample
beforeAll(async () => {
  sample = await serveSample()
})
afterAll(() => {
  sample.close()
})

const publicUrl = `http://127.0.0.1${basePath}`

/** Retries on 503, which the server returns while it builds the first sitemap. */
function fetchWhenReady(url: string): Promise<string> {
  return until(`${url} is available`, 60_000, async () => {
    const response = await fetch(url)
    return response.status !== 503 && response.text()
  })
}

/** Defines the same test for the sample blog and the imported blog. */
function testBothBlogs(
  check: (
    get: (path: string) => Promise<string>,
    origin: string,
    isImported: boolean,
  ) => Promise<void>,
): void {
  test('in the sample blog', () =>
    check((path) => fetchWhenReady(sample.url + path), publicUrl, false))
  test('in the imported blog', async () => {
    const baseUrl = importedBlogUrl()
    await check((path) => fetchWhenReady(baseUrl + path), baseUrl, true)
  })
}

describe('HTML is valid', () => {
  test.each(samplePaths)('on %s of the sample blog', async (path) => {
    expect(await findHtmlErrors(await (await fetch(sample.url + path)).text())).toEqual([])
  })

  test.for(importedBlogPaths)('on %s of the imported blog', async (path) => {
    const baseUrl = importedBlogUrl()
    expect(await findHtmlErrors(await (await fetch(baseUrl + path)).text())).toEqual([])
  })

  test('on a comment preview and on a form with validation errors', async () => {
    const sent: Record<string, string>[] = [
      { author: 'Ada', body: 'A *word*', preview: '1' },
      { author: '' },
    ]
    for (const fields of sent) {
      const response = await fetch(`${sample.url}/posts/short/comments`, {
        method: 'POST',
        body: new URLSearchParams(fields),
      })
      expect(await findHtmlErrors(await response.text())).toEqual([])
    }
  })
})

describe('Atom feeds are valid', () => {
  testBothBlogs(async (get, origin, isImported) => {
    const paths = ['/feed.atom', isImported ? '/tags/release/feed.atom' : '/tags/riak/feed.atom']
    if (!isImported) paths.push('/posts/everything/comments.atom')
    for (const path of paths) {
      expect(validateAtom(await get(path), origin + path), path).toEqual([])
    }
  })
})

describe('RSS feeds are valid', () => {
  testBothBlogs(async (get, origin) => {
    expect(validateRss(await get('/feed.rss'), `${origin}/feed.rss`)).toEqual([])
  })
})

describe('JSON feeds are valid', () => {
  testBothBlogs(async (get, origin) => {
    expect(validateJsonFeed(await get('/feed.json'), `${origin}/feed.json`)).toEqual([])
  })
})

describe('the sitemap is valid and has no duplicate URLs', () => {
  testBothBlogs(async (get, origin, isImported) => {
    const index = validateSitemap(await get('/sitemap.xml'), 'sitemapindex', origin)
    expect(index.errors).toEqual([])
    const urls: string[] = []
    for (const sitemapUrl of index.urls) {
      const year = validateSitemap(await get(sitemapUrl.slice(origin.length)), 'urlset', origin)
      expect(year.errors, sitemapUrl).toEqual([])
      urls.push(...year.urls)
    }
    expect(new Set(urls).size).toBe(urls.length)
    if (isImported) expect(urls.length).toBeGreaterThan(shortPostCount)
    expect(await get('/robots.txt')).toContain(`Sitemap: ${origin}/sitemap.xml`)
  })
})

interface Head {
  readonly metas: ReadonlyMap<string, string>
  readonly links: readonly Readonly<Record<string, string>>[]
  readonly jsonLd: readonly string[]
}

function readHead(html: string): Head {
  const metas = new Map<string, string>()
  const links: Record<string, string>[] = []
  const jsonLd: string[] = []
  let isInScript = false
  const parser = new Parser({
    onopentag(name, attributes) {
      isInScript = name === 'script' && attributes['type'] === 'application/ld+json'
      if (isInScript) jsonLd.push('')
      if (name === 'link') links.push(attributes)
      const key = attributes['property'] ?? attributes['name']
      if (name === 'meta' && key !== undefined) metas.set(key, attributes['content'] ?? '')
    },
    ontext(text) {
      if (isInScript) jsonLd.push((jsonLd.pop() ?? '') + text)
    },
    onclosetag() {
      isInScript = false
    },
  })
  parser.end(html)
  return { metas, links, jsonLd }
}

describe('a post has Open Graph, feed discovery and JSON-LD metadata', () => {
  testBothBlogs(async (get, origin, isImported) => {
    const path = isImported ? '/posts/v8.0.0' : '/posts/everything'
    const { metas, links, jsonLd } = readHead(await get(path))
    const url = origin + path

    expect(metas.get('og:type')).toBe('article')
    expect(metas.get('og:url')).toBe(url)
    for (const name of ['og:title', 'og:site_name', 'og:description', 'description']) {
      expect(metas.get(name), name).toMatch(/\S/)
    }
    expect(metas.get('twitter:card')).toMatch(/^summary/)
    expect(metas.get('article:published_time')).toMatch(/^\d{4}-\d\d-\d\dT/)
    const canonical = links.filter((link) => link['rel'] === 'canonical')
    expect(canonical.map((link) => link['href'])).toEqual([url])
    for (const type of ['atom+xml', 'rss+xml', 'feed+json']) {
      const isPresent = links.some(
        (link) => link['rel'] === 'alternate' && link['type'] === `application/${type}`,
      )
      expect(isPresent, type).toBe(true)
    }

    // Check the properties that Google recommends for Article structured data.
    const found = jsonLd.map((text) => JSON.parse(text) as Record<string, unknown>)
    const flat = found.flatMap((each) =>
      Array.isArray(each['@graph']) ? (each['@graph'] as Record<string, unknown>[]) : [each],
    )
    const posting = flat.find((each) => each['@type'] === 'BlogPosting')
    expect(posting).toBeDefined()
    expect(String(posting?.['headline']).length).toBeGreaterThan(0)
    expect(Date.parse(String(posting?.['datePublished']))).not.toBeNaN()
    expect(Date.parse(String(posting?.['dateModified']))).not.toBeNaN()
    // `author` is an array when a post has several authors.
    for (const author of [posting?.['author']].flat() as (Record<string, unknown> | undefined)[]) {
      expect(author?.['name']).toMatch(/\S/)
      expect(author?.['@type']).toMatch(/^(?:Person|Organization)$/)
    }
  })
})

describe('validator self-tests', () => {
  test('the Atom validator reports relative links, missing ids and duplicate ids', async () => {
    const good = await (await fetch(`${sample.url}/feed.atom`)).text()
    const self = `${publicUrl}/feed.atom`
    const ids = [...good.matchAll(/<entry>\s*<id>([^<]+)<\/id>/g)].map((match) => match[1] ?? '')
    expect(validateAtom(good.replace(ids[1]!, ids[0]!), self)).toEqual([
      `an entry id twice: ${ids[0]}`,
    ])
    expect(validateAtom(good.replace(/<updated>[^<]*/, '<updated>today'), self)).toHaveLength(2)
    expect(validateAtom(good.replace(/<entry>\s*<id>[^<]*<\/id>/, '<entry>'), self)).not.toEqual([])
    expect(validateAtom(good.replace('href=&quot;https://', 'href=&quot;'), self)).toHaveLength(1)
    expect(validateAtom(good.replace('</entry>', ''), self)).toHaveLength(1)
    expect(validateAtom(good, `${self}x`)).toHaveLength(1)
  })

  test('the HTML validator reports a missing alt attribute and a skipped heading level', async () => {
    const html = await (await fetch(sample.url)).text()
    expect(await findHtmlErrors(html.replace('</main>', '<img src="a.png"></main>'))).toHaveLength(
      1,
    )
    expect(await findHtmlErrors(html.replace('</main>', '<h6>jump</h6></main>'))).not.toEqual([])
  })
})
