/** Which fields a save has changed, and what those are called that two have changed differently. Pure. */

import { isSameJson } from '../canonical-json.ts'
import {
  defaultFields,
  postFieldNames,
  type PostFieldName,
  type PostFields,
} from '../post-fields.ts'
import { namesOfTags } from '../names.ts'

/** @param parents - of the first revision there are none. @returns fields that differ from all parents. */
export function changedFields(
  parents: readonly PostFields[],
  fields: PostFields,
): readonly PostFieldName[] {
  return postFieldNames.filter((name) => {
    return isNew(parents, fields, name === 'tags' ? namesOfTags : (of) => of[name])
  })
}

/** The same for the relations, which are not among these fields. */
export function hasNewRelations(parents: readonly PostFields[], fields: PostFields): boolean {
  return isNew(parents, fields, ({ relations = [] }) => relations)
}

/** The same for its kind, and what it holds in the fields of that. */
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
 * A post's kind can differ in `type`, or in one of its fields, such as `data.cookTime`. Such a conflict is stored as one of
 * the field `kind`, which older versions know, and names its part.
 */

export interface ConflictPlace {
  readonly field: PostFieldName
  readonly part?: string
}

const inData = 'data.'

export const dataPart = (name: string): string => `${inData}${name}`

/** The name that a part has in `data`; undefined: it is something else. */
export function nameInData(part: string | undefined): string | undefined {
  return part?.startsWith(inData) === true ? part.slice(inData.length) : undefined
}

/** @returns undefined for what never conflicts. */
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
