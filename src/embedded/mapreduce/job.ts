/**
 * A parsed MapReduce job: inputs, phases, timeout.
 *
 *     inputs ──▶ phase 0 ──▶ phase 1 ──▶ … ──▶ last phase
 *                   └ keep ──▶ client             └ keep ──▶ client
 *
 * Values are terms, whatever language the job is written in, as in Riak.
 *
 * Source: basho/riak_kv src/riak_kv_mrc_pipe.erl (types of a job).
 */

import { noBytes, compareBytes } from '../../common/encoding/bytes.ts'
import { defaultType } from '../ring/preflist.ts'
import {
  atom,
  isAtomNamed,
  isList,
  tuple,
  pairElements,
  type Term,
  isInteger,
} from '../terms/external-term.ts'
import type { BucketId } from '../objects/requests.ts'
import { parseIntTerm } from '../objects/index-entries.ts'
import { binaryText } from './proplists.ts'
import { invalidJob } from './job-errors.ts'

export interface JobBucket extends BucketId {
  /** Set if the job names the type `default` explicitly. Riak treats that as a separate, always empty bucket. */
  readonly isVoid?: boolean
}

/** The source of a job's inputs. `of` is the bucket to list or query. */
export type JobInputs =
  /** Each `{B,K}`, `{{B,K},KeyData}` or `{{{T,B},K},KeyData}`; never empty in JSON. */
  | { readonly kind: 'keys'; readonly list: readonly Term[] }
  | { readonly kind: 'bucket'; readonly of: JobBucket }
  /** The filters are not validated until the job runs. */
  | { readonly kind: 'filtered'; readonly of: JobBucket; readonly filters: readonly Term[] }
  | {
      readonly kind: 'index'
      readonly of: JobBucket
      readonly field: Uint8Array
      /** Equal bounds mean an exact match. */
      readonly from: Uint8Array
      readonly to: Uint8Array
      readonly isRange: boolean
    }
  | {
      readonly kind: 'function'
      readonly module: string
      readonly function: string
      readonly arg: Term
    }
  /** Riak Search, which has been removed from Riak. */
  | { readonly kind: 'search' }

/** The function of a map or reduce phase. `of` is its source code, or the object that stores it. */
export type PhaseFunction =
  | { readonly kind: 'modfun'; readonly module: string; readonly function: string }
  /** Inline or stored Erlang source. Disallowed, as in Riak's default configuration. */
  | { readonly kind: 'strfun'; readonly of: Term }
  /** Inline or stored JavaScript source. */
  | { readonly kind: 'jsanon'; readonly of: Term }
  | { readonly kind: 'jsfun'; readonly name: Term }
  /** Any other function spec. Only possible in Erlang term jobs. */
  | { readonly kind: 'unknown'; readonly term: Term }

export type Phase =
  | {
      readonly kind: 'map' | 'reduce'
      readonly function: PhaseFunction
      /** The atom `none` if the phase has no argument. */
      readonly arg: Term
      readonly isKept: boolean
    }
  | {
      readonly kind: 'link'
      /** Undefined matches any bucket. */
      readonly bucket: Uint8Array | undefined
      readonly tag: Uint8Array | undefined
      readonly isKept: boolean
    }

export interface Job {
  readonly inputs: JobInputs
  readonly phases: readonly Phase[]
  readonly timeoutMs: number
}

/**
 * Reads a bucket from a term: a name, or `{Type, Name}`.
 * @returns undefined for anything else.
 */
export function parseBucketTerm(term: Term | undefined): JobBucket | undefined {
  if (term instanceof Uint8Array) return { type: defaultType, bucket: term }
  const [type, bucket] = pairElements(term)
  const isTyped = type instanceof Uint8Array && bucket instanceof Uint8Array
  if (!isTyped) return undefined
  return defaultType.equals(type) ? { type, bucket, isVoid: true } : { type, bucket }
}

/** The inverse of `parseBucketTerm`. Omits the default type. */
export function bucketTerm(bucketId: JobBucket): Term {
  const isUntyped = defaultType.equals(bucketId.type) && bucketId.isVoid !== true
  return isUntyped ? bucketId.bucket : tuple(bucketId.type, bucketId.bucket)
}

