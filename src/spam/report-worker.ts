/**
 * Reports moderator decisions to Akismet and deletes expired commenter data. Runs on every server.
 *
 *     a local decision, or every 10 s ─▶ due reports ─▶ claim ─▶ send ─▶ accepted
 *
 * Nothing is sent while Akismet is unavailable, rejects the key or is not configured.
 *
 * Invariant: a report stays stored until Akismet has accepted it, so nothing is lost if this worker dies.
 */

import { logStoreError } from '../kernel/errors.ts'
import { limits } from '../kernel/limits.ts'
import type { Clock, Random, Log } from '../kernel/ports.ts'
import type { DueReport, SpamReports } from '../store/blog/blog.ts'
import type { SpamCheck, Submission } from './spam-check.ts'
import { jittered, recurring } from '../kernel/async.ts'

/** How often expired IP addresses and user agents are deleted. */
const purgeIntervalMs = 3_600_000
/** How often to poll for reports that other servers have not sent. */
export const spamReportsEveryMs = 10_000

export interface ReportWorker {
  /** Idempotent. */
  start(): void
  stop(): Promise<void>
  /** Runs a single pass. An alternative to `start`. */
  once(): Promise<void>
}

export function createReportWorker(options: {
  readonly reports: SpamReports
  readonly check: SpamCheck
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
}): ReportWorker {
  const { reports, check, clock, random, log } = options
  let isStarted = false
  /** How many decisions were announced. If it grows during a pass, another one follows. */
  let announced = 0
  let purgeAtMs = 0
  let unsubscribe: (() => void) | undefined

  const canSend = (): boolean => isStarted && check.state() === 'well'

  /** @returns whether Akismet has accepted it. */
  const send = async (key: string): Promise<boolean> => {
    const report = await reports.claim(key)
    if (report === undefined) return false
    if ((await check.report(report.want, toSubmission(report))) !== 'accepted') return false
    await reports.accepted(report)
    log.write('info', 'reported a moderation decision to Akismet', { key, want: report.want })
    return true
  }

  /** Sends what is due. It also counts waiting reports while none can be sent, for the metrics. */
  const sendDue = async (): Promise<void> => {
    for (;;) {
      const { due, isMore } = await reports.waiting()
      let accepted = 0
      for (const key of due) {
        if (!canSend()) return
        if (await send(key)) accepted++
      }
      if (!isMore || accepted === 0) return
    }
  }

  const purgeVisitors = async (): Promise<void> => {
    if (clock.monotonicMs() < purgeAtMs) return
    while (isStarted && (await reports.forget()) > 0);
    purgeAtMs = clock.monotonicMs() + purgeIntervalMs
  }

  const pass = async (): Promise<void> => {
    try {
      let known
      do {
        known = announced
        await sendDue()
      } while (known !== announced && canSend())
      await purgeVisitors()
    } catch (error) {
      if (check.state() === 'unset')
        logStoreError(log, 'debug', 'comment maintenance is delayed by a store error', error)
      else logStoreError(log, 'warn', 'Akismet reports are delayed by a store error', error)
    }
  }

  const passes = recurring(clock, () => jittered(random, spamReportsEveryMs), pass)

  return {
    start() {
      if (isStarted) return
      isStarted = true
      unsubscribe = reports.onDue(() => {
        announced++
        passes.runNow()
      })
      passes.start(jittered(random, limits.sweepFirstMs))
    },

    async stop() {
      isStarted = false
      unsubscribe?.()
      await passes.stop()
    },

    async once() {
      isStarted = true
      await pass()
      isStarted = false
    },
  }
}

function toSubmission(report: DueReport): Submission {
  const { comment, createdAtMs, permalink, visitor, said } = report
  const { author, email, url, body } = comment
  const originalVerdict =
    said === 'unknown' ? {} : ({ said: said === 'ham' ? 'false' : 'true' } as const)
  return {
    author,
    email,
    url,
    body,
    createdAtMs,
    permalink,
    isEdit: false,
    ...visitor,
    ...originalVerdict,
  }
}
