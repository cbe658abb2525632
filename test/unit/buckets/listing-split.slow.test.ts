import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { storedBytes } from '../../../buckets/canonical-json.ts'
import {
  findSegmentsToVerify,
  planPage,
  assemblePage,
} from '../../../buckets/listings/listing-pages.ts'
import {
  planRelocation,
  applyRelocation,
  segmentSizeLimit,
} from '../../../buckets/listings/listing-split.ts'
import {
  compareFreshness,
  emptyDirectory,
  emptySegment,
  entryKey,
  mergeDirectories,
  mergeSegments,
  segmentFor,
  putEntries,
  segmentId,
  sortKey,
} from '../../../buckets/listings/listing.ts'
import type { Directory, Entry } from '../../../buckets/listings/listing-schema.ts'
import { limits } from '../../../src/common/limits.ts'
import { interleave, ListingModel, type Row } from '../../support/listing-model.ts'
import { rounds } from '../../support/rounds.ts'

const bytesMax = 500

/** A post's sort position at a given clock. It changes with every save. */
const positionAt = (id: number, clock: number): number => (id * 7 + clock * 11) % 31

/**
 * Uses few ids and times, so that writers collide. An entry is about 90 bytes. As in the store, a save writes a live
 * entry at one position and tombstones at others.
 */
const entries: fc.Arbitrary<Entry<Row>> = fc
  .tuple(fc.nat(11), fc.option(fc.nat(30), { freq: 3 }), fc.integer({ min: 1, max: 6 }))
  .map(([id, place, clock]) => {
    const home = positionAt(id, clock)
    const at = place ?? home
    return createEntry(id, at, clock, at === home)
  })

function createEntry(id: number, at: number, clock = 1, present = true): Entry<Row> {
  const name = `p${id}`
  const version = String(clock * 100 + id)
  return {
    id: name,
    sort: `${String(at).padStart(2, '0')}${name}`,
    clock,
    version,
    present,
    data: present ? id : null,
  }
}

/** Collects all entries by following `next`. */
function walk(world: ListingModel): readonly Entry<Row>[] {
  const directory = world.directory()
  const segments = world.segments()
  const collected: Entry<Row>[] = []
  for (let cursor: string | undefined; ;) {
    const plan = planPage(directory, {
      order: 'descending',
      limit: 3,
      ...(cursor === undefined ? {} : { cursor }),
    })
    expect(plan.segments.length).toBeLessThanOrEqual(3)
    const read = new Map(
      [...plan.segments, ...findSegmentsToVerify(plan)].map((ref) => [
        ref.id,
        segments.get(ref.id)!,
      ]),
    )
    const page = assemblePage(directory, plan, read)
    collected.push(...page.entries)
    if (page.next === null) return collected
    cursor = page.next
  }
}

/** A regression case: two servers split one segment at different keys, and a third writes between the splits. */
const concurrentSplits = {
  // oxfmt-ignore
  written: ([
    [0, 13, 4], [0, 11, 1], [5, 15, 1], [0, 11, 1], [0, 11, 1], [0, 2, 3], [0, 11, 1], [0, 0, 1],
    [1, 0, 1], [0, 4, 1], [0, 11, 1], [6, 2, 2], [0, 3, 1], [0, 0, 1], [0, 11, 1], [3, 1, 1], [0, 0, 1],
    [4, 8, 1], [0, 11, 1], [0, 4, 6], [0, 0, 1], [0, 0, 1], [0, 0, 1], [0, 11, 1], [0, 11, 1], [0, 0, 1],
    [0, 11, 1], [1, 18, 1],
  ] as const).map(([id, at, clock]) => createEntry(id, at, clock, at === positionAt(id, clock))),
  // oxfmt-ignore
  picks: [
    [0, 5], [1, 3], [1, 6], [2, 3], [0, 2], [0, 1], [2, 6], [0, 3], [1, 10], [1, 10], [0, 4], [0, 10],
    [2, 4], [0, 1], [0, 8], [2, 12], [3, 9], [2, 9], [0, 2], [0, 8], [0, 7], [2, 6], [0, 4], [0, 2],
    [1, 9], [0, 1], [0, 1], [0, 1], [3, 3], [3, 12], [0, 1], [0, 1], [3, 8],
    ...Array.from({ length: 32 }, () => [0, 1]),
  ] as [number, number][],
  cuts: [false, false, true],
}

