/** Stores subscribers and finds those with an email due. Sending and scheduling are in `src/mail/subscribers`. */

import { rangeOf, timeDigits } from '../../../buckets/bucket.ts'
import { nextClock, type Register } from '../../../buckets/lattice.ts'
import { writeRetractable } from '../../../buckets/retractable.ts'
import { pruneMissedPosts } from '../../../buckets/subscribers/missed-posts.ts'
import { readerOf } from '../../../buckets/subscribers/reader.ts'
import {
  isErasedSubscriber,
  isFrequency,
  letterField,
  missedField,
  partialState,
  questionsMax,
  subscriberField,
  subscriberObject,
  subscribers,
  subscriptionHash,
  subscriptionState,
  withoutPersonalData,
  type SubscriberValue,
  type Subscription,
} from '../../../buckets/subscribers/subscriber.ts'
import { ahead, Listeners, retryWhileBusy } from '../../kernel/async.ts'
import type { Pace } from '../../kernel/background-pace.ts'
import { ignoreUnsettled } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import { ownNames } from '../../kernel/own-names.ts'
import { pageIndex } from '../../riak/index-pages.ts'
import type { NoteSteps } from '../blog/copy-verbs.ts'
import type {
  Announcement,
  LetterShelf,
  Subscriber,
  Subscribers,
} from '../blog/subscriber-verbs.ts'
import type { StoreCore } from '../objects/core.ts'
import { idOfKey } from '../objects/keys.ts'
import { removeObjects } from '../objects/remove.ts'

/** The rate limit window for confirmation emails, and the retention of unconfirmed addresses. */
const monthMs = 30 * 86_400_000
/** Marks a subscription that an administrator restored, which is not the owner's own choice. */
const byRestore = '(restore)'
const undeliveredCountMax = 1_000

const nobody: SubscriberValue = { schema: 1, email: '', toldMs: 0, askedMs: [] }

/** @param register - creates a register newer than all stored ones. @returns undefined to skip the write. */
type Change = (
  known: SubscriberValue,
  register: <T>(value: T, by?: string) => Register<T>,
) => Partial<SubscriberValue> | undefined

export interface StoredSubscribers extends Subscribers {
  /** Rewrites subscribers whose siblings are indexed under different states, which makes lists and counts wrong. */
  reconcile(pace: Pace): Promise<void>
}

