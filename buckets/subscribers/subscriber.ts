/**
 * A confirmed or unconfirmed newsletter subscriber.
 *
 *     sites/<site>/subscribers/<hash of the address>   SubscriberValue
 *
 * There is no email queue. A subscriber is due the posts announced (`newsletter.ts`) after the `toldMs` watermark, plus
 * those in `missed` that have a retry scheduled.
 */

import { z } from 'zod'

import { siteType } from '../bucket-types.ts'
import {
  oldestFirstTerm,
  jsonCodec,
  newestFirstTerm,
  registerSchema,
  timeMsSchema,
  type Bucket,
} from '../bucket.ts'
import { hashId } from '../canonical-json.ts'
import { largerJson, later, type Register } from '../lattice.ts'
import { optional, same, stringSet, struct } from '../merge-rules.ts'
import { retractable, retractableSchema, type Retractable } from '../retractable.ts'
import { mergeMissedPosts, missedPostSchema, type MissedPost } from './missed-posts.ts'
import { byErasure } from './reader.ts'

export type Frequency = 'each' | 'weekly'
/** `left` means unsubscribed. `dropped` means that the mail server permanently rejected the address. */
export type Subscription = Frequency | 'left' | 'dropped'

const subscriptions = ['each', 'weekly', 'left', 'dropped'] as const

/** Decides between concurrent writes. `left` outranks `dropped`, because only the owner may reverse it. */
const strictness: Readonly<Record<Subscription, number>> = {
  each: 0,
  weekly: 0,
  dropped: 1,
  left: 2,
}

/** The double opt-in confirmation email. */
export interface ConfirmationRequest {
  readonly frequency: Frequency
  /** When to send it, or null once the mail server has accepted or rejected it. */
  readonly dueMs: number | null
}

/** The outcome of the last newsletter email. */
export interface Delivery {
  /** The time of a stored retry, or null. New writes store null. */
  readonly againMs: number | null
  /** The mail server's rejection message, or empty on success. */
  readonly reply: string
  /** The subscription before it was dropped. */
  readonly frequency?: Frequency
}

export interface SubscriberValue {
  readonly schema: 1
  /** Empty after an erasure, or if the writer could not read the stored subscriber. */
  readonly email: string
  readonly createdMs?: number
  /** Absent until the owner confirms the address. */
  readonly subscription?: Retractable<Register<Subscription>>
  /** The delivery watermark: posts announced up to this time are no longer due. */
  readonly toldMs: number
  /** When the subscribe form was recently submitted with this address, newest first. */
  readonly askedMs: readonly number[]
  /** The latest double opt-in confirmation request. */
  readonly question?: Register<ConfirmationRequest>
  readonly delivery?: Register<Delivery>
  readonly missed?: readonly MissedPost[]
  /** The import time. Posts published before it are not sent. */
  readonly importedMs?: number
  /** Ids of the erasures of this person that the value has seen, sorted. */
  readonly erasures?: readonly string[]
}

/** The maximum number of confirmation emails per address and month. */
export const confirmationsMax = 3
/** An unconfirmed subscriber is deleted this long after the last request. */
export const unconfirmedRetentionMs: number = 30 * 86_400_000

const schema: z.ZodType<SubscriberValue> = z.looseObject({
  schema: z.literal(1),
  email: z.string(),
  createdMs: timeMsSchema.exactOptional(),
  subscription: retractableSchema(registerSchema(z.enum(subscriptions))).exactOptional(),
  toldMs: timeMsSchema,
  askedMs: z.array(timeMsSchema),
  question: registerSchema(
    z.looseObject({ frequency: z.enum(['each', 'weekly']), dueMs: timeMsSchema.nullable() }),
  ).exactOptional(),
  delivery: registerSchema(
    z.looseObject({
      againMs: timeMsSchema.nullable(),
      reply: z.string(),
      frequency: z.enum(['each', 'weekly']).exactOptional(),
    }),
  ).exactOptional(),
  missed: z.array(missedPostSchema).exactOptional(),
  importedMs: timeMsSchema.exactOptional(),
  erasures: z.array(z.string()).exactOptional(),
})

/**
 * Removes personal data for an erasure. The subscription is retained, so that a concurrent unsubscribe still applies.
 */
export function withoutPersonalData({
  toldMs,
  subscription,
  erasures,
}: SubscriberValue): SubscriberValue {
  return {
    schema: 1,
    email: '',
    toldMs,
    askedMs: [],
    ...(subscription && { subscription }),
    ...(erasures && { erasures }),
  }
}

