/**
 * A map phase: reads a replica of each input's object and calls the function with it.
 *
 *     inputs ──▶ targets ──▶ read in batches ──▶ call ──▶ rows
 *
 * Source: basho/riak_kv src/riak_kv_mrc_map.erl, riak_kv_pipe_get.erl.
 */

import { utf8, equalBytes } from '../../common/encoding/bytes.ts'
import { errorMessage } from '../../common/errors.ts'
import { atom, isAtomNamed, tuple, type Term } from '../terms/external-term.ts'
import type { JavascriptFunction } from '../javascript/javascript-engine.ts'
import type { MapArgument } from './built-ins.ts'
import type { RowStream, JobContext, MapFunction } from './flow.ts'
import {
  callJavascript,
  loadJavascript,
  errorTerm,
  splitJsonArray,
  objectJson,
} from './javascript-calls.ts'
import { ErlangError, inputFailed, inputRejected, workerNotStarted } from './job-errors.ts'
import { parseMapTarget, undefinedTerm, type MapTarget } from './job.ts'
import { objectTerm } from './object-term.ts'
import type { MapCall, PhaseCall } from './phase-functions.ts'
import { readObjects, nextReadCount } from './read-objects.ts'
import { asTerms, termToJson, jsonToTerm } from './rows.ts'
import { prefetch } from '../../common/concurrency/async.ts'
import { writeJson } from './json-writer.ts'
import type { JsonValue } from '../../common/encoding/json.ts'

/** Batch limits for one JavaScript call: number of inputs and JSON length. */
const mapReduceJavascriptInputs = 64
const mapReduceJavascriptChars = 1_048_576
/** In-flight JavaScript calls per job: one runs while the next is prepared. */
const mapReduceJavascriptCalls = 2
/** The largest object that is passed to JavaScript, as JSON. */
export const javascriptObjectBytesMax = 4_194_304

/** Read batch size before any object size is known. */
const initialReadCount = 8

export interface MapPhase {
  readonly number: number
  readonly phase: Extract<PhaseCall, { readonly kind: 'map' }>
  /** Whether the next phase is a map, in which case results must be bucket/key pairs. */
  readonly feedsMap: boolean
}

/** Builds the worker input that Riak prints when the function fails. */
function workerInputTerm({ target, object }: MapArgument): Term {
  if (object === undefined) {
    return tuple(tuple(atom('error'), atom('notfound')), target.bkey, target.keyData)
  }
  return tuple(atom('ok'), objectTerm(target.at, object), target.keyData)
}

export async function* runMap(context: JobContext, map: MapPhase, source: RowStream): RowStream {
  const { call } = map.phase
  const readBatch = { count: initialReadCount }
  const reads = prefetch(targetBatches(context, map, source, readBatch), 2, async (targets) => {
    const inputs = await readObjects(context.deps, targets)
    readBatch.count = nextReadCount(readBatch.count, inputs)
    return inputs
  })
  const results =
    call.kind === 'javascript'
      ? javascriptRows(context, map, call, reads)
      : nativeRows(context, map, reads)
  for await (const rows of results) {
    if (rows.list.length === 0) continue
    if (map.phase.isKept) await context.keep({ phase: map.number, rows })
    yield rows
  }
}

async function* targetBatches(
  context: JobContext,
  map: MapPhase,
  source: RowStream,
  readBatch: { readonly count: number },
): AsyncGenerator<readonly MapTarget[]> {
  for await (const rows of source) {
    const targets = asTerms(rows).map(
      (input) => parseMapTarget(input) ?? throwInvalidTarget(map, input),
    )
    for (let at = 0; at < targets.length;) {
      const batch = targets.slice(at, at + readBatch.count)
      at += batch.length
      yield batch
      if (context.timeSlicer.isExpired()) await context.timeSlicer.next()
    }
  }
}

/**
 * Fails if a result is not a bucket/key pair. Riak reports the input of the worker that forwards the result. With
 * `keep` that is a separate worker, whose input is the result itself.
 */
