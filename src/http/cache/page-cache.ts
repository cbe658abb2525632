/**
 * The in-memory cache of rendered pages.
 *
 *     request ─▶ fresh? ────────────────▶ cached page
 *             ─▶ stale? ────────────────▶ cached page, revalidated in the background
 *             ─▶ else render ─▶ store ──▶ new page
 *                     └ store outage ───▶ stale page with a notice, or the error
 *
 * A write immediately invalidates the pages that depend on it. A page is therefore fresh for a minute, but never past
 * the next scheduled publication, and only for seconds while the change watcher is not current. Memory is bounded by a
 * segmented LRU (`segmented-lru.ts`). 404 pages have a separate cache, so URL scans evict no real pages.
 * `page-snapshots.ts` persists pages across restarts.
 *
 * Invariant: if a render began before a write to one of its dependencies, its result is neither cached nor served to a
 * request that arrived after the write.
 *
 * Source: RFC 5861 (stale-while-revalidate, stale-if-error).
 */

import { limitConcurrency, waitAtMost } from '../../kernel/async.ts'
import { limits } from '../../kernel/limits.ts'
import type { Clock, Log } from '../../kernel/ports.ts'
import { isStoreOutage } from '../request/problem.ts'
import { CachedPage, type Page } from './cached-page.ts'
import { PageEntries, type PageCacheEntry } from './segmented-lru.ts'

/** Maximum concurrent renders of shared pages. */
export const renderConcurrency = 32
/** Maximum concurrent renders of personalised pages. */
export const privateRenderConcurrency = 8
/** Maximum queued renders. Further requests get a stale page or a 503. */
export const rendersWaitingMax = 1_024
/** The stale-while-revalidate limit: older pages are rendered before the response is sent. */
export const pageStaleMs = 60_000
/** The lifetime of a page that was rendered within `limits.listingLagMs` of a write. */
export const pageFreshAfterWriteMs = 250
/** The lifetime of an API response. It must end before the `site.changed` webhook starts a build. */
export const freshOnlyMs = 30_000
/** The delay before a failed render is retried. */
export const pageRetryMs = 1_000

/** The reader who triggers a retry waits this long for it, so that the outage banner ends with the outage. */
const retryWaitMs = 250

export interface CacheCounts {
  readonly hits: number
  readonly misses: number
  readonly stale: number
}

/** A page as it is persisted across restarts. */
export interface PageSnapshot {
  /** The page cache key. */
  readonly key: string
  readonly headers: Readonly<Record<string, string>>
  readonly dependsOn: readonly string[]
  /** Epoch ms. */
  readonly madeAtMs: number
  /** Entity tag of its text, without quotes. */
  readonly tag: string
  readonly gzip: Buffer
}

export interface PageCache {
  /** Returns a page that can be served immediately. Undefined if it is missing or due for a render by `get`. */
  peek(key: string): PageHit | undefined
  /** Returns the page, and revalidates it if it is due. @throws the render error if there is no stale fallback. */
  get(key: string, renderPage: RenderPage): Promise<PageHit>
  /** As `get`, but always renders, and does not count as a use of the page. */
  revalidate(key: string, renderPage: RenderPage): Promise<PageHit>
  /** The pages that can be served in an outage, the most used first. */
  entries(): readonly (readonly [key: string, entry: PageCacheEntry])[]
  /** Removes the page. @param entry - if given, a newer entry that has replaced it stays. */
  evict(key: string, entry?: PageCacheEntry): void
  /** Returns the cached page regardless of age, for when an outage prevents rendering a personalised one. */
  getFallback(key: string): PageHit | undefined
  /** Renders a personalised page in a separate queue, without caching it. Render errors propagate. */
  renderPrivate<T>(renderPage: () => Promise<T>): Promise<T>
  /**
   * Invalidates the pages with any of these dependencies. @param options.keepAsFallback - they may still be served in
   * an outage.
   */
  drop(dependencies: readonly string[], options?: { readonly keepAsFallback: boolean }): void
  /** Schedules a rate-limited re-render of all pages, because the sidebar, menu or related posts may have changed. */
  outdate(): void
  clear(): void
  counts(): CacheCounts
  /** Whether the page is cached with status 200, and nothing that it depends on was written here since. */
  hasValid(key: string): boolean
  /** Whether the page is cached, at any age, or is being rendered. */
  isCachedOrRendering(key: string): boolean
  /** Returns the page's disk snapshot. Undefined if the page is incomplete or sets a cookie. */
  getSnapshot(key: string): PageSnapshot | undefined
  /** The keys of repeatedly requested pages, most recently used first. */
  protectedKeys(): Iterable<string>
  /** Loads a snapshot from an earlier process. It is served only during a store outage. */
  restore(snapshot: Omit<PageSnapshot, 'tag' | 'gzip'>, body: string): Promise<void>
}

