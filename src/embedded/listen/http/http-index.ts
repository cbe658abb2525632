/**
 * Secondary index queries over HTTP: `…/index/FIELD/VALUE`, `…/index/FIELD/FROM/TO`.
 *
 * A query is only validated when it starts, so it starts before content negotiation and its first batch is buffered.
 *
 * Source: basho/riak_kv src/riak_kv_wm_index.erl.
 */

import type { Random } from '../../../common/ports.ts'
import { ContinuationError, indexBatches, type IndexBatch } from '../../query/index-query.ts'
import { InvalidQueryError } from '../../query/term-filter.ts'
import {
  RiakError,
  type BucketId,
  type NodeIndexQuery,
  type NodeIndexResult,
} from '../../objects/requests.ts'
import type { RiakNode } from '../../node/node.ts'
import { makeKey } from '../../node/stamps.ts'
import { CrashError } from '../shared/crash-text.ts'
import { asJson, type HttpResource } from './http-decisions.ts'
import { CrashTerm, MalformedError } from './http-reply.ts'
import { ListJson, jsonText, riakJson } from './http-json.ts'
import { errorJson } from './http-lists.ts'
import { parseInteger } from './http-object-request.ts'
import { typeExists } from './http-props.ts'
import type { ParsedRequest } from './http-request.ts'
import { latin1, noBytes, toBytes } from '../../../common/encoding/bytes.ts'

/** @param at - the index of the path segment with the field. */
export function indexQuery(
  node: RiakNode,
  random: Random,
  of: BucketId,
  request: ParsedRequest,
  at: number,
): HttpResource {
  const field = request.segment(at)
  const values = request.target.segments.slice(at + 1).map((_, n) => request.segment(at + 1 + n))
  let includesTerms = false
  let batches: AsyncGenerator<IndexBatch, void> | undefined
  /** Rejects if the query failed to start. The error is reported when the results are rendered. */
  let first: Promise<IteratorResult<IndexBatch, void>> | undefined

  const startQuery = async (query: NodeIndexQuery): Promise<void> => {
    includesTerms = query.returnTerms
    // Without a value there is nothing to find.
    const hasCriteria = values.length > 0 || latin1(field) === '$bucket'
    if (!hasCriteria || !typeExists(node, of.type)) return
    const found = indexBatches(node.index(query))
    request.onAbort(() => {
      found.return(undefined).catch(() => undefined)
    })
    batches = found
    first = found.next()
    await first.catch((error: unknown) => {
      if (error instanceof InvalidQueryError) {
        throw new MalformedError(`Invalid query: ${error.text}\n`)
      }
      if (error instanceof ContinuationError) throw badContinuation()
    })
  }

  async function* allBatches(): AsyncGenerator<IndexBatch, void> {
    try {
      const firstBatch = await first
      if (batches === undefined || firstBatch === undefined || firstBatch.done === true) return
      yield firstBatch.value
      yield* batches
    } finally {
      await batches?.return(undefined)
    }
  }

  const row = ({ term, key }: NodeIndexResult): unknown =>
    includesTerms ? { [jsonText(term ?? noBytes)]: jsonText(key) } : jsonText(key)
  const listName = (): string => (includesTerms ? 'results' : 'keys')

  const renderBuffered = async (): Promise<Uint8Array> => {
    const body = new ListJson({}, listName())
    let after = {}
    try {
      for await (const { results, continuation } of allBatches()) {
        body.add(results.map(row))
        if (continuation !== undefined) after = { continuation: latin1(continuation) }
      }
    } catch (error) {
      if (!(error instanceof RiakError) || error.text === 'timeout') throw error
      throw new CrashTerm(`{error,${error.text}}`)
    }
    return body.finish(after)
  }

  async function* renderMultipart(boundary: string): AsyncGenerator<Uint8Array, void> {
    const part = (json: string): Uint8Array =>
      toBytes(`\r\n--${boundary}\r\nContent-Type: application/json\r\n\r\n${json}`)
    try {
      for await (const { results, continuation } of allBatches()) {
        if (results.length > 0) yield part(riakJson({ [listName()]: results.map(row) }))
        if (continuation !== undefined) {
          yield part(riakJson({ continuation: latin1(continuation) }))
        }
      }
    } catch (error) {
      yield part(errorJson(error))
    }
    yield toBytes(`\r\n--${boundary}--\r\n`)
  }

  return {
    ...asJson,
    validate: async () => {
      await startQuery(parseQuery(of, field, values, request))
      return undefined
    },
    exists: () => typeExists(node, of.type),
    render: (_type, reply) => {
      if (request.method === 'HEAD') return noBytes
      if (request.parameter('stream') !== 'true') return renderBuffered()
      const boundary = latin1(makeKey(random.bytes(20)))
      reply.set('Content-Type', `multipart/mixed;boundary=${boundary}`)
      return renderMultipart(boundary)
    },
    release: async () => {
      await batches?.return(undefined)
    },
  }
}

