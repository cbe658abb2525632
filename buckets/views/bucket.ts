/**
 * Daily page view counts. They contain no visitor data.
 *
 *     sites/<site>/views/<yyyy-mm-dd>   DayValue
 *
 * This is a grow-only counter: each server process writes only its own tally, and the larger total wins a merge.
 * Repeated, delayed and concurrent writes therefore neither lose nor double-count views. Riak counters cannot guarantee
 * that, because a timed-out increment may have been applied.
 *
 * Source: Shapiro, Preguiça, Baquero, Zawirski 2011, "Conflict-free Replicated Data Types" (G-Counter).
 */

import { z } from 'zod'

import { siteType } from '../bucket-types.ts'
import { jsonCodec, type Bucket } from '../bucket.ts'
import { highest, keyed, same, struct, type Merge } from '../merge-rules.ts'

/** Names with their view counts, in descending order. */
export type Ranking = readonly (readonly [name: string, views: number])[]

/** What one process has counted on one day. */
export interface Tally {
  /** Random. */
  readonly id: string
  /** Views of all pages. */
  readonly total: number
  /** The most viewed posts, by id. */
  readonly posts: Ranking
  /** The top referrer hosts. */
  readonly referrers: Ranking
}

export interface DayValue {
  readonly schema: 1
  /** Sorted by id. */
  readonly tallies: readonly Tally[]
}

const count = z.int().nonnegative()
const ranking = z.array(z.tuple([z.string(), count]))

const daySchema: z.ZodType<DayValue> = z.looseObject({
  schema: z.literal(1),
  tallies: z.array(
    z.looseObject({ id: z.string(), total: count, posts: ranking, referrers: ranking }),
  ),
})

export const mergeDays: Merge<DayValue> = struct<DayValue>({
  schema: same,
  tallies: keyed(
    'id',
    highest<Tally>(({ total }) => total),
  ),
})

/** Reuses the `sites` bucket type, so that existing clusters need no new type. */
export const viewDays: Bucket<DayValue> = {
  ...siteType,
  ...jsonCodec('views', daySchema),
  merge: mergeDays,
  indexes: () => [],
}

/** @param day - `yyyy-mm-dd`. */
export function dayKey(day: string): string {
  return `views/${day}`
}
