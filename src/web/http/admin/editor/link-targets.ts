/** `POST /admin/link-targets`: finds posts for the editor's link dialog. Every role may use it, so all are public. */

import { isPublic } from '../../../../../buckets/posts/fields/post-fields.ts'
import { limits } from '../../../../common/limits.ts'
import { postPath } from '../../urls/links.ts'
import type { AdminFormContext } from '../common/admin-page.tsx'
import { fromSearch, readListView, sortTitleMatchesFirst } from './find-posts.ts'

const targetsMax = 5

export async function findLinkTargets({ web, c, field }: AdminFormContext): Promise<Response> {
  const view = readListView((name) => (name === 'find' ? field(name) : undefined))
  const { find } = view
  const page =
    (await fromSearch(web, view)) ??
    (await web.blog.adminPosts.page({
      statusFilter: 'published',
      find,
      limit: limits.adminPagePosts,
    }))
  const posts = sortTitleMatchesFirst(page.posts, find)
    .filter((post) => isPublic(post, web.clock.nowMs()) && post.unlisted !== true)
    .slice(0, targetsMax)
  return c.json({ posts: posts.map((post) => ({ title: post.title, path: postPath(post) })) })
}
