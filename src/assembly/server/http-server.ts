/**
 * Runs the Hono app on Node's HTTP server, with timeouts and connection and size limits.
 *
 * It listens before the app exists, so that a port in use is reported before the disk is changed. Requests wait until
 * then.
 */

import {
  createServer,
  type IncomingMessage,
  type Server,
  type ServerOptions,
  type ServerResponse,
} from 'node:http'
import type { Socket } from 'node:net'
import { getRequestListener } from '@hono/node-server'

import { listenAt } from '../../common/adapters/listen-at.ts'
import { limits } from '../../common/limits.ts'
import type { NetworkAddress } from '../../common/ports.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { systemCode } from '../../common/errors.ts'
import type { SlowPhase } from '../../web/http/app.tsx'
import { createRequestScheduler } from './request-scheduler.ts'

/** After this many requests the connection is closed, so that a load balancer can choose another server. */
const httpRequestsPerConnectionMax = 10_000
export const httpHeaderBytesMax = 16_384
/**
 * How many requests start per event loop turn. Every Riak response waits for them, and posting a comment needs ten
 * responses.
 */
export const httpRequestsPerTurn = 64
/**
 * How many admitted cache misses start per turn. A miss costs as much as 30 to 80 hits, and a shared queue doubled p99 latency
 * (`load.peak`). The limit rises under sustained load, or comments would wait for seconds.
 */
const uncachedPerTurn = (waitedMs: number): number => (waitedMs < 100 ? 1 : 3)
/** The grace period for requests in flight at shutdown. */
const stopMsMax = 10_000

export interface FetchHandler {
  fetch(request: Request, bindings: object): Response | Promise<Response>
}

export interface PageServer {
  readonly port: number
  /** The number of requests received so far. */
  readonly requestCount: () => number
  /** Starts routing requests to `app`, beginning with those already waiting. */
  readonly attach: (app: FetchHandler) => void
  /** Closes idle connections immediately, and others after their response. Idempotent. */
  readonly close: () => Promise<void>
}

/** Timeouts and connection limits. */
export const defaultHttpLimits = {
  httpHeadersMs: limits.httpHeadersMs as number,
  httpRequestMs: limits.httpRequestMs as number,
  httpKeepAliveMs: limits.httpKeepAliveMs as number,
  /** Connections beyond this limit are refused. */
  httpConnectionsMax: 8_192,
  /** How often connection timeouts are checked. */
  httpCheckEveryMs: 5_000,
  /** The timeout for uploads (the largest file at 600 kbit/s) and slow responses, which routes opt into with `extendTimeout`. */
  httpUploadMs: 900_000,
  /** A client that stops reading its response for this long is disconnected. */
  httpSilenceMs: 60_000,
} as const
export type PageServerBounds = Readonly<Record<keyof typeof defaultHttpLimits, number>>

function toServerOptions(bounds: PageServerBounds): ServerOptions {
  return {
    // defence: header-timeout
    headersTimeout: bounds.httpHeadersMs,
    // defence: upload-timeout
    requestTimeout: bounds.httpUploadMs,
    keepAliveTimeout: bounds.httpKeepAliveMs,
    connectionsCheckingInterval: bounds.httpCheckEveryMs,
    maxHeaderSize: httpHeaderBytesMax,
    noDelay: true,
  }
}

/** The timer of each request whose body must arrive within `httpRequestMs`. */
const bodyTimers = new WeakMap<IncomingMessage, NodeJS.Timeout>()

function enforceBodyTimeout(incoming: IncomingMessage, bounds: PageServerBounds): void {
  if (incoming.method === 'GET' || incoming.method === 'HEAD') return
  const timer = setTimeout(() => {
    // defence: body-timeout
    if (!incoming.complete) incoming.socket.destroy()
  }, bounds.httpRequestMs)
  bodyTimers.set(incoming, timer)
  incoming.once('close', () => clearTimeout(timer))
}

