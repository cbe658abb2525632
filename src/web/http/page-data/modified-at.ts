/** The modification time that feeds, sitemaps and structured data report. */

import type { PostView } from '../../../store/blog/blog.ts'

/** A scheduled post is last saved before its publication, but for readers it changes when it appears. */
export function getModifiedAt({
  updatedAt,
  publishedAt,
}: Pick<PostView, 'updatedAt' | 'publishedAt'>): string {
  return publishedAt !== null && Date.parse(publishedAt) > Date.parse(updatedAt)
    ? publishedAt
    : updatedAt
}
