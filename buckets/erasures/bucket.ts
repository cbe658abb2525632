/**
 * The record of an erasure. It is stored before anything is erased, so that any server can finish the work. It identifies
 * its target by ids and hashes only.
 *
 *     sites/<site>/erasures/<id>     ErasureValue
 *     sites/<site>/recent-erasures   RecentErasuresValue
 */

import { z } from 'zod'

import { siteType } from '../bucket-types.ts'
import { hashSchema, jsonCodec, timeMsSchema, type Bucket } from '../bucket.ts'
import { largerJson } from '../lattice.ts'
import { bounded, map, or, same, stringSet, struct } from '../merge-rules.ts'

/** `applied`: carried out with all nodes up. `verified`: checked again later for concurrent writes. */
export const erasureStages = { recorded: 0, applied: 1, verified: 2 } as const

export interface ErasureValue {
  readonly schema: 1
  readonly id: string
  readonly atMs: number
  readonly by: string
  readonly kind: 'post' | 'comment' | 'person'
  /** E.g. `comments: 3`. */
  readonly counts: Readonly<Record<string, number>>
  /** Random ids of erased accounts, to recognise one that reappears from an old disk. */
  readonly accounts: readonly string[]
  /** Hashes of deleted files, for the same purpose. */
  readonly files: readonly string[]
  /** One of `erasureStages`. */
  readonly stage: number
  /** The id of the post or comment, or the hash (`hashEmail`) of the email address or account name that was entered. */
  readonly target: string
  readonly withPosts: boolean
  /** Hashes of the person's email addresses and account names. */
  readonly identities: readonly string[]
  /** Files that the erased posts referred to, by hash or hash prefix. They are deleted unless something else uses them. */
  readonly fileReferences: readonly string[]
}

// A record that lacks the defaulted fields was stored after its erasure finished.
const erasureSchema: z.ZodType<ErasureValue> = z.looseObject({
  schema: z.literal(1),
  id: z.string().min(1),
  atMs: timeMsSchema,
  by: z.string(),
  kind: z.enum(['post', 'comment', 'person']),
  counts: z.record(z.string(), z.int().nonnegative()),
  accounts: z.array(z.string()),
  files: z.array(hashSchema).default([]),
  stage: z.int().default(erasureStages.verified),
  target: z.string().default(''),
  withPosts: z.boolean().default(false),
  identities: z.array(z.string()).default([]),
  fileReferences: z.array(z.string()).default([]),
})

/** The limit for each list of files. Both lists together take at most 670 kB. */
const filesMax = 5_000

/** Progress only grows. The remaining fields never change. */
const mergeErasures = struct<ErasureValue>({
  schema: same,
  id: largerJson,
  atMs: Math.max,
  by: largerJson,
  kind: largerJson,
  target: largerJson,
  withPosts: or,
  counts: map(Math.max),
  stage: Math.max,
  accounts: stringSet,
  identities: stringSet,
  files: bounded(filesMax, stringSet),
  fileReferences: bounded(filesMax, stringSet),
})

export const isApplied = ({ stage }: ErasureValue): boolean => stage >= erasureStages.applied
export const isVerified = ({ stage }: ErasureValue): boolean => stage >= erasureStages.verified

export const unverifiedIndex = { field: 'erasure_bin', value: 'unverified' } as const

export const erasures: Bucket<ErasureValue> = {
  ...siteType,
  ...jsonCodec('erasure', erasureSchema),
  merge: mergeErasures,
  indexes: (value) => (isVerified(value) ? [] : [unverifiedIndex]),
}

export const erasuresPrefix = 'erasures'

/** Ids of the latest erasures, for listing them while secondary index queries fail. */
interface RecentErasuresValue {
  readonly schema: 1
  readonly ids: readonly string[]
}

const recentMax = 100

export const recentErasures: Bucket<RecentErasuresValue> = {
  ...siteType,
  ...jsonCodec<RecentErasuresValue>(
    'recent erasures',
    z.looseObject({ schema: z.literal(1), ids: z.array(z.string()) }),
  ),
  merge: struct<RecentErasuresValue>({
    schema: same,
    ids: (a, b) => stringSet(a, b).slice(-recentMax),
  }),
  indexes: () => [],
}

export const recentErasuresKey = 'recent-erasures'
