/** Stores each webhook's queue and delivery log. Each data centre has its own, because it has its own feed cursors. */

import { later, nextClock } from '../../../buckets/lattice.ts'
import {
  webhookOutboxes,
  webhookTests,
  type DeliveryAttempt,
  type Outbox,
} from '../../../buckets/webhooks/bucket.ts'
import {
  recentAttemptsMax,
  type OpenOutbox,
  type WebhookDeliveries,
} from '../blog/webhook-operations.ts'
import type { StoreCore } from '../objects/core.ts'
import { isSame } from '../objects/merged-object.ts'
import { removeObjects } from '../objects/remove.ts'
import type { DataCentres } from '../ring/data-centres.ts'

const testsMax = 10
const empty: Outbox = {
  schema: 1,
  clock: 0,
  recent: [],
  cursor: 'now',
  pending: [],
  skipBeforeMs: 0,
  needsResync: false,
  creations: [],
}

const outboxKey = (id: string): string => `webhooks/${id}/outbox`
const testsKey = (id: string): string => `webhooks/${id}/tests`

export class Outboxes {
  readonly #core: StoreCore
  readonly #centres: DataCentres

  constructor(core: StoreCore, centres: DataCentres) {
    this.#core = core
    this.#centres = centres
  }

  /** Its clock is 0, so a repeated creation does not replace any progress. */
  async create(id: string, start: Pick<Outbox, 'cursor' | 'skipBeforeMs'>): Promise<void> {
    await this.#core.objects.mergeInto(webhookOutboxes, this.#localKey(id), { ...empty, ...start })
  }

  async open(id: string): Promise<OpenOutbox> {
    const { objects, cluster, clock } = this.#core
    const key = this.#localKey(id)
    let found = await objects.read(webhookOutboxes, key, 'edit')
    if (found === undefined) await cluster.assertSettled(`the outbox of webhook ${id}`)
    let value = found?.value ?? { ...empty, skipBeforeMs: clock.nowMs(), needsResync: true }
    return {
      get value() {
        return value
      },
      async save(next) {
        if (isSame(webhookOutboxes, next, value)) return
        const stamped = { ...next, clock: nextClock(clock.nowMs(), [value.clock]) }
        const stored = await objects.putUnion(webhookOutboxes, key, stamped, found)
        found = stored
        value = stored.value
      },
    }
  }

  /** Covers all data centres, because another one may be sending. */
  async deliveries(id: string): Promise<WebhookDeliveries> {
    const outboxes = await Promise.all(this.#allKeys(id).map((key) => this.#read(key)))
    const tests = (await this.#core.objects.read(webhookTests, testsKey(id), 'merge'))?.value
    const attempts = [tests, ...outboxes].flatMap((log) => log?.recent ?? [])
    return {
      // After a failover, the former sender's queue is obsolete.
      pending: outboxes.reduce((a, b) => later(a, b)).pending.length,
      recent: attempts.sort((a, b) => b.atMs - a.atMs).slice(0, recentAttemptsMax),
    }
  }

  recordTest(id: string, attempt: DeliveryAttempt): Promise<void> {
    const { objects, queue, clock } = this.#core
    const key = testsKey(id)
    return queue.run(`${webhookTests.type}/${key}`, async () => {
      const found = await objects.read(webhookTests, key, 'merge')
      const recent = [attempt, ...(found?.value?.recent ?? [])].slice(0, testsMax)
      const at = nextClock(clock.nowMs(), [found?.value?.clock ?? 0])
      await objects.putUnion(webhookTests, key, { schema: 1, clock: at, recent }, found)
    })
  }

  remove(id: string): Promise<void> {
    return removeObjects(this.#core, webhookOutboxes.type, [...this.#allKeys(id), testsKey(id)])
  }

  async #read(key: string): Promise<Outbox> {
    return (await this.#core.objects.read(webhookOutboxes, key, 'merge'))?.value ?? empty
  }

  #localKey(id: string): string {
    return this.#centres.localKey(outboxKey(id))
  }

  #allKeys(id: string): readonly string[] {
    return [
      this.#localKey(id),
      ...this.#centres.others().map(({ name }) => `${outboxKey(id)}/${name}`),
    ]
  }
}
