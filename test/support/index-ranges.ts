import { beforeEach } from 'vitest'

import { overrideLimits } from './limits.ts'

/** Makes the blogs that these tests open verify and rebuild their indexes in ranges of this many keys. */
export function useIndexRanges(keys: number): void {
  beforeEach(() => {
    overrideLimits({ indexRangeKeys: keys })
  })
}
