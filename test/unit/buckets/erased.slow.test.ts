import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { canonicalBytes } from '../../../buckets/canonical-json.ts'
import {
  comments,
  erasedComment,
  effectiveStatus,
  mergeComments,
  newComment,
} from '../../../buckets/comments/bucket.ts'
import type { CommentValue } from '../../../buckets/comments/schema.ts'
import {
  erasedPost,
  hasValidHash,
  isReference,
  type PostValue,
} from '../../../buckets/posts/schema.ts'
import { addRevision, mergePosts, newPost, posts } from '../../../buckets/posts/bucket.ts'
import { view } from '../../../buckets/posts/view.ts'
import { histories, revisionOf } from '../../support/histories.ts'
import {
  erasures as erasureRecords,
  erasureStages,
  type ErasureValue,
} from '../../../buckets/erasures/bucket.ts'
import { mergeLaws } from '../../support/laws.ts'

const stored = (value: unknown): string => Buffer.from(canonicalBytes(value)).toString()

describe('an erased post', () => {
  const written = histories().chain(({ moments }) => fc.constantFrom(...moments))
  const erasures = fc.nat(9).map((clock) => erasedPost('p', 10_000 + clock))
  mergeLaws(mergePosts, fc.oneof(written, written, erasures))

  test('wins over every value of its history, in any order of merging', async () => {
    const all = histories().chain(({ moments }) => {
      const values = [...moments, erasedPost('p', 77_000), erasedPost('p', 78_000)]
      return fc.shuffledSubarray(values, { minLength: values.length })
    })
    await fc.assert(
      fc.property(all, (values) => {
        const { id } = values.reduce(mergePosts)
        expect(values.reduce(mergePosts)).toEqual(erasedPost(id, 78_000))
      }),
    )
  })

  test('drops content that an older version merges into the tombstone', () => {
    const post = newPost('p', revisionOf({ title: 'Zebra', slug: 'zebra', tags: ['zebra'] }))
    // A version that predates erasure merges the heads and preserves the unknown field.
    const erased = erasedPost('p', 9_000)
    const fromOlderVersion: PostValue = {
      ...post,
      heads: [...post.heads, ...erased.heads],
      slugs: [{ slug: 'zebra', sinceMs: 1 }],
      places: [{ index: 'tag/zebra', atMs: 1 }],
      erased: 9_000,
    }
    expect(posts.parse(canonicalBytes(fromOlderVersion))).toEqual({ kind: 'value', value: erased })
    expect(Buffer.from(posts.encode(fromOlderVersion)).toString()).not.toMatch(/zebra/i)
    const edited = addRevision(erased, revisionOf({ title: 'Zebra' }))
    expect(edited).toEqual(erased)
    expect(JSON.stringify(posts.indexes(edited))).not.toMatch(/zebra/i)
  })

  test('reads as an empty, deleted post in older versions', () => {
    const { erased, ...older } = erasedPost('p', 9_000)
    expect(erased).toBe(9_000)
    const shown = view(older, new Map())
    expect(shown?.fields).toMatchObject({ status: 'deleted', title: '', slug: '', body: '' })
    expect(older.heads.every((head) => !isReference(head) && hasValidHash(head))).toBe(true)
  })

  test('has a stable stored form', () => {
    const bytes = Buffer.from(posts.encode(erasedPost('p', 9_000))).toString()
    expect(bytes).toMatchInlineSnapshot(
      `"{"ancestors":[],"erased":9000,"heads":[{"author":"","clock":9000,"conflicts":[],"fields":{"aliases":[],"author":"","body":"","kind":"post","publishedAt":null,"slug":"","status":"deleted","summary":"","tags":[],"title":""},"id":"01a47f53d2da5966ab90d2b2f7ab8506a26bba1688bd1ef67da94f6bfbb6c253","parents":[],"savedAtMs":9000,"schema":1}],"id":"p","places":[],"schema":1,"slugs":[]}"`,
    )
  })

  test('reveals only its id and the erasure time', () => {
    const [a, b] = [erasedPost('p', 9_000), erasedPost('q', 9_000)].map(stored)
    expect(a).toBe(b?.replaceAll('"q"', '"p"'))
  })
})

describe('an erased comment', () => {
  const identity = { id: 'c', postId: 'p', parent: null, createdAtMs: 5 }
  const written = fc
    .record({ body: fc.constantFrom('a', 'b'), clock: fc.nat(9) })
    .map(({ body, clock }) =>
      newComment(
        identity,
        { author: 'Ana', email: 'ana@example.org', url: '', body, clock },
        { status: 'approved', by: 'check' },
      ),
    )
  // The erasure must win even with an earlier clock than an edit.
  const erasures = fc.nat(9).map((clock) => erasedComment(identity, clock))
  mergeLaws(mergeComments, fc.oneof(written, erasures))

  test('wins over any edit and decision, whatever their clocks', async () => {
    await fc.assert(
      fc.property(written, erasures, (value, erasure) => {
        expect(mergeComments(value, erasure)).toEqual(erasure)
      }),
    )
  })

  test('drops content that an older version merges into the tombstone', () => {
    const erased = erasedComment(identity, 9)
    const edited: CommentValue = {
      ...erased,
      text: { author: 'Zebra', email: 'zebra@example.org', url: '', body: 'zebra', clock: 10 },
    }
    expect(Buffer.from(comments.encode(edited)).toString()).not.toMatch(/zebra/i)
    expect(comments.parse(canonicalBytes(edited))).toEqual({ kind: 'value', value: erased })
    expect(effectiveStatus(erased)).toBe('deleted')
  })

  test('has a stable stored form', () => {
    const bytes = Buffer.from(comments.encode(erasedComment(identity, 9))).toString()
    expect(bytes).toMatchInlineSnapshot(
      `"{"createdAtMs":5,"erased":9,"id":"c","moderation":{"by":"","clock":9,"judged":"5cf91dc3f5f978dbe68f016cfcae57cb336790dc4bd752979e4de4ad2de056ba","status":"deleted"},"parent":null,"postId":"p","schema":1,"text":{"author":"","body":"","clock":9,"email":"","url":""}}"`,
    )
  })

  test('is excluded from the moderation queue', () => {
    const terms = comments
      .indexes(erasedComment(identity, 9))
      .map(({ field, value }) => field + value)
    expect(terms).toContainEqual(expect.stringMatching(/^queue_binerased\//))
  })
})

describe('erasure records', () => {
  const ids = fc.subarray(['a', 'b', 'c'])
  const fixed = { schema: 1, id: 'E', atMs: 1, by: 'ana', kind: 'person' } as const
  const records = fc
    .record({
      stage: fc.nat(2),
      counts: fc.record({ comments: fc.nat(3) }),
      accounts: ids,
      identities: ids,
      files: ids,
      fileReferences: ids,
    })
    .map((progress): ErasureValue => ({ ...fixed, target: 'a', withPosts: false, ...progress }))
  mergeLaws((a, b) => erasureRecords.merge(a, b), records)

  test('a record from an older version counts as verified', () => {
    const stored = Buffer.from(JSON.stringify({ ...fixed, counts: {}, accounts: [] }))
    expect(erasureRecords.parse(stored)).toMatchObject({ value: { stage: erasureStages.verified } })
  })
})
