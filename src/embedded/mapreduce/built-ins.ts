/**
 * The functions of Riak's `riak_kv_mapreduce` module, including their errors. They yield to the event loop on long
 * lists.
 *
 * Source: basho/riak_kv src/riak_kv_mapreduce.erl.
 */

import {
  atom,
  integer,
  isAtomNamed,
  isFloat,
  isInteger,
  isList,
  isTuple,
  tuple,
  tupleElements,
  pairElements,
  type Term,
} from '../terms/external-term.ts'
import type { RiakObject } from '../objects/riak-object.ts'
import { ErlangError } from './job-errors.ts'
import type { MapTarget } from './job.ts'
import { contentTerms, objectTerm } from './object-term.ts'
import { getMember, binaryText, structMembers } from './proplists.ts'
import { compareTerms, termId } from './term-order.ts'
import { type TimeSlicer, stepsPerClockCheck } from './flow.ts'

/** A map input and its object, which is undefined if not found. */
export interface MapArgument {
  readonly target: MapTarget
  readonly object: RiakObject | undefined
}

/**
 * @returns a list; anything else fails the job.
 * @throws ErlangError
 */
export type BuiltInMap = (input: MapArgument, arg: Term) => Term

/** @throws ErlangError */
export type BuiltInReduce = (
  list: readonly Term[],
  timeSlicer: TimeSlicer,
) => Promise<readonly Term[]>

const notFound = tuple(atom('error'), atom('notfound'))

export const builtInMaps: ReadonlyMap<string, BuiltInMap> = new Map<string, BuiltInMap>([
  [
    'map_identity',
    ({ target, object }) => [object === undefined ? notFound : objectTerm(target.at, object)],
  ],
  ['map_object_value', (input, arg) => mapObjectValue(input, arg, (value) => [value])],
  ['map_object_value_list', (input, arg) => mapObjectValue(input, arg, (value) => value)],
])

function mapObjectValue(
  input: MapArgument,
  arg: Term,
  toResult: (value: Uint8Array) => Term,
): Term {
  const { object, target } = input
  if (object === undefined) return handleNotFound(target, arg)
  const [first, ...others] = object.values
  if (first !== undefined && others.length === 0) return toResult(first.value)
  throw new ErlangError(tuple(atom('badmatch'), contentTerms(object)))
}

function handleNotFound(target: MapTarget, arg: Term): Term {
  const action = binaryText(arg) ?? ''
  if (action === 'filter_notfound') return []
  if (action === 'include_notfound') return [notFound]
  if (action === 'include_keydata') return [target.keyData]
  const members = structMembers(arg) ?? []
  const value = members.length === 1 ? getMember(members, 'sub') : undefined
  if (value !== undefined) return value
  throw new ErlangError(atom('function_clause'))
}

/** `{not_found,…}` does not count as a value. */
function isDatum(term: Term): boolean {
  const elements = tupleElements(term)
  return !(
    (elements.length === 2 || elements.length === 3) &&
    isAtomNamed(elements[0], 'not_found')
  )
}

/** @returns undefined if either term is not a number. */
function add(a: Term, b: Term): Term | undefined {
  if (isInteger(a) && isInteger(b)) return integer(BigInt(a) + BigInt(b))
  const [x, y] = [a, b].map((term) =>
    isInteger(term) ? Number(term) : isFloat(term) ? term.float : undefined,
  )
  return x === undefined || y === undefined ? undefined : { float: x + y }
}

/** Creates a reduce function that transforms each element and drops undefined results. */
function mapping(change: (term: Term) => Term | undefined): BuiltInReduce {
  return async (list, timeSlicer) => {
    const changed: (Term | undefined)[] = []
    await timeSlicer.each(list, (term) => changed.push(change(term)))
    return changed.filter((term) => term !== undefined)
  }
}

const reduceSum: BuiltInReduce = async (list, timeSlicer) => {
  let sum: Term = 0
  await timeSlicer.each(list, (term) => {
    if (isDatum(term)) sum = add(term, sum) ?? throwBadarith()
  })
  return [sum]
}

