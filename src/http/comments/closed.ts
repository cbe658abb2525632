/** Whether a post takes further comments. */

import type { PostView, SiteSettings } from '../../store/blog/blog.ts'
import type { Web } from '../common/web.ts'
import { WebError } from '../request/problem.ts'
import { dayMs } from '../../kernel/time-zone.ts'

/** undefined: the post cannot be read just now, so only the settings can close its comments. */
type Commented = Pick<PostView, 'commentsClosed' | 'publishedAt'> | undefined

export function areClosed(settings: SiteSettings, post: Commented, nowMs: number): boolean {
  if (settings.comments === 'closed' || post?.commentsClosed === true) return true
  if (settings.commentDays === null || post?.publishedAt == null) return false
  return nowMs >= Date.parse(post.publishedAt) + settings.commentDays * dayMs
}

/** @throws WebError BLOG_COMMENTS_CLOSED */
export async function demandOpen(web: Web, post: Commented): Promise<void> {
  const { settings } = await web.frames.load()
  if (areClosed(settings, post, web.clock.nowMs())) throw new WebError('BLOG_COMMENTS_CLOSED')
}
