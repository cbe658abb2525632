/**
 * Listings as they are stored: a directory and its segments.
 *
 *     <name>                 Directory: the list of segments, and the newest entries (sort key at or above `floor`)
 *     <name>/S-<segment id>  Segment: the entries of one range of sort keys
 *
 * Used by `indexes` (posts by tag, by month, all; the catalogs) and `threads` (comments of a post).
 */

import { z } from 'zod'

import { clockSchema, jsonCodec, type JsonCodec } from '../bucket.ts'
import { isPartialSchema, type MaybePartial } from '../partial.ts'

/** A listing entry, identified by (id, sort) and merged independently. */
export interface Entry<D> {
  readonly id: string
  /** Sort key (`sortKey`). Contains the id, so no two entries are equal. */
  readonly sort: string
  /** Hybrid logical clock of the source value it was derived from, ms. */
  readonly clock: number
  /** The version of the source value. Breaks ties between equal clocks. */
  readonly version: string
  /** False for a tombstone, which is kept for 30 days so that a stale replica cannot restore the entry. */
  readonly present: boolean
  /** The displayed data, or null for a tombstone. */
  readonly data: D | null
}

export interface SegmentRef {
  /** Derived from `from` (`segmentId`), so that two servers that split at the same key write the same object. */
  readonly id: string
  /** Its first sort key. It ends where the next segment, or the directory, begins. */
  readonly from: string
  /** The number of live entries that the last writer saw. The count with the later `clock` wins. */
  readonly count: number
  /** In a listing of posts, it also dates changes of the segment (`findClockToRecord`). */
  readonly clock: number
}

export interface Directory<D> extends MaybePartial {
  readonly kind: 'directory'
  /** Entries with sort ≥ floor live in the directory itself. Only grows. */
  readonly floor: string
  /** Ascending by `from`; the first one covers everything below it as well. Only grows. */
  readonly segments: readonly SegmentRef[]
  /** Ascending by (sort, id). */
  readonly entries: readonly Entry<D>[]
}

export interface Segment<D> extends MaybePartial {
  readonly kind: 'segment'
  readonly from: string
  /** Ascending by (sort, id). May include misplaced entries, written by a server with a stale directory. */
  readonly entries: readonly Entry<D>[]
}

export type Listing<D> = Directory<D> | Segment<D>

/** @param data - schema of what an entry shows. */
export function listingCodec<D>(name: string, data: z.ZodType<D>): JsonCodec<Listing<D>> {
  const entry: z.ZodType<Entry<D>> = z.looseObject({
    id: z.string().min(1),
    sort: z.string(),
    clock: clockSchema,
    version: z.string(),
    present: z.boolean(),
    data: data.nullable(),
  })
  const directory: z.ZodType<Directory<D>> = z.looseObject({
    schema: z.literal(1),
    kind: z.literal('directory'),
    isPartial: isPartialSchema,
    floor: z.string(),
    segments: z.array(
      z.looseObject({
        id: z.string().min(1),
        from: z.string(),
        count: z.int().nonnegative(),
        clock: clockSchema,
      }),
    ),
    entries: z.array(entry),
  })
  const segment: z.ZodType<Segment<D>> = z.looseObject({
    schema: z.literal(1),
    kind: z.literal('segment'),
    isPartial: isPartialSchema,
    from: z.string(),
    entries: z.array(entry),
  })
  return jsonCodec<Listing<D>>(name, z.union([directory, segment]))
}
