/** Applies a save request to its base version. */

import { restoreHiddenData } from './fields/declared-fields.ts'
import { mapOptionalFields } from './fields/optional-fields.ts'
import { normaliseText, normaliseFields } from './fields/post-fields.ts'
import { pickSystemFields, type PostFields, type EditableFields } from './fields/post-fields.ts'
import { isEdited, isRetracted, isTaggedBy, tagRetractions } from './retractions.ts'
import { hashRequest } from './retries.ts'
import { withoutMetadata, type Edit, type Revision } from './schema.ts'

export type RevisionContent = Pick<Revision, 'fields' | 'conflicts'>

/**
 * Computes the content of a save's revision. In the result, `isChanged` is true if anything other than retraction tags
 * differs from the base, and `request` is the identity to store with the revision.
 *
 * @param repeatsUnpublish - whether editing an unpublished post counts as unpublishing it again. A concurrent Publish
 *   then cannot make an edit public that its user has not seen.
 */
export function applyEdit(
  base: RevisionContent,
  edit: Edit,
  { author, savedAtMs, request = '' }: Pick<Revision, 'author' | 'savedAtMs' | 'request'>,
  repeatsUnpublish = true,
): RevisionContent & { readonly isChanged: boolean; readonly request: string } {
  const { input, mode, resolves, retracts } = edit
  const before = withoutMetadata(base.fields)
  const after = nextFields(before, withHiddenData(before, edit), mode, savedAtMs)
  const resolved = new Set(resolves)
  const conflicts = base.conflicts.filter(({ id }) => !resolved.has(id))
  const isChanged = !isEqualFields(after, before) || conflicts.length < base.conflicts.length
  const { revisedAt: _imported, ...changedNow } = after
  const saved = input.revisedAt === undefined ? changedNow : after
  // The same new content on the same base is a retry, and must produce the same revision. A retraction without an edit
  // may be identical to an earlier one that has since been reversed, so only its nonce identifies it.
  const tagSeed = isEdited(before, after)
    ? [author, edit.base, { ...input, body: normaliseText(input.body ?? '') }]
    : edit.nonce
  const { isUnconfirmed } = base.fields
  const wasUnpublished = base.fields.wasUnpublished ?? isRetracted(base.fields, 'unpublished')
  const inherited = {
    ...(isUnconfirmed && { isUnconfirmed }),
    ...(wasUnpublished && { wasUnpublished }),
  }
  const unpublishesAgain =
    repeatsUnpublish && isRetracted(base.fields, 'unpublished') && isEdited(before, after)
  const stated = unpublishesAgain ? [...retracts, 'unpublished'] : retracts
  const fields = tagRetractions(base.fields, saved, stated, tagSeed)
  // A first publication is more than a retraction, even if it is unlisted or web only. Each attempt would set a date.
  const setsDate = (input.publishedAt ?? before.publishedAt) === null && after.publishedAt !== null
  const isAlwaysNew =
    !edit.hasIdempotencyKey && !setsDate && !isEdited(before, after) && isTaggedBy(fields, tagSeed)
  return {
    fields: { ...fields, ...inherited },
    conflicts,
    isChanged,
    request: isAlwaysNew ? hashRequest({ tagSeed }) : request,
  }
}

/** What happens to an editable field that a PUT omits. System fields are always kept. */
const whenAbsent: Readonly<Record<keyof EditableFields, 'kept' | 'reset'>> = {
  title: 'reset',
  body: 'reset',
  summary: 'reset',
  tags: 'reset',
  status: 'reset',
  kind: 'reset',
  type: 'reset',
  data: 'reset',
  slug: 'kept',
  aliases: 'kept',
  relations: 'kept',
  author: 'kept',
  publishedAt: 'kept',
  tagNames: 'kept',
  // A client that is unaware of a field must not clear it, reopen comments or list an unlisted post.
  ...mapOptionalFields(() => 'kept'),
}

/** The editable fields that a request sets or resets. */
export function listEditedFields({ input, mode }: Edit): readonly (keyof EditableFields)[] {
  const isSet = (name: keyof EditableFields): boolean =>
    name in input || (mode === 'replace' && whenAbsent[name] === 'reset')
  const names = Object.keys(whenAbsent) as (keyof EditableFields)[]
  // Removing the type also removes the custom fields.
  return names.filter((name) => isSet(name) || (name === 'data' && input.type === ''))
}

function withHiddenData(base: PostFields, edit: Edit): Edit['input'] {
  const { input, mode, keepsUndeclared } = edit
  const type = input.type ?? (mode === 'change' ? base.type : undefined)
  if (keepsUndeclared === undefined || type !== base.type) return input
  if (!listEditedFields(edit).includes('data')) return input
  // defence: undeclared-values-survive
  return { ...input, data: restoreHiddenData(base, input.data, keepsUndeclared) }
}

function nextFields(
  base: PostFields,
  input: Partial<PostFields>,
  mode: Edit['mode'],
  nowMs: number,
): PostFields {
  const { slug } = base
  const isPreserved = ([name]: [string, unknown]): boolean =>
    whenAbsent[name as keyof EditableFields] === 'kept'
  const preserved = {
    ...Object.fromEntries(Object.entries(base).filter(isPreserved)),
    ...pickSystemFields(base),
  }
  const fields =
    mode === 'change' ? normaliseFields(input, base) : normaliseFields({ ...preserved, ...input })
  const dated = withPublication({ ...fields, slug: fields.slug === '' ? slug : fields.slug }, nowMs)
  // Deleting a crosspost is final, because no content is lost.
  const isWithdrawn = dated.carries !== undefined && dated.status === 'deleted'
  return isWithdrawn ? { withdrawn: new Date(nowMs).toISOString(), ...dated } : dated
}

/** Sets the publication date of a published post that has none. */
export function withPublication(fields: PostFields, nowMs: number): PostFields {
  if (fields.status !== 'published' || fields.publishedAt !== null) return fields
  return { ...fields, publishedAt: new Date(nowMs).toISOString() }
}

function isEqualFields(a: PostFields, b: PostFields): boolean {
  const names = new Set([...Object.keys(a), ...Object.keys(b)]) as Set<keyof PostFields>
  return [...names].every((name) => {
    // Empty lists are omitted from stored fields.
    const one = a[name] ?? []
    const other = b[name] ?? []
    if (typeof one !== 'object') return one === other
    return JSON.stringify(one) === JSON.stringify(other)
  })
}
