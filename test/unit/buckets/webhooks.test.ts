import * as fc from 'fast-check'
import { describe } from 'vitest'

import { webhookRegistry, type WebhookRegistry } from '../../../buckets/webhooks/bucket.ts'
import { mergeLaws } from '../../support/laws.ts'

const id = fc.constantFrom('a', 'b', 'c', 'd')
const webhook = fc.record({
  id,
  url: id,
  events: fc.array(id),
  includePrivate: fc.boolean(),
  secret: id,
  createdMs: fc.nat(3),
})
const registry: fc.Arbitrary<WebhookRegistry> = fc.record({
  schema: fc.constant(1),
  webhooks: fc.array(webhook, { maxLength: 3 }),
  deleted: fc.array(fc.record({ id, clock: fc.nat(3) }), { maxLength: 2 }),
})

describe('merging webhook registries', () => {
  mergeLaws((a, b) => webhookRegistry.merge(a, b), registry)
})
