/** Chooses the index that serves a query. Its other filters are checked on the posts that the index yields. */

import { isSlug } from '../../../buckets/names.ts'
import type { PostQueries, PostQueryPage, PostView } from '../blog/blog.ts'
import { unsettled } from '../objects/cluster-state.ts'
import { unknownCursor } from '../objects/keys.ts'
import { isDraftOnlySlug } from '../posts/former-slugs.ts'
import { findOwner } from '../posts/post-reads.ts'
import type { Slugs } from '../posts/slugs.ts'
import { matchesPost, selectView } from './post-filter.ts'
import { scanContentIndex, scanListing, scanStatusIndex, type QueryContext } from './scans.ts'
import { readStablePage } from './stable-paging.ts'
import { resolveTagFilter, type TagSources } from './tag-filter.ts'

interface PostQueryOptions extends Omit<QueryContext, 'query' | 'tuning'> {
  readonly slugs: Slugs
  /**
   * @returns whether the content index is complete.
   * @throws OperationError `BLOG_UNSETTLED` until it is usable.
   */
  readonly waitForContentIndex: () => Promise<boolean>
  readonly tagSources: TagSources
}

export function openPostQueries(options: PostQueryOptions): PostQueries {
  return {
    async query({ tag: text, ...filters }, tuning) {
      const tag = text === undefined ? undefined : await resolveTagFilter(options.tagSources, text)
      const query = { ...filters, tag }
      const { slug, status, type, kind = 'post' } = query
      const context = { ...options, query, tuning: { ...tuning, isBulk: slug === undefined } }
      if (slug !== undefined) return queryBySlug(context, slug)
      if (status !== undefined) return readStablePage(context, scanStatusIndex(context, status))
      const ofKind = { ...context, query: { ...query, kind } }
      if (kind === 'post' && type === undefined) return readStablePage(ofKind, scanListing(ofKind))
      const isComplete = await options.waitForContentIndex()
      const page = await readStablePage(ofKind, scanContentIndex(ofKind))
      return isComplete ? page : { ...page, isIncomplete: true }
    },
  }
}

type SlugContext = PostQueryOptions & QueryContext

async function queryBySlug(context: SlugContext, slug: string): Promise<PostQueryPage> {
  const { query, clock } = context
  if (query.cursor !== undefined) throw unknownCursor(query.cursor)
  const post = await readBySlug(context, slug.normalize('NFC').toLowerCase())
  const posts = post && matchesPost(query, post, clock.nowMs()) ? [post] : []
  const expiresAtMs = posts.length === 0 ? clock.nowMs() : Infinity
  return { posts, next: null, unread: [], isIncomplete: false, expiresAtMs }
}

async function readBySlug(context: SlugContext, slug: string): Promise<PostView | undefined> {
  const { source, history, tuning, query } = context
  const isForReaders = query.status === undefined
  const owner = isSlug(slug) ? await findOwner(context, slug, tuning, isForReaders) : undefined
  if (owner === undefined) return undefined
  const read = await source.read(owner.postId, 'edit', tuning)
  const post = read?.merged && selectView(query, read.merged)
  // The claim proves that the post exists, so its replicas must be unreachable.
  if (read === undefined || post?.isUnconfirmed === true) throw unsettled(`the slug ${slug}`)
  const isPrivate =
    isForReaders && read.merged !== undefined && (await isDraftOnlySlug(history, read.merged, slug))
  return isPrivate ? undefined : post
}
