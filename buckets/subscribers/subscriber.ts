/**
 * A mail address that gets new posts, or was asked whether it wants them.
 *
 *     sites/<site>/subscribers/<hash of the address>   SubscriberValue
 *
 * Letters have no queue: a subscriber is owed the posts that were announced (`newsletter.ts`) after `toldMs`, and
 * those in `missed` that have a retry scheduled.
 */

import { z } from 'zod'

import { siteType } from '../bucket-types.ts'
import { inOrderOf, jsonCodec, newestFirst, registerSchema, timeMsSchema } from '../bucket.ts'
import type { Bucket } from '../bucket.ts'
import { hashId } from '../canonical-json.ts'
import {
  firstTime,
  largerJson,
  lastTime,
  later,
  textSet,
  withUnknown,
  type Register,
} from '../lattice.ts'
import { mergeRetractable, retractableSchema, type Retractable } from '../retractable.ts'
import { mergeMissedPosts, missedPostSchema, type MissedPost } from './missed-posts.ts'
import { byErasure } from './reader.ts'

export type Frequency = 'each' | 'weekly'
/** `dropped`: the mail server has refused the address for good. */
export type Subscription = Frequency | 'left' | 'dropped'

const subscriptions = ['each', 'weekly', 'left', 'dropped'] as const

/** Decides between concurrent writes. `left` outranks `dropped`, because only the owner may reverse it. */
const strictness: Readonly<Record<Subscription, number>> = {
  each: 0,
  weekly: 0,
  dropped: 1,
  left: 2,
}

/** The letter that asks the owner of the address to confirm it. */
export interface Question {
  readonly frequency: Frequency
  /** When it is sent; null: the mail server has taken or refused it. */
  readonly dueMs: number | null
}

/** What became of the last letter with posts. */
export interface Delivery {
  /** The time of a retry that an older server scheduled, or null. */
  readonly againMs: number | null
  /** Why the mail server did not take it; empty: it did. */
  readonly reply: string
  /** The subscription before it was dropped. */
  readonly frequency?: Frequency
}

export interface SubscriberValue {
  readonly schema: 1
  /** Empty in a write that did not find the value, and after an erasure. */
  readonly email: string
  readonly createdMs?: number
  /** Absent: the owner has not confirmed the address. */
  readonly subscription?: Retractable<Register<Subscription>>
  /** No post that was announced until then is owed. */
  readonly toldMs: number
  /** When the form last named this address, the latest first. */
  readonly askedMs: readonly number[]
  readonly question?: Register<Question>
  readonly delivery?: Register<Delivery>
  readonly missed?: readonly MissedPost[]
  /** Posts published before the subscriber was imported are not owed. */
  readonly importedMs?: number
  /** Ids of the erasures of this person that the value has seen, sorted. */
  readonly erasures?: readonly string[]
}

/** Questions that are remembered, and that an address gets in a month. */
export const questionsMax = 3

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

function latest<T>(
  a: Register<T> | undefined,
  b: Register<T> | undefined,
): Register<T> | undefined {
  return a && b ? later(a, b) : (a ?? b)
}

/** What an erasure leaves. The subscription stays so that an unsubscribe that has not seen the erasure still counts. */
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
  const erasures = textSet([...(a.erasures ?? []), ...(b.erasures ?? [])])
  if (erasures.length === 0) return mergeFields(a, b)
  const surviving = (value: SubscriberValue): SubscriberValue =>
    erasures.every((id) => value.erasures?.includes(id) === true)
      ? value
      : withoutPersonalData(value)
  return { ...mergeFields(surviving(a), surviving(b)), erasures }
}

