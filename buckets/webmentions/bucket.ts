/**
 * Which pages of other sites were told of a post by Webmention, and which are still to be told.
 *
 *     sites/<site>/mentions/<post id>   SentMentionsValue
 *
 * One server at a time writes it, so the later write wins.
 */

import { z } from 'zod'

import { siteType } from '../bucket-types.ts'
import { clockSchema, jsonCodec, timeMsSchema, type Bucket } from '../bucket.ts'
import { later } from '../lattice.ts'

export interface MentionProgress {
  /** The address by which the others know the post. */
  readonly source: string
  /** Hash of the text that they are told of; empty while readers cannot see the post. */
  readonly version: string
  /** Pages that this text links to. */
  readonly links: readonly string[]
  /** Pages that are still to be told, also some that it no longer links to. */
  readonly waiting: readonly string[]
  /** How often those were tried. */
  readonly tries: number
  /** When there is something to do: the next try, or the publication of a scheduled post. */
  readonly dueMs?: number
}

export interface SentMentionsValue extends MentionProgress {
  readonly schema: 1
  readonly clock: number
}

const schema: z.ZodType<SentMentionsValue> = z.looseObject({
  schema: z.literal(1),
  clock: clockSchema,
  source: z.string(),
  version: z.string(),
  links: z.array(z.string()),
  waiting: z.array(z.string()),
  tries: z.int().min(0),
  dueMs: timeMsSchema.exactOptional(),
})

export const mentionsDueField = 'mention_due_int'
export const mentionsPrefix = 'mentions/'

export const sentMentions: Bucket<SentMentionsValue> = {
  ...siteType,
  ...jsonCodec('sent mentions', schema),
  merge: (a, b) => later(a, b),
  tombstone: 'deletion',
  indexes: ({ dueMs }) =>
    dueMs === undefined ? [] : [{ field: mentionsDueField, value: String(dueMs) }],
}
