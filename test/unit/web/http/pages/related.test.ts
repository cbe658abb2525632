import { beforeAll, beforeEach, describe, expect, test } from 'vitest'

import { pageStaleMs } from '../../../../../src/web/http/cache/page-cache.ts'
import { OperationError } from '../../../../../src/common/errors.ts'
import { limits } from '../../../../../src/common/limits.ts'
import {
  createRelated,
  relatedTags,
  relatedMs,
  type Related,
} from '../../../../../src/web/http/page-data/related-posts.ts'
import type { PostView } from '../../../../../src/store/blog/blog.ts'
import { openTestApp, openTestBlog, type TestBlog } from '../../../../support/test-app.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../../support/open-blog.ts'
import { realClock } from '../../../../support/real-clock.ts'
import { fakeClock, type FakeClock } from '../../../../support/fake-clock.ts'

describe('related posts', () => {
  let clock: FakeClock
  let blog: TestBlog
  let written: TestBlog
  let related: Related
  const posts = new Map<string, PostView>()

  const write = async (title: string, tags: readonly string[], day: string): Promise<PostView> => {
    const publishedAt = `2015-${day}T00:00:00.000Z`
    const input = { title, tags, publishedAt, body: 'x', status: 'published' } as const
    const { post } = await blog.posts.create(input, { by: 'x' })
    posts.set(title, post)
    return post
  }
  const relatedTitles = async (title: string): Promise<readonly string[]> => {
    const frame = { tags: await blog.listings.tags(), nextPublicationMs: undefined }
    const found = await related.find(posts.get(title)!, frame, [])
    return found.map((entry) => entry.title)
  }

  beforeAll(async () => {
    blog = openTestBlog(fakeClock())
    for (let n = 1; n <= 12; n++) await write(`Note ${n}`, ['notes'], `03-${10 + n}`)
    await write('Rings', ['notes', 'riak', 'hashing'], '01-01')
    await write('Keys', ['riak', 'hashing'], '02-01')
    await write('Buckets', ['riak'], '05-01')
    await write('Alone', ['lonely'], '05-02')
    await write('Untagged', [], '05-03')
    await blog.settle()
    written = blog
  })

  beforeEach(() => {
    clock = fakeClock()
    blog = openTestBlog(clock, written)
    related = createRelated({ blog, clock, log: { write: () => undefined } })
  })

  const isTagListing = (key: string): boolean => key.startsWith('tag/')
  const failListings = (): void =>
    blog.riak.faults.fail({ key: isTagListing }, new OperationError('BLOG_UNAVAILABLE', 'gone'))
  /** @returns the keys of the tag listings that are read from now on. */
  function recordListings(): readonly string[] {
    const keys: string[] = []
    blog.riak.hooks.beforeGet = ({ key }) => {
      if (isTagListing(key)) keys.push(key)
    }
    return keys
  }

  test('rank by the number and rarity of shared tags', async () => {
    expect((await relatedTitles('Rings')).slice(0, 2)).toEqual(['Keys', 'Buckets'])
    expect(await relatedTitles('Keys')).toEqual(['Rings', 'Buckets'])
  })

  test('break ties by title similarity, then by closeness in time', async () => {
    await write('Note 7, continued', ['notes'], '09-01')
    expect((await relatedTitles('Note 7'))[0]).toBe('Note 7, continued')
    expect(new Set((await relatedTitles('Note 7')).slice(1, 3))).toEqual(
      new Set(['Note 6', 'Note 8']),
    )
  })

  test('are empty for a post that shares no tags', async () => {
    const listings = recordListings()
    expect([await relatedTitles('Alone'), await relatedTitles('Untagged')]).toEqual([[], []])
    expect(listings).toEqual([])
  })

  test('read at most three tag listings and are cached for a minute', async () => {
    const tags = Array.from({ length: 4 * relatedTags }, (_, n) => `t${n}`)
    await write('Much', tags, '06-01')
    await write('More', tags, '06-02')
    const listings = recordListings()
    expect(await relatedTitles('Much')).toEqual(['More'])
    expect(listings).toHaveLength(relatedTags)
    await relatedTitles('Much')
    expect(listings).toHaveLength(relatedTags)
    clock.advance(relatedMs)
    await relatedTitles('Much')
    expect(listings).toHaveLength(2 * relatedTags)
  })

  test('fall back to the cached result, or none, if listings are unreadable', async () => {
    failListings()
    expect(await relatedTitles('Keys')).toEqual([])
    blog.riak.faults.clear()
    expect(await relatedTitles('Keys')).toEqual(['Rings', 'Buckets'])
    clock.advance(relatedMs)
    failListings()
    expect(await relatedTitles('Keys')).toEqual(['Rings', 'Buckets'])
  })

  test('read the tag counts once for any number of posts', async () => {
    let reads = 0
    const unrelatedTag = {
      tag: 'unrelated',
      name: 'Unrelated',
      get count() {
        return ++reads
      },
    }
    const tags = [...(await blog.listings.tags()), unrelatedTag]
    for (const post of posts.values())
      await related.find(post, { tags, nextPublicationMs: undefined }, [])
    expect(reads).toBe(1)
  })

  test('omit a deleted post despite cached results', async () => {
    const app = openTestApp()
    const write = (title: string): Promise<unknown> =>
      app.blog.posts.create(
        { title, slug: title.toLowerCase(), tags: ['t'], body: 'x', status: 'published' },
        { by: 'x' },
      )
    for (const title of ['First', 'Second', 'Third']) await write(title)
    expect(await (await app.get('/posts/first')).text()).toMatch(/class="related".*Second/)
    const answer = await app.blog.posts.bySlug('second')
    const id = answer.kind === 'post' ? answer.post.id : ''
    await app.blog.posts.save(id, { status: 'deleted' }, { ifMatch: '*', mode: 'change', by: 'x' })
    app.clock.advance(limits.pageFreshMs + pageStaleMs)
    const page = await (await app.get('/posts/first')).text()
    expect(page).toMatch(/class="related".*Third/)
    expect(page).not.toContain('Second')
  })
})

