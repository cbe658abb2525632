/** A scheduled post is invisible until its publication time and then appears everywhere, even with a warm cache. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { createApp, type BlogApp } from '../../../../src/web/http/app.tsx'
import type { Clock } from '../../../../src/common/ports.ts'
import type { Search } from '../../../../src/search/search.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { extractLinks } from '../../../support/crawl-blog.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../support/open-blog.ts'
import { searchOn } from '../../../support/open-search.ts'
import { until } from '../../../support/program.ts'
import { realClock } from '../../../support/real-clock.ts'

const atMs = Date.parse('2031-05-17T06:30:00Z')
const minuteMs = 60_000

/** The test controls the wall clock. Timers and page ages use real time. */
const wall = { nowMs: atMs - 40 * 24 * 60 * minuteMs }
const clock: Clock = { ...realClock(), nowMs: () => wall.nowMs }

/** Matches text that is unique to the scheduled post or its month. */
const leakPattern = /zirkon|quartzite|second-thoughts|2031-05|2031\/05|May 2031|sitemap-2031/i

/** The public entry points of the crawl. */
const entryPaths = [
  '/',
  '/archive',
  '/tags',
  '/tags/stones',
  '/search?q=zirkon',
  '/search?q=stones',
  '/feed.atom',
  '/feed.rss',
  '/feed.json',
  '/tags/stones/feed.atom',
  '/sitemap.xml',
  '/api/posts?limit=100',
  '/api/posts?limit=100&view=summary',
  '/api/tags',
  '/api/search?q=zirkon',
  '/api/search?q=stones',
]

/** The paths that exist only after publication. */
const postPaths = [
  '/posts/zirkon',
  '/posts/zirkon/comments.atom',
  '/posts/second-thoughts',
  '/tags/quartzite',
  '/tags/quartzite/feed.rss',
  '/archive/2031/05',
  '/2031/05/17/second-thoughts.html',
]

let blog: Blog
let search: Search
let app: BlogApp

interface PageResult {
  readonly status: number
  readonly text: string
}

async function sendRequest(path: string): Promise<PageResult> {
  const response = await app.request(path)
  return {
    status: response.status,
    text: `${response.headers.get('location')} ${await response.text()}`,
  }
}

/** Follows all links from the entry points. */
async function crawl(): Promise<ReadonlyMap<string, PageResult>> {
  const found = new Map<string, PageResult>()
  const waiting = [...entryPaths]
  for (let path = waiting.pop(); path !== undefined; path = waiting.pop()) {
    if (found.has(path)) continue
    const response = await sendRequest(path)
    found.set(path, response)
    waiting.push(...extractLinks(response.text))
  }
  return found
}

beforeAll(async () => {
  blog = await blogOn(memoryRiak(clock), { clock })
  const add = async (title: string, publishedAt: string, tags: readonly string[]) =>
    blog.posts.create({ title, body: `On ${title}.`, status: 'published', publishedAt, tags }, by)
  const by = { by: 'ann' }
  for (const day of [11, 12, 13]) {
    await add(`Stones ${day}`, `2030-02-${day}T09:00:00Z`, ['stones', 'walks'])
  }
  const { post } = await blog.posts.create(
    {
      title: 'Zirkon',
      slug: 'second-thoughts',
      body: 'Zirkon is older than all other stones.',
      status: 'published',
      publishedAt: new Date(atMs).toISOString(),
      tags: ['quartzite', 'stones'],
      aliases: ['2031/05/17/second-thoughts.html'],
    },
    by,
  )
  const save = { ifMatch: [post.revision], mode: 'change', by: 'ann' } as const
  await blog.posts.save(post.id, { slug: 'zirkon' }, save)
  await blog.settle()
  search = searchOn(blog, { clock })
  search.start()
  await until('the search has read the archive', 60_000, () => search.state().isComplete)
  const config = { publicUrl: 'https://blog.example', trustProxy: 0, secret: 'a secret of tests' }
  app = createApp({ blog, clock, log: recordingLog(), config, search })
}, 120_000)

afterAll(async () => {
  await app.close()
  await search.stop()
  await blog.stop()
})

/** Lists dead links and pages that leak the scheduled post. */
async function findProblems(): Promise<readonly string[]> {
  const found = await crawl()
  return [...found].flatMap(([path, { status, text }]) => {
    const query = decodeURIComponent(/[?&]q=([^&]*)/.exec(path)?.[1] ?? '')
    const leak = leakPattern.exec(query === '' ? text : text.replaceAll(query, ''))
    return [
      ...(status === 200 || status === 301 ? [] : [`${path} is ${status}`]),
      ...(leak === null ? [] : [`${path} says ${leak[0]}`]),
    ]
  })
}

describe('a scheduled post', () => {
  test.each([
    ['weeks before publication', 40 * 24 * 60 * minuteMs],
    ['a minute before publication', minuteMs],
    ['a millisecond before publication', 1],
  ])('is invisible and causes no dead links %s', async (_when, beforeMs) => {
    wall.nowMs = atMs - beforeMs
    expect(await findProblems()).toEqual([])
    for (const path of postPaths) {
      const { status, text } = await sendRequest(path)
      expect([path, status, leakPattern.exec(text.replaceAll(path, ''))]).toEqual([path, 404, null])
    }
    expect(await blog.listings.tags()).toEqual([
      { tag: 'stones', name: 'stones', count: 3 },
      { tag: 'walks', name: 'walks', count: 3 },
    ])
    expect(await blog.listings.months()).toEqual([{ month: '2030-02', count: 3 }])
  })

  test.each([
    ['at its publication time', 0],
    ['a month later', 30 * 24 * 60 * minuteMs],
  ])('appears everywhere %s, without a write or background job', async (_when, afterMs) => {
    wall.nowMs = atMs + afterMs
    const found = await crawl()
    const missing = entryPaths.filter((path) => !leakPattern.test(found.get(path)?.text ?? ''))
    expect(missing).toEqual([])
    expect([...found].filter(([, { status }]) => status >= 400).map(([path]) => path)).toEqual([])
    for (const path of ['/posts/zirkon', '/tags/quartzite', '/archive/2031/05']) {
      expect([path, found.get(path)?.status]).toEqual([path, 200])
    }
    expect(found.get('/posts/stones-13')?.text).toContain('/posts/zirkon')
    for (const path of postPaths) expect((await sendRequest(path)).status, path).toBeLessThan(400)
    expect((await blog.listings.tags()).map(({ tag, count }) => [tag, count])).toEqual([
      ['quartzite', 1],
      ['stones', 4],
      ['walks', 3],
    ])
    expect((await blog.listings.months()).map(({ month }) => month)).toEqual(['2031-05', '2030-02'])
  })
})
