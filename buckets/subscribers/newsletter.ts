/**
 * Whether the newsletter is enabled, and which recent posts were announced to subscribers.
 *
 *     sites/<site>/newsletter   NewsletterValue
 *
 * This is separate from the settings, which are exported: a restored export must not send email.
 */

import { z } from 'zod'

import { siteType } from '../bucket-types.ts'
import { jsonCodec, registerSchema, timeMsSchema, type Bucket } from '../bucket.ts'
import { largerJson, later, unionBy, type Register } from '../lattice.ts'
import { and, keyed, optional, same, struct, type Merge } from '../merge-rules.ts'
import { retractable, retractableSchema, type Retractable } from '../retractable.ts'

export interface Announcement {
  /** The post's id. */
  readonly id: string
  /** When a server first saw the post as public. Later than every announcement known to that server. */
  readonly atMs: number
  /** False if the post was imported, backdated or previously public. */
  readonly isMailed: boolean
  /**
   * Marks a stored entry that lists a scheduled web-only post as not mailed. It is never written, and is ignored on
   * read, because the publisher can still choose email.
   */
  readonly isPlaceholder?: true
  /** When it became public. */
  readonly publishedMs?: number
  /** When its delivery period last restarted: by a resend, or because a slow delivery was still making progress. */
  readonly renewedMs?: number
  /** One for each time that the post was queued. Stored announcements may lack it. */
  readonly gaps?: readonly QueueGap[]
  /** Replaces `atMs` as the post's position in the queue, because watermarks may have passed that (`isOvertaken`). */
  readonly requeuedMs?: number
}

/** The positions that a subscriber's watermark passes to reach a post. The server that queued it knew no post there. */
export interface QueueGap {
  /** Exclusive. */
  readonly afterMs: number
  /** Inclusive: the post's own position. */
  readonly untilMs: number
}

export function queuePosition({ atMs, requeuedMs }: Announcement): number {
  return requeuedMs ?? atMs
}

/**
 * Whether another post was queued behind this one by a server that did not know it, as across a partition. Sending that
 * post moves watermarks past this one.
 */
export function isOvertaken(post: Announcement, all: readonly Announcement[]): boolean {
  const position = queuePosition(post)
  return all.some(
    ({ id, gaps = [] }) =>
      id !== post.id &&
      gaps.some(({ afterMs, untilMs }) => afterMs < position && position <= untilMs),
  )
}

/** What the sending server hands over to the next round, which may run on another server. */
export interface SendingState {
  readonly pause?: {
    /** The mail server's last reply, without email addresses. */
    readonly reply: string
    readonly attemptMs: number
    /** Failed probes so far. */
    readonly probes: number
    /** The delivery period ended during the pause. */
    readonly isExpired: boolean
  }
  /** `atMs` of the newest post that has caused a pause. */
  readonly stalledMs?: number
  readonly connections?: number
  /** Emails within the period of the configured sending rate, by time slot. */
  readonly recent?: readonly { readonly endMs: number; readonly count: number }[]
}

/** A delivery delay that is recorded while Riak nodes are down. */
export interface NodeWait {
  /** After this time, emails are sent even if the nodes are still down. */
  readonly untilMs: number
  /** Whether emails are waiting now. */
  readonly isStalled: boolean
}

export interface NewsletterValue {
  readonly schema: 1
  /** Posts published before this register's clock are not emailed. */
  readonly isOn: Retractable<Register<boolean>>
  /** Old announcements are pruned on write. */
  readonly posts: readonly Announcement[]
  readonly sending?: Register<SendingState>
  readonly nodeWait?: Register<NodeWait | null>
}

const sendingSchema: z.ZodType<SendingState> = z.looseObject({
  pause: z
    .looseObject({
      reply: z.string(),
      attemptMs: timeMsSchema,
      probes: z.int(),
      isExpired: z.boolean(),
    })
    .exactOptional(),
  stalledMs: timeMsSchema.exactOptional(),
  connections: z.int().positive().exactOptional(),
  recent: z.array(z.looseObject({ endMs: timeMsSchema, count: z.int() })).exactOptional(),
})

const schema: z.ZodType<NewsletterValue> = z.looseObject({
  schema: z.literal(1),
  isOn: retractableSchema(registerSchema(z.boolean())),
  posts: z.array(
    z.looseObject({
      id: z.string().min(1),
      atMs: timeMsSchema,
      isMailed: z.boolean(),
      isPlaceholder: z.literal(true).exactOptional(),
      publishedMs: timeMsSchema.exactOptional(),
      renewedMs: timeMsSchema.exactOptional(),
      gaps: z
        .array(z.looseObject({ afterMs: timeMsSchema, untilMs: timeMsSchema }))
        .exactOptional(),
      requeuedMs: timeMsSchema.exactOptional(),
    }),
  ),
  sending: registerSchema(sendingSchema).exactOptional(),
  nodeWait: registerSchema(
    z.looseObject({ untilMs: timeMsSchema, isStalled: z.boolean() }).nullable(),
  ).exactOptional(),
})

const gapKey = ({ afterMs, untilMs }: QueueGap): string => `${afterMs}/${untilMs}`

const mergeAnnouncementFields = struct<Announcement>({
  id: same,
  // Use the earlier time, so that a subscriber who got the post from either side does not get it again.
  atMs: Math.min,
  isMailed: and,
  isPlaceholder: same,
  publishedMs: optional(Math.min),
  renewedMs: optional(Math.max),
  gaps: optional((a, b) => unionBy(a, b, gapKey, largerJson)),
  requeuedMs: optional(Math.max),
})

function mergeAnnouncements(a: Announcement, b: Announcement): Announcement {
  if (a.isPlaceholder !== b.isPlaceholder) return a.isPlaceholder ? b : a
  return mergeAnnouncementFields(a, b)
}

export const mergeNewsletters: Merge<NewsletterValue> = struct<NewsletterValue>({
  schema: same,
  // Switching off wins over a concurrent write. Clock 0 is the initial state, which nobody chose.
  isOn: retractable(({ value, clock }) => Number(!value && clock > 0)),
  posts: keyed('id', mergeAnnouncements),
  sending: optional(later),
  nodeWait: optional(later),
})

export const newsletterKey = 'newsletter'

export const newsletters: Bucket<NewsletterValue> = {
  ...siteType,
  ...jsonCodec('newsletter', schema),
  merge: mergeNewsletters,
  indexes: () => [],
}
