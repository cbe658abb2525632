import { describe, expect, test } from 'vitest'
import { interceptRiak, lost, type Hooks } from '../../support/intercept-riak.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import type { Blog, PostView } from '../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'

interface Fixture {
  readonly clock: FakeClock
  readonly riak: MemoryRiakKv
  readonly blog: Blog
  readonly post: PostView
}

async function setUp(): Promise<Fixture> {
  const clock = fakeClock()
  const riak = memoryRiak(clock)
  const blog = await blogOn(riak, { clock })
  const { post } = await blog.posts.create({ title: 'Talk', status: 'published' }, { by: 'ann' })
  return { clock, riak, blog, post }
}

const approved = { verdict: 'approved' } as const
const held = { verdict: 'pending' } as const
const guestComment = (body: string): { author: string; body: string } => ({ author: 'guest', body })

describe('adding comments', () => {
  test('deduplicates the same author and body within ten minutes, but not later', async () => {
    const { clock, blog, post } = await setUp()
    const first = await blog.comments.add(post.id, guestComment('hello'), approved)
    // Just under ten minutes later, possibly in the next deduplication window.
    clock.advance(599_000)
    const retry = await blog.comments.add(post.id, guestComment('hello'), approved)
    expect(retry).toEqual({ comment: first!.comment, changed: false })
    clock.advance(1_300_000)
    const later = await blog.comments.add(post.id, guestComment('hello'), approved)
    expect(later?.changed).toBe(true)
    expect(later?.comment.id).not.toBe(first?.comment.id)
    const other = await blog.comments.add(post.id, guestComment('hello!'), approved)
    expect(other?.changed).toBe(true)
  })

  test('deduplicates by Idempotency-Key indefinitely, and stores its reuse by another author', async () => {
    const { clock, blog, post } = await setUp()
    const keyed = { ...approved, idempotencyKey: 'k' }
    const first = await blog.comments.add(post.id, guestComment('hello'), keyed)
    clock.advance(86_400_000)
    const retry = await blog.comments.add(post.id, guestComment('hello'), keyed)
    expect(retry).toEqual({ comment: first!.comment, changed: false })
    const other = await blog.comments.add(post.id, { author: 'other', body: 'hello' }, keyed)
    expect(other).toMatchObject({ comment: { author: 'other' }, changed: true })
  })

  test('stores the reuse of an Idempotency-Key for another body, but not a retry after an edit', async () => {
    const { clock, blog, post } = await setUp()
    const add = (body: string) =>
      blog.comments.add(post.id, guestComment(body), { ...approved, idempotencyKey: 'k' })
    const first = await add('hello')
    expect(await add('goodbye')).toMatchObject({ comment: { body: 'goodbye' }, changed: true })
    clock.advance(1000)
    await blog.comments.edit(first!.comment.id, { body: 'hello again' })
    expect(await add('hello')).toMatchObject({ comment: { body: 'hello again' }, changed: false })
  })

  test('stores a comment once when two servers receive it concurrently', async () => {
    const { riak, blog, post } = await setUp()
    const clock = fakeClock()
    const other = await blogOn(riak, { clock })
    const both = await Promise.all([
      blog.comments.add(post.id, guestComment('hello'), approved),
      other.comments.add(post.id, guestComment('hello'), approved),
    ])
    expect(both[0]!.comment.id).toBe(both[1]!.comment.id)
    expect((await blog.comments.ofPost(post.id, { limit: 5 })).total).toBe(1)
  })

  test('returns before the thread entry of a held comment is written, and ofPost waits for it', async () => {
    const { clock, riak, post } = await setUp()
    let release = (): void => undefined
    const stopped = new Promise<void>((resolve) => (release = resolve))
    const slow = interceptRiak(riak, {
      beforePut: ({ type }) => (type === 'threads' ? stopped : undefined),
    })
    const blog = await blogOn(slow, { clock })
    const added = await blog.comments.add(post.id, guestComment('hello'), {
      ...held,
      listsHeldLater: true,
    })
    const queued = await blog.comments.queue({ status: 'pending', limit: 5 })
    const thread = blog.comments.ofPost(post.id, { limit: 5, all: true })
    expect(await blog.comments.read(added!.comment.id)).toMatchObject({ body: 'hello' })
    expect(queued.comments).toMatchObject([{ body: 'hello' }])
    await blog.comments.counts([post.id])
    release()
    expect((await thread).comments).toMatchObject([{ body: 'hello', status: 'pending' }])
  })

  test('requires a public post, and holds the comment if that cannot be checked', async () => {
    const { riak, blog, post } = await setUp()
    const draft = await blog.posts.create({ title: 'Draft' }, { by: 'ann' })
    expect(await blog.comments.add(draft.post.id, guestComment('x'), approved)).toBeUndefined()
    const unknown = '01HZ0000000000000000000000'
    expect(await blog.comments.add(unknown, guestComment('x'), approved)).toBeUndefined()
    const clearFault = riak.faults.inject(
      { call: 'get', type: 'posts', times: Infinity },
      { kind: 'not-found' },
    )
    const unchecked = await blog.comments.add(post.id, guestComment('held'), approved)
    expect(unchecked?.comment.status).toBe('pending')
    const signed = { ...approved, postIsKnown: true }
    expect((await blog.comments.add(post.id, guestComment('x'), signed))?.changed).toBe(true)
    clearFault()
  })

  test('rejects a comment immediately after the post is unpublished', async () => {
    const { blog, post } = await setUp()
    await blog.comments.add(post.id, guestComment('in time'), approved)
    await blog.posts.save(post.id, { status: 'draft' }, { ifMatch: '*', mode: 'change', by: 'ann' })
    expect(await blog.comments.add(post.id, guestComment('late'), approved)).toBeUndefined()
  })

  test.each([
    ['author', { author: '', body: 'x' }],
    ['author', { author: '\u200b\n', body: 'x' }],
    ['body', { author: 'a', body: '  \n' }],
    ['body', { author: 'a', body: '\u200b\u3164\n' }],
    ['body', { author: 'a', body: '\u2800' }],
    ['body', { author: 'a', body: 'x'.repeat(32_769) }],
    ['email', { author: 'a', body: 'x', email: 'nobody' }],
    ['url', { author: 'a', body: 'x', url: 'javascript:alert(1)' }],
    ['parent', { author: 'a', body: 'x', parent: '../x' }],
  ])('rejects an invalid %s (%o)', async (field, input) => {
    const { blog, post } = await setUp()
    await expect(blog.comments.add(post.id, input, approved)).rejects.toMatchObject({
      code: 'BLOG_INVALID_INPUT',
      issues: [{ field }],
    })
  })
})

