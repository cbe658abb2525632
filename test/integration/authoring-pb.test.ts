/** Runs the authoring suite over Protocol Buffers against an embedded node. */

import { openPbCluster } from '../support/pb-cluster.ts'
import { defineAuthoringSuite } from './authoring-suite.ts'

defineAuthoringSuite('embedded node over Protocol Buffers', async () => {
  const { clients, close } = await openPbCluster(2)
  const [first, second] = clients
  return { first: first!, second: second!, close }
})
