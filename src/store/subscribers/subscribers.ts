/** Stores subscribers and finds those with an email due. Sending and scheduling are in `src/mail/subscribers`. */

import { termRange, timeDigits, timeMsSchema } from '../../../buckets/bucket.ts'
import { nextClock, timeMsMax, type Register } from '../../../buckets/lattice.ts'
import { writeRetractable } from '../../../buckets/retractable.ts'
import { listUnreadWrites, reversesUnseen, toReversibleVersion } from '../../../buckets/seen.ts'
import { pruneMissedPosts } from '../../../buckets/subscribers/missed-posts.ts'
import { hashEmail } from '../../../buckets/subscribers/reader.ts'
import {
  isErasedSubscriber,
  isFrequency,
  emailTaskField,
  missedField,
  partialState,
  confirmationsMax,
  subscriberField,
  subscriberObjectKey,
  subscribers,
  subscriptionHash,
  subscriptionState,
  unconfirmedRetentionMs,
  withoutPersonalData,
  type SubscriberValue,
  type Subscription,
} from '../../../buckets/subscribers/subscriber.ts'
import { mapConcurrent, prefetch, Listeners, retryWhileBusy } from '../../kernel/async.ts'
import type { Pace } from '../../kernel/background-pace.ts'
import { OperationError, UnseenRetractionError, collectUnread } from '../../kernel/errors.ts'
import { Issues } from '../../kernel/input-issues.ts'
import { limits } from '../../kernel/limits.ts'
import { systemActors } from '../../kernel/reserved-names.ts'
import { isPlainEmailAddress } from '../../kernel/text.ts'
import { pageIndex } from '../../riak/index-pages.ts'
import type { RecordImportSteps } from '../blog/backup-operations.ts'
import type {
  Announcement,
  EmailTaskPrefix,
  Frequency,
  Subscriber,
  Subscribers,
} from '../blog/subscriber-operations.ts'
import type { StoreCore } from '../objects/core.ts'
import { readCurrent } from '../objects/current-value.ts'
import { idOfKey } from '../objects/keys.ts'
import { assertReadable } from '../objects/merged-object.ts'
import { removeObjects } from '../objects/remove.ts'
import { isConfirmed, requireKnown } from '../objects/replica-reader.ts'
import { readIndexPage } from './subscriber-index.ts'

/** The rate limit window for confirmation emails, and the retention of unconfirmed addresses. */
const monthMs = 30 * 86_400_000
/** Marks a subscription that an administrator restored, which is not the owner's own choice. */
const byRestore = '(restore)'
const undeliveredCountMax = 1_000

const emptySubscriber: SubscriberValue = { schema: 1, email: '', toldMs: 0, askedMs: [] }

/** @param register - creates a register newer than all stored ones. @returns undefined to skip the write. */
type Change = (
  stored: SubscriberValue,
  register: <T>(value: T, by?: string) => Register<T>,
  mayBeStale: boolean,
) => Partial<SubscriberValue> | undefined

interface ChangeOptions {
  readonly recordSteps?: RecordImportSteps | undefined
  /** Otherwise `mayBeStale` is always false. */
  readonly checksStaleness?: boolean
}

/** `unknown`: nothing was written, but the replica may be stale. */
type UpdateOutcome = 'counted' | 'skipped' | 'unknown'

export interface StoredSubscribers extends Subscribers {
  /** Rewrites subscribers whose siblings are indexed under different states, which makes lists and counts wrong. */
  reconcile(pace: Pace): Promise<void>
  /** Counts the subscribers who await the first attempt for a post, by frequency, and those who await a retry. */
  countWaiting(post: Announcement): Promise<Record<Frequency | 'retrying', number>>
}

