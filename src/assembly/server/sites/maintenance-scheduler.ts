/**
 * Runs maintenance on each inactive site once an hour, one site at a time.
 *
 * Maintenance updates crossposts, sends Akismet reports, deletes expired commenter data and completes interrupted writes.
 */

import { logStoreError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import type { Clock, Log } from '../../../common/ports.ts'
import type { OtherSite } from '../../../store/blog/blog.ts'

/** The delay between startup and the first run. */
const siteRoundFirstMs = 60_000

export interface SiteMaintenanceOptions {
  /** @param stop - aborted when the server stops. */
  readonly maintain: (site: OtherSite, stop: AbortSignal) => Promise<void>
  readonly clock: Clock
  readonly log: Log
}

export class SiteMaintenanceScheduler {
  readonly #options: SiteMaintenanceOptions
  /** The last site maintained. Sites are processed in name order. */
  #last = ''
  #nextMs: number
  #running: Promise<void> | undefined
  readonly #stopping = new AbortController()

  constructor(options: SiteMaintenanceOptions) {
    this.#options = options
    this.#nextMs = options.clock.monotonicMs() + siteRoundFirstMs
  }

  /**
   * Starts the runs that are due.
   * @param inactive - sorted by name.
   * @param count - the total number of sites.
   */
  step(inactive: readonly OtherSite[], count: number): void {
    const lateMs = this.#options.clock.monotonicMs() - this.#nextMs
    if (this.#running !== undefined || lateMs < 0 || inactive.length === 0) return
    const everyMs = limits.siteRoundMs / count
    const due = 1 + Math.floor(lateMs / everyMs)
    this.#nextMs += due * everyMs
    const next = Math.max(
      0,
      inactive.findIndex(({ name }) => name > this.#last),
    )
    const inOrder = [...inactive.slice(next), ...inactive.slice(0, next)]
    this.#running = this.#maintainAll(inOrder.slice(0, due)).finally(() => {
      this.#running = undefined
    })
  }

  /** Cancels further runs and waits for the current one. */
  async stop(): Promise<void> {
    this.#stopping.abort()
    await this.#running
  }

  async #maintainAll(sites: readonly OtherSite[]): Promise<void> {
    const { maintain, log } = this.#options
    for (const site of sites) {
      if (this.#stopping.signal.aborted) return
      this.#last = site.name
      await maintain(site, this.#stopping.signal).catch((error: unknown) => {
        const event = 'maintenance of an inactive site failed and will be retried in the next round'
        logStoreError(log, 'warn', event, error, { site: site.name })
      })
    }
  }
}
