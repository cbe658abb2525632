/** Subscribes, unsubscribes and imports readers. Sending and scheduling are in `src/deliveries/mail/subscribers`. */

import { timeMsSchema } from '../../../buckets/bucket.ts'
import { reversesUnseen } from '../../../buckets/displayed-version.ts'
import { hashEmail } from '../../../buckets/subscribers/reader.ts'
import {
  isErasedSubscriber,
  isFrequency,
  confirmationsMax,
  subscribers,
  type SubscriberValue,
} from '../../../buckets/subscribers/subscriber.ts'
import { Listeners } from '../../common/concurrency/async.ts'
import { UnseenRetractionError } from '../../common/errors.ts'
import { Issues } from '../../common/validation/input-issues.ts'
import { limits } from '../../common/limits.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import { isPlainEmailAddress } from '../../common/encoding/text.ts'
import type { Subscribers } from '../blog/subscriber-operations.ts'
import type { StoreCore } from '../objects/core.ts'
import { openDeliveryState } from './delivery-state.ts'
import { openSubscriberMaintenance, type SubscriberMaintenance } from './subscriber-maintenance.ts'
import { openSubscriberQueries, type SubscriberQueries } from './subscriber-queries.ts'
import { byRestore, emptySubscriber, SubscriberRecords, type Change } from './subscriber-records.ts'

/** The rate limit window for confirmation emails, and the retention of unconfirmed addresses. */
const monthMs = 30 * 86_400_000

export type StoredSubscribers = Subscribers & SubscriberQueries & SubscriberMaintenance

export function openSubscribers(core: StoreCore): StoredSubscribers {
  const { clock } = core
  const records = new SubscriberRecords(core)
  const listeners = new Listeners()

  return {
    ...openSubscriberQueries(core, records),
    ...openDeliveryState(core, records),
    ...openSubscriberMaintenance(core, records),
    onAsked: listeners.add,

    async requestConfirmation(address, frequency) {
      const issues = new Issues()
      const email = checkEmail(issues, address)
      issues.choice('frequency', frequency, ['each', 'weekly'])
      issues.throwIfAny()
      await core.clockCheck.verify()
      const nowMs = clock.nowMs()
      const written = await records.change(hashEmail(email), 'create', (stored, register) => {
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

    async choose(reader, subscription, by, { seen: displayedVersion } = {}) {
      // An unsubscribe is always stored: the subscription may not have arrived from another data centre yet.
      const written = await records.change(
        reader,
        subscription === 'left' ? 'create' : 'skip',
        (stored, register) => {
          if (subscription !== 'left') {
            if (isErasedSubscriber(stored)) return undefined
            if (
              reversesUnseen(stored.subscription, displayedVersion, ({ value }) => value === 'left')
            )
              throw new UnseenRetractionError(['subscription'])
          }
          const wasActive =
            isFrequency(stored.subscription?.value) &&
            records.listUnread(stored, displayedVersion).length === 0
          const begins = isFrequency(subscription) && !wasActive
          const fresh = { toldMs: clock.nowMs(), delivery: register({ againMs: null, reply: '' }) }
          return {
            subscription: records.replaceSubscription(
              stored,
              register(subscription, by),
              displayedVersion,
            ),
            ...(begins ? fresh : {}),
            ...(subscription === 'left' &&
              stored.question && { question: register({ ...stored.question.value, dueMs: null }) }),
          }
        },
      )
      return records.toSubscriberIfKnown(reader, written)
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
          return { subscription: records.replaceSubscription(stored, subscription) }
        }
        if (stored.subscription.clock > 0) return undefined
        const merged = subscribers.merge(stored, { ...emptySubscriber, subscription })
        return merged.subscription?.value === stored.subscription.value
          ? undefined
          : { subscription }
      }
      if (isDryRun === true)
        return (
          buildDelta((await records.readValue(hashEmail(email))) ?? emptySubscriber) !== undefined
        )
      return (
        (await records.change(hashEmail(email), 'create', buildDelta, { recordSteps })) !==
        undefined
      )
    },
  }
}

function checkEmail(issues: Issues, value: unknown): string {
  const email = typeof value === 'string' ? value.trim() : ''
  if (!isPlainEmailAddress(email))
    issues.add('email', 'must be one email address, such as reader@example.org')
  return email
}
