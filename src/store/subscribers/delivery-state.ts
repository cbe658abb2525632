/** Records what was sent to each subscriber, and schedules what they missed. */

import { termRange } from '../../../buckets/bucket.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import {
  isFrequency,
  subscriberField,
  subscriptionState,
} from '../../../buckets/subscribers/subscriber.ts'
import type { Subscribers } from '../blog/subscriber-operations.ts'
import type { StoreCore } from '../objects/core.ts'
import { isLegacyRejection, isRestorable } from './subscriber-view.ts'
import { byRestore, type SubscriberRecords } from './subscriber-records.ts'

export function openDeliveryState(
  { clock }: StoreCore,
  records: SubscriberRecords,
): Pick<Subscribers, 'recordProgress' | 'restore' | 'resend'> {
  async function* activeReaders() {
    for (const state of ['each', 'weekly'])
      yield* records.readersIn(subscriberField, termRange(state))
  }

  return {
    async recordProgress(
      reader,
      { toldMs = 0, question, delivery, missed = [], isDropped = false },
    ) {
      await records.change(reader, 'skip', (stored, register) => {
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
              subscription: records.replaceSubscription(stored, register('dropped')),
              delivery: register({ againMs: null, reply, frequency }),
            }),
        }
      })
    },

    restore: (reader, { seen: displayedVersion, frequency: displayed } = {}) =>
      records.updateAll(
        reader === undefined ? records.readersIn(subscriberField, termRange('dropped')) : [reader],
        (stored, register) => {
          const isDropUnread =
            stored.subscription?.value !== 'left' &&
            records.listUnread(stored, displayedVersion).length > 0
          if (!isDropUnread && !isRestorable(stored)) return undefined
          const former = stored.delivery?.value.frequency ?? stored.question?.value.frequency
          const frequency = (isDropUnread ? displayed : former) ?? 'each'
          return {
            subscription: records.replaceSubscription(
              stored,
              register(frequency, byRestore),
              displayedVersion,
            ),
          }
        },
      ),

    // Reads every subscriber, because no index lists the rejections stored only in `delivery`.
    resend: ({ id, atMs }) =>
      records.updateAll(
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
  }
}
