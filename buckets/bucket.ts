/**
 * What every folder of `buckets/` offers for its bucket type: reading, writing and merging of values.
 *
 * Pure: no network. `src/store` reads and puts the objects.
 *
 *     siblings' bytes ──parse──▶ values ──merge──▶ one value ──encode──▶ bytes
 *                        │
 *                        └──▶ unreadable: copied to `quarantine` before anything replaces them
 *
 * Invariants: `merge` is total, associative, commutative and idempotent on parsed values;
 * `parse(encode(v))` gives `v`; unknown fields, written by a newer version, are kept by all three.
 * Not here: quorums and contexts (`src/store`), what is a tombstone (`src/riak`).
 */

import { z } from 'zod'
import { hashPattern, isHash, isId } from '../src/kernel/ids.ts'
import { canonicalBytes, canonicalJson } from './canonical-json.ts'
import { timeMsMax } from './lattice.ts'

/** A secondary index entry. Riak stores it together with its object. */
export interface BucketIndex {
  /** Ends in `_bin` or `_int`. */
  readonly field: string
  /** Decimal text for `_int`. */
  readonly value: string
}

export type Parsed<T> =
  | { readonly kind: 'value'; readonly value: T }
  /** Damaged, or written by a newer version: the reason says which. */
  | { readonly kind: 'unreadable'; readonly reason: string }

/** Properties of a bucket type; `bucket-types.ts` says why each is what it is. */
export interface BucketTypeProps {
  readonly n_val: number
  readonly allow_mult: boolean
  readonly dvv_enabled?: boolean
  readonly last_write_wins?: boolean
  readonly notfound_ok?: boolean
  readonly basic_quorum?: boolean
  /** Since Riak 3.0.8: which copies are on the disk when a write is acknowledged. */
  readonly sync_on_write?: 'one' | 'all' | 'backend'
  readonly datatype?: 'counter'
}

export interface BucketType {
  /** The bucket type's name on the cluster. */
  readonly type: string
  readonly props: BucketTypeProps
}

export interface Bucket<T> extends BucketType {
  parse(bytes: Uint8Array): Parsed<T>
  encode(value: T): Uint8Array
  merge(a: T, b: T): T
  /**
   * What a tombstone among the siblings means (only `erase` writes one). `deletion`: the object was deleted,
   * but siblings written at the same time are kept. `nothing`: the object is derived again.
   */
  readonly tombstone: 'deletion' | 'nothing'
  indexes(value: T): readonly BucketIndex[]
}

/** The version that is written. Every older one is read. */
export const schemaVersion = 1

/** Whole milliseconds since 1970 UTC that a Date can hold; clocks too. */
export const timeMsSchema: z.ZodType<number> = z.int().min(-timeMsMax).max(timeMsMax)

export const clockSchema: z.ZodType<number> = z.int().min(0).max(timeMsMax)

/** SHA-256, hex. */
export const hashSchema: z.ZodType<string> = z.string().regex(hashPattern)

export const timeTextSchema: z.ZodType<string> = z
  .string()
  .refine((text) => !Number.isNaN(Date.parse(text)), 'is not a time')

export function registerSchema<T>(
  value: z.ZodType<T>,
): z.ZodType<{ value: T; clock: number; by: string }> {
  return z.looseObject({
    value,
    clock: clockSchema,
    by: z.string(),
    returnsTo: clockSchema.exactOptional(),
  })
}

export interface JsonCodec<T> {
  readonly parse: (bytes: Uint8Array) => Parsed<T>
  readonly encode: (value: T) => Uint8Array
}

/** In the reason of a value with a later schema; `doctor` picks its advice by it. */
export const writtenByNewer = 'was written by a newer program'

