/** The metrics at `/metrics`, for Prometheus. */

import { Counter, Gauge, Histogram, Registry, collectDefaultMetrics } from 'prom-client'

import type { Search } from '../../search/search.ts'
import type { Blog } from '../../store/blog/blog.ts'
import type { CacheCounts } from '../cache/page-cache.ts'
import type { ServedSites } from '../context/app-context.ts'

export interface Metrics {
  readonly contentType: string
  /** @param seconds - the time from the start of the request to the response headers. */
  observe(kind: string, method: string, status: number, seconds: number): void
  recordReadiness(isReachable: boolean): void
  /** Records a spam check. @param verdict - the verdict. @param isOther - whether an additional site requested it. */
  recordSpamCheck(verdict: string, tookMs: number, isOther?: boolean): void
  /** Includes an additional site's cache counts. @returns a function to call when that site closes. */
  addCacheCounts(counts: () => CacheCounts): () => void
  show(): Promise<string>
}

export function createMetrics(
  cacheCounts: () => CacheCounts,
  blog: Pick<Blog, 'site' | 'indexScheduler' | 'ring' | 'siblings' | 'reports'>,
  search?: Pick<Search, 'state'>,
  sites?: Pick<ServedSites, 'counts'>,
): Metrics {
  const registry = Registry.merge([processMetrics()])
  const seconds = new Histogram({
    name: 'ringpost_http_request_seconds',
    help: 'Duration of requests that were not immediate page cache hits.',
    labelNames: ['kind', 'method', 'status'] as const,
    buckets: [0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5],
    registers: [registry],
  })
  const failedChecks = new Counter({
    name: 'ringpost_store_away_total',
    help: 'Readiness checks in which the store was unreachable.',
    registers: [registry],
  })
  const countSources = new Set([cacheCounts])
  /** Retains the counts of closed sites, because a counter must not decrease. */
  let closed: CacheCounts = { hits: 0, misses: 0, stale: 0 }
  const lookups = new Counter({
    name: 'ringpost_page_cache_total',
    help: 'Page cache lookups by result: hit, miss or stale.',
    labelNames: ['result'] as const,
    registers: [registry],
    collect() {
      const counts = [closed, ...[...countSources].map((each) => each())].reduce(addCounts)
      lookups.reset()
      lookups.inc({ result: 'hit' }, counts.hits)
      lookups.inc({ result: 'miss' }, counts.misses)
      lookups.inc({ result: 'stale' }, counts.stale)
    },
  })
  // There is no per-site label, because there may be a thousand sites.
  addGauges(
    registry,
    {},
    {
      ringpost_sites: ['Sites hosted by this server.', () => sites?.counts().listed ?? 1],
      ringpost_sites_awake: [
        'Sites currently loaded. The others are loaded on demand.',
        () => sites?.counts().awake ?? 1,
      ],
    },
  )
  const site = { site: blog.site }
  addGauges(registry, site, storeGauges(blog))
  if (search !== undefined) addGauges(registry, site, searchGauges(search))
  const spamChecks = new Counter({
    name: 'ringpost_spam_checks_total',
    help: 'Akismet checks by verdict; unknown means no response.',
    labelNames: ['site', 'said'] as const,
    registers: [registry],
  })
  const spamSeconds = new Histogram({
    name: 'ringpost_spam_check_seconds',
    help: 'Duration of spam checks.',
    buckets: [0.05, 0.1, 0.25, 0.5, 1, 2, 3],
    registers: [registry],
  })
  return {
    contentType: registry.contentType,
    observe(kind, method, status, took) {
      seconds.observe({ kind, method, status }, took)
    },
    recordReadiness(isReachable) {
      if (!isReachable) failedChecks.inc()
    },
    recordSpamCheck(verdict, tookMs, isOther = false) {
      spamChecks.inc({ site: isOther ? otherSites : blog.site, said: verdict })
      spamSeconds.observe(tookMs / 1_000)
    },
    addCacheCounts(counts) {
      countSources.add(counts)
      return () => {
        if (countSources.delete(counts)) closed = addCounts(closed, counts())
      }
    },
    show: () => registry.metrics(),
  }
}

function addCounts(a: CacheCounts, b: CacheCounts): CacheCounts {
  return { hits: a.hits + b.hits, misses: a.misses + b.misses, stale: a.stale + b.stale }
}

