/** Runs the moderation queue suite over Protocol Buffers against an embedded node. */

import { describe } from 'vitest'

import { openPbCluster } from '../support/listening-node.ts'
import { isFullRun } from '../support/rounds.ts'
import { defineQueueSuite } from './queue-suite.ts'

// `unit/store/comment-queue.slow.test.ts` runs the same suite without sockets.
describe.runIf(isFullRun)('two connections', () => {
  defineQueueSuite('embedded node over Protocol Buffers', async () => {
    const { clients, close } = await openPbCluster(2)
    const [first, second] = clients
    return { first: first!, second: second!, close }
  })
})
