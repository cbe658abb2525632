/**
 * Rendered pages, kept as bytes.
 *
 *     request ─▶ fresh? ───────────────▶ bytes
 *              ─▶ stale? ──────────────▶ bytes, and one rendering in the background
 *              ─▶ else render ─▶ keep ─▶ bytes
 *                      └ store away ───▶ the older bytes with a notice, or the error
 *
 * A write drops at once the pages that depend on it. So a page is fresh for a minute, and never beyond the next scheduled
 * publication; while what other servers write cannot be heard, it is fresh for seconds. Memory is bounded by bytes, and
 * pages that people come back to stay longest (`page-shelf.ts`). "Not found" has memory of its own, so that a scan of
 * wrong addresses evicts no page. What outlives the server is in `page-copies.ts`.
 *
 * Invariant: a page whose rendering began before a write to something it depends on is never kept,
 * and no request that came after the write is answered with it.
 * Not here: what a page is made of (`pages/`), who may not see cached pages (`app.tsx`).
 *
 * Source: RFC 5861 (stale-while-revalidate, stale-if-error).
 */

import { limitConcurrency, waitAtMost } from '../../kernel/async.ts'
import { limits } from '../../kernel/limits.ts'
import type { Clock, Log } from '../../kernel/ports.ts'
import { isStoreAway } from '../request/problem.ts'
import { CachedPage, type Page } from './cached-page.ts'
import { KeptPages, type KeptEntry } from './page-shelf.ts'

/** Pages that are rendered at the same time. */
export const rendersAtOnce = 32
/** Pages that differ for each visitor and are rendered at the same time. */
export const ownRendersAtOnce = 8
/** Requests that may wait for rendering; further ones get an older copy, or a 503. */
export const rendersWaitingMax = 1_024
/** An older page is rendered again before it is shown, a newer one afterwards. */
export const pageStaleMs = 60_000
/** A page that was rendered within `pageUnrestMs` of a write is rendered again after this. */
export const pageUnrestFreshMs = 250
/** Pause after an error in the background. */
export const pageRetryMs = 1_000

/** The reader who triggers a retry waits this long for it, so that the outage banner ends with the outage. */
const retryWaitMs = 250

export interface CacheCounts {
  readonly hits: number
  readonly misses: number
  readonly stale: number
}

/** A page as it outlives the server that made it. */
export interface PageCopy {
  /** In the page cache. */
  readonly key: string
  readonly headers: Readonly<Record<string, string>>
  readonly dependsOn: readonly string[]
  /** Wall ms. */
  readonly madeAtMs: number
  /** Entity tag of its text, without quotes. */
  readonly tag: string
  readonly gzip: Buffer
}

export interface PageCache {
  /** What can be shown at once; undefined also where the page is due to be made again, which `get` does. */
  peek(key: string): PageHit | undefined
  /** Starts a rendering in the background where it is due. @throws what `make` throws, where no older copy can stand in. */
  get(key: string, make: MakePage): Promise<PageHit>
  /** As `get`, but always renders, and does not count as a use of the page. */
  revalidate(key: string, make: MakePage): Promise<PageHit>
  /** The pages that can be served in an outage, the most used first. */
  entries(): readonly (readonly [key: string, entry: KeptEntry])[]
  /** Removes the entry, unless a newer one has replaced it. */
  evict(key: string, entry: KeptEntry): void
  /** The last copy of a page, of any age: for a visitor whose own cannot be made, the store being away. */
  standIn(key: string): PageHit | undefined
  /** Makes a visitor's own page in a turn of its own kind; it is kept for nobody. @throws what `make` throws. */
  own<T>(make: () => Promise<T>): Promise<T>
  /** Pages that depend on any of these are not shown again. @param options.mayStandIn - but while the store is away. */
  drop(dependencies: readonly string[], options?: { readonly mayStandIn: boolean }): void
  /** Sidebar, menu or related posts of any page may have changed: pages are made again, as many as a busy server can afford. */
  outdate(): void
  clear(): void
  counts(): CacheCounts
  /** Whether the page is cached with status 200, and nothing that it depends on was written here since. */
  holds(key: string): boolean
  /** Whether the page is kept, of any age, or is being rendered. */
  knows(key: string): boolean
  /** The page for the file of copies; undefined where a part is missing from it, or it sets a cookie. */
  copyOf(key: string): PageCopy | undefined
  /** Keys of the pages that people come back to, the one asked for last first. */
  regulars(): Iterable<string>
  /** Takes up what an earlier server kept: shown only while the store is away. */
  restore(kept: Omit<PageCopy, 'tag' | 'gzip'>, body: string): Promise<void>
}