describe('interleaved listing writes and splits', () => {
  const runs = fc.record({
    written: fc.array(entries, { minLength: 12, maxLength: 40 }),
    picks: fc.array(fc.tuple(fc.nat(3), fc.integer({ min: 1, max: 12 })), {
      minLength: 40,
      maxLength: 200,
    }),
    cuts: fc.array(fc.boolean(), { minLength: 1, maxLength: 9 }),
  })

  /** Runs four writers, each of which also splits the directory or a segment. */
  function play(
    run: {
      readonly written: readonly Entry<Row>[]
      readonly picks: readonly (readonly [number, number])[]
      readonly cuts: readonly boolean[]
    },
    afterEach: (world: ListingModel) => void,
  ): ListingModel {
    const world = new ListingModel(bytesMax)
    const program = function* (mine: readonly Entry<Row>[]): Generator<undefined, void> {
      for (const [n, entry] of mine.entries()) {
        yield* world.write(entry)
        if (run.cuts[n % run.cuts.length] === true) yield* world.cut()
        else yield* world.cut(segmentFor(world.directory(), entry.sort)?.from)
      }
    }
    const programs = [0, 1, 2, 3].map((who) =>
      program(run.written.filter((_entry, n) => n % 4 === who)),
    )
    interleave(programs, run.picks, () => afterEach(world))
    return world
  }

  test('lose no acknowledged entry at any moment', async () => {
    await fc.assert(
      fc.property(runs, (run) => {
        let steps = 0
        play(run, (world) => {
          // Checking every third step is enough, because a lost entry stays lost.
          if (steps++ % 3 !== 0) return
          const stored = world.stored()
          for (const [register, entry] of world.acknowledged) {
            const found = stored.get(register)
            expect(found).toBeDefined()
            expect(compareFreshness(found!, entry)).toBeGreaterThanOrEqual(0)
          }
        })
      }),
      { numRuns: rounds(12, 40) },
    )
  })

  test('leave the newest version of every entry visible without a repair pass', async () => {
    await fc.assert(
      fc.property(runs, (run) => {
        const world = play(run, () => undefined)
        const shown = new Map(walk(world).map((entry) => [entryKey(entry), entry]))
        const newestClocks = new Map<string, number>()
        for (const { id, clock } of world.acknowledged.values()) {
          newestClocks.set(id, Math.max(clock, newestClocks.get(id) ?? 0))
        }
        for (const [register, entry] of world.acknowledged) {
          if (!entry.present) expect(shown.has(register)).toBe(false)
          else if (entry.clock === newestClocks.get(entry.id))
            expect(shown.get(register)).toEqual(entry)
        }
      }),
      { numRuns: rounds(50, 200), examples: [[concurrentSplits]] },
    )
  })

  test('place an entry correctly when its writer has missed two splits', () => {
    const world = new ListingModel(bytesMax)
    const finish = (program: Generator<undefined, void>): void => interleave([program], [])
    for (let at = 0; at < 12; at += 2) finish(world.write(createEntry(at, at)))
    finish(world.cut())
    const late = world.write(createEntry(5, 5))
    // The writer reads the directory and then pauses.
    late.next()
    for (let at = 12; at < 40; at++) finish(world.write(createEntry(at, at % 12)))
    finish(world.cut())
    for (const ref of world.directory().segments) finish(world.cut(ref.from))
    const home = segmentFor(world.directory(), createEntry(5, 5).sort)!.from
    expect(home).not.toBe('')
    finish(late)
    expect(world.segment(home).entries).toContainEqual(createEntry(5, 5))
  })

  test('keep the directory and all segments within the size limit', async () => {
    await fc.assert(
      fc.property(runs, (run) => {
        const world = play(run, () => undefined)
        interleave(
          [world.cut(), ...world.directory().segments.map((ref) => world.cut(ref.from))],
          [],
        )
        const directory = world.directory()
        for (const place of [directory, ...world.segments().values()]) {
          const sizeMax =
            place.kind === 'segment' ? segmentSizeLimit(directory, bytesMax) : bytesMax
          expect(storedBytes(place.entries)).toBeLessThanOrEqual(sizeMax + 90)
          for (const entry of place.entries) {
            const from = place.kind === 'segment' ? place.from : undefined
            expect(segmentFor(directory, entry.sort)?.from).toBe(from)
          }
        }
      }),
      { numRuns: rounds(30, 100) },
    )
  })
})

