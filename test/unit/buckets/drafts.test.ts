import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import {
  archivedAutosaves,
  archiveVersions,
  autosave,
  mergeDrafts,
  retireVersions,
  trimmedDraft,
  activeAutosaves,
  type DraftValue,
} from '../../../buckets/drafts/bucket.ts'
import { defaultFields } from '../../../buckets/posts/fields/post-fields.ts'
import { mergeLaws } from '../../support/laws.ts'

const identity = { postId: 'post', author: 'ana' }
const id = (n: number): string => String(n).padStart(64, '0')

function type(before: DraftValue | undefined, n: number): DraftValue {
  const save = { id: id(n), replaces: [id(n - 1)], fields: defaultFields, basedOn: [] }
  return trimmedDraft(autosave(identity, before, { ...save, clock: n, savedAtMs: n }))
}

const states = [type(undefined, 1)]
for (let n = 2; n <= 120; n++) states.push(type(states.at(-1), n))
const discarded = trimmedDraft(
  retireVersions(identity, states.at(-1), { versions: [id(120)], clock: 121, savedAtMs: 121 }),
)
const otherTab = type(states[0], 500)

test('a discarded autosave does not return from a replica that missed 120 versions', () => {
  expect(activeAutosaves(mergeDrafts(discarded, states[0]!))).toEqual([])
})

test('a discarded autosave does not return through a delayed request', () => {
  expect(activeAutosaves(type(discarded, 2))).toEqual([])
})

test('a discard that arrives before its autosave also removes the preceding version', () => {
  const early = retireVersions(identity, states[0], { versions: [id(2)], clock: 3, savedAtMs: 3 })
  expect(activeAutosaves(type(early, 2))).toEqual([])
})

test('discarding an autosave keeps another tab’s autosave', () => {
  expect(activeAutosaves(mergeDrafts(discarded, otherTab))).toMatchObject([{ id: id(500) }])
})

describe('the merge of autosaves with long histories', () => {
  mergeLaws(
    mergeDrafts,
    fc.constantFrom(discarded, otherTab, ...states.filter((_, at) => at % 20 === 0)),
    40,
  )
})

test('a discard that is repeated on the other side of a partition restores no autosave', () => {
  const discard = (before: DraftValue | undefined, n: number, clock: number): DraftValue =>
    retireVersions(identity, before, { versions: [id(n)], clock, savedAtMs: clock })
  const left = type(discard(states[0], 1, 2), 10)
  const right = discard(discard(states[0], 10, 11), 1, 12)
  const merged = mergeDrafts(left, right)
  expect(activeAutosaves(merged)).toEqual([])
  expect(mergeDrafts(right, left)).toEqual(merged)
  expect(mergeDrafts(merged, left)).toEqual(merged)
  expect(activeAutosaves(type(merged, 20))).toMatchObject([{ id: id(20) }])
  const staleArchive = { versions: [id(1), id(10)], clock: 30, savedAtMs: 30 }
  expect(archivedAutosaves(archiveVersions(identity, merged, staleArchive))).toEqual([])
})
