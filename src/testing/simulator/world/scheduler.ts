/**
 * Virtual time. Tasks run in order of their due time, and each task's promise chain runs to completion before the next.
 *
 * The scheduler never yields to the event loop, so real I/O cannot reorder a run: code that waits for it stalls instead,
 * in the same place every time.
 */

import type { Timer } from '../../../common/ports.ts'

/** A run that takes longer than this is stuck. */
const runMsMax = 7_200_000

/** A tick that is requested from a microtask fires once the microtask queue is empty. */
const drainMicrotasks = (): Promise<void> => new Promise((resolve) => process.nextTick(resolve))

export class Scheduler {
  nowMs = 0
  /** The wall-clock time that corresponds to `nowMs` 0. */
  epochMs: number = Date.parse('2026-11-23T12:00:00Z')
  readonly #due = new Map<number, Set<() => void>>()

  after(delayMs: number, task: () => void): Timer {
    const atMs = this.nowMs + Math.max(0, Math.ceil(delayMs))
    const tasks = this.#due.get(atMs) ?? new Set()
    this.#due.set(atMs, tasks.add(task))
    return { cancel: () => void tasks.delete(task) }
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.after(ms, resolve))
  }

  /** Advances time until `scenario` has finished. */
  async run<T>(scenario: () => Promise<T>): Promise<T> {
    const state = { isFinished: false }
    const result = this.sleep(0).then(scenario)
    const finish = (): void => void (state.isFinished = true)
    result.then(finish, finish)
    await this.advance(runMsMax, () => state.isFinished)
    if (!state.isFinished) throw new Error('the simulation is stuck after two virtual hours')
    return result
  }

  /** Advances time by `ms`, or until `isDone`. Calls must not overlap. */
  async advance(ms: number, isDone: () => boolean): Promise<void> {
    await drainMicrotasks()
    for (const endMs = this.nowMs + ms; this.nowMs < endMs && !isDone(); this.nowMs++) {
      const tasks = this.#due.get(this.nowMs)
      if (tasks === undefined) continue
      for (const task of tasks) {
        task()
        await drainMicrotasks()
      }
      this.#due.delete(this.nowMs)
    }
  }
}
