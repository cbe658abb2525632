/** Reads and writes the list of a site's webhooks. */

import { nextClock } from '../../../buckets/lattice.ts'
import {
  webhookRegistry,
  type StoredWebhook,
  type WebhookRegistry,
} from '../../../buckets/webhooks/bucket.ts'
import type { StoreCore } from '../objects/core.ts'

const key = 'webhooks'
/** A deletion wins over a replica that has missed up to this many deletions. */
const tombstonesMax = 1_000
const empty: WebhookRegistry = { schema: 1, webhooks: [], deleted: [] }

export class Registry {
  readonly #core: StoreCore
  #known = empty

  constructor(core: StoreCore) {
    this.#core = core
  }

  async read(): Promise<WebhookRegistry> {
    const found = await this.#core.objects.readSource(webhookRegistry, key, 'merge')
    return this.#remember(found?.value)
  }

  add(webhook: StoredWebhook): Promise<void> {
    return this.#write({ ...empty, webhooks: [webhook] })
  }

  delete(id: string): Promise<void> {
    const clock = nextClock(
      this.#core.clock.nowMs(),
      this.#known.deleted.map((each) => each.clock),
    )
    return this.#write({ ...empty, deleted: [{ id, clock }] })
  }

  #write(delta: WebhookRegistry): Promise<void> {
    const { objects, queue } = this.#core
    return queue.run(`${webhookRegistry.type}/${key}`, async () => {
      const found = await objects.readSource(webhookRegistry, key, 'edit')
      const next = mergeAndTrim(this.#remember(found?.value), delta)
      this.#remember((await objects.putUnion(webhookRegistry, key, next, found)).value)
    })
  }

  /** A stale read never revives a webhook, and an unreliable one never hides one. */
  #remember(stored: WebhookRegistry = empty): WebhookRegistry {
    const webhooks = this.#core.cluster.isSettled() ? [] : this.#known.webhooks
    this.#known = mergeAndTrim({ ...empty, webhooks, deleted: this.#known.deleted }, stored)
    return this.#known
  }
}

function mergeAndTrim(a: WebhookRegistry, b: WebhookRegistry): WebhookRegistry {
  const merged = webhookRegistry.merge(a, b)
  if (merged.deleted.length <= tombstonesMax) return merged
  const newestFirst = merged.deleted.toSorted((one, other) => other.clock - one.clock)
  return { ...merged, deleted: newestFirst.slice(0, tombstonesMax) }
}
