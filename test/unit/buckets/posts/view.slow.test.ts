import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { newestAncestors } from '../../../../buckets/lattice.ts'
import { addRevision, fitHeads, mergePosts, newPost } from '../../../../buckets/posts/bucket.ts'
import {
  hasValidHash,
  withoutMetadata,
  type PostFields,
  type PostValue,
  type Revision,
} from '../../../../buckets/posts/schema.ts'
import {
  mergeRevision,
  neededBases,
  findSupersededHeads,
  view,
} from '../../../../buckets/posts/view.ts'
import type { View } from '../../../../buckets/posts/view.ts'
import {
  descends,
  histories,
  readBases,
  revisionOf,
  rootFields,
} from '../../../support/histories.ts'
import { rounds } from '../../../support/rounds.ts'

const byId = (...revisions: readonly Revision[]): ReadonlyMap<string, Revision> =>
  new Map(revisions.map((revision) => [revision.id, revision]))

function post(...revisions: readonly Revision[]): PostValue {
  return revisions.slice(1).reduce(addRevision, newPost('p', revisions[0]!))
}

function resolveView(value: PostValue, saved: ReadonlyMap<string, Revision>): View {
  return view(value, readBases(value, saved))!
}

/** A save of `parents` at a time, changing some fields of the first. */
function save(parents: readonly Revision[], change: Partial<PostFields>, nowMs: number): Revision {
  return revisionOf({ ...parents[0]!.fields, ...change }, parents, { nowMs })
}

const root = revisionOf(rootFields)

describe('merging two concurrent saves', () => {
  test('combines edits to different fields and lines without a conflict', () => {
    const ana = save([root], { title: 'Better', body: 'ONE\ntwo\nthree\nfour\nfive\n' }, 2_000)
    const ben = save(
      [root],
      { tags: ['a', 'b', 'c'], body: 'one\ntwo\nthree\nfour\nFIVE\n' },
      3_000,
    )
    const result = resolveView(post(root, ana, ben), byId(root))
    expect(result).toMatchObject({
      fields: { title: 'Better', tags: ['a', 'b', 'c'], body: 'ONE\ntwo\nthree\nfour\nFIVE\n' },
      conflicts: [],
      heads: [ana.id, ben.id].sort(),
      updatedAtMs: 3_000,
      isPending: false,
    })
  })

  test('shows the later of two titles and records a conflict', () => {
    const ana = save([root], { title: 'By Ana' }, 2_000)
    const ben = save([root], { title: 'By Ben' }, 3_000)
    const result = resolveView(post(root, ben, ana), byId(root))
    expect(result.fields.title).toBe('By Ben')
    expect(result.conflicts).toMatchObject([
      { field: 'title', base: root.id, hidden: ana.id, shown: ben.id },
    ])
  })

  test('shows the later edit of a line and records the conflicting ranges', () => {
    const ana = save([root], { body: 'zero\none\nTWO by Ana\nthree\nfour\nfive\n' }, 2_000)
    const ben = save([root], { body: 'one\nzwei von Ben\nthree\nfour\nfive\n' }, 3_000)
    const result = resolveView(post(root, ana, ben), byId(root))
    expect(result.fields.body).toBe('zero\none\nzwei von Ben\nthree\nfour\nfive\n')
    expect(result.conflicts).toMatchObject([
      {
        field: 'body',
        hidden: ana.id,
        shown: ben.id,
        range: { base: [1, 2], hidden: [2, 3], shown: [1, 2] },
      },
    ])
  })

  test('combines edits to different words of one line', () => {
    const line = (text: string): Partial<PostFields> => ({ body: `${text}\n` })
    const start = revisionOf(line('The cat sat on the old mat.'))
    const ana = save([start], line('The grey cat sat on the old mat.'), 2_000)
    const ben = save([start], line('The cat sat on the new mat.'), 3_000)
    expect(resolveView(post(start, ana, ben), byId(start)).fields.body).toBe(
      'The grey cat sat on the new mat.\n',
    )
  })

  test('reports no conflict for identical changes', () => {
    const ana = save([root], { title: 'Same' }, 2_000)
    const ben = revisionOf({ ...root.fields, title: 'Same' }, [root], { author: 'ben' })
    expect(resolveView(post(root, ana, ben), byId(root))).toMatchObject({
      fields: { title: 'Same' },
      conflicts: [],
    })
  })

  test('applies tag additions and removals from both sides', () => {
    const ana = save([root], { tags: ['b', 'x'] }, 2_000)
    const ben = save([root], { tags: ['a', 'b', 'y'] }, 3_000)
    expect(resolveView(post(root, ana, ben), byId(root)).fields.tags).toEqual(['b', 'x', 'y'])
  })
})

