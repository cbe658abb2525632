/**
 * Message code → handler, and Riak's answers to codes without one.
 *
 * A code that a real Riak knows and this node does not is answered as an unknown one; a response code
 * sent as a request crashes the server process, as in Riak.
 *
 * Source: basho/riak_kv src/riak_kv_app.erl (the services and their codes).
 */

import { messageCodes, nameOfCode, type MessageName } from '../../../wire/messages.ts'
import { RiakError } from '../../objects/requests.ts'
import { functionClause, printBinary } from '../shared/crash-text.ts'
import { counterGet, counterUpdate, dtFetch, dtUpdate } from './pb-dt-requests.ts'
import { index } from './pb-index-requests.ts'
import { mapReduce } from './pb-mapred-requests.ts'
import type { Handler } from './pb-session.ts'
import * as buckets from './pb-bucket-requests.ts'
import * as objects from './pb-object-requests.ts'

/** Riak's services, and the requests that each answers. */
const services: Readonly<Record<string, { readonly [N in MessageName]?: Handler }>> = {
  riak_api_basic_pb_service: {
    RpbPingReq: buckets.ping,
    RpbGetServerInfoReq: buckets.serverInfo,
  },
  riak_kv_pb_object: {
    RpbGetClientIdReq: objects.getClientId,
    RpbSetClientIdReq: objects.setClientId,
    RpbGetReq: objects.get,
    RpbPutReq: objects.put,
    RpbDelReq: objects.del,
  },
  riak_kv_pb_bucket: {
    RpbListBucketsReq: buckets.listBuckets,
    RpbListKeysReq: buckets.listKeys,
  },
  riak_core_pb_bucket: {
    RpbGetBucketReq: buckets.getBucket,
    RpbSetBucketReq: buckets.setBucket,
    RpbResetBucketReq: buckets.resetBucket,
  },
  riak_core_pb_bucket_type: {
    RpbGetBucketTypeReq: buckets.getBucketType,
    RpbSetBucketTypeReq: buckets.setBucketType,
  },
  riak_kv_pb_mapred: { RpbMapRedReq: mapReduce },
  riak_kv_pb_index: { RpbIndexReq: index },
  riak_kv_pb_bucket_key_apl: { RpbGetBucketKeyPreflistReq: buckets.preflist },
  riak_kv_pb_counter: { RpbCounterUpdateReq: counterUpdate, RpbCounterGetReq: counterGet },
  riak_kv_pb_crdt: { DtFetchReq: dtFetch, DtUpdateReq: dtUpdate },
}

const handlers: ReadonlyMap<number, Handler> = new Map(
  Object.values(services)
    .flatMap((requests) => Object.entries(requests))
    .map(([name, handler]) => [messageCodes[name as MessageName], handler] as const),
)

export function handlerOf(code: number): Handler {
  return (
    handlers.get(code) ??
    ((_session, body) => {
      throw refusal(code, body)
    })
  )
}

function refusal(code: number, body: Uint8Array): Error {
  const request = nameOfCode(code)?.replace(/Resp$/, 'Req') ?? ''
  const service = Object.keys(services).find((name) => request in (services[name] ?? {}))
  if (service !== undefined) {
    return functionClause(service, 'decode', `[${code},${printBinary(body)}]`)
  }
  if (code === messageCodes.RpbStartTls) {
    return new RiakError('Security not enabled; STARTTLS not allowed.')
  }
  return new RiakError(`Unknown message code: ${code}`)
}
