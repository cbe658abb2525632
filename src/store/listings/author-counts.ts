/**
 * Counts the bylines in the listing of all posts. Authors have no catalog, so a count reads the listing's segments.
 *
 * It is reused until the change watcher reports a post, or the directory changes. The directory shows immediately that another
 * server has added or removed a post, but it does not record every edit.
 */

import type { PostRow } from '../../../buckets/indexes/bucket.ts'
import { sortKey } from '../../../buckets/listings/listing.ts'
import { splitByline } from '../../../buckets/names.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import { compareText } from '../../common/encoding/text.ts'
import { limits } from '../../common/limits.ts'
import type { Clock } from '../../common/ports.ts'
import type { AuthorCounts, Listings, PostEntry } from '../blog/blog.ts'
import type { ClusterState } from '../objects/cluster-state.ts'
import type { ListingReader } from './listing-reader.ts'

type Counts = Map<string, AuthorCounts['authors'][number]>

interface ListingCount extends Omit<AuthorCounts, 'authors'> {
  readonly counts: Counts
  /** Not counted yet, because their originals change without a write to this listing. */
  readonly crossposts: readonly PostEntry[]
}

function addByline(counts: Counts, byline: string, posts = 1): void {
  for (const author of splitByline(byline)) {
    const known = counts.get(author.slug) ?? { ...author, count: 0 }
    counts.set(author.slug, { ...known, count: known.count + posts })
  }
}

interface CachedCount {
  readonly key: string
  readonly startedMs: number
  readonly unchangedSinceMs: number
  readonly count: Promise<ListingCount>
  result?: ListingCount
}

export function createAuthorCounter(options: {
  readonly reader: ListingReader<PostRow>
  readonly cluster: ClusterState
  readonly clock: Clock
  readonly unchangedSinceMs: (kind: 'post') => number
}): Listings['authors'] {
  const { reader, cluster, clock } = options
  let cached: CachedCount | undefined

  async function countListing(): Promise<ListingCount> {
    const bylines = new Map<string, number>()
    const crossposts: PostEntry[] = []
    let below: string | null = sortKey(clock.nowMs() + 1, '')
    let limit: number = limits.countedBylinesMax
    let isDamaged = false
    let nextPublicationMs: number | undefined
    while (below !== null && limit > 0) {
      // Unlike a page with a cursor, a numbered one continues beyond three segments.
      const request = { order: 'descending', limit, page: 1, below } as const
      const read = await reader.page('all', request, { isBulk: true })
      if (limit === limits.countedBylinesMax) nextPublicationMs ??= read.nextShowingMs
      for (const { id, version, data } of read.page.entries) {
        if (data?.carries !== undefined) crossposts.push({ ...data, id, revision: version })
        else if (data) bylines.set(data.author, (bylines.get(data.author) ?? 0) + 1)
      }
      isDamaged ||= read.isDamaged
      limit -= read.page.entries.length
      below = read.page.next
    }
    const counts: Counts = new Map()
    for (const [byline, posts] of bylines) addByline(counts, byline, posts)
    return { counts, crossposts, isIncomplete: isDamaged || below !== null, nextPublicationMs }
  }

  function isCurrent({ startedMs, result, ...atStart }: CachedCount): boolean {
    const unchangedSinceMs = options.unchangedSinceMs('post')
    if (clock.nowMs() >= (result?.nextPublicationMs ?? Infinity)) return false
    // Just after a write no count is reused, but concurrent requests still share one.
    const isShared = result === undefined && atStart.unchangedSinceMs === unchangedSinceMs
    return isShared || startedMs >= unchangedSinceMs
  }

  async function loadCount(key: string): Promise<ListingCount> {
    if (cached?.key === key && isCurrent(cached)) return cached.count
    const unchangedSinceMs = options.unchangedSinceMs('post')
    const startedMs = clock.monotonicMs()
    const started: CachedCount = { key, startedMs, unchangedSinceMs, count: countListing() }
    cached = started
    try {
      return (started.result = await started.count)
    } catch (error) {
      if (cached === started) cached = undefined
      throw error
    }
  }

  return async (resolveCrosspost = (entry) => Promise.resolve([entry])) => {
    const { segments, entries } = await reader.directory('all', 'page')
    const isSteady = cluster.isSteady()
    const clocks = [...segments, ...entries].map((part) => part.clock)
    const listing = await loadCount([isSteady, clocks, segments.map(({ count }) => count)].join())
    const counts = new Map(listing.counts)
    const shown = await mapConcurrent(listing.crossposts, limits.storeConcurrency, resolveCrosspost)
    for (const { author } of shown.flat()) addByline(counts, author)
    return {
      authors: [...counts.values()]
        .map((author) => ({ ...author }))
        .sort((a, b) => compareText(a.slug, b.slug)),
      isIncomplete: listing.isIncomplete || !isSteady,
      nextPublicationMs: listing.nextPublicationMs,
    }
  }
}
