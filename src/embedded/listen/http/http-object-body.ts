/**
 * Renders an object as an HTTP response: one value as headers and body, siblings as a vtag list or multipart body.
 *
 * Pure. The caller supplies multipart boundaries.
 *
 * Source: basho/riak_kv src/riak_kv_wm_object.erl `produce_*_body/2`, riak_kv_wm_utils.erl
 * `multipart_encode_body/4`, `format_links/3`.
 */

import { hash } from 'node:crypto'
import { encodeTerm } from '../../terms/external-term.ts'
import { encodeVclock, vclockToTerm, type Vclock } from '../../objects/vclock.ts'
import type { ObjectValue, RiakObject } from '../../objects/riak-object.ts'
import { base62 } from '../../node/stamps.ts'
import { CrashError } from '../shared/crash-text.ts'
import { formatDate } from './http-decisions.ts'
import type { LinkForm } from './http-object-request.ts'
import { Reply } from './http-reply.ts'
import { quotePlus } from './http-request.ts'
import { latin1, toBytes } from '../../../common/encoding/bytes.ts'

export function vclockHeader(vclock: Vclock): string {
  return Buffer.from(encodeVclock(vclock)).toString('base64')
}

/** The ETag of an object with siblings is derived from its vector clock. */
export function computeObjectEtag(object: RiakObject): string {
  return base62(hash('md5', encodeTerm(vclockToTerm(object.vclock)), 'buffer'))
}

/** Returns the modification time of the newest value, in Unix seconds. */
export function latestModification(values: readonly ObjectValue[]): number {
  return values.reduce((newest, value) => Math.max(newest, value.lastModified.seconds), 0)
}

export function contentTypeOfValue(value: ObjectValue): string {
  return value.contentType ?? 'application/octet-stream'
}

/**
 * Formats the `Link` header in the request's URL style and in Riak's order: stored links, then the bucket link.
 *
 * @throws CrashError for links under a bucket type, for which Riak has no URL format.
 */
function formatLinks(value: ObjectValue, bucket: Uint8Array, form: LinkForm): string {
  const links = (value.links ?? []).map((link) => {
    const name = quotePlus(link.bucket)
    const key = quotePlus(link.key)
    const tag = quotePlus(link.tag)
    if (form === 'types') throw unsupportedLinkError(name, key)
    const path = form === 'riak' ? `/riak/${name}/${key}` : `/buckets/${name}/keys/${key}`
    return `<${path}>; riaktag="${tag}"`
  })
  const up = form === 'riak' ? `/riak/${quotePlus(bucket)}` : `/buckets/${quotePlus(bucket)}`
  return [...links.reverse(), `<${up}>; rel="up"`].join(', ')
}

function unsupportedLinkError(bucket: string, key: string): CrashError {
  const args = `["${bucket}","${key}","riak",3]`
  return new CrashError('function_clause', ['riak_kv_wm_utils', 'format_uri', args])
}

/** Sets the headers specific to one value, and returns its body. */
export function renderObjectValue(
  reply: Reply,
  value: ObjectValue,
  bucket: Uint8Array,
  form: LinkForm,
): Uint8Array {
  reply.merge('Link', formatLinks(value, bucket, form))
  for (const { key, value: text } of value.userMeta ?? []) {
    reply.mergeStored(latin1(key), latin1(text))
  }
  for (const { field, value: term } of value.indexes ?? []) {
    reply.mergeStored(`x-riak-index-${field}`, latin1(term))
  }
  return value.value
}

export function siblingsText(object: RiakObject): Uint8Array {
  const tags = object.values.map(({ vtag }) => `${vtag}\n`)
  return toBytes(`Siblings:\n${tags.join('')}`)
}

/** The body of a `multipart/mixed`. */
export function encodeMultipartBody(parts: readonly Uint8Array[], boundary: string): Buffer {
  const delimiter = toBytes(`\r\n--${boundary}\r\n`)
  const chunks = parts.flatMap((part) => [delimiter, part])
  return Buffer.concat([...chunks, toBytes(`\r\n--${boundary}--\r\n`)])
}

/** Renders a value as one part of a multipart body. */
export function valuePart(value: ObjectValue, bucket: Uint8Array, form: LinkForm): Uint8Array {
  return Buffer.concat([toBytes(`${partHeaders(value, bucket, form)}\r\n`), value.value])
}

/** Formats a part's headers in Riak's order. */
function partHeaders(value: ObjectValue, bucket: Uint8Array, form: LinkForm): string {
  const charset = value.charset === undefined ? '' : `; charset=${value.charset}`
  const fields: [string, string][] = [['Content-Type', `${contentTypeOfValue(value)}${charset}`]]
  if (value.contentEncoding !== undefined) fields.push(['Content-Encoding', value.contentEncoding])
  fields.push(['Link', formatLinks(value, bucket, form)])
  fields.push(['Etag', value.vtag])
  fields.push(['Last-Modified', formatDate(value.lastModified.seconds)])
  if (value.isTombstone) fields.push(['X-Riak-Deleted', 'true'])
  for (const { key, value: text } of value.userMeta ?? []) fields.push([latin1(key), latin1(text)])
  for (const { field, value: term } of value.indexes ?? []) {
    fields.push([`x-riak-index-${field}`, latin1(term)])
  }
  return fields.map(partLine).join('')
}

/** Uses a temporary `Reply` to replace control characters in stored values. */
function partLine([name, value]: readonly [string, string]): string {
  const line = new Reply()
  line.mergeStored(name, value)
  const [field] = line.finish(200).headers
  return field === undefined ? '' : `${field[0]}: ${field[1]}\r\n`
}
