import { beforeAll, describe, expect, test } from 'vitest'
import type { JsonValue } from '../../../src/common/encoding/json.ts'
import { limits } from '../../../src/common/limits.ts'
import type { Clock } from '../../../src/common/ports.ts'
import type { IndexPage } from '../../../src/riak/riak-kv.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { recheckDelayMs } from '../../../src/store/maintenance/index-verify.ts'
import { useIndexRanges } from '../../support/index-ranges.ts'
import { interceptRiak, lost, type Hooks } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { patientClock } from '../../support/patient-clock.ts'
import { realClock } from '../../support/real-clock.ts'
import { createPost } from '../../support/save-post.ts'

const site = 'blog'

type Modules = 'registered' | 'none'

const patient = patientClock()
/** Shortens the pause before `verify` checks a difference again. */
const clock: Clock = {
  ...patient,
  after: (ms, task) => patient.after(ms === recheckDelayMs ? 10 : ms, task),
}

const fixture = memoryRiak()
const ids: string[] = []

beforeAll(async () => {
  const blog = await blogOn(fixture)
  for (let n = 0; n < 12; n++) {
    const { post } = await blog.posts.create(
      {
        title: `Post ${n}`,
        status: 'published',
        publishedAt: `2015-0${1 + (n % 3)}-10T00:00:00Z`,
        tags: [n % 2 === 0 ? 'even' : 'odd'],
      },
      { by: 'ann' },
    )
    ids.push(post.id)
    await blog.comments.add(post.id, { author: 'a', body: `c ${n}` }, { verdict: 'approved' })
  }
  await blog.settle()
  await blog.stop()
})

async function setUp(
  modules: Modules,
): Promise<{ readonly riak: MemoryRiakKv; readonly blog: Blog }> {
  const riak = memoryRiak(realClock(), 1, modules)
  riak.copyFrom(fixture)
  return { riak, blog: await blogOn(riak, { clock }) }
}

/** Overwrites a listing object with `text`, or deletes it if `text` is undefined. */
async function damage(riak: MemoryRiakKv, key: string, text: string | undefined): Promise<void> {
  const at = { type: 'indexes', bucket: site, key }
  const found = await riak.get(at)
  if (text === undefined) {
    await riak.delete(at, { context: found!.context })
    return
  }
  const content = { value: new TextEncoder().encode(text), contentType: 'text/plain' }
  await riak.put(at, content, { context: found!.context })
}

