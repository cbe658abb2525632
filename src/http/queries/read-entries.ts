/** The posts of a listing, where one of them may be there and cannot be found: on its way from another data centre, say. */

import { StoreError } from '../../kernel/errors.ts'
import type { PostEntry, PostView } from '../../store/blog/blog.ts'
import type { Web } from '../context/app-context.ts'

/**
 * @returns `posts` in the order of the entries, undefined where one is unread, or no post any more; ids of the unread ones.
 * @throws OperationError where none can be read, or the store is away.
 */
export async function readEntries(
  { blog, crossposts }: Pick<Web, 'blog' | 'crossposts'>,
  entries: readonly PostEntry[],
  tuning?: Parameters<Web['blog']['posts']['read']>[1],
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
