/** Detects which fields a save changed, and identifies the field that a conflict is about. */

import { isSameJson } from '../canonical-json.ts'
import {
  conflictFieldNames,
  defaultFields,
  postFieldNames,
  type PostFieldName,
  type PostFields,
} from './fields/post-fields.ts'
import { tagDisplayNames } from '../names.ts'
import { getFieldName } from './field-parts.ts'

/** Returns the fields that differ from every parent. A first revision is compared with the defaults. */
export function changedFields(
  parents: readonly PostFields[],
  fields: PostFields,
): readonly PostFieldName[] {
  return postFieldNames.filter((name) => {
    return isNew(parents, fields, name === 'tags' ? tagDisplayNames : (source) => source[name])
  })
}

/** Whether the relations differ from every parent. `changedFields` does not cover them. */
export function hasNewRelations(parents: readonly PostFields[], fields: PostFields): boolean {
  return isNew(parents, fields, ({ relations = [] }) => relations)
}

/** Whether the content type or its custom fields differ from every parent. */
export function hasNewData(parents: readonly PostFields[], fields: PostFields): boolean {
  return isNew(parents, fields, ({ type = '', data = {} }) => ({ type, data }))
}

function isNew(
  parents: readonly PostFields[],
  fields: PostFields,
  read: (source: PostFields) => unknown,
): boolean {
  const before = parents.length === 0 ? [defaultFields] : parents
  return before.every((old) => !isSameJson(read(old), read(fields)))
}

/**
 * A conflict in `type`, `language` or a part of a field (`field-parts.ts`) is stored under the field `kind`, which
 * value schema 1 allows. `part` holds the actual name.
 */

export interface ConflictField {
  readonly field: PostFieldName
  readonly part?: string
}

/** Returns undefined for fields that never conflict. */
export function toConflictField(name: string): ConflictField | undefined {
  if (name === 'type' || name !== getFieldName(name)) return { field: 'kind', part: name }
  const field = postFieldNames.find((candidate) => candidate === name)
  if (field === undefined) return undefined
  return conflictFieldNames.includes(field) ? { field } : { field: 'kind', part: field }
}
