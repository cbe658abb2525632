/**
 * Backend-independent tests of the moderation queue during concurrent edits and decisions, with two servers on one
 * store.
 */

import { setImmediate as afterTurn } from 'node:timers/promises'

import { beforeEach, describe, expect, test } from 'vitest'
import { comments as commentBucket } from '../../buckets/comments/bucket.ts'
import type { Blog, CommentStatus, PostView, QueuedComment } from '../../src/store/blog/blog.ts'
import { removeIndex } from '../support/remove-index.ts'
import { lost } from '../support/intercept-riak.ts'
import {
  useTwoServers,
  type TwoServers,
  type ClusterConnections,
  synchronisePuts,
} from '../support/two-servers.ts'

interface QueueFixture extends TwoServers {
  readonly post: PostView
}

export function defineQueueSuite(
  name: string,
  open: () => Promise<ClusterConnections>,
  sitePrefix = 'queue',
): void {
  describe(`the moderation queue (${name})`, () => {
    const getBaseFixture = useTwoServers(open, sitePrefix)
    let post: PostView
    beforeEach(async () => {
      const input = { title: 'Café talk', status: 'published' } as const
      post = (await getBaseFixture().one.posts.create(input, { by: 'ann' })).post
    })
    const getFixture = (): QueueFixture => ({ ...getBaseFixture(), post })

    defineListTests(getFixture)
    defineSpamCheckTests(getFixture)
    defineDecisionTests(getFixture)
    definePaginationTests(getFixture)
    defineRepairTests(getFixture)
  })
}

async function comment(
  blog: Blog,
  postId: string,
  body: string,
  verdict: 'approved' | 'pending' | 'spam' = 'pending',
  author = 'guest',
): Promise<string> {
  const created = await blog.comments.add(postId, { author, body }, { verdict, postIsKnown: true })
  const { id, createdAt } = created!.comment
  // Give the next comment a later timestamp, because ties are ordered by id.
  while (Date.now() <= Date.parse(createdAt)) await afterTurn()
  return id
}

async function listQueue(blog: Blog, status: CommentStatus, find = ''): Promise<QueuedComment[]> {
  const { comments } = await blog.comments.queue({ status, limit: 100, find })
  return [...comments]
}

/** Returns the statuses whose queues contain the comment. */
async function findQueues(blog: Blog, id: string): Promise<string[]> {
  const all = ['pending', 'spam', 'approved', 'deleted'] as const
  const found = await Promise.all(all.map((status) => listQueue(blog, status)))
  return all.filter((_, at) => found[at]!.some((each) => each.id === id))
}

function defineListTests(getFixture: () => QueueFixture): void {
  test('lists comments by status across posts, newest first, with their post and decision', async () => {
    const { one, two, post } = getFixture()
    const other = await one.posts.create({ title: 'Other', status: 'published' }, { by: 'ann' })
    const first = await comment(one, post.id, 'first')
    const second = await comment(one, other.post.id, 'second')
    const spam = await comment(one, post.id, 'pills', 'spam')
    const waiting = await listQueue(two, 'pending')
    expect(waiting.map(({ id, post }) => [id, post?.title])).toEqual([
      [second, 'Other'],
      [first, 'Café talk'],
    ])
    expect(waiting[0]).toMatchObject({
      post: { slug: 'other', kind: 'post', status: 'published' },
      decision: { status: 'pending', by: 'server', isOfThisText: true },
    })
    expect((await listQueue(two, 'spam')).map(({ id }) => id)).toEqual([spam])
    expect(await listQueue(two, 'approved')).toEqual([])
    expect(await two.comments.queueCount('pending')).toEqual({ count: 2, isMore: false })
    expect(await two.comments.queueCount('deleted')).toEqual({ count: 0, isMore: false })
  })

  test('search matches all words in the author, body or post title, ignoring case and accents', async () => {
    const { one, post } = getFixture()
    const zoe = await comment(one, post.id, 'About the ring', 'pending', 'Zoë')
    const bob = await comment(one, post.id, 'About the keys', 'pending', 'Bob')
    const found = async (find: string): Promise<string[]> =>
      (await listQueue(one, 'pending', find)).map(({ id }) => id).sort()
    expect(await found('zoe RING')).toEqual([zoe])
    expect(await found('zoe keys')).toEqual([])
    expect(await found('cafe about')).toEqual([zoe, bob].sort())
    expect(await found(zoe.toLowerCase())).toEqual([zoe])
    expect(await found('   ')).toEqual([zoe, bob].sort())
  })

  test('reports a corrupt comment and still lists the others', async () => {
    const { one, riak, site, post } = getFixture()
    const good = await comment(one, post.id, 'good')
    const bad = await comment(one, post.id, 'bad')
    const at = { type: 'comments', bucket: site, key: `${post.id}/${bad}` }
    const found = (await riak.get(at))!
    const { indexes } = found.siblings[0]!
    const broken = { value: new TextEncoder().encode('{'), contentType: 'text/plain', indexes }
    await riak.put(at, broken, { context: found.context })
    const page = await one.comments.queue({ status: 'pending', limit: 10 })
    expect(page.comments.map(({ id }) => id)).toEqual([good])
    expect(page.unread).toEqual([bad])
  })

  test.each(['x', 'spam/8636235200000000/01HZ0000000000000000000000', 'pending/7/x'])(
    'rejects the invalid cursor %s',
    async (cursor) => {
      const { one } = getFixture()
      await expect(
        one.comments.queue({ status: 'pending', limit: 10, cursor }),
      ).rejects.toMatchObject({ code: 'BLOG_BAD_REQUEST' })
    },
  )
}

