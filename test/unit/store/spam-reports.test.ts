import { describe, expect, test } from 'vitest'

import { OperationError } from '../../../src/common/errors.ts'
import {
  spamReportPauseMsMin,
  spamReportPauseMsMax,
} from '../../../src/store/comments/spam-reports.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import { uncheckedRecord } from '../../support/spam-checks.ts'

interface Fixture {
  readonly clock: FakeClock
  readonly riak: MemoryRiakKv
  readonly blog: Blog
  readonly postId: string
}

async function setUp(): Promise<Fixture> {
  const clock = fakeClock()
  const riak = memoryRiak(clock)
  const blog = await blogOn(riak, { clock })
  const { post } = await blog.posts.create({ title: 'Talk', status: 'published' }, { by: 'ann' })
  return { clock, riak, blog, postId: post.id }
}

async function addHeld({ blog, clock, postId }: Fixture, body = 'hello'): Promise<string> {
  const added = await blog.comments.add(
    postId,
    { author: 'guest', email: 'g@example.org', body },
    { verdict: 'pending', check: uncheckedRecord(clock.nowMs()) },
  )
  return added!.comment.id
}

const spamCount = async (blog: Blog): Promise<number | undefined> => {
  await blog.settle()
  return (await blog.spamReport())?.killed
}

describe('Akismet reports', () => {
  test('are queued with the decision and contain the data that Akismet needs', async () => {
    const fixture = await setUp()
    const id = await addHeld(fixture)
    expect(await fixture.blog.reports.waiting()).toEqual({ due: [], count: 0, isMore: false })
    let notifications = 0
    fixture.blog.reports.onDue(() => notifications++)
    await fixture.blog.comments.moderate(id, 'spam', 'mo')
    expect(notifications).toBe(1)
    const { due } = await fixture.blog.reports.waiting()
    expect(due).toEqual([`${fixture.postId}/${id}`])
    expect(await fixture.blog.reports.claim(due[0]!)).toMatchObject({
      want: 'spam',
      comment: { author: 'guest', email: 'g@example.org', url: '', body: 'hello' },
      permalink: 'https://blog.example/posts/talk',
      visitor: { address: '203.0.113.7', userAgent: 'Firefox' },
    })
  })

  test('become due again with exponential backoff after a claim', async () => {
    const fixture = await setUp()
    const { clock, blog } = fixture
    await blog.comments.moderate(await addHeld(fixture), 'approved', 'mo')
    const other = await blogOn(fixture.riak, { clock })
    const [key] = (await blog.reports.waiting()).due
    const pauses: number[] = []
    for (let n = 0; n < 3; n++) {
      expect(await blog.reports.claim(key!)).toBeDefined()
      expect(await other.reports.claim(key!)).toBeUndefined()
      expect(await other.reports.waiting()).toMatchObject({ due: [], count: 1 })
      let waited = 0
      while ((await other.reports.waiting()).due.length === 0) {
        clock.advance(spamReportPauseMsMin)
        waited += spamReportPauseMsMin
      }
      pauses.push(waited)
    }
    expect(pauses).toEqual([15_000, 30_000, 60_000])
  })

  test('are removed for all servers once accepted', async () => {
    const fixture = await setUp()
    const { blog, clock, riak } = fixture
    await blog.comments.moderate(await addHeld(fixture), 'spam', 'mo')
    const [key] = (await blog.reports.waiting()).due
    const report = await blog.reports.claim(key!)
    await blog.reports.accepted(report!)
    clock.advance(spamReportPauseMsMax)
    const later = await blogOn(riak, { clock })
    expect(await later.reports.waiting()).toMatchObject({ count: 0 })
    expect(later.reports.counted()).toBe(0)
  })

  test('are queued again if the decision changes while one is in flight', async () => {
    const fixture = await setUp()
    const { blog, clock } = fixture
    const id = await addHeld(fixture)
    await blog.comments.moderate(id, 'spam', 'mo')
    const [key] = (await blog.reports.waiting()).due
    const report = await blog.reports.claim(key!)
    clock.advance(1)
    await blog.comments.moderate(id, 'approved', 'mo')
    await blog.reports.accepted(report!)
    clock.advance(1)
    expect(await blog.reports.claim(key!)).toMatchObject({ want: 'ham' })
  })

  test('are dropped if the comment was edited since the decision', async () => {
    const fixture = await setUp()
    const { blog } = fixture
    const id = await addHeld(fixture)
    await blog.comments.moderate(id, 'spam', 'mo')
    await blog.comments.edit(id, { body: 'something else' })
    const [key] = (await blog.reports.waiting()).due
    expect(await blog.reports.claim(key!)).toBeUndefined()
    expect(await blog.reports.waiting()).toMatchObject({ count: 0 })
  })

  test('are abandoned when visitor data is deleted after 30 days', async () => {
    const fixture = await setUp()
    const { blog, clock, postId, riak } = fixture
    const id = await addHeld(fixture)
    clock.advance(86_400_000)
    const young = await addHeld(fixture, 'later')
    await blog.comments.moderate(id, 'spam', 'mo')
    clock.advance(29 * 86_400_000)
    expect(await blog.reports.forget()).toBe(1)
    expect(await blog.reports.forget()).toBe(0)
    const stored = async (comment: string): Promise<string> => {
      const found = await riak.get({
        type: 'comments',
        bucket: 'blog',
        key: `${postId}/${comment}`,
      })
      return new TextDecoder().decode(found!.siblings[0]!.value)
    }
    expect(await stored(id)).not.toContain('203.0.113.7')
    expect(await stored(young)).toContain('203.0.113.7')
    expect(await blog.reports.waiting()).toMatchObject({ count: 0 })
    expect(await blog.comments.read(id)).toMatchObject({ status: 'spam', body: 'hello' })
  })
})

