/**
 * Checks a job that is an Erlang term (`application/x-erlang-binary`), as Riak does.
 *
 *     [{inputs, I}, {query, [{map, Fun, Arg, Keep} | {reduce, …} | {link, Bucket, Tag, Keep}]}, {timeout, Ms}]
 *
 * Pure. Funs (`{qfun, F}`) are compiled Erlang code, which cannot run here.
 *
 * Source: basho/riak_kv src/riak_kv_mapred_term.erl.
 */

import {
  TermError,
  atom,
  chars,
  decodeTerm,
  isAtom,
  isAtomNamed,
  isList,
  isTuple,
  tuple,
  pairElements,
  tupleElements,
  type Term,
} from '../terms/external-term.ts'
import { limits } from '../../common/limits.ts'
import {
  indexInputs,
  parseBucketTerm,
  isNull,
  undefinedTerm,
  type Job,
  type JobInputs,
  type Phase,
  type PhaseFunction,
} from './job.ts'
import { invalidJob, JobFailedError } from './job-errors.ts'
import { parseJobTimeout } from './parse-json-job.ts'
import { getOption } from './proplists.ts'

/** Maximum size of an Erlang term job, which is parsed without yielding. */
const mapReduceTermJobBytesMax = 1_048_576

function invalidTermJob(reason: Term): JobFailedError {
  return new JobFailedError({ kind: 'invalid-term', reason })
}

/** @throws JobFailedError */
export function parseTermJob(bytes: Uint8Array): Job {
  if (bytes.length > mapReduceTermJobBytesMax) {
    throw invalidTermJob(tuple(atom('too_large'), bytes.length))
  }
  const props = readProps(bytes)
  const inputs = parseInputs(getOption(props, 'inputs') ?? undefinedTerm)
  const phases = parsePhases(getOption(props, 'query') ?? undefinedTerm)
  return { inputs, phases, timeoutMs: parseJobTimeout(getOption(props, 'timeout')) }
}

function readProps(bytes: Uint8Array): readonly Term[] {
  let term: Term
  try {
    term = decodeTerm(bytes)
  } catch (error) {
    if (error instanceof TermError) throw invalidTermJob(atom('badarg'))
    throw error
  }
  if (!isList(term)) throw invalidTermJob(atom('function_clause'))
  return term
}

function parseInputs(term: Term): JobInputs {
  const bucket = parseBucketTerm(term)
  if (bucket !== undefined) return { kind: 'bucket', of: bucket }
  if (isList(term)) return keyInputs(term)
  return (isTuple(term) ? tupleInputs(term.tuple) : undefined) ?? throwInvalidInputs(term)
}

function throwInvalidInputs(term: Term): never {
  const message =
    'Inputs must be a binary bucket, a tuple of bucket and key-filters, a list of target tuples, or a search, index, or modfun tuple:'
  throw invalidJob('inputs', tuple(chars(message), term))
}

function keyInputs(list: readonly Term[]): JobInputs {
  const index = list.findIndex((input) => !isTarget(input))
  if (index === -1) return { kind: 'keys', list }
  const message = chars('Inputs target tuples must be {B,K} or {{B,K},KeyData}:')
  throw invalidJob('inputs', tuple(message, list.slice(index)))
}

/** `{B,K}`, `{{B,K},KeyData}` or `{{{T,B},K},KeyData}`. */
function isTarget(input: Term): boolean {
  const [first, second] = pairElements(input)
  if (first instanceof Uint8Array) return second instanceof Uint8Array
  const [bucket, key] = pairElements(first)
  return parseBucketTerm(bucket) !== undefined && key instanceof Uint8Array
}

function tupleInputs(elements: readonly Term[]): JobInputs | undefined {
  const [tag, second, third, ...rest] = elements
  if (tag === undefined || second === undefined) return undefined
  if (!isAtom(tag)) {
    const of = parseBucketTerm(tag)
    const isFiltered = of !== undefined && elements.length === 2 && isList(second)
    return isFiltered ? { kind: 'filtered', of, filters: second } : undefined
  }
  if (tag.atom === 'search' && (elements.length === 3 || elements.length === 4)) {
    return { kind: 'search' }
  }
  if (third === undefined) return undefined
  const [last] = rest
  const isNamed = isAtom(second) && isAtom(third) && last !== undefined && elements.length === 4
  if (tag.atom === 'modfun' && isNamed) {
    return { kind: 'function', module: second.atom, function: third.atom, arg: last }
  }
  const of = parseBucketTerm(second)
  if (tag.atom !== 'index' || of === undefined || rest.length < 1 || rest.length > 2) {
    return undefined
  }
  return indexInputs(of, third, rest)
}

function parsePhases(term: Term): readonly Phase[] {
  if (!isList(term))
    throw invalidJob('query', tuple(chars('Query takes a list of step tuples'), term))
  if (term.length > limits.mapReducePhasesMax) throw invalidJob('query', atom('too_many_phases'))
  return term.map((phase) => parsePhase(phase) ?? badPhase(phase))
}

/** Riak crashes on an invalid phase while it builds the pipe. */
function badPhase(phase: Term): never {
  throw invalidTermJob(tuple(atom('function_clause'), phase))
}

function parsePhase(phase: Term): Phase | undefined {
  if (!isTuple(phase) || phase.tuple.length !== 4) return undefined
  const [kind, first, second, keep] = phase.tuple
  if (kind === undefined || first === undefined || second === undefined) return undefined
  const isKept = isAtomNamed(keep, 'true')
  const name = isAtom(kind) ? kind.atom : ''
  if (name === 'link')
    return { kind: 'link', bucket: parseLinkFilter(first), tag: parseLinkFilter(second), isKept }
  if (name !== 'map' && name !== 'reduce') return undefined
  return { kind: name, function: phaseFunction(first), arg: second, isKept }
}

function parseLinkFilter(term: Term): Uint8Array | undefined {
  return term instanceof Uint8Array ? term : undefined
}

function phaseFunction(term: Term): PhaseFunction {
  const [tag, first, second] = tupleElements(term)
  const kind = isAtom(tag) ? tag.atom : ''
  if (first === undefined || isNull(term)) return { kind: 'unknown', term }
  if (kind === 'modfun' && isAtom(first) && isAtom(second)) {
    return { kind: 'modfun', module: first.atom, function: second.atom }
  }
  if (kind === 'strfun' || kind === 'jsanon') return { kind, of: first }
  return kind === 'jsfun' ? { kind, name: first } : { kind: 'unknown', term }
}
