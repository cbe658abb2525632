/** What concerns a site as a whole: other sites, views, the feed of changes. A part of `Blog` (`blog.ts`). */

import type { Ranking } from '../../../buckets/views/bucket.ts'
import type { Journals, WholeFile } from '../../kernel/ports.ts'

export interface OtherSite {
  /** Its bucket, as in RINGPOST_SITE. */
  readonly name: string
  /** Its public address, without a slash at its end. */
  readonly url: string
}

/** Only the first site has such a list; it is empty where a server shows one site. */
export interface OtherSites {
  /** Sorted by name; the same array while nothing changed. An older copy takes nothing away. @throws StoreError */
  list(): Promise<readonly OtherSite[]>
  /**
   * Adds a site, or gives one that is listed another address. Its bucket may be new, or hold a blog already.
   *
   * @param firstUrl - address of the first site, which no other one may have.
   * @throws InvalidInputError naming `name` or `url`.
   */
  add(site: OtherSite, by: string, firstUrl?: string): Promise<OtherSite>
  /** Nothing that the site holds is deleted. @returns false where no such site is listed. */
  remove(name: string, by: string): Promise<boolean>
}

/** How often pages were read. */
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

/** What a server remembers about the site across restarts. */
export interface LocalState {
  /** Loads the state, and saves it to this file from now on. Never throws. */
  load(file: WholeFile): Promise<void>
  /** Discards the caches after a restore or a reset, then updates and saves the state. @throws StoreError */
  sync(): Promise<void>
  /** Never throws. */
  save(): Promise<void>
  /** When caches were last reset, epoch ms; 0: never. @throws StoreError */
  resetAtMs(): Promise<number>
  /** Makes all servers discard their caches and search indexes of this site and its other sites. @returns their names. */
  reset(): Promise<readonly string[]>
  /**
   * Compares a server's state file with the store.
   *
   * @returns the time of the last reset (0: none), and a write that the server has seen since and the store lacks.
   */
  diagnose(file: WholeFile): Promise<{ readonly resetAtMs: number; readonly lostWrite?: string }>
}

/** What other servers write, told by `onChange` and `walk.onSeen` within about a second while somebody reads. */
export interface ChangeFeed {
  /**
   * Whether everything that was written until a moment ago has been told.
   *
   * @param isForReader - unless it is false, the feed keeps going for a minute.
   */
  isCurrent(isForReader?: boolean): boolean
  /** Resolves when that is so, or could not be found out. */
  caughtUp(): Promise<void>
  /** Reports pending changes once, without keeping the feed going. @returns `isCurrent`. */
  poll?(): Promise<boolean>
  /** Monotonic ms since when no post, or no comment, has changed as far as is known: for `ReadTuning`. */
  unchangedSinceMs(kind: 'post' | 'comment'): number
  /** Called in the place of `onChange` where too much has changed to tell each post. */
  onMany(listener: () => void): () => void
}
