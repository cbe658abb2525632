/** The simulator's sockets on the real event loop, without latency or faults. */

import { OperationError } from '../../src/common/errors.ts'
import type { Connection, PeerNetwork } from '../../src/common/ports.ts'
import { Socket, type Route, type SocketOwner } from '../../src/testing/simulator/world/socket.ts'

export function memoryNetwork(): PeerNetwork {
  const listeners = new Map<number, (connection: Connection) => void>()
  let lastPort = 0
  return {
    listen: async ({ host, port }, accept) => {
      const chosen = port === 0 ? ++lastPort : port
      listeners.set(chosen, accept)
      return {
        host,
        port: chosen,
        close: async () => void listeners.delete(chosen),
      }
    },
    connect: async ({ port }) => {
      const accept = listeners.get(port)
      if (accept === undefined) throw new OperationError('BLOG_UNAVAILABLE', 'nobody listens')
      const [client, server] = pipe()
      accept(server)
      return client
    },
  }
}

/** Delivers what was written before `destroy`, as the kernel does on loopback. */
class LoopbackSocket extends Socket {
  override destroy(): void {
    this.end()
  }
}

function pipe(): readonly [Connection, Connection] {
  const route: Route = { transmit: (deliver) => void setImmediate(deliver), admit: () => true }
  const owner: SocketOwner = {
    host: { causalClock: [], dispatch: (task) => task() },
    clock: { afterTurn: (task) => task() },
    onCrash: new Set(),
  }
  const [client, server] = [new LoopbackSocket(owner, route), new LoopbackSocket(owner, route)]
  client.peer = server
  server.peer = client
  return [client, server]
}
