/**
 * Objects over HTTP: GET, HEAD, PUT, POST and DELETE of a key, POST without one.
 *
 *     GET     reads before the negotiation: the stored values decide which types can be sent
 *     PUT     reads only for conditional requests; a malformed vector clock returns a crash page
 *     DELETE  uses the vector clock from `X-Riak-Vclock`, or reads the current one
 *
 * Source: basho/riak_kv src/riak_kv_wm_object.erl.
 */

import { VclockError, decodeVclock, equalVclocks } from '../../objects/vclock.ts'
import { decodeTerm, UnsupportedTermError } from '../../terms/external-term.ts'
import type { Random } from '../../../common/ports.ts'
import {
  RiakError,
  type BucketId,
  type NodeGetResult,
  ignoreRiakError,
} from '../../objects/requests.ts'
import type { RiakNode } from '../../node/node.ts'
import type { ObjectContent, ObjectValue, RiakObject } from '../../objects/riak-object.ts'
import { makeKey } from '../../node/stamps.ts'
import { CrashError, invalidTermError } from '../shared/crash-text.ts'
import { formatDate, type HttpResource, type HaltStatus } from './http-decisions.ts'
import { MalformedError, crashIn, writeRiakError, type Reply } from './http-reply.ts'
import { chooseMediaType } from './http-negotiate.ts'
import {
  contentTypeOfValue,
  computeObjectEtag,
  encodeMultipartBody,
  latestModification,
  renderObjectValue,
  siblingsText,
  valuePart,
  vclockHeader,
} from './http-object-body.ts'
import {
  parseContentType,
  parseIndexes,
  parseLinks,
  parseParameters,
  parseUserMeta,
  type LinkForm,
  type ObjectParameters,
} from './http-object-request.ts'
import { typeExists } from './http-props.ts'
import { type ParsedRequest, quotePlus } from './http-request.ts'
import { latin1, noBytes } from '../../../common/encoding/bytes.ts'

export interface ObjectPath {
  readonly of: BucketId
  /** If undefined, the node generates a key (POST). */
  readonly key: Uint8Array | undefined
  readonly form: LinkForm
}

const conditional = ['if-none-match', 'if-match', 'if-unmodified-since', 'x-riak-if-not-modified']

export class HttpObject implements HttpResource {
  readonly methods: readonly string[] = ['HEAD', 'GET', 'POST', 'PUT', 'DELETE']
  readonly #node: RiakNode
  readonly #random: Random
  readonly #path: ObjectPath
  readonly #request: ParsedRequest
  readonly #isRead: boolean
  readonly #isWrite: boolean
  #parameters: ObjectParameters = {}
  #content: Pick<ObjectContent, 'links' | 'indexes'> = {}
  #object: RiakObject | undefined
  #resolvedKey: Uint8Array | undefined

  constructor(node: RiakNode, random: Random, path: ObjectPath, request: ParsedRequest) {
    this.#node = node
    this.#random = random
    this.#path = path
    this.#request = request
    this.#isRead = request.method === 'GET' || request.method === 'HEAD'
    this.#isWrite = request.method === 'PUT' || request.method === 'POST'
  }

