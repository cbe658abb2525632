/**
 * The outbox of a post's Webmentions.
 *
 *     sites/<site>/mentions/<post id>   SentMentionsValue
 *
 * Only one server writes it at a time, so last-write-wins is sufficient.
 */

import { z } from 'zod'

import { sha256 } from '../../src/common/encoding/ids.ts'
import { siteType } from '../bucket-types.ts'
import { clockSchema, jsonCodec, timeMsSchema, type Bucket } from '../bucket.ts'
import { later } from '../lattice.ts'

export interface MentionProgress {
  /** The post URL that was sent as the Webmention source. */
  readonly source: string
  /** A hash of the announced content. Empty while the post is not public. */
  readonly version: string
  /** The URLs that this version links to. */
  readonly links: readonly string[]
  /** The targets still to be notified, including removed links. */
  readonly waiting: readonly string[]
  /** The number of attempts for the waiting targets. */
  readonly tries: number
  /** The time of the next attempt, or of a scheduled post's publication. */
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

export const nothingSent: MentionProgress = {
  source: '',
  version: '',
  links: [],
  waiting: [],
  tries: 0,
}

/** The `version` of a public post. */
export function hashMentionedContent(post: {
  readonly title: string
  readonly body: string
}): string {
  return sha256(JSON.stringify([post.title, post.body]))
}

/** Whether a restore wrote this record to skip a version. An announced version has a `source`. */
export function isSkipped({ source, version }: MentionProgress): boolean {
  return source === '' && version !== ''
}

export const mentionsDueField = 'mention_due_int'
export const mentionsPrefix = 'mentions/'

export const sentMentions: Bucket<SentMentionsValue> = {
  ...siteType,
  ...jsonCodec('sent mentions', schema),
  merge: (a, b) => later(a, b),
  indexes: ({ dueMs }) =>
    dueMs === undefined ? [] : [{ field: mentionsDueField, value: String(dueMs) }],
}
