/**
 * Dispatches message codes to handlers.
 *
 * Riak codes that this node does not implement are reported as unknown. A response code sent as a request produces a
 * crash response, as in Riak.
 *
 * Source: basho/riak_kv src/riak_kv_app.erl (the services and their codes).
 */

import {
  embeddedPingCode,
  messageCodes,
  nameOfCode,
  type MessageName,
  encodeFrame,
} from '../../../riak/protocol/messages.ts'
import { RiakError } from '../../objects/requests.ts'
import { functionClause, printBinary } from '../shared/crash-text.ts'
import { counterGet, counterUpdate, dtFetch, dtUpdate } from './pb-dt-requests.ts'
import { index } from './pb-index-requests.ts'
import { mapReduce } from './pb-mapred-requests.ts'
import { type Handler, decodeRequest, type Session, typeOrDefault } from './pb-session.ts'
import { sleep } from '../../../common/concurrency/async.ts'
import { noBytes, utf8 } from '../../../common/encoding/bytes.ts'
import type { Clock } from '../../../common/ports.ts'
import type { Security } from '../../security/security.ts'
import type { Permission } from '../../security/permissions.ts'
import * as buckets from './pb-bucket-requests.ts'
import * as objects from './pb-object-requests.ts'

/** Riak's services and the requests that each handles. */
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

export function dispatchRequest(
  session: Session,
  code: number,
  body: Uint8Array,
): ReturnType<Handler> {
  const handler = code === embeddedPingCode ? buckets.ping : handlers.get(code)
  if (handler === undefined) throw unhandledCodeError(code, body)
  return handler(session, body)
}

function unhandledCodeError(code: number, body: Uint8Array): Error {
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

/*
 * Authentication for connections opened while security is enabled.
 *
 *     plain ──StartTls──▶ TLS ──Auth──▶ authenticated ──▶ requests that the grants allow
 *       └─ anything else is rejected ─┘     └─ the third wrong password closes the connection
 *
 * Source: basho/riak_api src/riak_api_pb_server.erl `wait_for_tls/2`, `wait_for_auth/2`.
 */

export interface AuthContext {
  readonly security: Security
  readonly clock: Clock
  /** The delay before responding to a wrong password. */
  readonly authFailureDelayMs: number
  /** The client's address, without the port. */
  readonly address: string
  /**
   * Pauses reading.
   * @returns a function that starts TLS and resolves to the client certificate's common name.
   */
  prepareTls(): Promise<() => Promise<string | undefined>>
  /** Sends the reason, then closes. */
  reject(text: string): void
}

const attemptsMax = 3

export class PbAuthenticator {
  readonly #context: AuthContext
  #stage: 'in' | 'plain' | 'tls' = 'plain'
  #commonName: string | undefined
  #failedAttempts = 0

  constructor(context: AuthContext) {
    this.#context = context
  }

  handle(session: Session, code: number, body: Uint8Array): ReturnType<Handler> {
    if (this.#stage === 'plain') {
      if (code === messageCodes.RpbStartTls) return { frames: this.#startTls() }
      throw new RiakError('Security is enabled, please STARTTLS first')
    }
    if (this.#stage === 'tls') {
      if (code === messageCodes.RpbAuthReq) return this.#signIn(session, body)
      throw new RiakError('Security is enabled, please authenticate first')
    }
    const permission = permissionReaders.get(code)?.(body)
    if (permission !== undefined) session.demand?.(permission)
    return dispatchRequest(session, code, body)
  }

  async *#startTls(): AsyncGenerator<Buffer, void> {
    const startTls = await this.#context.prepareTls()
    yield encodeFrame('RpbStartTls', {})
    this.#commonName = await startTls()
    this.#stage = 'tls'
  }

  async #signIn(session: Session, body: Uint8Array): Promise<Buffer> {
    const { security, clock, authFailureDelayMs, address } = this.#context
    const { user = noBytes, password = noBytes } = decodeRequest('RpbAuthReq', body)
    const name = utf8(user)
    const credentials = { user: name, password, address, commonName: this.#commonName }
    if (await security.authenticate(credentials)) {
      this.#stage = 'in'
      session.demand = (...permissions) => security.authorise(name, ...permissions)
      return encodeFrame('RpbAuthResp', {})
    }
    await sleep(clock, authFailureDelayMs)
    this.#failedAttempts++
    const message = 'Authentication failed'
    if (this.#failedAttempts < attemptsMax) throw new RiakError(message)
    this.#context.reject(message)
    return Buffer.alloc(0)
  }
}

/*
 * The permission that each request requires while security is enabled. MapReduce permissions depend on the inputs
 * (`listen/shared/job-requests.ts`). Ping, server info and client ID requests require none.
 * Source: basho/riak_kv src/riak_kv_pb_*.erl, basho/riak_core src/riak_core_pb_*.erl, `decode/2`.
 */

const bucketPermissions = {
  RpbGetReq: 'riak_kv.get',
  RpbPutReq: 'riak_kv.put',
  RpbDelReq: 'riak_kv.delete',
  RpbListKeysReq: 'riak_kv.list_keys',
  RpbIndexReq: 'riak_kv.index',
  RpbGetBucketKeyPreflistReq: 'riak_kv.get_preflist',
  RpbCounterGetReq: 'riak_kv.get',
  RpbCounterUpdateReq: 'riak_kv.put',
  DtFetchReq: 'riak_kv.get',
  DtUpdateReq: 'riak_kv.put',
  RpbGetBucketReq: 'riak_core.get_bucket',
  RpbSetBucketReq: 'riak_core.set_bucket',
  RpbResetBucketReq: 'riak_core.set_bucket',
} as const

const typePermissions = {
  RpbListBucketsReq: 'riak_kv.list_buckets',
  RpbGetBucketTypeReq: 'riak_core.get_bucket_type',
  RpbSetBucketTypeReq: 'riak_core.set_bucket_type',
} as const

type Reader = (body: Uint8Array) => Permission

const permissionReaders = new Map<number, Reader>([
  ...typedKeys(bucketPermissions).map((message): [number, Reader] => [
    messageCodes[message],
    (body) => {
      const request = decodeRequest(message, body)
      const type = utf8(typeOrDefault('type' in request ? request.type : undefined))
      return { name: bucketPermissions[message], on: { type, bucket: utf8(request.bucket) } }
    },
  ]),
  ...typedKeys(typePermissions).map((message): [number, Reader] => [
    messageCodes[message],
    (body) => ({
      name: typePermissions[message],
      on: { type: utf8(typeOrDefault(decodeRequest(message, body).type)) },
    }),
  ]),
])

function typedKeys<T extends object>(object: T): readonly (keyof T)[] {
  return Object.keys(object) as (keyof T)[]
}
