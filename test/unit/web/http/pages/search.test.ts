import { afterEach, describe, expect, test, vi } from 'vitest'

import { OperationError } from '../../../../../src/common/errors.ts'
import { limits } from '../../../../../src/common/limits.ts'
import { SearchUnavailableError } from '../../../../../src/search/search-thread.ts'
import type { Search } from '../../../../../src/search/search.ts'
import {
  searchThreads,
  type SearchThreads,
} from '../../../../../src/testing/simulator/world/search-threads.ts'
import { searchOn } from '../../../../support/open-search.ts'
import { until } from '../../../../support/program.ts'
import { openTestApp, type TestApp } from '../../../../support/test-app.ts'
import { metricsHeaders } from '../../../../support/metrics-token.ts'

const stops: (() => Promise<void>)[] = []
afterEach(async () => {
  for (const stop of stops.splice(0)) await stop()
})

interface Fixture extends TestApp {
  readonly search: Search
  readonly threads: SearchThreads
  publish(title: string, body: string, more?: object): Promise<void>
  /** Requests the search page. */
  page(
    query: string,
  ): Promise<{ readonly status: number; readonly html: string; readonly response: Response }>
  api(query: string): Promise<{ readonly status: number; readonly json: Record<string, unknown> }>
}

function setUp(options: { readonly bytesMax?: number } = {}): Fixture {
  const opened: { search?: Search; threads?: SearchThreads } = {}
  const app = openTestApp({
    search: ({ blog, clock, log }) => {
      opened.threads = searchThreads(clock)
      opened.search = searchOn(blog, { ...options, clock, log, threads: opened.threads })
      return opened.search
    },
  })
  const { search, threads } = opened
  if (search === undefined || threads === undefined) throw new Error('no search')
  stops.push(() => search.stop())
  return {
    ...app,
    search,
    threads,
    async publish(title, body, more = {}) {
      await app.blog.posts.create(
        { title, body, status: 'published', publishedAt: '2020-01-01T00:00:00Z', ...more },
        { by: 'ann' },
      )
    },
    async page(query) {
      const response = await app.get(`/search${query}`)
      return { status: response.status, html: await response.clone().text(), response }
    },
    async api(query) {
      const response = await app.get(`/api/search${query}`)
      return { status: response.status, json: (await response.json()) as Record<string, unknown> }
    },
  }
}

async function startSearch(fixture: Fixture): Promise<Fixture> {
  fixture.search.start()
  await until('the index is built', 10_000, () => fixture.search.state().isComplete)
  return fixture
}

