/**
 * Advances the simulator's virtual time beside the event loop, so that a test can also await real timers and I/O.
 *
 *     nothing is pending   about real time
 *     a call is pending    at most 50 times faster, so that real I/O in a request (zlib) does not cause timeouts
 *     only watchers        the same, but they neither time out nor slow a wait down
 *     only waits           as fast as the CPU allows
 */

import timers from 'node:timers'

import type { Scheduler } from './simulator/world/scheduler.ts'

// Captured now, because a test may install fake timers later.
const { setTimeout, setImmediate, clearTimeout } = timers

/** Virtual time between two turns of the event loop. */
const sliceMs = 50
const callMsMax = 300_000

type Reject = (error: unknown) => void

/** Runs a test's calls to a server. */
export type CallDriver = Pick<TimeDriver, 'call' | 'watch' | 'isStopped'>

export function parseDuration(ms: number): number {
  if (Number.isFinite(ms) && ms >= 0) return ms
  throw new RangeError(`expected a non-negative number of milliseconds, not ${ms}`)
}

export class TimeDriver {
  readonly #scheduler: Scheduler
  readonly #calls = new Set<Reject>()
  readonly #waits = new Set<Reject>()
  readonly #watchers = new Set<Reject>()
  #stopReason: Error | undefined
  #wake: () => void = () => undefined

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler
    this.#loop().catch((cause: unknown) => {
      this.stop(new Error(`the cluster has crashed: ${String(cause)}`, { cause }))
    })
  }

  get isStopped(): boolean {
    return this.#stopReason !== undefined
  }

  assertRunning(): void {
    if (this.#stopReason !== undefined) throw this.#stopReason
  }

  /**
   * Advances time until `work` has finished.
   * @param describe - names the work if it times out.
   */
  call<T>(describe: () => string, work: () => Promise<T>): Promise<T> {
    return this.#track(this.#calls, (reject) => {
      const timer = this.#scheduler.after(callMsMax, () => {
        reject(
          new Error(`${describe()} did not finish within ${callMsMax / 1_000} virtual seconds`),
        )
      })
      return work().finally(() => timer.cancel())
    })
  }

  /** Advances time until an event that may never occur. */
  watch<T>(next: () => Promise<T>): Promise<T> {
    return this.#track(this.#watchers, next)
  }

  sleep(ms: number): Promise<void> {
    return this.#track(this.#waits, () => this.#scheduler.sleep(ms))
  }

  stop(reason: Error): void {
    this.#stopReason ??= reason
    for (const reject of [...this.#calls, ...this.#waits, ...this.#watchers]) reject(reason)
    this.#wake()
  }

  async #track<T>(pending: Set<Reject>, work: (reject: Reject) => Promise<T>): Promise<T> {
    this.assertRunning()
    let entry: Reject = () => undefined
    try {
      return await new Promise<T>((resolve, reject) => {
        entry = reject
        pending.add(entry)
        this.#wake()
        work(reject).then(resolve, reject)
      })
    } finally {
      pending.delete(entry)
    }
  }

  #isIdle(): boolean {
    return this.#calls.size + this.#waits.size + this.#watchers.size === 0
  }

  async #loop(): Promise<void> {
    while (!this.isStopped) {
      await this.#yield()
      const wasIdle = this.#isIdle()
      await this.#scheduler.advance(sliceMs, () => this.isStopped || (!wasIdle && this.#isIdle()))
    }
  }

  #yield(): Promise<void> {
    return new Promise((resolve) => {
      if (this.#calls.size === 0 && this.#waits.size > 0) return void setImmediate(resolve)
      const timer = setTimeout(resolve, this.#isIdle() ? sliceMs : 1)
      // A cluster that a failed test did not stop must not keep the process alive.
      if (this.#isIdle()) timer.unref()
      this.#wake = () => {
        clearTimeout(timer)
        resolve()
      }
    })
  }
}
