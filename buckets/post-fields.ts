/** What an author writes: shared by posts, revisions and drafts. */

import { z } from 'zod'

import { assert } from '../src/kernel/errors.ts'
import { limits } from '../src/kernel/limits.ts'
import { compareText, oneLine } from '../src/kernel/text.ts'
import { timeTextSchema } from './bucket.ts'
import { textSet } from './lattice.ts'
import { relationSet, type Relation } from './relations.ts'
import { slugKey, slugify, namesOfTags, taggedWith } from './names.ts'

/** What a post holds in a field of its kind, such as the ingredients of a recipe. */
export type DataValue = string | number | boolean | readonly string[]
/** Keyed by the field's name. Fields that the kind does not have are kept: another server may know more of it. */
export type PostData = Readonly<Record<string, DataValue>>

export const dataValueSchema: z.ZodType<DataValue> = z.union([
  z.string(),
  z.number(),
  z.boolean(),
  z.array(z.string()),
])
export const postDataSchema: z.ZodType<PostData> = z.record(z.string(), dataValueSchema)

/** Sorted by name, without what says nothing: equal data are equal texts. */
export function tidyData(data: PostData): PostData {
  const said = Object.entries(data).filter(([, value]) => value !== '' && !isEmptyList(value))
  return Object.fromEntries(said.sort(([a], [b]) => compareText(a, b)))
}

function isEmptyList(value: DataValue): boolean {
  return typeof value === 'object' && value.length === 0
}

/**
 * Fields of a post that are one plain text each. A new one is added here, in `TextFields` and in `textFields`:
 * then the store checks, keeps and merges it, and the API, the editor, the history and exports have it.
 *
 * Not here: what readers see of it, on pages and in feeds.
 *
 * A new one is optional (`?`): posts that were written without it do not have it.
 */
export interface TextFields {
  readonly summary: string
}

export type TextFieldName = keyof TextFields

interface TextField {
  /** Its name in the editor. */
  readonly label: string
  /** What stands below it there. */
  readonly hint: string
  readonly charsMax: number
}

export const textFields: Readonly<Record<TextFieldName, TextField>> = {
  summary: {
    label: 'Summary',
    hint: 'For lists, feeds and search engines. Leave it empty to use the first words.',
    charsMax: limits.summaryCharsMax,
  },
}

export const textFieldNames: readonly TextFieldName[] = Object.keys(
  textFields,
) as readonly TextFieldName[]

export function isTextField(name: string): name is TextFieldName {
  return name in textFields
}

/** Something for each of them. */
export function eachTextField<T>(make: (name: TextFieldName) => T): Record<TextFieldName, T> {
  const made = textFieldNames.map((name) => [name, make(name)])
  return Object.fromEntries(made) as Record<TextFieldName, T>
}

/** All of them as texts: one that a post does not have is empty. */
export function textsOf(fields: {
  readonly [K in TextFieldName]?: string | undefined
}): Record<TextFieldName, string> {
  return eachTextField((name) => fields[name] ?? '')
}

/**
 * Fields of a post that are a yes or no; absent: no. A new one is added here and in `flagMeanings`: then the store keeps
 * and merges it, PUT leaves it alone, and the API, the editor, the history and exports have it.
 */
export interface Flags {
  readonly commentsClosed?: boolean
  readonly pinned?: boolean
  readonly unlisted?: boolean
}

export type FlagName = keyof Flags

/** As the API describes them. */
export const flagMeanings: Readonly<Record<FlagName, string>> = {
  commentsClosed:
    'It takes no further comments. False: `comments` and `commentDays` of the settings decide.',
  pinned: 'It comes first on the home page.',
  unlisted: 'Only its link opens it: no listing, feed, sitemap, search or mail has it.',
}

export const flagNames: readonly FlagName[] = Object.keys(flagMeanings) as readonly FlagName[]

export function isFlag(name: string): name is FlagName {
  return name in flagMeanings
}

export function eachFlag<T>(make: (name: FlagName) => T): Record<FlagName, T> {
  return Object.fromEntries(flagNames.map((name) => [name, make(name)])) as Record<FlagName, T>
}

export function flagsOf(fields: Flags): Required<Flags> {
  return eachFlag((name) => fields[name] === true)
}

export type PostStatus = 'draft' | 'published' | 'deleted'
export type PostKind = 'post' | 'page'

/** A post of another site, which keeps its text; title and summary may be this site's own. */
export interface Crosspost {
  /** Name of the site where the post is at home. */
  readonly site: string
  /** Its id there. */
  readonly post: string
  /** Its title when it was taken. As long as the field `title` says the same, readers see the title at home. */
  readonly title: string
}

