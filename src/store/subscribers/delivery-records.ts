/** The delivery record of each post: stored counts of past attempts, combined with the subscribers who are still queued. */

import {
  deliveries,
  deliveryKey,
  type DeliveryCounts,
} from '../../../buckets/subscribers/delivery.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import type { DeliveryRecords, Newsletter } from '../blog/subscriber-operations.ts'
import type { StoreCore } from '../objects/core.ts'
import type { StoredSubscribers } from './subscribers.ts'

export function openDeliveryRecords(
  { clock, objects, queue }: StoreCore,
  newsletter: Newsletter,
  subscribers: StoredSubscribers,
): DeliveryRecords {
  const find = (id: string) =>
    objects.find(deliveries, deliveryKey(id), 'edit', `the delivery record of post ${id}`)

  return {
    add: (id, added) =>
      queue.run(`${deliveries.type}/${deliveryKey(id)}`, async () => {
        const before = await objects.read(deliveries, deliveryKey(id), 'edit')
        const stored = before?.value ?? { schema: 1, attempted: 0, sent: 0 }
        const sums = {
          attempted: stored.attempted + added.attempted,
          sent: stored.sent + added.sent,
        }
        await objects.putUnion(deliveries, deliveryKey(id), { ...stored, ...sums }, before)
      }),

    async readCounts(ids) {
      const { isOn, posts } = await newsletter.read()
      const queued = new Set(posts.filter(({ isMailed }) => isOn && isMailed).map(({ id }) => id))
      const readOne = async (id: string): Promise<DeliveryCounts | null> => {
        const found = await find(id)
        const { attempted = 0, sent = 0 } = found?.value ?? {}
        return attempted > 0 || queued.has(id) ? { attempted, sent } : null
      }
      const entries = await mapConcurrent(ids, limits.storeConcurrency, async (id) => {
        const counts = await readOne(id).catch(ignoreStoreError)
        return counts === undefined ? [] : [[id, counts] as const]
      })
      return new Map(entries.flat())
    },

    async read(id) {
      const [found, { isOn, posts }] = await Promise.all([find(id), newsletter.read()])
      const { attempted = 0, sent = 0 } = found?.value ?? {}
      const unsent = Math.max(0, attempted - sent)
      const announced = posts.find((post) => isOn && post.isMailed && post.id === id)
      if (announced === undefined || (await newsletter.post(id)) === undefined) {
        return { sent, pending: 0, failed: unsent }
      }
      const { each, weekly, retrying } = await subscribers.countWaiting(announced)
      const idleMs = clock.nowMs() - (announced.renewedMs ?? announced.atMs)
      const abandoned = idleMs > limits.emailRetryPeriodMs ? each : 0
      return {
        sent,
        pending: each - abandoned + weekly + retrying,
        failed: Math.max(0, unsent - retrying) + abandoned,
      }
    },
  }
}
