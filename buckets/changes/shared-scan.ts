/**
 * The recent changes that one server has found on behalf of all. It holds keys and times, but no content.
 *
 *     sites/<site>/follower/recent[/<data centre>]
 */

import { z } from 'zod'

import { siteType } from '../bucket-types.ts'
import { clockSchema, jsonCodec, type Bucket } from '../bucket.ts'
import { later } from '../lattice.ts'
import { same, struct } from '../merge-rules.ts'

export const sharedScanKey = 'follower/recent'

export interface SharedChange {
  /** The publication that first included it. */
  readonly sequence: number
  readonly type: 'posts' | 'comments'
  readonly key: string
  readonly changedMs: number
}

/** An LWW register. */
export interface PublishedScan {
  readonly clock: number
  /** The id of the publishing server. Sequence numbers of different publishers are unrelated. */
  readonly publisher: string
  readonly sequence: number
  /** `changes` has everything that was published after this sequence number. */
  readonly completeAfter: number
  /** Whether the publisher scans often enough for servers that have readers. */
  readonly isFast: boolean
  /** The scan covered all timestamps from this one on. */
  readonly fromMs: number
  /** The time from the start of the scan to its publication. */
  readonly tookMs: number
  readonly changes: readonly SharedChange[]
}

export interface SharedScan {
  readonly schema: 1
  /** A counter that servers raise to request fast scans. */
  readonly demand: number
  readonly scan: PublishedScan
}

const sharedScanSchema: z.ZodType<SharedScan> = z.looseObject({
  schema: z.literal(1),
  demand: clockSchema,
  scan: z.looseObject({
    clock: clockSchema,
    publisher: z.string(),
    sequence: clockSchema,
    completeAfter: clockSchema,
    isFast: z.boolean(),
    fromMs: z.number(),
    tookMs: z.number().nonnegative(),
    changes: z.array(
      z.looseObject({
        sequence: clockSchema,
        type: z.enum(['posts', 'comments']),
        key: z.string(),
        changedMs: z.number(),
      }),
    ),
  }),
})

export const sharedScans: Bucket<SharedScan> = {
  ...siteType,
  ...jsonCodec('shared scan', sharedScanSchema),
  merge: struct<SharedScan>({ schema: same, demand: Math.max, scan: later }),
  indexes: () => [],
}