const reduceCountInputs: BuiltInReduce = async (list, timeSlicer) => {
  let count: Term = 0
  await timeSlicer.each(list, (term) => {
    // Riak treats an integer as the count from an earlier call, so integer inputs are miscounted here too.
    count = add(isInteger(term) ? term : 1, count) ?? count
  })
  return [count]
}

const reduceSetUnion: BuiltInReduce = async (list, timeSlicer) => {
  const set = new Map<string, Term>()
  await timeSlicer.each(list, (term) => {
    set.getOrInsert(termId(term), term)
  })
  return [...set.values()]
}

function bucketAndKey(term: Term): Term {
  if (isList(term) && term.length === 2) return term
  const pair = pairElements(term)
  if (pair.length === 0) throw new ErlangError(tuple(atom('unhandled_entry'), term), 'throw')
  const keyed = pairElements(pair[0])
  return keyed.length === 0 ? pair : keyed
}

const reducePlistSum: BuiltInReduce = async (list, timeSlicer) => {
  const sums = new Map<string, { readonly key: Term; value: Term }>()
  await timeSlicer.each(isTuple(list[0]) ? list : flatten(list), (term) => {
    const [key, value] = pairElements(term)
    if (key === undefined || value === undefined) throw new ErlangError(atom('function_clause'))
    const id = termId(key)
    const known = sums.get(id)
    if (known === undefined) sums.set(id, { key, value })
    else known.value = add(value, known.value) ?? throwBadarith()
  })
  return [...sums.values()].map(({ key, value }) => tuple(key, value))
}

function flatten(list: readonly Term[]): readonly Term[] {
  return list.flatMap((term) => (isList(term) ? flatten(term) : [term]))
}

function throwBadarith(): never {
  throw new ErlangError(atom('badarith'))
}

function toInteger(term: Term): Term {
  if (isInteger(term)) return term
  const chars = term instanceof Uint8Array ? [...term] : isList(term) ? term : undefined
  if (chars === undefined) throw new ErlangError(atom('function_clause'))
  const isText = chars.every((code) => typeof code === 'number')
  const text = isText ? String.fromCharCode(...chars) : ''
  if (/^[+-]?[0-9]+$/.test(text)) return integer(BigInt(text.replace('+', '')))
  throw new ErlangError(atom('badarg'))
}

/** A merge sort that yields to the event loop. */
const reduceSort: BuiltInReduce = async (list, timeSlicer) => {
  if (list.length <= stepsPerClockCheck) return list.toSorted(compareTerms)
  const half = Math.floor(list.length / 2)
  const a = await reduceSort(list.slice(0, half), timeSlicer)
  if (timeSlicer.isExpired()) await timeSlicer.next()
  const b = await reduceSort(list.slice(half), timeSlicer)
  const merged: Term[] = []
  let indexA = 0
  let indexB = 0
  while (merged.length < list.length) {
    const left = a[indexA]
    const right = b[indexB]
    const isLeft = right === undefined || (left !== undefined && compareTerms(left, right) <= 0)
    merged.push((isLeft ? a[indexA++] : b[indexB++]) ?? [])
    if (merged.length % stepsPerClockCheck === 0 && timeSlicer.isExpired()) await timeSlicer.next()
  }
  return merged
}

export const builtInReduces: ReadonlyMap<string, BuiltInReduce> = new Map<string, BuiltInReduce>([
  [
    'reduce_identity',
    async (list, timeSlicer) => (await mapping(bucketAndKey)(list, timeSlicer)).toReversed(),
  ],
  ['reduce_set_union', reduceSetUnion],
  ['reduce_sum', reduceSum],
  ['reduce_plist_sum', reducePlistSum],
  ['reduce_sort', reduceSort],
  ['reduce_count_inputs', reduceCountInputs],
  ['reduce_string_to_integer', mapping((term) => (isDatum(term) ? toInteger(term) : undefined))],
])
