/** Converts a partial update, whose `data` is an RFC 7396 merge patch, into the input of a save. */

import { editableFieldNames, type DataValue } from '../../../../buckets/posts/fields/post-fields.ts'
import { isJsonObject, toWellFormedJson, withoutNulls } from '../../../common/encoding/json.ts'
import type { PostInput, SaveOptions } from '../blog.ts'
import { checkPostInput } from './post-input.ts'

export interface PostPatch extends Omit<PostInput, 'data'> {
  readonly data?: Readonly<Record<string, DataValue | null>> | null
}

/**
 * A patch that has every editable field is a copy of a post, so it replaces all custom fields.
 * @throws InvalidInputError
 */
export function parsePostPatch(
  patch: PostPatch,
): { readonly input: PostInput } & Pick<SaveOptions, 'dataKeys'> {
  const { data, ...others } = patch
  if (data === null) return { input: { ...others, data: {} } }
  // Validation rejects any other `data`.
  if (!isJsonObject(data)) return { input: patch as PostInput }
  const input = { ...others, data: withoutNulls(data) }
  const isWhole = editableFieldNames.every(
    (name) => name === 'aliases' || patch[name] !== undefined,
  )
  if (isWhole) return { input }
  const dataKeys = toWellFormedJson(Object.keys(data)).sort()
  // A deferred save also stores the names that it removes, so the size limit applies to them.
  checkPostInput({ data: Object.fromEntries(dataKeys.map((name) => [name, ''])) }, 'change')
  return { input, dataKeys }
}
