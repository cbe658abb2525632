import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { storedBytes } from '../../../../buckets/canonical-json.ts'
import { newestAncestors } from '../../../../buckets/lattice.ts'
import {
  addMemberships,
  addRevision,
  latestSlugClaims,
  droppedHeads,
  dropSupersededHeads,
  fitHeads,
  holdSlug,
  classifyRevision,
  mergePosts,
  newPost,
  posts,
} from '../../../../buckets/posts/bucket.ts'
import { isReference, type PostValue } from '../../../../buckets/posts/schema.ts'
import { limits } from '../../../../src/common/limits.ts'
import { descends, histories, revisionOf } from '../../../support/histories.ts'
import { mergeLaws } from '../../../support/laws.ts'
import { rounds } from '../../../support/rounds.ts'

const headIds = (value: PostValue): readonly string[] => value.heads.map((head) => head.id)

/** Values truncated to their newest two ancestors, to simulate long histories. */
const truncatedPosts = histories().chain((history) =>
  fc.constantFrom(...history.moments).map((value) => ({
    ...value,
    ancestors: newestAncestors(value.ancestors, 2),
  })),
)

describe('merging siblings with a shared history', () => {
  // The three values must share a history, so they are generated together.
  const triples = histories().chain(({ moments }) =>
    fc.tuple(...[0, 1, 2].map(() => fc.constantFrom(...moments))),
  )

  test('is idempotent, commutative and associative', async () => {
    await fc.assert(
      fc.property(triples, (values) => {
        const [a, b, c] = values as [PostValue, PostValue, PostValue]
        expect(mergePosts(a, a)).toEqual(a)
        expect(mergePosts(a, b)).toEqual(mergePosts(b, a))
        expect(mergePosts(mergePosts(a, b), c)).toEqual(mergePosts(a, mergePosts(b, c)))
      }),
      { numRuns: rounds(100, 500) },
    )
  })

  test('is commutative and associative with truncated ancestors', async () => {
    const truncated = triples.map((values) =>
      values.map((value) => ({ ...value, ancestors: newestAncestors(value.ancestors, 2) })),
    )
    await fc.assert(
      fc.property(truncated, (values) => {
        const [a, b, c] = values as [PostValue, PostValue, PostValue]
        expect(mergePosts(mergePosts(a, b), c)).toEqual(mergePosts(a, mergePosts(b, c)))
        expect(mergePosts(a, b)).toEqual(mergePosts(b, a))
      }),
      { numRuns: rounds(100, 500) },
    )
  })

  test('gives the same result in any merge order', async () => {
    const shuffled = histories().chain(({ moments }) =>
      fc.tuple(
        fc.constant(moments),
        fc.shuffledSubarray([...moments], { minLength: moments.length }),
      ),
    )
    await fc.assert(
      fc.property(shuffled, ([inOrder, mixed]) => {
        expect(mixed.reduce(mergePosts)).toEqual(inOrder.reduce(mergePosts))
      }),
    )
  })

  test('loses no acknowledged revision: each is a head or an ancestor of the merge', async () => {
    await fc.assert(
      fc.property(histories(), ({ servers, saved }) => {
        const merged = servers.reduce(mergePosts)
        for (const id of saved.keys()) expect(classifyRevision(merged, id)).toBeDefined()
      }),
    )
  })

  test('keeps exactly the revisions without descendants as heads', async () => {
    await fc.assert(
      fc.property(histories(), ({ servers, saved }) => {
        const heads = [...saved.keys()].filter((id) =>
          [...saved.keys()].every((other) => other === id || !descends(saved, other, id)),
        )
        expect([...headIds(servers.reduce(mergePosts))].sort()).toEqual(heads.sort())
      }),
    )
  })

  test('keeps a head until it is proven to be an ancestor', async () => {
    await fc.assert(
      fc.property(histories(), ({ servers, saved }) => {
        const complete = servers.reduce(mergePosts)
        const truncated = servers
          .map((value) => ({ ...value, ancestors: newestAncestors(value.ancestors, 2) }))
          .reduce(mergePosts)
        expect(headIds(truncated)).toEqual(expect.arrayContaining([...headIds(complete)]))
        const proofs = headIds(truncated).filter((id) =>
          headIds(truncated).some((other) => other !== id && descends(saved, other, id)),
        )
        expect(headIds(dropSupersededHeads(truncated, new Set(proofs)))).toEqual(headIds(complete))
      }),
    )
  })
})

describe('merging unrelated values', () => {
  // A value of another history under the same key, as a tampered store could hold.
  mergeLaws(mergePosts, truncatedPosts)
})

describe('merging duplicate revisions', () => {
  const root = revisionOf({ title: 'A' })

  test('keeps the smaller clock and time', () => {
    const later = { ...root, clock: root.clock + 9, savedAtMs: root.savedAtMs + 9 }
    const merged = mergePosts(newPost('p', later), newPost('p', root))
    expect(merged.heads).toEqual([root])
  })

  test('prefers the inline revision to a reference', () => {
    const byReference = fitHeads(newPost('p', root), 10).value
    expect(byReference.heads.map(isReference)).toEqual([true])
    expect(mergePosts(byReference, newPost('p', root)).heads).toEqual([root])
  })

  test('ignores a revision that is already an ancestor (a replayed PUT)', () => {
    const next = revisionOf({ title: 'B' }, [root])
    const value = addRevision(newPost('p', root), next)
    expect(addRevision(value, root)).toEqual(value)
    expect(addRevision(value, next)).toEqual(value)
  })
})

