/**
 * Key and bucket listings over HTTP, either buffered or streamed as the vnodes respond.
 *
 *     ?keys=true     {"keys":[…]}                     ?buckets=true     {"buckets":[…]}
 *     ?keys=stream   {"keys":[…]}{"keys":[…]}…        an empty list is the last one
 *
 * An error after the first batch is a 200 whose body names the error, as in Riak.
 *
 * Source: basho/riak_kv src/riak_kv_wm_keylist.erl, riak_kv_wm_buckets.erl.
 */

import { noBytes, toBytes } from '../../../common/encoding/bytes.ts'
import { RiakError, type BucketId } from '../../objects/requests.ts'
import type { RiakNode } from '../../node/node.ts'
import { CrashError } from '../shared/crash-text.ts'
import { asJson, type HttpResource } from './http-decisions.ts'
import { crashIn } from './http-reply.ts'
import { ListJson, jsonText, riakJson } from './http-json.ts'
import { parseTimeout } from './http-object-request.ts'
import { typeExists } from './http-props.ts'
import type { ParsedRequest } from './http-request.ts'

interface Listing {
  readonly noun: 'buckets' | 'keys'
  readonly type: Uint8Array
  list(options: { readonly timeoutMs: number | undefined }): AsyncIterable<readonly Uint8Array[]>
  /** The object's properties before the list. */
  preamble(): Readonly<Record<string, unknown>>
  /** Returns the body when a buffered listing fails. */
  failed(error: unknown): string
  /** Returns the body when no listing was requested. */
  defaultBody(): string
}

function listResource(node: RiakNode, request: ParsedRequest, listing: Listing): HttpResource {
  const { noun } = listing
  let timeoutMs: number | undefined
  /** With a timeout of 0 the list fails before its first batch. */
  const batches = (): ReturnType<Listing['list']> => {
    if ((timeoutMs ?? 1) <= 0) throw new RiakError('timeout')
    return listing.list({ timeoutMs })
  }
  const renderBuffered = async (): Promise<Uint8Array> => {
    const body = new ListJson(listing.preamble(), noun)
    try {
      for await (const batch of batches()) body.add(batch.map(jsonText))
    } catch (error) {
      return toBytes(listing.failed(error))
    }
    return body.finish()
  }
  async function* renderStream(): AsyncGenerator<Uint8Array, void> {
    const batchJson = (names: readonly string[]): Uint8Array => toBytes(riakJson({ [noun]: names }))
    const preamble = listing.preamble()
    if (Object.keys(preamble).length > 0) yield toBytes(riakJson(preamble))
    try {
      for await (const batch of batches()) {
        if (batch.length > 0) yield batchJson(batch.map(jsonText))
      }
      yield batchJson([])
    } catch (error) {
      yield toBytes(errorJson(error))
    }
  }
  return {
    ...asJson,
    validate: () => {
      timeoutMs = parseTimeout(request)
      return undefined
    },
    exists: () => typeExists(node, listing.type),
    render: () => {
      const mode = request.parameter(noun)
      // A HEAD has no body, so no list is read.
      if (request.method === 'HEAD') return noBytes
      if (mode === 'stream') return renderStream()
      return mode === 'true' ? renderBuffered() : toBytes(listing.defaultBody())
    },
  }
}

/** Rethrows anything other than a `RiakError`. */
export function errorJson(error: unknown): string {
  if (error instanceof RiakError) return riakJson({ error: error.text })
  throw error
}

/** @param isLegacyPath - true for `/riak/B?keys=…`, which returns the properties before the keys. */
export function keyList(
  node: RiakNode,
  bucketId: BucketId,
  request: ParsedRequest,
  isLegacyPath: boolean,
): HttpResource {
  const includesProps = isLegacyPath && request.parameter('props') !== 'false'
  return listResource(node, request, {
    noun: 'keys',
    type: bucketId.type,
    list: (options) => node.listKeys(bucketId, options),
    preamble: () =>
      includesProps ? { props: Object.fromEntries(node.buckets.props(bucketId)) } : {},
    failed: errorJson,
    defaultBody: () => '{}',
  })
}

export function bucketList(node: RiakNode, type: Uint8Array, request: ParsedRequest): HttpResource {
  return listResource(node, request, {
    noun: 'buckets',
    type,
    list: (options) => node.listBuckets(type, options),
    preamble: () => ({}),
    // Riak pattern-matches on a list, so an error crashes it.
    failed: (error) => {
      if (!(error instanceof RiakError)) throw error
      const reason = `{badmatch,{error,${error.text}}}`
      throw new CrashError(reason, ['riak_kv_wm_buckets', 'produce_bucket_list', 2])
    },
    // Listing buckets must be requested explicitly.
    defaultBody: () => {
      throw crashIn(['webmachine_resource', 'do', 3])
    },
  })
}
