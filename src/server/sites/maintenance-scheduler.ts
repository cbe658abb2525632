/**
 * Looks after sleeping sites: one after another, each once an hour, however many there are.
 *
 * What nobody waits for happens here: decisions are reported to Akismet, personal data of commenters is deleted in time,
 * and what a server that died left undone is completed.
 */

import { logStoreError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { Clock, Log } from '../../kernel/ports.ts'
import type { OtherSite } from '../../store/blog/blog.ts'

/** From the start of the server to the first visit. */
const siteRoundFirstMs = 60_000

export interface RoundsOptions {
  /** @param stop - aborted when the server stops. */
  readonly visit: (site: OtherSite, stop: AbortSignal) => Promise<void>
  readonly clock: Clock
  readonly log: Log
}

export class Rounds {
  readonly #options: RoundsOptions
  /** The site that was visited last: the next one comes after it by name. */
  #last = ''
  #nextMs: number
  #visiting: Promise<void> | undefined
  readonly #stopping = new AbortController()

  constructor(options: RoundsOptions) {
    this.#options = options
    this.#nextMs = options.clock.monotonicMs() + siteRoundFirstMs
  }

  /** Begins the visits that are due. @param sleeping - by name. @param count - of all sites. */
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

  /** Resolves when no visit is under way; no other begins. */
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
        const event = 'a sleeping site was not looked after, and is in the next round'
        logStoreError(log, 'warn', event, error, { site: site.name })
      })
    }
  }
}
