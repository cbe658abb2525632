import type { Clock, ImageScaler, Log } from '../common/ports.ts'
import type { Search } from '../search/search.ts'

/** What a store needs besides its blog. */
export interface StorePorts {
  readonly clock: Clock
  readonly log: Log
  /** Without it, images are served in their original size. */
  readonly imageScaler?: ImageScaler
  /** Called on the first search. Closing the store stops the result. */
  readonly startSearch: () => Promise<Search>
  /** Called once, after the last call has ended. */
  readonly disconnect: () => Promise<void>
  /** Starts no worker thread for long posts, because virtual time cannot wait for one. */
  readonly rendersInline?: boolean
}