test('a post that another server erased is removed from cached related posts', async () => {
  const riak = memoryRiak()
  const [eraser, blog] = [await blogOn(riak), await blogOn(riak, { clock: realClock() })]
  const create = async (title: string): Promise<PostView> =>
    (await eraser.posts.create({ title, tags: ['t'], body: 'x', status: 'published' }, { by: 'x' }))
      .post
  const [first, second] = [await create('First'), await create('Second')]
  await eraser.settle()
  const related = createRelated({ blog, clock: fakeClock(), log: recordingLog() })
  const frame = { tags: await blog.listings.tags(), nextPublicationMs: undefined }
  expect(await related.find(first, frame, [])).toHaveLength(1)
  await eraser.erasures.erase({ kind: 'post', id: second.id }, 'x')
  await blog.changes.caughtUp()
  expect(await related.find(first, frame, [])).toEqual([])
})

test('previous and next links connect the posts of a month that is longer than a page', async () => {
  const app = openTestApp()
  const create = (slug: string, atMs: number, unlisted = false): Promise<unknown> => {
    const publishedAt = new Date(atMs).toISOString()
    const input = { title: slug, slug, publishedAt, unlisted, status: 'published' } as const
    return app.blog.posts.create(input, { by: 'x', isOneOfMany: true })
  }
  await create('february', Date.UTC(2015, 1, 1))
  await create('april', Date.UTC(2015, 3, 1))
  await create('unlisted', Date.UTC(2015, 2, 1, 1, 30), true)
  for (let n = 0; n < 105; n++) await create(`p${n}`, Date.UTC(2015, 2, 1, n))
  await app.blog.posts.flushListings()
  const readLinks = async (slug: string) => {
    const page = await (await app.get(`/posts/${slug}`)).text()
    return ['prev', 'next'].map((rel) => page.match(`<a href="/posts/(\\w+)" rel="${rel}"`)?.[1])
  }
  expect(await readLinks('february')).toEqual([undefined, 'p0'])
  expect(await readLinks('p0')).toEqual(['february', 'p1'])
  expect(await readLinks('p2')).toEqual(['p1', 'p3'])
  expect(await readLinks('p5')).toEqual(['p4', 'p6'])
  expect(await readLinks('p104')).toEqual(['p103', 'april'])
  expect(await readLinks('april')).toEqual(['p104', undefined])
  expect(await readLinks('unlisted')).toEqual([undefined, undefined])
})
