/**
 * Converts a post to and from Markdown with Hugo and Jekyll front matter. Media links point to the exported files.
 *
 *     ---
 *     title: …                  date, lastmod, slug, draft, type, data, author or authors, tags, summary, aliases, relations
 *     ringpost:                 id and revision of the post
 *       workingCopy: …                 the version of a draft's working copy, if the file has its text
 *       conflicts: [{field, hidden}]   conflicting texts that readers do not see
 *       home: {site, post}             the text is that of a post of another site
 *     ---
 *
 * The file is meant for reading and editing. An import restores the post's records, then applies only the fields that
 * were edited in the file (`changedFields`).
 */

import { parseDocument, stringify } from 'yaml'
import { z } from 'zod'

import {
  mapOptionalFields,
  type OptionalFields,
} from '../../../buckets/posts/fields/optional-fields.ts'
import { editByline, listBylineNames } from '../../../buckets/bylines.ts'
import { unquoteByline } from '../../../buckets/names.ts'
import { canonicalJson } from '../../../buckets/canonical-json.ts'
import { mediaUrlStartPattern } from '../../../buckets/media/urls.ts'
import {
  postDataSchema,
  type PostFields,
  pickEditableFields,
  type DataValue,
  type PostData,
  type EditableFields,
} from '../../../buckets/posts/fields/post-fields.ts'
import {
  parseRelation,
  formatRelation,
  relationSet,
} from '../../../buckets/posts/fields/relations.ts'
import { parseTime } from '../../common/validation/input-issues.ts'
import type { PostView } from '../../store/blog/blog.ts'

export type ExportedPost = PostFields & {
  readonly id: string
  readonly revision: string
  readonly updatedAt?: string
  readonly conflicts?: PostView['conflicts']
  /** The version of the working copy that a draft's fields come from. */
  readonly workingCopy?: string
}

/** The relative path from `posts/<name>/index.md` to the media folder. */
const mediaPrefix = '../../media/'
const linkToMedia = mediaUrlStartPattern('/')
const linkFromFile = mediaUrlStartPattern('\\.\\./\\.\\./')

/** The patterns match a URL only after a delimiter. */
const relink = (url: string, from: RegExp, to: string): string =>
  ` ${url}`.replace(from, to).slice(1)

export function formatPostFile(post: ExportedPost): string {
  const { title, body, slug, status, kind, type, publishedAt, ...rest } = pickEditableFields(post)
  const { data, author, tags: _keys, tagNames: tags, aliases, relations, ...others } = rest
  const conflicts = (post.conflicts ?? []).map(({ field, hidden }) => ({ field, hidden }))
  const frontMatter = {
    title,
    ...(publishedAt === null ? {} : { date: publishedAt }),
    ...(post.updatedAt === undefined ? {} : { lastmod: post.updatedAt }),
    slug,
    ...(status === 'published' ? {} : { draft: true }),
    ...(kind === 'page' ? { type: 'page' } : type === '' ? {} : { type }),
    ...(Object.keys(data).length === 0 ? {} : { data }),
    ...(unquoteByline(author) === author
      ? author && { author }
      : { authors: listBylineNames(author) }),
    ...(tags.length === 0 ? {} : { tags }),
    ...Object.fromEntries(Object.entries(others).filter(([, value]) => Boolean(value))),
    ...(others.socialImage && {
      socialImage: relink(others.socialImage, linkToMedia, mediaPrefix),
    }),
    ...(aliases.length === 0 ? {} : { aliases: aliases.map((alias) => `/${alias}`) }),
    ...(relations.length === 0 ? {} : { relations: relations.map(formatRelation) }),
    ringpost: {
      id: post.id,
      revision: post.revision,
      ...(post.workingCopy === undefined ? {} : { workingCopy: post.workingCopy }),
      ...(post.carries === undefined
        ? {}
        : { home: { site: post.carries.site, post: post.carries.post } }),
      ...(conflicts.length === 0 ? {} : { conflicts }),
    },
  }
  const yaml = stringify(frontMatter, { lineWidth: 0, aliasDuplicateObjects: false })
  return `---\n${yaml}---\n\n${body.replace(linkToMedia, mediaPrefix)}`
}

export interface ParsedPostFile {
  readonly id: string
  /** Head revision ids, joined by `.`. */
  readonly revision: string
  readonly workingCopy?: string | undefined
  readonly fields: Required<Omit<EditableFields, 'tagNames'>>
}

