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
import { toBytes } from '../../../kernel/bytes.ts'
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
import type { Random, HttpResponse, Log } from '../../../kernel/ports.ts'
import { ErlangError, JobFailedError, type JobFailure } from '../../mapreduce/job-errors.ts'
import { writeJson } from '../../mapreduce/json-writer.ts'
import type { JobRun } from '../../mapreduce/map-reduce.ts'
import type { RiakNode } from '../../node/node.ts'
import { printed, jobPermissions } from '../shared/job-requests.ts'
import { type Demand, forbidden } from './http-entrance.ts'
import { answer, crashPage, statusPage } from './http-reply.ts'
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
export async function answerMapred(
  node: RiakNode,
  request: ParsedRequest,
  log: Log,
  random: Random,
  demand: Demand = () => undefined,
): Promise<HttpResponse> {
  if (!methods.includes(request.method)) return statusPage(405, [['Allow', methods.join(', ')]])
  if (request.method !== 'POST') return malformed(usage)
  const accept = request.header('accept') ?? '*/*'
  if (chooseMediaType(['application/json'], accept) === undefined) return statusPage(406)
  try {
    return await runJob(node, request, random, demand)
  } catch (error) {
    if (error instanceof PermissionError) return forbidden(error.text)
    if (error instanceof ErlangError) return crashed(error)
    if (error instanceof JobFailedError) return failed(error.failure)
    log.write('error', 'a job over HTTP crashed', { error })
    return crashed(new ErlangError(atom('badarg')))
  }
}

const plain = [['Content-Type', 'text/plain']] as const
const json = [['Content-Type', 'application/json']] as const

function malformed(text: string): HttpResponse {
  return answer(400, plain, toBytes(text))
}

async function runJob(
  node: RiakNode,
  request: ParsedRequest,
  random: Random,
  demand: Demand,
): Promise<HttpResponse> {
  const client: { isGone: boolean; run?: JobRun } = { isGone: false }
  request.onAbort(() => {
    client.isGone = true
    client.run?.abort()
  })
  const turns = node.mapReduce.turns()
  await turns.next()
  // An invalid body is reported before the content type is checked.
  const job = await parseJsonJob(request.body, turns)
  demand(...jobPermissions(job))
  const base = (request.header('content-type') ?? '').split(';')[0]?.trim().toLowerCase()
  if (base !== 'application/json') return statusPage(415)
  const run = node.mapReduce.start(job)
  client.run = run
  if (client.isGone) run.abort()
  if (request.parameter('chunked') === 'true') return chunked(run, random)
  return whole(run).finally(() => run.abort())
}

function chunked(run: JobRun, random: Random): HttpResponse {
  const boundary = base62(random.bytes(20))
  const headers = [['Content-Type', `multipart/mixed;boundary=${boundary}`]] as const
  return answer(200, headers, partsOf(run, boundary))
}

/** Returns the trailer of a failed chunked response. It is empty if Riak would crash. */
function endText(error: unknown): string {
  if (!(error instanceof JobFailedError)) return ''
  const told = failureTerm(error.failure)
  try {
    return told === undefined ? '' : writeJson(told)
  } catch {
    return ''
  }
}

function crashed({ class: kind, reason, stackTerms: told }: ErlangError): HttpResponse {
  const term = printed(tuple(atom('error'), tuple(atom(kind), reason, told)))
  return answer(500, [['Content-Type', 'text/html']], toBytes(crashPage(term)))
}

function failed(failure: JobFailure): HttpResponse {
  switch (failure.kind) {
    case 'invalid-json': {
      const term = printed(failure.reason)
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
      const sentence = `An error occurred parsing the "${failure.part}" field.\n`
      return malformed(sentence + printed(failure.reason))
    }
    case 'refused':
      return sendError(400, structFrom({ phase: failure.phase, error: Buffer.from(failure.text) }))
    case 'inputs':
    case 'phase':
    case 'timeout':
    case 'overload':
    case 'invalid-term':
      return sendError(500, failureTerm(failure) ?? wordOf('map_reduce_error'))
  }
}

