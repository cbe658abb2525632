/** `/api/posts/ID/comments`, `/api/comments` and `/api/comments/ID`. */

import { z } from 'zod'

import { isPublic } from '../../../buckets/post-fields.ts'
import { limits } from '../../kernel/limits.ts'
import { derivedId } from '../../kernel/ids.ts'
import type { CommentInput, CommentView, PostView } from '../../store/blog/blog.ts'
import { buildCommentPreview } from '../comments/comment-draft.ts'
import { requireCommentsOpen } from '../comments/admission.ts'
import { honeypotName } from '../comments/comment-form.tsx'
import { postPath } from '../urls/links.ts'
import type { AppContext } from '../context/app-context.ts'
import { renderCommentMarkdown } from '../markdown/markdown.ts'
import { WebError, describeError, requireFound, isStoreOutage } from '../request/problem.ts'
import { identifySender, type RateLimit } from '../request/sender.ts'
import {
  endpoint,
  reaches,
  idempotencyKey,
  paging,
  readTuning,
  reading,
  writeTuning,
  writing,
  findWords,
} from './endpoint.ts'
import type { ApiRequest, Endpoint, Reply } from './endpoint.ts'
import { readVisible } from './posts.ts'
import { answers, idSchema, nextSchema, takes, timeSchema } from './schema-names.ts'

/** Most comments on a page of the API. */
const apiCommentsLimitMax = 1_000

const commentStatus = z.enum(['approved', 'pending', 'spam', 'deleted'], {
  error: 'status is pending, spam, approved or deleted.',
})

const newCommentSchema = takes('NewComment', 'A comment to be.', {
  author: z.string().meta({ maxLength: limits.commentAuthorCharsMax }),
  email: z.string().describe('Shown to nobody but moderators.').exactOptional(),
  url: z.string().exactOptional(),
  body: z.string().describe(`Markdown, at most ${limits.commentBodyBytesMax} bytes.`),
  parent: z.string().nullable().describe('Id of the comment it answers.').exactOptional(),
})

const decisionSchema = takes('Decision', 'What becomes of a comment.', { status: commentStatus })

const onPost = z.object({
  postId: z
    .string()
    .describe(
      'Its `postId`, if you know it: then it is found also in the minute after a Riak node has failed.',
    )
    .exactOptional(),
})

const comment = {
  id: idSchema,
  postId: idSchema,
  parent: z.string().nullable(),
  author: z.string(),
  url: z.string(),
  email: z.string().describe('With the scope `write` only.').exactOptional(),
  body: z.string(),
  html: z.string(),
  status: commentStatus,
  createdAt: timeSchema,
}

const commentSchema = answers('Comment', 'A comment.', comment)

const commentsSchema = answers('Comments', 'Comments of a post, oldest first.', {
  comments: z.array(commentSchema),
  next: nextSchema,
  isWhole: z
    .literal(false)
    .describe('Only approved ones were found: the store cannot say now whether others wait.')
    .exactOptional(),
})

const queueSchema = answers('CommentQueue', 'Comments of one status, newest first.', {
  comments: z.array(
    z.object({
      ...comment,
      decision: z.object({
        status: commentStatus,
        by: z.string().describe('`check`: the spam check; `server`: nobody yet.'),
        at: timeSchema,
        isOfThisText: z.boolean().describe('False: the text was changed since, and waits.'),
      }),
    }),
  ),
  next: nextSchema,
  searched: z.int().describe('Comments looked at for this page.'),
  unread: z.array(z.string()).describe('Ids of comments that could not be read just now.'),
})

type CommentShape = z.infer<typeof commentSchema>

/** @param forModerator - only moderators see mail addresses. */
function commentShape(view: CommentView, forModerator: boolean): CommentShape {
  const { id, postId, parent, author, url, email, body, status, createdAt } = view
  const html = renderCommentMarkdown(body)
  const shown = { id, postId, parent, author, url, body, html, status, createdAt }
  return forModerator ? { ...shown, email } : shown
}

