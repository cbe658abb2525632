/**
 * Chooses the admission queue of a read.
 *
 *     read ─▶ has a token, and the main queue is busy? ─ no ─▶ main queue
 *                 └ yes ─▶ token is valid? ─ no ────────────▶ main queue
 *                              └ yes ─▶ token queue
 *
 * The queues share no slots, so a backlog of reads with a token never sheds a reader, nor the reverse.
 */

import type { Clock } from '../../../common/ports.ts'
import { AdmissionQueue, mainLimits, type AdmissionLimits } from './admission-queue.ts'

/** The deadline is below the 60 s after which proxies and this server close an idle connection. */
export const tokenLimits: AdmissionLimits = {
  slots: 16,
  reservedSlots: 16,
  deadlineMs: 50_000,
  waitingMax: 4_096,
}

export interface UnverifiedToken {
  /** Identifies the site and the token. */
  readonly key: string
  readonly verify: () => Promise<boolean>
}

export class ReadAdmission {
  readonly #main: AdmissionQueue
  readonly #withToken: AdmissionQueue
  /** Bounds the store reads that unknown tokens cause. In the main queue, a verification would be shed with the rest. */
  readonly #verifications: AdmissionQueue
  /** Single-flight, so that a burst needs one verification. */
  readonly #verifying = new Map<string, Promise<boolean>>()

  constructor(clock: Clock) {
    this.#main = new AdmissionQueue(clock, mainLimits)
    this.#withToken = new AdmissionQueue(clock, tokenLimits)
    this.#verifications = new AdmissionQueue(clock, { ...mainLimits, slots: 4, reservedSlots: 4 })
  }

  get waitingCount(): number {
    return this.#main.waitingCount + this.#withToken.waitingCount
  }

  /**
   * Runs `work` once it has a slot.
   * @returns false if the request was shed instead.
   */
  async run(client: string, work: () => Promise<void>, token?: UnverifiedToken): Promise<boolean> {
    const isVerified =
      token !== undefined && this.#main.isBusy && (await this.#verify(client, token))
    return (isVerified ? this.#withToken : this.#main).run(client, work)
  }

  #verify(client: string, { key, verify }: UnverifiedToken): Promise<boolean> {
    const pending = this.#verifying.get(key)
    if (pending !== undefined) return pending
    let isValid = false
    const result = this.#verifications
      .run(client, async () => {
        // The route authenticates the request again, and reports any error.
        isValid = await verify().catch(() => false)
      })
      .then(() => isValid)
      .finally(() => this.#verifying.delete(key))
    this.#verifying.set(key, result)
    return result
  }
}
