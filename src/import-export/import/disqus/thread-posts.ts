/**
 * Finds the post that a Disqus thread belongs to, by URL.
 *
 * If several posts share the URL's slug (`name`, `name-2`), the date in the URL decides. If that is still ambiguous,
 * the comments are skipped rather than attached to the wrong post.
 */

import type { Posts, PostView, PostLocator } from '../../../store/blog/blog.ts'
import { extractIdQuery, extractPath } from '../text/slugs.ts'
import { slugFromImportedName } from '../../../../buckets/names.ts'
import { unique } from '../../../common/encoding/text.ts'
import { dayMs } from '../../../common/time/time-zone.ts'
import { slugFromPath } from '../source/file-names.ts'

export type FoundPost =
  | { readonly kind: 'post'; readonly id: string }
  /** `several`: several posts have this slug. */
  | { readonly kind: 'none' | 'deleted' | 'several' }

/** The highest numeric slug suffix to try. */
const slugSuffixMax = 9

export async function findThreadPost(
  posts: Pick<Posts, 'findOwnerId' | 'read'>,
  page: ThreadPage,
): Promise<FoundPost> {
  let isDeleted = false
  for (const key of listLookupKeys(page)) {
    const id = await posts.findOwnerId(key)
    const post = id === undefined ? undefined : await posts.read(id)
    if (post === undefined) continue
    if (post.status === 'deleted') {
      isDeleted = true
      continue
    }
    if ('alias' in key) return { kind: 'post', id: post.id }
    return disambiguateByDate(posts, key.slug, post, oldPath(page))
  }
  return { kind: isDeleted ? 'deleted' : 'none' }
}

async function disambiguateByDate(
  posts: Pick<Posts, 'findOwnerId' | 'read'>,
  slug: string,
  first: PostView,
  path: string,
): Promise<FoundPost> {
  const found = [first]
  for (let n = 2; n <= slugSuffixMax; n++) {
    const id = await posts.findOwnerId({ slug: `${slug}-${n}` })
    const post = id === undefined ? undefined : await posts.read(id)
    if (post === undefined) break
    if (post.id !== first.id && post.status !== 'deleted') found.push(post)
  }
  const days = parsePathDate(path)
  // A URL without a date ends in the exact slug.
  if (found.length === 1 || days === undefined) return { kind: 'post', id: first.id }
  const [post, ...others] = found.filter(({ publishedAt }) => isWithin(publishedAt, days))
  return post === undefined || others.length > 0
    ? { kind: 'several' }
    : { kind: 'post', id: post.id }
}

/** The date in a URL: `2012`, `2012-01` or `2012-01-31`. */
function parsePathDate(path: string): string | undefined {
  const [, year, month, day] =
    /(?:^|\/)((?:19|20)\d{2})(?:\/(\d{1,2})(?:\/(\d{1,2}))?)?\//.exec(path) ?? []
  if (year === undefined) return undefined
  return [year, month, day].flatMap((part) => part?.padStart(2, '0') ?? []).join('-')
}

/** Allows a difference of one day, because the old site may have had another time zone. */
function isWithin(publishedAt: string | null, days: string): boolean {
  if (publishedAt === null) return false
  const at = Date.parse(publishedAt)
  return [-1, 0, 1].some((off) => new Date(at + off * dayMs).toISOString().startsWith(days))
}

/*
 * Derives the lookup keys for a thread's post: aliases first, then slugs.
 *
 *     <link>http://old.example/2012/01/name.html?utm_source=x</link>  ──▶  alias 2012/01/name.html,
 *     <id>42 http://old.example/?p=42</id>                                  alias 2012/01/name, alias ?p=42,
 *                                                                           slug name
 */

export interface ThreadPage {
  /** The page's URL; may be empty. */
  readonly link: string
  /** The site's own id (`disqus_identifier`): a URL, a path, a number or a name. */
  readonly identifier: string
}

/** Matches listing pages such as tag and author archives. */
const listPath = /^(?:.+\/)?(?:tags?|category|categories|topics?|authors?|archives?|page)\/[^/]+$/i
const pageExtension = /\.(?:html?|php|aspx?|md)$/i

/** Returns the most reliable keys first. */
function listLookupKeys({ link, identifier }: ThreadPage): readonly PostLocator[] {
  const [, number, wordPressUrl] = /^(\d{1,12})\s+(https?:\/\/\S+)$/i.exec(identifier) ?? []
  const reference = wordPressUrl ?? identifier
  const isUrl = /^https?:\/\//i.test(reference) || reference.includes('/')
  const urls = [link, ...(isUrl ? [reference] : [])]
  const aliases = urls.flatMap(listAliases)
  const slugs = [...urls.map(guessPostSlug), ...(isUrl ? [] : [slugFromImportedName(reference)])]
  const numbers = [number, /^\d{1,12}$/.exec(reference)?.[0]].flatMap((item) =>
    item === undefined ? [] : [`?p=${item}`],
  )
  return [
    ...unique([...aliases, ...numbers]).map((alias) => ({ alias })),
    ...unique(slugs).map((slug) => ({ slug })),
  ]
}

/** The old path for messages. */
export function oldPath({ link, identifier }: ThreadPage): string {
  return extractPath(link) || (identifier.includes('/') ? extractPath(identifier) : '')
}

function listAliases(url: string): readonly string[] {
  const query = extractIdQuery(url)
  if (query !== undefined) return [query]
  const path = extractPath(url)
  const bare = path.replace(/(?:^|\/)index\.\w+$/i, '').replace(pageExtension, '')
  // Many servers accept a URL with or without its extension.
  return bare === '' ? [] : [path, bare, `${bare}.html`]
}

function guessPostSlug(url: string): string {
  const path = extractPath(url).replace(/(?:^|\/)index\.\w+$/i, '')
  if (listPath.test(path)) return ''
  const slug = slugFromPath(path)
  // A bare number is a day or year in a date archive.
  return /^\d{1,4}$/.test(slug) ? '' : slug
}
