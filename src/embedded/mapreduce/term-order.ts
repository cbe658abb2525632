/**
 * The order of terms, as Erlang sorts them. Pure.
 *
 *     number < atom < tuple < map < [] < list < binary
 *
 * Tuples and maps by size first; lists and binaries element by element, a shorter one first.
 *
 * Source: Erlang/OTP reference manual, "Term Comparisons".
 */

import { compareBytes, latin1 } from '../../common/encoding/bytes.ts'
import { compareText } from '../../common/encoding/text.ts'
import {
  encodeTerm,
  isAtom,
  isFloat,
  isImproper,
  isInteger,
  isList,
  isTermMap,
  isTuple,
  type Term,
} from '../terms/external-term.ts'

function rank(term: Term): number {
  if (term instanceof Uint8Array) return 6
  if (typeof term !== 'object' || isFloat(term)) return 0
  if (isAtom(term)) return 1
  if (isTuple(term)) return 2
  if (isTermMap(term)) return 3
  return isList(term) && term.length === 0 ? 4 : 5
}

function numericValue(term: Term): number | bigint {
  if (isInteger(term)) return term
  return isFloat(term) ? term.float : 0
}

function compareLists(a: readonly Term[], b: readonly Term[]): number {
  const shared = Math.min(a.length, b.length)
  for (let index = 0; index < shared; index++) {
    const order = compareTerms(a[index] ?? [], b[index] ?? [])
    if (order !== 0) return order
  }
  return a.length - b.length
}

function childTerms(term: Term): readonly Term[] {
  if (isTuple(term)) return term.tuple
  if (isTermMap(term)) return term.map.flat()
  if (isImproper(term)) return [...term.head, term.tail]
  return isList(term) ? term : []
}

/** A sort comparator. `1` and `1.0` are equal. */
export function compareTerms(a: Term, b: Term): number {
  if (a instanceof Uint8Array && b instanceof Uint8Array) return compareBytes(a, b)
  const byKind = rank(a) - rank(b)
  if (byKind !== 0) return byKind
  switch (rank(a)) {
    case 0: {
      const left = numericValue(a)
      const right = numericValue(b)
      return left < right ? -1 : left > right ? 1 : 0
    }
    case 1:
      return compareText(isAtom(a) ? a.atom : '', isAtom(b) ? b.atom : '')
    case 2:
    case 3: {
      const left = childTerms(a)
      const right = childTerms(b)
      return left.length - right.length || compareLists(left, right)
    }
    default:
      return compareLists(childTerms(a), childTerms(b))
  }
}

/** Returns a key for exact equality, under which `1` differs from `1.0`. */
export function termId(term: Term): string {
  if (term instanceof Uint8Array) return `b${latin1(term)}`
  if (typeof term === 'number') return `n${term}`
  return Buffer.from(encodeTerm(term)).toString('latin1')
}
