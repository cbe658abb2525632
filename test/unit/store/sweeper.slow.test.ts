import { afterEach, describe, expect, test } from 'vitest'
import type { CausalContext } from '../../../src/riak/riak-kv.ts'
import { systemActors } from '../../../src/common/blog/reserved-names.ts'
import { limits } from '../../../src/common/limits.ts'
import type { Location } from '../../../src/common/cluster/location.ts'
import { overrideLimits } from '../../support/limits.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { corruptObject } from '../../support/corrupt-object.ts'
import { removeIndex } from '../../support/remove-index.ts'
import { interceptRiak, lost } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'
import { realClock } from '../../support/real-clock.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'

const stops: (() => Promise<void>)[] = []
afterEach(async () => {
  for (const stop of stops.splice(0)) await stop()
})

/** Lets every promise that is ready run, a few times over. */
async function turns(count = 200): Promise<void> {
  for (let turn = 0; turn < count; turn++) await new Promise((next) => setImmediate(next))
}

async function advance(clock: FakeClock, ms: number): Promise<void> {
  for (let at = 0; at < ms; at += 1_000) {
    clock.advance(1_000)
    await turns(4)
  }
  await turns()
}

interface Fixture {
  readonly clock: FakeClock
  readonly riak: MemoryRiakKv
  /** A server that crashes before writing any derived object. */
  readonly dying: Blog
  readonly open: () => Promise<Blog>
}

function setUp(): Promise<Fixture> {
  const clock = fakeClock()
  const riak = memoryRiak(clock)
  const crashing = interceptRiak(riak, {
    beforePut: ({ type }) => {
      if (['slugs', 'indexes', 'threads'].includes(type)) throw lost()
    },
  })
  const open = async (): Promise<Blog> => {
    const blog = await blogOn(riak, { clock })
    stops.push(async () => {
      blog.sweeper.stop().catch(() => undefined)
      await advance(clock, 5_000)
    })
    return blog
  }
  return blogOn(crashing, { clock }).then((dying) => ({ clock, riak, dying, open }))
}

async function writeAndCrash({ dying }: Fixture): Promise<string> {
  const { post } = await dying.posts.create(
    { title: 'Left behind', status: 'published', tags: ['x'] },
    { by: 'ann' },
  )
  await dying.comments.add(post.id, { author: 'a', body: 'b' }, { verdict: 'approved' })
  return post.id
}

async function isFullyDerived(blog: Blog, id: string): Promise<boolean> {
  const tags = await blog.listings.tags()
  const thread = await blog.comments.ofPost(id, { limit: 5 })
  const result = await blog.posts.bySlug('left-behind')
  return tags.length === 1 && thread.total === 1 && result.kind === 'post'
}

interface StoredListing {
  readonly segments: readonly { readonly id: string }[]
  readonly entries: readonly unknown[]
}

