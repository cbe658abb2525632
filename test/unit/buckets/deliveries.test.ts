import * as fc from 'fast-check'
import { describe } from 'vitest'

import { deliveries } from '../../../buckets/subscribers/delivery.ts'
import { mergeLaws } from '../../support/laws.ts'

describe('merging delivery records', () => {
  const records = fc.record({
    schema: fc.constant(1 as const),
    attempted: fc.nat(5),
    sent: fc.nat(5),
  })
  mergeLaws((a, b) => deliveries.merge(a, b), records)
})
