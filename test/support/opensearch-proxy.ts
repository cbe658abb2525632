/** A proxy in front of OpenSearch that records requests, injects faults, and can require TLS and a password. */

import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'

import type { Certificate } from './certificates.ts'

export interface ProxiedRequest {
  readonly method: string
  readonly path: string
  readonly body: string
}

/**
 * `partial` rejects the first item of a bulk request with 429. `lost` forwards a request and drops the response.
 * `invalid` damages the documents that contain the word "poison". `too-large` responds with 413.
 */
export type Fault = 'down' | 'hang' | 'partial' | 'lost' | 'invalid' | 'too-large' | undefined

export interface OpenSearchProxy {
  readonly port: number
  readonly requests: readonly ProxiedRequest[]
  /** Chooses the fault of each request, and may delay it. */
  intercept: (request: ProxiedRequest) => Fault | Promise<Fault>
  /** Sends a request to OpenSearch directly. */
  forward(request: ProxiedRequest): Promise<Response>
  close(): void
}

export async function startOpenSearchProxy(
  upstream: string,
  security?: Certificate & { readonly login: string },
): Promise<OpenSearchProxy> {
  const requests: ProxiedRequest[] = []
  const forward = ({ method, path, body }: ProxiedRequest): Promise<Response> =>
    fetch(upstream + path, {
      method,
      headers: { 'content-type': 'application/json' },
      ...(body === '' ? {} : { body }),
    })

  async function rejectFirstItem(request: ProxiedRequest): Promise<string> {
    const [action = '', , ...rest] = request.body.split('\n')
    const [{ _id }] = Object.values(JSON.parse(action) as object) as [{ _id: string }]
    const body = rest.join('\n')
    const { items = [] } =
      body === ''
        ? {}
        : ((await (await forward({ ...request, body })).json()) as { items?: object[] })
    const rejected = {
      index: { _id, status: 429, error: { type: 'rejected_execution_exception' } },
    }
    return JSON.stringify({ errors: true, items: [rejected, ...items] })
  }

  async function handle(incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
    const request = {
      method: incoming.method ?? 'GET',
      path: incoming.url ?? '/',
      body: await text(incoming),
    }
    const respond = (status: number, body: string): void =>
      void outgoing.writeHead(status, { 'content-type': 'application/json' }).end(body)
    if (security && incoming.headers.authorization !== `Basic ${btoa(security.login)}`)
      return void outgoing.writeHead(401, { 'content-type': 'text/plain' }).end('Unauthorized')
    requests.push(request)
    const fault = await proxy.intercept(request)
    if (fault === 'hang') return
    if (fault === 'down') throw new Error('down')
    if (fault === 'partial' && request.path.includes('_bulk')) {
      respond(200, await rejectFirstItem(request))
      return
    }
    if (fault === 'too-large') return void outgoing.writeHead(413).end()
    if (fault === 'invalid')
      request.body = request.body.replace(/"publishedMs":\d+(?=.*poison)/g, '"publishedMs":"x"')
    const response = await forward(request)
    const body = await response.text()
    if (fault === 'lost') throw new Error('lost')
    respond(response.status, body)
  }

  const listener = (incoming: IncomingMessage, outgoing: ServerResponse): void =>
    void handle(incoming, outgoing).catch(() => outgoing.destroy())
  const server = security ? createTlsServer(security, listener) : createServer(listener)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const proxy: OpenSearchProxy = {
    port: (server.address() as AddressInfo).port,
    requests,
    intercept: () => undefined,
    forward,
    close() {
      server.close()
      server.closeAllConnections()
    },
  }
  return proxy
}
