import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import {
  planPage,
  assemblePage,
  type Page,
  type PageRequest,
} from '../../../buckets/listings/listing-pages.ts'
import { planRelocation, applyRelocation } from '../../../buckets/listings/listing-split.ts'
import {
  tombstoneRetentionMs,
  compact,
  compareFreshness,
  countPresent,
  emptyDirectory,
  mergeListings,
  withSegmentCount,
  putEntries,
  segmentId,
  sortKey,
  sortTime,
} from '../../../buckets/listings/listing.ts'
import type {
  Directory,
  Entry,
  Listing,
  Segment,
} from '../../../buckets/listings/listing-schema.ts'
import { mergeLaws } from '../../support/laws.ts'

const texts = fc.constantFrom('', 'a', 'b', 'c')
const entry: fc.Arbitrary<Entry<number>> = fc.record({
  id: fc.constantFrom('p', 'q', 'r'),
  sort: fc.constantFrom('1', '2', '3'),
  clock: fc.nat(3),
  version: fc.constantFrom('x', 'y', 'x.y'),
  present: fc.boolean(),
  data: fc.option(fc.nat(2)),
})
const directories: fc.Arbitrary<Listing<number>> = fc.record({
  schema: fc.constant(1),
  kind: fc.constant('directory'),
  floor: texts,
  segments: fc.array(
    fc
      .tuple(texts, fc.nat(3), fc.nat(3))
      .map(([from, count, clock]) => ({ id: segmentId(from), from, count, clock })),
    { maxLength: 3 },
  ),
  entries: fc.array(entry, { maxLength: 5 }),
})
const segments: fc.Arbitrary<Listing<number>> = fc.record({
  schema: fc.constant(1),
  kind: fc.constant('segment'),
  from: fc.constant('a'),
  entries: fc.array(entry, { maxLength: 5 }),
})

describe('merging directories', () => {
  mergeLaws<Listing<number>>(mergeListings, directories)
})
describe('merging segments', () => {
  mergeLaws<Listing<number>>(mergeListings, segments)
})

describe('sort keys', () => {
  test('order by time, then id, also before 1970', () => {
    const times = [-2_000_000_000_000, -1, 0, 1, 999, 1_000, 1_764_000_000_000]
    const keys = times.map((ms) => sortKey(ms, 'b'))
    expect([...keys].sort()).toEqual(keys)
    expect(keys.map(sortTime)).toEqual(times)
    expect(sortKey(5, 'a') < sortKey(5, 'b')).toBe(true)
  })
})

describe('listing entries', () => {
  const at = (clock: number, version: string): Entry<number> => ({
    id: 'p',
    sort: '1',
    clock,
    version,
    present: true,
    data: 1,
  })

  test('are ordered by clock, then by number of heads', () => {
    const [a, b] = ['a'.repeat(64), 'b'.repeat(64)]
    expect(compareFreshness(at(2, a), at(1, b))).toBeGreaterThan(0)
    expect(compareFreshness(at(2, `${a}.${b}`), at(2, b))).toBeGreaterThan(0)
    expect(compareFreshness(at(2, b), at(2, a))).toBeGreaterThan(0)
  })

  test('tombstones hide stale entries and are dropped after 30 days', () => {
    const now = tombstoneRetentionMs * 2
    const tombstone: Entry<number> = {
      ...at(now - tombstoneRetentionMs, 'a'),
      present: false,
      data: null,
    }
    const value = putEntries(emptyDirectory<number>(), [at(1, 'a'), tombstone])
    expect(value.entries).toEqual([tombstone])
    expect(compact(value, now)).toBe(value)
    expect(compact(value, now + 1).entries).toEqual([])
  })
})

/** Builds a listing of `count` posts, split into small segments. */
function listing(
  count: number,
  isAbsent: (n: number) => boolean = () => false,
): { directory: Directory<number>; segments: Map<string, Segment<number>> } {
  const entries = Array.from({ length: count }, (_, n): Entry<number> => {
    const id = `p${String(n).padStart(3, '0')}`
    const present = !isAbsent(n)
    return {
      id,
      sort: sortKey(n * 1_000, id),
      clock: 1,
      version: 'v',
      present,
      data: present ? n : null,
    }
  })
  const unsplit = putEntries(emptyDirectory<number>(), entries)
  const plan = planRelocation(unsplit, unsplit, 1_500)
  if (plan === undefined) return { directory: unsplit, segments: new Map() }
  const segments = new Map(plan.moves.map((move) => [segmentId(move.from), move]))
  const directory = plan.moves.reduce<Directory<number>>(
    (noted, move) => withSegmentCount(noted, move.from, countPresent(noted, move), 5),
    applyRelocation(unsplit, plan),
  )
  return { directory, segments }
}

type SplitListing = ReturnType<typeof listing>

function readPage(
  split: SplitListing,
  request: PageRequest,
): Page<number> & { readonly reads: number } {
  const plan = planPage(split.directory, request)
  const read = new Map(plan.segments.map((ref) => [ref.id, split.segments.get(ref.id)!]))
  return { ...assemblePage(split.directory, plan, read), reads: plan.segments.length }
}