export const undefinedTerm: Term = atom('undefined')

/** Builds the input for one key. Typed buckets require key data. */
export function inputTerm(bucketId: JobBucket, key: Uint8Array): Term {
  const bucket = bucketTerm(bucketId)
  return bucket instanceof Uint8Array
    ? tuple(bucket, key)
    : tuple(tuple(bucket, key), undefinedTerm)
}

/** The object that an input names. */
export interface InputKey extends JobBucket {
  readonly key: Uint8Array
}

export interface MapTarget {
  readonly at: InputKey
  /** `{Bucket, Key}` as Riak prints it. */
  readonly bkey: Term
  readonly keyData: Term
}

/** Returns the object that a map input refers to, or undefined if the term is not a valid input. */
export function parseMapTarget(input: Term): MapTarget | undefined {
  const [first, second] = pairElements(input)
  if (first !== undefined && second !== undefined) {
    // {{B,K},KeyData}: Riak treats any pair in the first position as bucket and key.
    return pairElements(first).length > 0
      ? makeTarget(first, second)
      : makeTarget(input, undefinedTerm)
  }
  if (!isList(input)) return undefined
  const [bucket, key, data, type] = input
  if (bucket === undefined || key === undefined || input.length > 4) return undefined
  const keyData = data === undefined || isNull(data) ? undefinedTerm : data
  return makeTarget(tuple(type === undefined ? bucket : tuple(type, bucket), key), keyData)
}

/** Riak looks up invalid names as well, and never finds them. */
function makeTarget(bkey: Term, keyData: Term): MapTarget {
  const [bucket, key] = pairElements(bkey)
  const bucketId = parseBucketTerm(bucket)
  if (bucketId !== undefined && key instanceof Uint8Array)
    return { at: { ...bucketId, key }, bkey, keyData }
  return { at: invalidKey, bkey, keyData }
}

const invalidKey: InputKey = { type: defaultType, bucket: noBytes, key: noBytes, isVoid: true }

export function isNull(term: Term): boolean {
  return isAtomNamed(term, 'null')
}

/*
 * Inputs from a secondary index: the field and its terms, checked as Riak checks them. Pure.
 * Source: basho/riak_kv src/riak_index.erl `parse_fields/1`.
 */

/**
 * Converts an index term to query text, with integers in decimal.
 * @returns undefined if it is invalid.
 */
function termText(field: string, value: Term): Uint8Array | undefined {
  if (field.endsWith('_int')) {
    if (isInteger(value)) return Buffer.from(String(value))
    const isText = value instanceof Uint8Array && parseIntTerm(value) !== undefined
    return isText ? value : undefined
  }
  return value instanceof Uint8Array ? value : undefined
}

/**
 * @param terms - one for an exact match, two for a range.
 * @throws JobFailedError listing all errors.
 */
export function indexInputs(of: JobBucket, index: Term, terms: readonly Term[]): JobInputs {
  const rawName = binaryText(index) ?? ''
  const name = rawName.toLowerCase()
  const field = Buffer.from(name, 'latin1')
  const isKnown = name === '$bucket' || name === '$key' || /_(?:bin|int)$/.test(name)
  if (!isKnown) throw invalidJob('inputs', [tuple(atom('unknown_field_type'), field)])
  const texts = terms.map((term) => termText(name, term))
  const bad = terms.filter((_term, at) => texts[at] === undefined)
  if (bad.length > 0) {
    const reasons = bad.map((term) => tuple(atom('field_parsing_failed'), tuple(field, term)))
    throw invalidJob('inputs', reasons)
  }
  // The bounds of a range may be in either order.
  const [first = noBytes, second = first] = texts
  const isInOrder = name.endsWith('_int')
    ? (parseIntTerm(first) ?? 0n) <= (parseIntTerm(second) ?? 0n)
    : compareBytes(first, second) <= 0
  const [from, to] = isInOrder ? [first, second] : [second, first]
  return { kind: 'index', of, field, from, to, isRange: compareBytes(from, to) !== 0 }
}
