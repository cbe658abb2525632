/**
 * Merges listings. A listing is split into segments by size (`listing-schema.ts`).
 *
 *     order of sort keys   ''…              k1…              floor…            newest
 *     where it belongs     segment ''       segment k1       the directory
 *
 * For each (id, sort), the newest entry by (clock, version) wins. Changing a post's date writes a tombstone at the old
 * sort key and a live entry at the new one, both with the same clock.
 *
 * Invariants: a merge drops an entry only for a newer version of it. Segments are only added and the floor only rises.
 * Every sort key therefore belongs to exactly one segment or to the directory, and moves only from the directory to a
 * segment, or to a segment with a larger `from`. A server with a stale directory may misplace an entry;
 * `listing-split.ts` moves it.
 *
 * Source: Lehman, Yao 1981, "Efficient locking for concurrent operations on B-trees".
 */

import { compareText } from '../../src/common/encoding/text.ts'
import { hashId } from '../canonical-json.ts'
import { joinedByKey, largerJson, later, timeMsMax, unionBy } from '../lattice.ts'
import { keyed, largerString, same, struct } from '../merge-rules.ts'
import type { Directory, Entry, Listing, Segment, SegmentRef } from './listing-schema.ts'
import { partialIfBoth } from '../partial.ts'

export const tombstoneRetentionMs: number = 30 * 24 * 3_600_000

/** Sorts by time, then id, also for times before 1970. */
export function sortKey(atMs: number, id: string): string {
  return `${String(atMs + timeMsMax).padStart(17, '0')}:${id}`
}

/** The time in a sort key, ms. */
export function sortTime(sort: string): number {
  return Number(sort.slice(0, 17)) - timeMsMax
}

/** Derived from the first key of the segment, so that two servers that split at the same key write the same object. */
export function segmentId(from: string): string {
  return hashId(from).slice(0, 16)
}

/** The key of a segment. No listing has such a name: tags are lower case, and ids have no slash. */
export function segmentKey(name: string, id: string): string {
  return `${name}/S-${id}`
}

export function emptyDirectory<D>(): Directory<D> {
  return { schema: 1, kind: 'directory', floor: '', segments: [], entries: [] }
}

export function emptySegment<D>(from: string): Segment<D> {
  return { schema: 1, kind: 'segment', from, entries: [] }
}

export function mergeListings<D>(a: Listing<D>, b: Listing<D>): Listing<D> {
  if (a.kind === 'directory' && b.kind === 'directory') return mergeDirectories(a, b)
  if (a.kind === 'segment' && b.kind === 'segment') return mergeSegments(a, b)
  // A directory and a segment share a key only if the data is corrupt. Keep all entries in that case.
  const directory = a.kind === 'directory' ? a : b
  return { ...directory, entries: mergeEntries(a.entries, b.entries) }
}

export function mergeDirectories<D>(a: Directory<D>, b: Directory<D>): Directory<D> {
  return struct<Directory<D>>({
    schema: same,
    isPartial: partialIfBoth,
    kind: same,
    floor: largerString,
    segments: keyed('from', joinRefs),
    entries: mergeEntries,
  })(a, b)
}

export function mergeSegments<D>(a: Segment<D>, b: Segment<D>): Segment<D> {
  return struct<Segment<D>>({
    schema: same,
    isPartial: partialIfBoth,
    kind: same,
    from: largerString,
    entries: mergeEntries,
  })(a, b)
}

/** Adds or updates entries. */
export function putEntries<L extends Listing<D>, D>(value: L, entries: readonly Entry<D>[]): L {
  return { ...value, entries: mergeEntries(value.entries, entries) }
}

/** Positive if `a` is newer. With equal clocks, the longer version wins because it contains more revisions. */
export function compareFreshness(
  a: Pick<Entry<unknown>, 'clock' | 'version'>,
  b: Pick<Entry<unknown>, 'clock' | 'version'>,
): number {
  return (
    a.clock - b.clock || a.version.length - b.version.length || compareText(a.version, b.version)
  )
}

/**
 * Raises the entry's clock above that of a stored entry that only appears newer. Returns undefined if the stored entry
 * should stay.
 *
 * If two servers save the same revision, the post keeps the earlier clock, but an entry may carry the later one. An
 * entry whose version the post already contains is not newer, whatever its clock.
 */
export function supersedeEntry<D>(
  stored: Entry<D>,
  entry: Entry<D>,
  hasVersion: (version: string) => boolean,
): Entry<D> | undefined {
  const isSame = stored.version === entry.version && stored.present === entry.present
  return isSame || !hasVersion(stored.version) ? undefined : { ...entry, clock: stored.clock + 1 }
}

