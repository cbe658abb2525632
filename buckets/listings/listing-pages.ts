/**
 * Listing pagination. `planPage` selects the segments, the caller reads them, and `assemblePage` builds the page.
 *
 *     directory ──planPage──▶ segments to read ──(reads)──▶ assemblePage ──▶ entries, next
 *                    ▲                              │
 *                    └──────── measureSegment ──────┘
 *
 * Segments are never joined, so rejected spam and removed posts leave sparse and empty ones. A page therefore ends
 * after three segments' worth of live entries, rather than after three segments.
 *
 * Invariants: a page's reads are bounded, however long the listing is. Following `next` returns every entry exactly
 * once, unless the listing changes.
 */

import { limits } from '../../src/common/limits.ts'
import type { Directory, Entry, Segment, SegmentRef } from './listing-schema.ts'
import { bySort, compareFreshness, covers, newestByKey, segmentFor } from './listing.ts'

export interface PageRequest {
  /** Newest first, or oldest first (threads). */
  readonly order: 'descending' | 'ascending'
  /** The maximum number of entries. */
  readonly limit: number
  /** The `next` value of the previous page. */
  readonly cursor?: string | undefined
  /** A 1-based page number, located using the directory's counts. Ignored if there is a cursor. */
  readonly page?: number | undefined
  /** Hides entries from this sort key on, because they are not published yet: `sortKey(nowMs + 1, '')`. */
  readonly below?: string | undefined
  /** Hides entries below this sort key, because they belong to an earlier month. */
  readonly from?: string | undefined
  /** Segments that changed after this clock are read even if they are empty, because the caller needs their tombstones. */
  readonly changedAfter?: number | undefined
}

export interface PagePlan {
  readonly request: PageRequest
  /** The segments that the page spans, in the requested order. */
  readonly range: readonly SegmentRef[]
  /** Segments to read: the range without those that are counted as empty (see `findSegmentsToVerify`). */
  readonly segments: readonly SegmentRef[]
  /** Whether the directory's own entries are shown on this page. */
  readonly isDirectoryShown: boolean
  /** The number of visible entries to skip. */
  readonly skip: number
  /** Whether more segments follow after the planned ones. */
  readonly hasMore: boolean
  /** The number of visible entries, according to the directory's counts. */
  readonly total: number
}

export interface Page<D> {
  readonly entries: readonly Entry<D>[]
  /** Opaque to callers; null at the end. */
  readonly next: string | null
  /** The number of entries on all pages, according to the directory's counts, but at least those that were found. */
  readonly total: number
}

/** What a segment was found to contain. */
export interface SegmentUsage {
  /** The number of visible entries from the cursor onwards. */
  readonly count: number
  /** The size of its live entries, from 0 (empty) to 1 (full). */
  readonly fill: number
}

/** Bounds the size of a page, whose `limit` may be large. */
const fullSegmentsMax = 3
/** Enough for the longest page of the API, even if each entry is in a segment of its own. */
const segmentsMax = 104
/** The number of empty segments that a page verifies. They hold the tombstones of about 5,000 comments. */
const verifiedSegmentsMax = 24

/** A segment, or the directory if there is no `ref`. */
interface ListingPart {
  readonly ref: SegmentRef | undefined
  /** The number of visible entries. */
  readonly count: number
}

/**
 * The segments (at most two) that `below` or `from` partly hides. Read them first and count them with `countWithin`.
 */
export function findBoundarySegments(
  directory: Directory<unknown>,
  { below, from }: PageRequest,
): readonly SegmentRef[] {
  const refs = [below, from].flatMap((bound) => {
    const ref = bound === undefined ? undefined : segmentFor(directory, bound)
    return ref === undefined || ref.from === bound ? [] : [ref]
  })
  return [...new Set(refs)]
}

/** Counts a segment's live entries within the request's bounds. */
export function countWithin(
  directory: Directory<unknown>,
  segment: Segment<unknown>,
  request: PageRequest,
): number {
  const { entries } = segment
  return entries.filter(
    ({ sort, present }) =>
      present && isBetween(sort, request) && segmentFor(directory, sort)?.from === segment.from,
  ).length
}

