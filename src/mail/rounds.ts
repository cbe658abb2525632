/** A background worker that polls for something to send every minute, with exponential backoff after failures. */

import { jittered, recurring } from '../kernel/async.ts'
import { limits } from '../kernel/limits.ts'
import type { Clock, Random, Log } from '../kernel/ports.ts'
import type { LeasedJob } from '../store/blog/blog.ts'

/** The grace period for an email in flight at shutdown. */
export const mailStopMs = 5_000

export interface MailRounds {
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

export interface RoundsOptions {
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
}

/** @param failure - the log message if the task throws. */
export function createRounds(
  options: RoundsOptions & {
    /** Subscribes to new work, which triggers a poll unless the worker is paused. @returns the unsubscribe function. */
    readonly onDue?: (hurry: () => void) => () => void
  },
  failure: string,
  duty: (round: Round) => Promise<void>,
): MailRounds {
  const { clock, random, log, onDue } = options
  const patience = new AbortController()
  let isOver = false
  let restsUntilMs = -Infinity
  let retryMs: number = limits.mailRetryMs
  const rest = (ms: number): void => {
    restsUntilMs = clock.monotonicMs() + ms
  }
  let underWay: Promise<void> | undefined
  const pass = (): Promise<void> => (underWay = work())
  const work = async (): Promise<void> => {
    if (isOver || clock.monotonicMs() < restsUntilMs) return
    try {
      await duty({ rest, isOver: () => isOver, signal: patience.signal })
      retryMs = limits.mailRetryMs
    } catch (error) {
      rest(retryMs)
      retryMs = Math.min(2 * retryMs, limits.mailBackoffMsMax)
      log.write('warn', failure, { error: String(error) })
    }
  }
  /** Whether new work arrived since the last poll started. */
  let isHurried = false
  const passes = recurring(
    clock,
    () => (isHurried ? 0 : jittered(random, limits.mailPollMs)),
    () => {
      isHurried = false
      return pass()
    },
  )
  let unsubscribe: (() => void) | undefined
  return {
    start() {
      unsubscribe ??= onDue?.(() => {
        isHurried = true
        passes.runNow()
      })
      // Poll early, because comments written before the very first poll are not reported.
      passes.start(jittered(random, limits.sweepFirstMs))
    },
    async stop() {
      unsubscribe?.()
      isOver = true
      const timer = clock.after(mailStopMs, () => patience.abort())
      await passes.stop()
      await underWay
      timer.cancel()
    },
    once: pass,
  }
}

/** Runs `work` if the lease is free, and renews the lease until it finishes. */
export async function withLease(
  shared: LeasedJob,
  clock: Clock,
  work: () => Promise<void>,
): Promise<void> {
  if (!(await shared.acquire())) return
  const keepLease = async (): Promise<void> => {
    // A failed renewal is retried before the lease expires.
    await shared.acquire().catch(() => undefined)
  }
  const renewals = recurring(clock, () => limits.leaseMs / 4, keepLease)
  renewals.start()
  try {
    await work()
  } finally {
    await renewals.stop()
    await shared.release()
  }
}
