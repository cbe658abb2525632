/** Metrics of the first site's background jobs. Their label is `name`, because Prometheus sets `job` itself. */

import type { Registry } from 'prom-client'

import type { JobRunner, JobStatus } from '../../../common/jobs/job-runner.ts'
import { addSampled } from './gauges.ts'

export function addJobMetrics(registry: Registry, jobRunner: JobRunner, site: string): void {
  addSampled(
    registry,
    {
      name: 'ringpost_job_runs_total',
      help: 'Runs of background jobs on this server, by outcome: succeeded, failed or interrupted.',
      labelNames: ['site', 'name', 'outcome'],
    },
    () =>
      jobRunner
        .statuses()
        .flatMap(({ name, runs }) =>
          Object.entries(runs).map(([outcome, count]) => [{ site, name, outcome }, count] as const),
        ),
  )
  const addLastRun = (
    metric: string,
    help: string,
    readMs: (run: NonNullable<JobStatus['lastRun']>) => number,
  ): void =>
    addSampled(registry, { name: metric, help, labelNames: ['site', 'name'] }, () =>
      jobRunner
        .statuses()
        .flatMap(({ name, lastRun }) =>
          lastRun ? [[{ site, name }, readMs(lastRun) / 1_000]] : [],
        ),
    )
  addLastRun(
    'ringpost_job_last_run_timestamp_seconds',
    'When the last run of a background job ended on this server.',
    ({ endedAtMs }) => endedAtMs,
  )
  addLastRun(
    'ringpost_job_last_run_duration_seconds',
    'How long the last run of a background job took on this server.',
    ({ tookMs }) => tookMs,
  )
}
