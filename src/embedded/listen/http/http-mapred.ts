/**
 * MapReduce over HTTP: `POST /mapred`, buffered or streamed (`?chunked=true`).
 *
 *     buffered  200 with one list, or a list per `keep` phase; 400 or 500 with a JSON error
 *     chunked   200 with multipart/mixed, one `{"phase":N,"data":[…]}` part per batch; an error is bare JSON
 *               after the last part
 *
 * A buffered response is collected before its status is known, so its size is bounded.
 *
 * Source: basho/riak_kv src/riak_kv_wm_mapred.erl.
 */

import { Readable } from 'node:stream'
import { toBytes } from '../../../common/encoding/bytes.ts'
import { structFrom, struct } from '../../mapreduce/proplists.ts'
import {
  tuple,
  atom,
  isAtom,
  isList,
  pairElements,
  isAtomNamed,
  type Term,
} from '../../terms/external-term.ts'
import type { Random, HttpResponse, Log } from '../../../common/ports.ts'
import { ErlangError, JobFailedError, type JobFailure } from '../../mapreduce/job-errors.ts'
import { writeJson } from '../../mapreduce/json-writer.ts'
import type { JobRun } from '../../mapreduce/map-reduce.ts'
import type { RiakNode } from '../../node/node.ts'
import { formatJobTerm, jobPermissions } from '../shared/job-requests.ts'
import { type Authorise, forbidden } from './http-auth.ts'
import { buildResponse, crashPage, statusPage } from './http-reply.ts'
import type { ParsedRequest } from './http-request.ts'
import { estimateRowBytes, type Rows } from '../../mapreduce/rows.ts'
import { ListWriter, splitMixed, presentRows } from '../../mapreduce/write-results.ts'
import { parseJsonJob } from '../../mapreduce/parse-json-job.ts'
import { PermissionError } from '../../security/security.ts'
import { chooseMediaType } from './http-negotiate.ts'
import { base62 } from '../../node/stamps.ts'

const usage =
  'This resource accepts POSTs with bodies containing JSON of the form:\n{\n' +
  ' "inputs":[...list of inputs...],\n "query":[...list of map/reduce phases...]\n}\n'

const methods = ['GET', 'HEAD', 'POST']

/** Never rejects. An internal error is logged and returned as a crash page. */
export async function handleMapReduce(
  node: RiakNode,
  request: ParsedRequest,
  log: Log,
  random: Random,
  authorise: Authorise = () => undefined,
): Promise<HttpResponse> {
  if (!methods.includes(request.method)) return statusPage(405, [['Allow', methods.join(', ')]])
  if (request.method !== 'POST') return malformed(usage)
  const accept = request.header('accept') ?? '*/*'
  if (chooseMediaType(['application/json'], accept) === undefined) return statusPage(406)
  try {
    return await runJob(node, request, random, authorise)
  } catch (error) {
    if (error instanceof PermissionError) return forbidden(error.text)
    if (error instanceof ErlangError) return crashResponse(error)
    if (error instanceof JobFailedError) return failureResponse(error.failure)
    log.write('error', 'a job over HTTP crashed', { error })
    return crashResponse(new ErlangError(atom('badarg')))
  }
}

const plain = [['Content-Type', 'text/plain']] as const
const json = [['Content-Type', 'application/json']] as const

function malformed(text: string): HttpResponse {
  return buildResponse(400, plain, toBytes(text))
}

async function runJob(
  node: RiakNode,
  request: ParsedRequest,
  random: Random,
  authorise: Authorise,
): Promise<HttpResponse> {
  const client: { isGone: boolean; run?: JobRun } = { isGone: false }
  request.onAbort(() => {
    client.isGone = true
    client.run?.abort()
  })
  const turns = node.mapReduce.createTimeSlicer()
  await turns.next()
  // An invalid body is reported before the content type is checked.
  const job = await parseJsonJob(request.body, turns)
  authorise(...jobPermissions(job))
  const base = (request.header('content-type') ?? '').split(';')[0]?.trim().toLowerCase()
  if (base !== 'application/json') return statusPage(415)
  const run = node.mapReduce.start(job)
  client.run = run
  if (client.isGone) run.abort()
  if (request.parameter('chunked') === 'true') return chunkedResponse(run, random)
  return bufferedResponse(run).finally(() => run.abort())
}

function chunkedResponse(run: JobRun, random: Random): HttpResponse {
  const boundary = base62(random.bytes(20))
  const headers = [['Content-Type', `multipart/mixed;boundary=${boundary}`]] as const
  return buildResponse(200, headers, streamParts(run, boundary))
}

/** Returns the trailer of a failed chunked response. It is empty if Riak would crash. */
function errorTrailer(error: unknown): string {
  if (!(error instanceof JobFailedError)) return ''
  const details = failureTerm(error.failure)
  try {
    return details === undefined ? '' : writeJson(details)
  } catch {
    return ''
  }
}

function crashResponse({ class: kind, reason, stackTerms: details }: ErlangError): HttpResponse {
  const term = formatJobTerm(tuple(atom('error'), tuple(atom(kind), reason, details)))
  return buildResponse(500, [['Content-Type', 'text/html']], toBytes(crashPage(term)))
}

