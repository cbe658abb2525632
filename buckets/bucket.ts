/**
 * The interface that each folder of `buckets/` implements: parsing, encoding and merging of stored values.
 *
 * This code is pure. `src/store` does the reads and writes, including quorums and causal contexts.
 *
 *     siblings' bytes ──parse──▶ values ──merge──▶ one value ──encode──▶ bytes
 *                        │
 *                        └──▶ unreadable: copied to `quarantine` before anything replaces them
 *
 * Invariants: `merge` is total, associative, commutative and idempotent on parsed values. `parse(encode(v))` returns
 * `v`. All three functions preserve unknown fields written by a newer version.
 */

import { z } from 'zod'
import { hashPattern, isHash, isId } from '../src/common/encoding/ids.ts'
import { assertEncodable, canonicalBytes, canonicalJson } from './canonical-json.ts'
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
  /** The value is corrupt, or was written by a newer version (`isNewer`). */
  | { readonly kind: 'unreadable'; readonly reason: string; readonly isNewer?: true }

/** Properties of a bucket type. `bucket-types.ts` explains the chosen values. */
export interface BucketTypeProps {
  readonly n_val: number
  readonly allow_mult: boolean
  readonly dvv_enabled?: boolean
  readonly last_write_wins?: boolean
  readonly notfound_ok?: boolean
  readonly basic_quorum?: boolean
  /** Which replicas are synced to disk before a write is acknowledged. Requires Riak 3.0.8. */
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
  indexes(value: T): readonly BucketIndex[]
  /** Set if reads should try to complete partial values (`partial.ts`). */
  clearPartial?(value: T): T
  /** Set if servers hold the value in memory anyway, so that no cache needs to evict it. */
  readonly isResident?: true
}

/** The schema version of new writes. All older versions can still be read. */
export const schemaVersion = 1

/** Epoch milliseconds within the range of `Date`. */
export const timeMsSchema: z.ZodType<number> = z.int().min(-timeMsMax).max(timeMsMax)

export const clockSchema: z.ZodType<number> = z.int().min(0).max(timeMsMax)

/** SHA-256, hex. */
export const hashSchema: z.ZodType<string> = z.string().regex(hashPattern)

export const timeTextSchema: z.ZodType<string> = z
  .string()
  .refine((text) => !Number.isNaN(Date.parse(text)), 'is not a valid timestamp')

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

/** Detects JSON that may parse but fail to serialise again: lone surrogates, out-of-range numbers and deep nesting. */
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
        if (suspicious.test(text)) assertEncodable(json)
      } catch (error) {
        return unreadable(`${name}: ${error instanceof Error ? error.message : 'invalid JSON'}`)
      }
      const version = readSchemaVersion(json)
      if (version !== undefined && version > schemaVersion) {
        const reason = `${name}: schema ${version} was written by a newer version; this one reads up to ${schemaVersion}`
        return { kind: 'unreadable', reason, isNewer: true }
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

function readSchemaVersion(json: unknown): number | undefined {
  if (typeof json !== 'object' || json === null || !('schema' in json)) return undefined
  return typeof json.schema === 'number' ? json.schema : undefined
}

/** The result of merging the siblings of an object. */
export interface Resolved<T> {
  /** The merge of all readable siblings, or undefined if there are none. */
  readonly value: T | undefined
  /** Siblings that cannot be parsed, by their position. */
  readonly unreadable: readonly {
    readonly index: number
    readonly reason: string
    readonly isNewer?: true
  }[]
  readonly tombstones: number
  /** Every sibling equals the merged value: nothing to write back. */
  readonly isUniform: boolean
}

export function resolveSiblings<T>(
  bucket: Bucket<T>,
  siblings: readonly { readonly value: Uint8Array; readonly isTombstone: boolean }[],
): Resolved<T> {
  const values: T[] = []
  const unreadable: Resolved<T>['unreadable'][number][] = []
  let tombstones = 0
  for (const [index, sibling] of siblings.entries()) {
    if (sibling.isTombstone) {
      tombstones++
      continue
    }
    const parsed = bucket.parse(sibling.value)
    if (parsed.kind === 'value') values.push(parsed.value)
    else unreadable.push({ index, reason: parsed.reason, ...(parsed.isNewer && { isNewer: true }) })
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
 * The width of the time in a sortable secondary index term.
 *
 *     pending / 8638311459199999 / 01HZ…      prefix, inverted time, id
 *
 * Riak returns terms in ascending order, so a page is the start of a range, and its last term is the cursor for the
 * next page.
 */

const timeWidth = String(timeMsMax).length

/** The index prefix of erased posts and comments. No user-facing list queries it. */
export const erasedPrefix = 'erased'

/**
 * Builds an index term that sorts newest first.
 * @param prefix - groups terms, e.g. by status.
 */
export function newestFirstTerm(prefix: string, ms: number, id: string): string {
  return oldestFirstTerm(prefix, timeMsMax - ms, id)
}

/**
 * Builds an index term that sorts oldest first.
 * @param ms - must not be negative.
 */
export function oldestFirstTerm(prefix: string, ms: number, id: string): string {
  return `${prefix}/${timeDigits(ms)}/${id}`
}

export function timeDigits(ms: number): string {
  return String(ms).padStart(timeWidth, '0')
}

/**
 * The range of all terms with a prefix.
 * @param after - an exclusive lower bound.
 */
export function termRange(
  prefix: string,
  after?: string,
): { readonly from: string; readonly to: string } {
  // `0` is the character after `/`, so it bounds exactly the terms with this prefix.
  return { from: after === undefined ? `${prefix}/` : `${after}/`, to: `${prefix}0` }
}

/** The upper bound of a newest-first range that covers everything at or after `ms`. */
export function rangeEndSince(prefix: string, ms: number): string {
  return `${prefix}/${timeDigits(timeMsMax - ms)}0`
}

/** Whether the text is a well-formed term with this prefix. Used to validate client-supplied cursors. */
export function isTermWithPrefix(prefix: string, text: string): boolean {
  if (!text.startsWith(`${prefix}/`)) return false
  const [time = '', id = '', ...rest] = text.slice(prefix.length + 1).split('/')
  return /^\d{16}$/.test(time) && (isId(id) || isHash(id)) && rest.length === 0
}