test('merging three saves attributes a conflict to the revision that lost the line', () => {
  const ana = save([root], { body: 'ONE\ntwo\nthree\nfour\nfive\n' }, 2_000)
  const ben = save([root], { body: 'one\ntwo\nthree\nfour\nFIVE\n' }, 3_000)
  const cleo = save([root], { body: 'eins\ntwo\nthree\nfour\nfive\n', title: 'Third' }, 4_000)
  const result = resolveView(post(root, ana, ben, cleo), byId(root))
  expect(result.fields).toMatchObject({ title: 'Third', body: 'eins\ntwo\nthree\nfour\nFIVE\n' })
  // Ben did not change that line, although his save was merged after Ana's.
  expect(result.conflicts).toMatchObject([
    { field: 'body', hidden: ana.id, shown: cleo.id, range: { hidden: [0, 1], shown: [0, 1] } },
  ])
})

describe('a deletion concurrent with another save', () => {
  test.each([
    ['the deletion is later', 2_000, 3_000],
    ['the edit is later', 3_000, 2_000],
  ])('keeps the edit as a draft and records a conflict (%s)', (_when, editMs, deletionMs) => {
    const live = revisionOf({ ...rootFields, status: 'published' })
    const edit = save([live], { title: 'Still here' }, editMs)
    const deletion = save([live], { status: 'deleted' }, deletionMs)
    const result = resolveView(post(live, edit, deletion), byId(live))
    expect(result.fields).toMatchObject({ title: 'Still here', status: 'draft' })
    expect(result.conflicts).toMatchObject([
      { field: 'status', hidden: deletion.id, shown: edit.id, base: live.id },
    ])
  })

  test('wins if the other save changed nothing', () => {
    const deletion = save([root], { status: 'deleted' }, 2_000)
    const idle = save([root], {}, 3_000)
    expect(resolveView(post(root, deletion, idle), byId(root))).toMatchObject({
      fields: { status: 'deleted' },
      conflicts: [],
    })
  })

  test('causes no conflict if both saves delete the post', () => {
    const ana = save([root], { status: 'deleted' }, 2_000)
    const ben = save([root], { status: 'deleted', title: 'Bye' }, 3_000)
    expect(resolveView(post(root, ana, ben), byId(root))).toMatchObject({
      fields: { status: 'deleted', title: 'Bye' },
      conflicts: [],
    })
  })
})

