import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import {
  addRevision,
  fitHeads,
  mergePosts,
  newPost,
  posts,
} from '../../../../buckets/posts/bucket.ts'
import { hashRequest } from '../../../../buckets/posts/retries.ts'
import {
  erasedPost,
  makeRevision,
  type PostFields,
  type PostValue,
  type Revision,
} from '../../../../buckets/posts/schema.ts'
import { neededBases, view } from '../../../../buckets/posts/view.ts'
import { revisionOf } from '../../../support/histories.ts'
import { mergeLaws } from '../../../support/laws.ts'

const body = 'Boats.\n\nNets.'
const root = revisionOf({ title: 'Post', body })

/** @param request - an empty string stores no identity, like an earlier release. */
function publish(nowMs: number, request: string, added: Partial<PostFields> = {}): Revision {
  const publishedAt = new Date(nowMs).toISOString()
  const fields = { ...root.fields, body: `${body}\n\nCall 555 0100.`, publishedAt, ...added }
  return makeRevision({
    ...revisionOf({ ...fields, status: 'published' }, [root], { nowMs }),
    request,
  })
}

const removeText = (base: Revision): Revision => revisionOf({ ...base.fields, body }, [base])
const toPost = (saves: readonly Revision[]): PostValue =>
  saves.reduce(addRevision, newPost('p', root))

/** Loads only the revisions that the merge requests. */
function merge(readable: readonly Revision[], value = toPost(readable)) {
  const bases = new Map<string, Revision>()
  for (;;) {
    const next = [root, ...readable].find(({ id }) => neededBases(value, bases).includes(id))
    if (next === undefined) return view(value, bases)
    bases.set(next.id, next)
  }
}

const [first, retry] = [publish(2_001, 'r'), publish(3_001, 'r')]
const removal = removeText(retry)
const mergedOnce = {
  fields: { body, publishedAt: first.fields.publishedAt },
  conflicts: [],
  isPending: false,
}

test('the identity of a request is not part of the revision id', () => {
  expect(publish(2_001, '').id).toBe(first.id)
})

test('the identity of a request ignores key order and accepts lone surrogates', () => {
  expect(hashRequest({ input: { a: '\ud800', b: 1 } })).toBe(
    hashRequest({ input: { b: 1, a: '\ud800' } }),
  )
})

test('three attempts of a request merge as one edit', () => {
  expect(merge([first, retry, removal, publish(4_001, 'r')])).toMatchObject(mergedOnce)
})

test('a merge keeps the retractions of every attempt', () => {
  const closed = publish(2_001, 'r', { commentsClosed: true })
  const unlisted = publish(3_001, 'r', { unlisted: true })
  expect(merge([closed, unlisted, removeText(unlisted)])?.fields).toMatchObject({
    body,
    commentsClosed: true,
    unlisted: true,
  })
})

test('a merge is pending while an attempt is unreadable', () => {
  expect(merge([], toPost([first, retry, removal]))?.isPending).toBe(true)
})

test('an erasure removes the identities of requests', () => {
  expect(mergePosts(toPost([first, retry, removal]), erasedPost('p', 9_000))).toEqual(
    erasedPost('p', 9_000),
  )
})

describe('alongside an earlier release', () => {
  // Such a release preserves unknown fields, except when it turns a head into an ancestor.
  const saves = [first, retry, removal]
  const ancestors = toPost(saves).ancestors.map(({ id, parents, clock }) => ({
    id,
    parents,
    clock,
  }))
  const rewritten = { ...toPost(saves), ancestors }

  test('an ancestor that has lost its identity is recognised from its revision', () => {
    expect(merge(saves, rewritten)).toMatchObject(mergedOnce)
  })

  test('a sibling restores the identity of an ancestor', () => {
    expect(mergePosts(rewritten, toPost([retry]))).toEqual(toPost(saves))
  })

  test('a merge does not wait for an unreadable ancestor without an identity', () => {
    expect(merge([], rewritten)?.isPending).toBe(false)
  })

  test('an attempt without an identity is recognised by its parents, author and text', () => {
    expect(merge([publish(2_001, ''), retry, removal])).toMatchObject(mergedOnce)
    expect(merge([first, publish(3_001, ''), removal])).toMatchObject(mergedOnce)
  })

  test('the same text from another author is a separate edit', () => {
    const other = makeRevision({ ...publish(2_001, ''), author: 'ben' })
    expect(merge([other, retry, removal])?.fields.body).toBe(other.fields.body)
  })
})

describe('merging siblings that give one revision different identities', () => {
  const values = ['', 'r', 's'].flatMap((request) => {
    const value = toPost([publish(3_001, request)])
    return [value, fitHeads(value, 0).value, addRevision(value, removal)]
  })
  mergeLaws(posts.merge, fc.constantFrom(...values))
})
