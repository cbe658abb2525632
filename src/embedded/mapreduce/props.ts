/**
 * Erlang proplists. The first entry with a given key wins.
 * Source: Erlang/OTP stdlib proplists.erl `get_value/3`.
 */

import { latin1 } from '../../kernel/bytes.ts'
import { isAtomOf, pairOf, isAtom, atom, isList, tuple, type Term } from '../terms/external-term.ts'

/** Looks up a binary key. */
export function memberOf(props: readonly Term[], name: string): Term | undefined {
  return props.map(pairOf).find(([key]) => binaryText(key) === name)?.[1]
}

/** Looks up an atom key. A bare atom means `{atom, true}`. */
export function optionOf(props: readonly Term[], name: string): Term | undefined {
  const pairs = props.map((prop) => (isAtom(prop) ? [prop, atom('true')] : pairOf(prop)))
  return pairs.find(([key]) => isAtomOf(key, name))?.[1]
}

/** The pairs of a JSON object: `{struct, Pairs}`. */
export function structOf(term: Term | undefined): readonly Term[] | undefined {
  const [tag, props] = pairOf(term)
  return isAtomOf(tag, 'struct') && isList(props) ? props : undefined
}

export function struct(props: Term): Term {
  return tuple(atom('struct'), props)
}

/** A JSON object whose names are atoms. */
export function structFrom(members: Readonly<Record<string, Term>>): Term {
  return struct(Object.entries(members).map(([name, value]) => tuple(atom(name), value)))
}

/** Decodes a binary as Latin-1. Returns undefined for other terms. */
export function binaryText(term: Term | undefined): string | undefined {
  return term instanceof Uint8Array ? latin1(term) : undefined
}