function requireKeys(map: MapPhase, input: MapArgument, rows: readonly Term[]): void {
  const bad = rows.find((row) => parseMapTarget(row) === undefined)
  if (bad === undefined) return
  const { number, phase } = map
  throw inputFailed(number, atom('function_clause'), phase.isKept ? bad : workerInputTerm(input))
}

function throwInvalidTarget(map: MapPhase, input: Term): never {
  throw inputFailed(Math.max(0, map.number - 1), atom('function_clause'), input)
}

type Reads = AsyncIterable<readonly MapArgument[]>

async function* nativeRows(context: JobContext, map: MapPhase, reads: Reads): RowStream {
  const { timeSlicer } = context
  const { call, arg } = map.phase
  for await (const inputs of reads) {
    await timeSlicer.next()
    const terms: Term[] = []
    const values: JsonValue[] = []
    for (const input of inputs) {
      if (timeSlicer.isExpired()) await timeSlicer.next()
      if (call.kind === 'registered') {
        const results = callChecked(map, input, () => callRegistered(call.call, input, arg))
        if (map.feedsMap) requireKeys(map, input, results.map(jsonToTerm))
        for (const value of results) values.push(value)
        continue
      }
      if (call.kind !== 'built-in' && call.kind !== 'link') {
        throw workerNotStarted(map.number, input.target.bkey)
      }
      const results =
        call.kind === 'link'
          ? followLinks(call, input)
          : callChecked(map, input, () => call.call(input, arg) as readonly Term[])
      if (map.feedsMap) requireKeys(map, input, results)
      for (const term of results) terms.push(term)
    }
    yield call.kind === 'registered'
      ? { kind: 'values', list: values }
      : { kind: 'terms', list: terms }
  }
}

/** Calls a map function, and fails the job if it throws or does not return a list. */
function callChecked<T>(map: MapPhase, input: MapArgument, call: () => readonly T[]): readonly T[] {
  let result: unknown
  try {
    result = call()
  } catch (error) {
    throw inputFailed(map.number, thrownTerm(error), workerInputTerm(input))
  }
  if (Array.isArray(result)) return result as readonly T[]
  throw inputRejected(map.number, atom('non_list_result'), workerInputTerm(input))
}

/** Converts a phase argument to JSON. The atom `none` becomes undefined. */
export function jsonArgument(arg: Term): JsonValue | undefined {
  return isAtomNamed(arg, 'none') ? undefined : termToJson(arg)
}

function callRegistered(call: MapFunction, input: MapArgument, arg: Term): readonly JsonValue[] {
  const { at, keyData } = input.target
  const location = { type: utf8(at.type), bucket: utf8(at.bucket), key: utf8(at.key) }
  const data = isAtomNamed(keyData, 'undefined') ? undefined : termToJson(keyData)
  return call({ ...location, values: input.object?.values, keyData: data }, jsonArgument(arg))
}

/** Converts an exception to a term. Only the message is included, to avoid leaking host details. */
export function thrownTerm(error: unknown): Term {
  if (error instanceof ErlangError) return error.reason
  const message = errorMessage(error)
  return tuple(atom('error'), Buffer.from(message))
}

function followLinks(
  call: Extract<MapCall, { readonly kind: 'link' }>,
  { object }: MapArgument,
): Term[] {
  const matches = (wanted: Uint8Array | undefined, actual: Uint8Array): boolean =>
    wanted === undefined || equalBytes(wanted, actual)
  return (object?.values ?? [])
    .flatMap((value) => value.links ?? [])
    .filter(({ bucket, tag }) => matches(call.bucket, bucket) && matches(call.tag, tag))
    .map(({ bucket, key, tag }) => [bucket, key, tag])
}

/** Inputs of one call of the engine. A missing object is not passed to the code but becomes a result itself. */
interface CallBatch {
  readonly inputs: readonly MapArgument[]
  readonly argumentLists: readonly string[]
}

