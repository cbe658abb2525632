/**
 * A reduce phase: its function is called with a batch of inputs, then with its own output and the next
 * batch, and so on. The final output is passed downstream.
 *
 *     [1..20] ─▶ f ─▶ acc      acc ++ [21..40] ─▶ f ─▶ acc      …      rest ─▶ f ─▶ rows
 *
 * Invariants: each input is passed once; without any input the function is called once with an empty list. The
 * bytes held are counted (`flow.ts`).
 *
 * Source: basho/riak_kv src/riak_kv_w_reduce.erl.
 */

import {
  atom,
  isAtomNamed,
  isFloat,
  isInteger,
  isList,
  tuple,
  type Term,
} from '../terms/external-term.ts'
import type { JavascriptFunction } from '../javascript/javascript-engine.ts'
import type { RowStream, JobContext } from './flow.ts'
import { callJavascript, loadJavascript, errorTerm, splitJsonArray } from './javascript-calls.ts'
import { ErlangError, inputFailed, reduceExited, reduceFailed } from './job-errors.ts'
import { parseMapTarget } from './job.ts'
import { writeJson } from './json-writer.ts'
import { jsonArgument, thrownTerm } from './map-phase.ts'
import type { PhaseCall } from './phase-functions.ts'
import { getMember, getOption, structMembers } from './proplists.ts'
import { asTerms, asTexts, asValues, jsonToTerm, estimateRowBytes, type Rows } from './rows.ts'
import type { JsonValue } from '../../common/encoding/json.ts'

/** Inputs for one call of a reduce function (mapred_reduce_phase_batch_size). */
const mapReduceBatch = 20

/** Returns the number of inputs per call. Infinity means a single call at the end. */
export function reduceBatchSize(arg: Term): number {
  const option = (name: string): Term | undefined =>
    isList(arg) ? getOption(arg, name) : getMember(structMembers(arg) ?? [], name)
  const once = option('reduce_phase_only_1')
  if (isAtomNamed(once, 'true')) return Infinity
  const size = option('reduce_phase_batch_size')
  if (size === undefined) return mapReduceBatch
  if (isInteger(size)) return Number(size)
  // Any other term is greater than any number, in Erlang's order.
  return isFloat(size) ? size.float : Infinity
}

export type ReducePhase = Extract<PhaseCall, { readonly kind: 'reduce' }>

/** @param feedsMap - whether the next phase is a map, in which case results must be bucket/key pairs. */
export async function* runReduce(
  context: JobContext,
  phaseIndex: number,
  phase: ReducePhase,
  source: RowStream,
  feedsMap = false,
): RowStream {
  const reducer = createReducer(context, phaseIndex, phase)
  let hasInput = false
  for await (const inputs of source) {
    hasInput ||= inputs.list.length > 0
    await reducer.add(inputs)
  }
  const rows = await reducer.end()
  if (rows.list.length === 0) return
  if (phase.isKept) await context.keep({ phase: phaseIndex, rows })
  const bad = feedsMap ? asTerms(rows).find((row) => parseMapTarget(row) === undefined) : undefined
  if (bad === undefined) {
    yield rows
    return
  }
  // In Riak another worker passes kept results on; its input is the result itself.
  if (phase.isKept) throw inputFailed(phaseIndex, atom('function_clause'), bad)
  if (hasInput) throw reduceFailed(phaseIndex, atom('function_clause'))
  // Without an input no worker runs: the phase's own process calls the function, and ignores the crash.
}

/**
 * Reduces each batch of map results as it is produced (`do_prereduce`).
 *
 * @param phaseIndex - the index of the map phase, under which Riak reports failures.
 */
export async function* runPrereduce(
  context: JobContext,
  phaseIndex: number,
  phase: ReducePhase,
  source: RowStream,
): RowStream {
  for await (const inputs of source) {
    const reducer = createReducer(context, phaseIndex, phase)
    await reducer.add(inputs)
    const rows = await reducer.end()
    if (rows.list.length > 0) yield rows
  }
}