function defineSpamCheckTests(getFixture: () => QueueFixture): void {
  test('includes the spam check result and supports search by IP address', async () => {
    const { one, two, post } = getFixture()
    const check = {
      atMs: 1_764_000_000_000,
      said: 'unknown' as const,
      reason: 'no answer in time',
      would: 'pending' as const,
      isLogOnly: false,
      traps: { honeypot: false, stamp: 'absent' as const },
      permalink: 'https://blog.example/posts/cafe-talk',
      visitor: { address: '203.0.113.77', userAgent: 'w3m', referrer: '' },
    }
    const input = { author: 'guest', body: 'hello' }
    const held = { verdict: 'pending' as const, check, postIsKnown: true }
    const created = await one.comments.add(post.id, input, held)
    await comment(one, post.id, 'another')
    const found = await listQueue(two, 'pending', '203.0.113.77')
    expect(found.map(({ id }) => id)).toEqual([created!.comment.id])
    expect(found[0]?.check).toEqual({
      atMs: 1_764_000_000_000,
      said: 'unknown',
      reason: 'no answer in time',
      would: 'pending',
      isLogOnly: false,
      traps: { honeypot: false, stamp: 'absent' },
      visitor: { address: '203.0.113.77', userAgent: 'w3m', referrer: '' },
      isOfThisText: true,
    })
    await one.comments.edit(created!.comment.id, { body: 'other words' })
    expect((await listQueue(two, 'pending', '203.0.113.77'))[0]?.check?.isOfThisText).toBe(false)
  })
}