/** @param segment - undefined if it is damaged. */
export function measureSegment(
  directory: Directory<unknown>,
  segment: Segment<unknown> | undefined,
  request: PageRequest,
): SegmentUsage {
  if (segment === undefined) return { count: 0, fill: 1 }
  const live = segment.entries.filter(
    ({ sort, present }) => present && covers(directory, segment, sort),
  )
  return {
    count: live.filter(({ sort }) => isWithin(sort, request)).length,
    // A split leaves segments of about half the maximum size.
    fill: Math.min(1, JSON.stringify(live).length / (limits.segmentBytesMax / 2)),
  }
}

/**
 * @param counted - segment id → result of `countWithin`.
 * @param measured - segment id → result of `measureSegment`. Other segments are assumed to be full.
 */
export function planPage(
  directory: Directory<unknown>,
  request: PageRequest,
  counted: ReadonlyMap<string, number> = new Map(),
  measured: ReadonlyMap<string, SegmentUsage> = new Map(),
): PagePlan {
  const within = partsWithinBounds(directory, request, counted)
  const parts = fromCursor(directory, request, within)
  let skip = 0
  let first = 0
  const isNumbered = request.cursor === undefined && request.page !== undefined
  if (isNumbered) {
    skip = Math.max(0, request.page - 1) * request.limit
    while (skip > 0 && first < parts.length - 1 && skip >= (parts[first]?.count ?? 0)) {
      skip -= parts[first]?.count ?? 0
      first++
    }
  }
  // A numbered page must not be short, because the next one does not continue where it ended.
  const fillMax = isNumbered ? Infinity : fullSegmentsMax
  const range: SegmentRef[] = []
  const segments: SegmentRef[] = []
  let isDirectoryShown = false
  let expected = -skip
  let fill = 0
  let index = first
  for (; index === first || expected <= request.limit; index++) {
    const part = parts[index]
    if (part === undefined) break
    const { ref, count } = part
    if (ref === undefined) {
      isDirectoryShown = true
      expected += count
      continue
    }
    if (count > 0 || ref.clock > (request.changedAfter ?? Infinity)) {
      if (Math.round(fill) >= fillMax || segments.length === segmentsMax) break
      const usage = measured.get(ref.id)
      // Few of the first segment's entries may follow the cursor, so its count is unreliable.
      expected += usage?.count ?? (index === first && request.cursor !== undefined ? 0 : count)
      fill += count === 0 ? 1 : (usage?.fill ?? 1)
      segments.push(ref)
    }
    range.push(ref)
  }
  const total = within.reduce((sum, { count }) => sum + count, 0)
  return { request, range, segments, isDirectoryShown, skip, hasMore: index < parts.length, total }
}

/**
 * The segments of a page that are counted as empty, but must be read because the count may be stale. If there are too
 * many, those emptied last are chosen: a count can overwrite that of a concurrent write only with a later clock, and
 * the sweeper has corrected the older ones.
 */
export function findSegmentsToVerify({ range, segments }: PagePlan): readonly SegmentRef[] {
  const planned = new Set(segments)
  return range
    .filter((ref) => !planned.has(ref))
    .sort((a, b) => b.clock - a.clock)
    .slice(0, verifiedSegmentsMax)
}

/**
 * Builds the page.
 * @param read - the readable segments, by id.
 */
export function assemblePage<D>(
  directory: Directory<D>,
  plan: PagePlan,
  read: ReadonlyMap<string, Segment<D>>,
): Page<D> {
  const { request } = plan
  const segments = plan.range.flatMap((ref) => read.get(ref.id) ?? [])
  const planned = new Set(plan.range.map((ref) => ref.from))
  const isPlanned = (entry: Entry<D>): boolean => {
    const part = segmentFor(directory, entry.sort)
    return part === undefined ? plan.isDirectoryShown : planned.has(part.from)
  }
  const all = [directory, ...segments].flatMap((part) => part.entries)
  const shown = latestLiveEntries(all)
    .filter((entry) => isPlanned(entry) && isWithin(entry.sort, request))
    .sort(bySort)
  if (request.order === 'descending') shown.reverse()
  const entries = shown.slice(plan.skip, plan.skip + request.limit)
  const last = entries.at(-1)
  const isTruncated = shown.length > plan.skip + request.limit
  const next =
    isTruncated && last !== undefined
      ? cursorAfter(last.sort, request)
      : plan.hasMore
        ? cursorAfterSegments(directory, plan)
        : null
  return { entries, next, total: Math.max(plan.total, shown.length) }
}

