import type { Clock, Random, Log } from '../../kernel/ports.ts'
import type { RiakKv } from '../../riak/riak-kv.ts'
import type { ClusterState } from './cluster-state.ts'
import type { KeyedQueue } from '../../kernel/async.ts'
import type { Objects } from './read-merge-write.ts'

/** What nearly every part of the store needs. Made once, by `openBlog`. */
export interface StoreCore {
  readonly riak: RiakKv
  /** Name of the blog, which is the Riak bucket of every object. */
  readonly site: string
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly cluster: ClusterState
  readonly objects: Objects
  /** One writer at a time for each object. */
  readonly queue: KeyedQueue
}

/**
 * Hears of a new post or comment that this server has put: the feed of changes need not tell it. It does tell later puts,
 * because another server's change may be merged under the same `changed_int`.
 *
 * @param name - `<type>/<key>`. @param changedMs - its `changed_int`.
 */
export type OwnWriteListener = (name: string, changedMs: number) => void
