/** `/api/changes`: the change feed. */

import { z } from 'zod'

import { limits } from '../../../common/limits.ts'
import { endpoint, integerParam, type Endpoint } from './endpoint.ts'
import { defineResponse, idSchema } from './schema-names.ts'

const changesSchema = defineResponse('Changes', 'A page of the change feed.', {
  changes: z.array(
    z.object({
      type: z.enum(['post', 'comment']),
      id: idSchema,
      action: z
        .enum(['created', 'updated', 'deleted'])
        .describe('Remove your copy if it is `deleted`. Otherwise fetch the object by its id.'),
      postId: idSchema.describe('The id of a comment’s post.').exactOptional(),
    }),
  ),
  next: z.string().describe('The `since` value for the next request.'),
  hasMore: z
    .boolean()
    .describe('If true, request the next page immediately, even if this one is empty.'),
  isSettled: z
    .boolean()
    .describe(
      'False while Riak nodes are down or recovering, when changes may be late or repeated.',
    ),
})

export const changeEndpoints: readonly Endpoint[] = [
  endpoint({
    id: 'listChanges',
    at: 'GET /api/changes',
    summary: 'List the posts and comments that have changed.',
    details:
      'A client that follows this feed converges to the store. Changes may be repeated. Without a token, the feed covers only listed posts and their approved comments.',
    scope: 'none',
    query: z.object({
      since: z
        .string()
        .describe(
          'The `next` value of the previous response, or `now`. Omit it to start from the beginning.',
        )
        .exactOptional(),
      limit: integerParam('limit', limits.changesLimitMax, true)
        .default(limits.apiLimitMax)
        .describe(`The page size, at most ${limits.changesLimitMax}.`),
    }),
    response: changesSchema,
    statuses: { 200: 'The changes after the cursor.' },
    errorCodes: ['BLOG_CURSOR_EXPIRED'],
    async run({ web, caller, query }) {
      const page = await web.blog.changeLog.read({ ...query, audience: caller ? 'all' : 'public' })
      const changes = page.changes.map(({ type, id, action, postId }) =>
        type === 'post' ? { type, id, action } : { type, id, action, postId },
      )
      return { value: { ...page, changes } }
    },
  }),
]