function defineDecisionTests(getFixture: () => QueueFixture): void {
  test('shows a decision and its moderator on the other server immediately', async () => {
    const { one, two, post } = getFixture()
    const id = await comment(one, post.id, 'hello')
    await one.comments.moderate(id, 'approved', 'ann')
    expect(await findQueues(two, id)).toEqual(['approved'])
    const [entry] = await listQueue(two, 'approved')
    expect(entry?.decision).toMatchObject({ status: 'approved', by: 'ann', isOfThisText: true })
    await two.comments.moderate(id, 'deleted', 'bob')
    expect(await findQueues(one, id)).toEqual(['deleted'])
  })

  test('lists a comment under one status on both servers after concurrent decisions', async () => {
    const { one, two, post } = getFixture()
    const id = await comment(one, post.id, 'hello')
    synchronisePuts(getFixture(), 'comments')
    await Promise.all([
      one.comments.moderate(id, 'approved', 'ann'),
      two.comments.moderate(id, 'spam', 'bob'),
    ])
    const [left, right] = [await findQueues(one, id), await findQueues(two, id)]
    expect(left).toEqual(right)
    expect(left).toHaveLength(1)
    expect(left).toEqual([(await one.comments.read(id))!.status])
  })

  test('returns an approved comment to pending when it is edited', async () => {
    const { one, two, post } = getFixture()
    const id = await comment(one, post.id, 'harmless')
    await one.comments.moderate(id, 'approved', 'ann')
    await two.comments.edit(id, { body: 'buy pills' })
    expect(await findQueues(one, id)).toEqual(['pending'])
    const [entry] = await listQueue(one, 'pending')
    expect(entry).toMatchObject({ body: 'buy pills', decision: { isOfThisText: false } })
  })

  test('ignores a decision if the comment was edited since the moderator saw it', async () => {
    const { one, two, post } = getFixture()
    const id = await comment(one, post.id, 'harmless')
    const [seen] = await listQueue(one, 'pending')
    await two.comments.edit(id, { body: 'buy pills' })
    const pick = { id, seen: seen!.seen }
    expect(await one.comments.moderateMany([pick], 'approved', 'ann')).toEqual([
      { id, outcome: 'changed' },
    ])
    expect(await findQueues(two, id)).toEqual(['pending'])
    const [again] = await listQueue(one, 'pending')
    const fresh = { id, seen: again!.seen }
    expect(await one.comments.moderateMany([fresh], 'approved', 'ann')).toEqual([
      { id, outcome: 'done' },
    ])
  })

  test('ignores a decision from a stale page if another moderator has already decided', async () => {
    const { one, two, post } = getFixture()
    const id = await comment(one, post.id, 'hello')
    await one.comments.moderate(id, 'approved', 'ann')
    const stale = { id, was: 'pending' as const }
    expect(await two.comments.moderateMany([stale], 'spam', 'bob')).toEqual([
      { id, outcome: 'changed' },
    ])
    expect(await findQueues(two, id)).toEqual(['approved'])
    // Repeating the existing decision counts as success.
    expect(await two.comments.moderateMany([stale], 'approved', 'bob')).toEqual([
      { id, outcome: 'done' },
    ])
    const [entry] = await listQueue(two, 'approved')
    expect(entry?.decision.by).toBe('ann')
  })

  test('reports an outcome per comment in a bulk action and allows a retry', async () => {
    const { one, hooks, post } = getFixture()
    const ids = [
      await comment(one, post.id, 'a'),
      await comment(one, post.id, 'b'),
      await comment(one, post.id, 'c'),
    ]
    const picks = [...ids, '01HZ0000000000000000000000'].map((id) => ({ id }))
    hooks.beforePut = (at) => {
      if (at.key.endsWith(ids[1]!)) throw lost()
    }
    const first = await one.comments.moderateMany(picks, 'approved', 'ann')
    expect(first.map(({ outcome }) => outcome)).toEqual(['done', 'failed', 'done', 'gone'])
    expect((await listQueue(one, 'pending')).map(({ id }) => id)).toEqual([ids[1]])
    hooks.beforePut = undefined
    const again = await one.comments.moderateMany(picks, 'approved', 'ann')
    expect(again.map(({ outcome }) => outcome)).toEqual(['done', 'done', 'done', 'gone'])
    expect(await listQueue(one, 'pending')).toEqual([])
    expect((await one.comments.ofPost(post.id, { limit: 10 })).total).toBe(3)
  })

  test('does not write again for a repeated decision', async () => {
    const { one, riak, site, post } = getFixture()
    const id = await comment(one, post.id, 'a')
    await one.comments.moderateMany([{ id }], 'approved', 'ann')
    const at = { type: 'comments', bucket: site, key: `${post.id}/${id}` }
    const stored = (await riak.get(at))!.siblings[0]!.vtag
    await one.comments.moderateMany([{ id }], 'approved', 'ann')
    expect((await riak.get(at))!.siblings[0]!.vtag).toBe(stored)
  })
}

