/** Throttles a server's background work so that it does not slow down requests. CLI commands run unthrottled. */

import { toBatches, mapConcurrent, Interruption } from '../concurrency/async.ts'
import { limits } from '../limits.ts'
import type { Clock, Timer } from '../ports.ts'

/** Runs one unit of work, then pauses. */
export type Pace = <T>(work: () => Promise<T>) => Promise<T>

export const unpaced: Pace = (work) => work()

/** Maps items in concurrent batches, pausing after each batch. Preserves their order. */
export async function mapPaced<T, R>(
  pace: Pace,
  items: readonly T[],
  work: (item: T) => Promise<R>,
): Promise<readonly R[]> {
  const results: R[] = []
  for (const batch of toBatches(items, limits.sweepBatch)) {
    results.push(...(await pace(() => mapConcurrent(batch, limits.storeConcurrency, work))))
  }
  return results
}

/** Pauses after each page that is read. */
export async function* pacedPages<T>(pace: Pace, pages: AsyncGenerator<T>): AsyncGenerator<T> {
  for (;;) {
    const next = await pace(() => pages.next())
    if (next.done === true) return
    yield next.value
  }
}

/** Thrown after `stop()`. The current unit of work still runs to completion. */
export class PaceStopped extends Error {
  constructor() {
    super('stopped')
    this.name = 'PaceStopped'
  }
}

export interface StoppablePace {
  readonly pace: Pace
  /** Immediately stops waiting for the current unit of work or pause. Idempotent. */
  readonly stop: () => void
}

/**
 * Pauses after each unit of work for as long as it took, up to `sweepPauseMsMax`.
 *
 * @param requestCount - the number of requests served so far. The pause is skipped if none arrived during the work.
 */
export function proportionalPace(clock: Clock, requestCount?: () => number): StoppablePace {
  let timer: Timer | undefined
  const stopping = new Interruption()

  /** @throws PaceStopped */
  const unlessStopped = async <T>(work: Promise<T>): Promise<T> => {
    const result = await stopping.race(work)
    if (stopping.isInterrupted) throw new PaceStopped()
    return result as T
  }
  const pause = (ms: number): Promise<void> =>
    new Promise((resolve) => {
      timer = clock.after(ms, resolve)
    })

  return {
    pace: async (work) => {
      if (stopping.isInterrupted) throw new PaceStopped()
      const startedMs = clock.monotonicMs()
      const countBefore = requestCount?.()
      const result = await unlessStopped(work())
      if (countBefore !== undefined && requestCount?.() === countBefore) return result
      const pauseMs = Math.min(clock.monotonicMs() - startedMs, limits.sweepPauseMsMax)
      if (pauseMs >= 1) await unlessStopped(pause(pauseMs))
      return result
    },
    stop() {
      timer?.cancel()
      stopping.end()
    },
  }
}
