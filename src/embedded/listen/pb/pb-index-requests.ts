/**
 * Secondary index queries.
 *
 *     return_terms, a range, and a field with terms ──▶ results (term, key)
 *     anything else                                 ──▶ keys
 *
 * Source: basho/riak_kv src/riak_kv_pb_index.erl.
 */

import { limits } from '../../../common/limits.ts'
import type { Message } from '../../../riak/protocol/fields.ts'
import { encodeFrame } from '../../../riak/protocol/messages.ts'
import { ContinuationError, indexBatches } from '../../query/index-query.ts'
import { RiakError, type NodeIndexQuery, type NodeIndexResult } from '../../objects/requests.ts'
import { CrashError, indexFieldCrash, printBinary } from '../shared/crash-text.ts'
import { bucketId, decodeRequest, type FrameStream, type Handler } from './pb-session.ts'
import { latin1, noBytes } from '../../../common/encoding/bytes.ts'

const exact = 0
const range = 1
/** An upper bound on the tag and length bytes per key in a message. */
const entryOverheadBytes = 12

type Batches = ReturnType<typeof indexBatches>

export const index: Handler = ({ node }, body) => {
  const request = decodeRequest('RpbIndexReq', body)
  const query = toQuery(request)
  const batches = emulateCrashes(indexBatches(node.index(query)))
  if (request.stream === true) return { frames: streamResults(batches, query.returnTerms) }
  return collectResults(batches, query.returnTerms)
}

function toQuery(request: Message<'RpbIndexReq'>): NodeIndexQuery {
  const { bucket, type, qtype, key, range_min, range_max, timeout, term_regex } = request
  if (qtype === exact && key === undefined) throw new RiakError('Invalid equality query undefined')
  if (qtype === range && (range_min === undefined || range_max === undefined)) {
    const bounds = `${printBinary(range_min)} -> ${printBinary(range_max)}`
    throw new RiakError(`Invalid range query: ${bounds}`)
  }
  if (request.continuation?.length === 0) throw badContinuation()
  const field = request.index ?? noBytes
  const name = latin1(field).toLowerCase()
  const isBucket = name === '$bucket'
  // `$bucket` and `$key` have no terms: they are found by the object's key.
  const hasTerms = qtype !== exact && !isBucket && name !== '$key'
  return {
    of: bucketId(type, bucket ?? noBytes),
    field,
    // `$bucket` means all keys of the bucket, whatever the range is.
    match: isBucket
      ? { kind: 'equals', value: bucket ?? noBytes }
      : qtype === exact
        ? { kind: 'equals', value: key ?? noBytes }
        : { kind: 'range', from: range_min ?? noBytes, to: range_max ?? noBytes },
    returnTerms: request.return_terms === true && hasTerms,
    termRegex: term_regex === undefined || isBucket ? undefined : latin1(term_regex),
    maxResults: request.max_results,
    continuation: request.continuation,
    // A continuation implies pagination, which always sorts.
    paginationSort: request.continuation === undefined ? request.pagination_sort : true,
    // A timeout of 0 is treated as unset.
    timeoutMs: timeout === 0 ? undefined : timeout,
  }
}

function badContinuation(): CrashError {
  return new CrashError('badarg', ['riak_index', 'decode_continuation', 1])
}

/** Emulates Riak, which crashes on invalid continuations and on errors that are terms instead of strings. */
async function* emulateCrashes(batches: Batches): Batches {
  try {
    yield* batches
  } catch (error) {
    if (error instanceof ContinuationError) throw badContinuation()
    const crash = error instanceof RiakError ? indexFieldCrash(error.text) : undefined
    throw crash ?? error
  }
}

async function collectResults(batches: Batches, includesTerms: boolean): Promise<Buffer> {
  const all: NodeIndexResult[] = []
  let bytes = 0
  let next: Uint8Array | undefined
  for await (const { results, continuation } of batches) {
    next = continuation
    for (const result of results) {
      all.push(result)
      bytes += result.key.length + (result.term?.length ?? 0) + entryOverheadBytes
    }
    // The response must fit in one message. Larger results must be streamed or paginated.
    if (bytes > limits.pbFrameBytesMax) throw new RiakError(`{too_large,${bytes}}`)
  }
  return encodeFrame('RpbIndexResp', { ...encodeResults(all, includesTerms), continuation: next })
}

async function* streamResults(batches: Batches, includesTerms: boolean): FrameStream['frames'] {
  let next: Uint8Array | undefined
  for await (const { results, continuation } of batches) {
    next = continuation
    if (results.length > 0) yield encodeFrame('RpbIndexResp', encodeResults(results, includesTerms))
  }
  yield encodeFrame('RpbIndexResp', { continuation: next, done: true })
}

function encodeResults(
  results: readonly NodeIndexResult[],
  includesTerms: boolean,
): Message<'RpbIndexResp'> {
  if (!includesTerms) return { keys: results.map(({ key }) => key) }
  return { results: results.map(({ term, key }) => ({ key: term ?? noBytes, value: key })) }
}
