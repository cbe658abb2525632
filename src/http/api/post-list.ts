/** Builds a page of `/api/posts` or `/api/tags/{tag}`. Posts are read only if the requested fields need them. */

import type { Context } from 'hono'

import { isListed, isPublic } from '../../../buckets/post-fields.ts'
import type { PostEntry, PostQueryPage, PostView } from '../../store/blog/blog.ts'
import { allowCaching } from './response-cache.ts'
import type { AppContext } from '../context/app-context.ts'
import { readEntries } from '../queries/read-entries.ts'
import type { Env } from '../request/env.ts'
import { readTuning } from './endpoint.ts'
import { splitFieldNames, toStoreQuery, type PostListQuery } from './post-query.ts'
import { entryFields, postJsonFieldNames, serializeEntry, serializePost } from './post-schemas.ts'
import type { PostEntryJson, PostPageJson } from './post-schemas.ts'

/** A page of full posts ends early once their bodies exceed this length. */
const apiListingCharsMax = 8_388_608

const viewFields = {
  summary: Object.keys(entryFields),
  whole: postJsonFieldNames.filter((name) => name !== 'commentCount'),
}

type Listed = PostView | PostEntry

const hasBody = (post: Listed): post is PostView => 'body' in post

export async function listPosts(
  web: AppContext,
  c: Context<Env>,
  query: PostListQuery,
): Promise<PostPageJson> {
  const { fields, include, view, status } = query
  const selected = fields === undefined ? viewFields[view] : splitFieldNames(fields)
  const names = new Set(['id', ...selected, ...splitFieldNames(include)])
  const needsBodies = viewFields.whole.some((name) => names.has(name) && !(name in entryFields))
  const tuning = readTuning(query)
  const page = await web.blog.listings.query(toStoreQuery(query), tuning)
  const { posts, unread } =
    status === undefined ? await resolvePublicPosts(web, page, query, needsBodies) : page

  const fitting = needsBodies ? countFitting(posts) : posts.length
  if (fitting < posts.length) return listPosts(web, c, { ...query, limit: fitting })

  const ids = posts.map(({ id }) => id)
  const counts = names.has('commentCount') ? await web.blog.comments.counts(ids, tuning) : undefined
  const serialized: PostEntryJson[] = []
  for (const post of posts) {
    const isFull = needsBodies && hasBody(post)
    serialized.push(isFull ? await serializePost(web, post, query.urls) : serializeEntry(web, post))
  }
  if (!page.isIncomplete && unread.length === 0 && Object.keys(tuning).length === 0) {
    allowCaching(c, { expiresAtMs: page.expiresAtMs, hasCommentCounts: counts !== undefined })
  }
  return {
    posts: serialized.map((post) => {
      const all = Object.entries({ ...post, commentCount: counts?.get(post.id) })
      return Object.fromEntries(all.filter(([name]) => names.has(name)))
    }),
    next: page.next,
    ...((unread.length > 0 || status !== undefined) && { unread }),
    ...(page.isIncomplete && { incomplete: true }),
  }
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