describe('/search', () => {
  test('says that a full index misses the text of older posts, on the page and in the API', async () => {
    const fixture = setUp({ bytesMax: 1 })
    await fixture.publish('Otter', 'river')
    const { status, html } = await (await startSearch(fixture)).page('?q=river')
    expect(status).toBe(200)
    expect(html).toContain('Older posts are searched only by title, tags and author.')
    expect((await fixture.api('?q=otter')).json).toMatchObject({
      total: 1,
      isWhole: false,
      isFull: true,
    })
  })

  test('stems words in the language of the site, also after that changes', async () => {
    const fixture = setUp()
    await fixture.publish('Ferme', 'Les chevaux')
    expect((await (await startSearch(fixture)).api('?q=cheval')).json).toMatchObject({ total: 0 })
    await fixture.blog.changeSettings({ language: 'fr' }, 'ann')
    expect((await fixture.api('?q=cheval')).json).toMatchObject({ total: 1 })
  })

  test('shows titles, snippets and tags, with matches highlighted', async () => {
    const fixture = setUp()
    await fixture.publish('The otter', 'An **otter** swims in the river.', { tags: ['animals'] })
    await fixture.publish('Tea', 'A cup of tea.')
    const { status, html } = await (await startSearch(fixture)).page('?q=oter')
    expect(status).toBe(200)
    expect(html).toContain('1 result for “oter”')
    expect(html).toContain('The <mark>otter</mark>')
    expect(html).toContain('An <mark>otter</mark> swims')
    expect(html).toContain('href="/tags/animals"')
    expect(html).toContain('Did you mean <a href="/search?q=otter">otter</a>?')
    expect(html).not.toContain('cup of tea')
  })

  test('is marked noindex', async () => {
    expect((await (await startSearch(setUp())).page('?q=x')).html).toContain(
      'name="robots" content="noindex"',
    )
  })

  test('shows hints for an empty query', async () => {
    const { status, html } = await (await startSearch(setUp())).page('')
    expect([status, html.includes('Search covers the titles, tags and content')]).toEqual([
      200,
      true,
    ])
  })

  test('keeps the query and links to the archive if there are no results', async () => {
    const { status, html } = await (await startSearch(setUp())).page('?q=xylophone')
    expect(status).toBe(200)
    expect(html).toContain('No results for “xylophone”')
    expect(html).toContain('value="xylophone"')
    expect(html).toContain('href="/archive"')
  })

  test('rejects an overlong query with an uncached 400 that keeps the input', async () => {
    const words = 'otter '.repeat(50).trim()
    const fixture = await startSearch(setUp())
    const { status, html, response } = await fixture.page(`?q=${encodeURIComponent(words)}`)
    expect(status).toBe(400)
    expect(html).toContain(`longer than ${limits.searchQueryCharsMax} characters`)
    expect(html).toContain(`value="${words}"`)
    expect(response.headers.get('cache-control')).toContain('no-store')
  })

  test.each(['<script>alert(1)</script>', '"><img src=x onerror=alert(1)>', "'-alert(1)-'"])(
    'escapes the query (%s)',
    async (words) => {
      const fixture = await startSearch(setUp())
      const { html } = await fixture.page(`?q=${encodeURIComponent(words)}`)
      expect(html).not.toContain('<script>alert')
      expect(html).not.toContain('<img src=x')
      expect(html).not.toContain('"><img')
    },
  )

  test('escapes markup in titles, tags and bodies', async () => {
    const fixture = setUp()
    const evil = '<img src=x onerror=alert(1)>'
    await fixture.publish(`otter ${evil}`, `otter ${evil} <script>alert(2)</script>`, {
      tags: [`otter${evil}`],
    })
    await startSearch(fixture)
    const { html } = await fixture.page('?q=otter')
    expect(html).toContain('<mark>otter</mark>')
    expect(html).not.toContain('<img src=x')
    expect(html).not.toContain('<script>alert')
    const { json } = await fixture.api('?q=otter')
    expect(JSON.stringify(json['posts'])).not.toContain('"snippet":"otter <img')
    const [post] = json['posts'] as { snippet: string }[]
    expect(post?.snippet).not.toMatch(/<(?!\/?mark>)/)
  })

  test('paginates, and links to the first page from beyond the last', async () => {
    const fixture = setUp()
    for (let n = 0; n < 25; n++) await fixture.publish(`Otter ${n}`, 'river')
    await startSearch(fixture)
    const second = (await fixture.page('?q=otter&page=2')).html
    expect(second).toContain('Page 2 of 3')
    expect(second).toContain('href="/search?q=otter"')
    expect(second).toContain('href="/search?q=otter&amp;page=3"')
    expect((await fixture.page('?q=otter&page=9')).html).toContain('to the first page')
    expect((await fixture.page('?q=otter&page=9999')).status).toBe(404)
    expect((await fixture.page('?q=otter&page=x')).status).toBe(404)
  })

  test('runs one search for concurrent equivalent URLs', async () => {
    const fixture = setUp()
    await fixture.publish('Otter', 'river')
    await startSearch(fixture)
    const find = vi.spyOn(fixture.search, 'find')
    await Promise.all(
      ['?q=otter', '?utm_source=x&q=++otter+&page=1', '?q=otters'].map((query) =>
        fixture.page(query),
      ),
    )
    expect(find.mock.calls.map(([words]) => words)).toEqual(['otter', 'otters'])
  })

  test('omits a post as soon as it is unpublished', async () => {
    const fixture = setUp()
    await fixture.publish('Otter', 'river')
    await startSearch(fixture)
    expect((await fixture.page('?q=otter')).html).toContain('river')
    const [post] = (await fixture.blog.listings.page({ kind: 'all' }, { limit: 1 })).entries
    const change = { ifMatch: '*', mode: 'change', by: 'ann' } as const
    await fixture.blog.posts.save(post?.id ?? '', { status: 'draft' }, change)
    expect((await fixture.page('?q=otter')).html).not.toContain('river')
  })

  test('shows progress and responds with 503 to empty results while indexing', async () => {
    const fixture = setUp()
    await fixture.publish('Otter', 'river')
    fixture.blog.riak.faults.fail(
      { call: 'queryIndex', type: 'posts' },
      new OperationError('BLOG_UNAVAILABLE', 'away'),
    )
    fixture.search.start()
    const notice = 'The search index is still being built (0 of about 1 post)'
    await until('the index is there', 10_000, async () =>
      (await fixture.page('?q=otter')).html.includes(notice),
    )
    expect((await fixture.page('?q=heron')).status).toBe(503)
  })

  test('shows a notice until the index has caught up', async () => {
    const fixture = await startSearch(setUp())
    const find = fixture.search.find.bind(fixture.search)
    fixture.search.find = async (...args) => {
      const answer = await find(...args)
      return { ...answer, state: { ...answer.state, isComplete: false, unread: 1_049 } }
    }
    expect((await fixture.page('?q=heron')).html).toContain(
      '1,049 new posts are still being indexed',
    )
    expect((await fixture.api('?q=heron')).json).toMatchObject({ total: 0, isWhole: false })
    fixture.search.find = find
    await fixture.publish('Heron', 'marsh')
    await until('it is in the index', 10_000, () => fixture.search.state().posts === 1)
    const { html } = await fixture.page('?q=heron')
    expect(html).toContain('1 result for “heron”')
    expect(html).not.toContain('still being indexed')
  })

  test('responds with 503 and keeps the query before the index exists', async () => {
    const { status, html, response } = await setUp().page('?q=otter')
    expect(status).toBe(503)
    expect(html).toContain('starting up')
    expect(html).toContain('value="otter"')
    expect(response.headers.get('retry-after')).not.toBeNull()
    expect(response.headers.get('cache-control')).toContain('no-store')
  })

  test('responds with 503 and keeps the query when overloaded', async () => {
    const fixture = setUp()
    await startSearch(fixture)
    const rejected = new SearchUnavailableError(
      'BLOG_OVERLOADED',
      'Too many searches are in progress.',
    )
    fixture.search.find = () => Promise.reject(rejected)
    const { status, html, response } = await fixture.page('?q=otter')
    expect(status).toBe(503)
    expect(html).toContain('Search is busy')
    expect(html).toContain('value="otter"')
    expect(response.headers.get('retry-after')).toBe('5')
    expect(response.headers.get('cache-control')).toContain('no-store')
    expect(await fixture.api('?q=otter')).toMatchObject({
      status: 503,
      json: { code: 'BLOG_OVERLOADED', title: 'Search is unavailable' },
    })
  })

  test.each(['/search?q=otter', '/api/search?q=otter'])(
    'aborts the search when the client disconnects (%s)',
    async (path) => {
      const fixture = setUp()
      await startSearch(fixture)
      const leaving = new AbortController()
      let wanted: AbortSignal | undefined
      fixture.search.find = (_query, _at, signal) => {
        wanted = signal
        leaving.abort()
        return Promise.reject(new SearchUnavailableError('BLOG_UNAVAILABLE', 'nobody waits'))
      }
      await fixture.fetch(new Request(`http://localhost${path}`, { signal: leaving.signal }))
      expect(wanted?.aborted).toBe(true)
    },
  )

  test('responds with 503 and keeps the query during a store outage', async () => {
    const fixture = setUp()
    await fixture.publish('Otter', 'river')
    await startSearch(fixture)
    // Until then, the server would use the posts that it has read.
    fixture.clock.advance(limits.pageFreshMs)
    fixture.blog.riak.faults.fail({ type: 'posts' }, new OperationError('BLOG_UNAVAILABLE', 'away'))
    const { status, html } = await fixture.page('?q=river')
    expect(status).toBe(503)
    expect(html).toContain('value="river"')
    expect(html).toContain('Search is temporarily unavailable')
  })
})

