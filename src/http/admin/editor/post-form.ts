/**
 * Converts between a post and the fields of the editor's form.
 *
 *     post ──toFormValues──▶ form ──(browser)──▶ readFormValues ──toPostInput──▶ store
 *
 * Invariant: submitting an unmodified form changes nothing. The store validates the fields.
 */

import {
  mapTextFields,
  normaliseText,
  type PostFields,
  type EditableFields,
  isPublic,
  type Publication,
} from '../../../../buckets/post-fields.ts'
import { parseRelation } from '../../../../buckets/relations.ts'
import type { ContentType } from '../../../../buckets/sites/content-types.ts'
import { containsTex } from '../../../kernel/tex.ts'
import { localTimeToUtc, zoneName } from '../../../kernel/time-zone.ts'
import type { PostInput } from '../../../store/blog/blog.ts'
import { parseFieldValue } from '../../../store/blog/custom-fields.ts'
import { dataName, formFieldNames, mapCheckboxes, parseTagList, toLocalMinute, type FormFieldName, type PostFormValues } from '../../../store/blog/form-values.ts'
import { WebError } from '../../request/problem.ts'
import { limits } from '../../../kernel/limits.ts'
import { trimmedParts } from '../../../kernel/text.ts'

export * from '../../../store/blog/form-values.ts'

/** The maximum length of a collaboration snapshot in a form. */
const snapshotCharsMax = 48_000

/** The form's date in ISO 8601 UTC, or null if it is empty. An invalid date is passed on for the store to reject. */
export function parseFormDate({ at, zone }: Pick<PostFormValues, 'at' | 'zone'>): string | null {
  return at === '' ? null : (localTimeToUtc(zone, at) ?? `${at}Z`)
}

export function readFormValues(form: URLSearchParams): PostFormValues {
  for (const name of formFieldNames) {
    // Values that are only somewhat too long are shown again with an error.
    const charsMax = name === 'body' ? limits.importTextCharsMax : 4 * limits.formBytesMax
    if ((form.get(name) ?? '').length > charsMax) {
      throw new WebError(
        'BLOG_BODY_TOO_LARGE',
        `The field ${name} has more than ${charsMax} characters. Go back and shorten it.`,
      )
    }
  }
  const read = formFieldNames.map((name) => [name, normaliseText(form.get(name) ?? '')] as const)
  const data = [...form].filter(([name, text]) => name.startsWith('data.') && text.trim() !== '')
  const values = {
    ...Object.fromEntries(data.map(([name, text]) => [name, normaliseText(text)])),
    ...(Object.fromEntries(read) as Record<FormFieldName, string>),
  }
  return { ...values, zone: zoneName(values.zone) ?? 'UTC' }
}

/** Reads the selected content type and its custom fields. */
function readContentType(
  values: PostFormValues,
  kinds: readonly ContentType[],
  before: Pick<PostFields, 'type' | 'data'>,
): Pick<PostInput, 'kind' | 'type' | 'data'> {
  if (values.kind === 'page' || values.kind === 'post')
    return { kind: values.kind, type: '', data: {} }
  const kind = kinds.find(({ name }) => name === values.kind)
  // The content type was removed, so the form has no inputs for it. Leave the post's data unchanged.
  if (kind === undefined) return { kind: 'post', type: values.kind }
  const { properties } = kind.schema
  const data = Object.entries(properties).flatMap(([field, schema]) => {
    const value = parseFieldValue(schema, values[dataName(kind.name, field)] ?? '', values.zone)
    return value === undefined ? [] : [[field, value] as const]
  })
  // Preserve the values of fields that were removed from the content type.
  const others = Object.entries(before.type === kind.name ? (before.data ?? {}) : {}).filter(
    ([field]) => !(field in properties),
  )
  return { kind: 'post', type: kind.name, data: Object.fromEntries([...others, ...data]) }
}

