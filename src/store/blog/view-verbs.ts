/** How often pages were read: a part of `Blog` (`blog.ts`). */

import type { Ranking } from '../../../buckets/sites/views.ts'
import type { Journals } from '../../kernel/ports.ts'

export interface ViewReport {
  /** The oldest first; `day` is `yyyy-mm-dd`. */
  readonly days: readonly { readonly day: string; readonly views: number }[]
  /** By id; some may have been deleted or erased since. */
  readonly posts: Ranking
  /** By host. */
  readonly referrers: Ranking
}

export interface Views {
  /**
   * Counts one view in memory. It is stored within ten seconds, or as soon as the store answers again.
   *
   * @param timeZone - whose days are counted, an IANA name.
   * @param referrer - a host.
   */
  count(timeZone: string, postId?: string, referrer?: string): void
  /** From now on views outlast this process. Those that an earlier one has left there are stored. */
  keepIn(journals: Journals): void
  /** The last days up to today, of all servers. One read for each day. */
  report(timeZone: string, days: number): Promise<ViewReport>
}