describe('a withdrawal concurrent with other saves', () => {
  const live = revisionOf({ ...rootFields, status: 'published' })
  const withdrawnAt = (ms: number): Partial<PostFields> => ({
    status: 'deleted',
    withdrawn: new Date(ms).toISOString(),
  })
  const anyChange = fc.record<Partial<PostFields>>(
    {
      title: fc.string(),
      status: fc.constantFrom('draft', 'published', 'deleted'),
      body: fc.constantFrom('one\n', 'two\n'),
    },
    { requiredKeys: [] },
  )

  test('wins regardless of their changes and clocks', async () => {
    const others = fc.array(fc.record({ change: anyChange, ms: fc.integer({ min: 2_000 }) }), {
      maxLength: 4,
    })
    await fc.assert(
      fc.property(others, fc.integer({ min: 2_000, max: 9_000_000 }), (all, ms) => {
        const withdrawal = save([live], withdrawnAt(ms), ms)
        const saves = all.map((each) => save([live], each.change, each.ms))
        const result = resolveView(post(live, ...saves, withdrawal), byId(live))
        expect(result.fields).toMatchObject(withdrawnAt(ms))
      }),
    )
  })

  test('can be reversed by republishing, after which a new withdrawal wins again', () => {
    const withdrawal = save([live], withdrawnAt(2_000), 2_000)
    const again = save([withdrawal], { status: 'published' }, 3_000)
    const edit = save([live], { title: 'Late' }, 4_000)
    const result = resolveView(post(live, withdrawal, again), byId(live, withdrawal))
    expect(result.fields.status).toBe('published')
    expect(result.fields).not.toHaveProperty('withdrawn')
    const concurrent = resolveView(post(live, withdrawal, again, edit), byId(live, withdrawal))
    expect(concurrent.fields).toMatchObject({ status: 'published', title: 'Late' })
    const twice = save([again], withdrawnAt(5_000), 5_000)
    const other = save([again], { title: 'Later' }, 6_000)
    const both = resolveView(
      post(live, withdrawal, again, twice, other),
      byId(live, withdrawal, again),
    )
    expect(both.fields).toMatchObject({ ...withdrawnAt(5_000), title: 'Later' })
  })
})

test('a stale save is three-way merged with later saves, using its base revision', () => {
  const second = save([root], { body: 'ONE\ntwo\nthree\nfour\nfive\n' }, 2_000)
  const third = save([second], { body: 'ONE\nTWO\nthree\nfour\nfive\n' }, 3_000)
  const stale = save([root], { body: 'one\ntwo\nthree\nfour\nfive\nsix\n' }, 4_000)
  const result = resolveView(post(root, second, third, stale), byId(root, second))
  expect(result).toMatchObject({
    fields: { body: 'ONE\nTWO\nthree\nfour\nfive\nsix\n' },
    conflicts: [],
    heads: [third.id, stale.id].sort(),
  })
})

test('restoring a revision keeps a concurrent edit to other lines', () => {
  const second = save([root], { body: 'ONE\ntwo\nthree\nfour\nfive\n' }, 2_000)
  const restore = save([second], { body: rootFields.body }, 3_000)
  const edit = save([second], { body: 'ONE\ntwo\nthree\nfour\nFIVE\n' }, 4_000)
  expect(resolveView(post(root, second, restore, edit), byId(second)).fields.body).toBe(
    'one\ntwo\nthree\nfour\nFIVE\n',
  )
})

describe('criss-cross: two servers merged two heads, and both merges were edited', () => {
  const ana = save([root], { body: 'ONE\ntwo\nthree\nfour\nfive\n' }, 2_000)
  const ben = save([root], { body: 'one\ntwo\nthree\nfour\nFIVE\n' }, 3_000)
  const left = save([ana, ben], { body: 'ONE\ntwo\nTHREE\nfour\nFIVE\n' }, 4_000)
  const right = save([ben, ana], { body: 'ONE\ntwo\nthree\nFOUR by Cleo\nFIVE\n' }, 5_000)
  const saved = byId(root, ana, ben, left, right)

  test('uses the merge of the two nearest ancestors as the base, keeping all edits without a conflict', () => {
    const result = resolveView(post(root, ana, ben, left, right), saved)
    expect(result.fields.body).toBe('ONE\ntwo\nTHREE\nFOUR by Cleo\nFIVE\n')
    expect(result.conflicts).toEqual([])
  })

  test('a change that one side reverted stays reverted', () => {
    const back = save([ana, ben], { body: 'one\ntwo\nthree\nfour\nfive\n' }, 4_000)
    const result = resolveView(post(root, ana, ben, back, right), byId(root, ana, ben, back, right))
    // Against Ana's or Ben's text alone one of the two lines would seem to be changed by `right`.
    expect(result.fields.body).toBe('one\ntwo\nthree\nFOUR by Cleo\nfive\n')
  })

  test('reads both merge bases and their common ancestor', () => {
    const value = post(root, ana, ben, left, right)
    expect([...readBases(value, saved).keys()].sort()).toEqual([root.id, ana.id, ben.id].sort())
  })
})

