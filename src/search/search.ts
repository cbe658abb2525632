/**
 * The search service used by pages and the API.
 *
 *     query ─▶ index (in its thread) ─▶ ids ─▶ read the posts ─▶ leave out hidden ones ─▶ excerpts
 *
 * Invariant: results are reread after the change feed reports a change, so a post just deleted on another server is not
 * shown even if it is still indexed.
 */

import { isListed } from '../../buckets/post-fields.ts'
import { limits } from '../kernel/limits.ts'
import type { PostView } from '../store/blog/blog.ts'
import type { Excerpt } from './engine.ts'
import { SearchAwayError } from './search-thread.ts'
import { SearchKeeper, type KeeperDeps, type KeptState } from './search-keeper.ts'
import { excerptSource } from './search-post.ts'

export interface SearchResult extends Excerpt {
  readonly post: PostView
}

export interface SearchAnswer {
  /** Ordered by relevance. Posts that are no longer public are omitted, so a page can be short. */
  readonly results: readonly SearchResult[]
  /** The total number of matches in the index. */
  readonly total: number
  /** True if no post matches every word, so the results are partial matches. */
  readonly isLoose: boolean
  /** A suggested correction of the query, if any. */
  readonly meant: string | undefined
  readonly state: KeptState
}

export interface Search {
  /** Loads or builds the index in the background. Idempotent. */
  start(): void
  /** Saves the index. Idempotent. */
  stop(): Promise<void>
  state(): KeptState
  /**
   * @param query - at most `searchQueryCharsMax` characters; only the first `searchWordsMax` words are used.
   * @param at - there are no results beyond `searchResultsMax`.
   * @throws SearchUnavailableError `BLOG_UNAVAILABLE`, `BLOG_OVERLOADED`, `BLOG_TIMEOUT`; errors of the store.
   */
  find(
    query: string,
    at: { readonly offset: number; readonly limit: number },
    /** Cancels the search. */
    signal?: AbortSignal,
  ): Promise<SearchAnswer>
}

/** Nothing is read before `start`. */
export function openSearch(options: KeeperDeps): Search {
  const { blog, clock } = options
  const keeper = new SearchKeeper(options)

  return {
    start: () => keeper.start(),
    stop: () => keeper.stop(),
    state: () => keeper.state(),

    async find(query, { offset, limit }, signal) {
      await keeper.prepare()
      const { thread } = keeper
      if (thread === undefined) {
        throw new SearchAwayError('BLOG_UNAVAILABLE', 'The search is starting.')
      }
      const nowMs = clock.nowMs()
      const asked = Math.max(0, Math.min(limit, limits.searchResultsMax - offset))
      const found = await thread.ask('find', { query, nowMs, offset, limit: asked }, signal)
      const tuning = { unchangedSinceMs: blog.changes.unchangedSinceMs('post') }
      const news = await blog.postScan.readMany(found.ids, tuning)
      const posts = found.ids
        .map((id) => news.get(id)?.post)
        .filter((post) => post !== undefined)
        .filter((post) => isListed(post, nowMs))
      const excerpts = new Map(found.ids.map((id, at) => [id, found.excerpts[at]]))
      const missing = posts
        .map(excerptSource)
        .filter(({ id, version }) => excerpts.get(id)?.version !== version)
      if (missing.length > 0) {
        const made = await thread.ask('excerpts', { sought: found.sought, texts: missing }, signal)
        for (const [at, { id }] of missing.entries()) excerpts.set(id, made[at])
      }
      const results = posts.map((post) => {
        const { title = [], text = [] } = excerpts.get(post.id) ?? {}
        return { post, title, text }
      })
      const { total, isLoose, meant } = found
      return { results, total, isLoose, meant, state: keeper.state() }
    },
  }
}
