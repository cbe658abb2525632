import { describe, expect, test } from 'vitest'

import type { Clock } from '../../../src/common/ports.ts'
import { lookbackMs } from '../../../src/store/follower/subscription.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { barrier, interceptRiak, lost } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { realClock } from '../../support/real-clock.ts'

const minuteMs = 60_000
const by = { by: 'ann' }

/** A clock with real timers and a skewed wall time. */
function skewedClock(ms: number): Clock {
  const clock = realClock()
  return { ...clock, nowMs: () => clock.nowMs() + ms }
}

/** A server that crashes before writing any derived object. */
function crashingServer(riak: MemoryRiakKv, clock: Clock): Promise<Blog> {
  const crashing = interceptRiak(riak, {
    beforePut: ({ type }) => {
      if (['slugs', 'indexes', 'threads'].includes(type)) throw lost()
    },
  })
  return blogOn(crashing, { clock })
}

const listed = async (blog: Blog): Promise<readonly string[]> =>
  (await blog.listings.page({ kind: 'all' }, { limit: 9 })).entries.map(({ title }) => title)

describe('with ten minutes of clock skew', () => {
  test('an edit supersedes a base revision written by the fast server', async () => {
    const riak = memoryRiak()
    const ahead = await blogOn(riak, { clock: skewedClock(10 * minuteMs) })
    const accurate = await blogOn(riak)
    const { post } = await ahead.posts.create({ title: 'A', body: 'ahead' }, by)
    const options = { ...by, ifMatch: [post.revision], mode: 'change' } as const
    const saved = await accurate.posts.save(post.id, { body: 'after' }, options)
    expect(saved?.merge).toBe('none')
    expect((await ahead.posts.read(post.id))?.body).toBe('after')
    expect((await accurate.posts.read(post.id))?.body).toBe('after')
  })

  test('a post published by the fast server is listed elsewhere once its date is reached', async () => {
    const riak = memoryRiak()
    const ahead = await blogOn(riak, { clock: skewedClock(10 * minuteMs) })
    await ahead.posts.create({ title: 'Now', status: 'published' }, by)
    await ahead.settle()
    expect(await listed(ahead)).toEqual(['Now'])
    expect(await listed(await blogOn(riak))).toEqual([])
    expect(await listed(await blogOn(riak, { clock: skewedClock(10 * minuteMs + 1_000) }))).toEqual(
      ['Now'],
    )
  })

  test('a post published by the fast server is immediately readable and open for comments elsewhere', async () => {
    const riak = memoryRiak()
    const ahead = await blogOn(riak, { clock: skewedClock(10 * minuteMs) })
    const accurate = await blogOn(riak)
    const draft = await ahead.posts.create({ title: 'Now' }, by)
    const { id } = draft.post
    const change = { ...by, ifMatch: '*', mode: 'change' } as const
    await ahead.posts.save(id, { status: 'published' }, change)
    await ahead.settle()
    expect((await accurate.posts.bySlug('now')).kind).toBe('post')
    const comment = { author: 'bo', body: 'first' }
    expect(await accurate.comments.add(id, comment, { verdict: 'approved' })).toBeDefined()

    await accurate.posts.save(id, { body: 'With more to read.' }, change)
    expect((await accurate.posts.bySlug('now')).kind).toBe('post')
    await accurate.posts.save(id, { status: 'draft' }, change)
    expect((await accurate.posts.bySlug('now')).kind).toBe('hidden')
  })

  test('a comment on a post published by the fast server still triggers notifications', async () => {
    const riak = memoryRiak()
    const ahead = await blogOn(riak, { clock: skewedClock(10 * minuteMs) })
    const accurate = await blogOn(riak)
    const { id } = (await ahead.posts.create({ title: 'Now' }, by)).post
    await ahead.posts.save(id, { status: 'published' }, { ...by, ifMatch: '*', mode: 'change' })
    const comment = { author: 'bo', email: 'bo@example.org', body: 'first' }
    await accurate.comments.add(id, comment, { verdict: 'approved', wantsAnswers: true })
    const [key = ''] = await accurate.replyNotifications.due()
    expect(await accurate.replyNotifications.read(key)).toMatchObject({ postTitle: 'Now', comment })
  })

  test('a scheduled post stays hidden after the fast server saves it', async () => {
    const riak = memoryRiak()
    const ahead = await blogOn(riak, { clock: skewedClock(10 * minuteMs) })
    const accurate = await blogOn(riak)
    const inFiveMinutes = new Date(Date.now() + 5 * minuteMs).toISOString()
    const soon = { title: 'Soon', status: 'published', publishedAt: inFiveMinutes } as const
    const { post } = await accurate.posts.create(soon, by)
    const change = { ...by, ifMatch: '*', mode: 'change' } as const
    for (const blog of [accurate, ahead, accurate]) {
      await blog.posts.save(post.id, { body: `${Math.random()}` }, change)
      expect((await accurate.posts.bySlug('soon')).kind).toBe('hidden')
    }
  })

  test.each([
    ['ahead', 10 * minuteMs],
    ['behind', -10 * minuteMs],
  ])(
    'the sweeper completes an interrupted write from a server whose clock is %s',
    async (_, ms) => {
      const riak = memoryRiak()
      const crashed = await crashingServer(riak, skewedClock(ms))
      const publishedAt = '2020-01-01T00:00:00Z'
      await crashed.posts.create({ title: 'Left', status: 'published', publishedAt }, by)
      await crashed.settle()
      const accurate = await blogOn(riak)
      expect(await listed(accurate)).toEqual([])
      const swept = await accurate.sweeper.sweepOnce(Date.now() - lookbackMs)
      expect(swept.healed).toBe(1)
      await accurate.settle()
      expect(await listed(accurate)).toEqual(['Left'])
      expect(await accurate.jobs.verify()).toEqual([])
    },
  )

  test('comments from all servers appear in the thread and pass verification', async () => {
    const riak = memoryRiak()
    const servers = await Promise.all(
      [10, 0, -10].map((n) => blogOn(riak, { clock: skewedClock(n * minuteMs) })),
    )
    const publishedAt = '2020-01-01T00:00:00Z'
    const { post } = await servers[0]!.posts.create(
      { title: 'Talk', status: 'published', publishedAt },
      by,
    )
    for (const [at, blog] of servers.entries()) {
      await blog.comments.add(post.id, { author: `a${at}`, body: 'hi' }, { verdict: 'approved' })
    }
    for (const blog of servers) await blog.settle()
    const thread = await servers[1]!.comments.ofPost(post.id, { limit: 9 })
    expect(thread.comments.map(({ author }) => author)).toEqual(['a2', 'a1', 'a0'])
    expect(await servers[2]!.jobs.verify()).toEqual([])
  })

  test('a revision written concurrently by two servers is listed correctly, as is the next edit', async () => {
    const riak = memoryRiak()
    const bothHaveRead = barrier(2)
    const beforePut = ({ type }: { readonly type: string }): Promise<void> | undefined =>
      type === 'posts' ? bothHaveRead() : undefined
    const [ahead, accurate] = await Promise.all(
      [skewedClock(10 * minuteMs), skewedClock(0)].map((clock) =>
        blogOn(interceptRiak(riak, { beforePut }), { clock }),
      ),
    )
    const id = '01HZ0000000000000000000001'
    const post = {
      title: 'Once',
      status: 'published',
      publishedAt: '2020-01-01T00:00:00Z',
    } as const
    const created = await Promise.all(
      [ahead!, accurate!].map((blog) => blog.posts.create(post, { ...by, id })),
    )
    expect(new Set(created.map(({ post }) => post.revision)).size).toBe(1)
    for (const blog of [ahead!, accurate!]) await blog.settle()
    expect(await accurate!.jobs.verify()).toEqual([])

    await accurate!.posts.save(id, { title: 'Twice' }, { ...by, ifMatch: '*', mode: 'change' })
    await accurate!.settle()
    expect(await listed(accurate!)).toEqual(['Twice'])
    expect(await accurate!.jobs.verify()).toEqual([])
    const { written } = await ahead!.jobs.rebuild()
    expect(written).toBe(0)
  })
})
