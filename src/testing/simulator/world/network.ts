/** The simulated network: latency, partitions and lost messages between hosts. */

import { crc32 } from 'node:zlib'

import { sleep } from '../../../common/concurrency/async.ts'
import { OperationError } from '../../../common/errors.ts'
import type { Connection, PeerNetwork, Random } from '../../../common/ports.ts'
import type { Process } from './host.ts'
import type { Scheduler } from './scheduler.ts'
import { Socket, type Route } from './socket.ts'

const latencyMsMax = 3

interface Listener {
  readonly owner: Process
  readonly accept: (connection: Connection) => void
}

const routeName = (from: string, to: string): string => `${from}>${to}`

export class Network {
  messages = 0
  /** Covers the time and the bytes of every message so far. */
  checksum = 0
  readonly #scheduler: Scheduler
  readonly #random: Random
  readonly #listeners = new Map<string, Listener>()
  readonly #blocked = new Set<string>()
  readonly #stalled: (() => void)[] = []
  /** By route. `*` stands for every host. */
  readonly #lossPercent = new Map<string, number>()
  readonly #delayMs = new Map<string, number>()

  constructor(scheduler: Scheduler, random: Random) {
    this.#scheduler = scheduler
    this.#random = random
  }

  /** Blocks one direction. */
  block(from: readonly string[], to: readonly string[]): void {
    for (const source of from) for (const target of to) this.#blocked.add(routeName(source, target))
  }

  partition(side: readonly string[], otherSide: readonly string[]): void {
    this.block(side, otherSide)
    this.block(otherSide, side)
  }

  /** Either `from` or `to` must be `*`, as in `delayMessages`. */
  loseMessages(from: string, to: string, percent: number): void {
    this.#lossPercent.set(routeName(from, to), percent)
  }

  delayMessages(from: string, to: string, ms: number): void {
    this.#delayMs.set(routeName(from, to), ms)
  }

  lossPercent(to: string): number {
    return this.#lossPercent.get(routeName('*', to)) ?? 0
  }

  get isDegraded(): boolean {
    return [...this.#lossPercent.values(), ...this.#delayMs.values()].some((value) => value > 0)
  }

  heal(): void {
    this.#blocked.clear()
    this.#lossPercent.clear()
    this.#delayMs.clear()
    for (const retry of this.#stalled.splice(0)) this.#scheduler.after(1, retry)
  }

  isConnected(one: string, other: string): boolean {
    return !this.#blocked.has(routeName(one, other)) && !this.#blocked.has(routeName(other, one))
  }

  /** The network port of one process. */
  attach(owner: Process): PeerNetwork {
    const { name } = owner.host
    return {
      listen: (at, accept) => {
        const key = `${name}:${at.port}`
        this.#listeners.set(key, { owner, accept })
        const close = (): Promise<void> => Promise.resolve(void this.#listeners.delete(key))
        return Promise.resolve({ ...at, close })
      },
      connect: async ({ host, port, timeoutMs }) => {
        const isConnected = this.isConnected(name, host)
        await sleep(owner.clock, isConnected ? 1 : timeoutMs)
        const listener = isConnected ? this.#listeners.get(`${host}:${port}`) : undefined
        if (listener?.owner.isRunning() !== true) {
          throw new OperationError('BLOG_UNAVAILABLE', isConnected ? 'ECONNREFUSED' : 'ETIMEDOUT')
        }
        const local = new Socket(owner, this.#route(name, host))
        const remote = new Socket(listener.owner, this.#route(host, name))
        local.peer = remote
        remote.peer = local
        remote.remote = name
        listener.owner.host.dispatch(() => listener.accept(remote))
        return local
      },
    }
  }

  #route(from: string, to: string): Route {
    const name = routeName(from, to)
    const outgoing = routeName(from, '*')
    const incoming = routeName('*', to)
    const lookUp = (values: ReadonlyMap<string, number>): number =>
      Math.max(values.get(outgoing) ?? 0, values.get(incoming) ?? 0)
    return {
      transmit: (deliver) => {
        const attempt = (): void => {
          if (this.#blocked.has(name)) this.#stalled.push(attempt)
          else deliver()
        }
        const latencyMs = 1 + (this.#random.uint32() % latencyMsMax)
        this.#scheduler.after(latencyMs + lookUp(this.#delayMs), attempt)
      },
      admit: (bytes) => {
        this.messages++
        this.checksum = crc32(bytes, (this.checksum ^ this.#scheduler.nowMs) >>> 0)
        const lossPercent = lookUp(this.#lossPercent)
        return lossPercent === 0 || this.#random.uint32() % 100 >= lossPercent
      },
    }
  }
}