export function openSubscribers(core: StoreCore): StoredSubscribers {
  const { riak, site, clock, random, cluster, objects, queue } = core
  const listeners = new Listeners()

  const listUnread = (stored: SubscriberValue, seen: string | undefined) =>
    listUnreadWrites('subscription', stored.subscription, seen, clock.nowMs())

  /** Replaces the subscription that was read or that the user has seen. A concurrent unsubscribe still wins. */
  const replaceSubscription = (
    stored: SubscriberValue,
    write: Register<Subscription>,
    seen?: string,
  ) =>
    writeRetractable(
      stored.subscription,
      write,
      random.uint32().toString(36),
      listUnread(stored, seen),
    )

  const readValue = async (reader: string): Promise<SubscriberValue | undefined> =>
    (await objects.readSource(subscribers, subscriberObjectKey(reader), 'edit'))?.value

  /** While nodes are down, a missing subscriber may exist on them, so writes proceed and are merged later. */
  const isAbsent = (): Promise<boolean> => cluster.verifySettled()

  /** A record without an email address is returned only while the full record may be on a node that is down. */
  const toSubscriberIfKnown = async (reader: string, value: SubscriberValue | undefined) =>
    value?.email === '' && (await isAbsent()) ? undefined : toSubscriber(reader, value)

  /** @returns the updated value, or undefined if nothing was written. */
  const change = (
    reader: string,
    ifAbsent: 'create' | 'skip',
    buildDelta: Change,
    { recordSteps, checksStaleness = false }: ChangeOptions = {},
  ): Promise<SubscriberValue | undefined> => {
    const key = subscriberObjectKey(reader)
    return queue.run(`${subscribers.type}/${key}`, async () => {
      const { found: before, mayBeStale } = checksStaleness
        ? await readCurrent(core, subscribers, key)
        : { found: await objects.read(subscribers, key, 'edit'), mayBeStale: false }
      if (before?.value === undefined && ifAbsent === 'skip' && (await isAbsent())) return undefined
      const stored = before?.value ?? emptySubscriber
      if (ifAbsent === 'skip' && isErasedSubscriber(stored) && (await isAbsent())) return undefined
      const clocks = [stored.subscription, stored.question, stored.delivery]
      const now = nextClock(
        clock.nowMs(),
        clocks.map((item) => item?.clock ?? 0),
      )
      const delta = buildDelta(stored, (value, by = '') => ({ value, clock: now, by }), mayBeStale)
      if (delta === undefined) return undefined
      const merged = subscribers.merge(stored, { ...stored, ...delta })
      // A delivery record can quote the email address.
      const next = isErasedSubscriber(merged)
        ? withoutPersonalData(merged)
        : {
            ...merged,
            ...(merged.missed && { missed: pruneMissedPosts(merged.missed, clock.nowMs()) }),
          }
      if (stored === emptySubscriber)
        await recordSteps?.([{ kind: 'subscriber', hash: subscriptionHash(next) }])
      return (await objects.putUnion(subscribers, key, next, before)).value
    })
  }

  async function* readersIn(field: string, range: { from: string; to: string }) {
    const query = { type: subscribers.type, bucket: site, field, ...range }
    for await (const keys of pageIndex(riak, query)) yield* keys.map(idOfKey)
  }
  const due = (prefix: EmailTaskPrefix, untilMs: number): AsyncIterable<string> =>
    readersIn(emailTaskField, { from: `${prefix}/`, to: `${prefix}/${timeDigits(untilMs)}0` })

  /**
   * @returns how many readers were changed, or need no change because `isPending` holds.
   * @throws OperationError `BLOG_UNSETTLED` after changing all others, if a stale replica may have hidden some.
   */
  const updateAll = async (
    readers: Iterable<string> | AsyncIterable<string>,
    buildDelta: Change,
    isPending: (stored: SubscriberValue) => boolean = () => false,
  ): Promise<number> => {
    const update = async (reader: string): Promise<UpdateOutcome> => {
      let ifUnchanged: UpdateOutcome = 'skipped'
      const classify: Change = (stored, register, mayBeStale) => {
        if (mayBeStale) ifUnchanged = 'unknown'
        else if (isPending(stored)) ifUnchanged = 'counted'
        return buildDelta(stored, register, mayBeStale)
      }
      const written = await change(reader, 'skip', classify, { checksStaleness: true })
      return isFrequency(written?.subscription?.value) ? 'counted' : ifUnchanged
    }
    const counts = { counted: 0, skipped: 0, unknown: 0 }
    const retrying = (reader: string) => retryWhileBusy(clock, () => update(reader))
    for await (const outcome of prefetch(readers, limits.storeConcurrency, retrying))
      counts[outcome]++
    if (counts.unknown === 0) return counts.counted
    throw new OperationError(
      'BLOG_UNSETTLED',
      `${counts.unknown} of the subscribers could not be checked, because nodes are down or recovering; repeat the action later`,
      'indefinite',
    )
  }

  async function* activeReaders() {
    for (const state of ['each', 'weekly']) yield* readersIn(subscriberField, termRange(state))
  }

  const lookUp: Subscribers['lookUp'] = async (reader) => {
    const key = subscriberObjectKey(reader)
    const lookup = await objects.lookUp(subscribers, key, 'latest')
    const found = requireKnown(lookup, 'a subscriber')
    if (found !== undefined) assertReadable(objects.at(subscribers.type, key), found)
    const subscriber = await toSubscriberIfKnown(reader, found?.value)
    return { subscriber, isConfirmed: isConfirmed(lookup) }
  }

  return {
    due,
    onAsked: listeners.add,
    lookUp,
    read: async (reader) => (await lookUp(reader)).subscriber,

    async requestConfirmation(address, frequency) {
      const issues = new Issues()
      const email = checkEmail(issues, address)
      issues.choice('frequency', frequency, ['each', 'weekly'])
      issues.throwIfAny()
      await core.clockCheck.verify()
      const nowMs = clock.nowMs()
      const written = await change(hashEmail(email), 'create', (stored, register) => {
        const requestsWithin = (ms: number): number =>
          stored.askedMs.filter((atMs) => nowMs - atMs < ms).length
        if (
          requestsWithin(limits.replyConfirmationIntervalMs) > 0 ||
          requestsWithin(monthMs) >= confirmationsMax
        ) {
          return undefined
        }
        const question = register({ frequency, dueMs: nowMs })
        // Anyone can submit the form, so keep the stored spelling of the address.
        return { email: stored.email || email, createdMs: nowMs, askedMs: [nowMs], question }
      })
      if (written !== undefined) listeners.emit()
    },

    async choose(reader, subscription, by, { seen } = {}) {
      // An unsubscribe is always stored: the subscription may not have arrived from another data centre yet.
      const written = await change(
        reader,
        subscription === 'left' ? 'create' : 'skip',
        (stored, register) => {
          if (subscription !== 'left') {
            if (isErasedSubscriber(stored)) return undefined
            if (reversesUnseen(stored.subscription, seen, ({ value }) => value === 'left'))
              throw new UnseenRetractionError(['subscription'])
          }
          const wasActive =
            isFrequency(stored.subscription?.value) && listUnread(stored, seen).length === 0
          const begins = isFrequency(subscription) && !wasActive
          const fresh = { toldMs: clock.nowMs(), delivery: register({ againMs: null, reply: '' }) }
          return {
            subscription: replaceSubscription(stored, register(subscription, by), seen),
            ...(begins ? fresh : {}),
            ...(subscription === 'left' &&
              stored.question && { question: register({ ...stored.question.value, dueMs: null }) }),
          }
        },
      )
      return toSubscriberIfKnown(reader, written)
    },

    async importOne(
      { email: address, state, createdMs = clock.nowMs() },
      { note: recordSteps, isDryRun } = {},
    ) {
      const issues = new Issues()
      const email = checkEmail(issues, address)
      issues.choice('state', state, ['each', 'weekly', 'left', 'dropped'])
      if (!timeMsSchema.safeParse(createdMs).success)
        issues.add('createdMs', 'must be a time in epoch ms')
      issues.throwIfAny()
      // With clock 0, the import cannot replace an unsubscribe, even one that is currently unreachable.
      const subscription = { value: state, clock: 0, by: systemActors.importer }
      const buildDelta = (stored: SubscriberValue): ReturnType<Change> => {
        if (stored.subscription === undefined) {
          return {
            email,
            createdMs,
            subscription,
            toldMs: clock.nowMs(),
            importedMs: clock.nowMs(),
          }
        }
        const { value, by } = stored.subscription
        const isOwnersChoice =
          value !== 'dropped' && by !== byRestore && by !== systemActors.importer
        if (state === 'left' && value !== 'left' && !isOwnersChoice) {
          return { subscription: replaceSubscription(stored, subscription) }
        }
        if (stored.subscription.clock > 0) return undefined
        const merged = subscribers.merge(stored, { ...emptySubscriber, subscription })
        return merged.subscription?.value === stored.subscription.value
          ? undefined
          : { subscription }
      }
      if (isDryRun === true)
        return buildDelta((await readValue(hashEmail(email))) ?? emptySubscriber) !== undefined
      return (await change(hashEmail(email), 'create', buildDelta, { recordSteps })) !== undefined
    },

    count: async (state) => (await collect(readersIn(subscriberField, termRange(state)))).size,

    async countWaiting({ id, atMs }) {
      const [each, weekly, retries, missed] = await Promise.all([
        collect(due('each', atMs - 1)),
        collect(due('weekly', atMs - 1)),
        collect(due('retry', timeMsMax)),
        collect(readersIn(missedField, { from: id, to: id })),
      ])
      // The retry index does not name the post, so a retry of another post also counts.
      const retrying = [...missed].filter((reader) => retries.has(reader)).length
      return { each: each.size, weekly: weekly.size, retrying }
    },

    async page(request, unread) {
      const { entries, next } = await readIndexPage(core, request)
      const found = await mapConcurrent(entries, limits.storeConcurrency, async ({ id, term }) => {
        const subscriber = toSubscriber(id, await readValue(id).catch(collectUnread(unread, id)))
        return subscriber !== undefined && term.startsWith(`${subscriber.state}/`)
          ? [subscriber]
          : []
      })
      return { subscribers: found.flat(), next }
    },

    async *list(state, { skip, limit } = { skip: 0, limit: Infinity }, unread = []) {
      const readers = new Set<string>()
      for await (const reader of readersIn(subscriberField, termRange(state))) {
        if (readers.add(reader).size >= skip + limit) break
      }
      const read = async (reader: string): Promise<Subscriber | undefined> =>
        toSubscriber(reader, await readValue(reader).catch(collectUnread(unread, reader)))
      for await (const item of prefetch([...readers].slice(skip), limits.storeConcurrency, read)) {
        if (item?.state === state) yield item
      }
    },

    async recordProgress(
      reader,
      { toldMs = 0, question, delivery, missed = [], isDropped = false },
    ) {
      await change(reader, 'skip', (stored, register) => {
        const frequency = subscriptionState(stored)
        const reply = (delivery ?? stored.delivery?.value)?.reply ?? ''
        return {
          toldMs,
          // A failed attempt must not reschedule a confirmation email that was cancelled meanwhile.
          ...(question &&
            stored.question?.value.dueMs !== null && { question: register(question) }),
          ...(delivery && { delivery: register(delivery) }),
          ...(missed.length > 0 && { missed }),
          ...(isDropped &&
            isFrequency(frequency) && {
              subscription: replaceSubscription(stored, register('dropped')),
              delivery: register({ againMs: null, reply, frequency }),
            }),
        }
      })
    },

    restore: (reader, { seen, frequency: displayed } = {}) =>
      updateAll(
        reader === undefined ? readersIn(subscriberField, termRange('dropped')) : [reader],
        (stored, register) => {
          const isDropUnread =
            stored.subscription?.value !== 'left' && listUnread(stored, seen).length > 0
          if (!isDropUnread && !isRestorable(stored)) return undefined
          const former = stored.delivery?.value.frequency ?? stored.question?.value.frequency
          const frequency = (isDropUnread ? displayed : former) ?? 'each'
          return { subscription: replaceSubscription(stored, register(frequency, byRestore), seen) }
        },
      ),

    // Reads every subscriber, because no index lists the rejections that older servers recorded.
    resend: ({ id, atMs }) =>
      updateAll(
        activeReaders(),
        (stored) => {
          const record = stored.missed?.find((post) => post.id === id)
          const hasMissed =
            record?.isSent === false || (isLegacyRejection(stored) && stored.toldMs === atMs)
          if (!hasMissed || !isFrequency(subscriptionState(stored))) return undefined
          const sinceMs = nextClock(clock.nowMs(), [record?.sinceMs ?? 0])
          return { missed: [{ id, sinceMs, failures: 0, retryMs: clock.nowMs(), isSent: false }] }
        },
        (stored) => isFrequency(subscriptionState(stored)) && stored.toldMs < atMs,
      ),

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
        for await (const reader of readersIn(subscriberField, termRange(state))) {
          if (indexed.has(reader)) await pace(() => change(reader, 'skip', () => ({})))
          indexed.add(reader)
        }
      }
    },

    async forgetUnconfirmed() {
      const failedItems = core.jobRunner.failedItems('purge-unconfirmed')
      const untilMs = Math.max(0, clock.nowMs() - unconfirmedRetentionMs)
      for await (const reader of due('unconfirmed', untilMs)) {
        const key = subscriberObjectKey(reader)
        const found = await failedItems.attempt(key, () =>
          objects.readSource(subscribers, key, 'edit'),
        )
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

function checkEmail(issues: Issues, value: unknown): string {
  const email = typeof value === 'string' ? value.trim() : ''
  if (!isPlainEmailAddress(email))
    issues.add('email', 'must be one email address, such as reader@example.org')
  return email
}

async function collect(readers: AsyncIterable<string>): Promise<ReadonlySet<string>> {
  const distinct = new Set<string>()
  for await (const reader of readers) distinct.add(reader)
  return distinct
}

/** Somebody who was imported as undeliverable may also have unsubscribed at the previous provider. */
function isRestorable({ email, subscription }: SubscriberValue): boolean {
  return (
    email !== '' && subscription?.value === 'dropped' && subscription.by !== systemActors.importer
  )
}

/** After a 5yz reply to a recipient or a message, older servers moved the watermark to that post and stored only the reply. */
function isLegacyRejection({ missed, delivery }: SubscriberValue): boolean {
  const rejection = /^(?:(?:Message|Data command) failed: )?5\d\d/
  return (
    missed === undefined && delivery?.value.againMs === null && rejection.test(delivery.value.reply)
  )
}

function toSubscriber(reader: string, value: SubscriberValue | undefined): Subscriber | undefined {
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
    ...(value.subscription &&
      !isFrequency(value.subscription.value) && {
        version: toReversibleVersion({ subscription: value.subscription }),
      }),
  }
}