/**
 * @returns undefined where the store cannot say whether there is such a post: the comment is taken all the same,
 *   because none may be refused while a node can store it. Only moderators see comments on a post that is not there.
 */
async function assertTakesComments(
  web: AppContext,
  id: string,
  seesDrafts: boolean,
): Promise<PostView | undefined> {
  let post: PostView | undefined
  try {
    post = await web.blog.posts.read(id)
  } catch (error) {
    if (isStoreOutage(error)) return undefined
    throw error
  }
  if (!post || (!seesDrafts && !isPublic(post, web.clock.nowMs()))) {
    throw new WebError(post?.status === 'deleted' ? 'BLOG_GONE' : 'BLOG_NOT_FOUND')
  }
  return post
}

/** The answer for a comment that was thrown away: as if it were held, so that a robot learns nothing. */
function discarded({ blog, clock }: AppContext, postId: string, input: CommentInput): CommentView {
  const { author, url = '', body, email = '', parent = null } = input
  const id = derivedId(blog.site, 'discarded', postId, author, body)
  return { ...buildCommentPreview({ author, url, body }, clock), id, postId, parent, email }
}

function isTrapped(body: Readonly<Record<string, unknown>>): boolean {
  const trap = body[honeypotName]
  return trap !== undefined && trap !== null && trap !== ''
}

type AddRequest = ApiRequest<{ readonly w?: string; readonly dw?: string }, CommentInput, 'none'>

async function addComment(
  { web, c, caller, query, id, sent, body }: AddRequest,
  rateLimit: RateLimit,
): Promise<Reply<CommentShape>> {
  const { blog, config } = web
  const isTrusted = reaches(caller, 'write')
  const sender = identifySender(c, config.trustProxy)
  if (!isTrusted) {
    const wait = rateLimit.take(sender.addressGroup)
    if (wait > 0) {
      throw new WebError('BLOG_TOO_MANY_REQUESTS', '', { 'retry-after': String(wait) })
    }
  }
  const options = { ...writeTuning(query), ...idempotencyKey(c.req.raw.headers), postIsKnown: true }
  const bytesMax = isTrusted ? limits.requestBytesMax : limits.formBytesMax
  const input = await body(bytesMax)
  const trap = isTrapped(await sent(bytesMax))
  const add = async (): Promise<CommentView | undefined> => {
    const postId = id()
    const post = await assertTakesComments(web, postId, caller !== undefined)
    if (!isTrusted) await requireCommentsOpen(web, post)
    const { verdict, ...checked } = isTrusted
      ? { verdict: 'approved' as const }
      : await web.spam.classify(input, {
          ...sender,
          postId,
          permalink: web.links.absolute(post === undefined ? '/' : postPath(post)),
          traps: { honeypot: trap, stamp: 'exempt' },
        })
    if (verdict === 'discard') return discarded(web, postId, input)
    const added = await blog.comments.add(postId, input, { ...options, ...checked, verdict })
    return added?.comment
  }
  const added = await add().catch((error: unknown) => {
    // It may be sent again at once.
    if (!isTrusted && describeError(error).problem.status >= 500)
      rateLimit.refund(sender.addressGroup)
    throw error
  })
  const taken = requireFound(added)
  // Spam looks held to its sender.
  const isHidden = !isTrusted && taken.status === 'spam'
  const comment: CommentView = isHidden ? { ...taken, status: 'pending' } : taken
  return {
    value: commentShape(comment, isTrusted),
    status: comment.status === 'approved' ? 201 : 202,
    headers: {
      location: web.links.absolute(`/api/comments/${comment.id}`),
      'cache-control': 'no-store',
    },
  }
}