function definePaginationTests(getFixture: () => QueueFixture): void {
  test('paginates 500 comments without duplicates or gaps during concurrent moderation', async () => {
    const { one, two, post } = getFixture()
    const ids: string[] = []
    for (let n = 0; n < 500; n += 50) {
      const created = Array.from({ length: 50 }, (_, i) =>
        comment(one, post.id, `comment ${n + i}`),
      )
      ids.push(...(await Promise.all(created)))
    }
    expect(await two.comments.queueCount('pending')).toEqual({ count: 500, isMore: false })
    const decided = new Set<string>()
    const seenIds: string[] = []
    let cursor: string | undefined
    do {
      const page = await two.comments.queue({
        status: 'pending',
        limit: 50,
        ...(cursor === undefined ? {} : { cursor }),
      })
      seenIds.push(...page.comments.map(({ id }) => id))
      cursor = page.next ?? undefined
      // Moderate comments both before and after the cursor.
      const picks = ids.filter((id, n) => n % 3 === 0 && !decided.has(id)).slice(0, 20)
      for (const id of picks) decided.add(id)
      await one.comments.moderateMany(
        picks.map((id) => ({ id })),
        'approved',
        'ann',
      )
    } while (cursor !== undefined)
    expect(new Set(seenIds).size).toBe(seenIds.length)
    const missed = ids.filter((id) => !decided.has(id) && !seenIds.includes(id))
    expect(missed).toEqual([])
    expect(await listQueue(one, 'approved')).toHaveLength(100)
    expect((await two.comments.queue({ status: 'approved', limit: 100 })).next).not.toBeNull()
  }, 160_000)
}

/** Removes the queue index entry, to simulate a comment written by an older version. */
function removeQueueIndex({ riak, site }: TwoServers, postId: string, id: string): Promise<void> {
  return removeIndex(riak, { type: 'comments', bucket: site, key: `${postId}/${id}` }, 'queue_bin')
}

function defineRepairTests(getFixture: () => QueueFixture): void {
  test('verify reports a comment without a queue index entry, and rebuild adds it', async () => {
    const { one, two, site, post } = getFixture()
    const old = await comment(one, post.id, 'old')
    const fresh = await comment(one, post.id, 'fresh')
    await one.settle()
    await removeQueueIndex(getFixture(), post.id, old)
    expect((await listQueue(two, 'pending')).map(({ id }) => id)).toEqual([fresh])
    expect(await two.jobs.verify()).toEqual([
      expect.objectContaining({
        kind: 'missing',
        object: `comments/${site}/${post.id}/${old}`,
        id: old,
      }),
    ])
    expect((await two.jobs.rebuild()).written).toBe(1)
    expect((await listQueue(two, 'pending')).map(({ id }) => id)).toEqual([fresh, old])
    expect(await two.jobs.verify()).toEqual([])
    expect((await two.jobs.rebuild()).written).toBe(0)
  })

  test('the sweeper indexes a comment written by an older version', async () => {
    const { one, two, post } = getFixture()
    const id = await comment(one, post.id, 'old')
    await one.settle()
    await removeQueueIndex(getFixture(), post.id, id)
    await two.sweeper.sweepOnce(0)
    expect(await findQueues(two, id)).toEqual(['pending'])
  })

  test('the sweeper indexes siblings that merge to pending although neither is pending', async () => {
    const { one, two, riak, site, post } = getFixture()
    const id = await comment(one, post.id, 'first text')
    const at = { type: 'comments', bucket: site, key: `${post.id}/${id}` }
    const before = (await riak.get(at))!
    // One side edits and approves the comment. The other later marks the original body as spam.
    await one.comments.edit(id, { body: 'second text' })
    await one.comments.moderate(id, 'approved', 'ann')
    const parsed = commentBucket.parse(before.siblings[0]!.value)
    if (parsed.kind !== 'value') throw new Error(parsed.reason)
    const moderation = {
      ...parsed.value.moderation,
      status: 'spam' as const,
      by: 'bob',
      clock: parsed.value.moderation.clock + 86_400_000,
    }
    const concurrent = { ...parsed.value, moderation }
    await riak.put(
      at,
      {
        value: commentBucket.encode(concurrent),
        contentType: 'application/json',
        indexes: commentBucket.indexes(concurrent),
      },
      { context: before.context },
    )
    expect((await riak.get(at))!.siblings).toHaveLength(2)
    expect(await findQueues(two, id)).toEqual([])
    await two.sweeper.sweepOnce(0)
    expect(await findQueues(two, id)).toEqual(['pending'])
  })
}
