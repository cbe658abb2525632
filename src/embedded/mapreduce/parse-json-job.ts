/**
 * Parses a JSON job, with Riak's validation order and error messages.
 *
 *     {"inputs": I, "query": [{"map": {…}}, {"reduce": {…}}, {"link": {…}}], "timeout": ms}
 *
 * It yields to the event loop, so that a multi-megabyte job does not block the thread.
 *
 * Source: basho/riak_kv src/riak_kv_mapred_json.erl `parse_request/1`.
 */

import { utf8, latin1 } from '../../common/encoding/bytes.ts'
import { defaultType } from '../ring/preflist.ts'
import {
  atom,
  chars,
  isFloat,
  isInteger,
  isList,
  tuple,
  pairElements,
  type Term,
  isAtomNamed,
} from '../terms/external-term.ts'
import { limits } from '../../common/limits.ts'
import { ErlangError, invalidJob, JobFailedError } from './job-errors.ts'
import {
  parseBucketTerm,
  type JobBucket,
  type JobInputs,
  type Phase,
  type PhaseFunction,
  indexInputs,
  type Job,
} from './job.ts'
import { jsonIolist } from './json-writer.ts'
import { getMember, structMembers, binaryText, struct } from './proplists.ts'
import { readJson } from './json-reader.ts'
import type { TimeSlicer } from './flow.ts'
import inputFormats from './input-formats.json' with { type: 'json' }

/** Riak's default job timeout. */
const mapReduceTimeoutMsDefault = 60_000

/** Maximum request size. A list of 100,000 keys is about 5 MiB. */
const mapReduceJobBytesMax = 16_777_216

/** @throws JobFailedError, ErlangError */
export async function parseJsonJob(bytes: Uint8Array, timeSlicer: TimeSlicer): Promise<Job> {
  if (bytes.length > mapReduceJobBytesMax) throw new JobFailedError({ kind: 'too-large' })
  const props = structMembers(await parseBody(bytes, timeSlicer))
  if (props === undefined) throw new JobFailedError({ kind: 'not-json' })
  const timeoutMs = parseJobTimeout(getMember(props, 'timeout'))
  const inputs = getMember(props, 'inputs')
  const query = getMember(props, 'query')
  if (inputs === undefined || query === undefined) {
    throw new JobFailedError({ kind: 'missing-field' })
  }
  const checked = await checkInputs(inputs, timeSlicer)
  return { inputs: checked, phases: parseQuery(query), timeoutMs }
}

async function parseBody(bytes: Uint8Array, timeSlicer: TimeSlicer): Promise<Term> {
  const parsed = await timeSlicer.run(readJson(bytes))
  if (parsed.kind === 'term') return parsed.term
  if (parsed.kind === 'invalid') throw new JobFailedError({ ...parsed, kind: 'invalid-json' })
  throw new JobFailedError({ kind: parsed.kind === 'bad-utf8' ? 'not-json' : 'too-large' })
}

async function checkInputs(inputs: Term, timeSlicer: TimeSlicer): Promise<JobInputs> {
  const other = otherInputs(inputs)
  if (other !== undefined) return other
  const entries = isList(inputs) ? inputs : []
  if (entries.length === 0) throw invalidJob('inputs', chars('No inputs were given.\n'))
  const list: Term[] = []
  await timeSlicer.each(entries, (input) => list.push(keyInput(input)))
  return { kind: 'keys', list }
}

/** Builds an error message like Riak's parser, from strings and JSON-encoded terms. */
const errorIolist = (...parts: readonly (string | Term)[]): Term =>
  parts.map((part) => (typeof part === 'string' ? chars(part) : jsonIolist(part)))

function invalidInput(term: Term): JobFailedError {
  const head = ['Unrecognized format of "inputs" field:', '   ']
  return invalidJob('inputs', errorIolist(...head, term, '\n\n', ...inputFormats))
}

/**
 * Checks one input of a list.
 * @throws JobFailedError
 */
export function keyInput(input: Term): Term {
  if (!isList(input)) throw invalidInput(input)
  const [bucket, key, keyData, type] = input
  const hasKey = bucket instanceof Uint8Array && key instanceof Uint8Array
  if (!hasKey) throw invalidInput(input)
  if (input.length === 2) return tuple(bucket, key)
  if (keyData === undefined || input.length > 4) throw invalidInput(input)
  if (type === undefined) return tuple(tuple(bucket, key), keyData)
  if (!(type instanceof Uint8Array)) throw invalidInput(input)
  return tuple(tuple(tuple(type, bucket), key), keyData)
}

