/**
 * Schemas of posts in requests and answers. They check types only; sizes and syntax are checked by the store. Read-only
 * and unknown fields are ignored, so that a post can be sent back as it was read.
 */

import { z } from 'zod'

import {
  postDataSchema,
  mapFlags,
  mapTextFields,
  flagDescriptions,
  postFieldNameSchema,
  textFields,
  pickEditableFields,
} from '../../../buckets/post-fields.ts'
import type { EditableFields } from '../../../buckets/post-fields.ts'
import type { OpenConflict, PostFields } from '../../../buckets/posts/schema.ts'
import type { Relation } from '../../../buckets/relations.ts'
import { tagDisplayNames, type Tagged } from '../../../buckets/names.ts'
import { limits } from '../../kernel/limits.ts'
import type { PostInput, PostView, PostEntry } from '../../store/blog/blog.ts'
import type { AppContext } from '../context/app-context.ts'
import { answers, idSchema, nextSchema, optional, takes, timeSchema } from './schema-names.ts'

const status = z.enum(['draft', 'published', 'deleted'])
const kind = z.enum(['post', 'page'])

/** The bound is for the documentation: the store checks it. */
const text = (charsMax: number): z.ZodString => z.string().meta({ maxLength: charsMax })

const relation: z.ZodType<Relation> = z.object({
  type: text(limits.relationTypeCharsMax).describe(
    '`cites`, `part-of`, `translation-of`, `answers`, or an own word.',
  ),
  to: text(limits.urlCharsMax).describe(
    '`post:ADDRESS` or `post:ID`, `tag:KEY`, `person:NAME`, `media:NAME`, or an address on the web.',
  ),
  properties: z
    .record(z.string(), z.union([z.string(), z.number()]))
    .describe('`place` in a series, `language` of a translation, `note`, or own ones.')
    .exactOptional(),
})

const relations = z
  .array(relation)
  .meta({ maxItems: limits.relationsMax })
  .describe('What the post says of others. Its links need not be named.')
/** What a post has whose kind has fields of its own. */
const ofKind = {
  type: text(limits.tagCharsMax).describe(
    'Name of a kind of `/api/settings` that has fields of its own, such as `recipe`; empty: none.',
  ),
  data: postDataSchema.describe('What it holds in these fields. It is sent as a whole.'),
}

const flags = mapFlags((name) => z.boolean().describe(flagDescriptions[name]))

const resolves = z
  .array(z.string())
  .describe('Ids of open conflicts that this save settles.')
  .exactOptional()

/** Fields that a program may send. */
const writable = {
  title: text(limits.titleCharsMax),
  body: z.string().describe(`Markdown, at most ${limits.postBodyBytesMax} bytes.`),
  ...mapTextFields((name) => text(textFields[name].charsMax)),
  tags: z
    .array(text(limits.tagCharsMax))
    .meta({ maxItems: limits.tagsMax })
    .describe('As people write them (`CI/CD`), or keys (`ci/cd`).'),
  tagNames: z
    .array(text(limits.tagCharsMax))
    .meta({ maxItems: limits.tagsMax })
    .describe('How tags that are sent as keys are written. Absent: as before.'),
  slug: text(limits.slugCharsMax).describe(
    'The last part of its address. A taken one gets a number; older ones lead to it.',
  ),
  status: status.describe('`published` with a time in the future is hidden until then.'),
  kind,
  publishedAt: z.iso
    .datetime({ offset: true, error: 'an ISO 8601 time with a zone, or null' })
    .nullable()
    .describe('With any zone. Absent: when it is first published.'),
  relations,
  ...ofKind,
  ...flags,
} satisfies { readonly [Name in Exclude<keyof EditableFields, 'author' | 'aliases'>]: z.ZodType }

const { title, body, ...others } = writable
const further = optional(others)

export type SentPost = Omit<PostInput, 'author' | 'aliases'>
export type SentSave = SentPost & { readonly resolves?: readonly string[] }

export const newPostSchema: z.ZodType<SentPost> = takes('NewPost', 'A post to be.', {
  title,
  ...optional({ body }),
  ...further,
})

export const wholePostSchema: z.ZodType<SentSave> = takes(
  'WholePost',
  'All of a post: what is absent gets its default again, but for `slug`, `publishedAt`, `relations` and every yes or no.',
  { title, body, ...further, resolves },
)

const changes = { ...optional({ title, body }), ...further }

export const postChangeSchema: z.ZodType<SentSave> = takes(
  'PostChange',
  'What is to be another; the rest stays.',
  { ...changes, resolves },
)

/** Fields of an unsaved text. */
export const typedFields: z.ZodType<SentPost> = z.object(changes)

/** A post without its text. */
export interface EntryShape extends Required<Omit<PostEntry, 'carries' | 'publishedAt'>> {
  readonly status: PostFields['status']
  readonly publishedAt: string | null
}

