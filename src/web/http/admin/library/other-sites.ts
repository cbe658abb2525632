/** Finds the posts that a user may crosspost: published posts on other sites where that user also has a role. */

import { z } from 'zod'

import { isListed, type Crosspost } from '../../../../../buckets/posts/fields/post-fields.ts'
import { mapConcurrent } from '../../../../common/concurrency/async.ts'
import { removeBasePath } from '../../../../common/blog/base-path.ts'
import { limits } from '../../../../common/limits.ts'
import { parseHostName } from '../../../../common/blog/site-names.ts'
import { decodeUri, parseUrl } from '../../../../common/encoding/text.ts'
import type { Blog, OtherSite, PostEntry, PostView } from '../../../../store/blog/blog.ts'
import { followSlug } from '../../page-data/related-posts.ts'
import { fill } from '../../i18n/messages.ts'
import { createLinks } from '../../urls/links.ts'
import type { AdminContext } from '../common/admin-page.tsx'

/** A post on its original site. */
export interface RemotePost {
  readonly site: OtherSite
  readonly post: Pick<PostEntry, 'id' | 'slug' | 'kind' | 'title' | 'summary' | 'publishedAt'>
}

/** The server's other sites, sorted by name. */
export function otherSites({ web }: Pick<AdminContext, 'web'>): readonly OtherSite[] {
  const all = web.library?.sites() ?? []
  return all.filter(({ name }) => name !== web.blog.site)
}

/** The blog of a site, if this person has a role there. */
export async function openIfAllowed(
  { web, signedIn }: AdminContext,
  site: string,
): Promise<Blog | undefined> {
  const { library } = web
  if (library === undefined || !otherSites({ web }).some(({ name }) => name === site)) {
    return undefined
  }
  const blog = await library.open(site)
  const account = await blog.authors.read(signedIn.name)
  // defence: posts-of-other-sites
  return account === undefined || account.role === 'none' ? undefined : blog
}

/** Other sites where this person has a role. */
export async function allowedSites({ web, signedIn }: AdminContext): Promise<readonly OtherSite[]> {
  const sites = (await web.library?.listSites(signedIn.name)) ?? []
  return sites.filter(({ name }) => name !== web.blog.site)
}

/**
 * Lists the newest original posts of these sites.
 * @param before - ISO 8601.
 */
export async function listNewestPosts(
  { web: { library } }: AdminContext,
  sites: readonly OtherSite[],
  before: string | undefined,
): Promise<readonly RemotePost[]> {
  const options = { limit: limits.libraryPosts, isHomeOnly: true, olderThan: before }
  const found = await mapConcurrent(sites, limits.storeConcurrency, async (site) => {
    const page = await (await library?.open(site.name))?.listings.page({ kind: 'all' }, options)
    return page?.entries.map((post) => ({ site, post })) ?? []
  })
  return found
    .flat()
    .sort((a, b) => (a.post.publishedAt < b.post.publishedAt ? 1 : -1))
    .slice(0, limits.libraryPosts)
}

const foundSchema = z.object({ posts: z.array(z.object({ id: z.string() })) })

/**
 * Searches the sites and interleaves their results by rank.
 * @returns an error message if a site cannot be searched.
 */
export async function searchSites(
  { web: { library, clock }, locale }: AdminContext,
  sites: readonly OtherSite[],
  terms: string,
): Promise<readonly RemotePost[] | string> {
  const messages = locale.admin.library
  if (sites.length > limits.sitesSearchingMax) return messages.chooseSite
  const query = new URLSearchParams({ q: terms, limit: String(limits.libraryPosts) })
  const found: RemotePost[][] = []
  for (const site of sites) {
    const response = await library?.ask(site, `/api/search?${query}`)
    if (response?.ok !== true) return fill(messages.searchFailed, { url: site.url })
    const { posts } = foundSchema.parse(await response.json())
    const blog = await library?.open(site.name)
    const read = await mapConcurrent(posts, limits.storeConcurrency, async ({ id }) =>
      blog?.posts.read(id),
    )
    found.push(
      read.flatMap((post) => {
        const canCrosspost = post?.kind === 'post' && post.carries === undefined
        return canCrosspost && isListed(post, clock.nowMs()) ? [toRemotePost(site, post)] : []
      }),
    )
  }
  const ranks = Array.from({ length: limits.libraryPosts }, (_, rank) => rank)
  return ranks.flatMap((rank) => found.flatMap((posts) => posts[rank] ?? []))
}

/**
 * Finds the post at a pasted URL.
 * @returns an error message if there is no post to crosspost.
 */
export async function findByUrl(
  context: AdminContext,
  address: string,
): Promise<RemotePost | string> {
  const messages = context.locale.admin.library
  const url = parseUrl(address.includes('://') ? address : `https://${address}`)
  const site = otherSites(context).find((each) => parseHostName(each.url) === url?.hostname)
  if (site === undefined) return messages.noSite
  const path = removeBasePath(createLinks(site.url).basePath, url?.pathname ?? '')
  const [, slug] = /^\/posts\/([^/]+)\/?$/.exec(path) ?? []
  if (slug === undefined) return messages.noPost
  const blog = await openIfAllowed(context, site.name)
  if (blog === undefined) return noAccount(context, site)
  const post = await postAt(blog, decodeUri(slug))
  if (post === undefined) return messages.postNotFound
  return post.carries === undefined ? toRemotePost(site, post) : findOriginal(context, post.carries)
}

/** Follows a crosspost to its original, because only originals can be crossposted. */
async function findOriginal(
  context: AdminContext,
  { site: name, post: id }: Crosspost,
): Promise<RemotePost | string> {
  const messages = context.locale.admin.library
  const site = otherSites(context).find((each) => each.name === name)
  if (site === undefined) return messages.originIsLocal
  const blog = await openIfAllowed(context, name)
  if (blog === undefined) return noAccount(context, site)
  const post = await blog.posts.read(id)
  const exists = post !== undefined && isListed(post, context.web.clock.nowMs())
  return exists ? toRemotePost(site, post) : messages.originalUnpublished
}

async function postAt(blog: Blog, slug: string): Promise<PostView | undefined> {
  const response = await followSlug(blog, slug.toLowerCase())
  const post = response.kind === 'post' ? response.post : undefined
  return post?.kind === 'post' && post.unlisted !== true ? post : undefined
}

function toRemotePost(site: OtherSite, post: PostView): RemotePost {
  return { site, post: { ...post, publishedAt: post.publishedAt ?? post.updatedAt } }
}

function noAccount({ signedIn, locale }: AdminContext, { url }: OtherSite): string {
  return fill(locale.admin.library.noAccount, { name: signedIn.name, url })
}
