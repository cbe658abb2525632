/**
 * Records which custom fields of a post were indexed, because a content type changes without a change to its posts.
 * `../opensearch/field-queries.ts` has the same conditions as queries.
 */

import {
  isPublicField,
  type DeclaredFields,
} from '../../../buckets/posts/fields/declared-fields.ts'

export interface IndexedFields {
  readonly type: string
  readonly included: readonly string[]
  readonly omitted: readonly string[]
}

/** Such a document must match no query until it has been indexed again. */
export function includesHiddenField(
  { type, included }: IndexedFields,
  declared: DeclaredFields | undefined,
): boolean {
  return included.some((name) => !isPublicField(declared, type, name))
}

export function needsReindexing(
  fields: IndexedFields,
  declared: DeclaredFields | undefined,
): boolean {
  const isRestored = (name: string): boolean => isPublicField(declared, fields.type, name)
  return includesHiddenField(fields, declared) || fields.omitted.some(isRestored)
}
