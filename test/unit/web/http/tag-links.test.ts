/** Tags with special characters produce no dead links. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { createApp } from '../../../../src/web/http/app.tsx'
import type { Blog, TagCount } from '../../../../src/store/blog/blog.ts'
import { withoutEndpoints } from '../../../support/crawl-blog.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../support/open-blog.ts'
import { realClock } from '../../../support/real-clock.ts'

const tagNames = [
  ...['CI/CD', 'C#', 'C++', '50%', 'a?b', '..', '.', '#1', 'naïve café', '🐙', '👩‍💻 code'],
  ...['iOS', 'a%2Fb', '%', 'a//b', '/', 'x/feed.atom', 'feed.atom', 'Q/S-Bahn', 'R&D', '"quoted"'],
  ...["rock 'n' roll", '<b>', 'a\\b', 'Straße', 'İstanbul', '東京', 'a+b', 'a;b=c', 'a,b', '~'],
  ...['ring'.repeat(15), '😀'.repeat(60), 'the same but longer than most of them, by far'],
]
const site = 'https://blog.example'

const decoded = (text: string): string =>
  text
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&quot;', '"')
    .replaceAll('&#39;', "'")
    .replaceAll('&amp;', '&')

/** Extracts the local paths from a page, feed or sitemap. */
function linksIn(text: string, at: string): readonly string[] {
  const named = withoutEndpoints(text).matchAll(
    /(?:href="([^"]*)"|<(?:loc|link|comments)>([^<]*)<|"url":"([^"]*)")/g,
  )
  return [...named].flatMap(([, href, element, json]) => {
    const url = new URL(decoded(href ?? element ?? json ?? ''), site + at)
    return url.origin === site ? [url.pathname + url.search] : []
  })
}

describe('tags with special characters', () => {
  let blog: Blog
  let app: ReturnType<typeof createApp>
  let token: string
  let id: string

  const get = async (path: string): Promise<Response> => app.request(site + path)

  beforeAll(async () => {
    blog = await blogOn(memoryRiak())
    app = createApp({
      blog,
      clock: realClock(),
      log: recordingLog(),
      config: { publicUrl: site, trustProxy: 0, secret: 'a secret of tests' },
    })
    token = (await blog.tokens.create({ name: 'pen', scope: 'write' })).token
    const response = await app.request(`${site}/api/posts`, {
      method: 'POST',
      headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
      body: JSON.stringify({ title: 'Tags', body: 'x', status: 'published', tags: tagNames }),
    })
    expect(response.status).toBe(201)
    ;({ id } = (await response.json()) as { id: string })
    // Imported static pages can have tags that no post has.
    const page = { title: 'About', body: 'x', kind: 'page', tags: ['of no post'] } as const
    await blog.posts.create({ ...page, status: 'published' }, { by: 'ann' })
  })
  afterAll(async () => {
    await app.close()
    await blog.stop()
  })

  test('produce no dead links in pages, feeds or sitemaps', async () => {
    const seen = new Set(['/', '/tags', '/archive', '/sitemap.xml', '/feed.atom', '/feed.rss'])
    const dead: string[] = []
    for (const path of seen) {
      const response = await get(path)
      if (response.status !== 200) dead.push(`${path} ${response.status}`)
      const text = await response.text()
      if (!/html|xml/.test(response.headers.get('content-type') ?? '')) continue
      for (const link of linksIn(text, path)) seen.add(link)
    }
    expect(dead).toEqual([])
    // Each tag has a page, and three feeds.
    expect([...seen].filter((path) => path.startsWith('/tags/')).length).toBeGreaterThanOrEqual(
      tagNames.length * 4,
    )
  }, 60_000)

  test('are displayed as written, and the API finds them by name and by key', async () => {
    const response = await get('/api/tags')
    const { tags } = (await response.json()) as { tags: readonly TagCount[] }
    expect(tags.map(({ name }) => name).sort()).toEqual([...tagNames].sort())
    for (const { tag, name } of tags) {
      for (const spelling of [tag, name]) {
        // Clients normalise dot segments away.
        if (/^\.+$/.test(spelling)) continue
        const found = await get(`/api/tags/${encodeURIComponent(spelling)}`)
        expect(await found.json(), spelling).toMatchObject({ tag, posts: [{ id }] })
      }
    }
    const post = (await (await get(`/api/posts/${id}`)).json()) as Record<string, string[]>
    expect(post['tags']).toEqual(tags.map(({ tag }) => tag))
    expect(post['tagNames']).toEqual(tags.map(({ name }) => name))
    const home = decoded(await (await get('/')).text())
    for (const name of tagNames) expect(home).toContain(`>${name}</a>`)
  })

  test('resolve from other platforms’ spellings of their URLs', async () => {
    const to = async (path: string): Promise<string | null> =>
      (await get(path)).headers.get('location')
    expect(await to('/tags/CI%2FCD')).toBe('/tags/ci%2Fcd')
    expect(await to('/tags/ci-cd')).toBe('/tags/ci%2Fcd')
    expect(await to('/tags/ci-cd/feed.rss')).toBe('/tags/ci%2Fcd/feed.rss')
    expect(await to('/tag/naive-cafe')).toBe('/tags/naive-cafe')
    expect(await to('/tags/naive-cafe')).toBe(`/tags/${encodeURIComponent('naïve-café')}`)
    // A reverse proxy may decode %2F to a slash.
    for (const path of ['/tags/ci/cd', '/tags/ci/cd/feed.atom']) {
      expect((await get(path)).status, path).toBe(200)
    }
    expect((await get('/tags/ci/cd/ef')).status).not.toBe(200)
    expect((await get('/tags/nobody')).status).toBe(404)
  })
})
