/**
 * The `HttpNetwork` port on Node's HTTP server, with limits on connections, headers, bodies and slow clients.
 *
 * Invariants: each connection's requests are handled in order. Buffered bodies never exceed `riakHttpHeldBytesMax` in
 * total. Closing does not wait for idle connections.
 */

import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import { limits } from '../limits.ts'
import type { HttpResponse, HttpNetwork, HttpRequest, Log, TlsIdentity } from '../ports.ts'
import { readRequestBody, type BodyBudget, sendResponse } from './http-send.ts'
import { listenAt } from './listen-at.ts'
import { systemCode } from '../errors.ts'

/** All headers of a request; a vector clock of 50 actors takes 2 KiB. */
export const riakHttpHeaderBytesMax = 65_536
/** Bodies of all requests in memory. */
const riakHttpHeldBytesMax = 268_435_456
const riakHttpConnectionsMax = 1_024
/** The limit of pipelined requests. A connection that exceeds it is closed. */
export const riakHttpPipelinedMax = 256

export interface HttpOptions {
  readonly log?: Log
  /** Defaults to `riakHttpConnectionsMax`. Further connections are closed immediately. */
  readonly connectionsMax?: number
  /** Timeouts for slow clients, ms; for tests. */
  readonly headersMs?: number
  readonly requestMs?: number
  readonly keepAliveMs?: number
  /** How long closing waits for in-flight requests. */
  readonly lingerMs?: number
}

type HttpHandler = (request: HttpRequest) => Promise<HttpResponse>

export function httpNetwork(options: HttpOptions = {}): HttpNetwork {
  return {
    listenHttp: async (at, handler) => {
      const listener = new HttpListener(options, at, handler)
      return { ...(await listenAt(listener.server, at)), close: () => listener.close() }
    },
  }
}

/** The requests of one connection. */
interface RequestQueue {
  /** Resolves when the last queued request has been handled. Never rejects. */
  last: Promise<void>
  waiting: number
}

class HttpListener {
  readonly server: Server
  readonly #options: HttpOptions
  readonly #bodyBytesMax: number
  readonly #handler: HttpHandler
  readonly #sockets = new Map<Socket, RequestQueue>()
  readonly #budget: BodyBudget = { heldBytes: 0 }
  /** Connections that have sent nothing yet, so their protocol is unknown. */
  readonly #undetected: ReadonlySet<Socket>
  #isClosing = false
  #closing: Promise<void> | undefined

