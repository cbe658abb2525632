/**
 * An LRU pool of the additional sites that are currently open.
 *
 * A request opens its site on demand. A site is closed after `siteIdleMs` or on eviction, which releases its timers,
 * caches and threads.
 *
 * Invariant: each site is open at most once, and at most `activeSitesMax` are open, which bounds total cache size. A
 * site with a request or import in progress stays open.
 */

import { sleep } from '../../../common/concurrency/async.ts'
import { OperationError, logStoreError } from '../../../common/errors.ts'
import type { Clock, Log } from '../../../common/ports.ts'
import type { OtherSite } from '../../../store/blog/blog.ts'
import type { FetchHandler } from '../http-server.ts'

/** The maximum number of open sites, excluding the primary site. */
export const activeSitesMax = 32
/** The idle timeout. It exceeds the delay before the first listing verification, so that verification can run. */
export const siteIdleMs = 900_000
/** How long a request waits for a free slot when the pool is full. */
export const siteSlotWaitMs = 2_000

export interface OpenSite extends FetchHandler {
  /** Whether work is in progress that must not be interrupted. */
  isBusy(): boolean
  close(): Promise<void>
}

interface ActiveSite {
  readonly site: OtherSite
  opened?: OpenSite
  readonly opening: Promise<OpenSite>
  /** The number of requests in flight. */
  requests: number
  /** The monotonic time of the last request. */
  usedMs: number
}

interface ActiveSitesOptions {
  readonly open: (site: OtherSite) => Promise<OpenSite>
  readonly clock: Clock
  readonly log: Log
}

export class ActiveSites {
  readonly #options: ActiveSitesOptions
  readonly #active = new Map<string, ActiveSite>()
  readonly #closing = new Map<string, Promise<void>>()

  constructor(options: ActiveSitesOptions) {
    this.#options = options
  }

  get count(): number {
    return this.#active.size
  }

  has(name: string): boolean {
    return this.#active.has(name)
  }

  /** @throws OperationError BLOG_OVERLOADED if the pool is full of busy sites. */
  fetch(site: OtherSite, request: Request, bindings: object): Response | Promise<Response> {
    const active = this.#getOrOpen(site)
    active.usedMs = this.#options.clock.monotonicMs()
    const response =
      active.opened?.fetch(request, bindings) ??
      active.opening.then((opened) => opened.fetch(request, bindings))
    return response instanceof Promise ? this.#trackRequest(active, response) : response
  }

  /** Closes idle and removed sites. */
  async closeIdle(listed: readonly OtherSite[]): Promise<void> {
    const urls = new Map(listed.map(({ name, url }) => [name, url]))
    const sinceMs = this.#options.clock.monotonicMs() - siteIdleMs
    const due = [...this.#active.values()].filter(
      (active) => isIdle(active) && (active.usedMs < sinceMs || !urls.has(active.site.name)),
    )
    await Promise.all(due.map((active) => this.#evict(active)))
  }

  async close(): Promise<void> {
    await Promise.all([...this.#active.values()].map((active) => this.#evict(active)))
    await Promise.all(this.#closing.values())
  }

  #trackRequest(active: ActiveSite, response: Promise<Response>): Promise<Response> {
    active.requests += 1
    return response.finally(() => {
      active.requests -= 1
      active.usedMs = this.#options.clock.monotonicMs()
    })
  }

  /** The open site, or one that is being opened. */
  #getOrOpen(site: OtherSite): ActiveSite {
    const { name, url } = site
    const before = this.#active.get(name)
    if (before?.site.url === url) return before
    // Reopen the site if its URL changed, because links and cookies depend on it.
    if (before !== undefined) void this.#evict(before)
    const opening = this.#open(site)
    const active: ActiveSite = { site, opening, requests: 0, usedMs: 0 }
    this.#active.set(name, active)
    opening.then(
      (opened) => {
        active.opened = opened
      },
      () => {
        if (this.#active.get(name) === active) this.#active.delete(name)
      },
    )
    return active
  }

  async #open(site: OtherSite): Promise<OpenSite> {
    await this.#closing.get(site.name)
    await this.#freeSlot()
    return this.#options.open(site)
  }

  /** Evicts least recently used sites until a slot is free. */
  async #freeSlot(): Promise<void> {
    const { clock } = this.#options
    const deadlineMs = clock.monotonicMs() + siteSlotWaitMs
    while (this.#active.size > activeSitesMax) {
      const [oldest] = [...this.#active.values()]
        .filter(isIdle)
        .sort((one, other) => one.usedMs - other.usedMs)
      if (oldest !== undefined) await this.#evict(oldest)
      else if (clock.monotonicMs() >= deadlineMs) {
        throw new OperationError('BLOG_OVERLOADED', 'too many sites are active')
      } else await sleep(clock, 20)
    }
  }

  #evict(active: ActiveSite): Promise<void> {
    const { name } = active.site
    if (this.#active.get(name) === active) this.#active.delete(name)
    const before = this.#closing.get(name)
    const closing = this.#close(active, before).finally(() => {
      if (this.#closing.get(name) === closing) this.#closing.delete(name)
    })
    this.#closing.set(name, closing)
    return closing
  }

  async #close({ opening, site }: ActiveSite, before: Promise<void> | undefined): Promise<void> {
    await before
    const opened = await opening.catch(() => undefined)
    try {
      await opened?.close()
    } catch (error) {
      const event = 'a site closed with unfinished writes'
      logStoreError(this.#options.log, 'warn', event, error, { site: site.name })
    }
  }
}

function isIdle({ opened, requests }: ActiveSite): boolean {
  return opened !== undefined && requests === 0 && !opened.isBusy()
}
