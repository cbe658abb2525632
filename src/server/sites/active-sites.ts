/**
 * An LRU pool of the additional sites that are currently open.
 *
 * A request opens its site on demand. A site is closed after `siteIdleMs` or on eviction, which releases its timers,
 * caches and threads.
 *
 * Invariant: each site is open at most once, and at most `activeSitesMax` are open, which bounds total cache size. A
 * site with a request or import in progress stays open.
 */

import { sleep } from '../../kernel/async.ts'
import { OperationError, logStoreError } from '../../kernel/errors.ts'
import type { Clock, Log } from '../../kernel/ports.ts'
import type { OtherSite } from '../../store/blog/blog.ts'
import type { Fetching } from '../http-server.ts'

/** The maximum number of open sites, excluding the primary site. */
export const sitesAwakeMax = 32
/** The idle timeout. It exceeds the delay before the first listing verification, so that verification can run. */
export const siteIdleMs = 900_000
/** How long a request waits for a free slot when the pool is full. */
export const siteRoomMs = 2_000

export interface OpenSite extends Fetching {
  /** Whether work is in progress that must not be interrupted. */
  isBusy(): boolean
  close(): Promise<void>
}

interface Awake {
  readonly site: OtherSite
  opened?: OpenSite
  readonly opening: Promise<OpenSite>
  /** The number of requests in flight. */
  requests: number
  /** The monotonic time of the last request. */
  usedMs: number
}

export interface AwakeSitesOptions {
  readonly open: (site: OtherSite) => Promise<OpenSite>
  readonly clock: Clock
  readonly log: Log
}

export class AwakeSites {
  readonly #options: AwakeSitesOptions
  readonly #awake = new Map<string, Awake>()
  readonly #closing = new Map<string, Promise<void>>()

  constructor(options: AwakeSitesOptions) {
    this.#options = options
  }

  get count(): number {
    return this.#awake.size
  }

  has(name: string): boolean {
    return this.#awake.has(name)
  }

  /** @throws OperationError BLOG_OVERLOADED if the pool is full of busy sites. */
  fetch(site: OtherSite, request: Request, bindings: object): Response | Promise<Response> {
    const awake = this.#awakeAs(site)
    awake.usedMs = this.#options.clock.monotonicMs()
    const answer =
      awake.opened?.fetch(request, bindings) ??
      awake.opening.then((opened) => opened.fetch(request, bindings))
    return answer instanceof Promise ? this.#counted(awake, answer) : answer
  }

  /** Closes idle and removed sites. */
  async rest(listed: readonly OtherSite[]): Promise<void> {
    const urls = new Map(listed.map(({ name, url }) => [name, url]))
    const sinceMs = this.#options.clock.monotonicMs() - siteIdleMs
    const due = [...this.#awake.values()].filter(
      (awake) => isIdle(awake) && (awake.usedMs < sinceMs || !urls.has(awake.site.name)),
    )
    await Promise.all(due.map((awake) => this.#sleep(awake)))
  }

  async close(): Promise<void> {
    await Promise.all([...this.#awake.values()].map((awake) => this.#sleep(awake)))
    await Promise.all(this.#closing.values())
  }

  #counted(awake: Awake, answer: Promise<Response>): Promise<Response> {
    awake.requests += 1
    return answer.finally(() => {
      awake.requests -= 1
      awake.usedMs = this.#options.clock.monotonicMs()
    })
  }

  /** The open site, or one that is being opened. */
  #awakeAs(site: OtherSite): Awake {
    const { name, url } = site
    const before = this.#awake.get(name)
    if (before?.site.url === url) return before
    // Reopen the site if its URL changed, because links and cookies depend on it.
    if (before !== undefined) void this.#sleep(before)
    const opening = this.#open(site)
    const awake: Awake = { site, opening, requests: 0, usedMs: 0 }
    this.#awake.set(name, awake)
    opening.then(
      (opened) => {
        awake.opened = opened
      },
      () => {
        if (this.#awake.get(name) === awake) this.#awake.delete(name)
      },
    )
    return awake
  }

  async #open(site: OtherSite): Promise<OpenSite> {
    await this.#closing.get(site.name)
    await this.#makeRoom()
    return this.#options.open(site)
  }

  /** Evicts least recently used sites until a slot is free. */
  async #makeRoom(): Promise<void> {
    const { clock } = this.#options
    const patientUntilMs = clock.monotonicMs() + siteRoomMs
    while (this.#awake.size > sitesAwakeMax) {
      const [oldest] = [...this.#awake.values()]
        .filter(isIdle)
        .sort((one, other) => one.usedMs - other.usedMs)
      if (oldest !== undefined) await this.#sleep(oldest)
      else if (clock.monotonicMs() >= patientUntilMs) {
        throw new OperationError('BLOG_OVERLOADED', 'too many sites are active')
      } else await sleep(clock, 20)
    }
  }

  #sleep(awake: Awake): Promise<void> {
    const { name } = awake.site
    if (this.#awake.get(name) === awake) this.#awake.delete(name)
    const before = this.#closing.get(name)
    const closing = this.#close(awake, before).finally(() => {
      if (this.#closing.get(name) === closing) this.#closing.delete(name)
    })
    this.#closing.set(name, closing)
    return closing
  }

  async #close({ opening, site }: Awake, before: Promise<void> | undefined): Promise<void> {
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

function isIdle({ opened, requests }: Awake): boolean {
  return opened !== undefined && requests === 0 && !opened.isBusy()
}