/** Signs of JSON that can be parsed but not written again: lone surrogates, numbers beyond doubles, deep nesting. */
const suspicious =
  /\\u[dD][89a-fA-F]|\d[eE]\+?\d{3}|\d{300}|\[\s*\[\s*\[\s*\[|(?:\{\s*"[^"]{0,40}"\s*:\s*){12}/

/**
 * Reads and writes stored JSON, checked by a schema.
 *
 *     bytes ─UTF-8─▶ text ─JSON─▶ unknown ─schema version─▶ ─zod─▶ value
 *                │         │               │                  │
 *                └─────────┴───── unreadable, with the reason ┘
 *
 * Unknown fields are kept (`z.looseObject`). JSON is written in canonical form, so servers that have the same
 * value write the same bytes.
 *
 * Source: RFC 8259 (JSON), RFC 8785 (what is written).
 */
export function jsonCodec<T>(name: string, schema: z.ZodType<T>): JsonCodec<T> {
  const decoder = new TextDecoder('utf-8', { fatal: true })
  const unreadable = (reason: string): Parsed<T> => ({ kind: 'unreadable', reason })
  return {
    parse: (bytes) => {
      let json: unknown
      try {
        const text = decoder.decode(bytes)
        json = JSON.parse(text)
        if (suspicious.test(text)) canonicalJson(json)
      } catch (error) {
        return unreadable(`${name}: ${error instanceof Error ? error.message : 'no JSON'}`)
      }
      const version = schemaOf(json)
      if (version !== undefined && version > schemaVersion) {
        return unreadable(
          `${name}: schema ${version} ${writtenByNewer}; this one reads up to ${schemaVersion}`,
        )
      }
      const parsed = schema.safeParse(json)
      if (parsed.success) return { kind: 'value', value: parsed.data }
      const issue = parsed.error.issues[0]
      const where = issue === undefined || issue.path.length === 0 ? name : issue.path.join('.')
      return unreadable(`${name}: ${where}: ${issue?.message ?? 'does not match its schema'}`)
    },
    encode: canonicalBytes,
  }
}

function schemaOf(json: unknown): number | undefined {
  if (typeof json !== 'object' || json === null || !('schema' in json)) return undefined
  return typeof json.schema === 'number' ? json.schema : undefined
}

/** Merges the siblings of an object into one value. */
export interface Resolved<T> {
  /** The merge of all readable siblings; undefined where there is none. */
  readonly value: T | undefined
  /** Siblings that cannot be parsed, by their position. */
  readonly unreadable: readonly { readonly index: number; readonly reason: string }[]
  readonly tombstones: number
  /** Every sibling equals the merged value: nothing to write back. */
  readonly isUniform: boolean
}

export function resolveSiblings<T>(
  bucket: Bucket<T>,
  siblings: readonly { readonly value: Uint8Array; readonly isTombstone: boolean }[],
): Resolved<T> {
  const values: T[] = []
  const unreadable: { index: number; reason: string }[] = []
  let tombstones = 0
  for (const [index, sibling] of siblings.entries()) {
    if (sibling.isTombstone) {
      tombstones++
      continue
    }
    const parsed = bucket.parse(sibling.value)
    if (parsed.kind === 'value') values.push(parsed.value)
    else unreadable.push({ index, reason: parsed.reason })
  }
  const first = values[0]
  if (first === undefined) return { value: undefined, unreadable, tombstones, isUniform: true }
  const value = values.slice(1).reduce((merged, other) => bucket.merge(merged, other), first)
  const isUniform =
    tombstones === 0 &&
    (values.length === 1 || values.every((other) => canonicalJson(other) === canonicalJson(value)))
  return { value, unreadable, tombstones, isUniform }
}

/**
 * Terms of secondary indexes that sort as a page does, newest first.
 *
 *     pending / 8638311459199999 / 01HZ…      shelf, time counted backwards, id
 *
 * Riak returns terms in ascending order, so a page is the beginning of a range, and the last term is the
 * cursor of the next page. Pure.
 */

const digits = String(timeMsMax).length

/** Erased posts and comments are on this shelf: no list that people see shows it. */
export const erasedShelf = 'erased'

/** The latest first. @param shelf - a group of terms, e.g. a status. */
export function newestFirst(shelf: string, ms: number, id: string): string {
  return inOrderOf(shelf, timeMsMax - ms, id)
}

/** The earliest first. @param ms - 1970 or later. */
export function inOrderOf(shelf: string, ms: number, id: string): string {
  return `${shelf}/${timeDigits(ms)}/${id}`
}

export function timeDigits(ms: number): string {
  return String(ms).padStart(digits, '0')
}

/** The range of a shelf. @param after - a term: only terms behind it. */
export function rangeOf(
  shelf: string,
  after?: string,
): { readonly from: string; readonly to: string } {
  // `0` is the next character after `/`: all terms of this shelf are below it, and no others.
  return { from: after === undefined ? `${shelf}/` : `${after}/`, to: `${shelf}0` }
}

/** The end of a range with what is as new as `ms`, or newer, where the newest come first. */
export function lastSince(shelf: string, ms: number): string {
  return `${shelf}/${timeDigits(timeMsMax - ms)}0`
}

/** Whether a term of this shelf could be written so: a cursor from outside is judged by it. */
export function isPlaceOf(shelf: string, text: string): boolean {
  if (!text.startsWith(`${shelf}/`)) return false
  const [time = '', id = '', ...rest] = text.slice(shelf.length + 1).split('/')
  return /^\d{16}$/.test(time) && (isId(id) || isHash(id)) && rest.length === 0
}