function failureResponse(failure: JobFailure): HttpResponse {
  switch (failure.kind) {
    case 'invalid-json': {
      const term = formatJobTerm(failure.reason)
      return malformed(
        `The POST body was not valid JSON.\nThe error from the parser was:\n${term}\n`,
      )
    }
    case 'not-json':
      return malformed('The POST body was not a JSON object.\n')
    case 'missing-field':
      return malformed('The post body was missing the "inputs" or "query" field.\n')
    case 'too-large':
      return malformed('The POST body was too large for a job.\n')
    case 'invalid': {
      const message = `An error occurred parsing the "${failure.part}" field.\n`
      return malformed(message + formatJobTerm(failure.reason))
    }
    case 'refused':
      return sendError(400, structFrom({ phase: failure.phase, error: Buffer.from(failure.text) }))
    case 'inputs':
    case 'phase':
    case 'timeout':
    case 'overload':
    case 'invalid-term':
      return sendError(500, failureTerm(failure) ?? errorStruct('map_reduce_error'))
  }
}

/** Riak crashes if the error cannot be encoded as JSON, for example when it names an internal phase. */
function sendError(status: number, details: Term): HttpResponse {
  try {
    return buildResponse(status, json, toBytes(writeJson(details)))
  } catch (error) {
    if (!(error instanceof ErlangError)) throw error
    return crashResponse(error)
  }
}

function errorStruct(name: string): Term {
  return structFrom({ error: atom(name) })
}

/** Builds the term that is encoded as the JSON error when a running job fails. */
function failureTerm(failure: JobFailure): Term | undefined {
  const { kind } = failure
  if (kind === 'phase') return failure.details
  if (kind === 'inputs') return inputsTerm(failure.reason)
  return kind === 'timeout' || kind === 'overload' ? errorStruct(kind) : undefined
}

/** The term that Riak prints for inputs that it could not send. */
function inputsTerm(reason: Term): Term {
  const [tag, cause] = pairElements(reason)
  if (cause === undefined || !isAtomNamed(tag, 'error')) return errorStruct('map_reduce_error')
  if (isAtom(cause) || cause instanceof Uint8Array) return structFrom({ error: cause })
  if (pairElements(cause).length > 0) return struct([cause])
  return isList(cause) ? struct(cause) : errorStruct('map_reduce_error')
}

/*
 * MapReduce response bodies: one JSON document, or a multipart body that is written part by part.
 * Source: basho/riak_kv src/riak_kv_wm_mapred.erl `pipe_mapred_nonchunked/3`, `result_part/3`.
 */

/** Larger bodies are streamed. */
const bufferedBytesMax = 1_048_576
/** Output is buffered into chunks of about this size. */
const chunkBytes = 65_536

/**
 * Collects all results of a job.
 * @throws JobFailedError, or ErlangError if they cannot be encoded as JSON.
 */
async function bufferedResponse(run: JobRun): Promise<HttpResponse> {
  const byPhase = new Map<number, Rows[]>()
  for (let results = await run.next(); results !== undefined; results = await run.next()) {
    const rows = presentRows(results.rows, run.hasPhases)
    run.memory.reserve(estimateRowBytes(rows))
    byPhase.getOrInsert(results.phase, []).push(rows)
  }
  const phases = [...byPhase].toSorted(([a], [b]) => a - b).map(([, batches]) => batches)
  // With several `keep` phases, the response has one list per phase that produced results.
  const isNested = run.keeps > 1
  const chunks: Buffer[] = isNested ? [toBytes('[')] : []
  for (const [at, batches] of (isNested ? phases : [phases[0] ?? []]).entries()) {
    for await (const chunk of encodeList(run, batches, at > 0 ? ',' : '')) chunks.push(chunk)
  }
  if (isNested) chunks.push(toBytes(']'))
  const length = chunks.reduce((sum, chunk) => sum + chunk.length, 0)
  if (length <= bufferedBytesMax) return buildResponse(200, json, Buffer.concat(chunks))
  return buildResponse(200, [...json, ['Content-Length', String(length)]], Readable.from(chunks))
}

/** Yields the rows as a JSON array in chunks, between the strings `before` and `after`. */
async function* encodeList(
  run: JobRun,
  batches: readonly Rows[],
  before = '',
  after = '',
): AsyncGenerator<Buffer, void> {
  const writer = new ListWriter()
  let text = before
  for (const rows of batches) {
    for (const chunk of writer.elements(rows)) {
      text += chunk
      if (run.timeSlicer.isExpired()) await run.timeSlicer.next()
      if (text.length < chunkBytes) continue
      yield toBytes(text)
      text = ''
    }
  }
  yield toBytes(text + writer.end() + after)
}

/** Yields each part, followed by the closing boundary or, if the job fails, its error. */
async function* streamParts(run: JobRun, boundary: string): AsyncGenerator<Uint8Array, void> {
  try {
    for (let results = await run.next(); results !== undefined; results = await run.next()) {
      const rows = presentRows(results.rows, run.hasPhases)
      const head = `\r\n--${boundary}\r\nContent-Type: application/json\r\n\r\n`
      const before = `${head}{"phase":${results.phase},"data":`
      for (const batch of splitMixed(rows)) yield* encodeList(run, [batch], before, '}')
    }
    yield Buffer.from(`\r\n--${boundary}--\r\n`)
  } catch (error) {
    yield Buffer.from(errorTrailer(error))
  } finally {
    run.abort()
  }
}
