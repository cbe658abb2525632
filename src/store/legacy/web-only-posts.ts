/** Older servers ignore `webOnly`, and would email such a post once it is in the listings. */

import { waitAtMost } from '../../common/async.ts'
import { limits } from '../../common/limits.ts'
import type { PostView } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'

/** Records that the post is not emailed, in a form that older servers read. A failure does not fail the save. */
export function markWebOnly(
  { clock, log }: StoreCore,
  newsletter: { skipAnnouncement(post: PostView): Promise<void> },
  post: PostView,
): Promise<unknown> {
  return waitAtMost(
    clock,
    limits.derivedInlineMsMax,
    newsletter.skipAnnouncement(post),
    (error) => {
      log.write('warn', 'failed to mark a web-only post for servers of older versions', {
        id: post.id,
        error: String(error),
      })
    },
  )
}
