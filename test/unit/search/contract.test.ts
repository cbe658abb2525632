import { describe, onTestFinished } from 'vitest'

import { describeFilterContract } from '../../contract/search-filters.contract.ts'
import { describeSearchContract, type StartSearch } from '../../contract/search.contract.ts'
import { searchOn } from '../../support/open-search.ts'

describe('the built-in search', () => {
  const start: StartSearch = (blog) => {
    const search = searchOn(blog)
    onTestFinished(() => search.stop())
    search.start()
    return search
  }
  describeSearchContract(start)
  describeFilterContract(start)
})
