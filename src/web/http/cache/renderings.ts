/** Single-flight rendering: concurrent requests for a page share one render, unless a write has come between them. */

import type { Clock } from '../../../common/ports.ts'
import type { CachedPage, Page, QueryBlock } from './cached-page.ts'

/** Must not put visitor-specific data into the page. */
export type RenderPage = () => Promise<Page>

/** A page, and whether it is a stale fallback served during a store outage. */
export interface PageHit {
  readonly page: CachedPage
  readonly isStale: boolean
  /** For a page restored from disk, the epoch ms at which it was rendered. */
  readonly restoredFromMs?: number
  /** The blocks of a stale page whose posts have changed. */
  readonly omitted?: readonly QueryBlock[] | undefined
}

export interface Rendered {
  readonly found: PageHit
  /** False if a dependency changed during the render. */
  readonly isCurrent: boolean
}

/** @param startedAt - the number of the last change before the render began. */
type Render = (key: string, renderPage: RenderPage, startedAt: number) => Promise<Rendered>

interface Rendering {
  readonly startedAt: number
  /** The dependencies of the previously cached page, if there is one. */
  readonly dependsOn: readonly string[] | undefined
  readonly result: Promise<Rendered>
}

interface Renderings {
  has(key: string): boolean
  count(): number
  get(key: string, renderPage: RenderPage): Promise<PageHit>
  /** Prevents later requests from joining the renders that this change may affect. */
  change(dependencies: readonly string[]): void
}

/** @param getDependencies - returns the dependencies of the cached page, if there is one. */
export function createRenderings(
  render: Render,
  changes: ChangeLog,
  getDependencies: (key: string) => readonly string[] | undefined,
): Renderings {
  const inFlight = new Map<string, Rendering>()

  function begin(key: string, renderPage: RenderPage): Rendering {
    const startedAt = changes.now()
    const rendered = render(key, renderPage, startedAt)
    const result = rendered.finally(() => {
      if (inFlight.get(key) === rendering) inFlight.delete(key)
    })
    const rendering: Rendering = { startedAt, dependsOn: getDependencies(key), result }
    inFlight.set(key, rendering)
    return rendering
  }

  async function get(key: string, renderPage: RenderPage): Promise<PageHit> {
    const requestedAt = changes.now()
    const rendering = inFlight.get(key)
    if (rendering === undefined) return (await begin(key, renderPage).result).found
    const { found, isCurrent } = await rendering.result
    // Render again if the result predates a change that this reader may have seen.
    if (isCurrent || rendering.startedAt >= requestedAt) return found
    return get(key, renderPage)
  }

  return {
    has: (key) => inFlight.has(key),
    count: () => inFlight.size,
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

interface Change {
  readonly number: number
  /** Monotonic. */
  readonly atMs: number
}

interface ChangeLog {
  /** The number of the latest change. */
  now(): number
  record(dependencies: readonly string[]): void
  lastOf(dependencies: readonly string[]): Change
}

/** Records each dependency's last change. When the log overflows, every dependency counts as just changed. */
export function createChangeLog(clock: Clock): ChangeLog {
  let latest = { number: 0, atMs: -Infinity }
  let floor = latest
  const last = new Map<string, Change>()
  return {
    now: () => latest.number,
    record(dependencies) {
      latest = { number: latest.number + 1, atMs: clock.monotonicMs() }
      if (last.size > changeLogSizeMax) {
        last.clear()
        floor = latest
      }
      for (const dependency of dependencies) last.set(dependency, latest)
    },
    lastOf: (dependencies) =>
      dependencies
        .map((dependency) => last.get(dependency) ?? floor)
        .reduce((a, b) => (b.number > a.number ? b : a), floor),
  }
}
