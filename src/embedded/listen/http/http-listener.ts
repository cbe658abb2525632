/**
 * The HTTP listener: Riak's second protocol, for curl and other clients.
 *
 *     HttpNetwork ──request──▶ guard ──▶ router ──▶ resource ──decide──▶ response
 *                                           └────▶ POST /mapred
 *
 * Invariant: every request gets exactly one response, and no error escapes this module.
 * The network layer handles sockets, slow clients and size limits (`runtime/http-network.ts`).
 *
 * Source: basho/riak_api src/riak_api_web.erl; basho/webmachine src/webmachine_mochiweb.erl.
 */

import { noBytes } from '../../../kernel/bytes.ts'
import { VclockError } from '../../objects/vclock.ts'
import type {
  Clock,
  Random,
  HttpResponse,
  HttpNetwork,
  HttpRequest,
  Log,
  Listening,
} from '../../../kernel/ports.ts'
import type { RiakNode } from '../../node/node.ts'
import { CrashError } from '../shared/crash-text.ts'
import { decide } from './http-decisions.ts'
import { enter } from './http-entrance.ts'
import { CrashTerm, Reply, inOrder, statusPage } from './http-reply.ts'
import { answerMapred } from './http-mapred.ts'
import { parseRequest, type ParsedRequest } from './http-request.ts'
import { route } from './http-router.ts'
import { statsJson } from './http-stats.ts'
import { parseUrl } from '../../../kernel/text.ts'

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
}

/** The `Server` header, which lets clients distinguish this node from Riak's MochiWeb. */
const serverName = 'Ringpost'

/** `close` lets in-flight requests finish. @throws OperationError `BLOG_UNAVAILABLE` if the port is in use. */
export function startHttpListener(options: HttpListenerOptions): Promise<Listening> {
  const { host, port } = options
  const at = {
    host,
    port,
    bodyBytesMax: riakHttpBodyBytesMax,
    tls: options.node.security?.tls,
  }
  return options.network.listenHttp(at, httpAnswerer(options))
}

function httpAnswerer(
  options: HttpListenerOptions,
): (request: HttpRequest) => Promise<HttpResponse> {
  const { node, clock, random, log, host } = options
  const context = { node, random, stats: statsJson(node, clock) }
  const respond = async (request: ParsedRequest): Promise<HttpResponse> => {
    const refusal = refusalOf(request, host)
    if (refusal !== undefined) {
      log.write('warn', 'rejected a possible cross-site HTTP request', {
        remote: request.raw.remote,
        refusal,
      })
      return refused(refusal)
    }
    const { segments } = request.target
    const isJob = segments.length === 1 && segments[0] === 'mapred'
    const resource = isJob ? undefined : route(context, request)
    if (resource === undefined && !isJob) return statusPage(404)
    const entered = await enter(node, request)
    if (typeof entered !== 'function') return entered
    if (resource === undefined) return answerMapred(node, request, log, random, entered)
    const { answer, error } = await decide(resource, request, clock.nowMs())
    if (error !== undefined) tellCrash(log, request, error)
    return answer
  }
  return async (raw) => {
    let answer: HttpResponse
    try {
      const request = parseRequest(raw)
      answer = await respond(request)
      const { body } = answer
      if (!(body instanceof Uint8Array)) answer = { ...answer, body: told(body, log, request) }
    } catch (error) {
      log.write('error', 'an HTTP request crashed', { remote: raw.remote, error })
      answer = statusPage(500)
    }
    return complete(answer, raw, clock.nowMs())
  }
}

function refused(refusal: Refusal): HttpResponse {
  if (refusal === 'foreign-page') return statusPage(403)
  const reply = new Reply()
  reply.say('Only localhost is served: the Host header names another host.\n')
  return reply.finish(403)
}

/** Logs errors in a streamed body, which would otherwise close the connection silently. */
async function* told(
  body: AsyncIterable<Uint8Array>,
  log: Log,
  request: ParsedRequest,
): AsyncGenerator<Uint8Array, void> {
  try {
    yield* body
  } catch (error) {
    tellCrash(log, request, error)
    throw error
  }
}

/** Logs client-triggered errors at info level. Any other error is a bug. */
function tellCrash(log: Log, request: ParsedRequest, error: unknown): void {
  const isClientsFault =
    error instanceof CrashError || error instanceof CrashTerm || error instanceof VclockError
  log.write(isClientsFault ? 'info' : 'error', 'an HTTP request crashed', {
    remote: request.raw.remote,
    ...(isClientsFault ? { reason: error.message } : { error }),
  })
}

/** Adds the `Server`, `Date` and framing headers, and sorts all headers in Riak's order. */
function complete(answer: HttpResponse, request: HttpRequest, nowMs: number): HttpResponse {
  const own: [string, string][] = [
    ['Server', serverName],
    ['Date', new Date(nowMs).toUTCString()],
  ]
  const isBodyless = answer.status === 204 || answer.status === 304
  // A streamed body may have a known length, too.
  const hasLength = answer.headers.some(([name]) => name.toLowerCase() === 'content-length')
  const isStreamed = !(answer.body instanceof Uint8Array)
  if (isStreamed && !hasLength) own.push(['Transfer-Encoding', 'chunked'])
  else if (!isStreamed && !isBodyless) own.push(['Content-Length', String(answer.body.length)])
  const isHead = request.method === 'HEAD'
  return {
    ...answer,
    headers: inOrder([...answer.headers, ...own]),
    body: isHead ? noBytes : answer.body,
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
type Refusal = 'foreign-host' | 'foreign-page'

interface Authority {
  readonly name: string
  readonly port: number
}

const ours = new Set(['localhost', '127.0.0.1', '[::1]'])
/** A node bound to a wildcard address may be reached under any name, such as a container's. */
const everywhere = new Set(['0.0.0.0', '::'])

/** @param text - `name`, `name:port`, `[::1]:port`. */
function parseAuthority(text: string): Authority | undefined {
  const [whole, name = '', port] = /^(\[[0-9a-f:.]+\]|[^:/?#@[\]\s]+)(?::(\d{0,5}))?$/i.exec(
    text.trim(),
  ) ?? [undefined]
  if (whole === undefined) return undefined
  const number = port === undefined || port === '' ? 80 : Number(port)
  return { name: name.toLowerCase(), port: number }
}

/** @param listeningAt - the address listened on, e.g. `127.0.0.1`. */
export function refusalOf(request: ParsedRequest, listeningAt: string): Refusal | undefined {
  const host = request.header('host')
  const authority = host === undefined ? undefined : parseAuthority(host)
  // Over TLS the certificate proves the name.
  const isAnyName = everywhere.has(listeningAt) || request.raw.isSecure === true
  if (host !== undefined && !isAnyName) {
    const own = listeningAt.includes(':') ? `[${listeningAt}]` : listeningAt
    const isOurs = authority !== undefined && (ours.has(authority.name) || authority.name === own)
    if (!isOurs) return 'foreign-host'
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
