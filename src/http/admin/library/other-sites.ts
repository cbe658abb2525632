/** Finds the posts that a user may crosspost: published posts on other sites where that user also has a role. */

import { z } from 'zod'

import { isListed, type Crosspost } from '../../../../buckets/post-fields.ts'
import { mapConcurrent } from '../../../kernel/async.ts'
import { limits } from '../../../kernel/limits.ts'
import { parseHostName } from '../../../kernel/site-names.ts'
import { decodeUri, parseUrl } from '../../../kernel/text.ts'
import type { Blog, OtherSite, PostEntry, PostView } from '../../../store/blog/blog.ts'
import { answerAt } from '../../page-data/related-posts.ts'
import { fill } from '../../words/words.ts'
import type { AdminContext } from '../common/admin-page.tsx'

/** A post on its original site. */
export interface Offer {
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
  const sites = (await web.library?.sitesOf(signedIn.name)) ?? []
  return sites.filter(({ name }) => name !== web.blog.site)
}

/** Lists the newest original posts of these sites. @param before - ISO 8601. */
export async function newestOf(
  { web: { library } }: AdminContext,
  sites: readonly OtherSite[],
  before: string | undefined,
): Promise<readonly Offer[]> {
  const at = { limit: limits.libraryPosts, isHomeOnly: true, olderThan: before }
  const found = await mapConcurrent(sites, limits.storeConcurrency, async (site) => {
    const page = await (await library?.open(site.name))?.listings.page({ kind: 'all' }, at)
    return page?.entries.map((post) => ({ site, post })) ?? []
  })
  return found
    .flat()
    .sort((a, b) => (a.post.publishedAt < b.post.publishedAt ? 1 : -1))
    .slice(0, limits.libraryPosts)
}

const foundSchema = z.object({ posts: z.array(z.object({ id: z.string() })) })

/** Searches the sites and interleaves their results by rank. @returns an error message if a site cannot be searched. */
export async function findWords(
  { web: { library, clock }, locale }: AdminContext,
  sites: readonly OtherSite[],
  words: string,
): Promise<readonly Offer[] | string> {
  const phrases = locale.admin.library
  if (sites.length > limits.sitesSearchingMax) return phrases.chooseSite
  const query = new URLSearchParams({ q: words, limit: String(limits.libraryPosts) })
  const found: Offer[][] = []
  for (const site of sites) {
    const answer = await library?.ask(site, `/api/search?${query}`)
    if (answer?.ok !== true) return fill(phrases.notSearched, { url: site.url })
    const { posts } = foundSchema.parse(await answer.json())
    const blog = await library?.open(site.name)
    const read = await mapConcurrent(posts, limits.storeConcurrency, async ({ id }) =>
      blog?.posts.read(id),
    )
    found.push(
      read.flatMap((post) => {
        const isOffered = post?.kind === 'post' && post.carries === undefined
        return isOffered && isListed(post, clock.nowMs()) ? [offerOf(site, post)] : []
      }),
    )
  }
  const places = Array.from({ length: limits.libraryPosts }, (_, place) => place)
  return places.flatMap((place) => found.flatMap((posts) => posts[place] ?? []))
}

/** Finds the post at a pasted URL. @returns an error message if there is no post to crosspost. */
export async function findByAddress(visit: AdminContext, address: string): Promise<Offer | string> {
  const phrases = visit.locale.admin.library
  const url = parseUrl(address.includes('://') ? address : `https://${address}`)
  const site = otherSites(visit).find((each) => parseHostName(each.url) === url?.hostname)
  const [, slug] = /^\/posts\/([^/]+)\/?$/.exec(url?.pathname ?? '') ?? []
  if (site === undefined) return phrases.noSite
  if (slug === undefined) return phrases.noPost
  const blog = await openIfAllowed(visit, site.name)
  if (blog === undefined) return noAccount(visit, site)
  const post = await postAt(blog, decodeUri(slug))
  if (post === undefined) return phrases.notThere
  return post.carries === undefined ? offerOf(site, post) : findHome(visit, post.carries)
}

/** Follows a crosspost to its original, because only originals can be crossposted. */
async function findHome(
  visit: AdminContext,
  { site: name, post: id }: Crosspost,
): Promise<Offer | string> {
  const phrases = visit.locale.admin.library
  const site = otherSites(visit).find((each) => each.name === name)
  if (site === undefined) return phrases.atHomeHere
  const blog = await openIfAllowed(visit, name)
  if (blog === undefined) return noAccount(visit, site)
  const post = await blog.posts.read(id)
  const isThere = post !== undefined && isListed(post, visit.web.clock.nowMs())
  return isThere ? offerOf(site, post) : phrases.notAtHome
}

async function postAt(blog: Blog, slug: string): Promise<PostView | undefined> {
  const answer = await answerAt(blog, slug.toLowerCase())
  const post = answer.kind === 'post' ? answer.post : undefined
  return post?.kind === 'post' && post.unlisted !== true ? post : undefined
}

function offerOf(site: OtherSite, post: PostView): Offer {
  return { site, post: { ...post, publishedAt: post.publishedAt ?? post.updatedAt } }
}

function noAccount({ signedIn, locale }: AdminContext, { url }: OtherSite): string {
  return fill(locale.admin.library.noAccount, { name: signedIn.name, url })
}
