/** Runs the authoring suite over Protocol Buffers against an embedded node. */

import { describe } from 'vitest'

import { openPbCluster } from '../support/listening-node.ts'
import { isFullRun } from '../support/rounds.ts'
import { defineAuthoringSuite } from './authoring-suite.ts'

// `unit/store/admin-post-list.test.ts` runs the same suite without sockets.
describe.runIf(isFullRun)('two connections', () => {
  defineAuthoringSuite('embedded node over Protocol Buffers', async () => {
    const { clients, close } = await openPbCluster(2)
    const [first, second] = clients
    return { first: first!, second: second!, close }
  })
})
