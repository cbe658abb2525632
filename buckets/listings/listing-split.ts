/**
 * Plans how to split oversized segments and move misplaced entries. `src/store` executes the plan:
 *
 *     1. merge each of `moves` into its segment        the entries are now in two segments
 *     2. write the directory (`applyRelocation`)       readers now use the new segment
 *     3. write the split segment (`applyRelocation`)   removes the duplicates
 *     4. re-read `partsToRecheck` and plan again       catches stale writers and concurrent splits
 *
 * Invariants: an entry is removed only after an identical entry is acknowledged in another segment. Entries move in one
 * direction only: from the directory to a segment, then to segments with a larger `from`. Two servers with different
 * directories can therefore never each remove the copy that the other relies on. Splitting only adds segments and
 * raises the floor. It is deterministic, so concurrent splits of equal values write the same objects.
 *
 * Step 4 closes a race. A writer stores its entry and then reads the directory, while a splitter stores the directory
 * and then reads the segment. In any interleaving, one sees the other's write.
 *
 * Source: Lamport 1979 on why each must write before it reads.
 */

import { limits } from '../../src/common/limits.ts'
import { storedBytes } from '../canonical-json.ts'
import { unionBy } from '../lattice.ts'
import type { Directory, Entry, Listing, Segment, SegmentRef } from './listing-schema.ts'
import {
  compareFreshness,
  covers,
  emptySegment,
  entryKey,
  latestClock,
  mergeDirectories,
  segmentFor,
  segmentId,
  sortKey,
  findMisplacedEntries,
} from './listing.ts'

export interface Relocation<D> {
  /** Step 1: to be merged into the segments with the same `from`. */
  readonly moves: readonly Segment<D>[]
  /** Step 2: new segments and floor, to be merged into the directory; without entries. */
  readonly directory: Directory<D>
  /** Step 3: entries that may then be removed from where they were. */
  readonly moved: readonly Entry<D>[]
}

/**
 * Plans the relocation for a directory or segment that is too large or holds misplaced entries.
 *
 * @param directory - freshly read.
 * @param part - a segment, or the directory itself.
 * @param bytesMax - the size limit for its entries.
 * @param firstPage - if given, the directory keeps little more than this many entries, because every save rewrites it.
 * @returns undefined if there is nothing to do, which is the usual case.
 */
export function planRelocation<D>(
  directory: Directory<D>,
  part: Listing<D>,
  bytesMax: number = limits.segmentBytesMax,
  firstPage?: number,
): Relocation<D> | undefined {
  const layout = planSplit(directory, part, bytesMax, firstPage)
  const moved = findMisplacedEntries(layout, part)
  if (moved.length === 0) return undefined
  const bySegment = Map.groupBy(moved, ({ sort }) => segmentFor(layout, sort)?.from ?? '')
  const moves = [...bySegment].map(([from, entries]) => ({ ...emptySegment<D>(from), entries }))
  return { moves, directory: layout, moved }
}

/** Applies the plan to a freshly read directory or segment. */
export function applyRelocation<L extends Listing<D>, D>(fresh: L, plan: Relocation<D>): L {
  const movedByKey = new Map(plan.moved.map((entry) => [entryKey(entry), entry]))
  const remaining = fresh.entries.filter((entry) => {
    const copy = movedByKey.get(entryKey(entry))
    return copy === undefined || compareFreshness(entry, copy) > 0
  })
  const rest = { ...fresh, entries: remaining }
  if (rest.kind === 'segment') return rest
  return { ...rest, ...mergeDirectories<D>(rest, plan.directory) }
}

/**
 * The parts to re-read after writing the directory: the one that was split, the segments that received its entries, and
 * their predecessors. Predecessors matter if two servers split the same part at different keys.
 *
 * @param directory - the written directory, merged with concurrent writes.
 * @returns each segment's `from`, with undefined for the directory itself.
 */
export function partsToRecheck(
  directory: Directory<unknown>,
  part: Listing<unknown>,
  plan: Relocation<unknown>,
): readonly (string | undefined)[] {
  const froms = directory.segments.map((ref) => ref.from)
  const before = plan.moves.flatMap((move) => froms.filter((from) => from < move.from).slice(-1))
  const splitFrom = part.kind === 'segment' ? part.from : undefined
  return [...new Set([splitFrom, ...plan.moves.map((move) => move.from), ...before])]
}

/** The approximate size of a segment reference in the directory. */
const refBytes = 100

/**
 * The size at which a segment is split. It grows with the number of segments, because the directory is read for every
 * page and written for every post. A million posts need about two thousand segments.
 *
 * @param bytesMax - the limit for a short listing.
 */