describe('/api/search', () => {
  test('returns paginated summaries with snippets', async () => {
    const fixture = setUp()
    for (let n = 0; n < 5; n++) await fixture.publish(`Otter ${n}`, 'A & B <i>river</i> otter')
    await startSearch(fixture)
    const first = await fixture.api('?q=otter&limit=3')
    expect(first.json).toMatchObject({ total: 5, next: 'found-3', isWhole: true, meant: null })
    const posts = first.json['posts'] as Record<string, unknown>[]
    expect(posts).toHaveLength(3)
    expect(posts[0]).toMatchObject({
      status: 'published',
      snippet: 'A &amp; B river <mark>otter</mark>',
    })
    const second = await fixture.api('?q=otter&limit=3&cursor=found-3')
    expect(second.json['posts']).toHaveLength(2)
    expect(second.json['next']).toBeNull()
    expect((await fixture.api('?q=otter&limit=3&page=2')).json).toEqual(second.json)
    const past = await fixture.api('?q=otter&limit=3&page=9999999')
    expect(past.json).toMatchObject({ posts: [], total: 5, next: null })
  })

  test('filters by a former tag name, and returns only the public form of the selected fields', async () => {
    const fixture = setUp()
    const body = '[Otter](/a) <!-- secret -->'
    await fixture.publish('A', body, { tags: ['sea'], type: 'event', data: { phone: 'secret' } })
    await fixture.publish('B', body)
    const schema = {
      type: 'object',
      title: 'E',
      properties: { place: { type: 'string' } },
    } as const
    await fixture.blog.changeSettings({ kinds: [{ name: 'event', schema }] }, 'ann')
    await fixture.blog.addTagRedirects(new Map([['ocean', 'sea']]), { replace: true })
    await startSearch(fixture)
    const { json } = await fixture.api(
      '?q=otter&tag=ocean&fields=body,html,data,snippet&urls=absolute',
    )
    const [post, ...others] = json['posts'] as Record<string, unknown>[]
    expect([Object.keys(post!).sort(), others]).toEqual([
      ['body', 'data', 'html', 'id', 'snippet'],
      [],
    ])
    expect(post!['html']).toContain('href="https://blog.example/a"')
    expect(JSON.stringify(json)).not.toContain('secret')
  })

  test.each([
    '',
    '?q=',
    `?q=${'x'.repeat(201)}`,
    '?q=x&cursor=nonsense',
    '?q=x&cursor=found-9999',
    '?q=x&limit=0',
    '?q=x&page=0',
    '?q=x&page=2&cursor=found-1',
    '?q=x&tag=',
    '?q=x&kind=event',
    '?q=x&fields=nothing',
    '?q=x&fields=previous',
    '?q=x&status=draft',
  ])('responds with 400 to invalid parameters (%s)', async (query) => {
    const { status, json } = await (await startSearch(setUp())).api(query)
    expect([status, json['code']]).toEqual([400, 'BLOG_BAD_PARAMETER'])
  })

  test('responds with BLOG_UNAVAILABLE before the index exists', async () => {
    const { status, json } = await setUp().api('?q=otter')
    expect([status, json['code']]).toEqual([503, 'BLOG_UNAVAILABLE'])
  })
})

