/**
 * The filter of the list of posts, from and to its address, and the posts that it asks for.
 *
 * Published posts may be very many, so the search index or a listing names them where the filter allows it. All others are
 * found on the desk. Every post is read and held against the whole filter: an index may be a moment behind.
 */

import { mapConcurrent } from '../../../kernel/async.ts'
import { ignoreStoreError } from '../../../kernel/errors.ts'
import { limits } from '../../../kernel/limits.ts'
import { containsAll, parseSearchTerms } from '../../../kernel/text.ts'
import { wallMs } from '../../../kernel/time-zone.ts'
import type {
  AdminPostEntry,
  AdminPostPage,
  ListingName,
  PostView,
  PostStatusFilter,
} from '../../../store/blog/blog.ts'
import type { Web } from '../../context/app-context.ts'
import { WebError } from '../../request/problem.ts'
import type { AdminVisit } from '../common/admin-page.tsx'
import { mayWrite, reaches } from '../common/signed-in.ts'
import { shelfOf } from './post-form.ts'
import type { PostKind } from '../../../../buckets/posts/schema.ts'
import { tagKey } from '../../../../buckets/names.ts'
import { postsPath, withQuery } from '../common/addresses.ts'

const limit = limits.adminPagePosts

/** Neither the search index nor a listing has posts that only their link opens: these are looked for by themselves. */
function shelvesOf({ shelf, find, tag, month }: ListView): readonly PostStatusFilter[] {
  const isIndexed = find !== '' || tag !== undefined || month !== undefined
  const published: readonly PostStatusFilter[] = isIndexed
    ? ['unlisted', 'published']
    : ['published']
  if (shelf === 'all') return ['draft', 'scheduled', ...published]
  return shelf === 'published' ? published : [shelf]
}

/** The account to whose posts the list keeps; undefined: it has everybody's. */
export function ownerOf({ signedIn }: AdminVisit, { isOwn }: ListView): string | undefined {
  return reaches(signedIn.role, 'editor') && !isOwn ? undefined : signedIn.name
}

const entryOf = (post: PostView): AdminPostEntry => ({
  ...post,
  savedBy: '',
  conflicts: post.conflicts.length,
})

/** @returns undefined where the index cannot tell, or knows no post with all words: the desk finds parts of words, too. */
async function fromSearch({ search }: Web, { find, cursor = '0' }: ListView) {
  if (search === undefined || !/^\d+$/.test(cursor)) return undefined
  const offset = Number(cursor)
  const query = find.slice(0, limits.searchQueryCharsMax)
  const found = await search.find(query, { offset, limit }).catch(ignoreStoreError)
  if (found === undefined || found.isLoose || found.total === 0) return undefined
  if (offset === 0 && !found.state.isWhole) return undefined
  const isMore = offset + limit < Math.min(found.total, limits.searchResultsMax)
  const posts = found.results.map(({ post }) => entryOf(post))
  return { posts, next: isMore ? String(offset + limit) : null, searched: posts.length, unread: [] }
}

async function fromListing({ blog }: Web, name: ListingName, cursor: string | undefined) {
  const { entries, next } = await blog.listings.page(name, { limit, cursor })
  const read = await mapConcurrent(entries, limits.storeConcurrency, ({ id }) =>
    blog.posts.read(id).catch(ignoreStoreError),
  )
  return {
    posts: read.flatMap((post) => (post === undefined ? [] : [entryOf(post)])),
    next,
    searched: entries.length,
    unread: entries.flatMap(({ id }, at) => (read[at] === undefined ? [id] : [])),
  }
}

/** One page of one shelf, with posts that the filter may still leave out. */
async function candidates(
  visit: AdminVisit,
  view: ListView,
  shelf: PostStatusFilter,
): Promise<AdminPostPage> {
  const { web } = visit
  const { find, kind, tag, month, cursor } = view
  if (shelf === 'published' && find !== '') {
    const found = await fromSearch(web, view)
    if (found !== undefined) return found
  } else if (shelf === 'published' && kind !== 'page') {
    const { timeZone } = web.frames.known().settings
    if (tag !== undefined) return fromListing(web, { kind: 'tag', tag }, cursor)
    if (month !== undefined) return fromListing(web, { kind: 'month', month, timeZone }, cursor)
  }
  const by = ownerOf(visit, view) ?? view.author
  return web.blog.desk.page({ shelf, limit, kind, find, by, cursor })
}

