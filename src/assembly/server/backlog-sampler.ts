/** Counts a site's unsent deliveries in the background, so that a scrape never waits for the store. */

import type { Metrics } from '../../web/http/app.tsx'
import { logStoreError } from '../../common/errors.ts'
import type { Machine } from '../startup/machine.ts'
import type { BacklogCounters } from '../../deliveries/mail/backlog.ts'
import type { JobGroup, JobRun, JobRunner } from '../../common/jobs/job-runner.ts'

interface BacklogSamplerOptions extends Pick<Machine, 'log'> {
  readonly jobRunner: JobRunner
  readonly site: string
  readonly counters: BacklogCounters
  readonly metrics: Pick<Metrics, 'isScraped' | 'recordBacklog'>
}

/** It is independent of the senders, which may be blocked or backing off just when the count matters. */
export function createBacklogSampler(options: BacklogSamplerOptions): JobGroup {
  const { site, counters, metrics, jobRunner, log } = options
  const sample = async ({ isOver }: JobRun): Promise<void> => {
    const counts = new Map<string, number>()
    for (const [queue, count] of Object.entries(counters)) {
      if (isOver()) return
      try {
        if (metrics.isScraped()) counts.set(queue, await count())
      } catch (error) {
        logStoreError(log, 'debug', 'a delivery queue could not be counted', error, { site, queue })
      }
    }
    metrics.recordBacklog(site, counts)
  }
  return jobRunner.define('count-backlog', { run: sample })
}