describe('ofPost while nodes are down or recovering', () => {
  test('omits missing held comments with all: "found", and throws with all: true', async () => {
    const { riak, post } = await setUp()
    const blog = await blogOn(riak, { isSingleNode: false })
    await blog.comments.add(post.id, guestComment('hello'), { ...approved, postIsKnown: true })
    riak.setHealth(2, 3)
    const found = await blog.comments.ofPost(post.id, { limit: 5, all: 'found' })
    expect(found).toMatchObject({ comments: [{ body: 'hello' }], next: null, isComplete: false })
    await expect(blog.comments.ofPost(post.id, { limit: 5, all: true })).rejects.toMatchObject({
      code: 'BLOG_UNSETTLED',
    })
  })
})

describe('with a stale index replica', () => {
  test.each([
    ['is edited', (blog: Blog, id: string) => blog.comments.edit(id, { body: 'more' })],
    ['is approved', (blog: Blog, id: string) => blog.comments.moderate(id, 'approved', 'ann')],
  ])('a comment %s on another server after retrying the lookup', async (_, change) => {
    const { riak, blog, post } = await setUp()
    const { comment } = (await blog.comments.add(post.id, guestComment('hello'), held))!
    let misses = 2
    const queryIndex: Hooks['queryIndex'] = (next, { field }) =>
      field === 'id_bin' && misses-- > 0 ? { entries: [], continuation: undefined } : next()
    const other = await blogOn(interceptRiak(riak, { queryIndex }), { isSingleNode: false })
    riak.setHealth(2, 3)
    expect((await change(other, comment.id))?.id).toBe(comment.id)
  })
})