  async validate(reply: Reply): Promise<HaltStatus> {
    this.#parse()
    if (this.#isRead) return this.#catchRiakError(reply, () => this.#read(reply))
    if (typeExists(this.#node, this.#path.of.type)) return undefined
    return this.#sendError(new RiakError('no_type'), reply)
  }

  /** @throws MalformedError, CrashError */
  #parse(): void {
    const request = this.#request
    const contentType = request.header('content-type')
    if (this.#isWrite && contentType === undefined) {
      throw new MalformedError('Missing Content-Type request header')
    }
    if (this.#isWrite && parseContentType(contentType ?? '').type === '') throw emptyContentType()
    this.#parameters = parseParameters(request)
    if (!this.#isWrite) return
    const links = parseLinks(request, this.#path.form, this.#path.of.bucket)
    const indexes = parseIndexes(request)
    this.#content = { ...(links.length > 0 && { links }), ...(indexes.length > 0 && { indexes }) }
  }

  #sendError(error: RiakError, reply: Reply): number {
    return writeRiakError(error, reply, latin1(this.#path.of.type))
  }

  /** Converts a `RiakError` to the response that Riak sends. */
  async #catchRiakError(reply: Reply, operation: () => Promise<HaltStatus>): Promise<HaltStatus> {
    try {
      return await operation()
    } catch (error) {
      if (error instanceof RiakError) return this.#sendError(error, reply)
      throw error
    }
  }

  #get(): Promise<NodeGetResult> {
    const { key, of } = this.#path
    if (key === undefined) return Promise.resolve({ kind: 'notfound' })
    return this.#node.get(of, key, this.#parameters)
  }

  async #read(reply: Reply): Promise<HaltStatus> {
    const found = await this.#get()
    if (found.kind === 'found') {
      this.#object = found.object
      return undefined
    }
    if (found.kind === 'deleted') {
      reply.set('X-Riak-Vclock', vclockHeader(found.object.vclock))
      reply.set('X-Riak-Deleted', 'true')
    }
    return this.#sendError(new RiakError('notfound'), reply)
  }

  /** Returns the only value, or the sibling selected by `vtag`, if any. */
  #selectedValue(): ObjectValue | undefined {
    const { values } = this.#object ?? { values: [] }
    const [single] = values
    if (values.length === 1) return single
    const vtag = this.#request.parameter('vtag')
    return values.find((value) => value.vtag === vtag)
  }

  types(): readonly string[] {
    if (this.#isWrite) return [parseContentType(this.#request.header('content-type') ?? '').type]
    if (this.#object === undefined) return ['text/html']
    const chosen = this.#selectedValue()
    return chosen === undefined ? ['text/plain', 'multipart/mixed'] : [contentTypeOfValue(chosen)]
  }

  charset(): string | undefined {
    if (this.#isWrite) return parseContentType(this.#request.header('content-type') ?? '').charset
    return this.#isRead ? this.#selectedValue()?.charset : undefined
  }

  encodings(): readonly string[] {
    const stored = this.#selectedValue()?.contentEncoding
    return stored === undefined ? ['identity', 'gzip'] : [stored]
  }

  async exists(): Promise<boolean> {
    if (this.#isRead) return this.#hasTag()
    const isConditional = conditional.some((name) => this.#request.header(name) !== undefined)
    // Nothing was read: a delete assumes that the object exists, a put that it does not.
    if (!isConditional) return !this.#isWrite
    const found = await this.#get().catch(ignoreRiakError)
    if (found?.kind === 'found') this.#object = found.object
    return this.#object !== undefined && this.#hasTag()
  }

  #hasTag(): boolean {
    const vtag = this.#request.parameter('vtag')
    if (vtag === undefined) return true
    return this.#object?.values.some((value) => value.vtag === vtag) ?? false
  }

  etag(): string | undefined {
    if (this.#object === undefined) return this.#isUnread ? noObjectToTag() : undefined
    return this.#selectedValue()?.vtag ?? computeObjectEtag(this.#object)
  }

  /** An unconditional delete skips the read. `If-Modified-Since` does not make it conditional, and crashes Riak. */
  get #isUnread(): boolean {
    return this.#request.method === 'DELETE' && this.#object === undefined
  }

  lastModified(): number | undefined {
    if (this.#object === undefined) return this.#isUnread ? 0 : undefined
    const chosen = this.#selectedValue()
    return chosen === undefined
      ? latestModification(this.#object.values)
      : chosen.lastModified.seconds
  }

  render(type: string, reply: Reply): Uint8Array {
    const object = this.#object
    if (object === undefined) return noBytes
    const body = this.#renderValues(object, type, reply)
    // Set last, so that the response has no vector clock if rendering fails.
    reply.set('X-Riak-Vclock', vclockHeader(object.vclock))
    return body
  }

  #renderValues(object: RiakObject, type: string, reply: Reply): Uint8Array {
    const { bucket } = this.#path.of
    const chosen = this.#selectedValue()
    if (chosen !== undefined) return renderObjectValue(reply, chosen, bucket, this.#path.form)
    if (type !== 'multipart/mixed') {
      reply.set('Content-Type', 'text/plain')
      return siblingsText(object)
    }
    const boundary = latin1(makeKey(this.#random.bytes(20)))
    reply.set('Content-Type', `multipart/mixed; boundary=${boundary}`)
    const parts = object.values.map((value) => valuePart(value, bucket, this.#path.form))
    return encodeMultipartBody(parts, boundary)
  }

  isMultiple(reply: Reply): boolean {
    const chosen = this.#selectedValue()
    if (chosen?.isTombstone === true) reply.set('X-Riak-Deleted', 'true')
    return this.#object !== undefined && chosen === undefined
  }

  acceptsMediaType(reply: Reply, mediaType: string): boolean {
    // Set `Location` first, because Riak sends it even when the put fails.
    if (this.#path.key === undefined) reply.set('Location', this.#location(this.#key))
    // A POST to an existing key: Riak does not check its type.
    else if (this.#request.method === 'POST') return true
    return this.#checkMediaType(reply, mediaType)
  }

  get #key(): Uint8Array {
    this.#resolvedKey ??= this.#path.key ?? makeKey(this.#random.bytes(20))
    return this.#resolvedKey
  }

  #checkMediaType(reply: Reply, mediaType: string): boolean {
    const [media = ''] = (this.#request.header('content-type') ?? '').split(';', 1)
    // Riak compares the lower-case type with the raw header, so it rejects types with upper-case letters.
    if (media.split('/').filter((part) => part !== '').length === 2) return media === mediaType
    reply.appendText(`"${media}" is not a valid media type for the Content-type header.\n`)
    return false
  }

  isConflict(): boolean {
    const header = this.#request.header('x-riak-if-not-modified')
    if (header === undefined) return false
    if (this.#object === undefined) return true
    try {
      return !equalVclocks(decodeVclock(decodeBase64(header)), this.#object.vclock)
    } catch {
      // Riak ignores the precondition if the vector clock is malformed.
      return false
    }
  }

  async accept(reply: Reply): Promise<HaltStatus> {
    const request = this.#request
    const vclock = readVclockHeader(request)
    const returnBody = request.parameter('returnbody') === 'true'
    const options = { ...this.#parameters, vclock, returnBody }
    return this.#catchRiakError(reply, async () => {
      const stored = await this.#node.put(this.#path.of, this.#key, this.#buildContent(), options)
      if (stored.object !== undefined) this.#renderStored(stored.object, reply)
      return undefined
    })
  }

  #buildContent(): ObjectContent {
    const request = this.#request
    const { type, charset } = parseContentType(request.header('content-type') ?? '')
    const userMeta = parseUserMeta(request)
    return {
      value: type === 'application/x-erlang-binary' ? unwrapTerm(request.body) : request.body,
      contentType: type,
      charset,
      contentEncoding: request.header('content-encoding'),
      ...(userMeta.length > 0 && { userMeta }),
      ...this.#content,
    }
  }

  #renderStored(object: RiakObject, reply: Reply): void {
    this.#object = object
    const parts = ['multipart/mixed', 'text/plain']
    const accept = this.#request.header('accept')
    reply.body = this.render(chooseMediaType(parts, accept) ?? 'text/plain', reply)
    reply.set('ETag', `"${this.etag() ?? ''}"`)
    reply.set('Last-Modified', formatDate(this.lastModified() ?? 0))
    const encoding = this.#selectedValue()?.contentEncoding
    if (encoding !== undefined && reply.has('Content-Encoding')) {
      reply.set('Content-Encoding', encoding)
    }
  }

  #location(key: Uint8Array): string {
    const { form, of } = this.#path
    const bucket = quotePlus(of.bucket)
    if (form === 'riak') return `/riak/${bucket}/${latin1(key)}`
    const prefix = form === 'types' ? `/types/${quotePlus(of.type)}` : ''
    return `${prefix}/buckets/${bucket}/keys/${latin1(key)}`
  }

  async remove(reply: Reply): Promise<HaltStatus> {
    const { of, key } = this.#path
    const options = { ...this.#parameters, vclock: readVclockHeader(this.#request) }
    return this.#catchRiakError(reply, async () => {
      const outcome = await this.#node.delete(of, key ?? noBytes, options)
      return outcome === 'deleted' ? undefined : this.#sendError(new RiakError('notfound'), reply)
    })
  }
}

/**
 * Riak stores the decoded term. A binary loses its framing, and other terms read back unchanged.
 * @throws CrashError
 */
function unwrapTerm(body: Uint8Array): Uint8Array {
  try {
    const term = decodeTerm(body)
    return term instanceof Uint8Array ? term : body
  } catch (error) {
    if (error instanceof UnsupportedTermError) return body
    throw invalidTermError()
  }
}

/** @throws CrashTerm */
function noObjectToTag(): never {
  throw crashIn(['webmachine_util', 'escape_quotes', 2])
}

/** @throws VclockError if the header is empty, because Riak inflates any clock that is present. */
function readVclockHeader(request: ParsedRequest): Uint8Array | undefined {
  const header = request.header('x-riak-vclock')
  if (header === undefined) return undefined
  const clock = decodeBase64(header)
  if (clock.length === 0) throw new VclockError('data_error')
  return clock
}

function emptyContentType(): CrashError {
  return new CrashError('{badmatch,[]}', ['riak_kv_wm_object', 'malformed_content_type', 2])
}

/** @throws CrashError for invalid text, as Erlang's decoder does. */
function decodeBase64(text: string): Uint8Array {
  const packed = text.replace(/\s/g, '')
  if (packed.length % 4 !== 0 || !/^[A-Za-z0-9+/]*={0,2}$/.test(packed)) {
    throw new CrashError('function_clause', ['base64', 'decode_list', 4])
  }
  return Buffer.from(packed, 'base64')
}
