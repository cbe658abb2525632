/** Competes for a site's webhook lease. The holder runs one sender per webhook, so that receivers do not delay each other. */

import type { StoredWebhook } from '../../buckets/webhooks/bucket.ts'
import { ignoreStoreError } from '../kernel/errors.ts'
import { createWorker, withLease, type BackgroundWorker, type Round } from '../kernel/worker.ts'
import { webhookTakeoverMs } from '../store/blog/webhook-operations.ts'
import { createSender, storeBackoff, type SenderOptions } from './sender.ts'

/** A site without webhooks costs one read at this interval. */
const idlePollMs = 60_000
const renewMs = webhookTakeoverMs / 4
/** Limits `once`, so that a slow receiver does not hold up the maintenance of other sites. */
const onceMsMax = 60_000

export function createWebhookDispatcher(options: SenderOptions): BackgroundWorker {
  const { clock } = options
  const { dispatch } = options.blog.webhooks
  const senders = new Map<string, BackgroundWorker>()
  const stopping = new Set<Promise<void>>()
  let webhooks: readonly StoredWebhook[] = []
  /** Monotonic. Undefined unless this server was the last to hold the lease. */
  let renewedMs: number | undefined
  let isStopped = false

  const holdsLease = (): boolean =>
    !isStopped && clock.monotonicMs() - (renewedMs ?? -Infinity) < webhookTakeoverMs

  const lease = {
    async acquire(): Promise<boolean> {
      const startedMs = clock.monotonicMs()
      renewedMs = (await dispatch.lease.acquire()) ? startedMs : undefined
      return renewedMs !== undefined
    },
    async release(): Promise<void> {
      if (renewedMs === undefined) return
      renewedMs = undefined
      await dispatch.lease.release().catch(ignoreStoreError)
    },
  }

  async function refreshWebhooks(): Promise<void> {
    webhooks = (await dispatch.targets().catch(ignoreStoreError)) ?? webhooks
  }

  /** @param endMs - the monotonic deadline of `once`. */
  function updateSenders(wanted: readonly StoredWebhook[], endMs = Infinity): void {
    const maySend = (): boolean => holdsLease() && clock.monotonicMs() < endMs
    for (const [id, sender] of senders) {
      if (wanted.some((webhook) => webhook.id === id)) continue
      senders.delete(id)
      const stopped: Promise<void> = sender.stop().finally(() => stopping.delete(stopped))
      stopping.add(stopped)
    }
    for (const webhook of wanted) {
      if (!senders.has(webhook.id))
        senders.set(webhook.id, createSender(options, webhook, maySend, endMs < Infinity))
    }
  }

  async function supervise(round: Round): Promise<void> {
    await refreshWebhooks()
    if (webhooks.length === 0) await lease.release()
    const isHolder = webhooks.length > 0 && (await lease.acquire())
    updateSenders(isHolder && !round.isOver() ? webhooks : [])
    for (const sender of senders.values()) sender.start()
  }

  const supervisor = createWorker(
    {
      ...options,
      firstPollMs: 0,
      pollMs: () => (webhooks.length === 0 ? idlePollMs : renewMs),
      backoff: storeBackoff,
      onDue: dispatch.onCreated,
    },
    'acquiring the webhook lease failed and will be retried',
    supervise,
  )

  async function sendOnce(): Promise<void> {
    updateSenders(webhooks, clock.monotonicMs() + onceMsMax)
    await Promise.all(Array.from(senders.values(), (sender) => sender.once()))
    updateSenders([])
  }

  return {
    start: () => supervisor.start(),
    async stop() {
      isStopped = true
      updateSenders([])
      await Promise.all([supervisor.stop(), ...stopping])
      await lease.release()
    },
    async once() {
      await refreshWebhooks()
      if (webhooks.length > 0)
        await withLease(lease, clock, sendOnce, renewMs).catch(ignoreStoreError)
    },
  }
}