describe('open conflicts', () => {
  const ana = save([root], { title: 'By Ana' }, 2_000)
  const ben = save([root], { title: 'By Ben' }, 3_000)
  const conflicted = resolveView(post(root, ana, ben), byId(root))
  const merge = mergeRevision(conflicted)

  test('stay open in an automatic merge revision and in edits based on it', () => {
    const edit = revisionOf({ ...merge.fields, body: 'more\n' }, [merge], {
      conflicts: merge.conflicts,
    })
    const result = resolveView(post(root, ana, ben, merge, edit), byId(root))
    expect(result.conflicts).toEqual(conflicted.conflicts)
    expect(result.heads).toEqual([edit.id])
  })

  test('are resolved if either side resolves them', () => {
    const settled = revisionOf({ ...merge.fields, title: 'Ours' }, [merge], { conflicts: [] })
    const edit = revisionOf({ ...merge.fields, summary: 'S' }, [merge], {
      conflicts: merge.conflicts,
    })
    expect(resolveView(post(root, ana, ben, merge, settled, edit), byId(merge))).toMatchObject({
      fields: { title: 'Ours', summary: 'S' },
      conflicts: [],
    })
  })
})

describe('view with unreadable revisions', () => {
  const ana = save([root], { title: 'By Ana' }, 2_000)
  const ben = save([root], { body: 'Ben\n' }, 3_000)
  const value = post(root, ana, ben)

  test('shows only the latest head, as pending, and still requests the base', () => {
    expect(neededBases(value, new Map())).toEqual([root.id])
    expect(view(value, new Map())).toMatchObject({
      fields: ben.fields,
      heads: [ben.id],
      isPending: true,
    })
  })

  test.each([
    ['a stale edit of the draft', { body: 'Ben\n' }, 'published'],
    ['a deletion', { status: 'deleted' }, 'deleted'],
  ] as const)('applies only the retractions of %s to a published post', (_name, change, status) => {
    const draft = revisionOf({ ...rootFields, status: 'draft', publishedAt: null })
    const stale = save([draft], change, 3_000)
    const pending = post(draft, save([draft], { status: 'published' }, 2_000), stale)
    expect(view(pending, new Map(), 'readers')?.fields.status).toBe(status)
    expect(view(pending, new Map(), 'authors')?.heads).toEqual([stale.id])
  })

  test('rejects saving a pending view as a merge', () => {
    expect(() => mergeRevision(view(value, new Map())!)).toThrow('pending')
  })

  test('shows the latest readable head if a referenced head is missing', () => {
    const large = save([root], { body: 'x'.repeat(20_000) }, 9_000)
    const fitted = fitHeads(post(root, ana, large), 15_000).value
    expect(view(fitted, byId(root))).toMatchObject({ fields: ana.fields, isPending: true })
    expect(view(fitted, byId(root, large))).toMatchObject({ isPending: false })
  })

  test('returns undefined if no head is readable', () => {
    expect(view(fitHeads(newPost('p', ana), 10).value, new Map())).toBeUndefined()
  })
})

test('merging unrelated revisions shows the later one and reports each difference as a conflict', () => {
  const one = revisionOf({ title: 'One', body: 'one\n', tags: ['x'] }, [], { nowMs: 1_000 })
  const two = revisionOf({ title: 'Two', body: 'two\n', tags: ['y'] }, [], { nowMs: 2_000 })
  const result = resolveView(mergePosts(newPost('p', one), newPost('p', two)), new Map())
  expect(result.fields).toMatchObject({ title: 'Two', body: 'two\n', tags: ['x', 'y'] })
  expect(result.conflicts.map(({ field, base }) => [field, base]).sort()).toEqual([
    ['body', null],
    ['slug', null],
    ['title', null],
  ])
})