/** Riak crashes if the error cannot be encoded as JSON, for example when it names an internal phase. */
function sendError(status: number, told: Term): HttpResponse {
  try {
    return answer(status, json, toBytes(writeJson(told)))
  } catch (error) {
    if (!(error instanceof ErlangError)) throw error
    return crashed(error)
  }
}

function wordOf(word: string): Term {
  return structFrom({ error: atom(word) })
}

/** The JSON of a job that failed while it ran, as a term. */
function failureTerm(failure: JobFailure): Term | undefined {
  const { kind } = failure
  if (kind === 'phase') return failure.details
  if (kind === 'inputs') return inputsTerm(failure.reason)
  return kind === 'timeout' || kind === 'overload' ? wordOf(kind) : undefined
}

/** The term that Riak prints for inputs that it could not send. */
function inputsTerm(reason: Term): Term {
  const [tag, what] = pairElements(reason)
  if (what === undefined || !isAtomNamed(tag, 'error')) return wordOf('map_reduce_error')
  if (isAtom(what) || what instanceof Uint8Array) return structFrom({ error: what })
  if (pairElements(what).length > 0) return struct([what])
  return isList(what) ? struct(what) : wordOf('map_reduce_error')
}

/*
 * MapReduce response bodies: one JSON document, or a multipart body that is written part by part.
 * Source: basho/riak_kv src/riak_kv_wm_mapred.erl `pipe_mapred_nonchunked/3`, `result_part/3`.
 */

/** Larger bodies are streamed. */
const wholeBytesMax = 1_048_576
/** Output is buffered into chunks of about this size. */
const pieceBytes = 65_536

/** Collects all results of a job. @throws JobFailedError, or ErlangError if they cannot be encoded as JSON. */
async function whole(run: JobRun): Promise<HttpResponse> {
  const byPhase = new Map<number, Rows[]>()
  for (let results = await run.next(); results !== undefined; results = await run.next()) {
    const rows = presentRows(results.rows, run.hasPhases)
    run.memory.reserve(estimateRowBytes(rows))
    const known = byPhase.get(results.phase)
    if (known === undefined) byPhase.set(results.phase, [rows])
    else known.push(rows)
  }
  const phases = [...byPhase].toSorted(([a], [b]) => a - b).map(([, batches]) => batches)
  // With several `keep` phases, the response has one list per phase that produced results.
  const isNested = run.keeps > 1
  const pieces: Buffer[] = isNested ? [toBytes('[')] : []
  for (const [at, batches] of (isNested ? phases : [phases[0] ?? []]).entries()) {
    for await (const piece of listPieces(run, batches, at > 0 ? ',' : '')) pieces.push(piece)
  }
  if (isNested) pieces.push(toBytes(']'))
  const length = pieces.reduce((sum, piece) => sum + piece.length, 0)
  if (length <= wholeBytesMax) return answer(200, json, Buffer.concat(pieces))
  return answer(200, [...json, ['Content-Length', String(length)]], Readable.from(pieces))
}

/** Yields the rows as a JSON array in chunks, between the strings `before` and `after`. */
async function* listPieces(
  run: JobRun,
  batches: readonly Rows[],
  before = '',
  after = '',
): AsyncGenerator<Buffer, void> {
  const writer = new ListWriter()
  let text = before
  for (const rows of batches) {
    for (const piece of writer.elements(rows)) {
      text += piece
      if (run.turns.isExpired()) await run.turns.next()
      if (text.length < pieceBytes) continue
      yield toBytes(text)
      text = ''
    }
  }
  yield toBytes(text + writer.end() + after)
}

/** Yields the parts and the closing line, or the job's error as the last. */
async function* partsOf(run: JobRun, boundary: string): AsyncGenerator<Uint8Array, void> {
  try {
    for (let results = await run.next(); results !== undefined; results = await run.next()) {
      const rows = presentRows(results.rows, run.hasPhases)
      const head = `\r\n--${boundary}\r\nContent-Type: application/json\r\n\r\n`
      const before = `${head}{"phase":${results.phase},"data":`
      for (const some of splitMixed(rows)) yield* listPieces(run, [some], before, '}')
    }
    yield Buffer.from(`\r\n--${boundary}--\r\n`)
  } catch (error) {
    yield Buffer.from(endText(error))
  } finally {
    run.abort()
  }
}