test('mergePosts preserves unknown fields from both sides', () => {
  const root = revisionOf({ title: 'A' })
  const a = { ...newPost('p', root), mood: 'glad' } as PostValue
  const b = newPost('p', { ...root, shade: 7 } as typeof root)
  const parsed = [a, b].map((value) => posts.parse(posts.encode(value)))
  const [left, right] = parsed.map((result) => (result.kind === 'value' ? result.value : undefined))
  expect(mergePosts(left!, right!)).toMatchObject({ mood: 'glad', heads: [{ shade: 7 }] })
})

describe('preparing a post for storage', () => {
  test('droppedHeads returns the replaced revisions', () => {
    const root = revisionOf({ title: 'A' })
    const before = newPost('p', root)
    const after = addRevision(before, revisionOf({ title: 'B' }, [root]))
    expect(droppedHeads([before], after)).toEqual([root])
    expect(droppedHeads([before], before)).toEqual([])
  })

  test('fitHeads replaces the largest heads with references until the post fits', () => {
    const root = revisionOf({ title: 'A' })
    const small = revisionOf({ body: 'x'.repeat(1_000) }, [root])
    const large = revisionOf({ body: 'y'.repeat(400_000) }, [root])
    const huge = revisionOf({ body: 'z'.repeat(800_000) }, [root])
    const value = [small, large, huge].reduce(addRevision, newPost('p', root))
    expect(storedBytes(value)).toBeGreaterThan(limits.postBytesMax)
    const { value: fitted, referenced } = fitHeads(value)
    expect(storedBytes(fitted)).toBeLessThanOrEqual(limits.postBytesMax)
    expect(referenced.map(({ id }) => id)).toEqual([huge.id])
    expect(fitted.heads.filter(isReference).map(({ id }) => id)).toEqual([huge.id])
    expect(mergePosts(fitted, value)).toEqual(value)
  })

  test('encoding keeps the newest 500 ancestors and their parent ids', () => {
    let value = newPost('p', revisionOf({ title: '0' }))
    const all = [value.heads[0]!]
    for (let n = 1; n <= 520; n++) {
      const next = revisionOf({ title: String(n) }, [all.at(-1) as never])
      all.push(next)
      value = addRevision(value, next)
    }
    const parsed = posts.parse(posts.encode(value))
    const read = parsed.kind === 'value' ? parsed.value : undefined
    expect(read?.ancestors).toHaveLength(limits.postAncestorsMax)
    expect(read?.ancestors[0]?.id).toBe(all.at(-2)!.id)
    expect(classifyRevision(read!, all.at(-502)!.id)).toBe('ancestor')
    expect(classifyRevision(read!, all.at(-503)!.id)).toBeUndefined()
    expect(storedBytes(read)).toBeLessThan(limits.postBytesMax / 4)
  })
})

describe('slugs of a post', () => {
  test('changing the slug closes the previous claim', () => {
    const held = holdSlug(holdSlug([], 'old', 10), 'new', 20)
    expect(held).toEqual([
      { slug: 'new', sinceMs: 20 },
      { slug: 'old', sinceMs: 10, untilMs: 20 },
    ])
    expect(holdSlug(held, 'new', 30)).toEqual(held)
  })

  test.each([0, 25])(
    'claims the slug again when another server ended a later period at %i',
    (untilMs) => {
      const merged = [
        { slug: 'a', sinceMs: 10 },
        { slug: 'a', sinceMs: 20, untilMs },
      ]
      const held = holdSlug(merged, 'a', 30)
      expect(latestSlugClaims(held)).toEqual([{ slug: 'a', sinceMs: 30 }])
      expect(holdSlug(held, 'a', 40)).toEqual(held)
    },
  )

  test('reusing a slug starts a new period that a stale replica cannot close', () => {
    const first = holdSlug(holdSlug([], 'a', 10), 'b', 20)
    const again = holdSlug(first, 'a', 20)
    expect(latestSlugClaims(again)).toEqual([
      { slug: 'a', sinceMs: 20 },
      { slug: 'b', sinceMs: 20, untilMs: 20 },
    ])
    const root = revisionOf({ title: 'A' })
    const stale = { ...newPost('p', root), slugs: first }
    const merged = mergePosts({ ...newPost('p', root), slugs: again }, stale)
    expect(latestSlugClaims(merged.slugs).find(({ slug }) => slug === 'a')).toEqual({
      slug: 'a',
      sinceMs: 20,
    })
  })

  test('a closed claim wins over its open copy', () => {
    const root = revisionOf({ title: 'A' })
    const open = { ...newPost('p', root), slugs: [{ slug: 'a', sinceMs: 1 }] }
    const closed = { ...newPost('p', root), slugs: [{ slug: 'a', sinceMs: 1, untilMs: 5 }] }
    expect(mergePosts(open, closed).slugs).toEqual(closed.slugs)
  })
})

test('mergePosts keeps the listing memberships of both sides', () => {
  const value = newPost('p', revisionOf({ title: 'A' }))
  const here = addMemberships(value, [{ index: 'all', atMs: 5 }])
  const there = addMemberships(value, [{ index: 'tag/a', atMs: 5 }])
  expect(mergePosts(here, there).places).toEqual([
    { index: 'all', atMs: 5 },
    { index: 'tag/a', atMs: 5 },
  ])
})