test('the OpenSearch description uses the public URL', async () => {
  const response = await setUp().get('/opensearch.xml', { host: 'evil.example' })
  const text = await response.text()
  expect(response.headers.get('content-type')).toContain('opensearchdescription+xml')
  expect(text).toContain('template="https://blog.example/search?q={searchTerms}"')
  expect(text).not.toContain('evil')
})

test('/metrics reports the search index state', async () => {
  const fixture = setUp()
  await fixture.publish('Otter', 'river')
  await startSearch(fixture)
  const text = await (await fixture.get('/metrics', metricsHeaders)).text()
  expect(text).toMatch(/ringpost_search_posts\{site="[^"]+"\} 1/)
  expect(text).toMatch(/ringpost_search_ready\{site="[^"]+"\} 1/)
})

test('an app offers search only if it has one', async () => {
  const offers = ['href="/search"', 'rel="search"', 'SearchAction', 'action="/search"']
  const findOffers = async (app: TestApp): Promise<readonly string[]> => {
    const html = (await (await app.get('/')).text()) + (await (await app.get('/nothing')).text())
    return offers.filter((offer) => html.includes(offer))
  }
  expect(await findOffers(setUp())).toEqual(offers)
  const app = openTestApp()
  expect(await findOffers(app)).toEqual([])
  for (const path of ['/search', '/search?q=otter', '/opensearch.xml'])
    expect((await app.get(path)).status, path).toBe(404)

  // The program that embeds the app may serve that path itself.
  await app.blog.changeSettings({ menu: [{ name: 'Find', url: '/search' }] }, 'ann')
  expect(await findOffers(app)).toEqual(['href="/search"'])
})
