/** Every kind of list that is derived from posts and comments, with its reader and its writer. */

import {
  catalogs as catalogBucket,
  postListings,
  type CatalogRow,
  type PostRow,
} from '../../../buckets/indexes/bucket.ts'
import { threads as threadBucket, type ThreadRow } from '../../../buckets/threads/bucket.ts'
import { limits } from '../../common/limits.ts'
import type { StoreCore } from '../objects/core.ts'
import { CatalogCounts } from './catalog-counts.ts'
import { ListingReader } from './listing-reader.ts'
import { ListingWriter, type ListingAccess } from './listing-writer.ts'

export interface Lists {
  /** Listings of all posts, of a tag, of a month, and so on. */
  readonly listings: ListingAccess<PostRow>
  /** The comments of each post. */
  readonly threads: ListingAccess<ThreadRow>
  /** Which listings there are, and how many posts each has. */
  readonly catalogs: ListingAccess<CatalogRow>
  readonly counts: CatalogCounts
  /** Names of damaged lists, which are to be rebuilt. */
  readonly lost: readonly Set<string>[]
}

export function openLists(core: StoreCore): Lists {
  const lost = new Set<string>()
  const lostThreads = new Set<string>()
  const catalogs = {
    reader: new ListingReader({ ...core, bucket: catalogBucket, lost }),
    writer: new ListingWriter({ ...core, bucket: catalogBucket, lost }),
  }
  const reader = new ListingReader({ ...core, bucket: postListings, lost })
  const counts = new CatalogCounts({ catalogs, listings: reader, clock: core.clock })
  const writer = new ListingWriter({
    ...core,
    bucket: postListings,
    lost,
    tracksSegmentClocks: true,
    // Months and relations are read whole. During a fault, the segment that would take the entries may be unreachable.
    getFirstPage: (name) =>
      /^(?:all$|tag\/|author\/)/.test(name) && core.cluster.isCaughtUp()
        ? limits.listingPosts
        : undefined,
    onFlush: (name, result, mode) => counts.update(name, result, mode),
  })
  const threads = {
    reader: new ListingReader({ ...core, bucket: threadBucket, lost: lostThreads }),
    writer: new ListingWriter({ ...core, bucket: threadBucket, lost: lostThreads }),
  }
  return { listings: { reader, writer }, threads, catalogs, counts, lost: [lost, lostThreads] }
}
