import { defineQueueSuite } from '../../integration/queue-suite.ts'
import { memoryRiak } from '../../support/open-blog.ts'

defineQueueSuite('memory', () => {
  const riak = memoryRiak()
  return Promise.resolve({ first: riak, second: riak, close: () => Promise.resolve() })
})
