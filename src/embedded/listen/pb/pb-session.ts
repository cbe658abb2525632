/**
 * Shared by the handlers of Protocol Buffers requests: the session of a connection, the response types, and
 * readers for the fields that most requests have.
 * Source: basho/riak_api src/riak_api_pb_service.erl; riak_kv_pb_object.erl `make_option/2`.
 */

import {
  type MessageName,
  type Messages,
  decodeMessage,
  MalformedMessageError,
  decodeQuorum,
} from '../../../riak/protocol/messages.ts'
import type { Message } from '../../../riak/protocol/fields.ts'
import {
  RiakError,
  type BucketId,
  type QuorumOption,
  type NodeGetOptions,
  type NodePutOptions,
} from '../../objects/requests.ts'
import type { RiakNode } from '../../node/node.ts'
import { defaultType } from '../../ring/preflist.ts'
import type { Permission } from '../../security/permissions.ts'
import { decodingCrash } from '../shared/crash-text.ts'

/** Per-connection state. */
export interface Session {
  readonly node: RiakNode
  /** The client ID is stored and returned but otherwise unused, because vnodes are the actors in vector clocks. */
  clientId: Uint8Array
  /**
   * Checks permissions. Absent while security is disabled.
   * @throws PermissionError if the user lacks any.
   */
  demand?: (...permissions: readonly Permission[]) => void
}

/** A streamed response. Each frame is produced once the socket has accepted the previous one. */
export interface FrameStream {
  readonly frames: AsyncGenerator<Buffer, void>
  /** Cancels work on the next frame when the client disconnects. Idempotent. */
  readonly abort?: () => void
}

/**
 * Handles one request. A `RiakError` is sent to the client and leaves the connection open. Any other error is reported
 * as a crash and closes the connection.
 */
export type Handler = (session: Session, body: Uint8Array) => Buffer | Promise<Buffer> | FrameStream

/**
 * Decodes the body.
 * @throws CrashError if it is malformed, as Riak does.
 */
export function decodeRequest<N extends MessageName>(name: N, body: Uint8Array): Messages[N] {
  try {
    return decodeMessage(name, body)
  } catch (error) {
    if (error instanceof MalformedMessageError) throw decodingCrash(name.toLowerCase(), body)
    throw error
  }
}

export function typeOrDefault(type: Uint8Array | undefined): Uint8Array {
  return type ?? defaultType
}

export function bucketId(type: Uint8Array | undefined, bucket: Uint8Array): BucketId {
  return { type: typeOrDefault(type), bucket }
}

/** @throws RiakError if the bucket, key or type is present but empty. */
export function rejectEmptyNames(
  parts: Pick<Message<'RpbGetReq'>, 'bucket' | 'key' | 'type'>,
): void {
  if (parts.bucket?.length === 0) throw new RiakError('Bucket cannot be zero-length')
  if (parts.key?.length === 0) throw new RiakError('Key cannot be zero-length')
  if (parts.type?.length === 0) throw new RiakError('Type cannot be zero-length')
}

/** @returns undefined if the value is absent or `default`. */
export function quorum(value: number | undefined): QuorumOption | undefined {
  if (value === undefined) return undefined
  const decoded = decodeQuorum(value)
  return decoded === 'default' ? undefined : decoded
}

/** Returns the options common to all read requests. */
export function getOptions(request: Message<'RpbGetReq'>): NodeGetOptions {
  return {
    r: quorum(request.r),
    pr: quorum(request.pr),
    basicQuorum: request.basic_quorum,
    notFoundOk: request.notfound_ok,
    timeoutMs: normaliseTimeout(request.timeout),
    sloppyQuorum: request.sloppy_quorum,
    nVal: request.n_val,
    nodeConfirms: quorum(request.node_confirms),
  }
}

type WriteOptions = Omit<Message<'RpbPutReq'>, 'bucket' | 'key' | 'type'>

/** The options of a request that writes an object. Only a put has all of them. */
export function writeOptions(request: WriteOptions): NodePutOptions {
  return {
    // An empty vector clock is treated as absent.
    vclock: request.vclock?.length === 0 ? undefined : request.vclock,
    w: quorum(request.w),
    dw: quorum(request.dw),
    pw: quorum(request.pw),
    timeoutMs: normaliseTimeout(request.timeout),
    sloppyQuorum: request.sloppy_quorum,
    nVal: request.n_val,
    nodeConfirms: quorum(request.node_confirms),
    returnBody: request.return_body,
    returnHead: request.return_head,
    ifNotModified: request.if_not_modified,
    ifNoneMatch: request.if_none_match,
    asis: request.asis,
    isDeleted: request.content?.deleted,
  }
}

/** A timeout of 0 is treated as unset, unlike over HTTP. */
function normaliseTimeout(ms: number | undefined): number | undefined {
  return ms === 0 ? undefined : ms
}
