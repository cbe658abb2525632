/** The links of a post's page, for the API and the library. Where the page omits unreadable links, these reads fail. */

import { createLruCache } from '../../../common/concurrency/promise-cache.ts'
import type { Clock } from '../../../common/ports.ts'
import type { Blog, PostEntry, PostView, ReadTuning } from '../../../store/blog/blog.ts'
import { readNeighbours, readRelated, type ReadListing } from './related-posts.ts'

const cacheSizeMax = 500

/** Crossposts are unresolved. */
interface PostLinks {
  readonly previous: PostEntry | undefined
  readonly next: PostEntry | undefined
  readonly related: readonly PostEntry[]
  /** Epoch ms of the next scheduled publication, which may replace any link. */
  readonly expiresAtMs: number
}

/**
 * @param tuning - with `unchangedSinceMs`, links that were read since then are reused.
 * @throws StoreError
 */
export type PostLinkReader = (post: PostView, tuning?: ReadTuning) => Promise<PostLinks>

export function createPostLinkReader({
  blog: { listings },
  clock,
}: {
  readonly blog: Blog
  readonly clock: Clock
}): PostLinkReader {
  const cache = createLruCache<PostLinks & { readonly readAtMs: number }>(cacheSizeMax)

  async function load(post: PostView, tuning: ReadTuning | undefined): Promise<PostLinks> {
    if (post.kind === 'page')
      return { previous: undefined, next: undefined, related: [], expiresAtMs: Infinity }
    const read: ReadListing = async (name, at) => (await listings.page(name, at, tuning)).entries
    // Read first, so that a post that becomes due during the other reads expires the result.
    const { nextPublicationMs } = await listings.page({ kind: 'all' }, { limit: 1 }, tuning)
    const [{ older, newer, around }, tags] = await Promise.all([
      readNeighbours(read, post, clock.nowMs()),
      post.tags.length === 0 ? [] : listings.tags(),
    ])
    const related = await readRelated(read, post, tags, around)
    return { previous: older, next: newer, related, expiresAtMs: nextPublicationMs ?? Infinity }
  }

  return async (post, tuning) => {
    const key = `${post.id}/${post.revision}`
    const cached = cache.get(key)
    const isUnchanged = cached && cached.readAtMs >= (tuning?.unchangedSinceMs ?? Infinity)
    if (isUnchanged && clock.nowMs() < cached.expiresAtMs) return cached
    const readAtMs = clock.monotonicMs()
    const links = await load(post, tuning)
    cache.set(key, { ...links, readAtMs })
    return links
  }
}
