/**
 * Finds the posts and listings that may differ, in one pass over each and without holding their entries.
 *
 * Posts are ordered by id and listings by date, so a range of posts has entries in every segment. Comparing each range
 * directly would read every listing once per range.
 */

import { postListings } from '../../../buckets/indexes/bucket.ts'
import { compareFreshness, entryKey } from '../../../buckets/listings/listing.ts'
import { mapPaced, pacedPages } from '../../common/jobs/background-pace.ts'
import { ChecksumTable, checksum } from '../../common/collections/checksum-table.ts'
import { StoreError } from '../../common/errors.ts'
import { pageKeys } from '../../riak/index-pages.ts'
import { locateInCatalog } from '../listings/catalog-counts.ts'
import { isPostListing } from '../listings/listings.ts'
import { collectExpectations, type ExpectedEntry, type IndexRun } from './expectations.ts'
import { inspectClaims, type IndexJobsOptions } from './index-compare.ts'

export interface PostChecksums {
  readonly byPost: ChecksumTable
  readonly byListing: ChecksumTable
  /** The number of live entries of each tag and month listing. */
  readonly counts: Map<string, number>
  postCount: number
}

export async function checksumPosts(
  options: IndexJobsOptions,
  run: IndexRun,
): Promise<PostChecksums> {
  const { riak, site } = options
  const { pace, progress } = run
  const sums: PostChecksums = {
    byPost: new ChecksumTable(),
    byListing: new ChecksumTable(),
    counts: new Map(),
    postCount: 0,
  }
  for await (const keys of pacedPages(pace, pageKeys(riak, { type: 'posts', bucket: site }))) {
    sums.postCount += keys.length
    const expected = await collectExpectations(options, 'posts', keys, run)
    for (const [name, entries] of expected.listings) {
      for (const [key, entry] of entries) if (entry.present) addEntry(sums, name, key, entry, 1)
    }
    const { differences, contested } = await inspectClaims(options, expected, 'rows', pace)
    for (const { id } of [...expected.unreadable, ...differences]) sums.byPost.flag(id)
    for (const id of contested) sums.byPost.flag(id)
  }
  progress.phase = 'listings'
  for await (const names of pacedPages(pace, pageListingNames(options))) {
    await mapPaced(pace, names, async (name) => {
      try {
        await subtractListing(options, sums, name)
      } catch (error) {
        if (!(error instanceof StoreError)) throw error
        if (error.code !== 'BLOG_UNREADABLE_VALUE' && error.code !== 'BLOG_UNSETTLED') throw error
        sums.byListing.flag(name)
      }
      progress.listingsRead++
    })
  }
  return sums
}

export async function* pageListingNames({
  riak,
  site,
}: IndexJobsOptions): AsyncGenerator<readonly string[]> {
  for await (const keys of pageKeys(riak, { type: postListings.type, bucket: site })) {
    yield keys.filter(isPostListing)
  }
}

function addEntry(
  { byPost, byListing }: PostChecksums,
  name: string,
  key: string,
  { id, clock, version }: ExpectedEntry,
  sign: 1 | -1,
): void {
  const amount = sign * checksum(`${name}\n${key}\n${clock}\n${version}`)
  byPost.add(id, amount)
  byListing.add(name, amount)
}

/** Subtracts a listing's live entries, and flags the damage that checksums cannot show. */
async function subtractListing(
  { listings: { reader }, rangeKeys }: IndexJobsOptions,
  sums: PostChecksums,
  name: string,
): Promise<void> {
  const flag = (id: string): void => {
    sums.byPost.flag(id)
    sums.byListing.flag(name)
  }
  // Tombstones expire, so they are not part of the checksums. But one can hide a correct entry in another segment.
  const tombstones = new Map<string, ExpectedEntry>()
  let isDamaged = false
  let count = 0
  for await (const part of reader.scan(name)) {
    isDamaged ||= part.state === 'damaged'
    count += part.count
    if (isDamaged || part.inconsistentAt !== undefined) sums.byListing.flag(name)
    for (const entry of part.entries) {
      if (isDamaged || part.state === 'siblings') flag(entry.id)
      if (entry.present) addEntry(sums, name, entryKey(entry), entry, -1)
      else if (tombstones.size >= rangeKeys) flag(entry.id)
      else if (compareFreshness(entry, tombstones.get(entry.id) ?? entry) >= 0)
        tombstones.set(entry.id, entry)
    }
  }
  if (locateInCatalog(name) !== undefined) sums.counts.set(name, count)
  if (tombstones.size === 0) return
  for await (const { entries } of reader.scan(name)) {
    for (const entry of entries) {
      if (entry.present && compareFreshness(entry, tombstones.get(entry.id) ?? entry) < 0)
        flag(entry.id)
    }
  }
}
