/** Detects which fields a save changed, and identifies the field that a conflict is about. */

import { isSameJson } from '../canonical-json.ts'
import {
  defaultFields,
  postFieldNames,
  type PostFieldName,
  type PostFields,
} from '../post-fields.ts'
import { namesOfTags } from '../names.ts'

/** Returns the fields that differ from every parent. A first revision is compared with the defaults. */
export function changedFields(
  parents: readonly PostFields[],
  fields: PostFields,
): readonly PostFieldName[] {
  return postFieldNames.filter((name) => {
    return isNew(parents, fields, name === 'tags' ? namesOfTags : (of) => of[name])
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
  read: (of: PostFields) => unknown,
): boolean {
  const before = parents.length === 0 ? [defaultFields] : parents
  return before.every((old) => !isSameJson(read(old), read(fields)))
}

/**
 * A conflict in `type` or in a custom field such as `data.cookTime` is stored under the field `kind`, which older
 * versions recognise. `part` holds the actual name.
 */

export interface ConflictPlace {
  readonly field: PostFieldName
  readonly part?: string
}

const inData = 'data.'

export const dataPart = (name: string): string => `${inData}${name}`

/** `data.cookTime` → `cookTime`. Returns undefined for other fields. */
export function nameInData(part: string | undefined): string | undefined {
  return part?.startsWith(inData) === true ? part.slice(inData.length) : undefined
}

/** Returns undefined for fields that never conflict. */
export function conflictPlace(name: string): ConflictPlace | undefined {
  if (name === 'type' || name.startsWith(inData)) return { field: 'kind', part: name }
  const field = postFieldNames.find((each) => each === name)
  return field && { field }
}

export function valueIn(fields: PostFields, name: string): unknown {
  const ofKind = nameInData(name)
  if (ofKind !== undefined) return fields.data?.[ofKind]
  return (fields as unknown as Readonly<Record<string, unknown>>)[name]
}
