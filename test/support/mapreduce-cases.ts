/**
 * The MapReduce golden table: stored objects and the rows that every implementation must produce for them.
 *
 * Row order is ignored, because Riak does not guarantee it.
 */

import { readFileSync } from 'node:fs'
import type { MapName, MappedObject } from '../../mapreduce/ringpost-mapreduce.ts'
import type { JsonValue } from '../../src/common/encoding/json.ts'

export const mapNames: readonly MapName[] = [
  'map_posts',
  'map_tags',
  'map_months',
  'map_threads',
  'map_slugs',
]

/** A stored value. `json` is serialised canonically; `text` and `base64` are used verbatim. */
interface GoldenValue {
  readonly json?: unknown
  readonly text?: string
  readonly base64?: string
  readonly isTombstone?: boolean
  /** Replaces the first head's body with repeated text that would be too long for the table. */
  readonly body?: { readonly text: string; readonly times: number }
}

interface GoldenRow {
  readonly name: string
  readonly object: {
    readonly type: string
    readonly bucket: string
    readonly key: string
    /** Absent if the object is not found. */
    readonly values?: readonly GoldenValue[]
  }
  /** The expected rows by function. An unlisted function must produce an `unresolved` row. */
  readonly rows: Readonly<Partial<Record<MapName, readonly JsonValue[]>>>
}

export interface MapCase {
  readonly name: string
  readonly object: MappedObject
  /** The expected rows by function, sorted. */
  readonly rows: Readonly<Record<MapName, readonly JsonValue[]>>
}

export interface ReduceCase {
  readonly name: string
  readonly values: readonly JsonValue[]
  /** The expected rows, in order. */
  readonly rows: readonly JsonValue[]
}

const tables = ['posts', 'left-to-the-store', 'comments', 'slugs'] as const

export const mapCases: readonly MapCase[] = tables.flatMap((table) =>
  (readTable(table) as readonly GoldenRow[]).map(readCase),
)

export const reduceCases = readTable('reduce') as readonly ReduceCase[]

function readTable(name: string): unknown {
  const file = new URL(`../golden/mapreduce/${name}.json`, import.meta.url)
  return JSON.parse(readFileSync(file, 'utf8'))
}

function readCase({ name, object, rows }: GoldenRow): MapCase {
  const { type, bucket, key } = object
  const unresolved: JsonValue = ['unresolved', type, bucket, key]
  const values = object.values?.map((value) => ({
    value: encodeValue(value),
    isTombstone: value.isTombstone === true,
  }))
  return {
    name,
    object: { type, bucket, key, values },
    rows: Object.fromEntries(
      mapNames.map((map) => [map, sortedRows(rows[map] ?? [unresolved])]),
    ) as MapCase['rows'],
  }
}

function encodeValue({ json, text, base64, body }: GoldenValue): Uint8Array {
  if (base64 !== undefined) return Buffer.from(base64, 'base64')
  if (text !== undefined) return Buffer.from(text)
  if (body !== undefined) {
    const post = json as { heads: [{ fields: { body: string } }] }
    post.heads[0].fields.body = body.text.repeat(body.times)
  }
  return Buffer.from(JSON.stringify(json))
}

export function sortedRows(rows: readonly JsonValue[]): readonly JsonValue[] {
  const text = (row: JsonValue): string => JSON.stringify(row)
  return [...rows].sort((a, b) => (text(a) < text(b) ? -1 : text(a) > text(b) ? 1 : 0))
}

/** The arguments that `jobInputs` and `jobPhases` pass to a phase along with the object. */
export function buildPhaseArgs({ type, bucket, key }: MappedObject): {
  readonly keyData: JsonValue
  readonly arg: JsonValue
} {
  return { keyData: key, arg: [type, bucket] }
}

/** The result that Riak substitutes for a JavaScript map when the object is not found. */
export function notFoundResult({ type, bucket, key }: MappedObject): JsonValue {
  const named = { bucket, key, keydata: key }
  return { not_found: type === 'default' ? named : { bucket_type: type, ...named } }
}

/** Converts an object to the form that Riak 2.x passes to a JavaScript phase. */
export function javascriptValue({ type, bucket, key, values = [] }: MappedObject): JsonValue {
  return {
    bucket_type: type,
    bucket,
    key,
    vclock: 'a85hYGBgzGDKBVIcypz/fgYGZ6xKYUpkzWNlEK3Mu8gHAA==',
    values: values.map(({ value, isTombstone }) => ({
      metadata: {
        Links: [],
        'content-type': 'application/json',
        'X-Riak-VTag': '2gTTsz9bQ5lRzhUwLn3pVU',
        ...(isTombstone ? { 'X-Riak-Deleted': 'true' } : {}),
        'X-Riak-Meta': {},
      },
      // Phases receive strings, so invalid UTF-8 becomes replacement characters.
      data: Buffer.from(value).toString('utf8'),
    })),
  }
}
