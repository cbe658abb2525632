/**
 * Limits the uncached reads that a server works on, so that overload is shed instead of slowing down every request.
 *
 *     request ─▶ free slot? ─▶ runs
 *                    └ no ─▶ waits; clients take turns ─ deadline ─▶ shed
 *
 * A client with no request in progress may use a reserved slot. Therefore a sequential client does not wait behind a
 * few clients that flood the server, however slow their requests are.
 */

import type { Clock, Timer } from '../../../common/ports.ts'

export interface AdmissionLimits {
  /** Concurrent requests. */
  readonly slots: number
  /** Further slots, for clients that have no request in progress. */
  readonly reservedSlots: number
  /** A request that has waited this long is shed. */
  readonly deadlineMs: number
  /** Beyond this many waiting requests, each client may add only its first. Connections are limited too. */
  readonly waitingMax: number
}

/** More slots would not use the CPU better, and every write waits for their Riak responses. */
export const mainLimits: AdmissionLimits = {
  slots: 32,
  reservedSlots: 32,
  deadlineMs: 2_000,
  waitingMax: 1_024,
}

interface Waiter {
  readonly timer: Timer
  readonly resolve: (isAdmitted: boolean) => void
}

export class AdmissionQueue {
  readonly #clock: Clock
  readonly #limits: AdmissionLimits
  /** Each client's waiting requests, oldest first. The first client has the next turn. */
  readonly #waiting = new Map<string, Set<Waiter>>()
  readonly #runningByClient = new Map<string, number>()
  #running = 0
  #waitingCount = 0

  constructor(clock: Clock, limits: AdmissionLimits) {
    this.#clock = clock
    this.#limits = limits
  }

  /** Whether only reserved slots, or none, are free. */
  get isBusy(): boolean {
    return this.#running >= this.#limits.slots
  }

  get waitingCount(): number {
    return this.#waitingCount
  }

  /**
   * Runs `work` once it has a slot.
   * @returns false if the request was shed instead.
   */
  async run(client: string, work: () => Promise<void>): Promise<boolean> {
    if (this.#hasSlot(client)) this.#count(client, 1)
    else if (!(await this.#wait(client))) return false
    try {
      await work()
      return true
    } finally {
      this.#count(client, -1)
      this.#admitWaiting()
    }
  }

  #hasSlot(client: string): boolean {
    // defence: admission-limit
    if (this.#running >= this.#limits.slots + this.#limits.reservedSlots) return false
    return !this.isBusy || !this.#runningByClient.has(client)
  }

  #count(client: string, change: 1 | -1): void {
    this.#running += change
    const count = (this.#runningByClient.get(client) ?? 0) + change
    if (count === 0) this.#runningByClient.delete(client)
    else this.#runningByClient.set(client, count)
  }

  #wait(client: string): Promise<boolean> | false {
    const waiters = this.#waiting.get(client) ?? new Set()
    if (waiters.size > 0 && this.#waitingCount >= this.#limits.waitingMax) return false
    return new Promise((resolve) => {
      const timer = this.#clock.after(this.#limits.deadlineMs, () =>
        this.#end(client, waiter, false),
      )
      const waiter = { timer, resolve }
      this.#waiting.set(client, waiters.add(waiter))
      this.#waitingCount += 1
    })
  }

  #admitWaiting(): void {
    for (const [client, waiters] of this.#waiting) {
      if (this.#running >= this.#limits.slots + this.#limits.reservedSlots) return
      const [oldest] = waiters
      if (oldest === undefined || !this.#hasSlot(client)) continue
      this.#count(client, 1)
      this.#end(client, oldest, true)
      // The client moves to the end of the line.
      if (this.#waiting.delete(client)) this.#waiting.set(client, waiters)
    }
  }

  #end(client: string, waiter: Waiter, isAdmitted: boolean): void {
    const waiters = this.#waiting.get(client)
    waiters?.delete(waiter)
    if (waiters?.size === 0) this.#waiting.delete(client)
    this.#waitingCount -= 1
    waiter.timer.cancel()
    waiter.resolve(isAdmitted)
  }
}
