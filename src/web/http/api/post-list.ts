/** Builds a page of `/api/posts` or `/api/tags/{tag}`. Posts are read only if the requested fields need them. */

import { isListed, isPublic } from '../../../../buckets/posts/fields/post-fields.ts'
import { InvalidInputError } from '../../../common/errors.ts'
import type { PostEntry, PostQueryPage, PostView } from '../../../store/blog/blog.ts'
import { anyPost } from '../cache/cached-page.ts'
import { wantsFreshRead } from '../cache/serve-page.ts'
import type { AppContext } from '../context/app-context.ts'
import { mayHaveCrossposts } from '../page-data/crossposts.ts'
import { readEntries } from '../queries/read-entries.ts'
import { WebError } from '../request/problem.ts'
import { readTuning, type Caller } from './endpoint.ts'
import { splitFieldNames, toStoreQuery, type PostListQuery } from './post-query.ts'
import { entryFields, postJsonFieldNames, renderedFieldNames } from './post-schemas.ts'
import { serializeEntry, serializePost, serializeSource } from './post-schemas.ts'
import type { PostEntryJson, PostPageJson } from './post-schemas.ts'
import { loadPublicView } from './public-data.ts'
import { readBody } from './public-text.ts'
import type { Validity } from './send-json.ts'

/** A page of full posts ends early once their bodies exceed this length. */
const apiListingCharsMax = 8_388_608

const viewFields = {
  summary: Object.keys(entryFields),
  whole: postJsonFieldNames.filter((name) => name !== 'commentCount'),
}

type Listed = PostView | PostEntry

const hasBody = (post: Listed): post is PostView => 'body' in post

/** A request that sets a quorum wants a fresh read. */
export const isCachedList = ({ status, r, pr }: PostListQuery): boolean =>
  (status ?? r ?? pr) === undefined

/** The store validates custom field filters. As query parameters, they get 400 instead of 422. */
function rejectInvalidFilter(error: unknown): never {
  throw error instanceof InvalidInputError
    ? new WebError('BLOG_BAD_PARAMETER', `${error.message}.`)
    : error
}

export async function listPosts(
  web: AppContext,
  query: PostListQuery,
  headers: Headers,
  caller: Caller | undefined,
): Promise<{ readonly value: PostPageJson; readonly validity: Validity | undefined }> {
  const { fields, include, view, status } = query
  const selected = fields === undefined ? viewFields[view] : splitFieldNames(fields)
  const names = new Set(['id', ...selected, ...splitFieldNames(include)])
  const needsBodies = viewFields.whole.some((name) => names.has(name) && !(name in entryFields))
  const needsHtml = renderedFieldNames.some((name) => names.has(name))
  const tuning = readTuning(query)
  const isCacheable =
    isCachedList(query) && !wantsFreshRead((name) => headers.get(name) ?? undefined)
  const page = await web.blog.listings
    .query({ ...toStoreQuery(query), isCacheable, isAnonymous: !caller }, tuning)
    .catch(rejectInvalidFilter)
  const { posts, unread } =
    status === undefined ? await resolvePublicPosts(web, page, query, needsBodies) : page

  const fitting = needsBodies ? countFitting(posts) : posts.length
  if (fitting < posts.length) return listPosts(web, { ...query, limit: fitting }, headers, caller)

  const ids = posts.map(({ id }) => id)
  const counts = names.has('commentCount') ? await web.blog.comments.counts(ids, tuning) : undefined
  const serialized: PostEntryJson[] = []
  const toPublic = caller || !needsBodies ? undefined : await loadPublicView(web, posts)
  const bodies = new Map<string, string>()
  for (const listed of posts) {
    const post = toPublic && hasBody(listed) ? toPublic(listed) : listed
    if (names.has('body') && hasBody(post)) bodies.set(post.id, await readBody(web, post, caller))
    if (!needsBodies || !hasBody(post)) serialized.push(serializeEntry(web, post))
    else if (needsHtml) serialized.push(await serializePost(web, post, query.urls))
    else serialized.push(serializeSource(web, post))
  }
  const total = unread.length === 0 ? countVisible(web, query, page, posts.length) : undefined
  const value = {
    posts: serialized.map((post) => {
      const all = Object.entries({
        ...post,
        body: bodies.get(post.id),
        commentCount: counts?.get(post.id),
      })
      return Object.fromEntries(all.filter(([name]) => names.has(name)))
    }),
    next: page.next,
    ...(total !== undefined && { total }),
    ...((unread.length > 0 || status !== undefined) && { unread }),
    ...(page.isIncomplete && { incomplete: true }),
  }
  const { expiresAtMs } = page
  const isValid = !page.isIncomplete && unread.length === 0 && expiresAtMs > web.clock.nowMs()
  const dependsOn = listDependencies(query, ids, counts !== undefined)
  return { value, validity: isValid ? { dependsOn, expiresAtMs } : undefined }
}

/** The store's total includes posts that were dropped from this page, and crossposts whose original is hidden. */
function countVisible(
  web: AppContext,
  { cursor }: PostListQuery,
  page: PostQueryPage,
  visibleOnPage: number,
): number | undefined {
  if (page.total === undefined) return undefined
  // Omitting the total of a single page would reveal that a hidden post matches the query.
  if (cursor === undefined && page.next === null) return visibleOnPage
  const mayCountHidden =
    visibleOnPage < page.posts.length ||
    (page.mayCountCrossposts === true && mayHaveCrossposts(web.blog, web.library))
  return mayCountHidden ? undefined : page.total
}

function listDependencies(
  { slug, tag }: PostListQuery,
  ids: readonly string[],
  hasCommentCounts: boolean,
): readonly string[] {
  // Whether a post matches `tag` depends on other posts' tags, and on the tag redirects in the settings.
  const isLookup = slug !== undefined && tag === undefined && ids.length > 0
  return [
    isLookup ? `slug:${slug.normalize('NFC').toLowerCase()}` : anyPost,
    'settings',
    ...ids.map((id) => `post:${id}`),
    ...(hasCommentCounts ? ids.map((id) => `thread:${id}`) : []),
  ]
}

/** Resolves crossposts, and drops posts that were retracted after their listing entry was written. */
async function resolvePublicPosts(
  web: AppContext,
  page: PostQueryPage,
  query: PostListQuery,
  needsBodies: boolean,
): Promise<Pick<PostQueryPage, 'posts' | 'unread'>> {
  const entries = await web.crossposts.entries(
    page.posts.flatMap((post) => (hasBody(post) ? [] : [post])),
  )
  const read = needsBodies
    ? await readEntries(web, entries, readTuning(query))
    : { posts: entries, unread: [] }
  const loaded = await Promise.all(
    page.posts.filter(hasBody).map((post) => web.crossposts.post(post)),
  )
  const resolved = new Map([...read.posts, ...loaded].map((post) => [post?.id, post]))
  const isVisible = query.slug === undefined ? isListed : isPublic
  const posts = page.posts
    .flatMap(({ id }) => resolved.get(id) ?? [])
    .filter((post) => !hasBody(post) || isVisible(post, web.clock.nowMs()))
  return { posts, unread: read.unread }
}

/** Counts the posts up to and including the one that exceeds the size limit. */
function countFitting(posts: readonly Listed[]): number {
  let chars = 0
  for (const [index, post] of posts.entries()) {
    if (chars > apiListingCharsMax) return index
    if (hasBody(post)) chars += post.body.length
  }
  return posts.length
}
