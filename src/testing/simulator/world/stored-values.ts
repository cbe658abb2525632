/** Formats a sibling for the report. */

import { isUtf8 } from 'node:buffer'

import { isSameJson } from '../../../../buckets/canonical-json.ts'
import { defaultFields } from '../../../../buckets/posts/fields/post-fields.ts'
import { isReference, postSchema, withoutMetadata } from '../../../../buckets/posts/schema.ts'
import type { RiakObject } from '../../../embedded/objects/riak-object.ts'
import { utf8 } from '../../../common/bytes.ts'

const defaults = new Map<string, unknown>(Object.entries(defaultFields))

/** One line for each head, with its id as in the trace. @returns undefined if the value is not a post. */
function formatPost(text: string): string | undefined {
  try {
    return postSchema
      .parse(JSON.parse(text))
      .heads.map((head) => {
        const fields = Object.entries(isReference(head) ? {} : withoutMetadata(head.fields))
          .filter(
            ([name, value]) => name === 'status' || !isSameJson(value, defaults.get(name) ?? null),
          )
          .map(([name, value]) => `${name}=${JSON.stringify(value)}`)
        return `${head.id.slice(0, 4)}(${fields.join('; ')})`
      })
      .join('\n')
  } catch {
    return undefined
  }
}

export function formatValue({ value, isTombstone }: RiakObject['values'][number]): string {
  if (isTombstone) return '(tombstone)'
  if (!isUtf8(value)) return `(${value.length} bytes of binary data)`
  return formatPost(utf8(value)) ?? utf8(value)
}
