/** The machine's clock. Its timers do not keep the process alive. */

import type { Clock, Timer } from '../ports.ts'

/** Node.js fires a timer immediately, with a warning, if its delay is longer than this or negative. */
const delayMsMax = 2 ** 31 - 1

export function systemClock(): Clock {
  return {
    nowMs: () => Date.now(),
    monotonicMs: () => performance.now(),
    after: (delayMs, task): Timer => {
      const handle = setTimeout(task, Math.max(0, Math.min(delayMs, delayMsMax)))
      handle.unref()
      return {
        cancel: () => clearTimeout(handle),
      }
    },
    afterTurn: (task) => setImmediate(task),
  }
}