describe('the sweeper', () => {
  test('completes the writes of a crashed process within a minute of startup', async () => {
    const fixture = await setUp()
    const id = await writeAndCrash(fixture)
    const blog = await fixture.open()
    expect(await isFullyDerived(blog, id)).toBe(false)
    blog.sweeper.start()
    await advance(fixture.clock, 60_000)
    expect(await isFullyDerived(blog, id)).toBe(true)
  })

  test('does not read the threads of an erased post', async () => {
    const fixture = await setUp()
    const id = await writeAndCrash(fixture)
    const erased = (await fixture.open()).erasures.erase({ kind: 'post', id }, 'ann')
    await advance(fixture.clock, 5_000)
    await erased
    const read: string[] = []
    const riak = interceptRiak(fixture.riak, { beforeGet: ({ type }) => void read.push(type) })
    const { sweeper } = await blogOn(riak, { clock: fixture.clock })
    const swept = sweeper.sweepOnce(0)
    await advance(fixture.clock, 5_000)
    await swept
    expect(read).toContain('comments')
    expect(read).not.toContain('threads')
  })

  test('resumes from the watermark after long downtime', async () => {
    const fixture = await setUp()
    const before = await fixture.open()
    before.sweeper.start()
    await before.posts.create({ title: 'Earlier', status: 'published' }, { by: 'ann' })
    await advance(fixture.clock, 120_000)
    const id = await writeAndCrash(fixture)
    await before.sweeper.stop()
    await advance(fixture.clock, 1_000)
    fixture.clock.advance(30 * 86_400_000)
    const blog = await fixture.open()
    blog.sweeper.start()
    await advance(fixture.clock, 60_000)
    expect(await isFullyDerived(blog, id)).toBe(true)
  })

  test('stops immediately during a slow index query', async () => {
    const fixture = await setUp()
    await writeAndCrash(fixture)
    const queries: string[] = []
    const slow = interceptRiak(fixture.riak, {
      beforeQuery: async (field) => {
        if (field === '$bucket') return
        queries.push(field)
        await new Promise(() => undefined)
      },
    })
    const { sweeper } = await blogOn(slow, { clock: fixture.clock })
    sweeper.start()
    await advance(fixture.clock, 5_000)
    expect(queries).toEqual(['erasure_bin', 'changed_int', 'changed_int'])
    const stopped = sweeper.stop().then(() => 'stopped')
    await turns()
    expect(await Promise.race([stopped, Promise.resolve('still waits')])).toBe('stopped')
  })

  test('stops after the current batch', async () => {
    overrideLimits({ sweepBatch: 8 })
    const fixture = await setUp()
    const count = 3 * limits.sweepBatch
    for (let n = 0; n < count; n++) {
      await fixture.dying.posts.create({ title: `Post ${n}`, status: 'published' }, { by: 'ann' })
    }
    const read = new Set<string>()
    let stopped: Promise<void> | undefined
    const riak = interceptRiak(fixture.riak, {
      beforeGet: ({ type, key }) => {
        if (type !== 'posts') return
        read.add(key)
        stopped ??= sweeper.stop()
      },
    })
    const { sweeper } = await blogOn(riak, { clock: fixture.clock })
    const swept = sweeper.sweepOnce(0)
    await advance(fixture.clock, 30_000)
    await Promise.all([swept, stopped])
    expect(read.size).toBe(limits.sweepBatch)
  })

  test.each([
    ['no posts after an exclusive import into an empty store', true, false, 0],
    ['all imported posts after a non-exclusive import', false, false, 20],
    ['all posts after an exclusive import that followed a crash', true, true, 21],
  ])('at startup rechecks %s', async (_, isAlone, hasCrashed, expectedReads) => {
    const fixture = await setUp()
    if (hasCrashed) await writeAndCrash(fixture)
    const importer = await blogOn(fixture.riak, { clock: fixture.clock, isAlone })
    await importer.importRuns.begin()
    for (let n = 0; n < 20; n++) {
      const options = { by: 'import', isOneOfMany: true }
      await importer.posts.create({ title: `Post ${n}`, status: 'published' }, options)
    }
    // A save's clock is slightly ahead of the wall time.
    fixture.clock.advance(5)
    await importer.importRuns.end()
    fixture.clock.advance(60_000)
    const read = new Set<string>()
    const server = await blogOn(
      interceptRiak(fixture.riak, {
        beforeGet: ({ type, key }) => {
          if (type === 'posts') read.add(key)
        },
      }),
      { clock: fixture.clock },
    )
    server.sweeper.start()
    await advance(fixture.clock, 10_000)
    expect(read.size).toBe(expectedReads)
    const { total } = await server.listings.page({ kind: 'all' }, { limit: 1 })
    expect(total).toBe(hasCrashed ? 21 : 20)
    server.sweeper.stop().catch(() => undefined)
    await advance(fixture.clock, 5_000)
  })

  test('backfills the admin post list index at startup', async () => {
    const { riak, clock, open } = await setUp()
    const before = await open()
    const { post } = await before.posts.create({ title: 'Old' }, { by: 'ann' })
    await removeIndex(riak, { type: 'posts', bucket: 'blog', key: post.id }, 'desk_bin')
    clock.advance(30 * 86_400_000)
    const blog = await open()
    expect((await blog.adminPosts.page({ statusFilter: 'draft', limit: 5 })).posts).toEqual([])
    blog.sweeper.start()
    await advance(clock, 10_000)
    expect((await blog.adminPosts.page({ statusFilter: 'draft', limit: 5 })).posts).toHaveLength(1)
  })

  test('completes the writes of another, crashed server within two minutes', async () => {
    const fixture = await setUp()
    const blog = await fixture.open()
    blog.sweeper.start()
    await advance(fixture.clock, 30_000)
    const id = await writeAndCrash(fixture)
    await advance(fixture.clock, 120_000)
    expect(await isFullyDerived(blog, id)).toBe(true)
  })

  test('runs while a node is down, even without a tag catalog', async () => {
    const fixture = await setUp()
    const id = await writeAndCrash(fixture)
    const blog = await blogOn(fixture.riak, { clock: fixture.clock, isSingleNode: false })
    fixture.riak.setHealth(1, 2)
    blog.sweeper.start()
    await advance(fixture.clock, 60_000)
    await blog.sweeper.stop()
    expect(await isFullyDerived(blog, id)).toBe(true)
  })

  test('writes nothing and reads little on an idle store', async () => {
    const fixture = await setUp()
    const blog = await fixture.open()
    for (let n = 0; n < 20; n++) {
      await blog.posts.create({ title: `Post ${n}`, status: 'published' }, { by: 'ann' })
    }
    blog.sweeper.start()
    await advance(fixture.clock, 180_000)
    const before = fixture.riak.counts()
    await advance(fixture.clock, 600_000)
    const after = fixture.riak.counts()
    expect(after['put']).toBe(before['put'])
    // About ten sweeps of two index queries each, without rereading derived sources.
    expect(after['get']! - before['get']!).toBeLessThan(20)
    expect(after['queryIndex']! - before['queryIndex']!).toBeGreaterThan(10)
  })

  test('finds nothing to repair in a segmented listing with a leftover duplicate entry', async () => {
    overrideLimits({ segmentBytesMax: 8_192 })
    const riak = memoryRiak()
    const first = await blogOn(riak)
    const long = 'A summary that fills a segment soon. '.repeat(20)
    await Promise.all(
      Array.from({ length: 40 }, (_, n) =>
        first.posts.create(
          { title: `Post ${n}`, summary: long, tags: ['many'], status: 'published' },
          { by: 'ann' },
        ),
      ),
    )
    await first.settle()
    const at = (key: string): Location => ({ type: 'indexes', bucket: 'blog', key })
    const stored = async (key: string): Promise<StoredListing & { context: CausalContext }> => {
      const found = (await riak.get(at(key)))!
      const text = new TextDecoder().decode(found.siblings[0]!.value)
      return { ...(JSON.parse(text) as StoredListing), context: found.context }
    }
    const { segments } = await stored('tag/many')
    expect(segments.length).toBeGreaterThan(2)
    // Simulate an interrupted split, which leaves a duplicate entry in the neighbouring segment.
    const keys = segments.slice(0, 2).map(({ id }) => `tag/many/S-${id}`)
    const older = await stored(keys[0]!)
    const { context, ...younger } = await stored(keys[1]!)
    const value = { ...younger, entries: [older.entries.at(-1), ...younger.entries] }
    await riak.put(
      at(keys[1]!),
      { value: new TextEncoder().encode(JSON.stringify(value)), contentType: 'application/json' },
      { context },
    )

    const second = await blogOn(riak)
    const before = riak.counts()['put']
    const swept = await second.sweeper.sweepOnce(0)
    expect(swept).toEqual({ seen: 40, healed: 0 })
    await second.settle()
    // Only the sweep watermark may be written.
    expect(riak.counts()['put']! - before!).toBeLessThanOrEqual(1)
  })

  test('counts only the posts that it repaired, not all that share their listings', async () => {
    const riak = memoryRiak()
    const [blog, batching, server] = [await blogOn(riak), await blogOn(riak), await blogOn(riak)]
    const post = { status: 'published', tags: ['x'] } as const
    for (const title of ['A', 'B', 'C']) await blog.posts.create({ ...post, title }, { by: 'ann' })
    await batching.posts.create({ ...post, title: 'Unlisted' }, { by: 'ann', isOneOfMany: true })
    await blog.settle()
    expect(await server.sweeper.sweepOnce(0)).toEqual({ seen: 4, healed: 1 })
  })

  test.each([
    { ageMs: 0, healed: 0 },
    { ageMs: limits.sweepOverlapMs + 1_000, healed: 1 },
  ])(
    'lists a post that an import stored $ageMs ms ago, and counts $healed repairs',
    async ({ ageMs, healed }) => {
      const { clock, open } = await setUp()
      const [importing, server] = [await open(), await open()]
      await importing.posts.create(
        { title: 'Imported', status: 'published', tags: ['x'] },
        { by: systemActors.importer, isOneOfMany: true },
      )
      clock.advance(ageMs)
      const swept = server.sweeper.sweepOnce(0)
      await advance(clock, 5_000)
      expect(await swept).toEqual({ seen: 1, healed })
      expect(await server.listings.tags()).toMatchObject([{ tag: 'x', count: 1 }])
    },
  )

  test('merges siblings after a partition heals and updates derived objects', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    const { post } = await blog.posts.create(
      { title: 'Two sides', body: 'a\n\nb\n', status: 'published', tags: ['base'] },
      { by: 'ann' },
    )
    // The other side of a partition: it wrote without having seen this side's last save.
    const at = { type: 'posts', bucket: 'blog', key: post.id }
    const otherSide = memoryRiak(realClock(), 2)
    const other = await blogOn(otherSide)
    await riak.replicateTo(otherSide, ({ type }) => type === 'posts')
    await other.posts.save(
      post.id,
      { body: 'a\n\nb2\n', tags: ['base', 'other'] },
      { ifMatch: [post.revision], by: 'bob', mode: 'change' },
    )
    await blog.posts.save(
      post.id,
      { body: 'a1\n\nb\n' },
      { ifMatch: [post.revision], by: 'ann', mode: 'change' },
    )
    await otherSide.replicateTo(riak, ({ type }) => type === 'revisions' || type === 'posts')
    expect((await riak.get(at))?.siblings).toHaveLength(2)
    expect((await blog.sweeper.sweepOnce(0)).healed).toBe(1)
    expect((await riak.get(at))?.siblings).toHaveLength(1)
    expect((await blog.posts.read(post.id))?.body).toBe('a1\n\nb2\n')
    expect((await blog.listings.tags()).map(({ tag }) => tag)).toEqual(['base', 'other'])
    expect(await blog.sweeper.sweepOnce(0)).toEqual({ seen: 1, healed: 0 })
    await other.stop()
    await blog.stop()
  })

  test('notifies search of an older edit that another server merged after recovery', async () => {
    const clock = fakeClock()
    const riak = memoryRiak(clock)
    const here = await blogOn(riak, { clock, isSingleNode: false })
    const input = { title: 'Old', status: 'published', tags: ['sea'] } as const
    const { post } = await here.posts.create(input, { by: 'ann' })
    await advance(clock, 5_000)
    let handOver = (): void => undefined
    const handoff = new Promise<void>((resolve) => (handOver = resolve))
    const there = await blogOn(interceptRiak(riak, { beforePut: () => handoff }), { clock })
    const save = { ifMatch: [post.revision], by: 'ann', mode: 'change' } as const
    riak.setHealth(1, 2)
    const older = there.posts.save(post.id, { body: 'From there.' }, save)
    await advance(clock, 1_000)
    await here.posts.save(post.id, { title: 'From here' }, save)
    await advance(clock, 1_000)
    // The change watcher reports each save twice.
    await here.changes.poll()
    await advance(clock, 5_000)
    await here.changes.poll()
    const updates: string[] = []
    here.events.on('seen', ({ update }) =>
      updates.push(`${update.post.title}: ${update.post.body}`),
    )
    here.sweeper.start()
    await advance(clock, 120_000)
    expect(updates).toEqual([])

    riak.setHealth(2, 2)
    handOver()
    await older
    await there.sweeper.sweepOnce(0)
    await advance(clock, 90_000)
    await here.sweeper.stop()
    expect(updates.at(-1)).toBe('From here: From there.')
  })

  test.each(['repaired', 'deleted'])('lists an unreadable post until it is %s', async (remedy) => {
    const fixture = await setUp()
    const { riak, clock } = fixture
    const id = await writeAndCrash(fixture)
    const repair = await corruptObject(riak, 'posts', id)
    const blog = await fixture.open()
    const failedItems = blog.jobRunner.failedItems('repair-changes')
    blog.sweeper.start()
    await advance(clock, 60_000)
    expect(failedItems.list().map(({ key }) => key)).toContain(`posts/${id}`)

    const at = { type: 'posts', bucket: 'blog', key: id }
    await (remedy === 'repaired' ? repair() : riak.delete(at))
    await advance(clock, 180_000)
    expect(failedItems.list()).toEqual([])
    expect(await riak.get({ type: 'indexes', bucket: 'blog', key: 'sweep/mark' })).toBeDefined()
  })

  test('continues past an unreadable source without advancing the watermark', async () => {
    const fixture = await setUp()
    const id = await writeAndCrash(fixture)
    const log = recordingLog()
    const at = { type: 'posts', bucket: 'blog', key: '01HZ0000000000000000000000' }
    const indexes = [{ field: 'changed_int', value: String(fixture.clock.nowMs()) }]
    const value = new TextEncoder().encode('garbage')
    await fixture.riak.put(at, { value, contentType: 'application/json', indexes })
    const blog = await blogOn(fixture.riak, { clock: fixture.clock, log })
    blog.sweeper.start()
    await advance(fixture.clock, 60_000)
    expect(await isFullyDerived(blog, id)).toBe(true)
    expect(log.lines.map(({ event }) => event)).toContain('failed to rederive a post or comment')
    const stopping = blog.sweeper.stop()
    await advance(fixture.clock, 2_000)
    await stopping
    const mark = { type: 'indexes', bucket: 'blog', key: 'sweep/mark' }
    expect(await fixture.riak.get(mark)).toBeUndefined()
  })
})
