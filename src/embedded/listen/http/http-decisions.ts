/**
 * WebMachine's decision graph, shared by all resources. A request is checked for method, syntax, permission, content
 * negotiation, existence and preconditions before it is executed.
 *
 *     known method? 501 ─▶ allowed? 405 ─▶ well formed? 400 ─▶ permitted? 403, 404, 503
 *       ─▶ Accept, Accept-Charset, Accept-Encoding? 406 ─▶ Vary ─▶ exists?
 *            yes ─▶ If-Match, If-Unmodified-Since, If-None-Match? 412 ─▶ If-Modified-Since? 304
 *            no ──▶ If-Match? 412 ─▶ only PUT and POST go on, else 404
 *       ─▶ DELETE 204 ─▶ POST 201 or as PUT ─▶ PUT conflict? 409, type? 415 ─▶ GET 200, 206, 300
 *
 * Headers set by a step persist regardless of the final status. A 406 therefore has no `Vary`, but a 404 after
 * negotiation does.
 *
 * Invariant: a response has exactly one status, and a resource's `accept` or `remove` runs once. See `http-object.ts`
 * and `http-props.ts` for storage.
 *
 * Source: basho/webmachine src/webmachine_decision_core.erl (the diagram of HTTP by A. Dean).
 */

import { createHash } from 'node:crypto'
import { promisify } from 'node:util'
import { gzip } from 'node:zlib'
import type { HttpResponse } from '../../../common/ports.ts'
import { RiakError } from '../../objects/requests.ts'
import {
  MalformedError,
  printCrash,
  crashIn,
  writeRiakError,
  type CrashStage,
  Reply,
  crashPage,
  unknownMethodPage,
} from './http-reply.ts'
import { chooseCoding, chooseMediaType, parseMediaType } from './http-negotiate.ts'
import type { ParsedRequest } from './http-request.ts'
import { trimmedParts } from '../../../common/encoding/text.ts'

/** A status code that ends the request early, or undefined to continue. */
export type HaltStatus = number | undefined

/** Omitted members use WebMachine's defaults: GET and HEAD, with `text/html`. */
export interface HttpResource {
  readonly methods?: readonly string[]
  /** Checks syntax and permissions, in an order that the resource chooses. */
  validate?(reply: Reply): Promise<HaltStatus> | HaltStatus
  /** The available content types. The first is the default. */
  types?(): readonly string[]
  charset?(): string | undefined
  encodings?(): readonly string[]
  /** May set the body of the 404 response. */
  exists?(reply: Reply): Promise<boolean> | boolean
  /** Returns the ETag without quotes. */
  etag?(): string | undefined
  /** How long a GET response may be cached. */
  readonly expiresSeconds?: number
  /** Seconds since 1970. */
  lastModified?(): number | undefined
  /** Returns the body of a GET response, and may set headers. */
  render(type: string, reply: Reply): HttpResponse['body'] | Promise<HttpResponse['body']>
  /** Whether the resource has several values (300 Multiple Choices). */
  isMultiple?(reply: Reply): boolean
  /** Whether this content type may be stored. */
  acceptsMediaType?(reply: Reply, mediaType: string): boolean
  /** Whether the stored value was modified concurrently (409). */
  isConflict?(): boolean
  /** Stores the request body. May set a response body or `Location`. */
  accept?(reply: Reply): Promise<HaltStatus>
  remove?(reply: Reply): Promise<HaltStatus>
  /** Releases resources, unless the body is streamed. */
  release?(): Promise<void>
}

/** Types and encodings of a resource that is always sent as JSON. */
export const asJson: Pick<HttpResource, 'encodings' | 'types'> = {
  types: () => ['application/json'],
  encodings: () => ['identity', 'gzip'],
}

export interface DecisionResult {
  readonly response: HttpResponse
  /** The error behind a crash page, for the log. */
  readonly error?: unknown
}

const gzipped = promisify(gzip)
const knownMethods = new Set([
  'GET',
  'HEAD',
  'POST',
  'PUT',
  'DELETE',
  'TRACE',
  'CONNECT',
  'OPTIONS',
])

