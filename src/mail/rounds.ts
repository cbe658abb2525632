/** A duty of mail: every server looks each minute whether there is something to send, and rests after a failure. */

import { jittered, recurring } from '../kernel/async.ts'
import { limits } from '../kernel/limits.ts'
import type { Clock, Random, Log } from '../kernel/ports.ts'
import type { LeasedJob } from '../store/blog/blog.ts'

/** A letter that is being sent when the server stops may take this long. */
export const mailStopMs = 5_000

export interface MailRounds {
  /** Idempotent. */
  start(): void
  stop(): Promise<void>
  /** Does once what is due, instead of `start`. */
  once(): Promise<void>
}

export interface Round {
  /** Asks for a pause until the next round that does something. */
  readonly rest: (ms: number) => void
  /** Whether this server stops: no further letter is begun. */
  readonly isOver: () => boolean
  /** Aborted a little later: the letter that is being sent then is given up. */
  readonly signal: AbortSignal
}

export interface RoundsOptions {
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
}

/** @param failure - what the log says where the duty throws. */
export function createRounds(
  options: RoundsOptions & {
    /** Tells when there is something to do: the next look is now, except during a rest. @returns what ends that. */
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
  /** Something became due since the last look began. */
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
      // Soon: what is written before the first look is no news.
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

/** Does work that one server does for all, however slow the mail server is. */
export async function withLease(
  shared: LeasedJob,
  clock: Clock,
  work: () => Promise<void>,
): Promise<void> {
  if (!(await shared.acquire())) return
  const keepLease = async (): Promise<void> => {
    // A store that is away now is asked again before the lease ends.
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
