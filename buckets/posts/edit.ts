/** Applies a save request to its base version. */

import {
  editableFieldNames,
  normaliseFields,
  normaliseText,
  type EditableFields,
  type PostFields,
} from './fields/post-fields.ts'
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
  const { input, dataKeys, resolves, retracts } = edit
  const before = withoutMetadata(base.fields)
  const after = nextFields(before, edit, savedAtMs)
  const resolved = new Set(resolves)
  const conflicts = base.conflicts.filter(({ id }) => !resolved.has(id))
  const isChanged = !isEqualFields(after, before) || conflicts.length < base.conflicts.length
  const { revisedAt: _imported, ...changedNow } = after
  const saved = input.revisedAt === undefined ? changedNow : after
  // The same new content on the same base is a retry, and must produce the same revision. A retraction without an edit
  // may be identical to an earlier one that has since been reversed, so only its nonce identifies it.
  const tagSeed = isEdited(before, after)
    ? [author, edit.base, { ...input, body: normaliseText(input.body ?? '') }, ...(dataKeys ?? [])]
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

/** The values that a request with the mode `replace` gives to the fields that it omits. */
export const resetFields: Edit['input'] = {
  title: '',
  body: '',
  summary: '',
  tags: [],
  status: 'draft',
  kind: 'post',
  type: '',
  data: {},
}

const withResets = ({ input, mode }: Edit): Edit['input'] =>
  mode === 'replace' ? { ...resetFields, ...input } : input

/** The editable fields that a request sets or resets. */
export function listEditedFields(edit: Edit): readonly (keyof EditableFields)[] {
  const input = withResets(edit)
  // Removing the type also removes the custom fields.
  return editableFieldNames.filter(
    (name) => name in input || (name === 'data' && input.type === ''),
  )
}

/** Sets the fields of `input`, and keeps all others. See `Edit.dataKeys`. */
export function applyInput(
  base: PostFields,
  input: Edit['input'],
  dataKeys: Edit['dataKeys'],
): PostFields {
  const fields = normaliseFields(input, base)
  if (dataKeys === undefined || fields.type !== base.type) return fields
  const replaced = new Set(dataKeys)
  const kept = Object.entries(base.data ?? {}).filter(([name]) => !replaced.has(name))
  return normaliseFields({ data: { ...Object.fromEntries(kept), ...input.data } }, fields)
}

function nextFields(base: PostFields, edit: Edit, nowMs: number): PostFields {
  const { slug } = base
  const fields = applyInput(base, withResets(edit), edit.dataKeys)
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