/**
 * Parses all input types except a key list, for which it returns undefined (see `keyInput`).
 * @throws JobFailedError
 */
function otherInputs(term: Term): JobInputs | undefined {
  if (term instanceof Uint8Array) {
    return { kind: 'bucket', of: { type: defaultType, bucket: term } }
  }
  if (isList(term)) {
    const of = parseBucketTerm({ tuple: term })
    return of === undefined ? undefined : { kind: 'bucket', of }
  }
  const props = structMembers(term)
  if (props === undefined) throw invalidInput(term)
  return structInputs(props, term)
}

function structInputs(props: readonly Term[], term: Term): JobInputs {
  const member = (name: string): Term | undefined => getMember(props, name)
  const module = member('module')
  const name = member('function')
  const arg = member('arg')
  if (module !== undefined && name !== undefined && arg !== undefined) {
    return { kind: 'function', module: nameText(module), function: nameText(name), arg }
  }
  const bucket = member('bucket')
  const index = member('index')
  const query = member('query')
  if ((bucket !== undefined || index !== undefined) && query !== undefined) {
    return { kind: 'search' }
  }
  if (bucket !== undefined && index !== undefined) {
    const key = member('key')
    const start = member('start')
    const end = member('end')
    const isRange = start !== undefined && end !== undefined
    const terms = key !== undefined ? [key] : isRange ? [start, end] : undefined
    if (terms !== undefined) return indexInputs(jsonBucket(bucket), index, terms)
  }
  const filters = member('key_filters')
  if (bucket === undefined || filters === undefined) throw invalidInput(term)
  if (!isList(filters)) throw new ErlangError(atom('badarg'))
  if (filters.length === 0) throw invalidInput(term)
  return { kind: 'filtered', of: jsonBucket(bucket), filters }
}

/** @throws ErlangError */
function nameText(term: Term): string {
  if (term instanceof Uint8Array) return utf8(term)
  throw new ErlangError(atom('badarg'))
}

/**
 * `"bucket"`, or `["type","bucket"]`.
 * @throws ErlangError
 */
function jsonBucket(term: Term): JobBucket {
  const found = parseBucketTerm(isList(term) ? { tuple: term } : term)
  if (found !== undefined) return found
  throw new ErlangError(atom('function_clause'))
}

/** @throws JobFailedError */
export function parseQuery(query: Term): readonly Phase[] {
  if (!isList(query)) {
    throw invalidQuery('The value of the "query" field was not a list:\n   ', query, '\n')
  }
  if (query.length > limits.mapReducePhasesMax) {
    throw invalidQuery(`More than ${limits.mapReducePhasesMax} phases.\n`)
  }
  return query.map((phase, index) => parsePhase(phase, index === query.length - 1))
}

const invalidQuery = (...parts: readonly (string | Term)[]): JobFailedError =>
  invalidJob('query', errorIolist(...parts))

function parsePhase(phase: Term, isLast: boolean): Phase {
  const [member, ...others] = structMembers(phase) ?? []
  const [name, value] = pairElements(member)
  const spec = structMembers(value)
  const kind = binaryText(name)
  const isKnown = kind === 'map' || kind === 'reduce' || kind === 'link'
  if (!isKnown || spec === undefined || others.length > 0) {
    throw invalidQuery(
      'Unrecognized format of query phase:\n   ',
      phase,
      '\n\nValid formats are:\n   {"map":{...spec...}}\n   {"reduce":{...spec...}}\n   {"link:{...spec}}\n',
    )
  }
  const keep = getMember(spec, 'keep')
  const isKept = keep === undefined ? isLast : isAtomNamed(keep, 'true')
  if (keep !== undefined && !isKept && !isAtomNamed(keep, 'false')) {
    throw invalidQuery('The "keep" field was not a boolean value in:\n   ', phase, '\n')
  }
  if (kind === 'link') return linkPhase(spec, isKept)
  const arg = getMember(spec, 'arg') ?? atom('none')
  return { kind, function: phaseFunction(spec), arg, isKept }
}

