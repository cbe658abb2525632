/** Creates, lists and deletes webhooks. */

import type { StoredWebhook } from '../../../buckets/webhooks/bucket.ts'
import { Listeners } from '../../common/concurrency/async.ts'
import { ignoreStoreError, InvalidInputError, OperationError } from '../../common/errors.ts'
import { reason } from '../../common/validation/faults.ts'
import { derivedId, isId, sha256 } from '../../common/encoding/ids.ts'
import { Issues } from '../../common/validation/input-issues.ts'
import { limits } from '../../common/limits.ts'
import { parseUrl } from '../../common/encoding/text.ts'
import type { ChangeLog } from '../blog/blog.ts'
import {
  defaultEventTypes,
  webhookEventTypes,
  type CreatedWebhook,
  type WebhookInput,
  type Webhooks,
  type WebhookView,
} from '../blog/webhook-operations.ts'
import type { StoreCore } from '../objects/core.ts'
import type { DataCentres } from '../ring/data-centres.ts'
import { Outboxes } from './outboxes.ts'
import { Registry } from './registry.ts'

/** Each webhook polls the change feed. */
const webhooksMax = 20

export function openWebhooks(
  core: StoreCore,
  centres: DataCentres,
  changeLog: ChangeLog,
): Webhooks {
  const { cluster, queue, clock, random } = core
  const registry = new Registry(core)
  const outboxes = new Outboxes(core, centres)
  const created = new Listeners()
  const targets = async (): Promise<readonly StoredWebhook[]> => (await registry.read()).webhooks

  async function create(input: WebhookInput, seed: string): Promise<CreatedWebhook> {
    const fields = validateInput(input)
    const id = derivedId('webhook', seed)
    const { webhooks, deleted } = await registry.read()
    const existing = webhooks.find((each) => each.id === id)
    if (
      deleted.some((each) => each.id === id) ||
      (existing && !isSameInput(toView(existing), fields))
    ) {
      throw new OperationError(
        'BLOG_KEY_REUSED',
        'this key belongs to a different or deleted webhook; use a new key',
      )
    }
    if (existing === undefined && webhooks.length >= webhooksMax) {
      throw new InvalidInputError([
        { field: 'url', ...reason('webhookLimit', { count: webhooksMax }) },
      ])
    }
    const secret = `whsec_${Buffer.from(sha256(`webhook secret ${seed}`), 'hex').toString('base64')}`
    const webhook = existing ?? { ...fields, id, secret, createdMs: clock.nowMs() }
    if (existing === undefined) await createOutbox(webhook)
    // A repeated request writes again, because the first write may not have reached a quorum.
    await registry.add(webhook)
    created.emit()
    return { ...toView(webhook), secret }
  }

  async function createOutbox({ id, includePrivate, createdMs }: StoredWebhook): Promise<void> {
    const audience = includePrivate ? 'all' : 'public'
    const { next, hasMore, isSettled } = await changeLog.read({ audience, since: 'now', limit: 1 })
    await outboxes.create(id, { cursor: next, skipBeforeMs: isSettled && !hasMore ? 0 : createdMs })
  }

  return {
    create: (input, seed = Buffer.from(random.bytes(32)).toString('hex')) =>
      queue.run('webhook creation', () => create(input, seed)),

    list: async () => (await targets()).toSorted((a, b) => b.createdMs - a.createdMs).map(toView),

    async get(id) {
      const { webhooks, deleted } = await registry.read()
      const found = webhooks.find((each) => each.id === id)
      if (found !== undefined) return toView(found)
      if (isId(id) && !deleted.some((each) => each.id === id))
        await cluster.assertUnused('webhook', id)
      return undefined
    },

    async delete(id) {
      if (!isId(id)) return false
      const { webhooks, deleted } = await registry.read()
      if (![...webhooks, ...deleted].some((each) => each.id === id)) {
        // If it may exist on an unreachable node, the tombstone is written anyway.
        if (await cluster.verifySettled()) return false
      }
      await registry.delete(id)
      // A leftover outbox is never read, and contains neither the URL nor the secret.
      await outboxes.remove(id).catch(ignoreStoreError)
      return true
    },

    deliveries: (id) => outboxes.deliveries(id),

    async backlog() {
      const all = await Promise.all((await targets()).map(({ id }) => outboxes.deliveries(id)))
      return all.reduce((sum, { pending }) => sum + pending, 0)
    },

    dispatch: {
      lease: core.jobRunner.lease('send-webhook'),
      targets,
      onCreated: created.add,
      openOutbox: (id) => outboxes.open(id),
      recordTest: (id, attempt) => outboxes.recordTest(id, attempt),
    },
  }
}

function toView({
  id,
  url,
  events,
  includePrivate,
  repeats = true,
  createdMs,
}: StoredWebhook): WebhookView {
  return { id, url, events, includePrivate, repeats, createdAt: new Date(createdMs).toISOString() }
}

function isSameInput(a: Required<WebhookInput>, b: Required<WebhookInput>): boolean {
  return (
    a.url === b.url &&
    a.includePrivate === b.includePrivate &&
    a.repeats === b.repeats &&
    a.events.join() === b.events.join()
  )
}

/** @throws InvalidInputError */
function validateInput(input: WebhookInput): Required<WebhookInput> {
  const issues = new Issues()
  const url = parseUrl(input.url)
  if (url === undefined || !/^https?:$/.test(url.protocol)) {
    issues.add('url', reason('webAddress', { example: 'https://example.org/webhook' }))
  } else if (url.href.length > limits.urlCharsMax) {
    issues.add('url', reason('tooLong', { count: limits.urlCharsMax }))
  } else if (url.username !== '' || url.password !== '') {
    issues.add('url', reason('urlCredentials'))
  }
  const chosen = new Set<string>(input.events ?? defaultEventTypes)
  const events = webhookEventTypes.filter((type) => chosen.has(type))
  if (chosen.size === 0) issues.add('events', reason('webhookEvents'))
  if (events.length < chosen.size)
    issues.add('events', reason('choice', { choices: webhookEventTypes.join(', ') }))
  issues.throwIfAny()
  return {
    url: url?.href ?? '',
    events,
    includePrivate: input.includePrivate === true,
    repeats: input.repeats !== false,
  }
}
