/** Limits on new input in a working copy's form fields. What is stored already is never rejected. */

import { optionalCharLimits } from '../../../buckets/posts/fields/optional-fields.ts'
import { InvalidInputError } from '../../common/errors.ts'
import { reason, type Reason } from '../../common/validation/faults.ts'
import { limits } from '../../common/limits.ts'
import { parseTagList } from '../../common/blog/tag-list.ts'
import { trimmedParts } from '../../common/encoding/text.ts'
import type { FieldEntry } from '../../common/collaboration/document.ts'
import type { FieldValues } from '../../common/collaboration/protocol.ts'

/** Larger than a post may be, so that an author can still shorten a text that is too long to save. */
export const contentBytesMax: number = 2 * limits.postBodyBytesMax
/** A value may exceed a post's limit by this factor, so that autosave continues while an author shortens it. */
const headroom = 10
/** The form has the custom fields of every content type. */
const fieldsMax = 20 * limits.contentTypeFieldsMax
const nameCharsMax = 200
/** A tab sends one value for a field, and one more for each backup that it has recovered. */
const valuesPerFieldMax = 20

const itemLimits = new Map<string, number>([
  ['tags', limits.tagsMax],
  ['aliases', limits.aliasesMax],
  ['relations', limits.relationsMax],
])
const charLimits = new Map<string, number>([
  ...Object.entries(optionalCharLimits),
  ['summary', limits.summaryCharsMax],
  ['slug', limits.slugCharsMax],
  ['author', limits.authorCharsMax],
  ['tags', limits.tagCharsMax],
  ['aliases', limits.aliasCharsMax],
  ['relations', limits.urlCharsMax],
])

export const isListField = (name: string): boolean => itemLimits.has(name)

/** @returns the post's limit, if the value is too large even for a working copy. */
export function findExceededLimit(name: string, value: string): Reason | undefined {
  const itemsMax = itemLimits.get(name)
  const charsMax = charLimits.get(name) ?? Infinity
  const isTooLong = (text: string): boolean => text.length > headroom * charsMax
  if (itemsMax === undefined)
    return isTooLong(value) ? reason('tooLong', { count: charsMax }) : undefined
  const items = name === 'tags' ? parseTagList(value) : trimmedParts(value, /\n/)
  if (items.length > headroom * itemsMax) return reason('most', { count: itemsMax })
  return items.some(isTooLong) ? reason('tooLong', { count: charsMax }) : undefined
}

/** For limits that only a modified client can reach, so the message is not translated. */
function reject(field: string, message: string): never {
  throw new InvalidInputError([{ field, message }])
}

/**
 * @param current - the names of the fields that have unsaved changes already.
 * @throws InvalidInputError
 */
export function requireFieldsFit(added: readonly FieldEntry[], current: readonly string[]): void {
  const groups = Map.groupBy(added, ([name]) => name)
  if (new Set([...current, ...groups.keys()]).size > Math.max(fieldsMax, current.length))
    reject('fields', `more than ${fieldsMax} were changed, so nothing was autosaved; clear some`)
  for (const [name, entries] of groups) {
    if (name.length > nameCharsMax)
      reject('fields', `a name has more than ${nameCharsMax} characters; remove that field`)
    if (entries.length > valuesPerFieldMax)
      reject(
        name,
        `has more than ${valuesPerFieldMax} values and was not autosaved; enter it again`,
      )
    for (const [, value] of entries) {
      const limit = findExceededLimit(name, value)
      if (limit !== undefined)
        throw new InvalidInputError([
          { field: name, ...limit, message: `${limit.message}; shorten it to resume autosave` },
        ])
    }
  }
}

export const countFieldBytes = (changes: FieldValues): number =>
  Object.entries(changes)
    .flat()
    .reduce((sum, text) => sum + Buffer.byteLength(text), 0)

export function requireFits(bytes: number): void {
  if (bytes <= contentBytesMax) return
  const message = `is larger than ${contentBytesMax} bytes and was not autosaved; shorten it`
  const { fault } = reason('bytes', { count: limits.postBodyBytesMax })
  throw new InvalidInputError([{ field: 'body', message, fault }])
}