export function openSubscribers(core: StoreCore): StoredSubscribers {
  const { riak, site, clock, random, cluster, objects, queue } = core
  const listeners = new Listeners()

  /** Replaces the subscription that was read. A concurrent unsubscribe still wins. */
  const replaceSubscription = (known: SubscriberValue, write: Register<Subscription>) =>
    writeRetractable(known.subscription, write, random.uint32().toString(36))

  const readValue = async (reader: string): Promise<SubscriberValue | undefined> =>
    (await objects.readSource(subscribers, subscriberObject(reader), 'edit'))?.value

  /** While nodes are down, a missing subscriber may exist on them, so writes proceed and are merged later. */
  const isAbsent = async (): Promise<boolean> =>
    (await cluster.assertAbsent('a subscriber').then(() => true, ignoreUnsettled)) === true

  /** A value without an email address only counts while the rest of it may be on a node that is down. */
  const showIfKnown = async (reader: string, value: SubscriberValue | undefined) =>
    value?.email === '' && (await isAbsent()) ? undefined : showSubscriber(reader, value)

  /** @returns the updated value, or undefined if nothing was written. */
  const change = (
    reader: string,
    ifAbsent: 'create' | 'skip',
    make: Change,
    note?: NoteSteps,
  ): Promise<SubscriberValue | undefined> => {
    const key = subscriberObject(reader)
    return queue.run(`${subscribers.type}/${key}`, async () => {
      const before = await objects.read(subscribers, key, 'edit')
      if (before?.value === undefined && ifAbsent === 'skip' && (await isAbsent())) return undefined
      const known = before?.value ?? nobody
      if (ifAbsent === 'skip' && isErasedSubscriber(known) && (await isAbsent())) return undefined
      const clocks = [known.subscription, known.question, known.delivery]
      const now = nextClock(
        clock.nowMs(),
        clocks.map((each) => each?.clock ?? 0),
      )
      const delta = make(known, (value, by = '') => ({ value, clock: now, by }))
      if (delta === undefined) return undefined
      const merged = subscribers.merge(known, { ...known, ...delta })
      // A delivery record can quote the email address.
      const next = isErasedSubscriber(merged)
        ? withoutPersonalData(merged)
        : {
            ...merged,
            ...(merged.missed && { missed: pruneMissedPosts(merged.missed, clock.nowMs()) }),
          }
      if (known === nobody) await note?.([{ kind: 'subscriber', hash: subscriptionHash(next) }])
      return (await objects.putUnion(subscribers, key, next, before)).value
    })
  }

  async function* readersIn(field: string, range: { from: string; to: string }) {
    const query = { type: subscribers.type, bucket: site, field, ...range }
    for await (const keys of pageIndex(riak, query)) yield* keys.map(idOfKey)
  }
  const due = (shelf: LetterShelf, untilMs: number): AsyncIterable<string> =>
    readersIn(letterField, { from: `${shelf}/`, to: `${shelf}/${timeDigits(untilMs)}0` })

  /** @returns for how many readers `update` returned true. */
  const updateAll = async (
    readers: Iterable<string> | AsyncIterable<string>,
    update: (reader: string) => Promise<boolean>,
  ): Promise<number> => {
    let count = 0
    const retrying = (reader: string) => retryWhileBusy(clock, () => update(reader))
    for await (const isCounted of ahead(readers, limits.storeConcurrency, retrying))
      count += Number(isCounted)
    return count
  }

  const restoreOne = async (reader: string): Promise<boolean> => {
    const written = await change(reader, 'skip', (known, register) => {
      if (!isRestorable(known)) return undefined
      const frequency = known.delivery?.value.frequency ?? known.question?.value.frequency ?? 'each'
      return { subscription: replaceSubscription(known, register(frequency, byRestore)) }
    })
    return isFrequency(written?.subscription?.value)
  }

  const resendOne = async (reader: string, { id, atMs }: Announcement): Promise<boolean> => {
    let isWaiting = false
    const written = await change(reader, 'skip', (known) => {
      if (!isFrequency(subscriptionState(known))) return undefined
      isWaiting = known.toldMs < atMs
      const record = known.missed?.find((post) => post.id === id)
      const hasMissed =
        record?.isSent === false || (isLegacyRejection(known) && known.toldMs === atMs)
      if (!hasMissed) return undefined
      const sinceMs = nextClock(clock.nowMs(), [record?.sinceMs ?? 0])
      return { missed: [{ id, sinceMs, failures: 0, retryMs: clock.nowMs(), isSent: false }] }
    })
    return written !== undefined || isWaiting
  }

  return {
    due,
    onAsked: listeners.add,

    async read(reader) {
      const value = await readValue(reader)
      if (value === undefined) await cluster.assertAbsent('a subscriber')
      return showIfKnown(reader, value)
    },

    async ask(email, frequency) {
      const nowMs = clock.nowMs()
      const written = await change(readerOf(email), 'create', (known, register) => {
        const askedWithin = (ms: number): number =>
          known.askedMs.filter((atMs) => nowMs - atMs < ms).length
        if (askedWithin(limits.answerQuestionMs) > 0 || askedWithin(monthMs) >= questionsMax) {
          return undefined
        }
        const question = register({ frequency, dueMs: nowMs })
        // Anyone can submit the form, so keep the stored spelling of the address.
        return { email: known.email || email, createdMs: nowMs, askedMs: [nowMs], question }
      })
      if (written !== undefined) listeners.tell()
    },

    async choose(reader, subscription, by) {
      // An unsubscribe is always stored: the subscription may not have arrived from another data centre yet.
      const written = await change(
        reader,
        subscription === 'left' ? 'create' : 'skip',
        (known, register) => {
          if (isErasedSubscriber(known) && subscription !== 'left') return undefined
          const begins = isFrequency(subscription) && !isFrequency(known.subscription?.value)
          const fresh = { toldMs: clock.nowMs(), delivery: register({ againMs: null, reply: '' }) }
          return {
            subscription: replaceSubscription(known, register(subscription, by)),
            ...(begins ? fresh : {}),
          }
        },
      )
      return showIfKnown(reader, written)
    },

    async bring({ email, state, createdMs = clock.nowMs() }, { note, isDryRun } = {}) {
      // The earliest clock: it cannot replace an unsubscribe, even one that is unreachable now.
      const subscription = { value: state, clock: 0, by: ownNames.importer }
      const make = (known: SubscriberValue): ReturnType<Change> => {
        if (known.subscription === undefined) {
          return {
            email,
            createdMs,
            subscription,
            toldMs: clock.nowMs(),
            importedMs: clock.nowMs(),
          }
        }
        const { value, by } = known.subscription
        const isOwnersChoice = value !== 'dropped' && by !== byRestore && by !== ownNames.importer
        if (state === 'left' && value !== 'left' && !isOwnersChoice) {
          return { subscription: replaceSubscription(known, subscription) }
        }
        if (known.subscription.clock > 0) return undefined
        const merged = subscribers.merge(known, { ...nobody, subscription })
        return merged.subscription?.value === known.subscription.value
          ? undefined
          : { subscription }
      }
      if (isDryRun === true) return make((await readValue(readerOf(email))) ?? nobody) !== undefined
      return (await change(readerOf(email), 'create', make, note)) !== undefined
    },

    async count(state) {
      const readers = new Set<string>()
      for await (const reader of readersIn(subscriberField, rangeOf(state))) readers.add(reader)
      return readers.size
    },

    async *list(state, { skip, limit } = { skip: 0, limit: Infinity }) {
      const readers = new Set<string>()
      for await (const reader of readersIn(subscriberField, rangeOf(state))) {
        if (readers.add(reader).size >= skip + limit) break
      }
      const read = async (reader: string): Promise<Subscriber | undefined> => {
        const found = await objects.read(subscribers, subscriberObject(reader), 'edit')
        return showSubscriber(reader, found?.value)
      }
      for await (const each of ahead([...readers].slice(skip), limits.storeConcurrency, read)) {
        if (each?.state === state) yield each
      }
    },

    async note(reader, { toldMs = 0, question, delivery, missed = [], isDropped = false }) {
      await change(reader, 'skip', (known, register) => {
        const frequency = subscriptionState(known)
        const reply = (delivery ?? known.delivery?.value)?.reply ?? ''
        return {
          toldMs,
          ...(question && { question: register(question) }),
          ...(delivery && { delivery: register(delivery) }),
          ...(missed.length > 0 && { missed }),
          ...(isDropped &&
            isFrequency(frequency) && {
              subscription: replaceSubscription(known, register('dropped')),
              delivery: register({ againMs: null, reply, frequency }),
            }),
        }
      })
    },

    restore: (reader) =>
      updateAll(
        reader === undefined ? readersIn(subscriberField, rangeOf('dropped')) : [reader],
        restoreOne,
      ),

    async resend(post) {
      // Reads every subscriber, because no index lists the rejections under older servers.
      const resendTo = (state: Subscription): Promise<number> =>
        updateAll(readersIn(subscriberField, rangeOf(state)), (reader) => resendOne(reader, post))
      return (await resendTo('each')) + (await resendTo('weekly'))
    },

    async countUndelivered({ id, atMs }) {
      const readers = new Set<string>()
      for (const query of [due('each', atMs - 1), readersIn(missedField, { from: id, to: id })]) {
        for await (const reader of query) {
          if (readers.add(reader).size > undeliveredCountMax)
            return { count: undeliveredCountMax, isMore: true }
        }
      }
      return { count: readers.size, isMore: false }
    },

    async reconcile(pace) {
      const indexed = new Set<string>()
      for (const state of [partialState, 'unconfirmed', 'each', 'weekly', 'left', 'dropped']) {
        for await (const reader of readersIn(subscriberField, rangeOf(state))) {
          if (indexed.has(reader)) await pace(() => change(reader, 'skip', () => ({})))
          indexed.add(reader)
        }
      }
    },

    async forgetUnconfirmed() {
      for await (const reader of due('unconfirmed', Math.max(0, clock.nowMs() - monthMs))) {
        const key = subscriberObject(reader)
        const found = await objects.readSource(subscribers, key, 'edit')
        const value = found?.value
        // The confirmation may be on a node that is down.
        if (value === undefined || subscriptionState(value) !== undefined || !cluster.isSettled())
          continue
        if (value.erasures === undefined) await removeObjects(core, subscribers.type, [key])
        else await objects.put(subscribers, key, withoutPersonalData(value), found)
      }
    },
  }
}

