/** Exposes a simulated server on a real loopback port. */

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { getRequestListener } from '@hono/node-server'

export interface HttpListener {
  readonly url: string
  close(): Promise<void>
}

/** @param send - if it rejects, the client's connection is reset, as by a crash. */
export async function listenOnLoopback(
  send: (path: string, init: RequestInit) => Promise<Response>,
): Promise<HttpListener> {
  const listener = getRequestListener(
    async (request, { incoming }) => {
      const { method, headers } = request
      const { pathname, search } = new URL(request.url)
      try {
        const body = method === 'GET' || method === 'HEAD' ? null : await request.arrayBuffer()
        return await send(pathname + search, { method, headers: [...headers], body })
      } catch {
        incoming.socket.destroy()
        return new Response(null, { status: 502 })
      }
    },
    { overrideGlobalObjects: false },
  )
  const server = createServer((request, response) => void listener(request, response))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  server.unref()
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve())
        server.closeAllConnections()
      }),
  }
}