async function* javascriptRows(
  context: JobContext,
  map: MapPhase,
  call: Extract<MapCall, { readonly kind: 'javascript' }>,
  reads: Reads,
): RowStream {
  let fn: JavascriptFunction | undefined
  const batches = callBatches(context, map, reads)
  const called = prefetch(batches, mapReduceJavascriptCalls, async (batch) => {
    const bkey = batch.inputs[0]?.target.bkey ?? undefinedTerm
    fn ??= await loadJavascript(context, call.code, () => workerNotStarted(map.number, bkey))
    return { inputs: batch.inputs, lists: await callBatch(context, map, fn, batch) }
  })
  for await (const { inputs, lists } of called) {
    await context.timeSlicer.next()
    const texts: string[] = []
    for (const [at, list] of lists.entries()) {
      if (context.timeSlicer.isExpired()) await context.timeSlicer.next()
      const rows = await splitJsonArray(list, context.timeSlicer)
      const input = inputs[at]
      if (map.feedsMap && input !== undefined) {
        requireKeys(map, input, asTerms({ kind: 'texts', list: rows }))
      }
      for (const row of rows) texts.push(row)
    }
    yield { kind: 'texts', list: texts }
  }
}

async function* callBatches(
  context: JobContext,
  map: MapPhase,
  reads: Reads,
): AsyncGenerator<CallBatch> {
  const arg = writeJson(map.phase.arg)
  for await (const read of reads) {
    await context.timeSlicer.next()
    let inputs: MapArgument[] = []
    let argumentLists: string[] = []
    let chars = 0
    for (const input of read) {
      if (context.timeSlicer.isExpired()) await context.timeSlicer.next()
      const list = `[${valueText(map, input)},${writeJson(input.target.keyData)},${arg}]`
      inputs.push(input)
      argumentLists.push(list)
      chars += list.length
      const isFull = inputs.length >= mapReduceJavascriptInputs || chars >= mapReduceJavascriptChars
      if (!isFull) continue
      yield { inputs, argumentLists }
      inputs = []
      argumentLists = []
      chars = 0
    }
    if (inputs.length > 0) yield { inputs, argumentLists }
  }
}

const noValue = 'null'

function valueText(map: MapPhase, input: MapArgument): string {
  const { object, target } = input
  if (object === undefined) return noValue
  const bytes = object.values.reduce((sum, value) => sum + value.value.length, 0)
  if (bytes > javascriptObjectBytesMax) {
    throw inputRejected(map.number, tuple(atom('too_large'), bytes), workerInputTerm(input))
  }
  const json = objectJson(target.at, object)
  if (json !== undefined) return json
  throw inputRejected(map.number, atom('bad_utf8_character_code'), workerInputTerm(input))
}

/** @returns a JSON list for each input. */
async function callBatch(
  context: JobContext,
  map: MapPhase,
  fn: JavascriptFunction,
  batch: CallBatch,
): Promise<readonly string[]> {
  const found = batch.argumentLists.filter((_list, at) => batch.inputs[at]?.object !== undefined)
  const results = found.length === 0 ? [] : await callJavascript(context, fn, found)
  const iterator = results.values()
  return batch.inputs.map((input) => {
    if (input.object === undefined) return `[${notFoundText(input.target)}]`
    const result = iterator.next().value
    if (result?.kind === 'list') return result.json
    const error = result === undefined ? atom('no_vms') : errorTerm(result)
    throw inputRejected(map.number, error, workerInputTerm(input))
  })
}

function notFoundText({ at, keyData }: MapTarget): string {
  const data = isAtomNamed(keyData, 'undefined') ? 'undefined' : termToJson(keyData)
  const isTyped = utf8(at.type) !== 'default'
  const members = {
    ...(isTyped ? { bucket_type: utf8(at.type) } : {}),
    bucket: utf8(at.bucket),
    key: utf8(at.key),
    keydata: data,
  }
  return JSON.stringify({ not_found: members })
}
