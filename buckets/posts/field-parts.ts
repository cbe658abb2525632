/**
 * Splits a post's fields into the parts that are merged separately, and that a conflict can be about. Pure.
 *
 *     title, type, …      a whole field
 *     data.cookTime       a custom field
 *     relations.<hash>    a relation, with its properties
 *     tagNames.<hash>     the spelling of a tag
 *
 * Conflicts are public and can outlast a relation or tag, so these are named by a hash.
 */

import { hashId } from '../canonical-json.ts'
import { sortedUnique } from '../lattice.ts'
import { tagKey } from '../names.ts'
import { isFlag, normaliseData, type DataValue, type PostFields } from './fields/post-fields.ts'
import { formatRelation, parseRelation, relationSet, type Relation } from './fields/relations.ts'

export type FieldParts = ReadonlyMap<string, unknown>

/** `data.cookTime` → `data`, `title` → `title`. */
export const getFieldName = (part: string): string => part.replace(/\..*/s, '')

/** `data.cookTime` → `cookTime`. Returns undefined for other fields. */
export function customFieldName(part: string | undefined): string | undefined {
  return part?.startsWith('data.') === true ? part.slice('data.'.length) : undefined
}

const hashKey = (key: unknown): string => hashId(key).slice(0, 16)

/** Includes fields that a newer version has added. */
export function splitFields({
  data = {},
  relations = [],
  tagNames = [],
  ...others
}: Partial<PostFields>): FieldParts {
  return new Map<string, unknown>([
    ...Object.entries(others),
    ...Object.entries(data).map(([name, value]) => [`data.${name}`, value] as const),
    ...relations.map((each) => [`relations.${hashKey([each.type, each.to])}`, each] as const),
    ...tagNames.map((name) => [`tagNames.${hashKey(tagKey(name))}`, name] as const),
  ])
}

/** The inverse of `splitFields`. Omits undefined parts and empty collections, as stored fields do. */
export function joinFields(parts: FieldParts): PostFields {
  const fields: Record<string, unknown> = {}
  const data: [string, DataValue][] = []
  const relations: Relation[] = []
  const tagNames: string[] = []
  for (const [part, value] of parts) {
    if (value === undefined) continue
    const customName = customFieldName(part)
    if (customName !== undefined) data.push([customName, value as DataValue])
    else if (getFieldName(part) === 'relations') relations.push(value as Relation)
    else if (getFieldName(part) === 'tagNames') tagNames.push(value as string)
    else fields[part] = value
  }
  return {
    ...(fields as unknown as PostFields),
    ...(data.length > 0 && { data: normaliseData(Object.fromEntries(data)) }),
    ...(relations.length > 0 && { relations: relationSet(relations) }),
    ...(tagNames.length > 0 && { tagNames: sortedUnique(tagNames) }),
  }
}

/** The text that a conflict shows for a part. */
export function formatPart(fields: PostFields, part: string): string {
  const value = splitFields(fields).get(part)
  if (value === undefined || value === null) return ''
  if (typeof value === 'boolean') return value ? 'yes' : 'no'
  if (getFieldName(part) === 'relations') return formatRelation(value as Relation)
  return [value].flat().map(String).join('\n')
}

/** The inverse of `formatPart`, except for custom fields, whose text does not show their type. */
export function parsePart(text: string, part: string): unknown {
  if (isFlag(part)) return text === 'yes'
  if (part === 'tags' || part === 'aliases') return text === '' ? [] : text.split('\n')
  if (text === '' && part === 'publishedAt') return null
  if (text === '' && part !== getFieldName(part)) return undefined
  return getFieldName(part) === 'relations' ? parseRelation(text) : text
}