function createReducer(context: JobContext, phaseIndex: number, { call, arg }: ReducePhase) {
  const batchSize = reduceBatchSize(arg)
  switch (call.kind) {
    case 'built-in':
      return new BatchReducer<Term>(context, {
        batchSize,
        fromRows: asTerms,
        toRows: (list) => ({ kind: 'terms', list }),
        call: (list, last) =>
          call.call(list, context.timeSlicer).catch((error: unknown) => {
            throw toJobError(phaseIndex, error, last)
          }),
      })
    case 'registered':
      return new BatchReducer<JsonValue>(context, {
        batchSize,
        fromRows: asValues,
        toRows: (list) => ({ kind: 'values', list }),
        call: (list, last) => {
          let output: unknown
          try {
            output = call.call(list, jsonArgument(arg))
          } catch (error) {
            throw toJobError(phaseIndex, error, last === undefined ? undefined : jsonToTerm(last))
          }
          if (Array.isArray(output)) return output as readonly JsonValue[]
          throw reduceExited(phaseIndex, atom('non_list_result'))
        },
      })
    case 'javascript': {
      let fn: JavascriptFunction | undefined
      const argText = writeJson(arg)
      return new BatchReducer<string>(context, {
        batchSize,
        fromRows: asTexts,
        toRows: (list) => ({ kind: 'texts', list }),
        call: async (list) => {
          fn ??= await loadJavascript(context, call.code, (reason) =>
            reduceExited(phaseIndex, reason),
          )
          const [result] = await callJavascript(context, fn, [`[[${list.join(',')}],${argText}]`])
          if (result?.kind === 'list') return splitJsonArray(result.json, context.timeSlicer)
          throw reduceExited(phaseIndex, result === undefined ? atom('no_vms') : errorTerm(result))
        },
      })
    }
  }
}

interface ReducerOptions<T> {
  readonly batchSize: number
  readonly fromRows: (rows: Rows) => readonly T[]
  readonly toRows: (list: readonly T[]) => Rows
  /** @param last - the input that filled the batch; undefined at the end. */
  readonly call: (list: readonly T[], last: T | undefined) => Promise<readonly T[]> | readonly T[]
}

/** A function and the inputs gathered for its next call. */
class BatchReducer<T> {
  readonly #context: JobContext
  readonly #options: ReducerOptions<T>
  #output: readonly T[] = []
  #waiting: T[] = []
  #hasRun = false
  /** The bytes of the gathered inputs, when they were last counted. */
  #reservedBytes = 0

  constructor(context: JobContext, options: ReducerOptions<T>) {
    this.#context = context
    this.#options = options
  }

  async add(rows: Rows): Promise<void> {
    const { timeSlicer, memory } = this.#context
    const { batchSize, fromRows } = this.#options
    const bytes = estimateRowBytes(rows)
    memory.reserve(bytes)
    this.#reservedBytes += bytes
    for (const row of fromRows(rows)) {
      this.#waiting.push(row)
      if (this.#waiting.length < batchSize) continue
      if (timeSlicer.isExpired()) await timeSlicer.next()
      await this.#reduce(row)
    }
  }

  /** Makes the last call and returns its output. */
  async end(): Promise<Rows> {
    const isNeeded = this.#waiting.length > 0 || !this.#hasRun
    if (isNeeded) {
      if (this.#context.timeSlicer.isExpired()) await this.#context.timeSlicer.next()
      await this.#reduce(undefined)
    }
    this.#context.memory.release(this.#reservedBytes)
    this.#reservedBytes = 0
    return this.#options.toRows(this.#output)
  }

  async #reduce(last: T | undefined): Promise<void> {
    const { call, toRows } = this.#options
    const inputs = this.#output.length === 0 ? this.#waiting : [...this.#output, ...this.#waiting]
    this.#waiting = []
    this.#hasRun = true
    this.#output = await call(inputs, last)
    const { memory } = this.#context
    memory.release(this.#reservedBytes)
    this.#reservedBytes = estimateRowBytes(toRows(this.#output))
    memory.reserve(this.#reservedBytes)
  }
}

/** @param last - the last input; undefined at the end, when Riak's worker exits on an error. */
function toJobError(phaseIndex: number, error: unknown, last: Term | undefined): Error {
  if (!(error instanceof ErlangError)) {
    const reason = thrownTerm(error)
    return last === undefined
      ? reduceExited(phaseIndex, reason)
      : inputFailed(phaseIndex, reason, last)
  }
  const { reason, class: type } = error
  if (last !== undefined) return inputFailed(phaseIndex, reason, last, type)
  // Erlang treats a thrown value as an invalid return value of the callback.
  if (type === 'throw') return reduceExited(phaseIndex, tuple(atom('bad_return_value'), reason))
  return reduceFailed(phaseIndex, reason)
}
