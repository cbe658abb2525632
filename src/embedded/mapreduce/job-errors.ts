/**
 * Job failures as Riak terms, which each protocol formats itself. Cases in which Riak crashes before the job starts
 * throw `ErlangError` instead.
 * Source: basho/riak_kv src/riak_kv_mapred_json.erl `jsonify_pipe_error/2`, riak_kv_wm_mapred.erl `format_error/1`,
 * riak_kv_pb_mapred.erl `process_stream/3`.
 */

import { atom, tuple, type Term } from '../terms/external-term.ts'
import { prettyTerm } from '../terms/pretty-term.ts'
import { structFrom } from './proplists.ts'

export type JobFailure =
  /** The request body is not a job. */
  | { readonly kind: 'not-json' | 'missing-field' | 'too-large' }
  | { readonly kind: 'invalid-json'; readonly reason: Term }
  /** Its inputs or its query are invalid. */
  | { readonly kind: 'invalid'; readonly part: 'inputs' | 'query'; readonly reason: Term }
  /** An invalid job in Erlang term format. */
  | { readonly kind: 'invalid-term'; readonly reason: Term }
  /** An invalid phase, identified by its index or its Riak Pipe fitting name. */
  | { readonly kind: 'refused'; readonly phase: Term; readonly text: string }
  /** A phase failed while running: `{struct, […]}`, which both protocols show as JSON. */
  | { readonly kind: 'phase'; readonly details: Term }
  /** The inputs could not be sent. */
  | { readonly kind: 'inputs'; readonly reason: Term }
  | { readonly kind: 'timeout' }
  /** Too many jobs are running, or they use too much memory. */
  | { readonly kind: 'overload' }

export class JobFailedError extends Error {
  readonly failure: JobFailure

  constructor(failure: JobFailure) {
    super(`a job failed: ${failure.kind}`)
    this.name = 'JobFailedError'
    this.failure = failure
  }
}

/** Creates the error for invalid inputs or an invalid query. */
export function invalidJob(part: 'inputs' | 'query', reason: Term): JobFailedError {
  return new JobFailedError({ kind: 'invalid', part, reason })
}

/** Riak truncates printed terms to about this length. */
const printedChars = 500

/** Prints a term into a binary, so that it can be sent in JSON. */
function printedBinary(term: Term): Term {
  return Buffer.from(prettyTerm(term, { limitChars: printedChars }), 'latin1')
}

function phaseFailed(members: Readonly<Record<string, Term>>): JobFailedError {
  return new JobFailedError({ kind: 'phase', details: structFrom(members) })
}

/**
 * A function failed on an input.
 * @param phase - its number, or `listkeys`.
 */
export function inputFailed(
  phase: number | string,
  error: Term,
  input: Term,
  type: ErlangError['class'] | 'result' = 'error',
): JobFailedError {
  return phaseFailed({
    phase: typeof phase === 'number' ? phase : Buffer.from(phase),
    error: printedBinary(error),
    input: printedBinary(input),
    type: Buffer.from(type),
    stack: printedBinary([]),
  })
}

/** A phase's worker could not start: its function is not allowed, or does not exist. */
export function workerNotStarted(phase: number, input: Term): JobFailedError {
  return inputFailed(phase, [atom('worker_startup_failed')], input, 'result')
}

/** A map function returned something other than a list, or a JavaScript call failed. */
export function inputRejected(phase: number, error: Term, input: Term): JobFailedError {
  return phaseFailed({ phase, error: printedBinary(error), input: printedBinary(input) })
}

/** A reduce function failed in its last call: its worker exits with `{Reason, Stack}`. */
export function reduceFailed(phase: number, reason: Term): JobFailedError {
  return reduceExited(phase, tuple(reason, []))
}

export function reduceExited(phase: number, reason: Term): JobFailedError {
  const error = printedBinary(reason)
  const none = atom('null')
  return phaseFailed({ phase, error, input: none, type: none, stack: none })
}

export function inputsFailed(reason: Term): JobFailedError {
  return new JobFailedError({ kind: 'inputs', reason })
}

/**
 * An Erlang exception, thrown for input that crashes Riak. Clients see its class and reason. In place of Riak's full
 * stack trace it has only the terms that clients match on.
 */
export class ErlangError extends Error {
  override readonly name = 'ErlangError'
  readonly class: 'error' | 'exit' | 'throw'
  readonly reason: Term
  readonly stackTerms: readonly Term[]

  constructor(
    reason: Term,
    kind: ErlangError['class'] = 'error',
    stackTerms: readonly Term[] = [],
  ) {
    super('emulated Erlang exception')
    this.class = kind
    this.reason = reason
    this.stackTerms = stackTerms
  }
}