function walk(split: SplitListing, request: PageRequest): (number | null)[] {
  const collected: (number | null)[] = []
  for (let next: string | null | undefined; next !== null;) {
    const page = readPage(split, next === undefined ? request : { ...request, cursor: next })
    expect(page.reads).toBeLessThanOrEqual(3)
    expect(page.entries.length).toBeLessThanOrEqual(request.limit)
    collected.push(...page.entries.map((found) => found.data))
    next = page.next
  }
  return collected
}

describe('listing pagination', () => {
  const numbers = (count: number): number[] => Array.from({ length: count }, (_, n) => n)

  test('returns each live entry once, in order, with at most three reads per page', async () => {
    const requests = fc.record({
      count: fc.integer({ min: 0, max: 120 }),
      limit: fc.integer({ min: 1, max: 40 }),
      gap: fc.integer({ min: 2, max: 9 }),
      order: fc.constantFrom('ascending' as const, 'descending' as const),
    })
    await fc.assert(
      fc.property(requests, ({ count, limit, gap, order }) => {
        const isAbsent = (n: number): boolean => n % gap === 0
        const expected = numbers(count).filter((n) => !isAbsent(n))
        if (order === 'descending') expected.reverse()
        expect(walk(listing(count, isAbsent), { order, limit })).toEqual(expected)
      }),
    )
  })

  test('finds a page by number without reading earlier segments', () => {
    const split = listing(120)
    expect(split.segments.size).toBeGreaterThan(6)
    for (let page = 1; page <= 12; page++) {
      const found = readPage(split, { order: 'descending', limit: 10, page })
      expect(found.entries.map((each) => each.data)).toEqual(
        numbers(120)
          .reverse()
          .slice((page - 1) * 10, page * 10),
      )
      expect(found.reads).toBeLessThanOrEqual(3)
      expect(found.total).toBe(120)
      expect(found.next === null).toBe(page === 12)
    }
    expect(readPage(split, { order: 'descending', limit: 10, page: 40 }).entries).toEqual([])
  })

  test('returns a full page from any cursor', () => {
    const split = listing(120)
    for (let n = 0; n <= 120; n++) {
      const cursor = sortKey(n * 1_000, '')
      const page = readPage(split, { order: 'descending', limit: 8, cursor })
      const expected = numbers(n).reverse().slice(0, 8)
      expect(page.entries.map((found) => found.data)).toEqual(expected)
    }
  })

  test('serves the first page from the directory alone', () => {
    expect(readPage(listing(120), { order: 'descending', limit: 5 }).reads).toBe(0)
  })

  test('excludes scheduled entries from pages and the total', () => {
    const split = listing(60)
    const below = sortKey(57 * 1_000 + 1, '')
    const page = readPage(split, { order: 'descending', limit: 4, below })
    expect(page.entries.map((found) => found.data)).toEqual([57, 56, 55, 54])
    expect(page.total).toBe(58)
    expect(walk(split, { order: 'descending', limit: 7, below })).toEqual(numbers(58).reverse())
  })

  test('shows a misplaced entry at its correct position', () => {
    const split = listing(60)
    const stray: Entry<number> = {
      id: 'x',
      sort: sortKey(500, 'x'),
      clock: 1,
      version: 'v',
      present: true,
      data: 77,
    }
    const withStray = { ...split, directory: putEntries(split.directory, [stray]) }
    expect(readPage(withStray, { order: 'descending', limit: 60, page: 1 }).entries[0]?.data).toBe(
      59,
    )
    expect(walk(withStray, { order: 'descending', limit: 60 }).slice(-2)).toEqual([77, 0])
    expect(walk(withStray, { order: 'ascending', limit: 60 }).slice(0, 2)).toEqual([0, 77])
  })

  test('shows a moved post once, even before its tombstone is written', () => {
    const split = listing(5)
    const moved: Entry<number> = {
      ...split.directory.entries[0]!,
      sort: sortKey(9_000, 'p000'),
      clock: 2,
    }
    const directory = putEntries(split.directory, [moved])
    expect(walk({ ...split, directory }, { order: 'descending', limit: 9 })).toEqual([
      0, 4, 3, 2, 1,
    ])
    const tombstone: Entry<number> = {
      ...split.directory.entries[0]!,
      clock: 2,
      present: false,
      data: null,
    }
    const withTombstone = putEntries(directory, [tombstone])
    expect(walk({ ...split, directory: withTombstone }, { order: 'descending', limit: 9 })).toEqual(
      [0, 4, 3, 2, 1],
    )
  })

  test('returns a next cursor when a segment is unreadable', () => {
    const split = listing(60)
    const plan = planPage(split.directory, { order: 'ascending', limit: 5 })
    const page = assemblePage(split.directory, plan, new Map())
    expect(page.entries).toEqual([])
    expect(page.next).not.toBeNull()
  })
})
