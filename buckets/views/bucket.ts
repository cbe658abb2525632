/**
 * The views of one day. Nothing of a visitor is in them.
 *
 *     sites/<site>/views/<yyyy-mm-dd>   DayValue
 *
 * Each server process has a tally of its own, which only it writes and whose total only grows. So of two copies the one with
 * the larger total is the later one, and a put that is repeated, late or concurrent neither loses nor doubles a view.
 * Riak's counters would: an increment that has timed out may have been counted.
 *
 * Source: Shapiro, Preguiça, Baquero, Zawirski 2011, "Conflict-free Replicated Data Types" (G-Counter).
 */

import { z } from 'zod'

import { siteType } from '../bucket-types.ts'
import { jsonCodec, type Bucket } from '../bucket.ts'
import { largerJson, unionBy, withUnknown } from '../lattice.ts'

/** Names with their views, the most first. */
export type Ranking = readonly (readonly [name: string, views: number])[]

/** What one process has counted on one day. */
export interface Tally {
  /** Random. */
  readonly id: string
  /** Views of all pages. */
  readonly total: number
  /** The most read, by id. */
  readonly posts: Ranking
  /** The hosts from which most readers came. */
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

function laterTally(a: Tally, b: Tally): Tally {
  if (a.total === b.total) return largerJson(a, b)
  return a.total > b.total ? a : b
}

export function mergeDays(a: DayValue, b: DayValue): DayValue {
  const tallies = unionBy(a.tallies, b.tallies, ({ id }) => id, laterTally)
  return withUnknown<DayValue>(a, b, { schema: 1, tallies })
}

/** In the bucket type `sites`, so that a cluster that was set up earlier needs no new type. */
export const viewDays: Bucket<DayValue> = {
  ...siteType,
  ...jsonCodec('views', daySchema),
  merge: mergeDays,
  tombstone: 'nothing',
  indexes: () => [],
}

/** @param day - `yyyy-mm-dd`. */
export function dayKey(day: string): string {
  return `views/${day}`
}
