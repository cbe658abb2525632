/**
 * A lease that lets one server at a time run a shared job, and records its last completion.
 *
 * It is a last-write-wins entry in an internal catalog. During a partition, both sides may hold it. A crashed server's
 * lease expires.
 */

import { catalogs } from '../../../buckets/indexes/bucket.ts'
import {
  encodeCompletion,
  encodeLease,
  parseCompletion,
  parseLease,
  type LeaseRecord,
} from '../../../buckets/indexes/coordination.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import { limits } from '../../kernel/limits.ts'
import type { Clock } from '../../kernel/ports.ts'
import type { LeasedJob } from '../blog/blog.ts'
import type { Objects } from './read-merge-write.ts'

export class Lease implements LeasedJob {
  readonly #objects: Objects
  readonly #clock: Clock
  /** An id of this server. */
  readonly #holder: string
  readonly #key: string
  readonly #takeoverMs: number
  /** The last renewal by another server, and when this server first read it, in monotonic ms. */
  #observed: { readonly clock: number; readonly atMs: number } | undefined

  constructor(options: {
    readonly objects: Objects
    readonly clock: Clock
    readonly holder: string
    readonly key: string
    /** Takes over early after observing no renewal for this long. Unlike a short expiry, this tolerates clock skew. */
    readonly takeoverMs?: number | undefined
  }) {
    this.#takeoverMs = options.takeoverMs ?? Infinity
    this.#objects = options.objects
    this.#clock = options.clock
    this.#holder = options.holder
    this.#key = options.key
  }

  async doneMs(): Promise<number> {
    const { doneMs = 0 } = parseCompletion(await this.#read()) ?? {}
    return doneMs > this.#clock.nowMs() + limits.clockSkewMsMax ? 0 : doneMs
  }

  async acquire(): Promise<boolean> {
    const held = parseLease(await this.#read())
    if (held !== undefined && this.#isHeldByOther(held) && !this.#isAbandoned(held)) return false
    const stored = await this.#putLease(this.#clock.nowMs() + limits.leaseMs, held)
    return stored?.holder === this.#holder
  }

  async done(doneMs: number = this.#clock.nowMs()): Promise<void> {
    const clock = this.#nextClock(parseCompletion(await this.#read()))
    const completion = encodeCompletion({ writer: this.#holder, doneMs, clock })
    await this.#objects.mergeInto(catalogs, this.#key, completion)
    await this.release()
  }

  async release(): Promise<void> {
    const held = parseLease(await this.#read())
    // `done` may already have released it.
    if (held?.holder === this.#holder && held.expiresAtMs > 0) await this.#putLease(0, held)
  }

  /** A lease that ends too far in the future comes from a wrong clock, and is ignored. */
  #isHeldByOther({ holder, expiresAtMs }: LeaseRecord): boolean {
    const remainingMs = expiresAtMs - this.#clock.nowMs()
    return holder !== this.#holder && remainingMs > 0 && remainingMs <= 2 * limits.leaseMs
  }

  #isAbandoned({ clock }: LeaseRecord): boolean {
    const nowMs = this.#clock.monotonicMs()
    if (this.#observed?.clock !== clock) this.#observed = { clock, atMs: nowMs }
    return nowMs - this.#observed.atMs >= this.#takeoverMs
  }

  async #read() {
    return (await this.#objects.read(catalogs, this.#key, 'edit'))?.value
  }

  /** @returns the lease that won the merge. */
  async #putLease(
    expiresAtMs: number,
    before: LeaseRecord | undefined,
  ): Promise<LeaseRecord | undefined> {
    const lease = encodeLease({ holder: this.#holder, expiresAtMs, clock: this.#nextClock(before) })
    return parseLease((await this.#objects.mergeInto(catalogs, this.#key, lease)).value)
  }

  #nextClock(before: { readonly clock: number } | undefined): number {
    return nextClock(this.#clock.nowMs(), before === undefined ? [] : [before.clock])
  }
}
