/** Background work on subscriber records. */

import { termRange } from '../../../buckets/bucket.ts'
import {
  partialState,
  subscriberField,
  subscriberObjectKey,
  subscribers,
  subscriptionState,
  unconfirmedRetentionMs,
  withoutPersonalData,
} from '../../../buckets/subscribers/subscriber.ts'
import type { Pace } from '../../common/jobs/background-pace.ts'
import type { Subscribers } from '../blog/subscriber-operations.ts'
import type { StoreCore } from '../objects/core.ts'
import { removeObjects } from '../objects/remove.ts'
import type { SubscriberRecords } from './subscriber-records.ts'

export interface SubscriberMaintenance extends Pick<Subscribers, 'forgetUnconfirmed'> {
  /** Rewrites subscribers whose siblings are indexed under different states, which makes lists and counts wrong. */
  reconcile(pace: Pace): Promise<void>
}

export function openSubscriberMaintenance(
  core: StoreCore,
  records: SubscriberRecords,
): SubscriberMaintenance {
  const { clock, cluster, objects } = core
  return {
    async reconcile(pace) {
      const indexed = new Set<string>()
      for (const state of [partialState, 'unconfirmed', 'each', 'weekly', 'left', 'dropped']) {
        for await (const reader of records.readersIn(subscriberField, termRange(state))) {
          if (indexed.has(reader)) await pace(() => records.change(reader, 'skip', () => ({})))
          indexed.add(reader)
        }
      }
    },

    async forgetUnconfirmed() {
      const failedItems = core.jobRunner.failedItems('purge-unconfirmed')
      const untilMs = Math.max(0, clock.nowMs() - unconfirmedRetentionMs)
      for await (const reader of records.due('unconfirmed', untilMs)) {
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