test('the directory and segments of a long listing fit the object size limit', () => {
  // Sizes are scaled down by a factor of 30. The entries of a million posts take 400 MB.
  const sizeMax = 2_000
  const objectMax = (limits.objectBytesMax / limits.segmentBytesMax) * sizeMax
  const world = new ListingModel(sizeMax)
  for (let n = 0; n < 8_000; n++) {
    const id = `p${String(n).padStart(6, '0')}`
    const entry = { id, sort: id, clock: 1, version: '1', present: true, data: n }
    interleave([world.write(entry)], [])
    if (n % 10 === 0) interleave([world.cut()], [])
  }
  const directory = world.directory()
  expect(storedBytes(directory)).toBeLessThan(objectMax / 2)
  for (const segment of world.segments().values()) {
    expect(storedBytes(segment)).toBeLessThan(objectMax)
  }
  const counted = [...world.segments().values(), directory].flatMap(({ entries }) => entries)
  expect(counted).toHaveLength(8_000)
})

describe('planRelocation', () => {
  const many = Array.from({ length: 40 }, (_, at) => createEntry(at, at))
  const full: Directory<Row> = putEntries(emptyDirectory<Row>(), many)
  const plan = planRelocation(full, full, bytesMax)!

  test('plans nothing while the entries fit', () => {
    const small = putEntries(emptyDirectory<Row>(), many.slice(0, 5))
    expect(planRelocation(small, small, bytesMax)).toBeUndefined()
  })

  test('keeps the newest entries in the directory and moves the rest to segments', () => {
    const after = applyRelocation(full, plan)
    expect(after.segments[0]?.from).toBe('')
    expect(after.entries.at(-1)).toEqual(many.at(-1))
    expect(after.entries.every((entry) => entry.sort >= after.floor)).toBe(true)
    expect([...plan.moves.flatMap((move) => move.entries), ...after.entries]).toEqual(many)
    for (const move of plan.moves) {
      expect(after.segments.find((ref) => ref.from === move.from)).toMatchObject({
        id: segmentId(move.from),
        count: move.entries.length,
      })
    }
  })

  test('is deterministic for equal values', () => {
    const other = mergeDirectories(full, full)
    expect(planRelocation(other, other, bytesMax)).toEqual(plan)
  })

  test('preserves entries that were added or updated after planning', () => {
    const renewed = { ...many[0]!, clock: 9 }
    const added = createEntry(50, 99)
    const after = applyRelocation(putEntries(full, [added, renewed]), plan)
    expect(after.entries).toContainEqual(added)
    expect(after.entries).toContainEqual(renewed)
    expect(after.entries).not.toContainEqual(many[1])
    // The updated entry is now misplaced, so a second plan moves it.
    expect(planRelocation(after, after, bytesMax)).toMatchObject({
      moves: [{ from: '', entries: [renewed] }],
    })
  })

  test('keeps the oldest entries of a split segment and adds the new segments to the directory', () => {
    const directory: Directory<Row> = {
      ...emptyDirectory<Row>(),
      floor: '99',
      segments: [{ id: segmentId(''), from: '', count: 40, clock: 1 }],
    }
    const segment = putEntries(emptySegment<Row>(''), many)
    const split = planRelocation(directory, segment, bytesMax)!
    expect(split.directory.floor).toBe('99')
    expect(split.directory.segments.map((ref) => ref.from)).toEqual([
      '',
      ...split.moves.map((move) => move.from),
    ])
    const rest = applyRelocation(segment, split)
    expect([...rest.entries, ...split.moves.flatMap((move) => move.entries)]).toEqual(many)
    expect(mergeSegments(rest, segment).entries).toEqual(many)
  })

  test('splits 10,000 posts into segments with valid sizes and counts', () => {
    const posts = Array.from({ length: 10_000 }, (_, n) => ({
      ...createEntry(n, 0),
      id: `id${n}`,
      sort: sortKey(n * 86_400_000, `id${n}`),
      data: n,
    }))
    const directory = putEntries(emptyDirectory<Row>(), posts)
    const split = planRelocation(directory, directory)!
    for (const move of split.moves) {
      expect(storedBytes(move.entries)).toBeLessThanOrEqual(limits.segmentBytesMax)
    }
    const after = applyRelocation(directory, split)
    expect(storedBytes(after)).toBeLessThanOrEqual(limits.segmentBytesMax)
    const counted = after.segments.reduce((sum, ref) => sum + ref.count, after.entries.length)
    expect(counted).toBe(10_000)
  })
})