/** Fields whose value needs more than the text of one input. */
type Composed = 'status' | 'publishedAt' | 'kind' | 'type' | 'data'

/**
 * Converts form values to the fields to save. The store validates them.
 *
 * @param kinds - the blog's content types.
 * @param before - the stored post, unless it is new.
 */
export function toPostInput(
  values: PostFormValues,
  kinds: readonly ContentType[],
  before: Pick<PostFields, 'type' | 'data'> = {},
): PostInput {
  const { title, body, slug, author } = values
  const tags = parseTagList(values.tags)
  const fields: Required<Omit<EditableFields, Composed>> = {
    title,
    body,
    ...mapTextFields((name) => values[name]),
    slug,
    author,
    tags,
    // Send all names, so that respelling a tag to equal its key also takes effect.
    tagNames: tags,
    aliases: trimmedParts(values.aliases, /\n/),
    relations: trimmedParts(values.relations, /\n/).map(parseRelation),
    language: values.language,
    math: values.math === '' ? containsTex(body) : values.math !== 'no',
    commentsClosed: values.comments === 'closed',
    ...mapCheckboxes((name) => values[name] !== ''),
  }
  return { ...fields, ...readContentType(values, kinds, before), ...readChangedDate(values) }
}

/** Omits an unchanged date, so that the store can set it on first publication. */
function readChangedDate(values: PostFormValues): Pick<PostInput, 'publishedAt'> {
  if (values.at === toLocalMinute(values.exact, values.zone)) return {}
  return { publishedAt: parseFormDate(values) }
}

/** The actions of the form's submit buttons. */
export const saveActions = [
  'keep',
  'publish',
  'draft',
  'delete',
  'withdraw',
  'restore',
  'submit',
  'cancel-review',
] as const
export type SaveAction = (typeof saveActions)[number]

/** @throws WebError BLOG_BAD_PARAMETER */
export function readSaveAction(form: URLSearchParams): SaveAction {
  const requested = form.get('do') ?? 'keep'
  const action = saveActions.find((each) => each === requested)
  if (action === undefined)
    throw new WebError('BLOG_BAD_PARAMETER', `do must be one of ${saveActions.join()}.`)
  return action
}

const statuses: Readonly<
  Record<Exclude<SaveAction, 'withdraw'>, Pick<PostInput, 'status' | 'inReview'>>
> = {
  keep: {},
  publish: { status: 'published' },
  draft: { status: 'draft' },
  delete: { status: 'deleted' },
  restore: { status: 'draft' },
  submit: { inReview: true },
  'cancel-review': { inReview: false },
}

export function statusAfter(
  action: SaveAction,
  nowMs: number,
): Pick<PostInput, 'status' | 'withdrawn' | 'inReview'> {
  if (action !== 'withdraw') return statuses[action]
  return { status: 'deleted', withdrawn: new Date(nowMs).toISOString() }
}

/**
 * Reads the collaboration state that the body is based on, as `<document id>.<snapshot>`, or an empty string. An
 * oversized snapshot is dropped, leaving only the document id.
 */
export function readSnapshot(form: URLSearchParams): string {
  const [mark = '', text = ''] = /^([0-9a-f]{64}\.)[\w+/=]*$/.exec(form.get('together') ?? '') ?? []
  return mark.length > snapshotCharsMax ? text : mark
}

/** Reads the revisions that the form is based on. A new post has none. */
export function readBaseRevisions(form: URLSearchParams): readonly string[] {
  return (form.get('was') ?? '').split('.').filter((id) => id !== '')
}

/** The status shown to users. A scheduled post is a published one with a future date. */
export type DisplayStatus = 'new' | 'draft' | 'scheduled' | 'published' | 'deleted'

export function getDisplayStatus(post: Publication | undefined, nowMs: number): DisplayStatus {
  if (post === undefined) return 'new'
  if (post.status !== 'published') return post.status
  return isPublic(post, nowMs) ? 'published' : 'scheduled'
}
