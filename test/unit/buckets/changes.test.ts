import * as fc from 'fast-check'
import { describe } from 'vitest'

import {
  feedHeads,
  feedRecords,
  type FeedHead,
  type FeedRecord,
} from '../../../buckets/changes/bucket.ts'
import { mergeLaws } from '../../support/laws.ts'

const schema = fc.constant(1 as const)
const small = fc.nat(2)
const text = fc.constantFrom('a', 'b')

describe('the merge of change feed heads', () => {
  mergeLaws<FeedHead>(
    (a, b) => feedHeads.merge(a, b),
    fc.record({ schema, sequence: small, auditedMs: small, importedMs: small }),
  )
})

describe('the merge of change feed records', () => {
  const state = fc.record({
    clock: small,
    sourceClock: small,
    version: fc.option(text),
    eventId: text,
    changedMs: small,
    createdSequence: small,
    dueMs: fc.option(small),
    affectsComments: fc.boolean(),
    isConfirmed: fc.boolean(),
  })
  mergeLaws<FeedRecord>(
    (a, b) => feedRecords.merge(a, b),
    fc.record(
      { schema, feed: text, source: text, sequence: small, state, visibleClock: small },
      { requiredKeys: ['schema', 'feed', 'source', 'sequence', 'state'] },
    ),
  )
})
