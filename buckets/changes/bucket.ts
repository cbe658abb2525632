/**
 * The stored state of a change feed. It holds ids, hashes and times, but no content.
 *
 *     sites/<site>/changes/<feed>                             FeedHead
 *     sites/<site>/changes/<feed>/posts/<post>                FeedRecord
 *     sites/<site>/changes/<feed>/comments/<post>/<comment>   FeedRecord
 */

import { z } from 'zod'

import { siteType } from '../bucket-types.ts'
import { clockSchema, jsonCodec, timeDigits, type Bucket } from '../bucket.ts'
import { largerJson, later } from '../lattice.ts'
import { same, struct } from '../merge-rules.ts'

export interface FeedHead {
  readonly schema: 1
  /** Clients read up to this sequence number. */
  readonly sequence: number
  /** When the last complete audit or the initial scan began. 0 until that scan is complete. */
  readonly auditedMs: number
  /** The time of the last import or restore that a complete scan has covered. */
  readonly importedMs: number
}

/** What a feed last observed of a post or comment. An LWW register. */
export interface FeedState {
  readonly clock: number
  /** The object's `changed_int`. */
  readonly sourceClock: number
  /** A hash of the version that the feed's audience can read, or null if it cannot read the object. */
  readonly version: string | null
  readonly eventId: string
  readonly changedMs: number
  /** The sequence number at which the object last became visible. */
  readonly createdSequence: number
  /** When to announce a scheduled post. */
  readonly dueMs: number | null
  /** Whether the post's comments must be announced before this state is confirmed. */
  readonly affectsComments: boolean
  /** Whether every replica stored the record before any cursor could pass it. */
  readonly isConfirmed: boolean
}

export interface FeedRecord {
  readonly schema: 1
  readonly feed: string
  /** `<bucket type>/<key>` of the post or comment. */
  readonly source: string
  /** The position in the feed, or 0 if the object was never announced. */
  readonly sequence: number
  readonly state: FeedState
  /**
   * The `sourceClock` at which a post was visible, with no comments left to announce. Unlike `state`, it covers every
   * sibling: the merge keeps the earliest, or none if a sibling has none. Stored records may lack it.
   */
  readonly visibleClock?: number
}

const headSchema: z.ZodType<FeedHead> = z.looseObject({
  schema: z.literal(1),
  sequence: clockSchema,
  auditedMs: clockSchema,
  importedMs: clockSchema,
})

const recordSchema: z.ZodType<FeedRecord> = z.looseObject({
  schema: z.literal(1),
  feed: z.string(),
  source: z.string(),
  sequence: clockSchema,
  state: z.looseObject({
    clock: clockSchema,
    sourceClock: clockSchema,
    version: z.string().nullable(),
    eventId: z.string(),
    changedMs: clockSchema,
    createdSequence: clockSchema,
    dueMs: clockSchema.nullable(),
    affectsComments: z.boolean(),
    isConfirmed: z.boolean(),
  }),
  visibleClock: clockSchema.exactOptional(),
})

export const feedField = 'feed_bin'

/** The ranges of `feed_bin`. `posts` and `comments` mirror the `changed_int` index of those bucket types. */
export type FeedIndex = 'sequence' | 'unconfirmed' | 'due' | 'posts' | 'comments'

export function feedTerm(feed: string, index: FeedIndex, order: number, source: string): string {
  return `${feed}/${index}/${timeDigits(order)}/${source}`
}

export function isPostSource(source: string): boolean {
  return source.startsWith('posts/')
}

export const feedHeads: Bucket<FeedHead> = {
  ...siteType,
  ...jsonCodec('change feed head', headSchema),
  merge: struct<FeedHead>({
    schema: same,
    sequence: Math.max,
    auditedMs: Math.max,
    importedMs: Math.max,
  }),
  indexes: () => [],
}

export const feedRecords: Bucket<FeedRecord> = {
  ...siteType,
  ...jsonCodec('change feed record', recordSchema),
  merge: struct<FeedRecord>({
    schema: same,
    feed: largerJson,
    source: largerJson,
    sequence: Math.max,
    state: later,
    visibleClock: (a, b) => (a === undefined || b === undefined ? undefined : Math.min(a, b)),
  }),
  indexes: ({ feed, source, sequence, state }) =>
    [
      feedTerm(feed, isPostSource(source) ? 'posts' : 'comments', state.sourceClock, source),
      ...(sequence === 0 ? [] : [feedTerm(feed, 'sequence', sequence, source)]),
      ...(state.dueMs === null ? [] : [feedTerm(feed, 'due', state.dueMs, source)]),
      ...(state.isConfirmed ? [] : [feedTerm(feed, 'unconfirmed', state.clock, source)]),
    ].map((value) => ({ field: feedField, value })),
}