export interface PostShape extends EntryShape, Omit<Required<EditableFields>, 'aliases'> {
  readonly html: string
  readonly conflicts: readonly OpenConflict[]
}

const lines = z.tuple([z.int().min(0), z.int().min(0)])

/** What a conflict of the field `kind` is about. */
export const conflictPart: z.ZodExactOptional<z.ZodString> = z
  .string()
  .describe('Where `field` is `kind`: `type`, or a field of its kind, such as `data.cookTime`.')
  .exactOptional()

/** Without the texts, which `/api/posts/{id}/conflicts` has. */
export const conflictSchema: z.ZodType<OpenConflict> = answers(
  'Conflict',
  'Two saves changed the same: the later one is shown, and nothing is lost.',
  {
    id: z.string(),
    field: postFieldNameSchema,
    part: conflictPart,
    base: z.string().nullable().describe('The revision before both; null: there is none.'),
    hidden: z.string().describe('The revision whose text is not shown.'),
    shown: z.string(),
    range: z
      .object({ base: lines, hidden: lines, shown: lines })
      .describe('Of the body: lines from, and up to, of each.')
      .exactOptional(),
  },
)

const tagsAnswered = {
  tags: z.array(z.string()).describe('Keys, as they stand in addresses.'),
  tagNames: z
    .array(z.string())
    .describe('The same tags as their author wrote them, in that order.'),
}

export const savedFields: {
  readonly [K in keyof EditableFields]-?: z.ZodType<
    NonNullable<EditableFields[K]> | Extract<EditableFields[K], null>
  >
} = {
  title: z.string(),
  body: z.string(),
  ...mapTextFields(() => z.string()),
  ...tagsAnswered,
  slug: z.string(),
  status,
  kind,
  author: z.string(),
  publishedAt: timeSchema.nullable(),
  aliases: z.array(z.string()).describe('Old addresses that lead to it.'),
  relations,
  ...ofKind,
  ...flags,
}

/** A post without its text. */
export const entryFields: { readonly [K in keyof EntryShape]: z.ZodType<EntryShape[K]> } = {
  id: idSchema,
  slug: z.string(),
  title: z.string(),
  summary: z.string(),
  ...tagsAnswered,
  status,
  kind,
  author: z.string().describe('The byline.'),
  publishedAt: timeSchema.nullable(),
  updatedAt: timeSchema,
  revision: z
    .string()
    .describe('What was saved last. In quotes it is the `ETag`, and what `If-Match` takes.'),
}

const { aliases: _aliases, ...postFields } = savedFields

export const postSchema: z.ZodType<PostShape> = answers(
  'Post',
  'A post as it is now, with all that was saved side by side merged.',
  {
    ...postFields,
    ...entryFields,
    body: z.string().describe('Markdown.'),
    html: z.string().describe('The same, made safe to be shown.'),
    conflicts: z.array(conflictSchema).describe('Open ones.'),
  },
)

export const entrySchema: z.ZodType<EntryShape> = answers(
  'PostEntry',
  'A post without its text.',
  entryFields,
)

export interface PostsShape {
  readonly posts: readonly (PostShape | EntryShape)[]
  readonly next: string | null
  readonly unread?: readonly string[]
}

/** The whole post first: zod takes the first schema that fits. */
export const someOfPosts: z.ZodType<readonly (PostShape | EntryShape)[]> = z.array(
  z.union([postSchema, entrySchema]),
)

export const unreadSchema: z.ZodExactOptional<z.ZodArray<z.ZodString>> = z
  .array(z.string())
  .describe('Ids of posts that could not be read just now.')
  .exactOptional()

export const postsSchema: z.ZodType<PostsShape> = answers('Posts', 'A page of posts.', {
  posts: someOfPosts,
  next: nextSchema,
  unread: unreadSchema,
})

export async function postShape(web: AppContext, post: PostView): Promise<PostShape> {
  const { html } = await web.rendered.render(post)
  const { aliases: _aliases, ...fields } = pickEditableFields(post)
  return { ...fields, ...entryShape(post), html, conflicts: post.conflicts }
}

/** An entry of a listing. Without a status it is published. */
type Listed = Omit<EntryShape, 'status' | 'tagNames'> &
  Tagged & { readonly status?: PostFields['status'] }

export function entryShape(post: Listed): EntryShape {
  return {
    id: post.id,
    slug: post.slug,
    title: post.title,
    summary: post.summary,
    tags: post.tags,
    tagNames: tagDisplayNames(post),
    status: post.status ?? 'published',
    kind: post.kind,
    author: post.author,
    publishedAt: post.publishedAt,
    updatedAt: post.updatedAt,
    revision: post.revision,
  }
}
