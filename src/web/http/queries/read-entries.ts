/**
 * Reads a listing's posts, tolerating some that are corrupt or not available yet, for example during replication
 * between data centres.
 */

import { mapConcurrent } from '../../../common/concurrency/async.ts'
import { StoreError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import type { PostEntry, PostView } from '../../../store/blog/blog.ts'
import type { AppContext } from '../context/app-context.ts'

/**
 * @returns `posts` in entry order, with undefined for missing or unreadable ones, and the unreadable ids as `unread`.
 * @throws OperationError if all posts or the store are unavailable.
 */
export async function readEntries(
  { blog, crossposts }: Pick<AppContext, 'blog' | 'crossposts'>,
  entries: readonly PostEntry[],
  tuning?: Parameters<AppContext['blog']['posts']['read']>[1],
): Promise<{ posts: readonly (PostView | undefined)[]; unread: readonly string[] }> {
  const unread = new Set<string>()
  let hasFailed = false
  const posts = await mapConcurrent(entries, limits.storeConcurrency, async ({ id }) => {
    if (hasFailed) return undefined
    try {
      const post = await blog.posts.read(id, { ...tuning, isBulk: true })
      return post && (await crossposts.post(post))
    } catch (error) {
      const code = error instanceof StoreError ? error.code : undefined
      unread.add(id)
      // A retry would not help, so the client must be able to page past this post.
      if (code === 'BLOG_UNREADABLE_VALUE') return undefined
      if (code === 'BLOG_UNSETTLED' && unread.size < entries.length) return undefined
      hasFailed = true
      throw error
    }
  })
  return { posts, unread: entries.map(({ id }) => id).filter((id) => unread.has(id)) }
}