/** How long a page is fresh, and up to what age it may be served while it is revalidated. */
type Lifetimes = readonly [freshMs: number, staleMs: number]
const lifetimesWithoutFeed: Lifetimes = [limits.pageFreshMs, pageStaleMs]
/** These lifetimes also bound the staleness of a change that the feed has missed. */
const lifetimesWithFeed: Lifetimes = [60_000, 120_000]
/** The interval between refreshes. A thousand pages that are due together would otherwise use a third of the CPU. */
const refreshEveryMs = 50
/** The burst size for refreshing outdated pages. On a quiet blog, no reader sees an outdated page. */
const refreshBurst = 20

/** Whether a cached page must be re-rendered before the response, after it, or not at all. */
type Due = 'first' | 'afterwards' | false

const createRenderQueue = (concurrency: number) =>
  limitConcurrency(concurrency, rendersWaitingMax, 'too many pages are waiting to be rendered')

export interface PageCacheDeps {
  readonly clock: Clock
  readonly log: Log
  /** Whether writes on other servers currently invalidate this cache too. */
  readonly isFeedCurrent: () => boolean
}

/** @param share - the fraction of the default memory limit to use. */
export function createPageCache(deps: PageCacheDeps, share = 1): PageCache {
  const { clock, log, isFeedCurrent } = deps
  const entries = new PageEntries(share)
  /** Shared and personalised pages have separate queues, so a flood of one kind does not delay the other. */
  const enqueueShared = createRenderQueue(renderConcurrency)
  const enqueuePrivate = createRenderQueue(privateRenderConcurrency)
  const changes = createChangeLog(clock)
  let nextRefreshMs = -Infinity
  /** Counts the calls of `outdate`. */
  let edition = 0
  let hits = 0
  let misses = 0
  let stale = 0

  function store(key: string, page: CachedPage, result: Page, startEdition: number): void {
    const now = clock.monotonicMs()
    const wasJustChanged = now - changes.lastOf(result.dependsOn).atMs < limits.listingLagMs
    const { isFreshOnly = false } = result
    if (isFreshOnly && wasJustChanged) return entries.delete(key)
    const defaultFreshMs = result.isMissing
      ? limits.missingPageFreshMs
      : Math.min(result.freshMs ?? limits.pageFreshMs, limits.pageFreshMs)
    const freshMs = wasJustChanged
      ? Math.min(defaultFreshMs, pageFreshAfterWriteMs)
      : defaultFreshMs
    const before = entries.peek(key)
    const isBrief = result.isMissing === true || result.freshMs !== undefined || wasJustChanged
    const entry: PageCacheEntry = {
      page,
      dependsOn: result.dependsOn,
      // defence: cache-size-limit
      bytes: page.bytesMax + 2 * key.length,
      sinceMs: before?.sinceMs ?? now,
      madeAtMs: clock.nowMs(),
      isComplete: !isBrief,
      cachedAtMs: now,
      edition: startEdition,
      ...(isBrief || isFreshOnly ? { briefMs: isBrief ? freshMs : freshOnlyMs } : {}),
      isFreshOnly,
      expiresAtMs: result.expiresAtMs ?? Infinity,
    }
    // defence: not-found-cache
    const isMissing = result.isMissing === true
    entries.put(key, entry, isMissing)
  }

  function drop(dependencies: readonly string[], options = { keepAsFallback: false }): void {
    changes.record(dependencies)
    renderings.change(dependencies)
    for (const dependency of dependencies) entries.supersede(dependency, options.keepAsFallback)
  }

  const restore: PageCache['restore'] = async ({ key, headers, dependsOn, madeAtMs }, body) => {
    const page = new CachedPage({ status: 200, headers, body })
    await page.compressed()
    const entry: PageCacheEntry = {
      page,
      dependsOn,
      bytes: page.bytesMax + 2 * key.length,
      sinceMs: clock.monotonicMs(),
      madeAtMs,
      isRestored: true,
      isFreshOnly: false,
      isComplete: true,
      cachedAtMs: -Infinity,
      edition,
      expiresAtMs: Infinity,
    }
    entries.put(key, entry, false)
  }

  function toStaleHit({ page, isRestored, madeAtMs }: PageCacheEntry): PageHit {
    return { page, isStale: true, ...(isRestored ? { restoredFromMs: madeAtMs } : {}) }
  }

  function getFallback(key: string): PageHit | undefined {
    const entry = entries.peekFallback(key)
    return entry && countHit(toStaleHit(entry))
  }

  async function render(
    key: string,
    renderPage: RenderPage,
    begin: () => IsUnchanged,
  ): Promise<Rendered> {
    try {
      return await enqueueShared(async () => {
        const isUnchanged = begin()
        const startEdition = edition
        const result = await renderPage()
        const { isMissing = false, isUnbounded = false } = result
        const page = new CachedPage(result, isMissing || isUnbounded)
        const isCacheable = result.isCacheable !== false && !isUnbounded
        if (isCacheable) await page.compressed()
        const isCurrent = isUnchanged(result.dependsOn)
        if (isCurrent && isCacheable) store(key, page, result, startEdition)
        else delete entries.peek(key)?.failedAtMs
        return { found: { page, isStale: false }, isCurrent }
      })
    } catch (error) {
      const entry = entries.peekFallback(key)
      if (!entry || !isStoreOutage(error)) throw error
      entry.failedAtMs = clock.monotonicMs()
      return { found: toStaleHit(entry), isCurrent: true }
    }
  }

  const renderings = createRenderings(render, changes, (key) => entries.peek(key)?.dependsOn)

  /** Re-renders the page in the background. */
  function refresh(key: string, renderPage: RenderPage): Promise<PageHit | undefined> {
    return renderings.get(key, renderPage).catch((error: unknown) => {
      if (isStoreOutage(error)) return undefined
      // This is not an outage, so the next request must see the error instead of a stale page.
      entries.delete(key)
      log.write('error', 'failed to re-render a page', { key, error: String(error) })
      return undefined
    })
  }

  /** Returns the cached page and whether it is due for a render. */
  function lookUp(key: string): { readonly found: PageHit; readonly due: Due } | undefined {
    const now = clock.monotonicMs()
    // This call also keeps the change watcher polling, so it runs for every lookup.
    const lifetimes = isFeedCurrent() ? lifetimesWithFeed : lifetimesWithoutFeed
    const entry = entries.get(key, now)
    if (!entry || (entry.isFreshOnly && lifetimes === lifetimesWithoutFeed)) return undefined
    const { page, failedAtMs, briefMs } = entry
    if (failedAtMs !== undefined) {
      // The store failed recently. Serve the stale page instead of waiting for another timeout.
      return { found: toStaleHit(entry), due: now - failedAtMs >= pageRetryMs && 'afterwards' }
    }
    const ageMs = now - entry.cachedAtMs
    const [freshMs, staleMs] = briefMs === undefined ? lifetimes : [briefMs, briefMs]
    const isCurrent = !entry.isSuperseded && clock.nowMs() < entry.expiresAtMs
    if (!isCurrent || ageMs >= staleMs) return undefined
    const found = { page, isStale: false }
    if (lifetimes === lifetimesWithoutFeed) return { found, due: ageMs >= freshMs && 'afterwards' }
    const isOutdated = page.isDocument && entry.edition < edition
    const aheadMs = nextRefreshMs - now
    if (isOutdated && aheadMs < refreshBurst * refreshEveryMs) return { found, due: 'first' }
    return { found, due: ageMs >= freshMs && aheadMs <= 0 && 'afterwards' }
  }

  /** Counts a lookup that waited for a render. @param found - undefined if the render failed. */
  function countRender(found: PageHit | undefined): void {
    if (found?.isStale === true) stale += 1
    else misses += 1
  }

  function countHit(found: PageHit): PageHit {
    if (found.isStale) stale += 1
    else hits += 1
    return found
  }

  return {
    peek(key) {
      const lookup = lookUp(key)
      const canServe = lookup !== undefined && (lookup.due === false || renderings.has(key))
      return canServe ? countHit(lookup.found) : undefined
    },
    getFallback,
    // defence: private-page-queue
    renderPrivate: (renderPage) => enqueuePrivate(renderPage),
    async get(key, renderPage) {
      const lookup = lookUp(key)
      if (lookup) {
        if (lookup.due === false || renderings.has(key)) return countHit(lookup.found)
        const now = clock.monotonicMs()
        // Refreshes are not rate-limited without the feed. Cap the backlog so that it does not delay later ones.
        const latestMs = now + refreshBurst * refreshEveryMs
        nextRefreshMs = Math.min(Math.max(nextRefreshMs, now), latestMs) + refreshEveryMs
        if (lookup.due === 'afterwards') {
          const refreshed = refresh(key, renderPage)
          if (lookup.found.isStale) {
            const retry = await waitAtMost(clock, retryWaitMs, refreshed, () => undefined)
            if (retry.kind === 'done' && retry.value !== undefined) {
              countRender(retry.value)
              return retry.value
            }
          }
          return countHit(lookup.found)
        }
      }
      const rendered = renderings.get(key, renderPage)
      rendered.then(countRender, () => countRender(undefined))
      return rendered
    },
    revalidate: (key, renderPage) => renderings.get(key, renderPage),
    entries: () => entries.fallbacks(),
    evict(key, entry) {
      if (entry === undefined || entries.peek(key) === entry) entries.delete(key)
    },
    drop,
    outdate() {
      edition += 1
    },
    clear: () => drop(['settings', ...entries.dependencies()]),
    counts: () => ({ hits, misses, stale }),
    isCachedOrRendering: (key) => entries.peek(key) !== undefined || renderings.has(key),
    hasValid(key) {
      const entry = entries.peek(key)
      return entry?.page.status === 200 && entry.isSuperseded !== true
    },
    getSnapshot(key) {
      const entry = entries.peekFallback(key)
      const packed = entry?.page.packed()
      if (entry?.isComplete !== true || entry.isSuperseded || packed === undefined) return undefined
      if (entry.page.status !== 200 || 'set-cookie' in packed.headers) return undefined
      return { key, ...packed, dependsOn: entry.dependsOn, madeAtMs: entry.madeAtMs }
    },
    protectedKeys: () => entries.protectedKeys(),
    restore,
  }
}

