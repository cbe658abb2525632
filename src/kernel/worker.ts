/** The polling loop, exponential backoff and lease renewal shared by email, webmentions and webhooks. */

import { jittered, recurring } from './async.ts'
import { limits } from './limits.ts'
import type { Clock, Random, Log } from './ports.ts'

/** The grace period for a delivery in flight at shutdown. */
export const stopGraceMs = 5_000

export interface BackgroundWorker {
  /** Idempotent. */
  start(): void
  stop(): Promise<void>
  /** Runs a single round. An alternative to `start`. */
  once(): Promise<void>
}

export interface Round {
  /** Skips rounds for the given time. */
  readonly rest: (ms: number) => void
  /** Whether the server is stopping, in which case no new delivery may start. */
  readonly isOver: () => boolean
  /** Aborts the delivery in flight when the grace period ends. */
  readonly signal: AbortSignal
}

export interface WorkerPorts {
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
}

export interface Backoff {
  readonly firstMs: number
  readonly maxMs: number
}

/** The delay after this many consecutive failures, counted from 1. */
export function backoffMs({ firstMs, maxMs }: Backoff, failures: number): number {
  return Math.min(firstMs * 2 ** (failures - 1), maxMs)
}

export interface WorkerOptions extends WorkerPorts {
  readonly firstPollMs: number
  readonly pollMs: () => number
  /** Applies when the task throws. */
  readonly backoff: Backoff
  /** Subscribes to new work, which triggers a poll unless the worker is paused. @returns the unsubscribe function. */
  readonly onDue?: (wake: () => void) => () => void
}

/** @param failure - the log message if the task throws. */
export function createWorker(
  options: WorkerOptions,
  failure: string,
  task: (round: Round) => Promise<void>,
): BackgroundWorker {
  const { clock, random, log, onDue } = options
  const controller = new AbortController()
  let isOver = false
  let pausedUntilMs = -Infinity
  let failures = 0
  const rest = (ms: number): void => {
    pausedUntilMs = clock.monotonicMs() + ms
  }
  let inFlight: Promise<void> | undefined
  const pass = (): Promise<void> => (inFlight = work())
  const work = async (): Promise<void> => {
    if (isOver || clock.monotonicMs() < pausedUntilMs) return
    try {
      await task({ rest, isOver: () => isOver, signal: controller.signal })
      failures = 0
    } catch (error) {
      rest(backoffMs(options.backoff, ++failures))
      log.write('warn', failure, { error: String(error) })
    }
  }
  /** Whether new work arrived since the last poll started. */
  let hasNewWork = false
  const passes = recurring(
    clock,
    () => (hasNewWork ? 0 : jittered(random, options.pollMs())),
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
      passes.start(jittered(random, options.firstPollMs))
    },
    async stop() {
      unsubscribe?.()
      isOver = true
      const timer = clock.after(stopGraceMs, () => controller.abort())
      await passes.stop()
      await inFlight
      timer.cancel()
    },
    once: pass,
  }
}

/** Runs `work` if the lease is free, and renews the lease until it finishes. */
export async function withLease(
  job: { acquire(): Promise<boolean>; release(): Promise<void> },
  clock: Clock,
  work: () => Promise<void>,
  renewMs: number = limits.leaseMs / 4,
): Promise<void> {
  if (!(await job.acquire())) return
  const renewLease = async (): Promise<void> => {
    // A failed renewal is retried before the lease expires.
    await job.acquire().catch(() => undefined)
  }
  const renewals = recurring(clock, () => renewMs, renewLease)
  renewals.start()
  try {
    await work()
  } finally {
    await renewals.stop()
    await job.release()
  }
}
