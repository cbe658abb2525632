import { defineStoreSuite } from '../../integration/store-suite.ts'
import { memoryRiak } from '../../support/open-blog.ts'

defineStoreSuite('memory', () => {
  const riak = memoryRiak()
  return Promise.resolve({ first: riak, second: riak, close: () => Promise.resolve() })
})
