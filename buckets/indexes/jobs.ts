/**
 * The status of the latest background index job.
 *
 *     indexes/<site>/jobs/latest   a catalog with one entry, so that it parses as a listing
 *
 * It is a LWW register ordered by the job's start clock, its id and its update number, so a late update of one job never
 * replaces a newer job. It holds no slugs or tags, which an erasure would have to remove.
 */

import { z } from 'zod'

import { timeMsSchema } from '../bucket.ts'
import type { Listing } from '../listings/listing-schema.ts'
import { emptyDirectory } from '../listings/listing.ts'
import type { CatalogRow } from './bucket.ts'

export const latestJobKey = 'jobs/latest'

export const jobTypes = ['verify', 'rebuild'] as const
export const jobStates = ['running', 'completed', 'failed', 'interrupted'] as const
export const jobPhases = ['posts', 'listings', 'comments', 'catalogs'] as const

export interface IndexProgress {
  phase: (typeof jobPhases)[number]
  /** Posts and comments that MapReduce resolved. */
  keysMapped: number
  /** Posts and comments that had to be read individually. */
  keysRead: number
  /** Listings and threads. */
  listingsRead: number
  /** Confirmed by a verification. */
  differences: number
  /** Written by a rebuild. */
  repairs: number
}

export interface IndexJob extends Readonly<IndexProgress> {
  readonly id: string
  readonly type: (typeof jobTypes)[number]
  readonly state: (typeof jobStates)[number]
  readonly startedAtMs: number
  readonly updatedAtMs: number
  /** The error code of a failed job. */
  readonly error: string | null
}

const count = z.int().nonnegative()

const rowSchema: z.ZodType<{ job: IndexJob }> = z.object({
  job: z.object({
    id: z.string(),
    type: z.enum(jobTypes),
    state: z.enum(jobStates),
    phase: z.enum(jobPhases),
    startedAtMs: timeMsSchema,
    updatedAtMs: timeMsSchema,
    keysMapped: count,
    keysRead: count,
    listingsRead: count,
    differences: count,
    repairs: count,
    error: z.string().nullable(),
  }),
})

export function encodeJob(job: IndexJob, startClock: number, update: number): Listing<CatalogRow> {
  const version = `${job.id}.${String(update).padStart(10, '0')}`
  const data = { count: 0, job }
  const entry = { id: 'job', sort: '', clock: startClock, version, present: true, data }
  return { ...emptyDirectory<CatalogRow>(), entries: [entry] }
}

export function parseJob(value: Listing<CatalogRow> | undefined): IndexJob | undefined {
  return rowSchema.safeParse(value?.entries[0]?.data).data?.job
}