/** Times are ISO 8601 UTC. */
export interface PostFields extends TextFields, Flags {
  readonly title: string
  /** Markdown, LF line ends. */
  readonly body: string
  /** Tag keys (`names.ts`), sorted, unique. */
  readonly tags: readonly string[]
  /** Tags as their author wrote them, where that is not the key; sorted. Absent: none. */
  readonly tagNames?: readonly string[]
  /** The slug this post asks for; who owns it is decided in `slugs`. */
  readonly slug: string
  readonly status: PostStatus
  readonly kind: PostKind
  /** The byline. */
  readonly author: string
  /** Set at the first publication or by the author; null on a draft that has none. */
  readonly publishedAt: string | null
  /** Old addresses that redirect here: path parts without leading slash, as imported. */
  readonly aliases: readonly string[]
  /** What it says of other posts, of tags, people and pages elsewhere. Absent: nothing. */
  readonly relations?: readonly Relation[]
  /** Absent: the post is at home here. */
  readonly carries?: Crosspost
  /** When a deleted post was withdrawn: a concurrent edit does not turn it into a draft. */
  readonly withdrawn?: string
  /**
   * What feeds called it before an import brought it (`id` of Atom, `guid` of RSS): their readers know it by that name.
   * Absent: feeds make one of the post's own id.
   */
  readonly feedId?: string
  /** When it was last changed before an import brought it. Absent: somebody has changed it here. */
  readonly revisedAt?: string
  /** Name of a kind with fields of its own (`sites/content-types.ts`), such as `recipe`; absent: none. */
  readonly type?: string
  /** What it holds in these fields; absent: nothing. */
  readonly data?: PostData
}

/** Fields that nobody types: pages and imports set them. */
const untypedNames = ['carries', 'withdrawn', 'feedId', 'revisedAt'] as const
export type UntypedFields = Pick<PostFields, (typeof untypedNames)[number]>

/** What authors write. */
export type TypedFields = Omit<PostFields, keyof UntypedFields>

export function untypedOf(of: UntypedFields): UntypedFields {
  const found = untypedNames.map((name) => [name, of[name]] as const)
  return Object.fromEntries(found.filter(([, value]) => value !== undefined))
}

/** What a new post starts from, and what a field that PUT leaves out becomes again. */
export const defaultFields: PostFields = {
  title: '',
  body: '',
  summary: '',
  tags: [],
  slug: '',
  status: 'draft',
  kind: 'post',
  author: '',
  publishedAt: null,
  aliases: [],
}

/** The same with those that not every post has. */
const emptyFields: Required<TypedFields> = {
  ...defaultFields,
  ...textsOf({}),
  tagNames: [],
  relations: [],
  type: '',
  data: {},
  ...flagsOf({}),
}

/** What a post has in each field that authors write; in `tagNames` all tags as they are written. */
export function typedFieldsOf(fields: PostFields): Required<TypedFields> {
  const names = Object.keys(emptyFields) as readonly (keyof TypedFields)[]
  const found = names.map((name) => [name, fields[name] ?? emptyFields[name]])
  return { ...Object.fromEntries(found), tagNames: namesOfTags(fields) } as Required<TypedFields>
}

/** Posts from before a text field was added do not have it. */
const storedTexts = eachTextField((name) =>
  name in defaultFields ? z.string() : z.string().exactOptional(),
) as Record<TextFieldName, z.ZodString>

export const relationsSchema: z.ZodType<readonly Relation[]> = z.array(
  z.looseObject({
    type: z.string(),
    to: z.string(),
    properties: z.record(z.string(), z.union([z.string(), z.number()])).exactOptional(),
  }),
)
export const crosspostSchema: z.ZodType<Crosspost> = z.looseObject({
  site: z.string(),
  post: z.string(),
  title: z.string(),
})

/** As stored: shapes only. What a user may send is judged by the store, by `limits.ts`. */
const stored = {
  title: z.string(),
  body: z.string(),
  ...storedTexts,
  tags: z.array(z.string()),
  slug: z.string(),
  status: z.enum(['draft', 'published', 'deleted']),
  kind: z.enum(['post', 'page']),
  author: z.string(),
  publishedAt: timeTextSchema.nullable(),
  aliases: z.array(z.string()),
  tagNames: z.array(z.string()).exactOptional(),
  relations: relationsSchema.exactOptional(),
  carries: crosspostSchema.exactOptional(),
  withdrawn: timeTextSchema.exactOptional(),
  feedId: z.string().exactOptional(),
  revisedAt: timeTextSchema.exactOptional(),
  type: z.string().exactOptional(),
  data: postDataSchema.exactOptional(),
  ...eachFlag(() => z.boolean().exactOptional()),
} satisfies { readonly [Name in keyof PostFields]-?: z.ZodType }

export const postFieldsSchema: z.ZodType<PostFields> = z.looseObject(stored)

export const partialFieldsSchema = z.looseObject(stored).partial() as z.ZodType<Partial<PostFields>>

