/**
 * MapReduce over Protocol Buffers: one message per batch of phase results, then a final message.
 *
 *     RpbMapRedReq ──▶ {phase, response}* ──▶ {done}        or an error, at any point
 *
 * The job pauses while the socket is full, and is aborted when the connection closes.
 *
 * Source: basho/riak_kv src/riak_kv_pb_mapred.erl.
 */

import { atom, encodeTerm, tuple, type Term } from '../../terms/external-term.ts'
import { encodeFrame } from '../../../riak/protocol/messages.ts'
import { ErlangError, JobFailedError, type JobFailure } from '../../mapreduce/job-errors.ts'
import type { JobResults } from '../../mapreduce/flow.ts'
import { writeJson } from '../../mapreduce/json-writer.ts'
import type { JobRun } from '../../mapreduce/map-reduce.ts'
import { parseJsonJob } from '../../mapreduce/parse-json-job.ts'
import { parseTermJob } from '../../mapreduce/parse-term-job.ts'
import { asTerms, type Rows } from '../../mapreduce/rows.ts'
import { ListWriter, splitMixed, presentRows } from '../../mapreduce/write-results.ts'
import { RiakError } from '../../objects/requests.ts'
import { PrintedCrashError } from '../shared/crash-text.ts'
import { jobPermissions, crashLine, formatJobTerm } from '../shared/job-requests.ts'
import { decodeRequest, type Handler } from './pb-session.ts'
import { latin1, noBytes } from '../../../common/encoding/bytes.ts'

/** Results are buffered until a message reaches this size. */
const messageBytes = 65_536
/** The maximum number of rows per message in Erlang's external term format. */
const termsPerMessage = 500

/** The error for link phases while security is enabled. */
const noLinks = '"Link walking is deprecated in Riak 2.0 and is not compatible with security."'

type Format = 'json' | 'terms'

export const mapReduce: Handler = ({ node, demand }, body) => {
  const { request = noBytes, content_type: type } = decodeRequest('RpbMapRedReq', body)
  const job = { run: undefined as JobRun | undefined, isGone: false }
  const frames = async function* (): AsyncGenerator<Buffer, void> {
    try {
      const format = parseFormat(type)
      const turns = node.mapReduce.createTimeSlicer()
      await turns.next()
      const parsed = format === 'json' ? await parseJsonJob(request, turns) : parseTermJob(request)
      if (job.isGone) return
      if (demand !== undefined) {
        demand(...jobPermissions(parsed))
        if (parsed.phases.some(({ kind }) => kind === 'link')) throw new RiakError(noLinks)
      }
      job.run = node.mapReduce.start(parsed)
      yield* streamResults(job.run, format)
    } catch (error) {
      throw toProtocolError(error, job.run !== undefined)
    } finally {
      job.run?.abort()
    }
  }
  return {
    frames: frames(),
    abort: () => {
      job.isGone = true
      job.run?.abort()
    },
  }
}

function parseFormat(type: Uint8Array | undefined): Format {
  const name = type === undefined ? 'undefined' : latin1(type)
  if (name === 'application/json') return 'json'
  if (name === 'application/x-erlang-binary') return 'terms'
  const typeTerm: Term = type ?? atom('undefined')
  throw new RiakError(formatJobTerm(tuple(atom('unknown_content_type'), typeTerm)))
}

async function* streamResults(run: JobRun, format: Format): AsyncGenerator<Buffer, void> {
  for (;;) {
    const results = await run.next()
    if (results === undefined) break
    if (format === 'terms') {
      // Sent unchanged, as Riak does without phases.
      yield* termMessages(run, results)
      continue
    }
    const { phase } = results
    const presented = presentRows(results.rows, run.hasPhases)
    for (const rows of splitMixed(presented)) yield* jsonMessages(run, { phase, rows })
  }
  yield encodeFrame('RpbMapRedResp', { done: true })
}

async function* jsonMessages(
  run: JobRun,
  { phase, rows }: JobResults,
): AsyncGenerator<Buffer, void> {
  let writer = new ListWriter()
  let text = ''
  const message = (): Buffer => {
    const response = Buffer.from(text + writer.end(), 'latin1')
    writer = new ListWriter()
    text = ''
    return encodeFrame('RpbMapRedResp', { phase, response })
  }
  for (const row of rows.list) {
    for (const piece of writer.elements({ kind: rows.kind, list: [row] } as Rows)) {
      text += piece
      if (run.timeSlicer.isExpired()) await run.timeSlicer.next()
    }
    if (text.length >= messageBytes) yield message()
  }
  if (text !== '') yield message()
}

async function* termMessages(
  run: JobRun,
  { phase, rows }: JobResults,
): AsyncGenerator<Buffer, void> {
  const terms = asTerms(rows)
  for (let at = 0; at < terms.length; at += termsPerMessage) {
    if (run.timeSlicer.isExpired()) await run.timeSlicer.next()
    const response = encodeTerm(terms.slice(at, at + termsPerMessage))
    yield encodeFrame('RpbMapRedResp', { phase, response })
  }
}

/** A `RiakError` keeps the connection open, a crash ends it. */
function toProtocolError(error: unknown, isRunning: boolean): unknown {
  if (error instanceof JobFailedError) return failureToError(error.failure)
  if (!(error instanceof ErlangError)) return error
  const stage = isRunning ? 'stream' : 'incoming'
  return new PrintedCrashError(crashLine(`Error processing ${stage} message: `, error))
}

const inputErrorPrefix = 'Error sending inputs: '

function failureToError(failure: JobFailure): unknown {
  switch (failure.kind) {
    case 'invalid-json':
      return new RiakError(formatJobTerm(tuple(atom('invalid_json'), failure.reason)))
    case 'invalid':
      return new RiakError(formatJobTerm(tuple(atom(failure.part), failure.reason)))
    case 'invalid-term':
      return new RiakError(formatJobTerm(failure.reason))
    case 'refused':
      return new RiakError(`Phase ${formatJobTerm(failure.phase)}: ${failure.text}`)
    case 'phase':
      return toJsonError(failure.details)
    case 'inputs':
      return new RiakError(
        inputErrorPrefix + formatJobTerm(failure.reason, inputErrorPrefix.length + 1),
      )
    case 'not-json':
    case 'missing-field':
    case 'too-large':
    case 'timeout':
    case 'overload':
      return new RiakError(failure.kind.replace('-', '_'))
  }
}

/** The printed term may not be UTF-8: then Riak crashes while it writes the error. */
function toJsonError(details: Term): unknown {
  try {
    return new RiakError(writeJson(details))
  } catch (error) {
    return toProtocolError(error, true)
  }
}