/** How old a page may be, and how old while it is made again: ms. */
type Ages = readonly [freshMs: number, staleMs: number]
const unheard: Ages = [limits.pageFreshMs, pageStaleMs]
/** Whatever the feed of changes has missed is seen after this time. */
const heard: Ages = [60_000, 120_000]
/** Such pages are made again one in this time: a thousand that are due together would take a third of the CPU. */
const refreshEveryMs = 50
/** So many outdated pages may be made again at once: on a quiet blog nobody sees one. */
const refreshesAtOnce = 20

/** Whether a kept page is made again: before this visitor is answered, or after. */
type Due = 'first' | 'afterwards' | false

const renderTurns = (atOnce: number) =>
  limitConcurrency(atOnce, rendersWaitingMax, 'too many pages are being made at once')

export interface PageCacheDeps {
  readonly clock: Clock
  readonly log: Log
  /** Whether `drop` is called for what other servers write, too. */
  readonly hearsOthers: () => boolean
}

/** @param share - the part of the usual memory that it may take. */
export function createPageCache(deps: PageCacheDeps, share = 1): PageCache {
  const { clock, log, hearsOthers } = deps
  const entries = new KeptPages(share)
  /** Shared pages and visitors' own have a queue each: a flood of one kind does not slow the other. */
  const inTurn = renderTurns(rendersAtOnce)
  const ownInTurn = renderTurns(ownRendersAtOnce)
  const changes = createChangeLog(clock)
  let nextRefreshMs = -Infinity
  /** Counts the calls of `outdate`. */
  let edition = 0
  let hits = 0
  let misses = 0
  let stale = 0

  function keep(key: string, page: CachedPage, made: Page, madeIn: number): void {
    const now = clock.monotonicMs()
    const wasJustChanged = now - changes.lastOf(made.dependsOn).atMs < limits.listingLagMs
    const usual = made.isMissing
      ? limits.missingPageFreshMs
      : Math.min(made.freshMs ?? limits.pageFreshMs, limits.pageFreshMs)
    const freshMs = wasJustChanged ? Math.min(usual, pageUnrestFreshMs) : usual
    const before = entries.peek(key)
    const isBrief = made.isMissing === true || made.freshMs !== undefined || wasJustChanged
    const entry: KeptEntry = {
      page,
      dependsOn: made.dependsOn,
      // defence: bytes-of-pages
      bytes: page.bytesMax + 2 * key.length,
      sinceMs: before?.sinceMs ?? now,
      madeAtMs: clock.nowMs(),
      isWhole: !isBrief,
      keptAtMs: now,
      edition: madeIn,
      ...(isBrief ? { briefMs: freshMs } : {}),
      expiresAtMs: made.expiresAtMs ?? Infinity,
    }
    // defence: unknown-addresses
    const isApart = made.isMissing === true
    entries.put(key, entry, isApart)
  }

  function drop(dependencies: readonly string[], options = { mayStandIn: false }): void {
    changes.record(dependencies)
    renderings.change(dependencies)
    for (const dependency of dependencies) entries.supersede(dependency, options.mayStandIn)
  }

  const restore: PageCache['restore'] = async ({ key, headers, dependsOn, madeAtMs }, body) => {
    const page = new CachedPage({ status: 200, headers, body })
    await page.compressed()
    const entry: KeptEntry = {
      page,
      dependsOn,
      bytes: page.bytesMax + 2 * key.length,
      sinceMs: clock.monotonicMs(),
      madeAtMs,
      isRestored: true,
      isWhole: true,
      keptAtMs: -Infinity,
      edition,
      expiresAtMs: Infinity,
    }
    entries.put(key, entry, false)
  }

  function older({ page, isRestored, madeAtMs }: KeptEntry): PageHit {
    return { page, isStale: true, ...(isRestored ? { restoredFromMs: madeAtMs } : {}) }
  }

  function standIn(key: string): PageHit | undefined {
    const entry = entries.peek(key)
    if (!entry) return undefined
    stale += 1
    return older(entry)
  }

  async function render(key: string, make: MakePage, begin: () => IsUnchanged): Promise<Rendered> {
    try {
      return await inTurn(async () => {
        const isUnchanged = begin()
        const madeIn = edition
        const made = await make()
        const { isMissing = false, isUnbounded = false } = made
        const page = new CachedPage(made, isMissing || isUnbounded)
        const isKept = made.isKept !== false && !isUnbounded
        if (isKept) await page.compressed()
        const isCurrent = isUnchanged(made.dependsOn)
        if (isCurrent && isKept) keep(key, page, made, madeIn)
        else delete entries.peek(key)?.failedAtMs
        return { found: { page, isStale: false }, isCurrent }
      })
    } catch (error) {
      const entry = entries.peek(key)
      const found = isStoreAway(error) ? standIn(key) : undefined
      if (!entry || !found) throw error
      entry.failedAtMs = clock.monotonicMs()
      return { found, isCurrent: true }
    }
  }

  const renderings = createRenderings(render, changes, (key) => entries.peek(key)?.dependsOn)

  /** In the background, while this visitor gets the older page. */
  function refresh(key: string, make: MakePage): Promise<PageHit | undefined> {
    return renderings.get(key, make).catch((error: unknown) => {
      if (isStoreAway(error)) return undefined
      // The fault is in the page: the next request must see the error, not an older copy.
      entries.delete(key)
      log.write('error', 'a page could not be rendered again', { key, error: String(error) })
      return undefined
    })
  }

  /** What is kept, and whether it is time to make it again. */
  function lookUp(key: string): { readonly found: PageHit; readonly due: Due } | undefined {
    const now = clock.monotonicMs()
    // Whoever reads a page keeps the feed of changes going, whatever page it is.
    const ages = hearsOthers() ? heard : unheard
    const entry = entries.get(key, now)
    if (!entry) return undefined
    const { page, failedAtMs, briefMs } = entry
    if (failedAtMs !== undefined) {
      // The store was away a moment ago: readers do not wait for another time-out.
      return { found: older(entry), due: now - failedAtMs >= pageRetryMs && 'afterwards' }
    }
    const ageMs = now - entry.keptAtMs
    const [freshMs, staleMs] = briefMs === undefined ? ages : [briefMs, briefMs]
    const isCurrent = !entry.isSuperseded && clock.nowMs() < entry.expiresAtMs
    if (!isCurrent || ageMs >= staleMs) return undefined
    const found = { page, isStale: false }
    if (ages === unheard) return { found, due: ageMs >= freshMs && 'afterwards' }
    const isOutdated = page.isDocument && entry.edition < edition
    const aheadMs = nextRefreshMs - now
    if (isOutdated && aheadMs < refreshesAtOnce * refreshEveryMs) return { found, due: 'first' }
    return { found, due: ageMs >= freshMs && aheadMs <= 0 && 'afterwards' }
  }

  function counted(found: PageHit): PageHit {
    if (found.isStale) stale += 1
    else hits += 1
    return found
  }

  return {
    peek(key) {
      const seen = lookUp(key)
      const isEnough = seen !== undefined && (seen.due === false || renderings.has(key))
      return isEnough ? counted(seen.found) : undefined
    },
    standIn,
    // defence: own-pages-at-once
    own: (make) => ownInTurn(make),
    async get(key, make) {
      const seen = lookUp(key)
      if (seen) {
        if (seen.due === false || renderings.has(key)) return counted(seen.found)
        const now = clock.monotonicMs()
        // Without the feed, pages are made again at any pace: that must leave no debt for the time after.
        const latestMs = now + refreshesAtOnce * refreshEveryMs
        nextRefreshMs = Math.min(Math.max(nextRefreshMs, now), latestMs) + refreshEveryMs
        if (seen.due === 'afterwards') {
          const refreshed = refresh(key, make)
          if (seen.found.isStale) {
            const retry = await waitAtMost(clock, retryWaitMs, refreshed, () => undefined)
            if (retry.kind === 'done' && retry.value !== undefined) return retry.value
          }
          return counted(seen.found)
        }
      }
      misses += 1
      return renderings.get(key, make)
    },
    revalidate: (key, make) => renderings.get(key, make),
    entries: () => entries.entries(),
    evict(key, entry) {
      if (entries.peek(key) === entry) entries.delete(key)
    },
    drop,
    outdate() {
      edition += 1
    },
    clear: () => drop(['settings', ...entries.dependencies()]),
    counts: () => ({ hits, misses, stale }),
    knows: (key) => entries.peek(key) !== undefined || renderings.has(key),
    holds(key) {
      const entry = entries.peek(key)
      return entry?.page.status === 200 && entry.isSuperseded !== true
    },
    copyOf(key) {
      const entry = entries.peek(key)
      const packed = entry?.page.packed()
      if (entry?.isWhole !== true || entry.isSuperseded || packed === undefined) return undefined
      if (entry.page.status !== 200 || 'set-cookie' in packed.headers) return undefined
      return { key, ...packed, dependsOn: entry.dependsOn, madeAtMs: entry.madeAtMs }
    },
    regulars: () => entries.regulars(),
    restore,
  }
}