/** Somebody who was imported as undeliverable may also have unsubscribed at the previous provider. */
function isRestorable({ email, subscription }: SubscriberValue): boolean {
  return email !== '' && subscription?.value === 'dropped' && subscription.by !== ownNames.importer
}

/** After a 5yz reply to a recipient or a message, older servers moved the watermark to that post and stored only the reply. */
function isLegacyRejection({ missed, delivery }: SubscriberValue): boolean {
  const rejection = /^(?:(?:Message|Data command) failed: )?5\d\d/
  return (
    missed === undefined && delivery?.value.againMs === null && rejection.test(delivery.value.reply)
  )
}

function showSubscriber(
  reader: string,
  value: SubscriberValue | undefined,
): Subscriber | undefined {
  if (value === undefined || isErasedSubscriber(value)) return undefined
  return {
    reader,
    email: value.email,
    state: subscriptionState(value) ?? 'unconfirmed',
    createdMs: value.createdMs ?? 0,
    toldMs: value.toldMs,
    askedMs: value.askedMs[0] ?? 0,
    question: value.question?.value,
    delivery: value.delivery?.value ?? { againMs: null, reply: '' },
    ...(value.missed && { missed: value.missed }),
    ...(value.importedMs !== undefined && { importedMs: value.importedMs }),
    ...(isLegacyRejection(value) && { legacyRejectedMs: value.toldMs }),
    ...(isRestorable(value) && { isRestorable: true }),
  }
}
