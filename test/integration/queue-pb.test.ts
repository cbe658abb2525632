/** Runs the moderation queue suite over Protocol Buffers against an embedded node. */

import { openPbCluster } from '../support/pb-cluster.ts'
import { defineQueueSuite } from './queue-suite.ts'

defineQueueSuite('embedded node over Protocol Buffers', async () => {
  const { clients, close } = await openPbCluster(2)
  const [first, second] = clients
  return { first: first!, second: second!, close }
})