/** @throws MalformedError, CrashError */
function parseQuery(
  of: BucketId,
  field: Uint8Array,
  values: readonly Uint8Array[],
  request: ParsedRequest,
): NodeIndexQuery {
  const paginationSort = parseBooleanParameter(request, 'pagination_sort')
  const isTermsWanted = parseBooleanParameter(request, 'return_terms') === true
  const name = latin1(field).toLowerCase()
  const termRegex = request.parameter('term_regex')
  if (termRegex !== undefined && name.endsWith('_int')) {
    throw new MalformedError('Can not use term regular expressions on integer queries')
  }
  const match = parseMatch(of, name, values)
  const isTermless = match.kind === 'equals' || name === '$bucket' || name === '$key'
  const maxResults = parseMaxResults(request)
  const continuation = request.parameter('continuation')
  return {
    of,
    field,
    match,
    returnTerms: isTermsWanted && !isTermless,
    termRegex,
    maxResults,
    continuation: continuation === undefined ? undefined : toBytes(continuation),
    // A continuation implies pagination, which always sorts.
    paginationSort: continuation === undefined ? paginationSort : true,
    timeoutMs: parseTimeoutMs(request),
  }
}

function parseMatch(
  { bucket }: BucketId,
  name: string,
  [from = noBytes, to, more]: readonly Uint8Array[],
): NodeIndexQuery['match'] {
  if (name === '$bucket') return { kind: 'equals', value: bucket }
  if (more !== undefined) {
    throw new CrashError('case_clause', ['riak_kv_wm_index', 'malformed_request', 2])
  }
  return to === undefined ? { kind: 'equals', value: from } : { kind: 'range', from, to }
}

function parseBooleanParameter(request: ParsedRequest, name: string): boolean | undefined {
  const text = request.parameter(name)
  if (text === undefined) return undefined
  const word = text.toLowerCase()
  if (word === 'true' || word === 'false') return word === 'true'
  throw new MalformedError(`Invalid "${name}". "${text}" is not a boolean`)
}

function parseMaxResults(request: ParsedRequest): number | undefined {
  const text = request.parameter('max_results')
  if (text === undefined) return undefined
  const number = parseInteger(text)
  if (number !== undefined && number > 0) return number
  throw new MalformedError(
    `Invalid "max_results". ${number ?? `"${text}"`} is not a positive integer`,
  )
}

function parseTimeoutMs(request: ParsedRequest): number | undefined {
  const text = request.parameter('timeout')
  if (text === undefined) return undefined
  const number = parseInteger(text)
  // A missing number and 0 both mean no limit.
  if (number !== undefined && number >= 0) return number === 0 ? undefined : number
  const shown = number ?? `"${text}"`
  throw new MalformedError(`Bad timeout value ${shown}. Must be a non-negative integer\n`)
}

function badContinuation(): CrashError {
  return new CrashError('function_clause', ['base64', 'decode_list', 5])
}