/** Whether the person was erased and has not used the subscribe form since. */
export function isErasedSubscriber({ email, erasures }: SubscriberValue): boolean {
  return email === '' && erasures !== undefined
}

/** @returns undefined if the owner has not confirmed the address, or not since it was erased. */
export function subscriptionState({ subscription }: SubscriberValue): Subscription | undefined {
  return subscription?.by === byErasure ? undefined : subscription?.value
}

/** A value that has not seen every erasure contributes no personal data. */
export function mergeSubscribers(a: SubscriberValue, b: SubscriberValue): SubscriberValue {
  const erasures = stringSet(a.erasures, b.erasures)
  const surviving = (value: SubscriberValue): SubscriberValue =>
    erasures.every((id) => value.erasures?.includes(id) === true)
      ? value
      : withoutPersonalData(value)
  return mergeFields(surviving(a), surviving(b))
}

const mergeFields = struct<SubscriberValue>({
  schema: same,
  email: (a, b) => (a === '' || b === '' ? a + b : largerJson(a, b)),
  toldMs: Math.max,
  askedMs: (a, b) =>
    [...new Set([...a, ...b])].sort((one, other) => other - one).slice(0, confirmationsMax),
  createdMs: optional(Math.min),
  subscription: optional(retractable<Register<Subscription>>(({ value }) => strictness[value])),
  question: optional(later),
  delivery: optional(later),
  missed: mergeMissedPosts,
  importedMs: optional(Math.max),
  erasures: stringSet,
})

/** Indexes subscribers by state, newest first. */
export const subscriberField = 'subscriber_bin'
/** The index state of a record that has no email address, because its writer could not read the stored subscriber. */
export const partialState = 'partial'
/** Indexes subscribers by pending email task and time. */
export const emailTaskField = 'letter_bin'
/** Active subscribers by the ids of the posts that they have missed. */
export const missedField = 'missed_bin'

/**
 * The prefixes of the email task index. `each` and `weekly` sort by `toldMs`; `again` replaces them and sorts by
 * `againMs`. `question` sorts by the confirmation's `dueMs`, `unconfirmed` by the last request, and `retry` by the
 * earliest `retryMs` in `missed`.
 */
export type EmailTaskPrefix = Frequency | 'again' | 'retry' | 'question' | 'unconfirmed'

export const isFrequency = (state: string | undefined): state is Frequency =>
  state === 'each' || state === 'weekly'

function indexTerms(value: SubscriberValue): ReturnType<Bucket<SubscriberValue>['indexes']> {
  if (isErasedSubscriber(value)) return []
  if (value.email === '')
    return [{ field: subscriberField, value: newestFirstTerm(partialState, 0, '') }]
  const state = subscriptionState(value)
  const againMs = value.delivery?.value.againMs ?? null
  const dueMs = value.question?.value.dueMs ?? null
  const tasks: (readonly [EmailTaskPrefix, number])[] = []
  if (state === undefined) tasks.push(['unconfirmed', value.askedMs[0] ?? 0])
  if (isFrequency(state)) tasks.push(againMs === null ? [state, value.toldMs] : ['again', againMs])
  const missed = (value.missed ?? []).filter(({ isSent }) => isFrequency(state) && !isSent)
  const retries = missed.flatMap(({ retryMs }) => retryMs ?? [])
  if (retries.length > 0) tasks.push(['retry', Math.min(...retries)])
  if (dueMs !== null) tasks.push(['question', dueMs])
  return [
    {
      field: subscriberField,
      value: newestFirstTerm(state ?? 'unconfirmed', value.createdMs ?? 0, ''),
    },
    ...missed.map(({ id }) => ({ field: missedField, value: id })),
    ...tasks.map(([prefix, ms]) => ({
      field: emailTaskField,
      value: oldestFirstTerm(prefix, ms, ''),
    })),
  ]
}

export const subscribers: Bucket<SubscriberValue> = {
  ...siteType,
  ...jsonCodec('subscriber', schema),
  merge: mergeSubscribers,
  indexes: indexTerms,
}

/** Changes with every action by the subscriber, but not with deliveries. */
export function subscriptionHash({
  email,
  createdMs = 0,
  askedMs,
  subscription,
}: SubscriberValue): string {
  return hashId([email, createdMs, askedMs, subscription ?? null])
}

export const subscribersPrefix = 'subscribers'

/** @param reader - the result of `hashEmail`. */
export function subscriberObjectKey(reader: string): string {
  return `${subscribersPrefix}/${reader}`
}
