/** A manually advanced clock whose wall time can be changed independently of monotonic time. */

import type { Clock, Timer } from '../../src/common/ports.ts'

export interface FakeClock extends Clock {
  /** Advances both times and runs due timers in order, each at its scheduled time. */
  advance(ms: number): void
  /** Advances to the earliest pending timer, if there is one. */
  advanceToNextTimer(): void
  /** Moves only the wall clock, forwards or backwards. */
  jump(ms: number): void
  /** The number of pending timers. */
  readonly pending: number
}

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
  return {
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
    jump(ms) {
      offset += ms
    },
    get pending() {
      return waiting.size
    },
  }
}
