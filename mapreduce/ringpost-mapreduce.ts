/**
 * The reference implementation of the MapReduce functions. The Erlang and JavaScript versions must return the same
 * rows. The embedded node runs this one under the Erlang module's name.
 *
 *     map_posts      a post's listing entries and slug claims
 *     map_tags       only entries in `tag/…`
 *     map_months     only entries in `all` and `month/…`
 *     map_threads    a comment's thread entries
 *     map_slugs      the stored claims to a slug
 *     reduce_rows    sorts and deduplicates
 *
 * Invariants: a map function never fails. If one replica is not enough to map an object, it returns an `unresolved` row
 * and the store reads the object itself. `reduce_rows` is associative, commutative and idempotent, because Riak
 * re-reduces its output.
 */

import type { Location } from '../src/common/cluster/location.ts'
import {
  commentRows,
  postRows,
  claimRows,
  storedClaimRows,
  unresolved,
  parseNotFound,
  type CommentRow,
  type PostRow,
  type ClaimRow,
  type UnresolvedRow,
} from './rows.ts'
import { readComment, readPost, readSlug } from './stored-values.ts'
import type { JsonValue } from '../src/common/encoding/json.ts'
import { compareText } from '../src/common/encoding/text.ts'

export type Row = PostRow | CommentRow | ClaimRow | UnresolvedRow

/** Input of a map function: an object as one replica has it, or one that was not found. */
export interface MappedObject extends Location {
  /** At least one sibling, or undefined if the object was not found. */
  readonly values:
    | readonly { readonly value: Uint8Array; readonly isTombstone: boolean }[]
    | undefined
}

export type MapName = 'map_posts' | 'map_tags' | 'map_months' | 'map_threads' | 'map_slugs'

export interface RingpostModule {
  readonly map: Readonly<Record<MapName, (object: MappedObject) => readonly Row[]>>
  readonly reduce: { readonly reduce_rows: (values: readonly JsonValue[]) => readonly JsonValue[] }
}

/** The Erlang module name, which the embedded node also uses. */
export const ringpostModuleName = 'ringpost_mapreduce'

export const ringpostModule: RingpostModule = {
  map: {
    map_posts: createMapFunction(readPost, (post) => [...postRows(post), ...claimRows(post)]),
    map_tags: createMapFunction(readPost, (post) =>
      postRows(post).filter(([index]) => index.startsWith('tag/')),
    ),
    map_months: createMapFunction(readPost, (post) =>
      postRows(post).filter(([index]) => index === 'all' || index.startsWith('month/')),
    ),
    map_threads: createMapFunction(readComment, commentRows),
    map_slugs: createMapFunction(readSlug, (claims, key) => storedClaimRows(key, claims)),
  },
  reduce: { reduce_rows: reduceRows },
}

/** Builds a map function that returns an `unresolved` row for anything `read` rejects. */
function createMapFunction<T>(
  read: (bytes: Uint8Array) => T | undefined,
  toRows: (value: T, key: string) => readonly Row[],
): (object: MappedObject) => readonly Row[] {
  return (object) => {
    const bytes = onlyValue(object)
    const value = bytes && read(bytes)
    return value === undefined ? [unresolved(object)] : toRows(value, object.key)
  }
}

/** The value, unless there are siblings or a tombstone: then one replica is not enough. */
function onlyValue({ values }: MappedObject): Uint8Array | undefined {
  const [first, ...others] = values ?? []
  return first === undefined || first.isTombstone || others.length > 0 ? undefined : first.value
}

/** Deduplicates rows and sorts them by JSON text (UTF-16 code units). Values that are not rows come last. */
function reduceRows(values: readonly JsonValue[]): readonly JsonValue[] {
  const byText = new Map<string, JsonValue>()
  for (const value of values) {
    const row = parseNotFound(value) ?? value
    byText.set(`${isRow(row) ? '' : '~'}${JSON.stringify(row)}`, row)
  }
  return [...byText].sort(([a], [b]) => compareText(a, b)).map(([, value]) => value)
}

function isRow(value: JsonValue): boolean {
  return Array.isArray(value) && value.every(isElement)
}

function isElement(value: JsonValue): boolean {
  return typeof value === 'number'
    ? Number.isSafeInteger(value)
    : value === null || typeof value !== 'object'
}
