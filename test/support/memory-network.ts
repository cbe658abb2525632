/** An in-process network that delivers data reliably and in order. */

import { OperationError } from '../../src/kernel/errors.ts'
import type { Connection, PeerNetwork } from '../../src/kernel/ports.ts'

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

function pipe(): readonly [Connection, Connection] {
  const client = new MemoryConnection()
  const server = new MemoryConnection()
  client.other = server
  server.other = client
  return [client, server]
}

class MemoryConnection implements Connection {
  readonly remote = 'memory'
  other: MemoryConnection | undefined
  #receive: ((chunk: Uint8Array) => void) | undefined
  #closed: (() => void) | undefined
  #unread: Uint8Array[] = []
  #isClosed = false
  #isPaused = false

  onData(receive: (chunk: Uint8Array) => void): void {
    this.#receive = receive
    this.#deliver()
  }

  onClose(closed: () => void): void {
    this.#closed = closed
    if (this.#isClosed) closed()
  }

  write(bytes: Uint8Array): boolean {
    const { other } = this
    const copy = Buffer.from(bytes)
    setImmediate(() => {
      other?.take(copy)
    })
    return true
  }

  onDrain(): void {}

  pause(): void {
    this.#isPaused = true
  }

  resume(): void {
    this.#isPaused = false
    this.#deliver()
  }

  end(): void {
    setImmediate(() => this.destroy())
  }

  destroy(): void {
    const { other } = this
    this.close()
    setImmediate(() => {
      other?.close()
    })
  }

  take(bytes: Uint8Array): void {
    if (this.#isClosed) return
    this.#unread.push(bytes)
    this.#deliver()
  }

  close(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#closed?.()
  }

  #deliver(): void {
    while (!this.#isPaused && this.#receive !== undefined) {
      const chunk = this.#unread.shift()
      if (chunk === undefined) return
      this.#receive(chunk)
    }
  }
}