describe('a comment edit', () => {
  const good = { verdict: 'approved' } as const

  test('is published if it passes the spam check, and held if it is unchecked', async () => {
    const fixture = await setUp()
    const id = await addHeld(fixture)
    const edited = await fixture.blog.comments.edit(id, { body: 'better' }, good)
    expect(edited).toMatchObject({ status: 'approved', body: 'better' })
    expect(await fixture.blog.comments.edit(id, { body: 'again' })).toMatchObject({
      status: 'pending',
    })
  })

  test.each(['spam', 'deleted', 'pending'] as const)(
    'does not republish a comment that a moderator marked as %s',
    async (status) => {
      const fixture = await setUp()
      const id = await addHeld(fixture)
      await fixture.blog.comments.moderate(id, 'approved', 'mo')
      await fixture.blog.comments.moderate(id, status, 'mo')
      const edited = await fixture.blog.comments.edit(id, { body: 'better' }, good)
      expect(edited?.status).toBe('pending')
    },
  )

  test('classified as spam hides the comment and increments the counter', async () => {
    const fixture = await setUp()
    const id = await addHeld(fixture)
    await fixture.blog.comments.moderate(id, 'approved', 'mo')
    const edited = await fixture.blog.comments.edit(id, { body: 'buy' }, { verdict: 'spam' })
    expect(edited?.status).toBe('spam')
    expect((await fixture.blog.comments.ofPost(fixture.postId, { limit: 5 })).comments).toEqual([])
    expect(await spamCount(fixture.blog)).toBe(1)
  })
})

describe('the spam counter', () => {
  test('counts each detected, marked or discarded spam comment once', async () => {
    const fixture = await setUp()
    const { blog, postId } = fixture
    expect(await spamCount(blog)).toBe(0)
    const spam = { verdict: 'spam' } as const
    const add = (): Promise<unknown> =>
      blog.comments.add(postId, { author: 'a', body: 'buy' }, spam)
    await add()
    await add()
    expect(await spamCount(blog)).toBe(1)
    const id = await addHeld(fixture)
    await blog.comments.moderate(id, 'spam', 'mo')
    await blog.comments.moderate(id, 'spam', 'mo')
    expect(await spamCount(blog)).toBe(2)
    await blog.comments.moderate(id, 'deleted', 'mo')
    expect(await spamCount(blog)).toBe(2)
    await blog.comments.moderate(id, 'spam', 'mo')
    await blog.comments.moderate(id, 'approved', 'mo')
    expect(await spamCount(blog)).toBe(1)
    blog.comments.discard()
    expect(await spamCount(blog)).toBe(2)
  })

  test('does not fail a comment when unavailable, and reads as undefined', async () => {
    const fixture = await setUp()
    const { blog, riak, postId } = fixture
    const error = new OperationError('BLOG_TIMEOUT', 'no answer', 'indefinite')
    for (const call of ['updateCounter', 'fetchCounter'] as const) {
      riak.faults.inject({ call, times: Infinity }, { kind: 'fail', error })
    }
    const spam = { verdict: 'spam' } as const
    const added = await blog.comments.add(postId, { author: 'a', body: 'buy' }, spam)
    expect(added?.comment.status).toBe('spam')
    await blog.settle()
    expect(await blog.spamReport()).toBeUndefined()
  })

  test('times out quickly so that pages do not wait for it', async () => {
    const clock = fakeClock()
    const riak = memoryRiak(clock)
    const blog = await blogOn(riak, { clock })
    riak.faults.inject({ call: 'fetchCounter' }, { kind: 'delay', delayMs: 3_000 })
    let report: unknown = 'none yet'
    const reading = blog.spamReport().then((result) => {
      report = result
    })
    clock.advance(500)
    await reading
    expect(report).toBeUndefined()
  })

  test('reads as undefined if it is not found while nodes are down', async () => {
    const clock = fakeClock()
    const riak = memoryRiak(clock)
    const blog = await blogOn(riak, { clock, isSingleNode: false })
    riak.setHealth(2, 3)
    expect(await blog.spamReport()).toBeUndefined()
  })
})
