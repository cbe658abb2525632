import { ignoreStoreError } from '../../../../common/errors.ts'
import { limits } from '../../../../common/limits.ts'
import type { Blog, BoundedCount } from '../../../../store/blog/blog.ts'

/** The statuses that a public query omits. No index has their types, so a bounded scan counts them. */
const scannedStatuses = ['draft', 'scheduled', 'unlisted'] as const

/** Counts the posts and pages of a content type that are not deleted. `isMore` is set if some may have been missed. */
export async function countItems(
  { listings }: Pick<Blog, 'listings'>,
  type: string,
): Promise<BoundedCount> {
  const queries = [
    { limit: 1 },
    ...scannedStatuses.map((status) => ({ status, limit: limits.queueSearchedMax })),
  ]
  const pages = await Promise.all(
    queries.map((query) => listings.query({ ...query, type, total: true }).catch(ignoreStoreError)),
  )
  return {
    count: pages.reduce((sum, page) => sum + (page?.total ?? page?.posts.length ?? 0), 0),
    isMore: pages.some((page) => page?.total === undefined),
  }
}
