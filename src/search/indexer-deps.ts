/** What `search-indexer.ts` needs from its server. */

import type { Clock, Log, SnapshotFile, Threads } from '../common/ports.ts'
import type { Blog } from '../store/blog/blog.ts'

export interface SearchIndexerDeps {
  readonly blog: Pick<
    Blog,
    | 'site'
    | 'postScan'
    | 'listings'
    | 'changes'
    | 'events'
    | 'follower'
    | 'jobRunner'
    | 'settings'
    | 'declaredFields'
  > &
    Partial<Pick<Blog, 'localState'>>
  readonly clock: Clock
  readonly log: Log
  readonly threads: Threads
  readonly file: SnapshotFile
  /** The worker script. */
  readonly program: URL
  /** Returns the server's request count. Indexing is throttled only while it increases. */
  readonly requestCount?: (() => number) | undefined
  /** The largest size of the index. The default is that of `MemoryBudget.searchIndex`. */
  readonly bytesMax?: number | undefined
  /** The size of the text cache for excerpts. The default is that of `MemoryBudget.searchTextChars`. */
  readonly textCharsMax?: number | undefined
  /** Maximum number of changed posts queued for indexing. Default: `defaultPendingChangesMax`. */
  readonly pendingChangesMax?: number | undefined
}
