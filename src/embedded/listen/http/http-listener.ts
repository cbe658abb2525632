/**
 * The HTTP listener: Riak's second protocol, for curl and other clients.
 *
 *     HttpNetwork ──request──▶ guard ──▶ router ──▶ resource ──decide──▶ response
 *                                           └────▶ POST /mapred
 *
 * Invariant: every request gets exactly one response, and no error escapes this module.
 * The network layer handles sockets, slow clients and size limits (`src/common/adapters/http-network.ts`).
 *
 * Source: basho/riak_api src/riak_api_web.erl; basho/webmachine src/webmachine_mochiweb.erl.
 */

import { noBytes } from '../../../common/encoding/bytes.ts'
import { VclockError } from '../../objects/vclock.ts'
import type {
  Clock,
  Random,
  HttpResponse,
  HttpNetwork,
  HttpRequest,
  Log,
  Listening,
} from '../../../common/ports.ts'
import { DroppedResponseError } from '../../node/injected-faults.ts'
import type { RiakNode } from '../../node/node.ts'
import { CrashError } from '../shared/crash-text.ts'
import { decide } from './http-decisions.ts'
import { authenticateRequest, isAdmitted, secretRequired } from './http-auth.ts'
import { CrashTerm, Reply, sortHeaders, statusPage } from './http-reply.ts'
import { handleMapReduce } from './http-mapred.ts'
import { parseRequest, type ParsedRequest } from './http-request.ts'
import { route } from './http-router.ts'
import { statsJson } from './http-stats.ts'
import { parseUrl } from '../../../common/encoding/text.ts'

/** The request body limit: Riak's maximum object size plus headroom. */
export const riakHttpBodyBytesMax = 54_525_952

export interface HttpListenerOptions {
  readonly node: RiakNode
  readonly network: HttpNetwork
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly host: string
  /** Use 0 for any free port. */
  readonly port: number
  /** If set, every request except `/ping` and `/stats` must send it as a bearer token. */
  readonly secret?: string | undefined
}

/** The `Server` header, which lets clients distinguish this node from Riak's MochiWeb. */
const serverName = 'Ringpost'

/**
 * `close` lets in-flight requests finish.
 * @throws OperationError `BLOG_UNAVAILABLE` if the port is in use.
 */
export function startHttpListener(options: HttpListenerOptions): Promise<Listening> {
  const { host, port } = options
  const at = {
    host,
    port,
    bodyBytesMax: riakHttpBodyBytesMax,
    tls: options.node.security?.tls,
  }
  return options.network.listenHttp(at, createHttpHandler(options))
}

function createHttpHandler(
  options: HttpListenerOptions,
): (request: HttpRequest) => Promise<HttpResponse> {
  const { node, clock, random, log, host, secret } = options
  const context = { node, random, stats: statsJson(node, clock) }
  const respond = async (request: ParsedRequest): Promise<HttpResponse> => {
    const rejection = checkRequestOrigin(request, host)
    if (rejection !== undefined) {
      log.write('warn', 'rejected a possible cross-site HTTP request', {
        remote: request.raw.remote,
        refusal: rejection,
      })
      return rejectionResponse(rejection)
    }
    // defence: node-secret-http
    if (secret !== undefined && !isAdmitted(request, secret)) return secretRequired()
    const { segments } = request.target
    const isJob = segments.length === 1 && segments[0] === 'mapred'
    const resource = isJob ? undefined : route(context, request)
    if (resource === undefined && !isJob) return statusPage(404)
    const authResult = await authenticateRequest(node, request)
    if (typeof authResult !== 'function') return authResult
    if (resource === undefined) return handleMapReduce(node, request, log, random, authResult)
    const { response, error } = await decide(resource, request, clock.nowMs())
    if (error instanceof DroppedResponseError) request.raw.disconnect?.()
    else if (error !== undefined) logCrash(log, request, error)
    return response
  }
  return async (raw) => {
    let response: HttpResponse
    try {
      const request = parseRequest(raw)
      response = await respond(request)
      const { body } = response
      if (!(body instanceof Uint8Array))
        response = { ...response, body: logStreamErrors(body, log, request) }
    } catch (error) {
      log.write('error', 'an HTTP request crashed', { remote: raw.remote, error })
      response = statusPage(500)
    }
    return finaliseResponse(response, raw, clock.nowMs())
  }
}

function rejectionResponse(rejection: RejectionReason): HttpResponse {
  if (rejection === 'foreign-page') return statusPage(403)
  const reply = new Reply()
  reply.appendText('Only localhost is served: the Host header names another host.\n')
  return reply.finish(403)
}

