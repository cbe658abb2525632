/** Formats a sibling for the report. */

import { isUtf8 } from 'node:buffer'

import { isSameJson } from '../../../../buckets/canonical-json.ts'
import { defaultFields } from '../../../../buckets/posts/fields/post-fields.ts'
import { isReference, postSchema, withoutMetadata } from '../../../../buckets/posts/schema.ts'
import type { RiakObject } from '../../../embedded/objects/riak-object.ts'
import { utf8 } from '../../../common/encoding/bytes.ts'

const defaults = new Map<string, unknown>(Object.entries(defaultFields))

/**
 * The heads as JSON without default values, with their ids as in the trace.
 * @returns undefined if the value is not a post.
 */
function formatPost(text: string): string | undefined {
  try {
    const heads = postSchema.parse(JSON.parse(text)).heads.map((head) => {
      const fields = Object.entries(isReference(head) ? {} : withoutMetadata(head.fields)).filter(
        ([name, value]) => name === 'status' || !isSameJson(value, defaults.get(name) ?? null),
      )
      return { revision: head.id.slice(0, 4), ...Object.fromEntries(fields) }
    })
    return JSON.stringify(heads)
  } catch {
    return undefined
  }
}

export function formatValue({ value, isTombstone }: RiakObject['values'][number]): string {
  if (isTombstone) return '(tombstone)'
  if (!isUtf8(value)) return `(${value.length} bytes of binary data)`
  return formatPost(utf8(value)) ?? utf8(value)
}
