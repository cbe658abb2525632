/** The part of a typed post that its index term holds, so that a query can filter and sort without reading the post. */

import { z } from 'zod'

import { tryParseJson } from '../../src/common/encoding/json.ts'
import { compareText } from '../../src/common/encoding/text.ts'
import { dataValueSchema, type DataValue, type PostFields } from './fields/post-fields.ts'

/** Null stands for a value that was omitted because of its length. */
export type RowData = Readonly<Record<string, DataValue | null>>

export interface FieldRow extends Pick<PostFields, 'publishedAt' | 'tags' | 'author'> {
  readonly data: RowData
  readonly isCrosspost?: true
}

const rowSchema: z.ZodType<FieldRow> = z.object({
  publishedAt: z.string(),
  tags: z.array(z.string()),
  author: z.string(),
  data: z.record(z.string(), dataValueSchema.nullable()),
  isCrosspost: z.literal(true).exactOptional(),
})

/** The longest values are omitted until the others fit in this many characters of JSON. */
const valuesCharsMax = 500
/** A value up to this length, such as any number or date, is never omitted. */
const shortValueChars = 40
/** Riak's HTTP API sends an object's terms in a header, so they must stay small. */
const encodedCharsMax = 4_000

export function toFieldRow({ publishedAt, tags, author, data, carries }: PostFields): FieldRow {
  const shortestFirst = Object.entries(data ?? {})
    .map(([name, value]) => ({ name, value, chars: JSON.stringify(value).length }))
    .sort((a, b) => a.chars - b.chars || compareText(a.name, b.name))
  let total = 0
  const entries = shortestFirst.map(({ name, value, chars }) => {
    total += chars
    return [name, chars <= shortValueChars || total <= valuesCharsMax ? value : null] as const
  })
  const row = { publishedAt, tags, author, data: Object.fromEntries(entries) }
  return carries === undefined ? row : { ...row, isCrosspost: true }
}

/** @returns an empty string if the row is too long for a term. */
export function encodeFieldRow(fields: PostFields): string {
  const encoded = Buffer.from(JSON.stringify(toFieldRow(fields))).toString('base64url')
  return encoded.length > encodedCharsMax ? '' : encoded
}

/** @returns undefined unless the text is an encoded row. */
export function decodeFieldRow(encoded: string): FieldRow | undefined {
  return rowSchema.safeParse(tryParseJson(Buffer.from(encoded, 'base64url').toString())).data
}