/** The segment that covers a sort key, or undefined if the directory covers it. */
export function segmentFor(directory: Directory<unknown>, sort: string): SegmentRef | undefined {
  if (sort >= directory.floor) return undefined
  const { segments } = directory
  // The first segment also has everything below its `from`.
  let low = 0
  let high = segments.length - 1
  while (low < high) {
    const middle = (low + high + 1) >>> 1
    if ((segments[middle]?.from ?? '') <= sort) low = middle
    else high = middle - 1
  }
  return segments[low]
}

/**
 * Finds entries that belong in a later segment and were written here by a server with a stale directory.
 *
 * Entries that seem to belong earlier are ignored, because a split fills a new segment before the directory lists it.
 */
export function findMisplacedEntries<D>(
  directory: Directory<D>,
  value: Listing<D>,
): readonly Entry<D>[] {
  return value.entries.filter((entry) => {
    const target = segmentFor(directory, entry.sort)
    return target !== undefined && (value.kind === 'directory' || target.from > value.from)
  })
}

/** Whether a sort key belongs to `value`. */
export function covers(
  directory: Directory<unknown>,
  value: Listing<unknown>,
  sort: string,
): boolean {
  const segment = segmentFor(directory, sort)
  return value.kind === 'directory' ? segment === undefined : segment?.from === value.from
}

/** Counts the live entries that belong to `value`, for the directory's segment count. */
export function countPresent(directory: Directory<unknown>, value: Listing<unknown>): number {
  return value.entries.filter((entry) => entry.present && covers(directory, value, entry.sort))
    .length
}

/**
 * Updates a segment's count. Returns the same object if nothing changes.
 *
 * @param clockMin - the reference's clock is raised to at least this, even if the count is unchanged.
 */
export function withSegmentCount<D>(
  directory: Directory<D>,
  from: string,
  count: number,
  clock: number,
  clockMin = 0,
): Directory<D> {
  const ref = directory.segments.find((other) => other.from === from)
  if (ref === undefined || (ref.count === count && ref.clock >= clockMin)) return directory
  const updated = { ...ref, count, clock: Math.max(clock, ref.clock + 1, clockMin) }
  return {
    ...directory,
    segments: directory.segments.map((other) => (other === ref ? updated : other)),
  }
}

/** Each costs a page of the API two more reads, but spares a save the put of the directory. */
const unrecordedEditsMax = 3

/**
 * The clock that a segment's reference must have, or 0. Paging takes the directory's latest clock as its snapshot, and
 * checks whether later saves have moved their posts. A move, which leaves a tombstone, must therefore advance it.
 */
export function findClockToRecord(
  directory: Directory<unknown>,
  segment: Segment<unknown>,
): number {
  const snapshot = snapshotClock(directory)
  const newer = segment.entries.filter(({ clock }) => clock > snapshot)
  const isDue = newer.length > unrecordedEditsMax || newer.some(({ present }) => !present)
  return isDue ? latestClock(newer) : 0
}

/** The latest save that the directory records. Paging treats later ones as changes since the first page. */
export function snapshotClock({ entries, segments }: Directory<unknown>): number {
  return Math.max(latestClock(entries), latestClock(segments))
}

/** The latest clock of these entries or segment references, or 0. */
export function latestClock(items: readonly { readonly clock: number }[]): number {
  return items.reduce((latest, { clock }) => Math.max(latest, clock), 0)
}

/**
 * Drops tombstones after 30 days, by which time replicas have converged. The sweeper removes any entry that reappears.
 *
 * @returns the same object if there is nothing to drop.
 */
export function compact<L extends Listing<unknown>>(value: L, nowMs: number): L {
  const entries = value.entries.filter(
    (entry) => entry.present || entry.clock >= nowMs - tombstoneRetentionMs,
  )
  return entries.length === value.entries.length ? value : { ...value, entries }
}

export function mergeEntries<D>(
  a: readonly Entry<D>[],
  b: readonly Entry<D>[],
): readonly Entry<D>[] {
  return unionBy(a, b, entryKey, newerEntry, bySort)
}

/** The newest version of each entry, by key. Skips sorting, which is costly for long listings. */
export function newestByKey<D>(entries: readonly Entry<D>[]): ReadonlyMap<string, Entry<D>> {
  return joinedByKey(entries, entryKey, newerEntry)
}

/** Identifies an entry: one id at one sort key. */
export function entryKey(entry: Pick<Entry<unknown>, 'id' | 'sort'>): string {
  return `${entry.sort}\n${entry.id}`
}

function newerEntry<D>(a: Entry<D>, b: Entry<D>): Entry<D> {
  const order = compareFreshness(a, b)
  return order === 0 ? largerJson(a, b) : order > 0 ? a : b
}

function joinRefs(a: SegmentRef, b: SegmentRef): SegmentRef {
  return later(a, b, (ref) => ref.count)
}

export const bySort = (a: Entry<unknown>, b: Entry<unknown>): number =>
  compareText(a.sort, b.sort) || compareText(a.id, b.id)