/** The fields of a post, and further ones. */
export function postFieldsWith<More>(more: {
  readonly [Name in keyof More]-?: z.ZodType<More[Name]>
}): z.ZodType<PostFields & More> {
  return z.looseObject({ ...stored, ...more }) as unknown as z.ZodType<PostFields & More>
}

export const allFieldNames = Object.keys(stored) as readonly (keyof PostFields)[]

/** Fields that conflicts and the history name otherwise, or not at all. */
const unnamed = [
  'tagNames',
  'relations',
  'carries',
  'withdrawn',
  'feedId',
  'revisedAt',
  'type',
  'data',
] as const

export type PostFieldName = Exclude<keyof PostFields, (typeof unnamed)[number]>

export const postFieldNames: readonly PostFieldName[] = allFieldNames.filter(
  (name): name is PostFieldName => !(unnamed as readonly string[]).includes(name),
)

export const postFieldNameSchema: z.ZodType<PostFieldName> = z.enum(postFieldNames)

/** The fields of what has more beside them: a post as it is shown, or as an import brings it. */
export function fieldsOf(of: PostFields): PostFields {
  const found: Partial<Record<keyof PostFields, unknown>> = {}
  for (const name of allFieldNames) if (of[name] !== undefined) found[name] = of[name]
  return found as PostFields
}

/**
 * The one form in which fields are stored: without it two servers would hash the same post apart. Body and texts: LF,
 * well-formed. Title, author: NFC, one line. Tags and aliases: sets. An empty slug becomes that of the title. What not every
 * post has is absent where it says nothing, so that a form that is sent as it was shown changes nothing.
 */
export function normaliseFields(
  input: Partial<PostFields>,
  base: PostFields = defaultFields,
): PostFields {
  const fields = { ...base, ...input }
  const { status, type = '', data = {}, relations = [] } = fields
  const title = oneLine(fields.title)
  const texts = textsOf(fields)
  const normal: PostFields = {
    ...fields,
    title,
    body: linefeeds(fields.body),
    ...eachTextField((name) => linefeeds(texts[name]).trim()),
    tagNames: [],
    ...taggedWith(fields.tags, fields.tagNames),
    slug: slugKey(fields.slug) || slugify(title),
    author: oneLine(fields.author),
    publishedAt: fields.publishedAt === null ? null : timeText(fields.publishedAt),
    aliases: textSet(fields.aliases.map(aliasKey).filter((alias) => alias !== '')),
    relations: relationSet(relations),
    // Whoever brings a withdrawn post back means it.
    ...(status === 'deleted' ? {} : { withdrawn: '' }),
    data: type === '' ? {} : tidyData(data),
  }
  const empty = allFieldNames.filter(
    (name) => !(name in defaultFields) && saysNothing(normal[name]),
  )
  return Object.fromEntries(
    Object.entries(normal).filter(([name]) => !(empty as readonly string[]).includes(name)),
  ) as unknown as PostFields
}

function saysNothing(value: unknown): boolean {
  if (typeof value === 'object' && value !== null) return Object.keys(value).length === 0
  return value === undefined || value === '' || value === false
}

/** LF line ends, no lone surrogates, no NUL. */
export function linefeeds(text: string): string {
  return wellFormed(text).replace(/\r\n?/g, '\n').replaceAll('\u0000', '\ufffd')
}

/** A path part without slashes around it. */
function aliasKey(text: string): string {
  return wellFormed(text)
    .normalize('NFC')
    .trim()
    .replace(/^\/+|\/+$/g, '')
}

function timeText(text: string): string {
  const ms = Date.parse(text)
  assert(!Number.isNaN(ms), 'times are judged before they are normalised')
  return new Date(ms).toISOString()
}

function wellFormed(text: string): string {
  return text.toWellFormed()
}

export interface Publication extends Pick<PostFields, 'status' | 'publishedAt'> {
  /** Its date is the moment of a save, by the clock of the server that took it: nobody scheduled it. */
  readonly isDatedBySave?: true
  /** Only a save of it is readable, not the post itself: whether readers may see it is unknown. */
  readonly isUnconfirmed?: true
}

/** Whether everybody may see a post: it is published, and was not scheduled for a time to come. */
export function isPublic(post: Publication, nowMs: number): boolean {
  if (post.status !== 'published' || post.isUnconfirmed === true) return false
  // Another server's clock may be ahead of ours.
  if (post.publishedAt === null || post.isDatedBySave === true) return true
  return Date.parse(post.publishedAt) <= nowMs
}

/** Whether a post may be named to those who have not got its link: in lists, feeds, searches, letters, to other sites. */
export function isListed(post: Publication & Pick<Flags, 'unlisted'>, nowMs: number): boolean {
  return post.unlisted !== true && isPublic(post, nowMs)
}
