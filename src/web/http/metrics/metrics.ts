/** The metrics at `/metrics`, for Prometheus. A scrape only reads memory, so it also works during an outage. */

import { Counter, Histogram, Registry, collectDefaultMetrics } from 'prom-client'

import type { CacheCounts } from '../cache/page-cache.ts'
import type { AppContext } from '../context/app-context.ts'
import { addDeliveryMetrics, type DeliveryMetrics } from './delivery-metrics.ts'
import { addGauges, addSampled, otherSites } from './gauges.ts'
import { addJobMetrics } from './job-metrics.ts'
import { addRiakMetrics } from './riak-metrics.ts'
import { searchGauges, storeGauges } from './site-gauges.ts'

/** Measurements that query the store stop this long after the last scrape. */
const scrapeIdleMs = 600_000

interface MeasuredSite {
  readonly cacheCounts: () => CacheCounts
  readonly feedLagMs: () => number
}

interface FirstSite extends MeasuredSite {
  /** The length of the admission queue, which all sites share. */
  readonly waitingCount: () => number
}

interface MetricsDeps extends Pick<AppContext, 'blog' | 'clock' | 'search' | 'sites'> {
  /** The labels of `ringpost_build_info`. */
  readonly buildInfo?: { readonly version: string; readonly build: string }
}

export interface Metrics extends DeliveryMetrics {
  readonly contentType: string
  /** @param seconds - the time from the start of the request to the response headers. */
  observe(kind: string, method: string, status: number, seconds: number): void
  recordReadiness(isReachable: boolean): void
  recordShed(result: 'stale' | 'rejected'): void
  /** @param isOther - whether an additional site requested the check. */
  recordSpamCheck(verdict: string, tookMs: number, isOther?: boolean): void
  /**
   * Includes an additional site.
   * @returns a function to call when that site closes.
   */
  addSite(site: MeasuredSite): () => void
  /** Whether `/metrics` was requested recently. */
  isScraped(): boolean
  /** Starts the background checks. */
  start(): void
  stop(): void
  show(): Promise<string>
}

export function createMetrics(deps: MetricsDeps, firstSite: FirstSite): Metrics {
  const { blog, clock, search } = deps
  const registry = Registry.merge([processMetrics()])
  const seconds = new Histogram({
    name: 'ringpost_http_request_seconds',
    help: 'Duration of requests that were not immediate page cache hits, including queueing.',
    labelNames: ['kind', 'method', 'status'] as const,
    buckets: [0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5],
    registers: [registry],
  })
  const failedChecks = new Counter({
    name: 'ringpost_store_away_total',
    help: 'Checks in which no Riak node was reachable. One runs every 5 seconds, and one for each request to /readyz.',
    registers: [registry],
  })
  let scrapedMs = -Infinity
  let verifiedAtMs: number | undefined
  const isScraped = (): boolean => clock.monotonicMs() - scrapedMs < scrapeIdleMs
  const tasks = [
    blog.jobRunner.define('check-reachability', {
      clock,
      run() {
        if (blog.monitoring.status().reachableNodes === 0) failedChecks.inc()
      },
    }),
    // Read from the store, because another server may have verified the indexes since this one last checked.
    blog.jobRunner.define('read-verification-time', {
      clock,
      isDue: isScraped,
      async run() {
        verifiedAtMs = (await blog.indexScheduler.verifiedAtMs()) ?? verifiedAtMs
      },
    }),
  ]
  const site = { site: blog.site }
  addServerGauges(registry, deps)
  addGauges(
    registry,
    site,
    storeGauges(blog, () => verifiedAtMs),
  )
  if (search !== undefined) addGauges(registry, site, searchGauges(search))
  addJobMetrics(registry, blog.jobRunner, blog.site)
  const stopObservingRiak = addRiakMetrics(registry, blog.monitoring)
  return {
    ...addDeliveryMetrics(registry, clock, blog.site),
    contentType: registry.contentType,
    observe(kind, method, status, took) {
      seconds.observe({ kind, method, status }, took)
    },
    recordReadiness(isReachable) {
      if (!isReachable) failedChecks.inc()
    },
    recordShed: addAdmissionMetrics(registry, firstSite),
    recordSpamCheck: addSpamMetrics(registry, blog.site),
    addSite: addOpenSiteMetrics(registry, firstSite),
    isScraped,
    start: () => tasks.forEach((task) => task.start()),
    stop() {
      stopObservingRiak()
      // Shutdown does not wait for a request to an unresponsive store.
      for (const task of tasks) void task.stop()
    },
    show() {
      scrapedMs = clock.monotonicMs()
      return registry.metrics()
    },
  }
}

