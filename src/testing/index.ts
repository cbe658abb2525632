/** `ringpost/testing`: blog servers and Riak nodes inside a test. See docs/testing-failures.md. */

import { bucketTypes as definitions } from '../../buckets/bucket-types.ts'
import { openCluster } from './cluster.ts'
import type { ClusterOptions, TestCluster } from './types.ts'

export type { Blog, PostInput, PostView } from '../store/blog/blog.ts'
export { InvariantError } from './invariant-error.ts'
export type * from './types.ts'

/** The bucket types that a blog needs, for `startRiak({ bucketTypes })`. */
export const bucketTypes: Readonly<
  Record<string, Readonly<Record<string, number | boolean | string>>>
> = Object.fromEntries(definitions.map(({ type, props }) => [type, { ...props }]))

/** Starts Riak nodes with the blog's bucket types, and blog servers on them, all in memory. Call `stop` afterwards. */
export function startCluster<Servers extends number = 2>(
  options?: ClusterOptions<Servers>,
): Promise<TestCluster<Servers>>
export function startCluster(options: ClusterOptions = {}): Promise<TestCluster> {
  return openCluster(options)
}