  constructor(
    options: HttpOptions,
    { bodyBytesMax, tls }: Parameters<HttpNetwork['listenHttp']>[0],
    handler: HttpHandler,
  ) {
    this.#options = options
    this.#bodyBytesMax = bodyBytesMax
    this.#handler = handler
    const server = createServer({
      headersTimeout: options.headersMs ?? limits.httpHeadersMs,
      requestTimeout: options.requestMs ?? limits.httpRequestMs,
      keepAliveTimeout: options.keepAliveMs ?? limits.httpKeepAliveMs,
      connectionsCheckingInterval: Math.min(5_000, options.headersMs ?? 5_000),
      maxHeaderSize: riakHttpHeaderBytesMax,
      insecureHTTPParser: false,
      noDelay: true,
    })
    server.maxConnections = options.connectionsMax ?? riakHttpConnectionsMax
    server.on('connection', (socket: Socket) => {
      this.#sockets.set(socket, { last: Promise.resolve(), waiting: 0 })
      socket.on('error', () => undefined)
      socket.on('close', () => this.#sockets.delete(socket))
    })
    server.on('request', (incoming, outgoing) => this.#enqueue(incoming, outgoing, false))
    server.on('checkContinue', (incoming, outgoing) => this.#enqueue(incoming, outgoing, true))
    // Invalid HTTP, headers that are too long, or a client that is too slow.
    server.on('clientError', (error: Error, socket: Socket) => this.#onClientError(error, socket))
    this.server = server
    this.#undetected = tls === undefined ? new Set() : acceptTls(server, tls)
  }

  close(): Promise<void> {
    this.#closing ??= this.#close()
    return this.#closing
  }

  async #close(): Promise<void> {
    this.#isClosing = true
    const closed = new Promise((resolve) => this.server.close(resolve))
    for (const socket of this.#undetected) socket.destroy()
    for (const [socket, queue] of this.#sockets) if (queue.waiting === 0) socket.destroy()
    const timer = setTimeout(() => {
      for (const socket of this.#sockets.keys()) socket.destroy()
    }, this.#options.lingerMs ?? limits.pbLingerMsMax)
    await closed
    clearTimeout(timer)
  }

  #enqueue(incoming: IncomingMessage, outgoing: ServerResponse, mustContinue: boolean): void {
    const { socket } = incoming
    const queue = this.#sockets.get(socket)
    if (queue === undefined || queue.waiting >= riakHttpPipelinedMax) {
      socket.destroy()
      return
    }
    queue.waiting++
    queue.last = queue.last.then(async () => {
      try {
        if (!socket.destroyed) await this.#serve(incoming, outgoing, mustContinue)
      } catch (error) {
        this.#options.log?.write('error', 'an HTTP connection broke', { error })
        socket.destroy()
      }
      queue.waiting--
      if (this.#isClosing && queue.waiting === 0) socket.destroy()
    })
  }

  async #serve(
    incoming: IncomingMessage,
    outgoing: ServerResponse,
    mustContinue: boolean,
  ): Promise<void> {
    const { socket } = incoming
    const aborts: (() => void)[] = []
    outgoing.on('close', () => {
      if (outgoing.writableFinished) return
      for (const aborted of aborts.splice(0)) aborted()
    })
    const read = await readRequestBody(incoming, this.#budget, {
      bytesMax: this.#bodyBytesMax,
      heldBytesMax: riakHttpHeldBytesMax,
      onStart: () => {
        if (mustContinue) outgoing.writeContinue()
      },
    })
    if (read.kind === 'gone') return
    if (read.kind === 'refused') {
      this.#options.log?.write('warn', 'a request was rejected as too large', {
        status: read.status,
      })
      await sendResponse(outgoing, rejectionResponse(read.status), { isLast: true, isUnread: true })
      return
    }
    try {
      const request: HttpRequest = {
        method: incoming.method ?? '',
        target: incoming.url ?? '',
        headers: toHeaderPairs(incoming.rawHeaders),
        body: read.body,
        remote: `${socket.remoteAddress ?? 'unknown'}:${socket.remotePort ?? 0}`,
        isSecure: 'encrypted' in socket,
        disconnect: () => socket.destroy(),
        onAbort: (aborted) => {
          if (outgoing.closed) aborted()
          else aborts.push(aborted)
        },
      }
      const response = await this.#handler(request)
      await sendResponse(outgoing, response, { isLast: this.#isClosing, isUnread: false })
    } finally {
      read.release()
    }
  }

  #onClientError(error: Error, socket: Socket): void {
    const code = systemCode(error)
    const isBusy = (this.#sockets.get(socket)?.waiting ?? 0) > 0
    if (!socket.writable || isBusy || code === 'ECONNRESET') {
      socket.destroy()
      return
    }
    const status = code === 'ERR_HTTP_REQUEST_TIMEOUT' ? '408 Request Timeout' : '400 Bad Request'
    socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`, () => {
      socket.destroy()
    })
  }
}

function toHeaderPairs(raw: readonly string[]): readonly (readonly [string, string])[] {
  const found: (readonly [string, string])[] = []
  for (let at = 0; at + 1 < raw.length; at += 2) found.push([raw[at] ?? '', raw[at + 1] ?? ''])
  return found
}

function rejectionResponse(status: 413 | 503): HttpResponse {
  const message =
    status === 413 ? 'The request body is too large.\n' : 'overload: too many large requests.\n'
  return { status, headers: [['Content-Type', 'text/plain']], body: Buffer.from(message) }
}

/** The type of the record that begins a TLS handshake. */
const handshake = 22

/**
 * Serves HTTPS on an HTTP server's port, by sniffing each connection's first byte. The certificate is loaded only when
 * a TLS client connects.
 *
 * Call it after registering all `connection` listeners.
 *
 * @returns the connections that have sent nothing yet.
 */
function acceptTls(server: Server, identity: () => Promise<TlsIdentity>): ReadonlySet<Socket> {
  const undetected = new Set<Socket>()
  const accept = server.listeners('connection')
  const handOver = (socket: Socket): void => {
    for (const listener of accept) Reflect.apply(listener, server, [socket])
  }
  const secure = async (socket: Socket): Promise<void> => {
    const { secureSocket } = await import('./tls-server.ts')
    handOver(await secureSocket(socket, await identity()))
  }
  server.removeAllListeners('connection')
  server.on('connection', (socket: Socket) => {
    undetected.add(socket)
    socket.on('error', () => undefined)
    socket.on('close', () => undetected.delete(socket))
    socket.setTimeout(server.headersTimeout, () => socket.destroy())
    socket.once('readable', () => {
      const first = socket.read(1) as Buffer | null
      if (first === null) return
      undetected.delete(socket)
      socket.setTimeout(0)
      socket.unshift(first)
      if (first[0] !== handshake) handOver(socket)
      else secure(socket).catch(() => socket.destroy())
    })
  })
  return undetected
}