/** No site can have this name. */
const otherSites = '~others'

/** Gauges by name. `read` returns undefined for what is not known yet: then the metric has no sample, rather than 0. */
type Gauges = Readonly<Record<string, readonly [help: string, read: () => number | undefined]>>

/** Registers the metrics. Names that end in `_total` become counters. */
function addGauges(
  registry: Registry,
  labels: Readonly<Record<string, string>>,
  gauges: Gauges,
): void {
  for (const [name, [help, read]] of Object.entries(gauges)) {
    const Metric = name.endsWith('_total') ? Counter : Gauge
    const metric = new Metric({
      name,
      help,
      registers: [registry],
      labelNames: Object.keys(labels),
      collect() {
        const value = read()
        metric.reset()
        if (value !== undefined) metric.inc(labels, value)
      },
    })
  }
}

/** Defines a counter and its deprecated gauge alias. */
function counterWithAlias(former: string, help: string, read: () => number): Gauges {
  const name = `${former}_total`
  return { [name]: [help, read], [former]: [`Deprecated alias of ${name}.`, read] }
}

const inSeconds = (ms: number | undefined): number | undefined => ms && ms / 1_000

function storeGauges(blog: Pick<Blog, 'indexScheduler' | 'ring' | 'siblings' | 'reports'>): Gauges {
  const { indexScheduler, ring, reports } = blog
  return {
    ringpost_index_verified_timestamp_seconds: [
      'Time of the last complete index verification by any server.',
      () => inSeconds(indexScheduler.state().verifiedAtMs),
    ],
    ringpost_index_verify_seconds: [
      'Duration of the last index verification on this server, including repairs.',
      () => inSeconds(indexScheduler.state().tookMs),
    ],
    ringpost_index_differences: [
      'Differences found by the last index verification on this server, before repairs.',
      () => indexScheduler.state().differences,
    ],
    ringpost_index_healed: [
      'Derived objects repaired after the last index verification.',
      () => indexScheduler.state().healed,
    ],
    ringpost_store_settled: [
      '1 if "not found" results are reliable; 0 while nodes are down and for 5 minutes after they recover.',
      () => Number(ring.state().isSettled),
    ],
    ringpost_store_nodes: [
      'Riak nodes that own partitions according to ring probes, including unreachable ones.',
      () => ring.state().nodes?.length,
    ],
    ringpost_store_fallbacks: [
      'Primaries replaced by fallbacks among the probed keys.',
      () => ring.state().fallbacks,
    ],
    ringpost_store_trouble_age_seconds: [
      'Time since any server last saw an unreachable node or an unmet quorum.',
      () => inSeconds(ring.state().troubleAgeMs),
    ],
    ringpost_centre_age_seconds: [
      'Time since data last arrived from another data centre; the maximum if there are several.',
      () => {
        const { otherCentres } = ring.state()
        return otherCentres && inSeconds(Math.max(...otherCentres.map(({ ageMs }) => ageMs)))
      },
    ],
    ...counterWithAlias(
      'ringpost_sibling_merges',
      'Objects whose siblings this server has merged.',
      () => blog.siblings().merges,
    ),
    ...counterWithAlias(
      'ringpost_siblings_refused',
      'Puts that Riak rejected for too many siblings and that were retried against the stored value.',
      () => blog.siblings().refused,
    ),
    ringpost_siblings_largest: [
      'Highest sibling count that this server has seen on one object.',
      () => blog.siblings().largest,
    ],
    ringpost_spam_reports_due: [
      'Moderation decisions not yet reported to Akismet.',
      () => reports.counted(),
    ],
  }
}

function searchGauges(search: Pick<Search, 'state'>): Gauges {
  return {
    ringpost_search_posts: ['Posts in the search index.', () => search.state().posts],
    ringpost_search_ready: [
      '1 once all posts are indexed for search; 0 during startup and indexing.',
      () => Number(search.state().isWhole),
    ],
    ringpost_search_bytes: [
      'Approximate memory used by the search index.',
      () => search.state().bytes,
    ],
    ringpost_search_full: [
      '1 if the search index is full, so that only titles and tags of further posts are indexed.',
      () => Number(search.state().isFull),
    ],
  }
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
