/**
 * Acquires and renews one stored lease for as long as a job on this server wants it.
 *
 * Invariant: this server stops counting the lease as its own before another server may take it over. Validity is
 * measured on the monotonic clock, from the start of the last successful renewal.
 */

import { limitConcurrency } from '../concurrency/async.ts'
import { ignoreStoreError } from '../errors.ts'
import type { LeaseRule } from './job-table.ts'
import { limits } from '../limits.ts'
import type { Clock, Timer } from '../ports.ts'
import { recurring, type Recurring } from './recurring.ts'

/** A job that one server at a time runs under a lease. During a partition, each side may run it. */
export interface LeasedJob {
  /** Time of the last completion in epoch ms. 0 if there is none, or if a wrong clock put it in the future. */
  doneMs(): Promise<number>
  /**
   * Acquires or renews the lease.
   * @returns whether this server holds it.
   */
  acquire(): Promise<boolean>
  /** Whether a confirmed `mail` read shows this server as the only holder, as on at most one side of a partition. */
  confirm(): Promise<boolean>
  /**
   * Records completion.
   * @param atMs - defaults to now.
   */
  done(atMs?: number): Promise<void>
  /** Releases the lease without recording completion. */
  release(): Promise<void>
}

export interface LeaseUser {
  /** Called when the lease is acquired in the background, after another server held it. */
  readonly onAcquired: () => void
  readonly onLost: () => void
}

/** How long after the start of a renewal no other server takes the lease. */
export function leaseValidityMs(takeoverMs: number | undefined): number {
  // Other servers compare the stored expiry with their own clocks. The last quarter allows for skew.
  return takeoverMs ?? limits.leaseMs * 0.75
}

export class LeaseKeeper {
  readonly lease: LeasedJob
  readonly #clock: Clock
  readonly #validMs: number
  readonly #users = new Set<LeaseUser>()
  readonly #serialise = limitConcurrency(1)
  readonly #renewals: Recurring
  /** Monotonic. Undefined if the lease is not held. */
  #heldUntilMs: number | undefined
  #expiry: Timer | undefined

  constructor(lease: LeasedJob, { takeoverMs }: LeaseRule, clock: Clock) {
    this.lease = lease
    this.#clock = clock
    this.#validMs = leaseValidityMs(takeoverMs)
    const renewMs = (takeoverMs ?? limits.leaseMs) / 4
    this.#renewals = recurring(
      clock,
      () => renewMs,
      async () => {
        // After a store error the lease stays valid until it expires, and the next renewal may succeed.
        const isNew = await this.#renew().catch(ignoreStoreError)
        if (isNew === true) for (const user of this.#users) user.onAcquired()
      },
    )
  }

  isHeld(): boolean {
    return this.#clock.monotonicMs() < (this.#heldUntilMs ?? -Infinity)
  }

  /**
   * Competes for the lease until `leave`, even if the first attempt fails. Idempotent.
   * @throws StoreError
   */
  join(user: LeaseUser): Promise<void> {
    return this.#serialise(async () => {
      const isFirst = this.#users.size === 0
      this.#users.add(user)
      if (isFirst) await this.#renew().finally(() => this.#renewals.start())
    })
  }

  /** Releases the lease when its last user leaves. Idempotent. */
  leave(user: LeaseUser): Promise<void> {
    return this.#serialise(async () => {
      if (!this.#users.delete(user) || this.#users.size > 0) return
      await this.#renewals.stop()
      if (this.#heldUntilMs === undefined) return
      this.#lose()
      // A lease that cannot be released expires.
      await this.lease.release().catch(ignoreStoreError)
    })
  }

  /** @returns whether the lease is held now and was not before. */
  async #renew(): Promise<boolean> {
    const untilMs = this.#clock.monotonicMs() + this.#validMs
    const isAcquired = await this.lease.acquire()
    const wasHeld = this.isHeld()
    // After a gap, another server may have run the job, so work that began before it must not continue.
    if (!isAcquired || !wasHeld) this.#lose()
    if (!isAcquired) return false
    this.#heldUntilMs = untilMs
    this.#expiry?.cancel()
    const remainingMs = Math.max(0, untilMs - this.#clock.monotonicMs())
    this.#expiry = this.#clock.after(remainingMs, () => this.#lose())
    return !wasHeld
  }

  #lose(): void {
    if (this.#heldUntilMs === undefined) return
    this.#heldUntilMs = undefined
    this.#expiry?.cancel()
    for (const user of this.#users) user.onLost()
  }
}
