/** `/api/erasures`: removes a post, a comment or the data of a person for good. */

import { z } from 'zod'

import { limits } from '../../kernel/limits.ts'
import type { ErasureTarget } from '../../store/blog/blog.ts'
import { requireFound } from '../request/problem.ts'
import { endpoint, type Endpoint } from './endpoint.ts'
import { answers, takes, timeSchema } from './schema-names.ts'

const target = {
  kind: z.enum(['post', 'comment', 'person']),
  id: z
    .string()
    .min(1)
    .describe('Of a post or comment its id; of a person the mail address, or name of the account.'),
  withPosts: z
    .boolean()
    .describe('Of a person: also the posts that they began, or that carry their name.')
    .exactOptional(),
}

const targetSchema: z.ZodType<ErasureTarget> = takes(
  'ErasureTarget',
  'What is to be erased.',
  target,
)

const count = z.int().min(0)
const counts = z
  .object({
    posts: count,
    revisions: count.describe('Saved versions.'),
    drafts: count.describe('Unsaved texts.'),
    comments: count,
    files: count.describe('Files that nothing else shows.'),
    accounts: count,
    subscriptions: count.describe('To new posts by mail. Absent: none.').exactOptional(),
  })
  .describe('How many of each.')

const previewSchema = answers('ErasurePreview', 'What an erasure would remove.', {
  ...target,
  title: z.string().describe('Of the post; of a comment its beginning.'),
  counts,
  accounts: z.array(z.string()).describe('Names of the accounts.'),
  postsLeft: count.describe('Posts of the person that stay, and keep their name.'),
  isRepeated: z
    .boolean()
    .describe('It was erased before: only what has come back since is counted.'),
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

const recordSchema = answers(
  'Erasure',
  'What is written down of an erasure: nothing of what was erased.',
  record,
)

const recordsSchema = answers('Erasures', 'All erasures, newest first.', {
  erasures: z.array(z.object(record)),
  running: z
    .array(
      z.object({
        ...record,
        commentsErased: count.describe('How many of its comments are gone.'),
        hasFailed: z.boolean().describe('The first attempt failed. It is retried automatically.'),
      }),
    )
    .describe('Those that this server has not ended yet.'),
})

const againSchema = answers('ErasedAgain', 'How much had come back.', {
  written: count.describe('Objects that had come back, and are gone again.'),
})

const nothing = 'No such post or comment, no such account, and no comment with this mail address.'

export const erasureEndpoints: readonly Endpoint[] = [
  endpoint({
    id: 'listErasures',
    at: 'GET /api/erasures',
    scope: 'admin',
    summary: 'When, by whom, what kind and how much; never what.',
    answer: recordsSchema,
    statuses: { 200: 'All of them.' },
    run: async ({ web }) => {
      const { erasures } = web.blog
      return { value: { erasures: await erasures.list(), running: erasures.running() } }
    },
  }),
  // The mail address of a person is in the body, so that it gets into no log.
  endpoint({
    id: 'previewErasure',
    at: 'POST /api/erasures/preview',
    scope: 'admin',
    summary: 'See what an erasure would remove. Changes nothing.',
    body: targetSchema,
    answer: previewSchema,
    statuses: { 200: 'How much it is.' },
    fails: ['BLOG_NOT_FOUND'],
    async run({ web, body }) {
      const found = await web.blog.erasures.preview(await body(limits.formBytesMax))
      return { value: requireFound(found, nothing) }
    },
  }),
  endpoint({
    id: 'erase',
    at: 'POST /api/erasures',
    scope: 'admin',
    summary: 'Remove a post, a comment or the data of a person for good, with every revision.',
    details:
      'It cannot be undone, and nothing is asked. After an error send it again: some may be gone. A person who is gone is 404. Backups and exports still have it.',
    body: targetSchema,
    answer: recordSchema,
    statuses: {
      201: 'It is gone. This is what is written down of it.',
      202: 'It is recorded, but takes more than a few seconds or waits for unreachable nodes. `GET /api/erasures` lists it with `isPending` until it is complete.',
    },
    fails: ['BLOG_NOT_FOUND'],
    async run({ web, caller, body }) {
      const begun = await web.blog.erasures.begin(await body(limits.formBytesMax), caller.name)
      const { record, isDone } = requireFound(begun, nothing)
      return { value: record, status: isDone ? 201 : 202 }
    },
  }),
  endpoint({
    id: 'eraseAgain',
    at: 'POST /api/erasures/again',
    scope: 'admin',
    summary: 'Remove again what a node or a backup has brought back.',
    answer: againSchema,
    statuses: { 200: 'How much it was.' },
    run: async ({ web }) => ({ value: { written: await web.blog.erasures.reapply() } }),
  }),
]
