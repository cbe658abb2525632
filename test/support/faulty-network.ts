/**
 * A TCP `Network` with fault injection. It simulates a suspended process (the kernel accepts connections, but no data
 * flows), latency, and a crash (connections are reset).
 *
 * To refuse connections, close the listener.
 */

import { createServer, type AddressInfo, type Socket } from 'node:net'
import type { Connection, Network } from '../../src/common/ports.ts'

export interface FaultyNetwork extends Network {
  /** Stops all data on existing and new connections until `thaw`. */
  freeze(): void
  /** Delivers buffered data in order, so delayed requests are still executed. */
  thaw(): void
  /** Delays every chunk in both directions. */
  delay(ms: number): void
  /** Sends RST on all connections, like a killed process. */
  resetAll(): void
}

/** One direction of a connection. It delivers chunks in order, subject to the current faults. */
class Lane {
  readonly #faults: FaultState
  readonly #deliver: (piece: Uint8Array) => void
  readonly #queue: { readonly piece: Uint8Array; readonly dueMs: number }[] = []
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor(faults: FaultState, deliver: (piece: Uint8Array) => void) {
    this.#faults = faults
    this.#deliver = deliver
  }

  /** @returns false if the chunk was queued. */
  push(piece: Uint8Array): boolean {
    const { isFrozen, delayMs } = this.#faults
    if (this.#queue.length === 0 && !isFrozen && delayMs === 0) {
      this.#deliver(piece)
      return true
    }
    const last = this.#queue.at(-1)?.dueMs ?? 0
    this.#queue.push({ piece, dueMs: Math.max(last, performance.now() + delayMs) })
    this.flow()
    return false
  }

  flow(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
    for (let next = this.#queue[0]; next !== undefined; next = this.#queue[0]) {
      if (this.#faults.isFrozen) return
      const waitMs = next.dueMs - performance.now()
      if (waitMs > 0) {
        this.#timer = setTimeout(() => this.flow(), waitMs)
        return
      }
      this.#queue.shift()
      this.#deliver(next.piece)
    }
  }

  close(): void {
    clearTimeout(this.#timer)
    this.#queue.length = 0
  }
}

interface FaultState {
  isFrozen: boolean
  delayMs: number
}

interface Line {
  readonly socket: Socket
  readonly lanes: readonly Lane[]
}

function wrapSocket(socket: Socket, faults: FaultState): { connection: Connection; line: Line } {
  let receive: (piece: Uint8Array) => void = () => undefined
  let closed = (): void => undefined
  const inward = new Lane(faults, (piece) => receive(piece))
  const outward = new Lane(faults, (piece) => {
    if (!socket.destroyed) socket.write(piece)
  })
  socket.setNoDelay(true)
  socket.on('error', () => undefined)
  socket.on('close', () => {
    inward.close()
    outward.close()
    closed()
  })
  const connection: Connection = {
    remote: `${socket.remoteAddress ?? 'unknown'}:${socket.remotePort ?? 0}`,
    onData: (handler) => {
      receive = handler
      socket.on('data', (piece: Buffer) => {
        inward.push(piece)
      })
    },
    onClose: (done) => {
      closed = done
      if (socket.destroyed) done()
    },
    // Test clients always read their responses, so no backpressure is needed.
    write: (piece) => {
      outward.push(piece)
      return true
    },
    onDrain: () => undefined,
    pause: () => {
      socket.pause()
    },
    resume: () => {
      socket.resume()
    },
    end: () => {
      socket.end()
    },
    destroy: () => {
      socket.destroy()
    },
  }
  return { connection, line: { socket, lanes: [inward, outward] } }
}

export function faultyNetwork(): FaultyNetwork {
  const faults: FaultState = { isFrozen: false, delayMs: 0 }
  const lines = new Set<Line>()
  const flow = (): void => {
    for (const { lanes } of lines) for (const lane of lanes) lane.flow()
  }
  return {
    listen: ({ host, port }, accept) =>
      new Promise((resolve, reject) => {
        const server = createServer((socket) => {
          const { connection, line } = wrapSocket(socket, faults)
          lines.add(line)
          socket.on('close', () => lines.delete(line))
          accept(connection)
        })
        server.once('error', reject)
        server.listen({ host, port }, () => {
          const bound = server.address() as AddressInfo
          const close = (): Promise<void> =>
            new Promise((done) => {
              server.close(() => done())
              for (const { socket } of lines) socket.destroy()
            })
          resolve({ host: bound.address, port: bound.port, close })
        })
      }),
    freeze: () => {
      faults.isFrozen = true
    },
    thaw: () => {
      faults.isFrozen = false
      flow()
    },
    delay: (ms) => {
      faults.delayMs = ms
    },
    resetAll: () => {
      for (const { socket } of lines) socket.resetAndDestroy()
    },
  }
}
