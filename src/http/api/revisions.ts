/** Revisions and open conflicts of a post. */

import { z } from 'zod'

import {
  dataValueSchema,
  postFieldNameSchema,
  pickEditableFields,
} from '../../../buckets/post-fields.ts'
import { limits } from '../../kernel/limits.ts'
import { requireFound } from '../request/problem.ts'
import { endpoint, paging, type Endpoint } from './endpoint.ts'
import { conflictPart, conflictSchema, savedFields } from './post-schemas.ts'
import { answers, idSchema, nextSchema, timeSchema } from './schema-names.ts'

const by = z
  .string()
  .describe(
    'Who saved it: an account or a token; `merge`: a server, of saves side by side; empty: it cannot be read now.',
  )

const summary = answers('RevisionEntry', 'One save.', {
  id: z.string(),
  parents: z.array(z.string()).describe('The revisions it was made on.'),
  by,
  savedAt: timeSchema,
  with: z.array(z.string()).describe('Other accounts that typed in it.').exactOptional(),
  title: z.string(),
  slug: z.string(),
  changed: z.array(postFieldNameSchema).describe('Fields that are as in none of its parents.'),
  hasNewData: z.literal(true).describe('Its `type` or `data` are others.').exactOptional(),
  isRelated: z.literal(true).describe('Its relations are others.').exactOptional(),
  opened: z.int().min(0).describe('Conflicts that it met.'),
  settled: z.int().min(0).describe('Conflicts that it ended.'),
})

const revisionsSchema = answers('Revisions', 'Saves of a post, newest first.', {
  revisions: z.array(summary),
  next: nextSchema,
})

const revisionSchema = answers(
  'Revision',
  'A post as it was saved then. To restore it, save these fields.',
  {
    id: z.string(),
    postId: idSchema,
    parents: z.array(z.string()),
    by,
    savedAt: timeSchema,
    ...savedFields,
    conflicts: z.array(conflictSchema),
  },
)

const side = answers('ConflictSide', 'One of the texts that a conflict is about.', {
  revision: z.string(),
  by,
  savedAt: z.string(),
  text: z.string().describe('Of the body the lines in question, else the whole field.'),
  value: dataValueSchema.describe('Of a field of `data`: what it holds.').exactOptional(),
  isUnreadable: z.boolean().describe('It is there, and cannot be read just now.'),
})

const conflictsSchema = answers('Conflicts', 'Open conflicts with their texts.', {
  conflicts: z.array(
    z.object({
      id: z.string().describe('What `resolves` takes.'),
      field: postFieldNameSchema,
      part: conflictPart,
      base: side.nullable(),
      hidden: side,
      shown: side,
      at: z
        .tuple([z.int().min(0), z.int().min(0)])
        .describe('Lines of the body, from and up to, where the shown text stands now.')
        .exactOptional(),
    }),
  ),
})

export const revisionEndpoints: readonly Endpoint[] = [
  endpoint({
    id: 'listRevisions',
    at: 'GET /api/posts/{id}/revisions',
    summary: 'Every save of a post.',
    scope: 'read',
    query: z.object(paging(limits.apiLimitMax)),
    answer: revisionsSchema,
    statuses: { 200: 'A page of them.' },
    run: async ({ web, query, id }) => ({
      value: requireFound(await web.blog.posts.revisions(id(), query)),
    }),
  }),
  endpoint({
    id: 'readRevision',
    at: 'GET /api/posts/{id}/revisions/{revision}',
    summary: 'One save, whole.',
    scope: 'read',
    answer: revisionSchema,
    statuses: { 200: 'The post as it was.' },
    async run({ web, id, param }) {
      const postId = id()
      const revision = requireFound(/^[0-9A-Za-z_-]{1,128}$/.exec(param('revision'))?.[0])
      const { fields, ...saved } = requireFound(await web.blog.posts.revisionAt(postId, revision))
      return { value: { postId, ...pickEditableFields(fields), ...saved } }
    },
  }),
  endpoint({
    id: 'listConflicts',
    at: 'GET /api/posts/{id}/conflicts',
    summary: 'What two saves changed apart, with both texts.',
    details:
      'To settle one, save the text that should stand with its id in `resolves` (`PATCH /api/posts/{id}`); the shown text stands where no other is sent.',
    scope: 'read',
    answer: conflictsSchema,
    statuses: { 200: 'All that are open; none is an empty list.' },
    run: async ({ web, id }) => ({
      value: { conflicts: requireFound(await web.blog.posts.conflicts(id())) },
    }),
  }),
]
