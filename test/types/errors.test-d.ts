import { expectTypeOf, test } from 'vitest'
import type { OperationError, QuorumUnmetError, StoreErrorCode } from '../../src/common/errors.ts'

test('error codes are typed as the documented literals instead of string', () => {
  expectTypeOf<QuorumUnmetError['code']>().toEqualTypeOf<'BLOG_QUORUM_UNMET'>()
  expectTypeOf<OperationError['code']>().toEqualTypeOf<StoreErrorCode>()
})