/** @param rateLimit - of comments by whoever has no write token. */
export const commentEndpoints = (rateLimit: RateLimit): readonly Endpoint[] => [
  endpoint({
    id: 'listComments',
    at: 'GET /api/posts/{id}/comments',
    summary: 'Comments of a post, oldest first.',
    details: 'Approved ones; with a token all.',
    scope: 'none',
    query: z.object({ ...paging(apiCommentsLimitMax), ...reading }),
    answer: commentsSchema,
    statuses: { 200: 'A page of them.' },
    fails: ['BLOG_GONE'],
    async run({ web, caller, query, id }) {
      const { r, ...at } = query
      const { id: postId } = await readVisible(web, id(), caller, readTuning({ r }))
      const all = caller === undefined ? false : 'found'
      const { comments, next, isWhole } = await web.blog.comments.ofPost(postId, { ...at, all })
      const isModerator = reaches(caller, 'write')
      const value = { comments: comments.map((each) => commentShape(each, isModerator)), next }
      return { value: isWhole === undefined ? value : { ...value, isWhole } }
    },
  }),
  endpoint({
    id: 'addComment',
    at: 'POST /api/posts/{id}/comments',
    summary: 'Comment on a post.',
    details:
      'With the scope `write` it is approved at once. Without, it is checked for spam, held where nobody can say, and a few in a minute are taken from one address.',
    scope: 'none',
    headers: ['Idempotency-Key'],
    query: z.object(writing),
    body: newCommentSchema,
    answer: commentSchema,
    statuses: { 201: 'The comment, as everybody sees it.', 202: 'The comment; it waits.' },
    tells: ['Location'],
    fails: ['BLOG_GONE', 'BLOG_COMMENTS_CLOSED', 'BLOG_TOO_MANY_REQUESTS'],
    run: (request) => addComment(request, rateLimit),
  }),
  endpoint({
    id: 'listQueue',
    at: 'GET /api/comments',
    summary: 'Comments of every post: what a moderator works through.',
    scope: 'write',
    query: z.object({
      ...paging(limits.apiLimitMax),
      status: commentStatus.default('pending'),
      find: findWords(
        'Words that all stand in the author, mail, address, text or title of the post.',
      ),
    }),
    answer: queueSchema,
    statuses: { 200: 'A page of them. A search may end its page early: go on by `next`.' },
    async run({ web, query }) {
      const page = await web.blog.comments.queue(query)
      const comments = page.comments.map((comment) => {
        const { status, by, at, isOfThisText } = comment.decision
        return { ...commentShape(comment, true), decision: { status, by, at, isOfThisText } }
      })
      return { value: { ...page, comments } }
    },
  }),
  endpoint({
    id: 'readComment',
    at: 'GET /api/comments/{id}',
    summary: 'One comment.',
    scope: 'none',
    query: onPost,
    answer: commentSchema,
    statuses: { 200: 'The comment.' },
    fails: ['BLOG_GONE'],
    async run({ web, caller, query, id }) {
      const comment = requireFound(await web.blog.comments.read(id(), query.postId))
      if (!caller) {
        if (comment.status === 'deleted') throw new WebError('BLOG_GONE')
        if (comment.status !== 'approved') throw new WebError('BLOG_NOT_FOUND')
        const post = await web.blog.posts.read(comment.postId)
        if (!post || !isPublic(post, web.clock.nowMs())) throw new WebError('BLOG_NOT_FOUND')
      }
      return { value: commentShape(comment, reaches(caller, 'write')) }
    },
  }),
  endpoint({
    id: 'decideComment',
    at: 'PATCH /api/comments/{id}',
    summary: 'Approve a comment, call it spam, or delete it.',
    scope: 'write',
    query: onPost,
    body: decisionSchema,
    answer: commentSchema,
    statuses: { 200: 'The comment as it is now.' },
    async run({ web, caller, query, id, body }) {
      const { status } = await body(limits.formBytesMax)
      const comment = await web.blog.comments.moderate(id(), status, caller.name, query)
      return { value: commentShape(requireFound(comment), true) }
    },
  }),
]
