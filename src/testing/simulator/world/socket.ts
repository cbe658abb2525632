/** One end of a simulated TCP connection: ordered, and stalled rather than closed by a partition. */

import type { Clock, Connection } from '../../../common/ports.ts'
import { mergeClocks, type CausalClock } from './causality.ts'
import type { Host, Process } from './host.ts'

/** One direction of the path between two hosts. */
export interface Route {
  /** Calls `deliver` after the network's latency, or after the route is unblocked. */
  transmit(deliver: () => void): void
  /**
   * Records a message.
   * @returns false if it is lost, which resets the connection.
   */
  admit(bytes: Uint8Array): boolean
}

export interface SocketOwner extends Pick<Process, 'onCrash'> {
  readonly host: Pick<Host, 'causalClock' | 'dispatch'>
  readonly clock: Pick<Clock, 'afterTurn'>
}

interface Segment {
  /** Null marks the end of the stream. */
  readonly bytes: Uint8Array | null
  readonly causalClock: CausalClock
}

export class Socket implements Connection {
  remote = 'simulated'
  peer: Socket = this
  readonly #owner: SocketOwner
  readonly #route: Route
  readonly #outgoing: Segment[] = []
  readonly #incoming: Uint8Array[] = []
  #onData: ((chunk: Uint8Array) => void) | undefined
  #onClose: (() => void) | undefined
  #isClosed = false
  #isPaused = false

  constructor(owner: SocketOwner, route: Route) {
    this.#owner = owner
    this.#route = route
    owner.onCrash.add(() => this.destroy())
  }

  onData(receive: (chunk: Uint8Array) => void): void {
    this.#onData = receive
    this.#read()
  }

  onClose(closed: () => void): void {
    this.#onClose = closed
  }

  /** Writes are never throttled. */
  onDrain(): void {}

  pause(): void {
    this.#isPaused = true
  }

  resume(): void {
    this.#isPaused = false
    this.#read()
  }

  write(bytes: Uint8Array): boolean {
    this.#send(Buffer.from(bytes))
    return true
  }

  end(): void {
    this.#send(null)
    this.#close()
  }

  destroy(): void {
    if (!this.#isClosed) this.#outgoing.length = 0
    this.end()
  }

  #send(bytes: Uint8Array | null): void {
    if (this.#isClosed) return
    const queued = this.#outgoing.push({ bytes, causalClock: this.#owner.host.causalClock })
    if (queued === 1) this.#route.transmit(() => this.#deliver())
  }

  #deliver(): void {
    const { peer } = this
    const { host } = peer.#owner
    for (const { bytes, causalClock } of this.#outgoing.splice(0)) {
      if (peer.#isClosed) return
      if (bytes === null) peer.#close()
      else if (this.#route.admit(bytes)) {
        host.causalClock = mergeClocks(host.causalClock, causalClock)
        peer.#incoming.push(bytes)
        host.dispatch(() => peer.#read())
      } else peer.destroy()
    }
  }

  #read(): void {
    while (!this.#isPaused && this.#onData !== undefined) {
      const chunk = this.#incoming.shift()
      if (chunk === undefined) return
      this.#onData(chunk)
    }
  }

  #close(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#owner.clock.afterTurn(() => this.#onClose?.())
  }
}
