/** Counts the posts that a username owns, so that whoever adds its account learns what that grants. */

import { ignoreStoreError } from '../../../common/errors.ts'
import type { Blog, BoundedCount } from '../blog.ts'

const statuses = ['draft', 'scheduled', 'published', 'deleted'] as const

/** @returns undefined if it is unknown whether there are any. */
export async function countOwnedPosts(
  { adminPosts }: Pick<Blog, 'adminPosts'>,
  name: string,
): Promise<BoundedCount | undefined> {
  const counts = await Promise.all(statuses.map((status) => adminPosts.count(status, name))).catch(
    ignoreStoreError,
  )
  if (counts === undefined) return undefined
  const count = counts.reduce((sum, each) => sum + each.count, 0)
  const isMore = counts.some((each) => each.isMore)
  return count === 0 && isMore ? undefined : { count, isMore }
}