function mergeFields(a: SubscriberValue, b: SubscriberValue): SubscriberValue {
  const createdMs = firstTime(a.createdMs, b.createdMs)
  const subscription =
    a.subscription && b.subscription
      ? mergeRetractable(a.subscription, b.subscription, ({ value }) => strictness[value])
      : (a.subscription ?? b.subscription)
  const importedMs = lastTime(a.importedMs, b.importedMs)
  const question = latest(a.question, b.question)
  const delivery = latest(a.delivery, b.delivery)
  const askedMs = [...new Set([...a.askedMs, ...b.askedMs])].sort((one, other) => other - one)
  return withUnknown<SubscriberValue>(a, b, {
    schema: 1,
    email: a.email === '' || b.email === '' ? a.email + b.email : largerJson(a.email, b.email),
    toldMs: Math.max(a.toldMs, b.toldMs),
    askedMs: askedMs.slice(0, questionsMax),
    ...(createdMs === undefined ? {} : { createdMs }),
    ...(subscription && { subscription }),
    ...(question && { question }),
    ...(delivery && { delivery }),
    ...((a.missed ?? b.missed) && { missed: mergeMissedPosts(a.missed, b.missed) }),
    ...(importedMs !== undefined && { importedMs }),
  })
}

/** Subscribers by their state, the newest first. */
export const subscriberField = 'subscriber_bin'
/** The state under which a write is indexed that did not find the subscriber, and so has no email address. */
export const partialState = 'partial'
/** Subscribers by what is to be done for them, and a time. */
export const letterField = 'letter_bin'
/** Active subscribers by the ids of the posts that they have missed. */
export const missedField = 'missed_bin'

/**
 * `each`, `weekly`: by `toldMs`. `again`: by `againMs`, in place of these. `question`: by `dueMs`. `unconfirmed`: by the
 * last question. `retry`: by the earliest `retryMs` in `missed`.
 */
export type LetterShelf = Frequency | 'again' | 'retry' | 'question' | 'unconfirmed'

export const isFrequency = (state: string | undefined): state is Frequency =>
  state === 'each' || state === 'weekly'

function indexTerms(value: SubscriberValue): ReturnType<Bucket<SubscriberValue>['indexes']> {
  if (isErasedSubscriber(value)) return []
  if (value.email === '')
    return [{ field: subscriberField, value: newestFirst(partialState, 0, '') }]
  const state = subscriptionState(value)
  const againMs = value.delivery?.value.againMs ?? null
  const dueMs = value.question?.value.dueMs ?? null
  const shelves: (readonly [LetterShelf, number])[] = []
  if (state === undefined) shelves.push(['unconfirmed', value.askedMs[0] ?? 0])
  if (isFrequency(state))
    shelves.push(againMs === null ? [state, value.toldMs] : ['again', againMs])
  const missed = (value.missed ?? []).filter(({ isSent }) => isFrequency(state) && !isSent)
  const retries = missed.flatMap(({ retryMs }) => retryMs ?? [])
  if (retries.length > 0) shelves.push(['retry', Math.min(...retries)])
  if (dueMs !== null) shelves.push(['question', dueMs])
  return [
    {
      field: subscriberField,
      value: newestFirst(state ?? 'unconfirmed', value.createdMs ?? 0, ''),
    },
    ...missed.map(({ id }) => ({ field: missedField, value: id })),
    ...shelves.map(([shelf, ms]) => ({ field: letterField, value: inOrderOf(shelf, ms, '') })),
  ]
}

export const subscribers: Bucket<SubscriberValue> = {
  ...siteType,
  ...jsonCodec('subscriber', schema),
  merge: mergeSubscribers,
  tombstone: 'deletion',
  indexes: indexTerms,
}

/** Changes when its owner chooses anything, but not with a letter. */
export function subscriptionHash({
  email,
  createdMs = 0,
  askedMs,
  subscription,
}: SubscriberValue): string {
  return hashId([email, createdMs, askedMs, subscription ?? null])
}

export const subscribersPrefix = 'subscribers'

/** @param reader - of `readerOf`. */
export function subscriberObject(reader: string): string {
  return `${subscribersPrefix}/${reader}`
}
