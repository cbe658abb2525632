/** A clock that only advances when the test tells it to. */

import type { Clock, Timer } from '../../src/common/ports.ts'

export interface VirtualClock extends Clock {
  /** Advances the time and runs due timers. */
  advance(ms: number): void
}

export function createVirtualClock(
  startMs: number = Date.parse('2026-11-23T12:00:00Z'),
): VirtualClock {
  let now = 0
  const waiting = new Set<{ readonly at: number; readonly task: () => void }>()
  return {
    nowMs: () => startMs + now,
    monotonicMs: () => now,
    after(delayMs, task): Timer {
      const entry = { at: now + delayMs, task }
      waiting.add(entry)
      return { cancel: () => void waiting.delete(entry) }
    },
    afterTurn: (task) => {
      setImmediate(task)
    },
    advance(ms) {
      now += ms
      for (const entry of [...waiting].sort((a, b) => a.at - b.at)) {
        if (entry.at > now || !waiting.delete(entry)) continue
        entry.task()
      }
    },
  }
}
