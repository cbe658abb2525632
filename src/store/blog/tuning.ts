/** Per-request quorum overrides. */

import type { Quorum } from '../../riak/riak-kv.ts'

/** Quorums from the query string. The defaults are in `objects/quorums.ts`. */
export interface ReadTuning {
  readonly r?: Quorum
  readonly pr?: Quorum
  /** Monotonic time from `changes.unchangedSinceMs`. Values read since then are served from the cache. */
  readonly unchangedSinceMs?: number
  /** One of many reads for a list. While all Riak connections are busy, other requests are sent first. */
  readonly isBulk?: boolean
}
/** Gives an author read-your-writes consistency. */
export interface AuthorReadTuning extends ReadTuning {
  /** Revisions that this person has saved or seen: the result is never older (`posts/post-reads.ts`). */
  readonly seen?: readonly string[]
}
export interface WriteTuning {
  readonly w?: Quorum
  readonly dw?: Quorum
  readonly pw?: Quorum
}

export interface DisplayedVersion {
  /**
   * The version that the user's form displayed. A write that would reverse a later retraction throws
   * `InvalidInputError` and stores nothing.
   */
  readonly seen?: string | undefined
}
