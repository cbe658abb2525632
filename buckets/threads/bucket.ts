/**
 * A post's comment thread: a listing derived from the comments and keyed by post id. It contains no email addresses.
 */

import { z } from 'zod'

import { threadType } from '../bucket-types.ts'
import { timeTextSchema, type Bucket, type JsonCodec } from '../bucket.ts'
import { listingCodec, type Listing } from '../listings/listing-schema.ts'
import { mergeListings } from '../listings/listing.ts'
import { clearPartial } from '../partial.ts'

export interface ThreadRow {
  readonly parent: string | null
  readonly author: string
  readonly url: string
  readonly body: string
  /** Readers see `approved` ones only. */
  readonly status: 'approved' | 'pending' | 'spam'
  /** ISO 8601 UTC. */
  readonly createdAt: string
  readonly byAccount?: true
}

const threadRowSchema: z.ZodType<ThreadRow> = z.looseObject({
  parent: z.string().nullable(),
  author: z.string(),
  url: z.string(),
  body: z.string(),
  status: z.enum(['approved', 'pending', 'spam']),
  createdAt: timeTextSchema,
  byAccount: z.literal(true).exactOptional(),
})

/** Indexes threads that have any entries, including tombstones. */
export const filledField = 'filled_int'

const codec: JsonCodec<Listing<ThreadRow>> = listingCodec('thread', threadRowSchema)

export const threads: Bucket<Listing<ThreadRow>> = {
  ...threadType,
  ...codec,
  merge: mergeListings,
  clearPartial,
  // Index jobs need not read empty threads.
  indexes: (value) =>
    value.kind === 'directory' && value.entries.length + value.segments.length > 0
      ? [{ field: filledField, value: '1' }]
      : [],
}
