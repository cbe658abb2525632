/** Runs the store suite over Protocol Buffers against an embedded node. */

import { openPbCluster } from '../support/listening-node.ts'
import { defineStoreSuite } from './store-suite.ts'

defineStoreSuite('embedded node over Protocol Buffers', async () => {
  const { clients, close } = await openPbCluster(2)
  const [first, second] = clients
  return { first: first!, second: second!, close }
})
