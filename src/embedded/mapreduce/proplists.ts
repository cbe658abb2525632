/**
 * Erlang proplists. The first entry with a given key wins.
 * Source: Erlang/OTP stdlib proplists.erl `get_value/3`.
 */

import { latin1 } from '../../common/encoding/bytes.ts'
import {
  isAtomNamed,
  pairElements,
  isAtom,
  atom,
  isList,
  tuple,
  type Term,
} from '../terms/external-term.ts'

/** Looks up a binary key. */
export function getMember(props: readonly Term[], name: string): Term | undefined {
  return props.map(pairElements).find(([key]) => binaryText(key) === name)?.[1]
}

/** Looks up an atom key. A bare atom means `{atom, true}`. */
export function getOption(props: readonly Term[], name: string): Term | undefined {
  const pairs = props.map((prop) => (isAtom(prop) ? [prop, atom('true')] : pairElements(prop)))
  return pairs.find(([key]) => isAtomNamed(key, name))?.[1]
}

/** The pairs of a JSON object: `{struct, Pairs}`. */
export function structMembers(term: Term | undefined): readonly Term[] | undefined {
  const [tag, props] = pairElements(term)
  return isAtomNamed(tag, 'struct') && isList(props) ? props : undefined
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
