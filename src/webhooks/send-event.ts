/** Signs and sends one event in the Standard Webhooks format. */

import { Webhook } from 'standardwebhooks'

import { canonicalJson } from '../../buckets/canonical-json.ts'
import type { DeliveryAttempt, StoredWebhook, WebhookEvent } from '../../buckets/webhooks/bucket.ts'
import type { Clock, WebhookClient } from '../kernel/ports.ts'

export async function sendEvent(
  { client, clock }: { readonly client: WebhookClient; readonly clock: Clock },
  { url, secret }: StoredWebhook,
  { id, type, timestampMs, data, attempts }: WebhookEvent & { readonly attempts: number },
  signal?: AbortSignal,
): Promise<DeliveryAttempt> {
  const [atMs, startedMs] = [clock.nowMs(), clock.monotonicMs()]
  const body = canonicalJson({ type, timestamp: new Date(timestampMs).toISOString(), data })
  const headers = {
    'content-type': 'application/json',
    'webhook-id': id,
    'webhook-timestamp': String(Math.floor(atMs / 1_000)),
    'webhook-signature': new Webhook(secret).sign(id, new Date(atMs), body),
  }
  const result = await client.post(url, { headers, body }, signal)
  const durationMs = Math.round(clock.monotonicMs() - startedMs)
  const outcome =
    typeof result === 'number'
      ? { status: result, error: describeStatus(result) }
      : { status: null, error: result.reason }
  return { id, type, atMs, attempt: attempts + 1, durationMs, ...outcome }
}

function describeStatus(status: number): string | null {
  if (status >= 200 && status < 300) return null
  const isRedirect = status >= 300 && status < 400
  return `the receiver returned ${status}${isRedirect ? '; redirects are not followed' : ''}`
}
