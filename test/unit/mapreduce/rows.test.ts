import { describe, expect, test } from 'vitest'
import { newComment, textHash } from '../../../buckets/comments/bucket.ts'
import { sortKey } from '../../../buckets/listings/listing.ts'
import { defaultFields, type PostFields } from '../../../buckets/posts/fields/post-fields.ts'
import {
  commentRows,
  heldThreadName,
  publicThreadName,
  deriveMemberships,
  postRows,
} from '../../../mapreduce/rows.ts'

const published: PostFields = {
  ...defaultFields,
  title: 'x',
  status: 'published',
  publishedAt: '2015-03-31T23:59:59.999Z',
  tags: ['a', 'b'],
}
const atMs = Date.parse('2015-03-31T23:59:59.999Z')

describe('rows of a post', () => {
  test('a published post is listed in all, its month and its tags', () => {
    expect(deriveMemberships(published)).toEqual([
      { index: 'all', atMs },
      { index: 'month/2015-03', atMs },
      { index: 'tag/a', atMs },
      { index: 'tag/b', atMs },
    ])
  })

  test.each([
    ['a draft', { status: 'draft' }],
    ['a deleted post', { status: 'deleted' }],
    ['a page', { kind: 'page' }],
    ['a post without a date', { publishedAt: null }],
  ] as const)('%s is in no listing', (_what, change) => {
    expect(deriveMemberships({ ...published, ...change })).toEqual([])
  })

  test('a former listing gets a tombstone with the current clock and heads', () => {
    const rows = postRows({
      id: 'P',
      heads: [{ id: 'b' }, { id: 'a' }],
      clock: 7,
      places: [
        { index: 'tag/old', atMs: 1 },
        { index: 'all', atMs },
      ],
      fields: { ...published, tags: ['a'] },
    })
    expect(rows).toContainEqual(['tag/old', sortKey(1, 'P'), 'P', 7, 'a.b', 0])
    expect(rows).toContainEqual(['tag/a', sortKey(atMs, 'P'), 'P', 7, 'a.b', 1])
    expect(rows.filter(([index]) => index === 'all')).toHaveLength(1)
  })
})

describe('rows of a comment', () => {
  const text = { author: 'a', email: '', url: '', body: 'b', clock: 2 }
  const identity = { id: 'C', postId: 'P', parent: null, createdAtMs: 1 }

  test.each([
    ['approved', 1, 0],
    ['pending', 0, 1],
    ['spam', 0, 1],
    ['deleted', 0, 0],
  ] as const)(
    'after a decision of %s, presence is %i in the public thread and %i in the held thread',
    (status, ...presence) => {
      const submitted = newComment(identity, text, { status: 'pending', by: 'x' })
      const value = { ...submitted, moderation: { ...submitted.moderation, status, clock: 6 } }
      expect(commentRows(value).map((row) => [row[0], row[5]])).toEqual([
        [publicThreadName('P'), presence[0]],
        [heldThreadName('P'), presence[1]],
      ])
    },
  )

  test('a comment unchanged since submission has one row and no tombstone', () => {
    const rows = commentRows(newComment(identity, text, { status: 'approved', by: 'x' }))
    expect(rows.map((row) => [row[0], row[5]])).toEqual([[publicThreadName('P'), 1]])
  })

  test('a comment edited after approval moves to the held thread', () => {
    const value = newComment(identity, text, { status: 'approved', by: 'x' })
    const edited = { ...value, text: { ...text, body: 'other', clock: 6 } }
    expect(textHash(edited.text)).not.toBe(value.moderation.judged)
    expect(commentRows(edited).map((row) => row[5])).toEqual([0, 1])
  })
})