/** Logs errors in a streamed body, which would otherwise close the connection silently. */
async function* logStreamErrors(
  body: AsyncIterable<Uint8Array>,
  log: Log,
  request: ParsedRequest,
): AsyncGenerator<Uint8Array, void> {
  try {
    yield* body
  } catch (error) {
    logCrash(log, request, error)
    throw error
  }
}

/** Logs client-triggered errors at info level. Any other error is a bug. */
function logCrash(log: Log, request: ParsedRequest, error: unknown): void {
  const isClientError =
    error instanceof CrashError || error instanceof CrashTerm || error instanceof VclockError
  log.write(isClientError ? 'info' : 'error', 'an HTTP request crashed', {
    remote: request.raw.remote,
    ...(isClientError ? { reason: error.message } : { error }),
  })
}

/** Adds the `Server`, `Date` and framing headers, and sorts all headers in Riak's order. */
function finaliseResponse(
  response: HttpResponse,
  request: HttpRequest,
  nowMs: number,
): HttpResponse {
  const standardHeaders: [string, string][] = [
    ['Server', serverName],
    ['Date', new Date(nowMs).toUTCString()],
  ]
  const isBodyless = response.status === 204 || response.status === 304
  // A streamed body may have a known length, too.
  const hasLength = response.headers.some(([name]) => name.toLowerCase() === 'content-length')
  const isStreamed = !(response.body instanceof Uint8Array)
  if (isStreamed && !hasLength) standardHeaders.push(['Transfer-Encoding', 'chunked'])
  else if (!isStreamed && !isBodyless)
    standardHeaders.push(['Content-Length', String(response.body.length)])
  const isHead = request.method === 'HEAD'
  return {
    ...response,
    headers: sortHeaders([...response.headers, ...standardHeaders]),
    body: isHead ? noBytes : response.body,
  }
}

/*
 * Rejects requests from web pages, so that a node on loopback serves only local clients.
 *
 *     Host      a foreign name that resolves to this machine (DNS rebinding)   403
 *     Origin    a cross-origin script, including `null`                        403
 *     Referer   a cross-origin form or link                                    403
 *
 * Pure. Non-browser clients send no `Origin` or `Referer`, and browsers always send `Host` (optional in HTTP/1.0).
 *
 * Source: basho/riak_kv src/riak_kv_wm_utils.erl `is_forbidden/1` (secure_referer_check); Riak does not check `Host`.
 */

/** `foreign-host` gets a plain-text explanation, and `foreign-page` gets Riak's 403 page. */
type RejectionReason = 'foreign-host' | 'foreign-page'

interface Authority {
  readonly name: string
  readonly port: number
}

const loopbackNames = new Set(['localhost', '127.0.0.1', '[::1]'])
/** A node bound to a wildcard address may be reached under any name, such as a container's. */
const wildcardAddresses = new Set(['0.0.0.0', '::'])

/** @param text - `name`, `name:port`, `[::1]:port`. */
function parseAuthority(text: string): Authority | undefined {
  const [match, name = '', port] = /^(\[[0-9a-f:.]+\]|[^:/?#@[\]\s]+)(?::(\d{0,5}))?$/i.exec(
    text.trim(),
  ) ?? [undefined]
  if (match === undefined) return undefined
  const number = port === undefined || port === '' ? 80 : Number(port)
  return { name: name.toLowerCase(), port: number }
}

/** @param listeningAt - the address listened on, e.g. `127.0.0.1`. */
export function checkRequestOrigin(
  request: ParsedRequest,
  listeningAt: string,
): RejectionReason | undefined {
  const host = request.header('host')
  const authority = host === undefined ? undefined : parseAuthority(host)
  // Over TLS the certificate proves the name.
  const isAnyName = wildcardAddresses.has(listeningAt) || request.raw.isSecure === true
  if (host !== undefined && !isAnyName) {
    const listenHost = listeningAt.includes(':') ? `[${listeningAt}]` : listeningAt
    const isAllowed =
      authority !== undefined &&
      (loopbackNames.has(authority.name) || authority.name === listenHost)
    if (!isAllowed) return 'foreign-host'
  }
  for (const name of ['origin', 'referer']) {
    const from = request.header(name)
    if (from !== undefined && !isSameOrigin(from, authority)) return 'foreign-page'
  }
  return undefined
}

function isSameOrigin(from: string, authority: Authority | undefined): boolean {
  const url = parseUrl(from)
  if (authority === undefined || url === undefined) return false
  const port = url.port === '' ? 80 : Number(url.port)
  return url.protocol === 'http:' && url.hostname === authority.name && port === authority.port
}
