/** The metrics at `/metrics`, for Prometheus. */

import { Counter, Gauge, Histogram, Registry, collectDefaultMetrics } from 'prom-client'

import type { Search } from '../../search/search.ts'
import type { Blog } from '../../store/blog/blog.ts'
import type { CacheCounts } from '../cache/page-cache.ts'
import type { ServedSites } from '../context/app-context.ts'

export interface Metrics {
  readonly contentType: string
  /** @param seconds - from the first byte of the request to the answer's head. */
  observe(kind: string, method: string, status: number, seconds: number): void
  storeAnswers(answers: boolean): void
  /** The spam check has answered. @param said - its verdict. @param isOther - it was asked by another site than the first. */
  spamAsked(said: string, tookMs: number, isOther?: boolean): void
  /** Counts the pages of a further site as well. @returns call it when that site is closed. */
  countAlso(counts: () => CacheCounts): () => void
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
    help: 'Requests that were not answered from the page cache at once.',
    labelNames: ['kind', 'method', 'status'] as const,
    buckets: [0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5],
    registers: [registry],
  })
  const away = new Counter({
    name: 'ringpost_store_away_total',
    help: 'Readiness checks that the store did not answer.',
    registers: [registry],
  })
  const counted = new Set([cacheCounts])
  /** Counts of closed sites are kept: a counter never falls. */
  let closed: CacheCounts = { hits: 0, misses: 0, stale: 0 }
  const lookups = new Counter({
    name: 'ringpost_page_cache_total',
    help: 'Page requests: from memory, rendered, or shown from an older copy.',
    labelNames: ['result'] as const,
    registers: [registry],
    collect() {
      const counts = [closed, ...[...counted].map((each) => each())].reduce(sumOf)
      lookups.reset()
      lookups.inc({ result: 'hit' }, counts.hits)
      lookups.inc({ result: 'miss' }, counts.misses)
      lookups.inc({ result: 'stale' }, counts.stale)
    },
  })
  // Without a label for each: there may be a thousand.
  addGauges(
    registry,
    {},
    {
      ringpost_sites: ['Sites that this server shows.', () => sites?.counts().listed ?? 1],
      ringpost_sites_awake: [
        'Those of them that are open; the others sleep until somebody asks for them.',
        () => sites?.counts().awake ?? 1,
      ],
    },
  )
  const site = { site: blog.site }
  addGauges(registry, site, gaugesOf(blog))
  if (search !== undefined) addGauges(registry, site, gaugesOfSearch(search))
  const spamChecks = new Counter({
    name: 'ringpost_spam_checks_total',
    help: 'Comments that Akismet was asked about, by what it said; unknown: it gave no answer.',
    labelNames: ['site', 'said'] as const,
    registers: [registry],
  })
  const spamSeconds = new Histogram({
    name: 'ringpost_spam_check_seconds',
    help: 'How long commenters waited for it.',
    buckets: [0.05, 0.1, 0.25, 0.5, 1, 2, 3],
    registers: [registry],
  })
  return {
    contentType: registry.contentType,
    observe(kind, method, status, took) {
      seconds.observe({ kind, method, status }, took)
    },
    storeAnswers(answers) {
      if (!answers) away.inc()
    },
    spamAsked(said, tookMs, isOther = false) {
      spamChecks.inc({ site: isOther ? otherSites : blog.site, said })
      spamSeconds.observe(tookMs / 1_000)
    },
    countAlso(counts) {
      counted.add(counts)
      return () => {
        if (counted.delete(counts)) closed = sumOf(closed, counts())
      }
    },
    show: () => registry.metrics(),
  }
}

function sumOf(a: CacheCounts, b: CacheCounts): CacheCounts {
  return { hits: a.hits + b.hits, misses: a.misses + b.misses, stale: a.stale + b.stale }
}

/** No site can have this name. */
const otherSites = '~others'

/** Gauges by name. `read` returns undefined for what is not known yet: then the metric has no sample, rather than 0. */
type Gauges = Readonly<Record<string, readonly [help: string, read: () => number | undefined]>>

/** What is called a total is counted from the start of the server. */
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

/** Also under the name of its former gauge. */
function total(former: string, help: string, read: () => number): Gauges {
  const name = `${former}_total`
  return { [name]: [help, read], [former]: [`Former name of ${name}; will go.`, read] }
}

const inSeconds = (ms: number | undefined): number | undefined => ms && ms / 1_000

function gaugesOf(blog: Pick<Blog, 'indexScheduler' | 'ring' | 'siblings' | 'reports'>): Gauges {
  const { indexScheduler, ring, reports } = blog
  return {
    ringpost_index_verified_timestamp_seconds: [
      'When the listings were last verified whole, by any server.',
      () => inSeconds(indexScheduler.state().verifiedAtMs),
    ],
    ringpost_index_verify_seconds: [
      'How long the last verification of this server took, healing included.',
      () => inSeconds(indexScheduler.state().tookMs),
    ],
    ringpost_index_differences: [
      'What the last verification of this server found to differ, before healing.',
      () => indexScheduler.state().differences,
    ],
    ringpost_index_healed: [
      'Derived objects that were written after it.',
      () => indexScheduler.state().healed,
    ],
    ringpost_store_settled: [
      '1 where "not found" means it; 0 while nodes are away, and for 5 minutes after their return.',
      () => Number(ring.state().isSettled),
    ],
    ringpost_store_nodes: [
      'Riak nodes that own partitions, those that are away among them, as far as looks at the ring tell.',
      () => ring.state().nodes?.length,
    ],
    ringpost_store_fallbacks: [
      'Primaries that are away, of the keys looked at: others stand in for them.',
      () => ring.state().fallbacks,
    ],
    ringpost_store_trouble_age_seconds: [
      'How long ago a node was seen away, or a quorum was not met, by this server or another.',
      () => inSeconds(ring.state().troubleAgeMs),
    ],
    ringpost_centre_age_seconds: [
      'How long ago something last arrived from another data centre; of several, the one that is silent longest.',
      () => {
        const { otherCentres } = ring.state()
        return otherCentres && inSeconds(Math.max(...otherCentres.map(({ ageMs }) => ageMs)))
      },
    ],
    ...total(
      'ringpost_sibling_merges',
      'Objects that this server met in siblings, and merged.',
      () => blog.siblings().merges,
    ),
    ...total(
      'ringpost_siblings_refused',
      'Puts that Riak refused for too many siblings, sent again over what is there.',
      () => blog.siblings().refused,
    ),
    ringpost_siblings_largest: [
      'Siblings of one object, the most that this server has met.',
      () => blog.siblings().largest,
    ],
    ringpost_spam_reports_due: [
      'Decisions of moderators that Akismet has not been told of yet.',
      () => reports.counted(),
    ],
  }
}

function gaugesOfSearch(search: Pick<Search, 'state'>): Gauges {
  return {
    ringpost_search_posts: ['Posts that the search can find.', () => search.state().posts],
    ringpost_search_ready: [
      '1 once the search has read the whole archive; 0 while it starts, or reads.',
      () => Number(search.state().isWhole),
    ],
    ringpost_search_bytes: ['Memory of the search index, about.', () => search.state().bytes],
    ringpost_search_full: [
      '1 where the index has reached its bound: of further posts titles and tags are found, no texts.',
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
