/**
 * Compares sources with their derived objects one key range at a time, so that memory use depends on the range size
 * instead of the blog's size. The ranges cover all possible keys, so an orphaned entry also falls into exactly one.
 */

import { threads as threadBucket, filledField } from '../../../buckets/threads/bucket.ts'
import { peekable } from '../../common/concurrency/async.ts'
import { pacedPages, type Pace } from '../../common/jobs/background-pace.ts'
import { groupIntoRanges, pageIndex, pageKeys } from '../../riak/index-pages.ts'
import { idOfKey, postOfKey } from '../objects/keys.ts'
import {
  collectExpectations,
  createIndexRun,
  type Expectations,
  type IndexRun,
} from './expectations.ts'
import { pageListingNames, type PostChecksums } from './index-checksums.ts'
import {
  inspectClaims,
  inspectListings,
  type ClaimInspection,
  type IndexJobsOptions,
  type ListingInspection,
} from './index-compare.ts'
import type { SourceType } from './rederiver.ts'

export interface RangeComparison {
  readonly type: SourceType
  readonly expected: Expectations
  /** The listings or threads that need a repair. */
  readonly inspections: readonly ListingInspection[]
  readonly claims: ClaimInspection
}

/** Compares the posts whose checksums differ. */
export async function comparePostRanges(
  options: IndexJobsOptions,
  { byPost, byListing }: PostChecksums,
  run: IndexRun,
  visit: (comparison: RangeComparison) => Promise<void>,
): Promise<void> {
  if (!byPost.hasSuspects() && !byListing.hasSuspects()) return
  const { riak, site, rangeKeys } = options
  const { pace } = run
  const pages = pacedPages(pace, pageKeys(riak, { type: 'posts', bucket: site }))
  const isSuspect = (key: string): boolean => byPost.isSuspect(idOfKey(key))
  const storedNames: string[] = []
  for await (const names of pacedPages(pace, pageListingNames(options))) {
    storedNames.push(...names.filter((name) => byListing.isSuspect(name)))
  }
  for await (const range of groupIntoRanges(pages, rangeKeys, isSuspect)) {
    // A separate run, because the checksum pass has already counted these keys.
    const expected = await collectExpectations(options, 'posts', range.keys, createIndexRun(pace))
    const expectedNames = [...expected.listings.keys()].filter((name) => byListing.isSuspect(name))
    const inspections = await inspectListings(options, expected, run, {
      kind: 'listings',
      names: new Set([...storedNames, ...expectedNames]),
      includes: (id) => range.includes(id) && isSuspect(id),
    })
    const claims = await inspectClaims(options, expected, 'rows', pace)
    await visit({ type: 'posts', expected, inspections, claims })
  }
}

/** Compares all comments. Comments and threads are both ordered by post id, so this is a merge join. */
export async function compareCommentRanges(
  options: IndexJobsOptions,
  run: IndexRun,
  visit: (comparison: RangeComparison) => Promise<void>,
): Promise<void> {
  const { riak, site, rangeKeys } = options
  const { pace, progress } = run
  progress.phase = 'comments'
  const pages = pacedPages(pace, pageKeys(riak, { type: 'comments', bucket: site }))
  const stored = peekable(listFilledThreads(options, pace))
  /** The threads of the post in which the previous range ended. */
  let unfinished: readonly string[] = []
  for await (const { keys, last, includes } of groupIntoRanges(pages, rangeKeys)) {
    const expected = await collectExpectations(options, 'comments', keys, run)
    const lastPost = last === undefined ? undefined : postOfKey(last)
    const names = new Set([...unfinished, ...expected.threads.keys()])
    for (let name = await stored.peek(); name !== undefined; name = await stored.peek()) {
      if (lastPost !== undefined && postOfKey(name) > lastPost) break
      names.add(name)
      stored.take()
    }
    const selection = { kind: 'threads', names, includes } as const
    const inspections = await inspectListings(options, expected, run, selection)
    progress.listingsRead += names.size - unfinished.length
    unfinished = [...names].filter((name) => postOfKey(name) === lastPost)
    const claims = { differences: [], contested: [] }
    await visit({ type: 'comments', expected, inspections, claims })
  }
}

async function* listFilledThreads(
  { riak, site }: IndexJobsOptions,
  pace: Pace,
): AsyncGenerator<string> {
  const filled = { type: threadBucket.type, bucket: site, field: filledField, equals: '1' }
  for await (const names of pacedPages(pace, pageIndex(riak, filled))) yield* names
}
