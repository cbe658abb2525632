/**
 * Shared by the handlers of Protocol Buffers requests: the session of a connection, the types of an answer, and
 * readers for the fields that most requests have.
 * Source: basho/riak_api src/riak_api_pb_service.erl; riak_kv_pb_object.erl `make_option/2`.
 */

import {
  type MessageName,
  type Messages,
  decodeMessage,
  MalformedMessageError,
  decodeQuorum,
} from '../../../wire/messages.ts'
import type { Message } from '../../../wire/fields.ts'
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
import { undecodable } from '../shared/crash-text.ts'

/** What Riak keeps for a connection between two requests. */
export interface Session {
  readonly node: RiakNode
  /** Stored and returned, without effect: vnodes choose the actors in clocks. */
  clientId: Uint8Array
  /** Absent while security is off. @throws PermissionError if the user lacks one of them. */
  demand?: (...permissions: readonly Permission[]) => void
}

/** Several frames; the next one is made when the socket has taken the last one. */
export interface FrameStream {
  readonly frames: AsyncGenerator<Buffer, void>
  /** The client has left: stops the work on the next frame. Idempotent. */
  readonly abort?: () => void
}

/**
 * Answers one request. After a `RiakError`, thrown or rejected, its text is answered and the connection stays
 * open; any other error is answered as a crash, and the connection is closed.
 */
export type Handler = (session: Session, body: Uint8Array) => Buffer | Promise<Buffer> | FrameStream

/** Decodes the body. @throws CrashError where it is malformed, as Riak does. */
export function read<N extends MessageName>(name: N, body: Uint8Array): Messages[N] {
  try {
    return decodeMessage(name, body)
  } catch (error) {
    if (error instanceof MalformedMessageError) throw undecodable(name.toLowerCase(), body)
    throw error
  }
}

export function typeOr(type: Uint8Array | undefined): Uint8Array {
  return type ?? defaultType
}

export function bucketId(type: Uint8Array | undefined, bucket: Uint8Array): BucketId {
  return { type: typeOr(type), bucket }
}

/** @throws RiakError where one of these is given and empty. */
export function refuseEmpty(parts: Pick<Message<'RpbGetReq'>, 'bucket' | 'key' | 'type'>): void {
  if (parts.bucket?.length === 0) throw new RiakError('Bucket cannot be zero-length')
  if (parts.key?.length === 0) throw new RiakError('Key cannot be zero-length')
  if (parts.type?.length === 0) throw new RiakError('Type cannot be zero-length')
}

/** @returns undefined where none was given; `default` means the same. */
export function quorum(value: number | undefined): QuorumOption | undefined {
  if (value === undefined) return undefined
  const word = decodeQuorum(value)
  return word === 'default' ? undefined : word
}

/** What the requests that read an object have in common. */
export function getOptions(request: Message<'RpbGetReq'>): NodeGetOptions {
  return {
    r: quorum(request.r),
    pr: quorum(request.pr),
    basicQuorum: request.basic_quorum,
    notFoundOk: request.notfound_ok,
    timeoutMs: givenTimeout(request.timeout),
    sloppyQuorum: request.sloppy_quorum,
    nVal: request.n_val,
    nodeConfirms: quorum(request.node_confirms),
  }
}

type WriteOptions = Omit<Message<'RpbPutReq'>, 'bucket' | 'key' | 'type'>

/** The options of a request that writes an object. Only a put has all of them. */
export function writeOptions(request: WriteOptions): NodePutOptions {
  return {
    // An empty clock means none.
    vclock: request.vclock?.length === 0 ? undefined : request.vclock,
    w: quorum(request.w),
    dw: quorum(request.dw),
    pw: quorum(request.pw),
    timeoutMs: givenTimeout(request.timeout),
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

/** 0 means none, unlike over HTTP. */
function givenTimeout(ms: number | undefined): number | undefined {
  return ms === 0 ? undefined : ms
}