// One rendering of a page at a time, however many ask for it.

/** Must put nothing of the visitor into the page. */
type MakePage = () => Promise<Page>

/** A page, and whether it is an older copy shown because the store is away. */
export interface PageHit {
  readonly page: CachedPage
  readonly isStale: boolean
  /** When an earlier server made this copy, wall ms; absent: this server made it. */
  readonly restoredFromMs?: number
}

interface Rendered {
  readonly found: PageHit
  /** False: what it shows was changed while it was made. */
  readonly isCurrent: boolean
}

/** Whether none of these was changed since the rendering began. */
type IsUnchanged = (dependencies: readonly string[]) => boolean

/** @param begin - is called when its turn has come. */
type Render = (key: string, make: MakePage, begin: () => IsUnchanged) => Promise<Rendered>

interface Rendering {
  /** `at`: number of the last change before it began; absent: it waits for its turn, and will see all changes. */
  readonly begun: { at?: number }
  /** What the page that it replaces depends on; undefined: there was none. */
  readonly dependsOn: readonly string[] | undefined
  readonly made: Promise<Rendered>
}

interface Renderings {
  has(key: string): boolean
  get(key: string, make: MakePage): Promise<PageHit>
  /** Whoever asks from now on gets a newer page. */
  change(dependencies: readonly string[]): void
}

