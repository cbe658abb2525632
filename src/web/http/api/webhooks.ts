/** `/api/webhooks`. */

import { z } from 'zod'

import type { DeliveryAttempt } from '../../../../buckets/webhooks/bucket.ts'
import { limits } from '../../../common/limits.ts'
import { recentAttemptsMax, webhookEventTypes } from '../../../store/blog/webhook-operations.ts'
import { createWebhook, sendTestEvent } from '../admin/webhooks/actions.ts'
import { requireFound, WebError } from '../request/problem.ts'
import { endpoint, idempotencyKey, type Endpoint } from './endpoint.ts'
import { defineRequest, defineResponse, idSchema, timeSchema } from './schema-names.ts'

const includePrivate = z
  .boolean()
  .describe('Whether drafts, unlisted posts and unapproved comments also cause events.')

const repeats = z
  .boolean()
  .describe(
    'Whether the events of a cluster fault are sent again after it, which is the default. If false, the receiver must handle `site.resync` instead.',
  )

const newWebhookSchema = defineRequest('NewWebhook', 'The fields of a new webhook.', {
  url: z
    .string()
    .meta({ maxLength: limits.urlCharsMax })
    .describe('An http or https URL. A private host must be listed in `RINGPOST_WEBHOOK_HOSTS`.'),
  events: z
    .array(z.enum(webhookEventTypes))
    .describe('Defaults to all except `site.changed`, which is sent once for a burst of changes.')
    .exactOptional(),
  includePrivate: includePrivate.exactOptional(),
  repeats: repeats.exactOptional(),
})

const view = {
  id: idSchema,
  url: z.string(),
  events: z.array(z.string()),
  includePrivate,
  repeats,
  createdAt: timeSchema,
}

const webhookSchema = defineResponse('Webhook', 'A webhook, without its secret.', view)

const createdSchema = defineResponse('CreatedWebhook', 'A new webhook.', {
  ...view,
  secret: z.string().describe('The signing secret. It is returned only on creation.'),
})

const listSchema = defineResponse('Webhooks', 'Webhooks, newest first.', {
  webhooks: z.array(webhookSchema),
})

const deliverySchema = defineResponse('WebhookDelivery', 'An attempt to deliver an event.', {
  id: z.string().describe('The `webhook-id` header, which is the same for each attempt.'),
  type: z.string(),
  sentAt: timeSchema,
  attempt: z.int().describe('Counted from 1.'),
  durationMs: z.int(),
  status: z.int().nullable().describe('The HTTP status, or null if there was no response.'),
  error: z.string().nullable().describe('Null if the receiver accepted the event.'),
})

const deliveriesSchema = defineResponse('WebhookDeliveries', 'The delivery log of a webhook.', {
  pending: z.int().describe('The number of queued events.'),
  deliveries: z.array(deliverySchema),
})

function toDelivery({ atMs, ...attempt }: DeliveryAttempt): z.infer<typeof deliverySchema> {
  return { ...attempt, sentAt: new Date(atMs).toISOString() }
}

export const webhookEndpoints: readonly Endpoint[] = [
  endpoint({
    id: 'listWebhooks',
    at: 'GET /api/webhooks',
    summary: 'List webhooks.',
    scope: 'admin',
    response: listSchema,
    statuses: { 200: 'All webhooks.' },
    run: async ({ web }) => ({ value: { webhooks: await web.blog.webhooks.list() } }),
  }),
  endpoint({
    id: 'createWebhook',
    at: 'POST /api/webhooks',
    summary: 'Create a webhook.',
    details:
      'Later entries of the change feed are posted to the URL at least once, as `{ type, timestamp, text, data }`. Verify them with the `standardwebhooks` library. Every webhook can also receive `site.resync`, which means that events were skipped.',
    scope: 'admin',
    headers: ['Idempotency-Key'],
    body: newWebhookSchema,
    response: createdSchema,
    statuses: { 201: 'The new webhook, including its secret, which is not shown again.' },
    responseHeaders: ['Location'],
    errorCodes: ['BLOG_KEY_REUSED'],
    async run({ web, c, caller, body }) {
      const { idempotencyKey: key } = idempotencyKey(c.req.raw.headers)
      const input = await body(limits.formBytesMax)
      const created = await createWebhook(
        web,
        input,
        key === undefined ? undefined : [caller.name, key],
      )
      const location = web.links.absolute(`/api/webhooks/${created.id}`)
      return { value: created, status: 201, headers: { location } }
    },
  }),
  endpoint({
    id: 'readWebhook',
    at: 'GET /api/webhooks/{id}',
    summary: 'Read a webhook.',
    scope: 'admin',
    response: webhookSchema,
    statuses: { 200: 'The webhook.' },
    run: async ({ web, id }) => ({ value: requireFound(await web.blog.webhooks.get(id())) }),
  }),
  endpoint({
    id: 'deleteWebhook',
    at: 'DELETE /api/webhooks/{id}',
    summary: 'Delete a webhook and its queued events permanently.',
    scope: 'admin',
    statuses: { 204: 'The webhook was deleted.' },
    async run({ web, id }) {
      if (!(await web.blog.webhooks.delete(id()))) throw new WebError('BLOG_NOT_FOUND')
      return new Response(null, { status: 204, headers: { 'cache-control': 'private, no-store' } })
    },
  }),
  endpoint({
    id: 'listWebhookDeliveries',
    at: 'GET /api/webhooks/{id}/deliveries',
    summary: 'List the recent deliveries of a webhook.',
    scope: 'admin',
    response: deliveriesSchema,
    statuses: { 200: `The last ${recentAttemptsMax} attempts, newest first.` },
    async run({ web, id }) {
      requireFound(await web.blog.webhooks.get(id()))
      const { pending, recent } = await web.blog.webhooks.deliveries(id())
      return { value: { pending, deliveries: recent.map(toDelivery) } }
    },
  }),
  endpoint({
    id: 'testWebhook',
    at: 'POST /api/webhooks/{id}/test',
    summary: 'Send a test event.',
    details: 'Sends `webhook.test` once, and waits for the response.',
    scope: 'admin',
    response: deliverySchema,
    statuses: { 200: 'The outcome, whether or not the receiver accepted the event.' },
    run: async ({ web, id }) => ({ value: toDelivery(await sendTestEvent(web, id())) }),
  }),
]