export function segmentSizeLimit(directory: Directory<unknown>, bytesMax: number): number {
  return Math.max(bytesMax, Math.min(4 * refBytes * directory.segments.length, 8 * bytesMax))
}

/** Returns the directory layout after splitting `part`, without entries. */
function planSplit<D>(
  directory: Directory<D>,
  part: Listing<D>,
  bytesMax: number,
  firstPage: number | undefined,
): Directory<D> {
  const layout: Directory<D> = { ...directory, entries: [] }
  const covered = part.entries.filter((entry) => covers(directory, part, entry.sort))
  const isSegment = part.kind === 'segment'
  const chunks = isSegment
    ? chunkEntries(covered, segmentSizeLimit(directory, bytesMax))
    : chunkDirectory(covered, bytesMax, firstPage)
  if (chunks.length < 2) return layout
  const starts = chunks.map(([first]) => first.sort)
  // A segment keeps its oldest entries, the directory the newest, which most readers want.
  const added = isSegment
    ? chunks.slice(1).map((chunk, index) => createSegmentRef(starts[index + 1] ?? '', chunk))
    : chunks
        .slice(0, -1)
        .map((chunk, index) =>
          createSegmentRef(index === 0 ? directory.floor : (starts[index] ?? ''), chunk),
        )
        .slice(hasRoom(directory, chunks[0] ?? [], bytesMax, firstPage) ? 1 : 0)
  const segments = unionBy(
    layout.segments,
    added,
    (ref) => ref.from,
    (old) => old,
  )
  const floor = part.kind === 'segment' ? layout.floor : (starts.at(-1) ?? layout.floor)
  return { ...layout, segments, floor }
}

/** Whether a chunk that leaves the directory joins the last segment. */
function hasRoom(
  directory: Directory<unknown>,
  chunk: readonly Entry<unknown>[],
  bytesMax: number,
  firstPage: number | undefined,
): boolean {
  const last = directory.segments.at(-1)
  if (last === undefined) return false
  // Three segments must cover the longest page, wherever it starts.
  if (firstPage !== undefined && last.count < limits.apiLimitMax / 2) return true
  const sizeMax = segmentSizeLimit(directory, bytesMax)
  return sizeMax > bytesMax && storedBytes(chunk) * (1 + last.count / chunk.length) <= sizeMax
}

/**
 * Counts the oldest entries of a directory that its first page does not need. They are moved in batches, so the result is
 * 0 until the directory has a third more than a page.
 */
export function countSurplus(
  entries: readonly Entry<unknown>[],
  firstPage: number | undefined,
): number {
  if (firstPage === undefined) return 0
  // The latest save stands in for the current time, so that all servers agree on which entries are scheduled.
  const scheduled = sortKey(latestClock(entries) + 1, '')
  const visible = entries.filter(({ present, sort }) => present && sort < scheduled)
  // One more entry shows that there is a second page, and another replaces a post that is unpublished.
  const oldestKept = visible.at(-(firstPage + 2))
  if (oldestKept === undefined || visible.length <= (4 * firstPage) / 3) return 0
  return entries.findIndex(({ sort }) => sort === oldestKept.sort)
}

type Chunk<D> = readonly [Entry<D>, ...Entry<D>[]]

/** The last chunk stays in the directory. */
function chunkDirectory<D>(
  entries: readonly Entry<D>[],
  bytesMax: number,
  firstPage: number | undefined,
): readonly Chunk<D>[] {
  const surplus = countSurplus(entries, firstPage)
  return [entries.slice(0, surplus), entries.slice(surplus)].flatMap((each) =>
    chunkEntries(each, bytesMax),
  )
}

/** Splits entries into equal parts that can still grow, unless they fit in one. */
function chunkEntries<D>(entries: readonly Entry<D>[], bytesMax: number): readonly Chunk<D>[] {
  const sized = entries.map((entry) => ({ entry, bytes: storedBytes(entry) + 1 }))
  const total = sized.reduce((sum, { bytes }) => sum + bytes, 0)
  const share = total <= bytesMax ? total : total / Math.ceil(total / (bytesMax * 0.75))
  const chunks: [Entry<D>, ...Entry<D>[]][] = []
  let before = 0
  for (const { entry, bytes } of sized) {
    const last = chunks.at(-1)
    // Entries with the same sort key must stay in the same segment.
    const isTied = last?.at(-1)?.sort === entry.sort
    if (last !== undefined && (isTied || before < chunks.length * share)) last.push(entry)
    else chunks.push([entry])
    before += bytes
  }
  return chunks
}

function createSegmentRef(from: string, chunk: readonly Entry<unknown>[]): SegmentRef {
  const count = chunk.filter((entry) => entry.present).length
  return { id: segmentId(from), from, count, clock: 0 }
}