/** @param nowMs - wall time, for `If-Modified-Since`. Never rejects. */
export async function decide(
  resource: HttpResource,
  request: ParsedRequest,
  nowMs: number,
): Promise<DecisionResult> {
  const decision = new Decision(resource, request, nowMs)
  try {
    const status = await decision.run()
    decision.reply.addErrorPage(status)
    await decision.encode()
    return { response: applyRange(decision.reply.finish(status), request.header('range')) }
  } catch (error) {
    const { reply } = decision
    reply.body = undefined
    reply.remove('Content-Encoding')
    if (error instanceof MalformedError) {
      return { response: reply.finish(reply.reject(400, error.message)) }
    }
    if (error instanceof RiakError)
      return { response: reply.finish(writeRiakError(error, reply, '')) }
    reply.set('Content-Type', 'text/html')
    reply.append(crashPage(printCrash(decision.stage, error)))
    return { response: reply.finish(500), error }
  } finally {
    const { body } = decision.reply
    if (body === undefined || body instanceof Uint8Array) await resource.release?.()
  }
}

class Decision {
  readonly reply = new Reply()
  stage: CrashStage = 'deciding'
  readonly #resource: HttpResource
  readonly #request: ParsedRequest
  readonly #nowMs: number
  #type = ''
  #encoding = 'identity'

  constructor(resource: HttpResource, request: ParsedRequest, nowMs: number) {
    this.#resource = resource
    this.#request = request
    this.#nowMs = nowMs
  }

  async run(): Promise<number> {
    const haltStatus = (await this.#validate()) ?? this.#negotiate()
    if (haltStatus !== undefined) return haltStatus
    const exists = (await this.#resource.exists?.(this.reply)) ?? true
    const unmet = exists ? this.#checkPreconditions() : this.#handleMissing()
    return unmet ?? this.#execute()
  }

  /** Applies the negotiated content encoding to the body. */
  async encode(): Promise<void> {
    const { body } = this.reply
    if (this.#encoding !== 'gzip' || body === undefined) return
    if (!(body instanceof Uint8Array)) this.reply.remove('Content-Encoding')
    // A stored value that is already encoded is sent as it is.
    else if (this.#encodings().includes('identity')) {
      this.reply.body = await gzipped(body)
    }
  }

  async #validate(): Promise<HaltStatus> {
    const { method } = this.#request
    if (!knownMethods.has(method)) {
      this.reply.set('Content-Type', 'text/html')
      this.reply.append(unknownMethodPage(method))
      return 501
    }
    const methods = this.#resource.methods ?? ['GET', 'HEAD']
    if (!methods.includes(method)) {
      this.reply.set('Allow', methods.join(', '))
      return 405
    }
    const sum = this.#request.header('content-md5')
    if (sum !== undefined) {
      const actual = createHash('md5').update(this.#request.body).digest('base64')
      if (actual !== sum.trim()) return badDigest(sum)
    }
    return this.#resource.validate?.(this.reply)
  }

  #negotiate(): HaltStatus {
    const request = this.#request
    const types = this.#resource.types?.() ?? ['text/html']
    const accept = request.header('accept')
    const type = accept === undefined ? types[0] : chooseMediaType(types, accept)
    if (type === undefined) return 406
    this.#type = type
    const charset = this.#resource.charset?.()
    const charsets = request.header('accept-charset') ?? '*'
    if (charset !== undefined && chooseCoding([charset], charsets, 'ISO-8859-1') === undefined) {
      return 406
    }
    this.reply.set('Content-Type', charset === undefined ? type : `${type}; charset=${charset}`)
    const encodings = this.#encodings()
    const wanted = request.header('accept-encoding') ?? 'identity;q=1.0,*;q=0.5'
    const encoding = chooseCoding(encodings, wanted, 'identity')
    if (encoding === undefined) return 406
    this.#encoding = encoding
    if (encoding !== 'identity') this.reply.set('Content-Encoding', encoding)
    const varies = [
      ...(types.length > 1 ? ['Accept'] : []),
      ...(encodings.length > 1 ? ['Accept-Encoding'] : []),
    ]
    if (varies.length > 0) this.reply.set('Vary', varies.join(', '))
    return undefined
  }

  #encodings(): readonly string[] {
    return this.#resource.encodings?.() ?? ['identity']
  }

  #handleMissing(): HaltStatus {
    if (this.#request.header('if-match') !== undefined) return 412
    const { method } = this.#request
    return method === 'PUT' || method === 'POST' ? undefined : 404
  }

  #checkPreconditions(): HaltStatus {
    const request = this.#request
    const match = request.header('if-match')
    const etag = (): string => this.#resource.etag?.() ?? ''
    if (match !== undefined && match !== '*' && !quotedStrings(match).includes(etag())) return 412
    const modified = this.#resource.lastModified?.()
    const unmodifiedSince = parseDate(request.header('if-unmodified-since'))
    if (unmodifiedSince !== undefined && (modified ?? 0) > unmodifiedSince) return 412
    const isRead = request.method === 'GET' || request.method === 'HEAD'
    const noneMatch = request.header('if-none-match')
    if (
      noneMatch === '*' ||
      (noneMatch !== undefined && quotedStrings(noneMatch).includes(etag()))
    ) {
      return isRead ? this.#notModified() : 412
    }
    const since = parseDate(request.header('if-modified-since'))
    if (since === undefined || since * 1_000 > this.#nowMs) return undefined
    return modified !== undefined && modified <= since ? this.#notModified() : undefined
  }

  #notModified(): number {
    this.reply.remove('Content-Type')
    const etag = this.#resource.etag?.()
    if (etag !== undefined) this.reply.set('ETag', `"${etag}"`)
    return 304
  }

