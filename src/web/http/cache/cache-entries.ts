/** Builds the page cache's entries from renders and disk snapshots, and chooses their lifetimes. */

import { limits } from '../../../common/limits.ts'
import type { Clock } from '../../../common/ports.ts'
import { CachedPage, getExpiryMs, type Page } from './cached-page.ts'
import type { PageHit } from './renderings.ts'
import { hasChanged, type PageCacheEntry } from './segmented-lru.ts'

/** The lifetime of a page that was rendered within `limits.listingLagMs` of a write. */
export const pageFreshAfterWriteMs = 250
/** The lifetime of an API response. It must end before the `site.changed` webhook starts a build. */
export const freshOnlyMs = 30_000

/** A page as it is persisted across restarts. */
export interface PageSnapshot {
  readonly key: string
  readonly headers: Readonly<Record<string, string>>
  readonly dependsOn: readonly string[]
  /** Epoch ms. */
  readonly madeAtMs: number
  /** Entity tag of its text, without quotes. */
  readonly tag: string
  readonly gzip: Buffer
}

export type RenderStart = Pick<PageCacheEntry, 'edition' | 'changeNumber'>

export const measure = (key: string, page: CachedPage): number => page.bytes + 2 * key.length

interface FinishedRender {
  readonly key: string
  readonly page: CachedPage
  readonly result: Page
  readonly start: RenderStart
  /** When the key was first cached. */
  readonly sinceMs: number
  /** A dependency was written so recently that listings may still lag. */
  readonly wasJustChanged: boolean
}

export function createEntry(
  clock: Clock,
  { key, page, result, start, sinceMs, wasJustChanged }: FinishedRender,
): PageCacheEntry {
  const { isFreshOnly = false, queries } = result
  const defaultFreshMs = result.isMissing
    ? limits.missingPageFreshMs
    : Math.min(result.freshMs ?? limits.pageFreshMs, limits.pageFreshMs)
  const freshMs = wasJustChanged ? Math.min(defaultFreshMs, pageFreshAfterWriteMs) : defaultFreshMs
  const isBrief = result.isMissing === true || result.freshMs !== undefined || wasJustChanged
  return {
    page,
    dependsOn: result.dependsOn,
    // defence: cache-size-limit
    bytes: measure(key, page),
    sinceMs: sinceMs,
    madeAtMs: clock.nowMs(),
    isComplete: !isBrief,
    cachedAtMs: clock.monotonicMs(),
    ...start,
    memo: result.memo,
    outdatedBy: queries === undefined ? result.outdatedBy : undefined,
    blocks: queries?.blocks,
    ...(isBrief || isFreshOnly ? { briefMs: isBrief ? freshMs : freshOnlyMs } : {}),
    isFreshOnly,
    expiresAtMs: getExpiryMs(result),
  }
}

export async function fromSnapshot(
  clock: Clock,
  { key, headers, dependsOn, madeAtMs }: Omit<PageSnapshot, 'tag' | 'gzip'>,
  body: string,
  edition: number,
): Promise<PageCacheEntry> {
  const page = new CachedPage({ status: 200, headers, body })
  await page.compressed()
  return {
    page,
    dependsOn,
    bytes: measure(key, page),
    sinceMs: clock.monotonicMs(),
    madeAtMs,
    isRestored: true,
    isFreshOnly: false,
    isComplete: true,
    cachedAtMs: -Infinity,
    edition,
    changeNumber: 0,
    expiresAtMs: Infinity,
  }
}

export function toSnapshot(
  key: string,
  entry: PageCacheEntry | undefined,
): PageSnapshot | undefined {
  const packed = entry?.page.packed()
  if (entry?.isComplete !== true || hasChanged(entry) || packed === undefined) return undefined
  if (entry.page.status !== 200 || 'set-cookie' in packed.headers) return undefined
  return { key, ...packed, dependsOn: entry.dependsOn, madeAtMs: entry.madeAtMs }
}

export function toStaleHit({ page, isRestored, madeAtMs, omitted }: PageCacheEntry): PageHit {
  return { page, isStale: true, omitted, ...(isRestored ? { restoredFromMs: madeAtMs } : {}) }
}