const stringList = z.union([z.array(z.string()), z.string().transform((text) => [text])])
const frontMatterSchema = z.looseObject({
  title: z.string().optional(),
  date: z
    .string()
    .refine((text) => parseTime(text) !== undefined, 'must be a date such as 2026-11-23 10:00')
    .nullable()
    .optional(),
  slug: z.string().optional(),
  draft: z.enum(['true', 'false']).optional(),
  type: z.string().optional(),
  data: postDataSchema.optional(),
  author: z.string().optional(),
  authors: stringList.optional(),
  tags: stringList.optional(),
  summary: z.string().optional(),
  aliases: stringList.optional(),
  relations: stringList.optional(),
  ...mapOptionalFields(({ kind }) =>
    (kind === 'flag' ? z.enum(['true', 'false']) : z.string()).optional(),
  ),
  ringpost: z.looseObject({
    id: z.string(),
    revision: z.string(),
    workingCopy: z.string().optional(),
  }),
})

/** @returns an error message if the file is invalid. */
export function parsePostFile(text: string): ParsedPostFile | string {
  const match = /^---[ \t]*\n([\s\S]*?)\n---[ \t]*(?:\n|$)/.exec(text.replace(/\r\n?/g, '\n'))
  if (match === null) return 'its front matter is not closed'
  // Parse all values as strings, so that a title such as `1.10` is preserved.
  const document = parseDocument(match[1] ?? '', { schema: 'failsafe' })
  const [error] = document.errors
  if (error !== undefined)
    return `its front matter is invalid: ${error.message.split('\n')[0] ?? ''}`
  // Anchors are usually typing mistakes, and can make a small file expand without bound.
  if (/^[^#\n]*:[ \t]+[&*]\w/m.test(match[1] ?? '')) return 'its front matter has anchors'
  const parsed = frontMatterSchema.safeParse(document.toJS())
  if (!parsed.success) {
    const [issue] = parsed.error.issues
    return `its front matter: ${issue?.path.join('.') ?? ''}: ${issue?.message ?? ''}`
  }
  const {
    ringpost,
    title = '',
    date = null,
    slug = '',
    draft,
    type = '',
    ...frontMatter
  } = parsed.data
  const body = text.replace(/\r\n?/g, '\n').slice(match[0].length).replace(/^\n/, '')
  const { authors, socialImage = '' } = frontMatter
  const author = authors === undefined ? (frontMatter.author ?? '') : editByline('', authors)
  if (author === undefined) return 'its front matter: authors: too long, or not a list of names'
  const fields: ParsedPostFile['fields'] = {
    title,
    publishedAt: date,
    slug,
    status: draft === 'true' ? 'draft' : 'published',
    kind: type === 'page' ? 'page' : 'post',
    type: type === 'page' || type === 'post' ? '' : type,
    data: frontMatter.data ?? {},
    author,
    tags: frontMatter.tags ?? [],
    summary: frontMatter.summary ?? '',
    aliases: (frontMatter.aliases ?? []).map((alias) => alias.replace(/^\/+/, '')),
    relations: relationSet((frontMatter.relations ?? []).map(parseRelation)),
    ...(mapOptionalFields((field, name) =>
      field.kind === 'flag' ? frontMatter[name] === 'true' : (frontMatter[name] ?? field.default),
    ) as Required<OptionalFields>),
    socialImage: relink(socialImage, linkFromFile, '/media/'),
    body: body.replace(linkFromFile, '/media/'),
  }
  return { id: ringpost.id, revision: ringpost.revision, workingCopy: ringpost.workingCopy, fields }
}

/**
 * The fields that somebody has changed in a file.
 * @param base - the post as exported.
 */
export function changedFields(read: ParsedPostFile, base: ExportedPost): Partial<PostFields> {
  const written = parsePostFile(formatPostFile(base))
  if (typeof written === 'string') return {}
  const names = Object.keys(read.fields) as readonly (keyof ParsedPostFile['fields'])[]
  const changed = names.filter(
    (name) => canonicalJson(read.fields[name]) !== canonicalJson(written.fields[name]),
  )
  const fields: Partial<PostFields> = {
    ...Object.fromEntries(changed.map((name) => [name, read.fields[name]])),
    ...(changed.includes('data') ? { data: restoreTypes(read.fields.data, base.data) } : {}),
  }
  // Include the tags as written, or the store would keep their old spelling.
  return changed.includes('tags') ? { ...fields, tagNames: read.fields.tags } : fields
}

/** Front matter is parsed as strings. This restores the numbers and booleans of the original data. */
function restoreTypes(read: PostData = {}, before: PostData = {}): PostData {
  const typed = Object.entries(read).map(([name, value]): [string, DataValue] => {
    const old = before[name]
    if (typeof old === 'number' && Number.isFinite(Number(value))) return [name, Number(value)]
    return [name, typeof old === 'boolean' ? value === 'true' : value]
  })
  return Object.fromEntries(typed)
}
