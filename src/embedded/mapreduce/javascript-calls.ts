/**
 * Loads and calls the code of JavaScript phases, and converts results and errors to Riak's format.
 *
 * Values are passed only as JSON text, so no object created by a job reaches the host.
 *
 * Source: basho/riak_kv 2.9 src/riak_kv_mrc_map.erl `map_js/3`, riak_kv_w_reduce.erl `js_runner/1`, riak_kv_js_vm.erl.
 */

import { atom, tuple, type Term } from '../terms/external-term.ts'
import type {
  JavascriptError,
  JavascriptFunction,
  JavascriptResult,
} from '../javascript/javascript-engine.ts'
import type { JobContext, TimeSlicer } from './flow.ts'
import type { JavascriptCode } from './phase-functions.ts'
import { readObjects } from './read-objects.ts'
import { bucketTerm, undefinedTerm, type InputKey } from './job.ts'
import { isUtf8 } from 'node:buffer'
import { utf8 } from '../../common/encoding/bytes.ts'
import { encodeVclock } from '../objects/vclock.ts'
import { parseIntTerm } from '../objects/index-entries.ts'
import type { ObjectValue, RiakObject } from '../objects/riak-object.ts'
import type { JsonValue } from '../../common/encoding/json.ts'
import { endOfString } from './json-reader.ts'

/** A JavaScript call ends at most this long after its job. */
const mapReduceJavascriptGraceMs = 100

/** @param failed - creates the job error if the stored function cannot be loaded. */
export async function loadJavascript(
  context: JobContext,
  code: JavascriptCode,
  failed: (reason: Term) => Error,
): Promise<JavascriptFunction> {
  if (code.kind === 'inline') return code.fn
  const bkey = tuple(bucketTerm(code.at), code.at.key)
  const target = { at: code.at, bkey, keyData: undefinedTerm }
  const [found] = await readObjects(context.deps, [target])
  const values = found?.object?.values.filter(({ isTombstone }) => !isTombstone) ?? []
  const [value] = values
  if (value === undefined) throw failed(tuple(atom('notfound'), bkey))
  if (values.length > 1) throw failed(atom('siblings'))
  return { kind: 'source', source: utf8(value.value) }
}

export async function callJavascript(
  context: JobContext,
  fn: JavascriptFunction,
  argumentLists: readonly string[],
): Promise<readonly JavascriptResult[]> {
  const { javascript } = context.deps
  if (javascript === undefined) return []
  // Slightly longer than the job's time, so that the job's own timeout is reported and not the call's.
  const timeoutMs = Math.max(0, context.remainingMs()) + mapReduceJavascriptGraceMs
  return javascript.call({ argumentLists, fn, job: context, timeoutMs })
}

/** Riak's form of a JavaScript error: the fields of the engine's report, or an atom. */
export function errorTerm(error: JavascriptError): Term {
  const { fault, lineno } = error
  if (fault === 'timeout' || fault === 'overload') return atom(fault)
  if (fault === 'not-a-list') return atom('non_list_result')
  const message = Buffer.from(error.message)
  const source = Buffer.from(error.source)
  // In Riak the driver reports an `undefined` result, in a different format from the engine.
  const report =
    fault === 'undefined' ? { error: message, lineno: 0, source } : { lineno, message, source }
  return Object.entries(report).map(([name, value]) => tuple(Buffer.from(name), value))
}

/*
 * Splits a JSON array into the source text of its elements without parsing them. It yields to the event loop, because
 * the array may be megabytes long.
 *
 * Joining the elements reproduces the array, apart from whitespace. They are not validated, since the text comes from
 * the engine's `JSON.stringify`.
 *
 * Source: RFC 8259.
 */

const charsPerClockCheck = 65_536

export async function splitJsonArray(
  list: string,
  timeSlicer: TimeSlicer,
): Promise<readonly string[]> {
  const end = list.lastIndexOf(']')
  const elements: string[] = []
  let from = list.indexOf('[') + 1
  let depth = 0
  let nextCheck = from + charsPerClockCheck
  for (let at = from; at < end; at++) {
    const code = list.charCodeAt(at)
    if (code === 0x22) at = endOfString(list, at)
    else if (code === 0x5b || code === 0x7b) depth++
    else if (code === 0x5d || code === 0x7d) depth--
    else if (code === 0x2c && depth === 0) {
      elements.push(list.slice(from, at))
      from = at + 1
    }
    if (at < nextCheck) continue
    nextCheck = at + charsPerClockCheck
    if (timeSlicer.isExpired()) await timeSlicer.next()
  }
  const last = list.slice(from, end)
  if (last.trim() !== '') elements.push(last)
  return elements
}

/*
 * A stored object as JSON text, for JavaScript phases.
 *
 *     {"bucket_type","bucket","key","vclock": base64,
 *      "values":[{"metadata":{"content-type","X-Riak-VTag","Links":[[b,k,t]],"index":{…},…},"data"}]}
 *
 * Source: basho/riak_kv 2.9 src/riak_object_json.erl `encode/1`.
 */

/** Several values with the same name become a list. */
function groupByName(pairs: readonly (readonly [name: string, value: JsonValue])[]): JsonValue {
  const members = new Map<string, JsonValue[]>()
  for (const [name, value] of pairs) members.getOrInsert(name, []).push(value)
  const unwrapSingle = (values: readonly JsonValue[]): JsonValue =>
    values.length === 1 ? (values[0] ?? null) : values
  return Object.fromEntries([...members].map(([name, values]) => [name, unwrapSingle(values)]))
}

function indexValue(field: string, value: Uint8Array): JsonValue {
  const number = field.endsWith('_int') ? parseIntTerm(value) : undefined
  return number === undefined ? utf8(value) : Number(number)
}

function metadataToJson(value: ObjectValue): JsonValue {
  const { links = [], userMeta = [], indexes = [], isTombstone } = value
  const optional = {
    'content-type': value.contentType,
    charset: value.charset,
    'content-encoding': value.contentEncoding,
    'X-Riak-Deleted': isTombstone ? 'true' : undefined,
  }
  const defined = Object.entries(optional).filter(
    (member): member is [string, string] => member[1] !== undefined,
  )
  const { seconds } = value.lastModified
  return {
    ...Object.fromEntries(defined),
    Links: links.map(({ bucket, key, tag }) => [utf8(bucket), utf8(key), utf8(tag)]),
    'X-Riak-VTag': value.vtag,
    index:
      indexes.length === 0
        ? []
        : groupByName(indexes.map(({ field, value: bytes }) => [field, indexValue(field, bytes)])),
    'X-Riak-Last-Modified': new Date(seconds * 1_000).toUTCString(),
    'X-Riak-Meta': groupByName(userMeta.map(({ key, value: bytes }) => [utf8(key), utf8(bytes)])),
  }
}

/** @returns undefined if the bucket, the key or a value is not valid UTF-8. */
export function objectJson(at: InputKey, object: RiakObject): string | undefined {
  if (!isUtf8(at.key) || !isUtf8(at.bucket)) return undefined
  const values: string[] = []
  for (const value of object.values) {
    if (!isUtf8(value.value)) return undefined
    const metadata = JSON.stringify(metadataToJson(value))
    values.push(`{"metadata":${metadata},"data":${JSON.stringify(utf8(value.value))}}`)
  }
  const vclock = Buffer.from(encodeVclock(object.vclock)).toString('base64')
  const head = JSON.stringify({
    bucket_type: utf8(at.type),
    bucket: utf8(at.bucket),
    key: utf8(at.key),
    vclock,
  })
  return `${head.slice(0, -1)},"values":[${values.join(',')}]}`
}