// Single-flight rendering: concurrent requests for a page share one render.

/** Must not put visitor-specific data into the page. */
type RenderPage = () => Promise<Page>

/** A page, and whether it is a stale fallback served during a store outage. */
export interface PageHit {
  readonly page: CachedPage
  readonly isStale: boolean
  /** For a page restored from disk, the epoch ms at which it was rendered. */
  readonly restoredFromMs?: number
}

interface Rendered {
  readonly found: PageHit
  /** False if a dependency changed during the render. */
  readonly isCurrent: boolean
}

/** Whether none of these dependencies has changed since the render began. */
type IsUnchanged = (dependencies: readonly string[]) => boolean

/** @param begin - called when the render leaves the queue. */
type Render = (key: string, renderPage: RenderPage, begin: () => IsUnchanged) => Promise<Rendered>

interface Rendering {
  /** `at` is the number of the last change before the render began. It is absent while the render is queued. */
  readonly begun: { at?: number }
  /** The dependencies of the previously cached page, if there is one. */
  readonly dependsOn: readonly string[] | undefined
  readonly result: Promise<Rendered>
}

interface Renderings {
  has(key: string): boolean
  get(key: string, renderPage: RenderPage): Promise<PageHit>
  /** Prevents later requests from joining the renders that this change may affect. */
  change(dependencies: readonly string[]): void
}