test.each([
  ['marking as spam wins', 'spam', 'approved', {}, 'spam'],
  ['marking as spam from the queue wins', 'spam', 'approved', { was: 'approved' }, 'spam'],
  ['approving loses to an unapproval', 'approved', 'pending', {}, 'pending'],
  [
    'approving from the queue loses to an unapproval',
    'approved',
    'pending',
    { was: 'pending' },
    'pending',
  ],
] as const)(
  'on a stale replica that already has that status, %s',
  async (_, status, unseen, pick, expected) => {
    const { riak, blog, post } = await setUp()
    const { comment } = (await blog.comments.add(post.id, guestComment('hello'), {
      verdict: status,
    }))!
    const at = { type: 'comments', bucket: blog.site, key: `${post.id}/${comment.id}` }
    const old = await riak.get(at)
    await blog.comments.moderate(comment.id, unseen, 'ann')
    const get: Hooks['get'] = (next, { type }) => (type === 'comments' ? old : next())
    const other = await blogOn(interceptRiak(riak, { get }), { isSingleNode: false })
    riak.setHealth(2, 3)
    await other.comments.moderate(comment.id, status, 'eve', pick)
    expect((await blog.comments.read(comment.id))?.status).toBe(expected)
  },
)

test('a comment can be read and edited by post id while index queries fail', async () => {
  const { riak, blog, post } = await setUp()
  const { comment } = (await blog.comments.add(post.id, guestComment('hello'), approved))!
  const beforeQuery = (): never => {
    throw lost()
  }
  const other = await blogOn(interceptRiak(riak, { beforeQuery }))
  expect((await other.comments.read(comment.id, post.id))?.body).toBe('hello')
  expect((await other.comments.edit(comment.id, { body: 'more' }))?.body).toBe('more')
})

describe('moderating comments', () => {
  test('a comment is public only while it is approved', async () => {
    const { blog, post } = await setUp()
    const { comment } = (await blog.comments.add(post.id, guestComment('hello'), held))!
    const visibleIds = async (): Promise<readonly string[]> =>
      (await blog.comments.ofPost(post.id, { limit: 5 })).comments.map(({ id }) => id)
    expect(await visibleIds()).toEqual([])
    await blog.comments.moderate(comment.id, 'approved', 'ann')
    expect(await visibleIds()).toEqual([comment.id])
    expect(await blog.comments.counts([post.id])).toEqual(new Map([[post.id, 1]]))
    await blog.comments.moderate(comment.id, 'deleted', 'ann')
    expect(await visibleIds()).toEqual([])
    expect((await blog.comments.ofPost(post.id, { limit: 5, all: true })).comments).toEqual([])
    expect(await blog.comments.read(comment.id)).toMatchObject({ status: 'deleted' })
    expect(await blog.jobs.verify()).toEqual([])
  })

  test('the queue shows the current title and status of a post', async () => {
    const { blog, post } = await setUp()
    await blog.comments.add(post.id, guestComment('hello'), held)
    const queuedPost = async () =>
      (await blog.comments.queue({ status: 'pending', limit: 5 })).comments[0]?.post
    expect(await queuedPost()).toMatchObject({ title: 'Talk', status: 'published' })
    const change = { title: 'Chat', status: 'draft' } as const
    await blog.posts.save(post.id, change, { ifMatch: '*', mode: 'change', by: 'ann' })
    expect(await queuedPost()).toMatchObject(change)
  })

  test('an edit returns a comment to moderation unless the body is unchanged', async () => {
    const { riak, blog, post } = await setUp()
    const { comment } = (await blog.comments.add(post.id, guestComment('hello'), approved))!
    const puts = riak.counts()['put']
    expect(await blog.comments.edit(comment.id, { body: 'hello' })).toMatchObject({
      status: 'approved',
    })
    expect(riak.counts()['put']).toBe(puts)
    const edited = await blog.comments.edit(comment.id, { body: 'pills' })
    expect(edited).toMatchObject({ status: 'pending', body: 'pills' })
    expect((await blog.comments.ofPost(post.id, { limit: 5 })).total).toBe(0)
  })

  test('pagination interleaves approved and held comments in order', async () => {
    const { clock, blog, post } = await setUp()
    const ids: string[] = []
    for (let n = 0; n < 25; n++) {
      clock.advance(1_000)
      const verdict = n % 3 === 0 ? held : approved
      ids.push((await blog.comments.add(post.id, guestComment(`c${n}`), verdict))!.comment.id)
    }
    const seenIds: string[] = []
    let cursor: string | null = null
    do {
      const page: Awaited<ReturnType<Blog['comments']['ofPost']>> = await blog.comments.ofPost(
        post.id,
        { limit: 4, all: true, ...(cursor === null ? {} : { cursor }) },
      )
      seenIds.push(...page.comments.map(({ id }) => id))
      expect(page.total).toBe(25)
      cursor = page.next
    } while (cursor !== null)
    expect(seenIds).toEqual(ids)
  })

  test('a server that has never seen a comment finds it by id alone', async () => {
    const { riak, blog, post, clock } = await setUp()
    const { comment } = (await blog.comments.add(
      post.id,
      { ...guestComment('hello'), email: 'a@b.example' },
      held,
    ))!
    const other = await blogOn(riak, { clock })
    expect(await other.comments.read(comment.id)).toEqual(comment)
    expect(await other.comments.read('01HZ0000000000000000000000')).toBeUndefined()
    expect(await other.comments.moderate('nonsense', 'spam', 'ann')).toBeUndefined()
  })
})

