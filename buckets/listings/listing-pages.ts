/**
 * Listing pagination. `planPage` selects the segments, the caller reads them, and `assemblePage` builds the page.
 *
 *     directory ──planPage──▶ segments to read ──(reads)──▶ assemblePage ──▶ entries, next
 *
 * Invariants: a page needs the directory and at most three segments, however long the listing is. Following `next`
 * returns every entry exactly once, unless the listing changes. A page may be short if its segments contain tombstones.
 */

import { compareText } from '../../src/common/text.ts'
import type { Directory, Entry, Segment, SegmentRef } from './listing-schema.ts'
import { compareFreshness, newestByKey, segmentFor } from './listing.ts'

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
}

export interface PagePlan {
  readonly request: PageRequest
  /** Segments to read, at most three. */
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
  /** The number of entries on all pages, according to the directory's counts. */
  readonly total: number
}

const segmentsMax = 3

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

/** @param counted - segment id → result of `countWithin`. */
export function planPage(
  directory: Directory<unknown>,
  request: PageRequest,
  counted: ReadonlyMap<string, number> = new Map(),
): PagePlan {
  const within = partsWithinBounds(directory, request, counted)
  const parts = fromCursor(directory, request, within)
  let skip = 0
  let first = 0
  if (request.cursor === undefined && request.page !== undefined) {
    skip = Math.max(0, request.page - 1) * request.limit
    while (first < parts.length - 1 && skip >= (parts[first]?.count ?? 0)) {
      skip -= parts[first]?.count ?? 0
      first++
    }
  }
  const segments: SegmentRef[] = []
  let isDirectoryShown = false
  let expected = -skip
  let index = first
  // Few of the first segment's entries may follow the cursor, so its count is unreliable.
  for (; index < parts.length && (index === first || expected <= request.limit); index++) {
    const part = parts[index]
    if (part === undefined || (part.ref !== undefined && segments.length === segmentsMax)) break
    if (part.ref === undefined) isDirectoryShown = true
    else segments.push(part.ref)
    const isCertain = part.ref === undefined || index > first || request.cursor === undefined
    if (isCertain) expected += part.count
  }
  const total = within.reduce((sum, { count }) => sum + count, 0)
  return { request, segments, isDirectoryShown, skip, hasMore: index < parts.length, total }
}

/** Builds the page. @param read - the readable segments, by id. */
export function assemblePage<D>(
  directory: Directory<D>,
  plan: PagePlan,
  read: ReadonlyMap<string, Segment<D>>,
): Page<D> {
  const { request } = plan
  const segments = plan.segments.flatMap((ref) => read.get(ref.id) ?? [])
  const planned = new Set(plan.segments.map((ref) => ref.from))
  const isPlanned = (entry: Entry<D>): boolean => {
    const part = segmentFor(directory, entry.sort)
    return part === undefined ? plan.isDirectoryShown : planned.has(part.from)
  }
  const all = [directory, ...segments].flatMap((part) => part.entries)
  const shown = latestLiveEntries(all)
    .filter((entry) => isPlanned(entry) && isWithin(entry.sort, request))
    .sort((a, b) => compareText(a.sort, b.sort) || compareText(a.id, b.id))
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
  return { entries, next, total: plan.total }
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
  const isFrom = ({ ref }: ListingPart): boolean => {
    if (cursor === undefined) return true
    const index = ref === undefined ? segments.length : segments.indexOf(ref)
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
  const last = plan.segments.at(-1)
  if (plan.request.order === 'descending') return last === undefined ? directory.floor : last.from
  const { segments } = directory
  const index = segments.findIndex((ref) => ref.from === last?.from)
  return segments[index + 1]?.from ?? directory.floor
}
