/** The webhook operations that use the network, shared by the admin page and the API. */

import { createHmac } from 'node:crypto'

import type { DeliveryAttempt } from '../../../../../buckets/webhooks/bucket.ts'
import { ignoreStoreError, InvalidInputError } from '../../../../common/errors.ts'
import { reason } from '../../../../common/validation/faults.ts'
import { derivedId } from '../../../../common/encoding/ids.ts'
import type { WebhookClient } from '../../../../common/ports.ts'
import { parseUrl } from '../../../../common/encoding/text.ts'
import type { CreatedWebhook, WebhookInput } from '../../../../store/blog/blog.ts'
import { sendEvent } from '../../../../deliveries/webhooks/send-event.ts'
import type { AppContext } from '../../context/app-context.ts'
import { requireFound } from '../../request/problem.ts'

function requireClient({ webhookClient }: AppContext): WebhookClient {
  if (webhookClient !== undefined) return webhookClient
  const message = 'this server does not send webhooks; use one started with `ringpost serve`'
  throw new InvalidInputError([{ field: 'url', message }])
}

/** @param key - identifies the caller and the request. A repeated request returns the same webhook. */
export async function createWebhook(
  web: AppContext,
  input: WebhookInput,
  key: readonly string[] | undefined,
): Promise<CreatedWebhook> {
  const url = parseUrl(input.url)
  if (
    url !== undefined &&
    /^https?:$/.test(url.protocol) &&
    (await requireClient(web).isBlocked(url))
  ) {
    throw new InvalidInputError([{ field: 'url', ...reason('privateHost', { host: url.host }) }])
  }
  const seed =
    key &&
    createHmac('sha256', web.config.secret)
      .update(JSON.stringify(['webhook', web.blog.site, ...key]))
      .digest('hex')
  return web.blog.webhooks.create(input, seed)
}

/**
 * Sends a `webhook.test` event from this server, without retries.
 * @throws WebError BLOG_NOT_FOUND
 */
export async function sendTestEvent(web: AppContext, id: string): Promise<DeliveryAttempt> {
  const { clock } = web
  const { webhooks } = web.blog
  // Unlike `targets`, this distinguishes a missing webhook from an unreachable one.
  requireFound(await webhooks.get(id))
  const target = requireFound((await webhooks.dispatch.targets()).find((each) => each.id === id))
  const event = {
    id: `msg_${derivedId(id, `${clock.nowMs()} ${clock.monotonicMs()}`)}`,
    type: 'webhook.test',
    timestampMs: clock.nowMs(),
    data: {},
    attempts: 0,
  }
  const { attempt } = await sendEvent({ client: requireClient(web), clock }, target, event)
  await webhooks.dispatch.recordTest(id, attempt).catch(ignoreStoreError)
  return attempt
}
