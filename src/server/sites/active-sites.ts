/**
 * The sites that are open now, besides the first one.
 *
 *     a request ─▶ open? ─ yes ─▶ its pages
 *                    └ no ─▶ wait for a place ─▶ open it ─▶ its pages
 *     idle for `siteIdleMs`, or its place is needed ─▶ closed: no timer, cache or thread is left
 *
 * Invariant: each site is open at most once, and at most `sitesAwakeMax` sites are, so that their caches are bounded
 * together. A site with a request under way, or an import, stays open.
 */

import { sleep } from '../../kernel/async.ts'
import { OperationError, logStoreError } from '../../kernel/errors.ts'
import type { Clock, Log } from '../../kernel/ports.ts'
import type { OtherSite } from '../../store/blog/blog.ts'
import type { Fetching } from '../http-server.ts'

/** Sites that are open at the same time, besides the first. */
export const sitesAwakeMax = 32
/** A site that nobody asked for this long is closed. Longer than `keeperFirstMs`, so that its listings are verified, too. */
export const siteIdleMs = 900_000
/** If no more sites can be opened, a request for another one waits this long. */
export const siteRoomMs = 2_000

export interface OpenSite extends Fetching {
  /** Something runs that must not be cut off. */
  isBusy(): boolean
  close(): Promise<void>
}

interface Awake {
  readonly site: OtherSite
  opened?: OpenSite
  readonly opening: Promise<OpenSite>
  /** Requests that are under way. */
  requests: number
  /** When it was last asked for, monotonic ms. */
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

  /** @throws OperationError BLOG_OVERLOADED where every place is taken by a site that answers somebody. */
  fetch(site: OtherSite, request: Request, bindings: object): Response | Promise<Response> {
    const awake = this.#awakeAs(site)
    awake.usedMs = this.#options.clock.monotonicMs()
    const answer =
      awake.opened?.fetch(request, bindings) ??
      awake.opening.then((opened) => opened.fetch(request, bindings))
    return answer instanceof Promise ? this.#counted(awake, answer) : answer
  }

  /** Closes those that nobody has asked for lately, and those that are listed no more. */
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
    // Its links and cookies belong to its address.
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

  /** Closes the sites that were used least recently, until there is a place for the one that is being opened. */
  async #makeRoom(): Promise<void> {
    const { clock } = this.#options
    const patientUntilMs = clock.monotonicMs() + siteRoomMs
    while (this.#awake.size > sitesAwakeMax) {
      const [oldest] = [...this.#awake.values()]
        .filter(isIdle)
        .sort((one, other) => one.usedMs - other.usedMs)
      if (oldest !== undefined) await this.#sleep(oldest)
      else if (clock.monotonicMs() >= patientUntilMs) {
        throw new OperationError('BLOG_OVERLOADED', 'too many sites are asked for at the same time')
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
      const event = 'a site was closed before all was written'
      logStoreError(this.#options.log, 'warn', event, error, { site: site.name })
    }
  }
}

function isIdle({ opened, requests }: Awake): boolean {
  return opened !== undefined && requests === 0 && !opened.isBusy()
}
