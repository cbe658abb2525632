/** Counts a site's unsent deliveries in the background, so that a scrape never waits for the store. */

import type { Metrics } from '../http/app.tsx'
import { jittered, recurring } from '../kernel/async.ts'
import { logStoreError } from '../kernel/errors.ts'
import type { Machine } from '../bootstrap/machine.ts'
import type { BacklogCounters } from '../mail/backlog.ts'
import type { BackgroundWorker } from '../kernel/worker.ts'

const sampleIntervalMs = 60_000

interface BacklogSamplerOptions extends Pick<Machine, 'clock' | 'random' | 'log'> {
  readonly site: string
  readonly counters: BacklogCounters
  readonly metrics: Pick<Metrics, 'isScraped' | 'recordBacklog'>
}

/** It is independent of the senders, which may be blocked or backing off just when the count matters. */
export function createBacklogSampler(options: BacklogSamplerOptions): BackgroundWorker {
  const { site, counters, metrics, clock, random, log } = options
  let isStopped = false
  const sample = async (): Promise<void> => {
    const counts = new Map<string, number>()
    for (const [queue, count] of Object.entries(counters)) {
      if (isStopped) return
      try {
        if (metrics.isScraped()) counts.set(queue, await count())
      } catch (error) {
        logStoreError(log, 'debug', 'a delivery queue could not be counted', error, { site, queue })
      }
    }
    metrics.recordBacklog(site, counts)
  }
  const task = recurring(clock, () => jittered(random, sampleIntervalMs), sample)
  return {
    start: () => task.start(),
    stop() {
      isStopped = true
      return task.stop()
    },
    once: sample,
  }
}
