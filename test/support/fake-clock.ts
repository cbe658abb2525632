/** A manually advanced clock whose wall time can be changed independently of monotonic time. */

import type { Clock, Timer } from '../../src/common/ports.ts'

export interface FakeClock extends Clock {
  /** Advances both times and runs due timers in order, each at its scheduled time. */
  advance(ms: number): void
  /** Advances to the earliest pending timer, if there is one. */
  advanceToNextTimer(): void
  /** Advances in steps, and lets a store in memory respond after each. */
  elapse(ms: number, stepMs?: number): Promise<void>
  /** Advances by at least one step, and then until the work is done. */
  drive<T>(work: T | Promise<T>, stepMs?: number): Promise<T>
  /** The same clock as seen by a server whose wall time is ahead, or behind if negative. */
  skewed(ms: number): Clock
  /** Moves only the wall clock, forwards or backwards. */
  jump(ms: number): void
  /** The number of pending timers. */
  readonly pending: number
}

/** Enough for work that yields to the event loop several times. */
const turnsPerStep = 30

export function fakeClock(startMs: number = Date.parse('2026-11-23T12:00:00Z')): FakeClock {
  let elapsed = 0
  let offset = startMs
  const waiting = new Set<{ readonly at: number; readonly task: () => void }>()
  const due = (until: number) =>
    [...waiting].filter(({ at }) => at <= until).toSorted((a, b) => a.at - b.at)[0]
  function advance(ms: number): void {
    const until = elapsed + ms
    for (let entry = due(until); entry !== undefined; entry = due(until)) {
      waiting.delete(entry)
      elapsed = Math.max(elapsed, entry.at)
      entry.task()
    }
    elapsed = until
  }
  async function elapse(ms: number, stepMs = 250): Promise<void> {
    for (let left = ms; left > 0; left -= stepMs) {
      advance(Math.min(left, stepMs))
      for (let turn = 0; turn < turnsPerStep; turn++) await new Promise(setImmediate)
    }
  }
  const clock: FakeClock = {
    nowMs: () => Math.floor(offset + elapsed),
    monotonicMs: () => elapsed,
    after(delayMs, task): Timer {
      const entry = { at: elapsed + delayMs, task }
      waiting.add(entry)
      return { cancel: () => void waiting.delete(entry) }
    },
    afterTurn: (task) => {
      setImmediate(task)
    },
    advance,
    advanceToNextTimer: () => advance((due(Infinity)?.at ?? elapsed) - elapsed),
    elapse,
    async drive(work, stepMs = 5) {
      const state = { isDone: false }
      void Promise.allSettled([work]).then(() => (state.isDone = true))
      while (!state.isDone) await elapse(stepMs)
      return work
    },
    skewed: (ms) => ({ ...clock, nowMs: () => clock.nowMs() + ms }),
    jump(ms) {
      offset += ms
    },
    get pending() {
      return waiting.size
    },
  }
  return clock
}
