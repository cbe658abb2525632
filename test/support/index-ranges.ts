import { beforeEach } from 'vitest'

import { limits } from '../../src/kernel/limits.ts'

/** Makes the blogs that these tests open verify and rebuild their indexes in ranges of this many keys. */
export function useIndexRanges(keys: number): void {
  beforeEach(() => {
    const { indexRangeKeys } = limits
    Object.assign(limits, { indexRangeKeys: keys })
    return () => Object.assign(limits, { indexRangeKeys })
  })
}
