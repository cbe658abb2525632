/** Reads, changes and finds subscriber records. */

import { timeDigits } from '../../../buckets/bucket.ts'
import { nextClock, type Register } from '../../../buckets/lattice.ts'
import { writeRetractable, type Retractable } from '../../../buckets/retractable.ts'
import { listUnreadWrites } from '../../../buckets/displayed-version.ts'
import { pruneMissedPosts } from '../../../buckets/subscribers/missed-posts.ts'
import {
  isErasedSubscriber,
  isFrequency,
  emailTaskField,
  subscriberObjectKey,
  subscribers,
  subscriptionHash,
  withoutPersonalData,
  type SubscriberValue,
  type Subscription,
} from '../../../buckets/subscribers/subscriber.ts'
import { prefetch, retryWhileBusy } from '../../common/concurrency/async.ts'
import { OperationError } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import { pageIndex } from '../../riak/index-pages.ts'
import type { RecordImportSteps } from '../blog/backup-operations.ts'
import type { EmailTaskPrefix, Subscriber } from '../blog/subscriber-operations.ts'
import type { StoreCore } from '../objects/core.ts'
import { readCurrent } from '../objects/current-value.ts'
import { idOfKey } from '../objects/keys.ts'
import { allVnodesWrite, type PutTuning } from '../objects/quorums.ts'
import { toSubscriber } from './subscriber-view.ts'

/** Marks a subscription that an administrator restored, which is not the owner's own choice. */
export const byRestore = '(restore)'

export const emptySubscriber: SubscriberValue = { schema: 1, email: '', toldMs: 0, askedMs: [] }

/**
 * @param register - creates a register newer than all stored ones.
 * @returns undefined to skip the write.
 */
export type Change = (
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

export class SubscriberRecords {
  readonly #core: StoreCore

  constructor(core: StoreCore) {
    this.#core = core
  }

  readonly listUnread = (
    stored: SubscriberValue,
    displayedVersion: string | undefined,
  ): ReturnType<typeof listUnreadWrites> =>
    listUnreadWrites(
      'subscription',
      stored.subscription,
      displayedVersion,
      this.#core.clock.nowMs(),
    )

  /** Replaces the subscription that was read or that the user has seen. A concurrent unsubscribe still wins. */
  readonly replaceSubscription = (
    stored: SubscriberValue,
    write: Register<Subscription>,
    displayedVersion?: string,
  ): Retractable<Register<Subscription>> =>
    writeRetractable(
      stored.subscription,
      write,
      this.#core.random.uint32().toString(36),
      this.listUnread(stored, displayedVersion),
    )

  readonly readValue = async (reader: string): Promise<SubscriberValue | undefined> =>
    (await this.#core.objects.readSource(subscribers, subscriberObjectKey(reader), 'edit'))?.value

  /** While nodes are down, a missing subscriber may exist on them, so writes proceed and are merged later. */
  readonly #isAbsent = (): Promise<boolean> => this.#core.cluster.verifySettled()

  /** A record without an email address is returned only while the full record may be on a node that is down. */
  readonly toSubscriberIfKnown = async (
    reader: string,
    value: SubscriberValue | undefined,
  ): Promise<Subscriber | undefined> =>
    value?.email === '' && (await this.#isAbsent()) ? undefined : toSubscriber(reader, value)

  /** @returns the updated value, or undefined if nothing was written. */
  readonly change = (
    reader: string,
    ifAbsent: 'create' | 'skip',
    buildDelta: Change,
    { recordSteps, checksStaleness = false }: ChangeOptions = {},
  ): Promise<SubscriberValue | undefined> => {
    const key = subscriberObjectKey(reader)
    return this.#core.queue.run(`${subscribers.type}/${key}`, async () => {
      const { found: before, mayBeStale } = checksStaleness
        ? await readCurrent(this.#core, subscribers, key)
        : { found: await this.#core.objects.read(subscribers, key, 'edit'), mayBeStale: false }
      if (before?.value === undefined && ifAbsent === 'skip' && (await this.#isAbsent()))
        return undefined
      const stored = before?.value ?? emptySubscriber
      if (ifAbsent === 'skip' && isErasedSubscriber(stored) && (await this.#isAbsent()))
        return undefined
      const clocks = [stored.subscription, stored.question, stored.delivery]
      const now = nextClock(
        this.#core.clock.nowMs(),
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
            ...(merged.missed && {
              missed: pruneMissedPosts(merged.missed, this.#core.clock.nowMs()),
            }),
          }
      if (stored === emptySubscriber)
        await recordSteps?.([{ kind: 'subscriber', hash: subscriptionHash(next) }])
      return (
        await this.#core.objects.putUnion(subscribers, key, next, before, this.#chooseTuning())
      ).value
    })
  }

  /** Newsletters are sent while a node is down, so an unsubscribe or a delivery should not be on one node only. */
  #chooseTuning(): PutTuning {
    const { cluster } = this.#core
    return cluster.mayUseFallbacks() && !cluster.hasRecentTimeout()
      ? { preferred: allVnodesWrite }
      : {}
  }

  async *readersIn(field: string, range: { from: string; to: string }): AsyncGenerator<string> {
    const query = { type: subscribers.type, bucket: this.#core.site, field, ...range }
    for await (const keys of pageIndex(this.#core.riak, query)) yield* keys.map(idOfKey)
  }

  readonly due = (prefix: EmailTaskPrefix, untilMs: number): AsyncIterable<string> =>
    this.readersIn(emailTaskField, { from: `${prefix}/`, to: `${prefix}/${timeDigits(untilMs)}0` })

  /**
   * @returns how many readers were changed, or need no change because `isPending` holds.
   * @throws OperationError `BLOG_UNSETTLED` after changing all others, if a stale replica may have hidden some.
   */
  readonly updateAll = async (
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
      const written = await this.change(reader, 'skip', classify, { checksStaleness: true })
      return isFrequency(written?.subscription?.value) ? 'counted' : ifUnchanged
    }
    const counts = { counted: 0, skipped: 0, unknown: 0 }
    const retrying = (reader: string) => retryWhileBusy(this.#core.clock, () => update(reader))
    for await (const outcome of prefetch(readers, limits.storeConcurrency, retrying))
      counts[outcome]++
    if (counts.unknown === 0) return counts.counted
    throw new OperationError(
      'BLOG_UNSETTLED',
      `${counts.unknown} of the subscribers could not be checked, because nodes are down or recovering; repeat the action later`,
      'indefinite',
    )
  }
}
