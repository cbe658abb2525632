/** Keeps one sender per webhook, so that receivers do not delay each other. The senders share the site's webhook lease. */

import type { StoredWebhook } from '../../../buckets/webhooks/bucket.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import type { JobGroup } from '../../common/jobs/job-runner.ts'
import { createSender, type SenderOptions } from './sender.ts'

/** Limits `once`, so that a slow receiver does not hold up the maintenance of other sites. */
const onceMsMax = 60_000

export function createWebhookDispatcher(options: SenderOptions): JobGroup {
  const { blog, clock } = options
  const { dispatch } = blog.webhooks
  const senders = new Map<string, JobGroup>()
  const stopping = new Set<Promise<void>>()
  let webhooks: readonly StoredWebhook[] = []
  let isStopped = false

  async function refreshWebhooks(): Promise<void> {
    webhooks = (await dispatch.targets().catch(ignoreStoreError)) ?? webhooks
  }

  function updateSenders(wanted: readonly StoredWebhook[], deadlineMs?: number): void {
    for (const [id, sender] of senders) {
      if (wanted.some((webhook) => webhook.id === id)) continue
      senders.delete(id)
      const stopped: Promise<void> = sender.stop().finally(() => stopping.delete(stopped))
      stopping.add(stopped)
    }
    for (const webhook of wanted) {
      if (!senders.has(webhook.id))
        senders.set(webhook.id, createSender(options, webhook, deadlineMs))
    }
  }

  const poll = blog.jobRunner.define('poll-webhooks', {
    async isDue() {
      await refreshWebhooks()
      return webhooks.length > 0 || senders.size > 0
    },
    run() {
      updateSenders(webhooks)
      for (const sender of senders.values()) sender.start()
    },
    onDue: dispatch.onCreated,
  })

  return {
    start: () => poll.start(),
    async stop() {
      isStopped = true
      updateSenders([])
      await Promise.all([poll.stop(), ...stopping])
    },
    async once() {
      await refreshWebhooks()
      if (isStopped) return
      updateSenders(webhooks, clock.monotonicMs() + onceMsMax)
      await Promise.all(Array.from(senders.values(), (sender) => sender.once()))
      updateSenders([])
    },
  }
}