/** Responds to waiting requests if the server stops before the app is ready. */
const stoppedBeforeStart: FetchHandler = {
  fetch: () =>
    new Response('The server was stopped during startup.\n', {
      status: 503,
      headers: { 'content-type': 'text/plain', 'retry-after': '5' },
    }),
}

/** @throws CommandError that names PORT or HOST if the address cannot be used. */
export async function startPageServer(
  at: NetworkAddress,
  bounds: PageServerBounds = defaultHttpLimits,
): Promise<PageServer> {
  let app: FetchHandler | undefined
  const { promise: appReady, resolve: release } = Promise.withResolvers<FetchHandler>()
  const attach = (handler: FetchHandler): void => release((app ??= handler))
  const scheduleUncached = createRequestScheduler(uncachedPerTurn)
  const uncachedTurn = (): Promise<void> => new Promise(scheduleUncached)
  // This replaces the globals `Request` and `Response`: their bodies are Buffers instead of streams, which takes a
  // quarter of the time.
  const handleRequest = getRequestListener(
    (request, { incoming, outgoing }) => {
      const extendTimeout = (phase: SlowPhase): void => {
        if (phase === 'upload') clearTimeout(bodyTimers.get(incoming as IncomingMessage))
        else incoming.socket.setTimeout(bounds.httpUploadMs)
      }
      const bindings = { incoming, outgoing, uncachedTurn, extendTimeout }
      return (
        app?.fetch(request, bindings) ??
        appReady.then((handler) => handler.fetch(request, bindings))
      )
    },
    // For requests without `Host`, such as HTTP/1.0 checks of proxies. It never appears in links.
    { hostname: 'localhost' },
  )
  const schedule = createRequestScheduler(() => httpRequestsPerTurn)
  let requestCount = 0
  /** The latest response on each connection. A listener per response would cost a third of a cache hit's time. */
  const responses = new Map<Socket, ServerResponse>()
  const server = createServer(toServerOptions(bounds), (incoming, outgoing) => {
    requestCount += 1
    responses.set(incoming.socket, outgoing)
    if (!server.listening) outgoing.shouldKeepAlive = false
    enforceBodyTimeout(incoming, bounds)
    schedule(() => void handleRequest(incoming, outgoing))
  })
  server.on('connection', (socket) => socket.once('close', () => responses.delete(socket)))
  // defence: connections
  server.maxConnections = bounds.httpConnectionsMax
  // Disconnects clients that do not read their response.
  // defence: response-timeout
  server.timeout = bounds.httpSilenceMs
  server.maxRequestsPerSocket = httpRequestsPerConnectionMax
  const { port } = await listenAt(server, at, 1_024).catch((error: unknown) => {
    const { cause } = error as Error
    throw new CommandError(describeListenError(cause, at.host, at.port), 1, { cause })
  })
  return {
    port,
    requestCount: () => requestCount,
    attach,
    close: () => {
      // This has no effect once an app is attached.
      attach(stoppedBeforeStart)
      const closed = closeServer(server)
      // Otherwise the client could send its next request, perhaps a comment, on a closing connection.
      for (const outgoing of responses.values()) outgoing.shouldKeepAlive = false
      return closed
    },
  }
}

function describeListenError(error: unknown, host: string, port: number): string {
  const code = systemCode(error) ?? String(error)
  if (code === 'EADDRINUSE') return `PORT ${port} on ${host} is in use: set PORT to a free one`
  if (code === 'EACCES') {
    return `permission denied for PORT ${port}: use a port above 1023`
  }
  if (code === 'EADDRNOTAVAIL' || code === 'ENOTFOUND') {
    return `HOST ${host} is not an address of this machine (${code})`
  }
  return `cannot listen on HOST ${host}, PORT ${port} (${code})`
}

async function closeServer(server: Server): Promise<void> {
  if (!server.listening) return
  const closed = new Promise((resolve) => server.close(resolve))
  // Connections become idle one by one, as their requests end.
  const sweep = setInterval(() => server.closeIdleConnections(), 20)
  const deadline = setTimeout(() => server.closeAllConnections(), stopMsMax)
  await closed
  clearInterval(sweep)
  clearTimeout(deadline)
}