function addServerGauges(registry: Registry, { blog, buildInfo, sites }: MetricsDeps): void {
  addGauges(registry, buildInfo ?? { version: 'unknown', build: 'unknown' }, {
    ringpost_build_info: ['Always 1. The labels are the version and a hash of the code.', () => 1],
  })
  addGauges(
    registry,
    {},
    {
      ringpost_clock_skew_seconds: [
        'How far the system clock is ahead of most Riak nodes, or behind if negative. 0 within ten minutes.',
        () => (blog.monitoring.clockSkewMs() ?? 0) / 1_000,
      ],
      ringpost_sites: ['Sites hosted by this server.', () => sites?.counts().listed ?? 1],
      ringpost_sites_awake: [
        'Sites currently loaded. The others are loaded on demand.',
        () => sites?.counts().awake ?? 1,
      ],
    },
  )
}

function addAdmissionMetrics(registry: Registry, site: FirstSite): Metrics['recordShed'] {
  const shed = new Counter({
    name: 'ringpost_http_shed_total',
    help: 'Reads shed under overload, by result: stale for an expired page, rejected for a 503.',
    labelNames: ['result'] as const,
    registers: [registry],
  })
  for (const result of ['stale', 'rejected']) shed.inc({ result }, 0)
  addGauges(
    registry,
    {},
    { ringpost_http_waiting: ['Reads in the admission queue.', site.waitingCount] },
  )
  return (result) => shed.inc({ result })
}

function addSpamMetrics(registry: Registry, firstSite: string): Metrics['recordSpamCheck'] {
  const checks = new Counter({
    name: 'ringpost_spam_checks_total',
    help: 'Akismet checks by verdict; unknown means that the check failed, or was skipped after failures.',
    labelNames: ['site', 'said'] as const,
    registers: [registry],
  })
  const seconds = new Histogram({
    name: 'ringpost_spam_check_seconds',
    help: 'Duration of spam checks.',
    buckets: [0.05, 0.1, 0.25, 0.5, 1, 2, 3],
    registers: [registry],
  })
  return (verdict, tookMs, isOther = false) => {
    checks.inc({ site: isOther ? otherSites : firstSite, said: verdict })
    seconds.observe(tookMs / 1_000)
  }
}

/** Registers the metrics that aggregate all loaded sites. */
function addOpenSiteMetrics(registry: Registry, firstSite: MeasuredSite): Metrics['addSite'] {
  const open = new Set([firstSite])
  /** Retains the counts of closed sites, because a counter must not decrease. */
  let closed: CacheCounts = { hits: 0, misses: 0, stale: 0 }
  addSampled(
    registry,
    {
      name: 'ringpost_page_cache_total',
      help: 'Page cache lookups by result: hit, miss or stale.',
      labelNames: ['result'],
    },
    () => {
      const counts = [...open].map((site) => site.cacheCounts()).reduce(addCounts, closed)
      return [
        [{ result: 'hit' }, counts.hits],
        [{ result: 'miss' }, counts.misses],
        [{ result: 'stale' }, counts.stale],
      ]
    },
  )
  addGauges(
    registry,
    {},
    {
      ringpost_change_feed_lag_seconds: [
        'How long this server has been trying to update the change feed; the maximum of the loaded sites. 0 if it is current or unused.',
        () => Math.max(...[...open].map((site) => site.feedLagMs())) / 1_000,
      ],
    },
  )
  return (site) => {
    open.add(site)
    return () => {
      if (open.delete(site)) closed = addCounts(closed, site.cacheCounts())
    }
  }
}

function addCounts(a: CacheCounts, b: CacheCounts): CacheCounts {
  return { hits: a.hits + b.hits, misses: a.misses + b.misses, stale: a.stale + b.stale }
}

let processRegistry: Registry | undefined

/** Shared by all apps: prom-client's collectors cannot be stopped, and would keep their registry's app in memory. */
function processMetrics(): Registry {
  if (processRegistry === undefined) {
    processRegistry = new Registry()
    collectDefaultMetrics({ register: processRegistry, prefix: 'ringpost_' })
  }
  return processRegistry
}