/** @param dependenciesOf - the page that is shown until now; undefined where there is none. */
function createRenderings(
  render: Render,
  changes: ReturnType<typeof createChangeLog>,
  dependenciesOf: (key: string) => readonly string[] | undefined,
): Renderings {
  const underway = new Map<string, Rendering>()

  function begin(key: string, make: MakePage): Rendering {
    const begun: Rendering['begun'] = {}
    const rendered = render(key, make, () => {
      const at = (begun.at = changes.now())
      return (dependencies) => changes.lastOf(dependencies).number <= at
    })
    const made = rendered.finally(() => {
      if (underway.get(key) === rendering) underway.delete(key)
    })
    const rendering: Rendering = { begun, dependsOn: dependenciesOf(key), made }
    underway.set(key, rendering)
    return rendering
  }

  async function get(key: string, make: MakePage): Promise<PageHit> {
    const askedAt = changes.now()
    const rendering = underway.get(key)
    if (rendering === undefined) return (await begin(key, make).made).found
    const { found, isCurrent } = await rendering.made
    // The page was made before a change that this reader may have seen: make it again.
    if (isCurrent || (rendering.begun.at ?? askedAt) >= askedAt) return found
    return get(key, make)
  }

  return {
    has: (key) => underway.has(key),
    get,
    change(dependencies) {
      for (const [key, { dependsOn }] of underway) {
        // What a first rendering depends on is not known yet.
        const mayChange = dependsOn?.some((each) => dependencies.includes(each)) !== false
        if (mayChange) underway.delete(key)
      }
    },
  }
}

const changesRemembered = 50_000

/** Numbers the changes of this server, and notes their time. When it is full, everything counts as changed just now. */
function createChangeLog(clock: Clock) {
  let latest = { number: 0, atMs: -Infinity }
  let floor = latest
  const last = new Map<string, typeof latest>()
  return {
    now: () => latest.number,
    record(dependencies: readonly string[]): void {
      latest = { number: latest.number + 1, atMs: clock.monotonicMs() }
      if (last.size > changesRemembered) {
        last.clear()
        floor = latest
      }
      for (const dependency of dependencies) last.set(dependency, latest)
    },
    lastOf: (dependencies: readonly string[]): typeof latest =>
      dependencies
        .map((each) => last.get(each) ?? floor)
        .reduce((a, b) => (b.number > a.number ? b : a), floor),
  }
}
