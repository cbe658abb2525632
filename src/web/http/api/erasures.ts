/** `/api/erasures`: permanently removes a post, a comment or a person's data. */

import { z } from 'zod'

import { limits } from '../../../common/limits.ts'
import type { Blog, ErasureTarget } from '../../../store/blog/blog.ts'
import { describeOldValues } from '../../../store/blog/old-values.ts'
import { requireFound } from '../request/problem.ts'
import { endpoint, type Endpoint } from './endpoint.ts'
import { defineResponse, defineRequest, timeSchema, unreadSchema } from './schema-names.ts'
import { flagIncomplete, incompleteSchema } from './incomplete.ts'

const target = {
  kind: z.enum(['post', 'comment', 'person']),
  id: z
    .string()
    .min(1)
    .describe('The id of a post or comment, or a person’s email address or username.'),
  withPosts: z
    .boolean()
    .describe(
      'For a person: also erase the posts that they created, and those of an import or a token that were handed to them.',
    )
    .exactOptional(),
}

const targetSchema: z.ZodType<ErasureTarget> = defineRequest(
  'ErasureTarget',
  'The data to erase.',
  target,
)

const count = z.int().min(0)
const counts = z
  .object({
    posts: count,
    revisions: count.describe('Saved versions.'),
    drafts: count.describe('Autosaves.'),
    comments: count,
    files: count.describe('Files that are not used elsewhere.'),
    accounts: count,
    profiles: count.describe('Linked author profiles. Omitted if there are none.').exactOptional(),
    subscriptions: count
      .describe('Email subscriptions. Omitted if there are none.')
      .exactOptional(),
  })
  .describe('The number of objects of each type.')

const postTitles = z.array(z.object({ id: z.string(), title: z.string() }))

const postsKept = postTitles
  .describe(
    'Posts that were handed to the person or have their username as the byline, but are not erased, because they may be somebody else’s.',
  )
  .exactOptional()

const previewSchema = defineResponse('ErasurePreview', 'The data that an erasure would remove.', {
  ...target,
  title: z.string().describe('The post’s title, or an excerpt of the comment.'),
  counts,
  accounts: z.array(z.string()).describe('The usernames of the affected accounts.'),
  postsLeft: count.describe('The number of the person’s posts that remain, with their byline.'),
  postsToErase: postTitles
    .describe('The posts that `withPosts` erases. Omitted if there are none.')
    .exactOptional(),
  postsKept,
  isRepeated: z
    .boolean()
    .describe('True if the target was erased before. Only data that has reappeared is counted.'),
  isPartial: z
    .boolean()
    .describe('Some nodes are unreachable: there may be more than was counted.')
    .exactOptional(),
})

const record = {
  id: z.string(),
  at: timeSchema,
  by: z.string(),
  kind: target.kind,
  counts,
  isPending: z
    .boolean()
    .describe('It has not reached all nodes yet, and is completed automatically.')
    .exactOptional(),
}

const oldValues = z
  .object({
    state: z
      .enum(['removed', 'scheduled', 'no-room', 'retained'])
      .describe(
        'The embedded store has been compacted, will be within two minutes, or needs more disk space for that. Riak retains the values until it compacts its files.',
      ),
    missingMb: count.describe('With `no-room`: the disk space to free.').exactOptional(),
    message: z.string().describe('What remains, and what to do.'),
  })
  .describe('Whether the store’s files still have the values that erasures replaced.')

async function readOldValues({ erasures }: Blog) {
  const found = await erasures.oldValues()
  return { ...found, message: describeOldValues(found) }
}

const recordSchema = defineResponse(
  'Erasure',
  'The audit record of an erasure. It contains none of the erased data.',
  { ...record, postsKept, oldValues },
)

const recordsSchema = defineResponse('Erasures', 'All erasures, newest first.', {
  erasures: z.array(z.object(record)),
  oldValues,
  unread: unreadSchema,
  incomplete: incompleteSchema,
  running: z
    .array(
      z.object({
        ...record,
        commentsErased: count.describe('The number of comments erased so far.'),
        hasFailed: z.boolean().describe('The first attempt failed. It is retried automatically.'),
      }),
    )
    .describe('Erasures that are still running on this server.'),
})

const againSchema = defineResponse('ErasedAgain', 'The result of reapplying all erasures.', {
  written: count.describe('The number of objects that had reappeared and were erased again.'),
  oldValues,
})

const notFoundMessage = 'No post, comment, account or commenter email address matches this target.'

export const erasureEndpoints: readonly Endpoint[] = [
  endpoint({
    id: 'listErasures',
    at: 'GET /api/erasures',
    scope: 'admin',
    summary: 'List erasure records: time, user, type and counts, but no erased data.',
    response: recordsSchema,
    statuses: { 200: 'All erasure records.' },
    run: async ({ web }) => {
      const { erasures } = web.blog
      const unread: string[] = []
      const value = {
        erasures: await erasures.list(unread),
        running: erasures.running(),
        oldValues: await readOldValues(web.blog),
      }
      return { value: { ...value, ...(unread.length > 0 && { unread }), ...flagIncomplete(web) } }
    },
  }),
  // The target is sent in the body to keep email addresses out of logs.
  endpoint({
    id: 'previewErasure',
    at: 'POST /api/erasures/preview',
    scope: 'admin',
    summary: 'Preview an erasure without changing any data.',
    body: targetSchema,
    response: previewSchema,
    statuses: { 200: 'The counts of affected objects.' },
    errorCodes: ['BLOG_NOT_FOUND'],
    async run({ web, body }) {
      const found = await web.blog.erasures.preview(await body(limits.formBytesMax))
      return { value: requireFound(found, notFoundMessage) }
    },
  }),
  endpoint({
    id: 'erase',
    at: 'POST /api/erasures',
    scope: 'admin',
    summary: 'Permanently erase a post, a comment or a person’s data, including all revisions.',
    details:
      'There is no confirmation and no undo. Retry after an error, because the erasure may be partial. A person who is already erased returns 404. Backups and exports are not affected.',
    body: targetSchema,
    response: recordSchema,
    statuses: {
      201: 'The erasure is complete. The body is its record.',
      202: 'It is recorded, but takes more than a few seconds or waits for unreachable nodes. `GET /api/erasures` lists it with `isPending` until it is complete.',
    },
    errorCodes: ['BLOG_NOT_FOUND'],
    async run({ web, caller, body }) {
      const started = await web.blog.erasures.begin(await body(limits.formBytesMax), caller.name)
      const { record, isDone, ...kept } = requireFound(started, notFoundMessage)
      const value = { ...record, ...kept, oldValues: await readOldValues(web.blog) }
      return { value, status: isDone ? 201 : 202 }
    },
  }),
  endpoint({
    id: 'eraseAgain',
    at: 'POST /api/erasures/again',
    scope: 'admin',
    summary: 'Reapply all erasures to data restored by a returning node or a backup.',
    response: againSchema,
    statuses: { 200: 'The number of objects erased again.' },
    async run({ web }) {
      const written = await web.blog.erasures.reapply()
      return { value: { written, oldValues: await readOldValues(web.blog) } }
    },
  }),
]
