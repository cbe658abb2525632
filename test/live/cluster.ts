/** The cluster description that global setup provides to tests through `inject('live')`. */

import type { JobLanguage } from '../../mapreduce/job.ts'

/** `true` if supported, otherwise the reason why not. */
export type Capability = true | string

export interface LiveCluster {
  /** A display name, e.g. `the Riak nodes a:8087, b:8087`. */
  readonly name: string
  /** The `host:port` entries of RIAK_NODES. */
  readonly nodes: readonly string[]
  /** The Riak names of all partition owners. RIAK_NODES may list only some of them. */
  readonly members: readonly string[]
  /** The prefix of this run's buckets. See `names.ts`. */
  readonly names: string
  /** The languages in which index jobs run on every node. */
  readonly languages: readonly JobLanguage[]
  /** Whether tombstones are reaped automatically. */
  readonly reaping: Capability
  /** Whether the contract suite's MapReduce functions are loaded. */
  readonly contractJobs: Capability
  /**
   * Shell commands that take a node's position in RIAK_NODES as `$1` and its address as `$2`, or the reason there are
   * none.
   */
  readonly power: { readonly stop: string; readonly start: string } | string
  /** What the restore test needs. The command also takes the backup's name as `$3`. */
  readonly restore: { readonly command: string; readonly riakAdmin: string } | undefined
  /** Whether timings are asserted as well as printed. */
  readonly isTimed: boolean
  /** How long traffic continues after a node recovers. */
  readonly returnSeconds: number
}

declare module 'vitest' {
  interface ProvidedContext {
    readonly live: LiveCluster
  }
}
