/** The timer loop under the job runner. Other modules declare a job in `job-table.ts` instead. */

import type { Clock, Timer } from '../ports.ts'

/** A periodic background task. */
export interface Recurring {
  /**
   * Idempotent.
   * @param delayMs - the delay before the first run.
   */
  start(delayMs?: number): void
  /** Runs the task immediately, unless it is already running. */
  runNow(): void
  /** Resolves when the current run has finished. */
  stop(): Promise<void>
}

/**
 * @param pauseMs - the delay after each run.
 * @param work - must not reject.
 */
export function recurring(
  clock: Clock,
  pauseMs: () => number,
  work: () => Promise<void>,
): Recurring {
  let timer: Timer | undefined
  let currentRun: Promise<void> | undefined
  let isStarted = false
  const schedule = (delayMs: number): void => {
    timer?.cancel()
    timer = clock.after(delayMs, () => {
      currentRun = work().finally(() => {
        currentRun = undefined
        if (isStarted) schedule(pauseMs())
      })
    })
  }
  return {
    start(delayMs = pauseMs()) {
      if (isStarted) return
      isStarted = true
      schedule(delayMs)
    },
    runNow() {
      if (isStarted && currentRun === undefined) schedule(0)
    },
    async stop() {
      isStarted = false
      timer?.cancel()
      await currentRun
    },
  }
}
