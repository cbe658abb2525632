/**
 * The `PeerNetwork` port on TCP.
 * Source: basho/riak_api src/riak_api_pb_listener.erl `sock_opts/0` (nodelay, keepalive).
 */

import { connect, createServer, type Socket } from 'node:net'
import { OperationError } from '../errors.ts'
import { limits } from '../limits.ts'
import type { Connection, PeerNetwork } from '../ports.ts'
import { listenAt } from './listen-at.ts'

/** The TCP keep-alive delay for idle connections. */
const pbKeepAliveMs = 300_000

export interface TcpOptions {
  /** The limit per listener. Further connections are closed immediately. */
  readonly connectionsMax?: number
}

function toConnection(socket: Socket): Connection {
  let onClose = (): void => undefined
  let isClosed = false
  socket.setNoDelay(true)
  // Otherwise the connection of a machine that was switched off would stay open for ever.
  socket.setKeepAlive(true, pbKeepAliveMs)
  // `close` follows every error.
  socket.on('error', () => undefined)
  socket.on('close', () => {
    isClosed = true
    onClose()
  })
  return {
    remote: `${socket.remoteAddress ?? 'unknown'}:${socket.remotePort ?? 0}`,
    onData: (receive) => socket.on('data', receive),
    onClose: (closed) => {
      onClose = closed
      if (isClosed) closed()
    },
    write: (bytes) => socket.write(bytes),
    onDrain: (drained) => socket.on('drain', drained),
    pause: () => socket.pause(),
    resume: () => socket.resume(),
    end: () => socket.end(),
    destroy: () => socket.destroy(),
    startTls: async (identity) => {
      socket.removeAllListeners('data')
      const { readCommonName, secureSocket } = await import('./tls-server.ts')
      const secured = await secureSocket(socket, identity)
      return { ...toConnection(secured), commonName: readCommonName(secured) }
    },
  }
}

export function tcpNetwork(options: TcpOptions = {}): PeerNetwork {
  const { connectionsMax = limits.pbConnectionsMax } = options
  return {
    listen: async (at, accept) => {
      const open = new Set<Socket>()
      const server = createServer({ allowHalfOpen: false }, (socket) => {
        open.add(socket)
        socket.on('close', () => open.delete(socket))
        accept(toConnection(socket))
      })
      server.maxConnections = connectionsMax
      return { ...(await listenAt(server, at)), close: () => closeAll(server, open) }
    },

    connect: ({ host, port, timeoutMs }) =>
      new Promise<Connection>((resolve, reject) => {
        const socket = connect({ host, port })
        const fail = (reason: string): void => {
          socket.destroy()
          reject(new OperationError('BLOG_UNAVAILABLE', `${host}:${port} ${reason}`))
        }
        const onTimeout = (): void => fail('timed out')
        const onError = (error: Error): void => fail(`cannot be reached: ${error.message}`)
        socket.setTimeout(timeoutMs, onTimeout)
        socket.once('error', onError)
        socket.once('connect', () => {
          socket.setTimeout(0)
          socket.off('timeout', onTimeout)
          socket.off('error', onError)
          resolve(toConnection(socket))
        })
      }),
  }
}

function closeAll(server: ReturnType<typeof createServer>, open: Set<Socket>): Promise<void> {
  return new Promise((resolve) => {
    server.close(() => resolve())
    for (const socket of open) socket.destroy()
  })
}