describe.each([
  ['with MapReduce', 'registered', limits.indexRangeKeys],
  ['with direct reads in ranges of five', 'none', 5],
] as const)('index verify and rebuild, %s', (_how, modules, rangeKeys) => {
  useIndexRanges(rangeKeys)

  test('verify ignores a post and a comment that the key listing misses', async () => {
    const { riak } = await setUp(modules)
    const known = new Map<string, IndexPage>()
    for (const type of ['posts', 'comments']) {
      const all = { type, bucket: site, field: '$bucket', equals: site, maxResults: 100 }
      const [, ...entries] = (await riak.queryIndex(all)).entries
      known.set(type, { entries, continuation: undefined })
    }
    const queryIndex: Hooks['queryIndex'] = (next, { type, field }) =>
      field === '$bucket' ? (known.get(type) ?? next()) : next()
    const blog = await blogOn(interceptRiak(riak, { queryIndex }), { clock })
    expect(await blog.jobs.verify()).toEqual([])
  })

  test('objects derived on write need no repair', async () => {
    const { riak, blog } = await setUp(modules)
    const puts = riak.counts()['put']
    expect(await blog.jobs.verify()).toEqual([])
    expect(riak.counts()['put']).toBe(puts)
    expect(await blog.jobs.rebuild()).toEqual({ posts: 12, written: 0 })
    expect(riak.counts()['put']).toBe(puts)
  })

  const listings = [
    ['tag/even', undefined],
    ['tag/odd', 'garbage'],
    ['all', '{"schema":7}'],
    ['month/2015-02', undefined],
  ] as const
  const catalogs = [
    ['catalog/tags', undefined],
    ['catalog/months', 'garbage'],
  ] as const
  test.each([
    ['listing', listings],
    ['catalog', catalogs],
  ])('verify reports each damaged %s, and rebuild repairs it', async (_what, broken) => {
    const { riak, blog } = await setUp(modules)
    for (const [key, text] of broken) await damage(riak, key, text)
    const differences = await blog.jobs.verify()
    for (const [key, text] of broken) {
      const kinds = differences
        .filter(({ object }) => object === `indexes/${site}/${key}`)
        .map(({ kind }) => kind)
      expect(kinds.length, key).toBeGreaterThan(0)
      if (text !== undefined) expect(kinds, key).toContain('unreadable')
    }
    await blog.jobs.rebuild()
    expect(await blog.jobs.verify()).toEqual([])
    const tags = await blog.listings.tags()
    expect(tags).toEqual([
      { tag: 'even', name: 'even', count: 6 },
      { tag: 'odd', name: 'odd', count: 6 },
    ])
    expect((await blog.listings.page({ kind: 'all' }, { limit: 20 })).entries).toHaveLength(12)
  })

  test('verify reports a missing slug and thread, and rebuild repairs them', async () => {
    const { riak, blog } = await setUp(modules)
    for (const at of [
      { type: 'slugs', bucket: site, key: 'post-3' },
      { type: 'threads', bucket: site, key: ids[4]! },
    ]) {
      await riak.delete(at, { context: (await riak.get(at))!.context })
    }
    const differences = await blog.jobs.verify()
    expect(differences.map(({ kind, object }) => `${kind} ${object}`).sort()).toEqual([
      `missing slugs/${site}/post-3`,
      `missing threads/${site}/${ids[4]!}`,
    ])
    await blog.jobs.rebuild()
    expect(await blog.jobs.verify()).toEqual([])
    expect(await blog.posts.bySlug('post-3')).toMatchObject({ kind: 'post' })
  })

  test('verify reports an orphaned entry, and rebuild removes it', async () => {
    const { riak, blog } = await setUp(modules)
    // An entry for a post that never existed in this store.
    const ghost = await blogOn(memoryRiak())
    const { post } = await ghost.posts.create(
      { title: 'Ghost', status: 'published', tags: ['even'] },
      { by: 'x' },
    )
    const at = { type: 'indexes', bucket: site, key: 'tag/even' }
    const stored = (await riak.get(at))!
    const value = JSON.parse(new TextDecoder().decode(stored.siblings[0]!.value)) as {
      entries: { id: string; sort: string }[]
    }
    const [first] = value.entries
    value.entries.push({ ...first!, id: post.id, sort: first!.sort.replace(first!.id, post.id) })
    const bytes = new TextEncoder().encode(JSON.stringify(value))
    await riak.put(
      at,
      { value: bytes, contentType: 'application/json' },
      { context: stored.context },
    )
    const differences = await blog.jobs.verify()
    expect(differences).toContainEqual(expect.objectContaining({ kind: 'extra', id: post.id }))
    await blog.jobs.rebuild()
    expect(await blog.jobs.verify()).toEqual([])
    const page = await blog.listings.page({ kind: 'tag', tag: 'even' }, { limit: 20 })
    expect(page.entries).toHaveLength(6)
  })

  test('verify does not report entries as orphaned while nodes are down', async () => {
    const { riak } = await setUp(modules)
    const known = new Map<string, IndexPage>()
    for (const type of ['posts', 'comments']) {
      const all = { type, bucket: site, field: '$bucket', equals: site, maxResults: 100 }
      const [first, ...entries] = (await riak.queryIndex(all)).entries
      known.set(type, { entries, continuation: undefined })
      riak.faults.inject(
        { call: 'get', type, key: first!.key, times: Infinity },
        { kind: 'not-found' },
      )
    }
    const queryIndex: Hooks['queryIndex'] = (next, { type, field }) =>
      field === '$bucket' ? (known.get(type) ?? next()) : next()
    const late = interceptRiak(riak, { queryIndex })
    const healthy = await blogOn(late, { clock })
    expect((await healthy.jobs.verify()).map(({ kind }) => kind)).toContain('extra')
    riak.setHealth(2, 3)
    const degraded = await blogOn(late, { clock, isSingleNode: false })
    expect((await degraded.jobs.verify()).filter(({ kind }) => kind === 'extra')).toEqual([])
  })

  test('rebuild removes no entries while nodes are down', async () => {
    const { riak } = await setUp(modules)
    const blog = await blogOn(riak, { isSingleNode: false })
    riak.setHealth(2, 3)
    // A primary that came back empty: one source is not found, at any quorum.
    const found = riak.faults.inject(
      { call: 'get', type: 'posts', key: ids[0]!, times: Infinity },
      { kind: 'not-found' },
    )
    const degraded = await blogOn(riak, { isSingleNode: false })
    await degraded.jobs.rebuild()
    found()
    riak.setHealth(3, 3)
    const healthy = await blogOn(riak)
    expect((await healthy.listings.page({ kind: 'all' }, { limit: 20 })).entries).toHaveLength(12)
    await blog.stop()
  })

  test('rebuild succeeds on a blog without tags while nodes are down', async () => {
    const riak = memoryRiak(realClock(), 1, modules)
    const healthy = await blogOn(riak)
    await createPost(healthy, { tags: [] })
    await healthy.stop()
    riak.setHealth(2, 3)
    const degraded = await blogOn(riak, { isSingleNode: false })
    await expect(degraded.listings.tags()).rejects.toMatchObject({ code: 'BLOG_UNSETTLED' })
    expect(await degraded.jobs.rebuild()).toMatchObject({ posts: 1, written: 0 })
  })

  test('rebuild preserves posts that are written concurrently', async () => {
    const { riak, blog } = await setUp(modules)
    await damage(riak, 'all', undefined)
    const other = await blogOn(riak)
    const writing = (async () => {
      for (let n = 0; n < 30; n++) {
        await other.posts.create(
          { title: `During ${n}`, status: 'published', tags: ['during'] },
          { by: 'bob' },
        )
      }
    })()
    await Promise.all([blog.jobs.rebuild(), writing])
    await other.settle()
    expect(await blog.jobs.verify()).toEqual([])
    expect((await blog.listings.page({ kind: 'all' }, { limit: 100 })).entries).toHaveLength(42)
  })

  test('an unreadable post is reported and keeps its listing entries', async () => {
    const { riak, blog } = await setUp(modules)
    const at = { type: 'posts', bucket: site, key: ids[0]! }
    const stored = (await riak.get(at))!
    const value = new TextEncoder().encode('{"schema":2}')
    await riak.put(at, { ...stored.siblings[0]!, value }, { context: stored.context })
    const differences = await blog.jobs.verify()
    expect(differences.map(({ kind, object }) => `${kind} ${object}`)).toEqual([
      `unreadable posts/${site}/${ids[0]!}`,
    ])
    await blog.jobs.rebuild()
    expect((await blog.listings.page({ kind: 'all' }, { limit: 20 })).entries).toHaveLength(12)
    expect((await riak.get(at))?.siblings[0]?.value).toEqual(value)
  })

  test('progress is reported per page with MapReduce and per object otherwise', async () => {
    const { blog } = await setUp(modules)
    const seen: number[] = []
    await blog.jobs.verify((done) => seen.push(done))
    const oneByOne = Array.from({ length: 24 }, (_, n) => n + 1)
    expect(seen).toEqual(modules === 'registered' ? [12, 24] : oneByOne)
  })

  test('rebuild resolves the siblings of a listing', async () => {
    const { riak, blog } = await setUp(modules)
    const at = { type: 'indexes', bucket: site, key: 'tag/even' }
    const { siblings } = (await riak.get(at))!
    const value = JSON.parse(new TextDecoder().decode(siblings[0]!.value)) as {
      entries: unknown[]
    }
    value.entries.pop()
    const bytes = new TextEncoder().encode(JSON.stringify(value))
    await riak.put(at, { value: bytes, contentType: 'application/json' })
    expect((await riak.get(at))!.siblings).toHaveLength(2)
    await blog.jobs.rebuild()
    expect((await riak.get(at))!.siblings).toHaveLength(1)
    expect(await blog.jobs.verify()).toEqual([])
  })

  test('rebuild resolves the siblings of a post', async () => {
    const { riak, blog } = await setUp(modules)
    const at = { type: 'posts', bucket: site, key: ids[3]! }
    const before = (await riak.get(at))!
    const post = await blog.posts.read(ids[3]!)
    await blog.posts.save(
      ids[3]!,
      { tags: ['odd', 'added'] },
      { ifMatch: [post!.revision], by: 'bob', mode: 'change' },
    )
    // The previous version, as a partitioned node would hand it off.
    const { value, indexes } = before.siblings[0]!
    await riak.put(at, { value, contentType: 'application/json', indexes })
    expect((await riak.get(at))!.siblings).toHaveLength(2)
    await blog.jobs.rebuild()
    expect((await riak.get(at))!.siblings).toHaveLength(1)
    expect((await blog.listings.tags()).map(({ tag }) => tag)).toEqual(['added', 'even', 'odd'])
    expect(await blog.jobs.verify()).toEqual([])
  })

  test('rebuild resolves a slug collision between two posts', async () => {
    const { riak, blog } = await setUp(modules)
    const otherServer = await blogOn(
      interceptRiak(riak, {
        beforePut: ({ type }) => {
          if (type === 'slugs') throw lost()
        },
      }),
    )
    const { post } = await otherServer.posts.create(
      { title: 'Post 3', status: 'published' },
      { by: 'bob' },
    )
    await otherServer.settle()
    // The slug could not be claimed, so the response uses the id-based slug.
    expect(post.slug).toBe(post.id.toLowerCase())
    await blog.jobs.rebuild()
    await blog.settle()
    expect((await blog.posts.read(post.id))!.slug).toBe('post-3-2')
    expect(await blog.posts.bySlug('post-3')).toMatchObject({ kind: 'post' })
    expect(await blog.jobs.verify()).toEqual([])
  })
})