describe('thread pagination', () => {
  test('starts at the cursor of any comment and supports newest-first order', async () => {
    const { clock, blog, post } = await setUp()
    const ids: string[] = []
    for (let n = 0; n < 7; n++) {
      const added = await blog.comments.add(
        post.id,
        guestComment(`number ${n}`),
        n === 6 ? held : approved,
      )
      ids.push(added?.comment.id ?? '')
      clock.advance(1_000)
    }
    const third = (await blog.comments.read(ids[2] ?? ''))!
    const cursor = blog.comments.cursorAt(third)
    const visibleIds = async (page: Parameters<Blog['comments']['ofPost']>[1]): Promise<string[]> =>
      (await blog.comments.ofPost(post.id, page)).comments.map(({ id }) => id)
    expect(await visibleIds({ limit: 2, cursor })).toEqual(ids.slice(2, 4))
    const newest = await blog.comments.ofPost(post.id, { limit: 4, order: 'newest first' })
    expect(newest.comments.map(({ id }) => id)).toEqual(ids.slice(2, 6).reverse())
    const rest = { limit: 4, order: 'newest first', cursor: newest.next ?? '' } as const
    expect(await visibleIds(rest)).toEqual(ids.slice(0, 2).reverse())
  })
})

describe('updatedAt of a comment', () => {
  test('follows creation, edits and decisions in both the comment and its thread entry', async () => {
    const { clock, blog, post } = await setUp()
    const { comment } = (await blog.comments.add(post.id, guestComment('first'), approved))!
    const inThread = async (): Promise<string | undefined> =>
      (await blog.comments.ofPost(post.id, { limit: 5 })).comments[0]?.updatedAt
    expect([comment.updatedAt, await inThread()]).toEqual([comment.createdAt, comment.createdAt])
    const later = async (change: () => Promise<unknown>): Promise<number> => {
      clock.advance(60_000)
      const before = clock.nowMs()
      await change()
      const read = await blog.comments.read(comment.id)
      expect(await inThread()).toBe(read?.updatedAt)
      expect(read?.createdAt).toBe(comment.createdAt)
      return Date.parse(read?.updatedAt ?? '') - before
    }
    const { comments } = blog
    const soon = expect.toSatisfy((ms: number) => ms >= 0 && ms < 1_000) as unknown
    expect(await later(() => comments.edit(comment.id, { body: 'second' }, approved))).toEqual(soon)
    await comments.moderate(comment.id, 'pending', 'ann')
    expect(await later(() => comments.moderate(comment.id, 'approved', 'ann'))).toEqual(soon)
    // Repeating a decision changes nothing.
    expect(await later(() => comments.moderate(comment.id, 'approved', 'ben'))).toBeLessThan(
      -59_000,
    )
  })
})
