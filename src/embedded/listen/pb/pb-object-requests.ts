/** Get, put, delete and the client id. Source: basho/riak_kv src/riak_kv_pb_object.erl. */

import { equalBytes, latin1, noBytes, toBytes } from '../../../common/encoding/bytes.ts'
import { decodeVclock, encodeVclock, equalVclocks, type Vclock } from '../../objects/vclock.ts'
import type { Message } from '../../../riak/protocol/fields.ts'
import { encodeFrame } from '../../../riak/protocol/messages.ts'
import { functionClause, printBinary } from '../shared/crash-text.ts'
import {
  bucketId,
  quorum,
  decodeRequest,
  rejectEmptyNames,
  writeOptions,
  getOptions,
  type Handler,
} from './pb-session.ts'
import type { ObjectContent, ObjectValue, RiakObject } from '../../objects/riak-object.ts'

export const getClientId: Handler = (session) =>
  encodeFrame('RpbGetClientIdResp', { client_id: session.clientId })

export const setClientId: Handler = (session, body) => {
  const { client_id } = decodeRequest('RpbSetClientIdReq', body)
  // Copy the bytes, because a view would retain the whole network chunk.
  session.clientId = Uint8Array.from(client_id ?? [])
  return encodeFrame('RpbSetClientIdResp', {})
}

export const get: Handler = async (session, body) => {
  const request = decodeRequest('RpbGetReq', body)
  rejectEmptyNames(request)
  const { bucket, key, type, if_modified } = request
  // Riak looks up a missing bucket or key like any other, and finds nothing.
  if (bucket === undefined || key === undefined) return encodeFrame('RpbGetResp', {})
  const found = await session.node.get(bucketId(type, bucket), key, getOptions(request))
  if (found.kind === 'notfound') return encodeFrame('RpbGetResp', {})
  if (found.kind === 'deleted') {
    const response =
      request.deletedvclock === true ? { vclock: encodeVclock(found.object.vclock) } : {}
    return encodeFrame('RpbGetResp', response)
  }
  const vclock = encodeVclock(found.object.vclock)
  if (if_modified !== undefined && matchesVclock(if_modified, found.object.vclock, vclock)) {
    return encodeFrame('RpbGetResp', { unchanged: true })
  }
  return encodeFrame('RpbGetResp', {
    content: encodeContents(found.object, request.head === true),
    vclock,
  })
}

export const put: Handler = async (session, body) => {
  const request = decodeRequest('RpbPutReq', body)
  rejectEmptyNames(request)
  const { bucket, key, type } = request
  if (bucket === undefined) {
    throw functionClause('riak_object', 'new', `[undefined,${printBinary(key)},<<>>]`)
  }
  const content = decodeContent(request.content)
  const stored = await session.node.put(bucketId(type, bucket), key, content, writeOptions(request))
  const generated = key === undefined ? { key: stored.key } : {}
  if (stored.object === undefined) return encodeFrame('RpbPutResp', generated)
  return encodeFrame('RpbPutResp', {
    content: encodeContents(stored.object, request.return_head === true),
    vclock: encodeVclock(stored.object.vclock),
    ...generated,
  })
}

export const del: Handler = async (session, body) => {
  const request = decodeRequest('RpbDelReq', body)
  const { bucket, key, type } = request
  if (bucket === undefined || key === undefined) return encodeFrame('RpbDelResp', {})
  const options = {
    ...writeOptions(request),
    rw: quorum(request.rw),
    r: quorum(request.r),
    pr: quorum(request.pr),
  }
  await session.node.delete(bucketId(type, bucket), key, options)
  return encodeFrame('RpbDelResp', {})
}

/** @param bytes - this node's encoding of `vclock`. Another node may encode the same clock differently. */
function matchesVclock(clientClock: Uint8Array, vclock: Vclock, bytes: Uint8Array): boolean {
  return (
    equalBytes(clientClock, bytes) ||
    equalVclocks(clientClock.length === 0 ? [] : decodeVclock(clientClock), vclock)
  )
}

/**
 * The content of a put; the node sets vtag, dates and `deleted`.
 * @throws CrashError for a put without content.
 */
function decodeContent(content: Message<'RpbContent'> | undefined): ObjectContent {
  if (content === undefined) {
    throw functionClause('riak_pb_kv_codec', 'decode_content', '[undefined]')
  }
  return {
    value: content.value ?? noBytes,
    contentType: content.content_type && latin1(content.content_type),
    charset: content.charset && latin1(content.charset),
    contentEncoding: content.content_encoding && latin1(content.content_encoding),
    links: content.links?.map(({ bucket = noBytes, key = noBytes, tag = noBytes }) => ({
      bucket,
      key,
      tag,
    })),
    userMeta: content.usermeta?.map(({ key = noBytes, value = noBytes }) => ({ key, value })),
    indexes: content.indexes?.map(({ key = noBytes, value = noBytes }) => ({
      field: latin1(key),
      value,
    })),
  }
}

/** @param isHead - metadata only: values are sent empty. */
function encodeContents(object: RiakObject, isHead: boolean): readonly Message<'RpbContent'>[] {
  return object.values.map((value) => encodeValue(value, isHead))
}

function encodeValue(value: ObjectValue, isHead: boolean): Message<'RpbContent'> {
  return {
    value: isHead ? noBytes : value.value,
    content_type: optionalBytes(value.contentType),
    charset: optionalBytes(value.charset),
    content_encoding: optionalBytes(value.contentEncoding),
    vtag: toBytes(value.vtag),
    links: value.links,
    last_mod: value.lastModified.seconds,
    last_mod_usecs: value.lastModified.micros,
    usermeta: value.userMeta,
    indexes: value.indexes?.map(({ field, value: term }) => ({ key: toBytes(field), value: term })),
    deleted: value.isTombstone ? true : undefined,
  }
}

function optionalBytes(text: string | undefined): Uint8Array | undefined {
  return text === undefined ? undefined : toBytes(text)
}
