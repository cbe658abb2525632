import { describe, onTestFinished } from 'vitest'

import { describeSearchContract } from '../../contract/search.contract.ts'
import { searchOn } from '../../support/open-search.ts'

describe('the built-in search', () => {
  describeSearchContract((blog) => {
    const search = searchOn(blog)
    onTestFinished(() => search.stop())
    search.start()
    return search
  })
})
