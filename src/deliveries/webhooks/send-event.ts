/** Signs and sends one event in the Standard Webhooks format. */

import { Webhook } from 'standardwebhooks'

import { canonicalJson } from '../../../buckets/canonical-json.ts'
import type {
  DeliveryAttempt,
  StoredWebhook,
  WebhookEvent,
} from '../../../buckets/webhooks/bucket.ts'
import type { Clock, FetchFailure, WebhookClient } from '../../common/ports.ts'

/** Limits the effect of a mistaken `Retry-After`. */
const retryAfterMsMax = 86_400_000

export interface SendResult {
  readonly attempt: DeliveryAttempt
  /** The delay that the receiver requested, or 0. */
  readonly retryAfterMs: number
}

export async function sendEvent(
  { client, clock }: { readonly client: WebhookClient; readonly clock: Clock },
  { url, secret }: StoredWebhook,
  { id, type, timestampMs, data, attempts }: WebhookEvent & { readonly attempts: number },
  signal?: AbortSignal,
): Promise<SendResult> {
  const atMs = clock.nowMs()
  const startedMs = clock.monotonicMs()
  const text = describeEvent(type, data['url'])
  const body = canonicalJson({ type, timestamp: new Date(timestampMs).toISOString(), text, data })
  const headers = {
    'content-type': 'application/json',
    'webhook-id': id,
    'webhook-timestamp': String(Math.floor(atMs / 1_000)),
    'webhook-signature': new Webhook(secret).sign(id, new Date(atMs), body),
  }
  const result = await client.post(url, { headers, body }, signal)
  const durationMs = Math.round(clock.monotonicMs() - startedMs)
  const response: Partial<FetchFailure> = typeof result === 'number' ? { status: result } : result
  const { status = null, reason = '', retryAfter = '' } = response
  const error = status === null ? reason : describeStatus(status)
  return {
    attempt: { id, type, atMs, attempt: attempts + 1, durationMs, status, error },
    retryAfterMs: parseRetryAfter(retryAfter, clock.nowMs()),
  }
}

/** One line for chat services, such as `Post created: <URL>`. It has no user text, which they would parse as markup. */
function describeEvent(type: string, url: string | undefined): string {
  const summary = type.charAt(0).toUpperCase() + type.slice(1).replace('.', ' ')
  return url === undefined ? summary : `${summary}: ${url}`
}

/**
 * Parses a number of seconds or a date (RFC 9110 §10.2.3).
 * @returns 0 for an invalid value.
 */
function parseRetryAfter(header: string, nowMs: number): number {
  const delayMs = /^\d+$/.test(header) ? Number(header) * 1_000 : Date.parse(header) - nowMs
  return delayMs > 0 ? Math.min(delayMs, retryAfterMsMax) : 0
}

function describeStatus(status: number): string | null {
  if (status >= 200 && status < 300) return null
  const isRedirect = status >= 300 && status < 400
  return `the receiver returned ${status}${isRedirect ? '; redirects are not followed' : ''}`
}
