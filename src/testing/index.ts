/** `ringpost/testing`: blog servers and Riak nodes inside a test. See docs/testing-failures.md. */

import { openCluster } from './cluster.ts'
import type { ClusterOptions, TestCluster } from './types.ts'

export type { Blog, PostInput, PostView } from '../store/blog/blog.ts'
export { bucketTypes } from './bucket-types.ts'
export { InvariantError } from './invariant-error.ts'
export type * from './types.ts'

/** Starts Riak nodes, and any blog servers on them, all in memory. Call `stop` afterwards. */
export function startCluster<Servers extends number = 2>(
  options?: ClusterOptions<Servers>,
): Promise<TestCluster<Servers>>
export function startCluster(options: ClusterOptions = {}): Promise<TestCluster> {
  return openCluster(options)
}