function linkPhase(spec: readonly Term[], isKept: boolean): Phase {
  const wildcard = Buffer.from('_')
  const bucket = getMember(spec, 'bucket') ?? wildcard
  const tag = getMember(spec, 'tag') ?? wildcard
  if (!(bucket instanceof Uint8Array) || !(tag instanceof Uint8Array)) {
    throw invalidQuery(
      'Invalid link step specification:\n   ',
      struct(spec),
      '\n\n "bucket" and "tag" fields must have string values.\n',
    )
  }
  const unlessWildcard = (name: Uint8Array): Uint8Array | undefined =>
    wildcard.equals(name) ? undefined : name
  return { kind: 'link', bucket: unlessWildcard(bucket), tag: unlessWildcard(tag), isKept }
}

function phaseFunction(spec: readonly Term[]): PhaseFunction {
  const language = getMember(spec, 'language')
  const name = binaryText(language)
  if (name === 'javascript') return javascriptFunction(spec)
  if (name === 'erlang') return erlangFunction(spec)
  const shown = ['   ', struct(spec), '\n'] as const
  throw language === undefined
    ? invalidQuery('No "language" was specified for the phase:\n', ...shown)
    : invalidQuery('Unknown language ', language, ' in phase:\n', ...shown)
}

const functionFormatsHeading = '\n\nFunctions may be specified by:\n'

function javascriptFunction(spec: readonly Term[]): PhaseFunction {
  const source = getMember(spec, 'source')
  if (source !== undefined) return { kind: 'jsanon', of: source }
  const name = getMember(spec, 'name')
  if (name !== undefined) return { kind: 'jsfun', name }
  const bucket = getMember(spec, 'bucket')
  const key = getMember(spec, 'key')
  const shown = struct(spec)
  if (bucket === undefined) {
    throw invalidQuery(
      'No function specified in Javascript phase:\n   ',
      shown,
      `${functionFormatsHeading}   - a "source" field, with source for a Javascript function\n` +
        '   - a "name" field, naming a predefined Javascript function\n' +
        '   - "bucket" and "key" fields, specifying a Riak object containing Javascript function source\n',
    )
  }
  if (key === undefined) {
    throw invalidQuery(
      'Javascript phase was missing a "key" field to match the "bucket" field, pointing to the function to evaluate in:   ',
      shown,
      '\n',
    )
  }
  return { kind: 'jsanon', of: tuple(bucket, key) }
}

function erlangFunction(spec: readonly Term[]): PhaseFunction {
  const member = (name: string): Term | undefined => getMember(spec, name)
  const source = member('source')
  const bucket = member('bucket')
  const key = member('key')
  const module = member('module')
  const name = member('function')
  const hasStored = bucket !== undefined || key !== undefined
  const hasNames = module !== undefined || name !== undefined
  const isText = source instanceof Uint8Array || isList(source)
  if (isText && !hasStored && !hasNames) return { kind: 'strfun', of: source }
  const isStored = bucket instanceof Uint8Array && key instanceof Uint8Array
  if (source === undefined && isStored && !hasNames) {
    return { kind: 'strfun', of: tuple(bucket, key) }
  }
  const isNamed = module instanceof Uint8Array && name instanceof Uint8Array
  if (source === undefined && !hasStored && isNamed) return namedFunction(module, name, spec)
  throw invalidQuery(
    'No function specified in Erlang phase:\n   ',
    struct(spec),
    `${functionFormatsHeading}   - a "source" field, with source for an Erlang function\n` +
      '   - "module" and "function" fields, specifying an Erlang module and function\n' +
      '   - "bucket" and "key" fields, specifying a Riak object containing Erlang function source\n',
  )
}

/** Erlang's limit for atoms. */
const atomCharsMax = 255

function namedFunction(module: Uint8Array, name: Uint8Array, spec: readonly Term[]): PhaseFunction {
  for (const [field, bytes] of Object.entries({ module, function: name })) {
    if (bytes.length <= atomCharsMax) continue
    const message = `Could not convert "${field}" field value to an atom in:   `
    throw invalidQuery(message, struct(spec), '\n')
  }
  return { kind: 'modfun', module: latin1(module), function: latin1(name) }
}

/** Uses the default timeout unless the term is a positive number. */
export function parseJobTimeout(term: Term | undefined): number {
  const integerMs = isInteger(term) ? Number(term) : NaN
  const ms = isFloat(term) ? Math.ceil(term.float) : integerMs
  const isUsable = Number.isFinite(ms) && ms > 0
  return isUsable ? Math.min(ms, 2 ** 31 - 1) : mapReduceTimeoutMsDefault
}
