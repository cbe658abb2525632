/**
 * The index entries of an object, in the form of the disk's keys. Pure.
 *
 * Invariant: the entries of an object are the union of its siblings' entries; a tombstone has none.
 * Integers are stored in canonical decimal text, so that +7 and 007 are the entry 7.
 *
 * Source: basho/riak_kv src/riak_index.erl `parse_object_hook/1`, `diff_specs/2`.
 */

import { latin1 } from '../../common/encoding/bytes.ts'
import { atom, tuple, type Term } from '../terms/external-term.ts'
import { encodeIntTerm, intTermBytesMax, type IndexTerm } from './disk-keys.ts'
import type { ObjectContent, RiakObject } from './riak-object.ts'

type Indexes = NonNullable<ObjectContent['indexes']>

const intTermMax = 2n ** BigInt(8 * intTermBytesMax)

/** Parses an integer like Erlang's `list_to_integer`. */
export function parseIntTerm(value: Uint8Array): bigint | undefined {
  const text = latin1(value)
  // 2^1008 has 304 digits: a longer text is out of range.
  if (text.length > 320 || !/^[+-]?[0-9]+$/.test(text)) return undefined
  const number = BigInt(text.startsWith('+') ? text.slice(1) : text)
  return number > -intTermMax && number < intTermMax ? number : undefined
}

/**
 * Converts a client's index entries to their stored form.
 *
 * @returns the entries, or an error term for each invalid one, as Riak's precommit hook reports them.
 */
export function normaliseIndexes(
  indexes: Indexes,
):
  | { readonly kind: 'ok'; readonly indexes: Indexes }
  | { readonly kind: 'bad'; readonly reasons: readonly Term[] } {
  const reasons: Term[] = []
  const normalised = indexes.flatMap(({ field, value }) => {
    const name = field.toLowerCase()
    if (name.endsWith('_bin')) return [{ field: name, value }]
    if (!name.endsWith('_int')) {
      reasons.push(tuple(atom('unknown_field_type'), Buffer.from(field)))
      return []
    }
    const number = parseIntTerm(value)
    if (number === undefined) {
      reasons.push(tuple(atom('field_parsing_failed'), tuple(Buffer.from(field), value)))
      return []
    }
    return [{ field: name, value: Buffer.from(String(number)) }]
  })
  return reasons.length > 0 ? { kind: 'bad', reasons } : { kind: 'ok', indexes: normalised }
}

function hasIndexes(object: RiakObject | undefined): boolean {
  if (object === undefined) return false
  return object.values.some(({ indexes }) => indexes !== undefined && indexes.length > 0)
}

/** The distinct entries of all siblings; the key of the map identifies an entry. */
export function collectIndexTerms(object: RiakObject | undefined): ReadonlyMap<string, IndexTerm> {
  const terms = new Map<string, IndexTerm>()
  for (const sibling of object?.values ?? []) {
    for (const { field, value } of sibling.indexes ?? []) {
      const number = field.endsWith('_int') ? parseIntTerm(value) : undefined
      const term = number === undefined ? value : encodeIntTerm(number)
      const id = `${field}\0${latin1(term)}`
      terms.set(id, { field: Buffer.from(field), term })
    }
  }
  return terms
}

/** Entries to add to the disk and to delete from it. */
export interface IndexChanges {
  readonly added: readonly IndexTerm[]
  readonly removed: readonly IndexTerm[]
}

const noChanges: IndexChanges = { added: [], removed: [] }

/** The changes when `after` replaces `before`. */
export function indexChanges(
  before: RiakObject | undefined,
  after: RiakObject | undefined,
): IndexChanges {
  if (!hasIndexes(before) && !hasIndexes(after)) return noChanges
  const old = collectIndexTerms(before)
  const current = collectIndexTerms(after)
  return {
    added: [...current].filter(([id]) => !old.has(id)).map(([, term]) => term),
    removed: [...old].filter(([id]) => !current.has(id)).map(([, term]) => term),
  }
}