  async #execute(): Promise<number> {
    const { method } = this.#request
    if (method === 'DELETE') return (await this.#resource.remove?.(this.reply)) ?? 204
    if (method === 'GET' || method === 'HEAD') return this.#render()
    if (method === 'OPTIONS') return 200
    this.stage = 'accepting'
    if (method === 'PUT' && this.#resource.isConflict?.() === true) return 409
    const { type } = parseMediaType(
      this.#request.header('content-type') ?? 'application/octet-stream',
    )
    if (this.#resource.acceptsMediaType?.(this.reply, type) === false) return 415
    const haltStatus = await this.#resource.accept?.(this.reply)
    if (haltStatus !== undefined) return haltStatus
    if (this.reply.has('Location')) return 201
    // An empty body is treated as no content.
    if (!this.#hasBody()) return 204
    return this.#resource.isMultiple?.(this.reply) === true ? 300 : 200
  }

  #hasBody(): boolean {
    const { body } = this.reply
    return body !== undefined && (!(body instanceof Uint8Array) || body.length > 0)
  }

  async #render(): Promise<number> {
    const etag = this.#resource.etag?.()
    if (etag !== undefined) this.reply.set('ETag', `"${etag}"`)
    const modified = this.#resource.lastModified?.()
    if (modified !== undefined) this.reply.set('Last-Modified', formatDate(modified))
    const { expiresSeconds } = this.#resource
    if (expiresSeconds !== undefined) {
      this.reply.set('Expires', formatDate(Math.floor(this.#nowMs / 1_000) + expiresSeconds))
    }
    this.stage = 'accepting'
    this.reply.body = await this.#resource.render(this.#type, this.reply)
    return this.#resource.isMultiple?.(this.reply) === true ? 300 : 200
  }
}

/** @throws CrashTerm if the header is not valid base64. */
function badDigest(text: string): number {
  const isBase64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/
  if (isBase64.test(text.replace(/\s/g, ''))) return 400
  throw crashIn(['base64', 'decode_list', 5])
}

/** Extracts the contents of each quoted string, skipping the text between them. */
function quotedStrings(text: string): readonly string[] {
  return [...text.matchAll(/"((?:\\.|[^"\\])*)"?/gs)].map(([, inner = '']) =>
    inner.replace(/\\(.)/gs, '$1'),
  )
}

export function formatDate(seconds: number): string {
  return new Date(seconds * 1_000).toUTCString()
}

const months = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ')
const time = String.raw`(?<hours>\d\d):(?<minutes>\d\d):(?<seconds>\d\d)`
const dates = [
  // Sun, 06 Nov 1994 08:49:37 GMT
  String.raw`[A-Z][a-z]{2}, (?<day>\d\d) (?<month>[A-Z][a-z]{2}) (?<year>\d{4}) ${time}(?: GMT)?`,
  // Sunday, 06-Nov-94 08:49:37 GMT
  String.raw`[A-Z][a-z]{5,8}, (?<day>\d\d)-(?<month>[A-Z][a-z]{2})-(?<year>\d\d) ${time}(?: GMT)?`,
  // Sun Nov  6 08:49:37 1994
  String.raw`[A-Z][a-z]{2} (?<month>[A-Z][a-z]{2}) (?<day>[ \d]\d) ${time} (?<year>\d{4})`,
].map((form) => new RegExp(`^${form}$`))

/** Parses any HTTP date format into Unix seconds. A two-digit year is read as 20xx, as in OTP. */
function parseDate(text: string | undefined): number | undefined {
  const parts = dates.map((form) => form.exec(text ?? '')?.groups).find((found) => found)
  if (parts === undefined) return undefined
  const field = (name: string): number => Number(parts[name])
  const month = months.indexOf(parts['month'] ?? '')
  if (month === -1) return undefined
  const year = field('year') < 100 ? 2_000 + field('year') : field('year')
  return (
    Date.UTC(year, month, field('day'), field('hours'), field('minutes'), field('seconds')) / 1_000
  )
}

/*
 * Range requests (206 Partial Content).
 *
 * Pure. Multiple ranges are sent as `multipart/byteranges`. A malformed or unsatisfiable header yields the full body.
 * Streams are always sent in full.
 *
 * Source: basho/webmachine src/webmachine_request.erl `send_ok_response/2`; mochi/mochiweb src/mochiweb_http.erl
 * `parse_range_request/1`, `range_skip_length/2`.
 */

interface Part {
  readonly from: number
  readonly body: Uint8Array
}

/** @param header - `bytes=0-9,20-,-5`. */
function applyRange(response: HttpResponse, header: string | undefined): HttpResponse {
  const { body, headers } = response
  if (header === undefined || response.status !== 200 || !(body instanceof Uint8Array))
    return response
  const parts = sliceRanges(body, header)
  const [first, ...more] = parts
  if (first === undefined) return response
  const type = headers.find(([name]) => name === 'Content-Type')?.[1] ?? 'text/html'
  const formatRange = ({ from, body: part }: Part): string =>
    `bytes ${from}-${from + part.length - 1}/${body.length}`
  const others = headers.filter(([name]) => name !== 'Content-Type')
  const accepts = ['Accept-Ranges', 'bytes'] as const
  if (more.length === 0) {
    const rangeHeaders = [
      accepts,
      ['Content-Type', type],
      ['Content-Range', formatRange(first)],
    ] as const
    return { status: 206, headers: [...others, ...rangeHeaders], body: first.body }
  }
  const boundary = createHash('sha1').update(body).digest('hex').slice(0, 16)
  const chunks = parts.flatMap((part) => [
    `--${boundary}\r\nContent-Type: ${type}\r\nContent-Range: ${formatRange(part)}\r\n\r\n`,
    part.body,
    '\r\n',
  ])
  return {
    status: 206,
    headers: [...others, accepts, ['Content-Type', `multipart/byteranges; boundary=${boundary}`]],
    body: Buffer.concat([...chunks, `--${boundary}--\r\n`].map((chunk) => Buffer.from(chunk))),
  }
}

/** Limits amplification: many ranges could make the response much larger than the body. */
const partsMax = 100

function sliceRanges(body: Uint8Array, header: string): readonly Part[] {
  const [, list] = /^bytes=(.*)$/.exec(header) ?? []
  const texts = trimmedParts(list ?? '', ',')
  const ranges = texts.map((text) => /^(\d{0,15})-(\d{0,15})$/.exec(text))
  if (ranges.length > partsMax || ranges.some((range) => range === null)) return []
  return ranges.flatMap((range) => {
    const [, first = '', last = ''] = range ?? []
    const from = first === '' ? Math.max(0, body.length - Number(last)) : Number(first)
    const to = first === '' || last === '' ? body.length : Number(last) + 1
    const part = body.subarray(from, to)
    return part.length === 0 ? [] : [{ from, body: part }]
  })
}
