/**
 * Reports moderator decisions to Akismet and deletes expired commenter data. Runs on every server.
 *
 *     a local decision, or every 10 s ─▶ due reports ─▶ claim ─▶ send ─▶ accepted
 *
 * Nothing is sent while Akismet is unavailable, rejects the key or is not configured.
 *
 * Invariant: a report stays stored until Akismet has accepted it, so nothing is lost if this worker dies.
 */

import { logStoreError } from '../../common/errors.ts'
import type { Clock, Log } from '../../common/ports.ts'
import type { JobGroup, JobRun, JobRunner } from '../../common/jobs/job-runner.ts'
import type { DueReport, SpamReports } from '../../store/blog/blog.ts'
import type { SpamCheck, Submission } from './spam-check.ts'

/** How often expired IP addresses and user agents are deleted. */
const purgeIntervalMs = 3_600_000

export function createReportWorker(options: {
  readonly reports: SpamReports
  readonly check: SpamCheck
  readonly clock: Clock
  readonly jobRunner: JobRunner
  readonly log: Log
}): JobGroup {
  const { reports, check, clock, jobRunner, log } = options
  const failedItems = jobRunner.failedItems('report-spam')
  let purgeAtMs = 0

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
  const sendDue = async ({ isOver }: JobRun): Promise<void> => {
    for (;;) {
      const { due, isMore } = await reports.waiting()
      let accepted = 0
      for (const key of due) {
        if (isOver() || check.state() !== 'well') return
        if ((await failedItems.attempt(key, () => send(key))) === true) accepted++
      }
      if (!isMore || accepted === 0) return
    }
  }

  const purgeVisitors = async ({ isOver }: JobRun): Promise<void> => {
    if (clock.monotonicMs() < purgeAtMs) return
    while (!isOver() && (await reports.forget()) > 0);
    purgeAtMs = clock.monotonicMs() + purgeIntervalMs
  }

  return jobRunner.define('report-spam', {
    isDue: () => reports.mayBeWaiting(),
    async run(run) {
      await sendDue(run)
      await purgeVisitors(run)
    },
    onDue: (wake) => reports.onDue(wake),
    onError(error) {
      if (check.state() === 'unset')
        logStoreError(log, 'debug', 'comment maintenance is delayed by a store error', error)
      else
        logStoreError(
          log,
          jobRunner.chooseLogLevel(error),
          'Akismet reports are delayed by a store error',
          error,
        )
    },
  })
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
