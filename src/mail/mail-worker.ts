/** The schedule of the email and webmention workers. */

import { limits } from '../kernel/limits.ts'
import {
  createWorker,
  type BackgroundWorker,
  type Round,
  type WorkerOptions,
} from '../kernel/worker.ts'

/** @param failure - the log message if the task throws. */
export function createMailWorker(
  options: Omit<WorkerOptions, 'firstPollMs' | 'pollMs' | 'backoff'>,
  failure: string,
  task: (round: Round) => Promise<void>,
): BackgroundWorker {
  const schedule = {
    // Poll early, because comments written before the very first poll are not reported.
    firstPollMs: limits.sweepFirstMs,
    pollMs: () => limits.mailPollMs,
    backoff: { firstMs: limits.mailRetryMs, maxMs: limits.mailBackoffMsMax },
  }
  return createWorker({ ...options, ...schedule }, failure, task)
}
