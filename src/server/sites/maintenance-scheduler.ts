/**
 * Runs maintenance on each inactive site once an hour, one site at a time.
 *
 * Maintenance sends Akismet reports, deletes expired commenter data and completes interrupted writes.
 */

import { logStoreError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { Clock, Log } from '../../kernel/ports.ts'
import type { OtherSite } from '../../store/blog/blog.ts'

/** The delay between startup and the first run. */
const siteRoundFirstMs = 60_000

export interface RoundsOptions {
  /** @param stop - aborted when the server stops. */
  readonly visit: (site: OtherSite, stop: AbortSignal) => Promise<void>
  readonly clock: Clock
  readonly log: Log
}

export class Rounds {
  readonly #options: RoundsOptions
  /** The last site maintained. Sites are processed in name order. */
  #last = ''
  #nextMs: number
  #visiting: Promise<void> | undefined
  readonly #stopping = new AbortController()

  constructor(options: RoundsOptions) {
    this.#options = options
    this.#nextMs = options.clock.monotonicMs() + siteRoundFirstMs
  }

  /** Starts the runs that are due. @param inactive - sorted by name. @param count - the total number of sites. */
  step(sleeping: readonly OtherSite[], count: number): void {
    const lateMs = this.#options.clock.monotonicMs() - this.#nextMs
    if (this.#visiting !== undefined || lateMs < 0 || sleeping.length === 0) return
    const everyMs = limits.siteRoundMs / count
    const due = 1 + Math.floor(lateMs / everyMs)
    this.#nextMs += due * everyMs
    const next = Math.max(
      0,
      sleeping.findIndex(({ name }) => name > this.#last),
    )
    const inOrder = [...sleeping.slice(next), ...sleeping.slice(0, next)]
    this.#visiting = this.#visitAll(inOrder.slice(0, due)).finally(() => {
      this.#visiting = undefined
    })
  }

  /** Cancels further runs and waits for the current one. */
  async stop(): Promise<void> {
    this.#stopping.abort()
    await this.#visiting
  }

  async #visitAll(sites: readonly OtherSite[]): Promise<void> {
    const { visit, log } = this.#options
    for (const site of sites) {
      if (this.#stopping.signal.aborted) return
      this.#last = site.name
      await visit(site, this.#stopping.signal).catch((error: unknown) => {
        const event = 'maintenance of an inactive site failed and will be retried in the next round'
        logStoreError(log, 'warn', event, error, { site: site.name })
      })
    }
  }
}
