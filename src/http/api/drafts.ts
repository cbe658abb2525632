/** Unsaved texts: what an author has typed and not saved. Only its author sees it. */

import { z } from 'zod'

import { pickEditableFields } from '../../../buckets/post-fields.ts'
import { limits } from '../../kernel/limits.ts'
import type { DraftView } from '../../store/blog/blog.ts'
import { requireFound, WebError } from '../request/problem.ts'
import type { AppContext } from '../context/app-context.ts'
import { reaches, endpoint, paging, type Caller, type Endpoint } from './endpoint.ts'
import { savedFields, typedFields } from './post-schemas.ts'
import { answers, idSchema, nextSchema, takes, timeSchema } from './schema-names.ts'

const hashes = (what: string): z.ZodExactOptional<z.ZodArray<z.ZodString>> =>
  z.array(z.string()).describe(what).exactOptional()

const sentDraft = takes(
  'UnsavedText',
  'What was typed so far. It need not be fit to be saved. Absent fields are as in the post.',
  {
    fields: typedFields,
    basedOn: hashes('Revisions that the author had before them. Absent: the post as it is now.'),
    replaces: hashes('Earlier versions that this one makes good. Absent: all that are there.'),
    id: z
      .string()
      .describe(
        '64 hexadecimal digits that you draw: you can then name this version in `replaces` though no answer came.',
      )
      .exactOptional(),
  },
)

const draftSchema: z.ZodType<DraftView> = answers(
  'Draft',
  'What one author has not saved yet of a post: several versions where it was typed in two places.',
  {
    postId: idSchema,
    author: z.string(),
    versions: z.array(
      z.object({
        id: z.string(),
        fields: z.object(savedFields),
        basedOn: z.array(z.string()),
        savedAt: timeSchema,
      }),
    ),
  },
)

const draftsSchema = answers('Drafts', 'Unsaved texts of one author, last typed first.', {
  drafts: z.array(draftSchema),
  next: nextSchema,
})

function withTypedFields(draft: DraftView): DraftView {
  const versions = draft.versions.map(({ mark: _mark, ...each }) => ({
    ...each,
    fields: pickEditableFields(each.fields),
  }))
  return { ...draft, versions }
}

const whose = {
  author: z
    .string()
    .min(1)
    .describe('Whose: an account, or a token. Absent: of this token. Of others: with scope admin.')
    .exactOptional(),
}

/** @throws WebError BLOG_FORBIDDEN */
function authorOf(caller: Caller, author: string = caller.name): string {
  if (author === caller.name || reaches(caller, 'admin')) return author
  throw new WebError('BLOG_FORBIDDEN', 'Unsaved texts of others need the scope admin.')
}

/** Ids of all versions that are there. */
async function versionsOf(
  { blog }: AppContext,
  id: string,
  author: string,
): Promise<readonly string[]> {
  const draft = await blog.drafts.read(id, author)
  return draft?.versions.map((version) => version.id) ?? []
}

const about = {
  scope: 'write',
  query: z.object(whose),
} as const

export const draftEndpoints: readonly Endpoint[] = [
  endpoint({
    id: 'listDrafts',
    at: 'GET /api/drafts',
    summary: 'Texts that an author has not saved yet.',
    details: 'Not to be confused with posts of status `draft`, which are saved.',
    scope: 'write',
    query: z.object({ ...paging(limits.apiLimitMax), ...whose }),
    answer: draftsSchema,
    statuses: { 200: 'A page of them.' },
    async run({ web, caller, query }) {
      const { author, ...at } = query
      const { drafts, next } = await web.blog.drafts.listByAuthor(authorOf(caller, author), at)
      return { value: { drafts: drafts.map(withTypedFields), next } }
    },
  }),
  endpoint({
    ...about,
    id: 'readDraft',
    at: 'GET /api/posts/{id}/draft',
    summary: 'What an author has not saved yet of a post.',
    answer: draftSchema,
    statuses: { 200: 'It.' },
    async run({ web, caller, query, id }) {
      const found = await web.blog.drafts.read(id(), authorOf(caller, query.author))
      return { value: withTypedFields(requireFound(found, 'Nothing is unsaved.')) }
    },
  }),
  endpoint({
    ...about,
    id: 'keepDraft',
    at: 'PUT /api/posts/{id}/draft',
    summary: 'Keep a text while it is typed.',
    details:
      'Readers never see it, and what arrives late never covers what is newer. The post need not exist yet: draw a ULID for it.',
    body: sentDraft,
    answer: draftSchema,
    statuses: { 200: 'All that is unsaved now.' },
    fails: ['BLOG_TOO_LARGE'],
    async run({ web, caller, query, id: idOf, body }) {
      const id = idOf()
      const author = authorOf(caller, query.author)
      const sent = await body()
      const replaces = sent.replaces ?? (await versionsOf(web, id, author))
      // Refused while the post cannot be read: the fields that were not sent would be kept as empty.
      const post = await web.blog.posts.read(id)
      const basedOn = sent.basedOn ?? post?.revision.split('.') ?? []
      const draft = await web.blog.drafts.save(id, author, { ...sent, replaces, basedOn })
      return { value: withTypedFields(draft) }
    },
  }),
  endpoint({
    ...about,
    id: 'settleDraft',
    at: 'DELETE /api/posts/{id}/draft',
    summary: 'Let go of unsaved texts: they were saved, or are not wanted.',
    query: z.object({
      ...whose,
      versions: z
        .string()
        .regex(/^[0-9a-f]{64}(?:\.[0-9a-f]{64})*$/, { error: 'versions are ids joined by a dot.' })
        .describe('Only these, joined by a dot: what was typed since stays. Absent: all.')
        .exactOptional(),
    }),
    statuses: { 204: 'They are gone.' },
    async run({ web, caller, query, id: idOf }) {
      const id = idOf()
      const author = authorOf(caller, query.author)
      const versions = query.versions?.split('.') ?? (await versionsOf(web, id, author))
      await web.blog.drafts.settle(id, author, versions)
      return new Response(null, { status: 204, headers: { 'cache-control': 'no-store' } })
    },
  }),
]
