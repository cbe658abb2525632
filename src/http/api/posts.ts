/** `/api/posts`: read, create, save, delete. */

import { z } from 'zod'

import { isListed, isPublic } from '../../../buckets/post-fields.ts'
import { OperationError, StoreError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { ListingName, PostInput, PostView, SaveResult } from '../../store/blog/blog.ts'
import { validateCustomFields } from '../content-types/validate-fields.ts'
import { readEntries } from '../queries/read-entries.ts'
import type { AppContext } from '../context/app-context.ts'
import { matchesIfNoneMatch, readIfMatch } from '../request/headers.ts'
import { requireFound, WebError } from '../request/problem.ts'
import {
  cacheHeaders,
  requireScope,
  endpoint,
  idempotencyKey,
  paging,
  readTuning,
  readQuorumParams,
  writeTuning,
  writeQuorumParams,
} from './endpoint.ts'
import type { ApiRequest, Caller, Endpoint, Reply, Paging } from './endpoint.ts'
import {
  deliverySchema,
  serializeEntry,
  newPostSchema,
  postChangeSchema,
  postSchema,
  serializePost,
  postsSchema,
  fullPostSchema,
  type PostJson,
  type PostPageJson,
  type SaveRequestBody,
} from './post-schemas.ts'

/** A page of full posts ends early once their bodies exceed this length. */
const apiListingCharsMax = 8_388_608

/** @throws WebError 404 or 410. Without a token, drafts and scheduled posts are reported as not found. */
export async function readVisible(
  web: AppContext,
  id: string,
  caller: Caller | undefined,
  tuning?: Parameters<AppContext['blog']['posts']['read']>[1],
): Promise<PostView> {
  const stored = requireFound(
    await web.blog.posts.read(id, caller ? { ...tuning, seen: [] } : tuning),
  )
  // Authenticated clients get the stored fields, so that they can write them back.
  const post = caller ? stored : await web.crossposts.post(stored)
  // defence: api-unpublished-posts
  if (caller || isPublic(post, web.clock.nowMs())) return post
  throw new WebError(post.status === 'deleted' ? 'BLOG_GONE' : 'BLOG_NOT_FOUND')
}

async function replySaved(
  web: AppContext,
  saved: SaveResult,
  status: 200 | 201,
): Promise<Reply<PostJson>> {
  const { post, merge } = saved
  const value = await serializePost(web, post)
  const headers = { etag: `"${post.revision}"`, 'ringpost-merge': merge }
  if (status === 200) return { value, headers }
  const location = web.links.absolute(`/api/posts/${post.id}`)
  return { value, status, headers: { ...headers, location } }
}

export const listingQuery: ReturnType<typeof paging> &
  typeof readQuorumParams & { readonly view: z.ZodType<'whole' | 'summary'> } = {
  ...paging(limits.apiLimitMax),
  ...readQuorumParams,
  view: z
    .enum(['whole', 'summary'], { error: 'view must be whole or summary.' })
    .describe('`summary` omits the bodies and is much faster.')
    .default('whole'),
}

export interface ListingQuery extends Paging {
  readonly r?: string
  readonly view: 'whole' | 'summary'
}

export async function listPosts(
  web: AppContext,
  name: ListingName,
  { view, r, ...pagination }: ListingQuery,
): Promise<PostPageJson> {
  const tuning = readTuning({ r })
  const page = await web.blog.listings.page(name, pagination, tuning)
  if (view === 'summary') return { posts: page.entries.map(serializeEntry), next: page.next }
  const read = await readEntries(web, page.entries, tuning)
  const shown = read.posts.map((post) =>
    post && isListed(post, web.clock.nowMs()) ? post : undefined,
  )
  const result = await serializeFullPosts(web, shown, page.next, (limit) =>
    web.blog.listings.page(name, { ...pagination, limit }, tuning),
  )
  return read.unread.length === 0 ? result : { ...result, unread: read.unread }
}

/**
 * Serialises a page of full posts. If the response would be too large, the page ends early and its cursor resumes
 * there.
 *
 * @param readPage - reads the same page with a smaller limit.
 */
async function serializeFullPosts(
  web: AppContext,
  read: readonly (PostView | undefined)[],
  next: string | null,
  readPage: (limit: number) => Promise<{ readonly next: string | null }>,
): Promise<PostPageJson> {
  const posts: PostJson[] = []
  let chars = 0
  let consumed = 0
  for (const post of read) {
    if (chars > apiListingCharsMax) break
    consumed += 1
    if (!post) continue
    chars += post.body.length
    posts.push(await serializePost(web, post))
  }
  return { posts, next: consumed === read.length ? next : (await readPage(consumed)).next }
}

const statusFilters = ['draft', 'scheduled', 'published', 'deleted', 'conflict'] as const

const postListQuery = z.object({
  ...listingQuery,
  status: z
    .enum(statusFilters, { error: `status must be one of ${statusFilters.join(', ')}.` })
    .describe(
      'Requires a token. Lists posts with this status, most recently saved first. `scheduled`: published with a future date; ' +
        '`conflict`: any post with an unresolved conflict.',
    )
    .exactOptional(),
  kind: z
    .enum(['post', 'page'], { error: 'kind must be post or page.' })
    .describe('With `status`: only posts or only pages.')
    .exactOptional(),
  find: z
    .string()
    .max(limits.queueFindCharsMax, {
      error: `find: at most ${limits.queueFindCharsMax} characters.`,
    })
    .describe('With `status`: search terms that must all occur in the post.')
    .exactOptional(),
  by: z
    .string()
    .describe('With `status`: only posts that this account created or that have its byline.')
    .exactOptional(),
})

type PostListQuery = z.infer<typeof postListQuery>

/** Lists posts of any status, for authenticated clients. */
async function listByStatus(web: AppContext, query: PostListQuery): Promise<PostPageJson> {
  const { status: shelf = 'draft', view, r, ...request } = query
  const page = await web.blog.adminPosts.page({ shelf, ...request })
  const { next, unread } = page
  if (view === 'summary') return { posts: page.posts.map(serializeEntry), next, unread }
  const tuning = readTuning({ r })
  const read = await Promise.all(page.posts.map(({ id }) => web.blog.posts.read(id, tuning)))
  const result = await serializeFullPosts(web, read, next, (limit) =>
    web.blog.adminPosts.page({ shelf, ...request, limit }),
  )
  return { ...result, unread }
}

type SaveRequest = ApiRequest<
  { readonly w?: string; readonly dw?: string },
  SaveRequestBody,
  'write'
>

async function save(
  { web, c, caller, query, id: getId }: Omit<SaveRequest, 'body'>,
  mode: 'replace' | 'change',
  read: () => Promise<SaveRequestBody>,
): Promise<Reply<PostJson>> {
  const ifMatch = readIfMatch(c.req.header('if-match'))
  const id = getId()
  const { resolves = [], ...input } = await read().catch(async (error: unknown) => {
    // A missing post, or revision in `If-Match`, is reported first, even if the body is wrong as well.
    if (error instanceof WebError || error instanceof StoreError)
      await requireBaseRevisions(web, id, ifMatch)
    throw error
  })
  const fields = await withValidatedData(web, input, mode === 'change' ? id : undefined)
  const options = { ifMatch, mode, by: caller.name, resolves, ...writeTuning(query) }
  const saved = await web.blog.posts.save(id, fields, options)
  return replySaved(web, requireFound(saved), 200)
}

/** @throws WebError BLOG_NOT_FOUND; OperationError BLOG_NOT_A_REVISION */
async function requireBaseRevisions(
  { blog }: AppContext,
  id: string,
  ifMatch: readonly string[] | '*',
): Promise<void> {
  requireFound(await blog.posts.read(id))
  const revisions = ifMatch === '*' ? [] : ifMatch
  const found = await Promise.all(revisions.map((each) => blog.posts.revision(id, each)))
  if (found.every((each) => each !== undefined)) return
  throw new OperationError('BLOG_NOT_A_REVISION', 'It may be a revision of another post.')
}

/** Validates custom fields. @param id - the post being updated, whose content type applies if the input has none. */
async function withValidatedData(
  web: AppContext,
  input: PostInput,
  id?: string,
): Promise<PostInput> {
  const { data } = input
  if (data === undefined) return input
  const contentType = input.type ?? (id && (await web.blog.posts.read(id))?.type)
  const { kinds } = (await web.layoutCache.load()).settings
  return { ...input, data: validateCustomFields(kinds, contentType ?? '', data) }
}

const saveOptions = {
  scope: 'write',
  headers: ['If-Match'],
  query: z.object(writeQuorumParams),
  response: postSchema,
  statuses: { 200: 'The saved post, merged with any concurrent changes.' },
  responseHeaders: ['ETag', 'Ringpost-Merge'],
  errorCodes: [
    ...(['BLOG_IF_MATCH_REQUIRED', 'BLOG_BAD_IF_MATCH', 'BLOG_NOT_A_REVISION'] as const),
    'BLOG_TOO_LARGE',
  ],
} as const

const mergeNote =
  'A save based on an older revision is merged, not rejected. `Ringpost-Merge` reports the result.'

export const postEndpoints: readonly Endpoint[] = [
  endpoint({
    id: 'listPosts',
    at: 'GET /api/posts',
    summary: 'List published posts, newest first, or filter by `status`.',
    scope: 'none',
    query: postListQuery,
    response: postsSchema,
    statuses: { 200: 'A page of posts. It may be shorter than `limit`; continue with `next`.' },
    async run({ web, caller, query }) {
      if (query.status === undefined) {
        return { value: await listPosts(web, { kind: 'all' }, query) }
      }
      requireScope(caller, 'read')
      return { value: await listByStatus(web, query) }
    },
  }),
  endpoint({
    id: 'createPost',
    at: 'POST /api/posts',
    summary: 'Create a post.',
    details: 'The post is a draft unless `status` is `published`. Its byline is the token’s name.',
    scope: 'write',
    headers: ['Idempotency-Key'],
    query: z.object(writeQuorumParams),
    body: newPostSchema,
    response: postSchema,
    statuses: {
      201: 'The new post. A retry with the same idempotency key gets the same response.',
    },
    responseHeaders: ['Location', 'ETag', 'Ringpost-Merge'],
    errorCodes: ['BLOG_KEY_REUSED', 'BLOG_TOO_LARGE'],
    async run({ web, c, caller, query, body }) {
      const options = { ...writeTuning(query), ...idempotencyKey(c.req.raw.headers) }
      const input = await withValidatedData(web, await body())
      const saved = await web.blog.posts.create(
        { ...input, author: caller.name },
        { ...options, by: caller.name },
      )
      return replySaved(web, saved, 201)
    },
  }),
  endpoint({
    id: 'readPost',
    at: 'GET /api/posts/{id}',
    summary: 'Get a post.',
    details: 'Unpublished posts require a token.',
    scope: 'none',
    headers: ['If-None-Match'],
    query: z.object(readQuorumParams),
    response: postSchema,
    statuses: { 200: 'The post.', 304: 'The post still matches `If-None-Match`.' },
    responseHeaders: ['ETag'],
    errorCodes: ['BLOG_GONE'],
    async run({ web, c, caller, query, id }) {
      const post = await readVisible(web, id(), caller, readTuning(query))
      const etag = `"${post.revision}"`
      if (matchesIfNoneMatch(c.req.header('if-none-match'), [post.revision])) {
        return new Response(null, { status: 304, headers: { etag, ...cacheHeaders(caller) } })
      }
      return { value: await serializePost(web, post), headers: { etag } }
    },
  }),
  endpoint({
    id: 'readDelivery',
    at: 'GET /api/posts/{id}/delivery',
    summary: 'Get the newsletter delivery record of a post.',
    scope: 'read',
    response: deliverySchema,
    statuses: { 200: 'The delivery record. All counts are 0 if the post was not emailed.' },
    async run({ web, caller, id }) {
      const post = await readVisible(web, id(), caller)
      return { value: await web.blog.deliveries.read(post.id) }
    },
  }),
  endpoint({
    ...saveOptions,
    id: 'replacePost',
    at: 'PUT /api/posts/{id}',
    summary: 'Replace a post.',
    details: `${mergeNote} Read-only fields are ignored, so a post can be sent back as it was read.`,
    body: fullPostSchema,
    run: (request) => save(request, 'replace', request.body),
  }),
  endpoint({
    ...saveOptions,
    id: 'changePost',
    at: 'PATCH /api/posts/{id}',
    summary: 'Update fields of a post.',
    details: `${mergeNote} Conflicts listed in \`resolves\` are resolved in favour of the saved text.`,
    body: postChangeSchema,
    run: (request) => save(request, 'change', request.body),
  }),
  endpoint({
    ...saveOptions,
    id: 'deletePost',
    at: 'DELETE /api/posts/{id}',
    summary: 'Delete a post.',
    details:
      'It can be published again. If it was edited concurrently, it becomes a draft with a conflict instead.',
    run: (request) => save(request, 'change', () => Promise.resolve({ status: 'deleted' })),
  }),
]