/** The newest entry for each id, excluding tombstones. Other segments may hold older versions. */
export function latestLiveEntries<D>(entries: readonly Entry<D>[]): Entry<D>[] {
  const newest = new Map<string, Entry<D>>()
  for (const entry of entries) {
    const other = newest.get(entry.id)
    const order = other === undefined ? 1 : compareFreshness(entry, other)
    const isChosen =
      other === undefined ||
      order > 0 ||
      // A post that moves leaves a tombstone with the same clock as its new entry. Prefer the live entry.
      (order === 0 && (entry.present === other.present ? entry.sort > other.sort : entry.present))
    if (isChosen) newest.set(entry.id, entry)
  }
  // One version of a source is listed under one sort key and removed from its others. Such a tombstone may have the
  // later clock, but it removes only its own key.
  const contested = entries.filter((entry) => {
    const winner = newest.get(entry.id)
    return winner?.present === false && winner.sort !== entry.sort
  })
  for (const entry of newestByKey(contested).values()) {
    if (entry.present && entry.version === newest.get(entry.id)?.version)
      newest.set(entry.id, entry)
  }
  return [...newest.values()].filter((entry) => entry.present)
}

/** Counts the visible entries stored in the directory itself. */
export function countInlineEntries(
  directory: Directory<unknown>,
  mayShow: (sort: string) => boolean = () => true,
): number {
  const inline = directory.entries.filter(({ sort }) => sort >= directory.floor && mayShow(sort))
  return latestLiveEntries(inline).length
}

/** The segments, and the directory, that have entries between `from` and `below`, ascending. */
function partsWithinBounds(
  directory: Directory<unknown>,
  request: PageRequest,
  counted: ReadonlyMap<string, number>,
): readonly ListingPart[] {
  const { below, from } = request
  const inSegments = directory.segments.flatMap((ref, index): readonly ListingPart[] => {
    const begin = index === 0 ? '' : ref.from
    const end = directory.segments[index + 1]?.from ?? directory.floor
    const isHidden =
      (below !== undefined && begin >= below) ||
      (from !== undefined && end <= from) ||
      counted.get(ref.id) === 0
    return isHidden ? [] : [{ ref, count: counted.get(ref.id) ?? ref.count }]
  })
  const isDirectoryHidden = below !== undefined && directory.floor >= below
  if (isDirectoryHidden) return inSegments
  const count = countInlineEntries(directory, (sort) => isBetween(sort, request))
  return [...inSegments, { ref: undefined, count }]
}

/** The parts from the cursor onwards, in the requested order. */
function fromCursor(
  directory: Directory<unknown>,
  request: PageRequest,
  within: readonly ListingPart[],
): readonly ListingPart[] {
  const { segments, floor } = directory
  const { order, cursor } = request
  const indexes = new Map(segments.map((ref, index) => [ref, index]))
  const isFrom = ({ ref }: ListingPart): boolean => {
    if (cursor === undefined) return true
    const index = (ref && indexes.get(ref)) ?? segments.length
    if (order === 'descending') {
      return (index === 0 ? '' : (segments[index]?.from ?? floor)) < cursor
    }
    return ref === undefined || cursor < (segments[index + 1]?.from ?? floor)
  }
  const parts = within
    .filter(isFrom)
    .map((part) =>
      part.ref
        ? part
        : { ...part, count: countInlineEntries(directory, (sort) => isWithin(sort, request)) },
    )
  return order === 'ascending' ? parts : parts.reverse()
}

function isBetween(sort: string, { below, from }: PageRequest): boolean {
  return (below === undefined || sort < below) && (from === undefined || sort >= from)
}

/** Descending pages continue below the cursor, ascending ones at it. */
export function isWithin(sort: string, request: PageRequest): boolean {
  if (!isBetween(sort, request)) return false
  if (request.cursor === undefined) return true
  return request.order === 'descending' ? sort < request.cursor : sort >= request.cursor
}

function cursorAfter(sort: string, request: PageRequest): string {
  // The smallest string after `sort` is `sort` followed by NUL.
  return request.order === 'descending' ? sort : `${sort}\u0000`
}

/** The sort key between the segments that were read and the next one. */
function cursorAfterSegments(directory: Directory<unknown>, plan: PagePlan): string | null {
  const last = plan.range.at(-1)
  if (plan.request.order === 'descending') return last === undefined ? directory.floor : last.from
  const { segments } = directory
  const index = segments.findIndex((ref) => ref.from === last?.from)
  return segments[index + 1]?.from ?? directory.floor
}
