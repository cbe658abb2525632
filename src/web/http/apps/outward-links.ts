/** Finds the external links in a rendered post, which are the targets of its webmentions. */

import { limits } from '../../../common/limits.ts'
import { parseUrl, unique, unescapeHtml } from '../../../common/encoding/text.ts'
import type { PostView } from '../../../store/blog/blog.ts'
import { bareHost } from '../comments/mention.ts'
import { createLinks, postPath } from '../urls/links.ts'
import type { RenderedPosts } from '../rendering/rendered-posts.ts'

/** @param url - the blog's public URL. */
export async function outwardLinks(
  rendered: RenderedPosts,
  url: string,
  post: PostView,
): Promise<{ readonly source: string; readonly links: readonly string[] }> {
  const source = createLinks(url).absolute(postPath(post))
  const { html } = await rendered.render(post)
  const ownHost = bareHost(new URL(url))
  const matches = html.matchAll(/<a\b[^>]*?\shref="(https?:[^"]+)"/gi)
  const links = Array.from(matches, ([, href = '']) => unescapeHtml(href)).filter((href) => {
    const target = parseUrl(href)
    return target !== undefined && bareHost(target) !== ownHost && href.length <= limits.urlCharsMax
  })
  return { source, links: unique(links) }
}
