/** A background worker that polls for something to send every minute, with exponential backoff after failures. */

import { jittered, recurring } from '../kernel/async.ts'
import { limits } from '../kernel/limits.ts'
import type { Clock, Random, Log } from '../kernel/ports.ts'
import type { LeasedJob } from '../store/blog/blog.ts'

/** The grace period for an email in flight at shutdown. */
export const mailStopMs = 5_000

export interface MailWorker {
  /** Idempotent. */
  start(): void
  stop(): Promise<void>
  /** Runs a single round. An alternative to `start`. */
  once(): Promise<void>
}

export interface Round {
  /** Skips rounds for the given time. */
  readonly rest: (ms: number) => void
  /** Whether the server is stopping, in which case no new email may start. */
  readonly isOver: () => boolean
  /** Aborts the email in flight when the grace period ends. */
  readonly signal: AbortSignal
}

export interface MailWorkerOptions {
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
}

/** @param failure - the log message if the task throws. */
export function createMailWorker(
  options: MailWorkerOptions & {
    /** Subscribes to new work, which triggers a poll unless the worker is paused. @returns the unsubscribe function. */
    readonly onDue?: (wake: () => void) => () => void
  },
  failure: string,
  task: (round: Round) => Promise<void>,
): MailWorker {
  const { clock, random, log, onDue } = options
  const controller = new AbortController()
  let isOver = false
  let pausedUntilMs = -Infinity
  let retryMs: number = limits.mailRetryMs
  const rest = (ms: number): void => {
    pausedUntilMs = clock.monotonicMs() + ms
  }
  let inFlight: Promise<void> | undefined
  const pass = (): Promise<void> => (inFlight = work())
  const work = async (): Promise<void> => {
    if (isOver || clock.monotonicMs() < pausedUntilMs) return
    try {
      await task({ rest, isOver: () => isOver, signal: controller.signal })
      retryMs = limits.mailRetryMs
    } catch (error) {
      rest(retryMs)
      retryMs = Math.min(2 * retryMs, limits.mailBackoffMsMax)
      log.write('warn', failure, { error: String(error) })
    }
  }
  /** Whether new work arrived since the last poll started. */
  let hasNewWork = false
  const passes = recurring(
    clock,
    () => (hasNewWork ? 0 : jittered(random, limits.mailPollMs)),
    () => {
      hasNewWork = false
      return pass()
    },
  )
  let unsubscribe: (() => void) | undefined
  return {
    start() {
      unsubscribe ??= onDue?.(() => {
        hasNewWork = true
        passes.runNow()
      })
      // Poll early, because comments written before the very first poll are not reported.
      passes.start(jittered(random, limits.sweepFirstMs))
    },
    async stop() {
      unsubscribe?.()
      isOver = true
      const timer = clock.after(mailStopMs, () => controller.abort())
      await passes.stop()
      await inFlight
      timer.cancel()
    },
    once: pass,
  }
}

/** Runs `work` if the lease is free, and renews the lease until it finishes. */
export async function withLease(
  job: LeasedJob,
  clock: Clock,
  work: () => Promise<void>,
): Promise<void> {
  if (!(await job.acquire())) return
  const renewLease = async (): Promise<void> => {
    // A failed renewal is retried before the lease expires.
    await job.acquire().catch(() => undefined)
  }
  const renewals = recurring(clock, () => limits.leaseMs / 4, renewLease)
  renewals.start()
  try {
    await work()
  } finally {
    await renewals.stop()
    await job.release()
  }
}