describe('MapReduce on a stale replica', () => {
  test.each(['posts', 'comments', 'slugs'])(
    'missing %s cause no differences and no writes',
    async (type) => {
      const { riak, blog } = await setUp('registered')
      riak.faults.inject(
        { call: 'mapReduce', type, key: () => true, times: Infinity },
        { kind: 'not-found' },
      )
      const puts = riak.counts()['put']
      expect(await blog.jobs.verify()).toEqual([])
      expect(await blog.jobs.rebuild()).toEqual({ posts: 12, written: 0 })
      expect(riak.counts()['put']).toBe(puts)
    },
  )

  test('outdated rows cause no differences and no writes', async () => {
    const { riak } = await setUp('registered')
    let staleRows = 0
    const stale = interceptRiak(riak, {
      async mapReduce(next) {
        const rows = (await next()) as readonly JsonValue[][]
        return rows.flatMap((row) => {
          if (row[2] !== ids[5]) return [row]
          staleRows++
          // This replica missed a save that changed the tag and body.
          if (row[0] === 'tag/odd') return []
          return [row.length === 6 ? [...row.slice(0, 3), 1, 'f'.repeat(64), row[5]!] : row]
        })
      },
    })
    const blog = await blogOn(stale, { clock })
    const puts = riak.counts()['put']
    expect(await blog.jobs.verify()).toEqual([])
    expect(await blog.jobs.rebuild()).toEqual({ posts: 12, written: 0 })
    expect(staleRows).toBeGreaterThan(4)
    expect(riak.counts()['put']).toBe(puts)
    expect((await blog.listings.page({ kind: 'tag', tag: 'odd' }, { limit: 20 })).total).toBe(6)
  })
})