describe('a history longer than the 500 stored ancestors', () => {
  const chain = [root]
  for (let n = 1; n <= 560; n++) {
    chain.push(save([chain.at(-1)!], { title: `Title ${n}` }, 2_000 + n))
  }
  const saved = byId(...chain)
  const long = chain.slice(1).reduce(addRevision, newPost('p', root))
  const remembered = { ...long, ancestors: newestAncestors(long.ancestors, 500) }

  test('finds an old merge base by reading revisions', () => {
    const stale = save([chain[20]!], { body: 'stale\n' }, 9_000)
    const value = addRevision(remembered, stale)
    expect(neededBases(value, new Map())).not.toEqual([])
    const result = resolveView(value, saved)
    expect(result).toMatchObject({
      fields: { title: 'Title 560', body: 'stale\n' },
      conflicts: [],
      isPending: false,
    })
    // Reads only from the oldest stored ancestor down to the base.
    expect(readBases(value, saved).size).toBeLessThanOrEqual(560 - 500 - 20 + 3)
  })

  test('recognises the head of a stale sibling as an ancestor', () => {
    const value = mergePosts(remembered, newPost('p', chain[20]!))
    expect(value.heads).toHaveLength(2)
    const bases = readBases(value, saved)
    expect([...findSupersededHeads(value, bases)]).toEqual([chain[20]!.id])
    expect(view(value, bases)).toMatchObject({
      heads: [chain[560]!.id],
      fields: { title: 'Title 560' },
      isPending: false,
    })
  })
})

describe('the view of any history', () => {
  test('is the same whatever the order of merging, and equal on two servers', async () => {
    const shuffled = histories().chain((history) =>
      fc.tuple(
        fc.constant(history),
        fc.shuffledSubarray([...history.moments], { minLength: history.moments.length }),
      ),
    )
    await fc.assert(
      fc.property(shuffled, ([{ moments, saved }, mixed]) => {
        const one = moments.reduce(mergePosts)
        const other = mixed.reduce(mergePosts)
        expect(resolveView(other, saved)).toEqual(resolveView(one, saved))
      }),
    )
  })

  test('does not depend on how many ancestors are stored', async () => {
    await fc.assert(
      fc.property(histories(), fc.nat(3), ({ servers, saved }, kept) => {
        const complete = servers.reduce(mergePosts)
        const truncated = { ...complete, ancestors: newestAncestors(complete.ancestors, kept) }
        expect(resolveView(truncated, saved)).toEqual(resolveView(complete, saved))
      }),
      { numRuns: rounds(100, 300) },
    )
  })

  test('does not depend on revisions that it did not request', async () => {
    await fc.assert(
      fc.property(histories(), ({ servers, saved }) => {
        const value = servers.reduce(mergePosts)
        expect(view(value, readBases(value, saved))).toEqual(view(value, saved))
      }),
    )
  })

  test('is pending, with a single head, exactly when a needed revision is missing', async () => {
    await fc.assert(
      fc.property(histories(), fc.func(fc.boolean()), ({ servers, saved }, can) => {
        const value = servers.reduce(mergePosts)
        const bases = readBases(value, saved, can)
        const result = view(value, bases)!
        expect(result.isPending).toBe(neededBases(value, bases).length > 0)
        if (!result.isPending) return
        expect(result.heads).toHaveLength(1)
        const { fields } = saved.get(result.heads[0]!)!
        const isDeleted = value.heads.some(({ id }) => saved.get(id)?.fields.status === 'deleted')
        const status = isDeleted && fields.status === 'published' ? 'draft' : fields.status
        expect(withoutMetadata(result.fields)).toEqual({ ...fields, status })
      }),
    )
  })

  test('shows only heads, and supersedes all of them when saved as a merge revision', async () => {
    await fc.assert(
      fc.property(histories(), ({ servers, saved }) => {
        const value = servers.reduce(mergePosts)
        const result = resolveView(value, saved)
        for (const id of result.heads) {
          expect(result.heads.some((other) => other !== id && descends(saved, other, id))).toBe(
            false,
          )
        }
        const merge = mergeRevision(result)
        const merged = addRevision(value, merge)
        expect(merged.heads).toEqual([merge])
        expect(hasValidHash(merge)).toBe(true)
        expect(resolveView(merged, saved)).toMatchObject({
          fields: result.fields,
          conflicts: result.conflicts,
          isPending: false,
        })
      }),
    )
  })
})
