/** The texts behind the entries of a listing, and their first pictures. */

import { isListed } from '../../../buckets/post-fields.ts'
import type { PostEntry, PostView } from '../../store/blog/blog.ts'
import type { Web } from '../context/app-context.ts'
import type { RenderedPost } from '../markdown/rendered-posts.ts'
import { isStoreAway } from '../request/problem.ts'

export interface ReadPost {
  readonly post: PostEntry | PostView
  readonly rendered: RenderedPost | undefined
}

export async function readPost(web: Web, entry: PostEntry): Promise<ReadPost> {
  try {
    const { posts, changes } = web.blog
    const known = await posts.read(entry.id, { unchangedSinceMs: changes.unchangedSinceMs('post') })
    // The listing may know of a save that the feed of changes has not told yet.
    const stored = known?.revision === entry.revision ? known : await posts.read(entry.id)
    const post = stored && (await web.crossposts.post(stored))
    if (!post || !isListed(post, web.clock.nowMs())) return { post: entry, rendered: undefined }
    return { post, rendered: await web.rendered.render(post) }
  } catch (error) {
    // One text cannot be read: its summary is shown.
    if (!isStoreAway(error)) throw error
    return { post: entry, rendered: undefined }
  }
}

export const anyPicture: RegExp = /<picture[ >].*?<\/picture>|<img [^>]*>/s

/** The first picture of a text. @param width - at which it is shown on large screens, in px. */
export function pictureOf(rendered: RenderedPost, width: number): string {
  const [tag = ''] = anyPicture.exec(rendered.html) ?? []
  return tag.replace(/ sizes="[^"]*"/, ` sizes="(min-width: 44em) ${width}px, 92vw"`)
}