function isWanted(
  visit: AdminVisit,
  view: ListView,
  shelf: PostStatusFilter,
  post: AdminPostEntry,
): boolean {
  const { web, signedIn } = visit
  const { kind = post.kind, tag, month, author } = view
  const { timeZone } = web.frames.known().settings
  const day = new Date(wallMs(Date.parse(post.publishedAt ?? post.savedAt), timeZone)).toISOString()
  const own = shelfOf(post, web.clock.nowMs())
  const isApart =
    own === 'published' && post.unlisted === true && shelvesOf(view).includes('unlisted')
  const writers = [post.author.toLowerCase(), post.startedBy]
  return (
    (shelf === 'conflict' || (isApart ? 'unlisted' : own) === shelf) &&
    post.kind === kind &&
    (tag === undefined || post.tags.includes(tag)) &&
    (month === undefined || day.startsWith(month)) &&
    (author === undefined || writers.includes(author.toLowerCase())) &&
    mayWrite(view.isOwn ? { ...signedIn, role: 'author' } : signedIn, post)
  )
}

/** Where there are several, a cursor begins with the shelf on which it goes on. */
function shelvesLeft(view: ListView): {
  left: readonly PostStatusFilter[]
  at: string | undefined
} {
  const { cursor } = view
  const all = shelvesOf(view)
  if (all.length === 1) return { left: all, at: cursor }
  const [first = all[0], ...rest] = cursor?.split(':') ?? []
  const from = all.findIndex((each) => each === first)
  if (from === -1) throw new WebError('BLOG_BAD_PARAMETER', 'cursor is none of this list.')
  return { left: all.slice(from), at: rest.join(':') || undefined }
}

/** Fewer than twice `deskPagePosts`; a search that takes long returns what it has. Titles with the words come first. */
export async function findPosts(visit: AdminVisit, view: ListView): Promise<AdminPostPage> {
  const { clock } = visit.web
  const untilMs = clock.monotonicMs() + limits.queueSearchMs
  const posts = new Map<string, AdminPostEntry>()
  const unread: string[] = []
  let searched = 0
  let { left, at } = shelvesLeft(view)
  for (let [shelf] = left; shelf !== undefined; [shelf] = left) {
    const page = await candidates(visit, { ...view, cursor: at }, shelf)
    for (const post of page.posts) if (isWanted(visit, view, shelf, post)) posts.set(post.id, post)
    unread.push(...page.unread)
    searched += page.searched
    at = page.next ?? undefined
    if (at === undefined) left = left.slice(1)
    const isLong = searched >= limits.queueSearchedMax || clock.monotonicMs() >= untilMs
    if (posts.size >= limit || (isLong && at !== undefined)) break
  }
  const words = parseSearchTerms(view.find)
  const rank = ({ title }: AdminPostEntry): number => (containsAll([title], words) ? 0 : 1)
  const [shelf] = left
  const next =
    shelf !== undefined && shelvesOf(view).length > 1 ? `${shelf}:${at ?? ''}` : (at ?? null)
  return { posts: [...posts.values()].sort((a, b) => rank(a) - rank(b)), next, searched, unread }
}

export const shelves = ['draft', 'scheduled', 'published', 'deleted', 'conflict'] as const

export interface ListView {
  /** `all`: drafts, then scheduled posts, then published ones. */
  readonly shelf: (typeof shelves)[number] | 'all'
  readonly find: string
  readonly kind: PostKind | undefined
  /** The key of the tag. */
  readonly tag: string | undefined
  /** A byline, or the name of the account that began the post. */
  readonly author: string | undefined
  /** `yyyy-mm`. */
  readonly month: string | undefined
  /** Only posts that this person began, or whose byline they are. */
  readonly isOwn: boolean
  readonly cursor: string | undefined
}

/** @param get - a parameter of the address. */
export function readListView(get: (name: string) => string | undefined): ListView {
  const asked = get('shelf') ?? 'all'
  const shelf = [...shelves, 'all' as const].find((each) => each === asked)
  if (shelf === undefined) {
    throw new WebError('BLOG_BAD_PARAMETER', `shelf is all, or one of ${shelves.join(', ')}.`)
  }
  const text = (name: string): string => (get(name) ?? '').trim().slice(0, limits.queueFindCharsMax)
  const kind = get('kind')
  return {
    shelf,
    find: text('find'),
    kind: kind === 'post' || kind === 'page' ? kind : undefined,
    tag: tagKey(text('tag')) || undefined,
    author: text('author') || undefined,
    month: /^\d{4}-(?:0[1-9]|1[0-2])$/.exec(text('month'))?.[0],
    isOwn: get('own') !== undefined,
    cursor: get('cursor') || undefined,
  }
}

/** Whether more than words of the text are asked for. */
export const isNarrowed = ({ kind, tag, author, month, isOwn }: ListView): boolean =>
  isOwn || [kind, tag, author, month].some((each) => each !== undefined)

/** @param done - what a form has just done, sealed. */
export function listPath({ find, isOwn, ...view }: ListView, done?: string): string {
  const asked = { ...view, find: find || undefined, own: isOwn ? '1' : undefined, done }
  return withQuery(postsPath, asked)
}