/** @param getDependencies - returns the dependencies of the cached page, if there is one. */
function createRenderings(
  render: Render,
  changes: ReturnType<typeof createChangeLog>,
  getDependencies: (key: string) => readonly string[] | undefined,
): Renderings {
  const inFlight = new Map<string, Rendering>()

  function begin(key: string, renderPage: RenderPage): Rendering {
    const begun: Rendering['begun'] = {}
    const rendered = render(key, renderPage, () => {
      const at = (begun.at = changes.now())
      return (dependencies) => changes.lastOf(dependencies).number <= at
    })
    const result = rendered.finally(() => {
      if (inFlight.get(key) === rendering) inFlight.delete(key)
    })
    const rendering: Rendering = { begun, dependsOn: getDependencies(key), result }
    inFlight.set(key, rendering)
    return rendering
  }

  async function get(key: string, renderPage: RenderPage): Promise<PageHit> {
    const requestedAt = changes.now()
    const rendering = inFlight.get(key)
    if (rendering === undefined) return (await begin(key, renderPage).result).found
    const { found, isCurrent } = await rendering.result
    // Render again if the result predates a change that this reader may have seen.
    if (isCurrent || (rendering.begun.at ?? requestedAt) >= requestedAt) return found
    return get(key, renderPage)
  }

  return {
    has: (key) => inFlight.has(key),
    get,
    change(dependencies) {
      for (const [key, { dependsOn }] of inFlight) {
        // The dependencies of a first render are not yet known.
        const mayChange =
          dependsOn?.some((dependency) => dependencies.includes(dependency)) !== false
        if (mayChange) inFlight.delete(key)
      }
    },
  }
}

const changeLogSizeMax = 50_000

/** Records each dependency's last change. When the log overflows, every dependency counts as just changed. */
function createChangeLog(clock: Clock) {
  let latest = { number: 0, atMs: -Infinity }
  let floor = latest
  const last = new Map<string, typeof latest>()
  return {
    now: () => latest.number,
    record(dependencies: readonly string[]): void {
      latest = { number: latest.number + 1, atMs: clock.monotonicMs() }
      if (last.size > changeLogSizeMax) {
        last.clear()
        floor = latest
      }
      for (const dependency of dependencies) last.set(dependency, latest)
    },
    lastOf: (dependencies: readonly string[]): typeof latest =>
      dependencies
        .map((dependency) => last.get(dependency) ?? floor)
        .reduce((a, b) => (b.number > a.number ? b : a), floor),
  }
}
