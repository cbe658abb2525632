/**
 * Reads a listing's posts, tolerating some that are not readable yet, for example during replication between data
 * centres.
 */

import { StoreError } from '../../kernel/errors.ts'
import type { PostEntry, PostView } from '../../store/blog/blog.ts'
import type { AppContext } from '../context/app-context.ts'

/**
 * @returns `posts` in entry order, with undefined for missing or unreadable ones, and the unreadable ids as `unread`.
 * @throws OperationError if no post is readable or the store is unavailable.
 */
export async function readEntries(
  { blog, crossposts }: Pick<AppContext, 'blog' | 'crossposts'>,
  entries: readonly PostEntry[],
  tuning?: Parameters<AppContext['blog']['posts']['read']>[1],
): Promise<{ posts: readonly (PostView | undefined)[]; unread: readonly string[] }> {
  const reads = await Promise.allSettled(
    entries.map(async ({ id }) => {
      const post = await blog.posts.read(id, tuning)
      return post && crossposts.post(post)
    }),
  )
  const unread: string[] = []
  const posts = reads.map((read, at) => {
    if (read.status === 'fulfilled') return read.value
    const error: unknown = read.reason
    const isUnsettled = error instanceof StoreError && error.code === 'BLOG_UNSETTLED'
    unread.push(entries[at]?.id ?? '')
    if (!isUnsettled || unread.length === entries.length) throw error
    return undefined
  })
  return { posts, unread }
}
