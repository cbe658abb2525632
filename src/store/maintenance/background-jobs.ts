/**
 * Runs index jobs that were started through the API or the admin, one at a time.
 *
 * The stored status is also the lease: the job's server renews it with every progress update, and stops when another
 * job has replaced it. Both sides of a partition may run a job, which is harmless because repairs only merge.
 */

import { catalogs } from '../../../buckets/indexes/bucket.ts'
import { encodeJob, parseJob, type IndexJob } from '../../../buckets/indexes/jobs.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import { sleep, waitAtMost } from '../../common/concurrency/async.ts'
import { PaceStopped, proportionalPace } from '../../common/jobs/background-pace.ts'
import { StoreError, ignoreStoreError } from '../../common/errors.ts'
import { freshId } from '../../common/encoding/ids.ts'
import type { BackgroundIndexJobs } from '../blog/index-job-operations.ts'
import type { StoreCore } from '../objects/core.ts'
import { requireKnown } from '../objects/replica-reader.ts'
import { createIndexRun, type IndexRun } from './expectations.ts'

/** A running job without an update for this long has lost its server. Also the tolerated clock skew. */
export const jobTimeoutMs = 30_000
/** How long a new job waits for a concurrent start on another server to become visible. */
const claimDelayMs = 200
/** How long a shutdown waits to record the interruption. */
const stopMsMax = 1_000

interface BackgroundJobsOptions extends StoreCore {
  readonly key: string
  readonly execute: (type: IndexJob['type'], run: IndexRun) => Promise<unknown>
}

export function openBackgroundJobs(
  options: BackgroundJobsOptions,
): BackgroundIndexJobs & { stop(): Promise<void> } {
  const { objects, clock, random, queue, key } = options
  let local: LocalJob | undefined
  let isStopped = false

  const read = async () => (await objects.read(catalogs, key, 'edit'))?.value
  const applyTimeout = (job: IndexJob | undefined): IndexJob | undefined =>
    job?.state === 'running' && Math.abs(clock.nowMs() - job.updatedAtMs) > jobTimeoutMs
      ? { ...job, state: 'interrupted' }
      : job

  const start: BackgroundIndexJobs['start'] = async (type) => {
    const stored = await read()
    const previous = applyTimeout(parseJob(stored))
    if (previous?.state === 'running') return { isStarted: false, job: previous }
    await local?.stop()
    const nowMs = clock.nowMs()
    const startClock = nextClock(nowMs, stored?.entries.map((entry) => entry.clock) ?? [])
    const job: IndexJob = {
      id: freshId(clock, random),
      type,
      state: 'running',
      startedAtMs: nowMs,
      updatedAtMs: nowMs,
      ...createIndexRun().progress,
      error: null,
    }
    await objects.mergeInto(catalogs, key, encodeJob(job, startClock, 0))
    await sleep(clock, claimDelayMs)
    // A merge instead of a read, so that a stale replica cannot make an older job win.
    const { value } = await objects.mergeInto(catalogs, key, encodeJob(job, startClock, 0))
    const winner = parseJob(value) ?? job
    if (winner.id !== job.id) return { isStarted: false, job: winner }
    if (!isStopped) local = runJob(options, job, startClock)
    return { isStarted: true, job }
  }

  return {
    start: (type) => queue.run(key, () => start(type)),
    async latest() {
      const lookup = await objects.lookUp(catalogs, key, 'edit')
      return applyTimeout(parseJob(requireKnown(lookup, 'the status of the index job')?.value))
    },
    isRunning: () => local?.isRunning() === true,
    async stop() {
      isStopped = true
      await local?.stop()
    },
  }
}

interface LocalJob {
  isRunning(): boolean
  stop(): Promise<void>
}

function runJob(options: BackgroundJobsOptions, job: IndexJob, startClock: number): LocalJob {
  const { objects, clock, log, key, execute } = options
  const pacing = proportionalPace(clock)
  const run = createIndexRun(pacing.pace)
  let outcome: Pick<IndexJob, 'state' | 'error' | 'updatedAtMs'> | undefined
  let updates = 0

  // Heartbeats continue until the outcome is stored, so that an outage at the end does not lose it.
  const heartbeat = options.jobRunner.define('report-index-job', { run: storeStatus })
  async function storeStatus(): Promise<void> {
    const status = { ...job, ...run.progress, updatedAtMs: clock.nowMs(), ...outcome }
    const update = encodeJob(status, startClock, ++updates)
    const stored = await objects.mergeInto(catalogs, key, update).catch(ignoreStoreError)
    if (stored === undefined) return
    if (parseJob(stored.value)?.id !== job.id) pacing.stop()
    if (status.state !== 'running') void heartbeat.stop()
  }

  const finish = (state: IndexJob['state'], error: string | null = null): Promise<void> => {
    outcome = { state, error, updatedAtMs: clock.nowMs() }
    log.write('info', 'an index job ended', { type: job.type, state, ...run.progress })
    return storeStatus()
  }

  heartbeat.start()
  const finished = execute(job.type, run).then(
    () => finish('completed'),
    (error: unknown) => {
      if (error instanceof PaceStopped) return finish('interrupted')
      const isExpected = error instanceof StoreError
      log.write(isExpected ? 'warn' : 'error', 'an index job failed', { error: String(error) })
      return finish('failed', isExpected ? error.code : 'BLOG_INTERNAL')
    },
  )
  return {
    isRunning: () => outcome === undefined,
    async stop() {
      pacing.stop()
      await waitAtMost(
        clock,
        stopMsMax,
        Promise.all([finished, heartbeat.stop()]),
        ignoreStoreError,
      )
    },
  }
}
