import { describe, expect, test } from 'vitest'

import type { Blog, CommentStatus } from '../../../src/store/blog/blog.ts'
import { partitionedBlogs } from '../../support/partitioned-blogs.ts'
import { pairwise } from '../../support/rounds.ts'

const hello = { author: 'Ana', email: 'ana@example.org', body: 'Hello' }
const approved = { verdict: 'approved', postIsKnown: true, idempotencyKey: 'key' } as const

/** The comment exists on side A only. */
async function setUp(skewMs: number) {
  const sides = await partitionedBlogs(skewMs)
  const { post } = await sides.a.posts.create({ title: 'Post', status: 'published' }, { by: 'mo' })
  const { id } = (await sides.a.comments.add(post.id, hello, approved))!.comment
  const expectAfterHeal = async (status: CommentStatus): Promise<void> => {
    await sides.heal()
    for (const side of [sides.a, sides.b]) {
      expect((await side.comments.read(id))?.status).toBe(status)
      const { comments } = await side.comments.ofPost(post.id, { limit: 9, all: true })
      expect(comments.map((each) => each.status)).toEqual(status === 'deleted' ? [] : [status])
    }
    expect(await sides.a.jobs.verify()).toEqual([])
  }
  return { ...sides, id, postId: post.id, expectAfterHeal }
}

const concurrentWrites: Record<string, (blog: Blog, id: string) => Promise<unknown>> = {
  'an unchecked edit': (blog, id) => blog.comments.edit(id, { body: 'Edited' }),
  async 'edits that pass the spam check'(blog, id) {
    for (const body of ['One', 'Two']) await blog.comments.edit(id, { body }, approved)
  },
  async 'a delete followed by an approval'(blog, id) {
    await blog.comments.moderate(id, 'deleted', 'mo')
    await blog.comments.moderate(id, 'approved', 'mo')
  },
}

const skews = [-60_000, 60_000]
const retractions = [
  { status: 'deleted', by: 'mo' },
  { status: 'deleted', by: 'author' },
  { status: 'spam', by: 'mo' },
  { status: 'pending', by: 'mo' },
] as const
const cases = skews.flatMap((skewMs) => retractions.map((each) => ({ ...each, skewMs })))

test.each(
  pairwise(
    cases.flatMap((each) => Object.keys(concurrentWrites).map((write) => ({ ...each, write }))),
    ({ status, by, write, skewMs }) => [status + by, write, skewMs],
  ),
)(
  'the status $status, set by $by, survives $write on a clock $skewMs ms ahead, and can then be reversed',
  async ({ status, by, write, skewMs }) => {
    const { a, b, heal, id, expectAfterHeal } = await setUp(skewMs)
    await heal()
    await a.comments.moderate(id, status, by)
    await concurrentWrites[write]!(b, id)
    await expectAfterHeal(status)
    await a.comments.moderate(id, 'approved', 'mo')
    await expectAfterHeal('approved')
  },
)

test.each(cases)(
  'the status $status, set by $by, survives a retry of the submission on a clock $skewMs ms ahead',
  async ({ status, by, skewMs }) => {
    const { a, b, id, postId, expectAfterHeal } = await setUp(skewMs)
    await a.comments.moderate(id, status, by)
    await b.comments.add(postId, hello, approved)
    await expectAfterHeal(status)
  },
)

test.each(skews)(
  'an edit of spam stays held although the other side approves the same edit on a clock %i ms ahead',
  async (skewMs) => {
    const { a, b, heal, id, expectAfterHeal } = await setUp(skewMs)
    await heal()
    await a.comments.moderate(id, 'spam', 'mo')
    for (const side of [a, b]) await side.comments.edit(id, { body: 'Edited' }, approved)
    await expectAfterHeal('pending')
  },
)

test.each(['this version', 'an earlier version'])(
  'importing a later approval exported by %s keeps a comment deleted',
  async (version) => {
    const { a, b, heal, id, postId } = await setUp(60_000)
    await heal()
    await a.comments.moderate(id, 'deleted', 'mo')
    await b.comments.edit(id, { body: 'Edited' }, approved)
    const key = `${postId}/${id}`
    const { siblings } = (await b.store.get({ type: 'comments', bucket: 'blog', key }))!
    const value = JSON.parse(Buffer.from(siblings[0]!.value).toString()) as object
    const json = JSON.stringify(
      version === 'this version' ? value : { ...value, decisions: undefined },
    )
    await a.backups.restore({ type: 'comments', key, json })
    expect(await a.comments.read(id)).toMatchObject({ status: 'deleted', body: 'Edited' })
  },
)

test.each(['pending', 'spam', 'deleted'] as const)(
  'a resubmitted approval form does not reverse a newer %s decision',
  async (status) => {
    const { a, id } = await setUp(0)
    const loadForm = async () => {
      const { comments } = await a.comments.queue({ status, limit: 1 })
      return [{ id, seen: comments[0]!.seen, was: status }]
    }
    await a.comments.moderate(id, status, 'mo')
    const form = await loadForm()
    await a.comments.moderateMany(form, 'approved', 'eve')
    await a.comments.moderate(id, status, 'mo')
    expect(await a.comments.moderateMany(form, 'approved', 'eve')).toEqual([
      { id, outcome: 'changed' },
    ])
    expect(await a.comments.moderateMany(await loadForm(), 'approved', 'eve')).toEqual([
      { id, outcome: 'done' },
    ])
  },
)

describe.each([-60_000, 0, 60_000])('concurrent edits with clocks %i ms apart', (skewMs) => {
  async function editConcurrently() {
    const sides = await setUp(skewMs)
    const { a, b, heal, id } = sides
    await heal()
    for (const body of ['Replaced', 'Left']) await a.comments.edit(id, { body })
    await b.comments.edit(id, { body: 'Right' })
    await heal()
    return sides
  }

  test('keep the other body for moderators, also after a further edit', async () => {
    const { a, b, id, expectAfterHeal } = await editConcurrently()
    const { body, otherBodies = [] } = (await a.comments.readForModerator(id))!
    expect([body, ...otherBodies].sort()).toEqual(['Left', 'Right'])
    await b.comments.edit(id, { body: 'Last' })
    await expectAfterHeal('pending')
    expect(await a.comments.readForModerator(id)).toMatchObject({ body: 'Last', otherBodies })
  })

  test('leave no text after an erasure', async () => {
    const { a, b, heal, id, postId } = await editConcurrently()
    await a.erasures.erase({ kind: 'comment', id }, 'mo')
    await heal()
    for (const { store } of [a, b]) {
      const { siblings } = (await store.get({
        type: 'comments',
        bucket: 'blog',
        key: `${postId}/${id}`,
      }))!
      expect(Buffer.concat(siblings.map(({ value }) => value)).toString()).not.toMatch(/Left|Right/)
    }
  })
})
