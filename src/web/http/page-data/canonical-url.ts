/** Recognises a canonical URL that is, or was, the post's own. */

import { parseLegacyIdQuery, stripIndexFile } from '../../../../buckets/sites/listing-paths.ts'
import { removeBasePath } from '../../../common/blog/base-path.ts'
import { decodeUri, parseUrl } from '../../../common/encoding/text.ts'
import { ignoreStoreError } from '../../../common/errors.ts'
import type { PostLocator, Posts, PostView } from '../../../store/blog/blog.ts'
import { listEquivalentPaths } from '../urls/legacy-urls.ts'
import { listFormerPaths, postPath, type Links } from '../urls/links.ts'

export type CanonicalPost = Pick<PostView, 'id' | 'slug' | 'kind'> & {
  readonly canonicalUrl?: string | undefined
}

const bareHost = (url: URL): string => url.host.replace(/^www\./, '')

/** The slugs and aliases that a URL of this blog names, in the order of routing. Ignores the scheme and `www.`. */
function listLocators(links: Links, text: string): readonly PostLocator[] {
  const url = parseUrl(text)
  if (url === undefined || bareHost(url) !== bareHost(new URL(links.origin))) return []
  if (!`${url.pathname}/`.startsWith(`${links.basePath}/`)) return []
  const local = removeBasePath(links.basePath, url.pathname)
  const path = parseLegacyIdQuery(local + url.search) ?? decodeUri(local).replace(/^\/|\/$/g, '')
  // These two serve a page and do not redirect.
  if (path === '' || path === 'about') return []
  const [, slug] = /^(?:posts|pages)\/([^/]+)$/.exec(path) ?? []
  const paths = new Set([path, stripIndexFile(path), ...listEquivalentPaths(path)])
  const aliases = listFormerPaths(links, ...paths).map((alias) => ({ alias }))
  return slug === undefined ? aliases : [{ slug: slug.toLowerCase() }, ...aliases]
}

/**
 * Replaces a canonical URL that names one of the post's slugs or aliases with the post's current URL. Any other URL
 * stays, as does one whose owner cannot be read. A URL on another site costs no read.
 */
export async function withCurrentCanonicalUrl<Post extends CanonicalPost>(
  { blog, links }: { readonly blog: { readonly posts: Pick<Posts, 'findOwnerId'> }; links: Links },
  post: Post,
): Promise<Post> {
  if (post.canonicalUrl === undefined) return post
  const current = { ...post, canonicalUrl: links.absolute(postPath(post)) }
  for (const locator of listLocators(links, post.canonicalUrl)) {
    if ('slug' in locator && locator.slug === post.slug) return current
    const owner = await blog.posts.findOwnerId(locator).catch(ignoreStoreError)
    if (owner !== undefined) return owner === post.id ? current : post
  }
  return post
}
