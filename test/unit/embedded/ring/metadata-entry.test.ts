import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { sortedProps, type PropValue } from '../../../../src/embedded/ring/bucket-props.ts'
import {
  entryFromJson,
  entryToJson,
  mergeEntries,
  overwriteEntry,
  resolveEntry,
} from '../../../../src/embedded/ring/metadata-entry.ts'
import type { MetadataEntry } from '../../../../src/embedded/ring/metadata-entry.ts'
import { mergeLaws } from '../../../support/laws.ts'

const props = (entries: Readonly<Record<string, PropValue>>) => sortedProps(Object.entries(entries))
const set = (entries: Readonly<Record<string, PropValue>>, actor: string, on?: MetadataEntry) =>
  overwriteEntry(on, actor, props(entries))

/** Generates entries from random writes and merges on three members. */
const entries: fc.Arbitrary<MetadataEntry> = fc
  .array(fc.tuple(fc.nat(2), fc.nat(2)), { minLength: 1, maxLength: 8 })
  .map((steps) => {
    const members: (MetadataEntry | undefined)[] = [undefined, undefined, undefined]
    for (const [at, from] of steps) {
      const [local, remote] = [members[at], members[from]]
      if (at === from || remote === undefined) {
        // Derive the value from the dot, so that equal dots have equal values across histories.
        const count = (local?.clock.get(`m${at}`) ?? 0) + 1
        members[at] = set({ n_val: at * 100 + count }, `m${at}`, local)
      } else members[at] = local === undefined ? remote : mergeEntries(local, remote)
    }
    return members.find((entry) => entry !== undefined)!
  })

describe('mergeEntries', () => {
  mergeLaws(mergeEntries, entries)

  test('does not resurrect an overwritten value', () => {
    const first = set({ n_val: 2 }, 'a')
    const second = set({ n_val: 3 }, 'b', first)
    expect(resolveEntry(mergeEntries(second, first))?.get('n_val')).toBe(3)
    expect(mergeEntries(first, second).values).toHaveLength(1)
  })

  test('prefers an update to a concurrent deletion', () => {
    const first = set({ n_val: 2 }, 'a')
    const removed = overwriteEntry(first, 'b', undefined)
    expect(resolveEntry(removed)).toBeUndefined()
    const merged = mergeEntries(removed, set({ n_val: 4 }, 'a', first))
    expect(resolveEntry(merged)?.get('n_val')).toBe(4)
  })
})

describe('resolveEntry with concurrent changes', () => {
  test.each<readonly [string, PropValue, PropValue, PropValue]>([
    ['allow_mult', true, false, true],
    ['last_write_wins', true, false, false],
    ['notfound_ok', false, true, true],
    ['basic_quorum', true, false, false],
    ['n_val', 3, 5, 5],
    ['w', 'quorum', 3, 'quorum'],
    ['pw', 0, 2, 2],
    ['sync_on_write', 'backend', 'all', 'all'],
    ['active', false, true, true],
    [
      'precommit',
      [{ mod: 'c', fun: 'd' }],
      [{ mod: 'a', fun: 'b' }],
      [
        { mod: 'a', fun: 'b' },
        { mod: 'c', fun: 'd' },
      ],
    ],
  ])('chooses the safer value of %s', (name, one, other, expected) => {
    const merged = mergeEntries(set({ [name]: one }, 'a'), set({ [name]: other }, 'b'))
    expect(resolveEntry(merged)?.get(name)).toEqual(expected)
    const reversed = mergeEntries(set({ [name]: other }, 'b'), set({ [name]: one }, 'a'))
    expect(resolveEntry(reversed)?.get(name)).toEqual(expected)
  })

  test('keeps properties that only one side set', () => {
    const merged = mergeEntries(set({ r: 1 }, 'a'), set({ n_val: 2 }, 'b'))
    expect(resolveEntry(merged)).toEqual(props({ n_val: 2, r: 1 }))
  })
})

test('a metadata entry round-trips through JSON, and arbitrary JSON never throws', async () => {
  await fc.assert(
    fc.property(entries, (entry) => {
      const json: unknown = JSON.parse(JSON.stringify(entryToJson(entry)))
      expect(entryFromJson(json)).toEqual(entry)
    }),
  )
  await fc.assert(
    fc.property(fc.jsonValue(), (json) => {
      const entry = entryFromJson(json)
      if (entry !== undefined) expect(entryFromJson(entryToJson(entry))).toEqual(entry)
    }),
  )
})
