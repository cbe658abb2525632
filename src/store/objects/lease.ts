/**
 * A lease that lets one server at a time run a shared job, and records its last completion.
 *
 *     read ─free─▶ put a claim (pw=2) ─▶ read back (pr=2) ─no other claim─▶ put the lease entry
 *       ▲                                      │
 *       └───────── back off ◀── withdraw ◀─────┘
 *
 * The quorums overlap, so of two concurrent servers at least one sees the other's claim. It always withdraws, because
 * the other may already have won. The holder keeps its claim open, and renews it with one read and one put.
 *
 * Without those quorums, the same steps use any replicas, so both sides of a partition may hold the lease. The
 * last-write-wins lease entry then decides which one keeps it. The claim and the entry of a crashed server expire.
 */

import { catalogs, type CatalogRow } from '../../../buckets/indexes/bucket.ts'
import {
  encodeCompletion,
  encodeLease,
  parseClaims,
  parseCompletion,
  parseLease,
  replaceClaims,
  type LeaseRecord,
} from '../../../buckets/indexes/coordination.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import type { Listing } from '../../../buckets/listings/listing-schema.ts'
import { limitConcurrency, sleep } from '../../common/concurrency/async.ts'
import { backoffMs, type Backoff } from '../../common/concurrency/backoff.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { leaseValidityMs, type LeasedJob } from '../../common/jobs/lease-keeper.ts'
import { limits } from '../../common/limits.ts'
import type { Clock, Random } from '../../common/ports.ts'
import type { MergedObject } from './merged-object.ts'
import { primaryWrite, type PutTuning, type ReadPurpose } from './quorums.ts'
import type { Objects } from './objects.ts'

/** After this many collisions in a row, a server gives up until its job next requests the lease. */
const attemptsMax = 5
/** The upper bound of the random delay after a collision. */
const collisionBackoff: Backoff = { firstMs: 200, maxMs: 1_000 }

/** The stored object, as one response showed it. */
interface Snapshot {
  readonly object: MergedObject<Listing<CatalogRow>> | undefined
  readonly entry: LeaseRecord | undefined
  readonly claims: readonly LeaseRecord[]
  /** Those of `entry` and `claims` that belong to other servers and are still in force. */
  readonly competing: ReadonlySet<LeaseRecord>
}

const isHeldByOther = ({ entry, competing }: Snapshot): boolean =>
  entry !== undefined && competing.has(entry)

export class Lease implements LeasedJob {
  readonly #objects: Objects
  readonly #clock: Clock
  readonly #random: Random
  /** An id of this server. */
  readonly #holder: string
  readonly #key: string
  readonly #takeoverMs: number | undefined
  /** Concurrent calls share one claim, so one must not withdraw it while another relies on it. */
  readonly #serialise = limitConcurrency(1)
  /** When this server first read each record's last renewal, in monotonic ms. */
  #observedAtMs: ReadonlyMap<string, number> = new Map()
  /** No other server takes the lease before this monotonic time. */
  #validUntilMs = -Infinity
  /** The clocks of this server's last writes, which may be stored even if they failed or a read misses them. */
  #claimClock = 0
  #entryClock = 0
  #mayHaveClaim = false

  constructor(options: {
    readonly objects: Objects
    readonly clock: Clock
    readonly random: Random
    readonly holder: string
    readonly key: string
    /** Takes over early after observing no renewal for this long. Unlike a short expiry, this tolerates clock skew. */
    readonly takeoverMs?: number | undefined
  }) {
    this.#takeoverMs = options.takeoverMs
    this.#objects = options.objects
    this.#clock = options.clock
    this.#random = options.random
    this.#holder = options.holder
    this.#key = options.key
  }

  async doneMs(): Promise<number> {
    const { doneMs = 0 } = (await this.#readCompletion()) ?? {}
    return doneMs > this.#clock.nowMs() + limits.clockSkewMsMax ? 0 : doneMs
  }

  acquire(): Promise<boolean> {
    return this.#serialise(async () => {
      for (let attempt = 1; ; attempt++) {
        const outcome = await this.#tryAcquire()
        if (outcome !== 'collided' || attempt === attemptsMax) return outcome === 'acquired'
        await sleep(this.#clock, this.#random.uint32() % backoffMs(collisionBackoff, attempt))
      }
    })
  }

  confirm(): Promise<boolean> {
    return this.#serialise(async () => {
      const lookup = await this.#objects.lookUp(catalogs, this.#key, 'mail')
      if (lookup.status !== 'found' || !lookup.isConfirmed) return false
      const snapshot = this.#observe(lookup.object)
      return (
        this.#isValid(snapshot) &&
        snapshot.entry?.holder === this.#holder &&
        snapshot.competing.size === 0
      )
    })
  }

  async done(doneMs: number = this.#clock.nowMs()): Promise<void> {
    const clock = nextClock(this.#clock.nowMs(), [(await this.#readCompletion())?.clock ?? 0])
    const completion = encodeCompletion({ writer: this.#holder, doneMs, clock })
    await this.#objects.mergeInto(catalogs, this.#key, completion)
    await this.release()
  }

  release(): Promise<void> {
    return this.#serialise(async () => this.#withdraw(await this.#read('edit')))
  }

  async #tryAcquire(): Promise<'acquired' | 'collided' | 'unavailable'> {
    const untilMs = this.#clock.monotonicMs() + leaseValidityMs(this.#takeoverMs)
    let snapshot = await this.#read('edit')
    // Other claims do not stop a renewal in time: their servers see this one's claim, and withdraw.
    if (this.#isValid(snapshot)) snapshot = await this.#putEntry(snapshot)
    if (!this.#isValid(snapshot)) {
      if (snapshot.competing.size > 0) {
        await this.#withdraw(snapshot).catch(ignoreStoreError)
        return 'unavailable'
      }
      if (!(await this.#compete(snapshot, untilMs))) return 'collided'
    }
    this.#validUntilMs = untilMs
    return 'acquired'
  }

  #isValid(snapshot: Snapshot): boolean {
    return this.#clock.monotonicMs() < this.#validUntilMs && !isHeldByOther(snapshot)
  }

  /**
   * Claims a lease that appears to be free.
   * @returns whether this server won it.
   */
  async #compete(free: Snapshot, untilMs: number): Promise<boolean> {
    let snapshot = free
    let hasWon = false
    try {
      snapshot = await this.#put(snapshot, this.#nextClaim(snapshot), undefined, {
        preferred: primaryWrite,
      })
      if (snapshot.competing.size === 0) snapshot = await this.#read('claim')
      if (snapshot.competing.size > 0) return false
      snapshot = await this.#putEntry(snapshot)
      // If the requests stalled for long enough, another server may have taken over from the claim.
      const mayBeTakenOver = this.#clock.monotonicMs() >= untilMs && snapshot.competing.size > 0
      hasWon = snapshot.entry?.holder === this.#holder && !mayBeTakenOver
      return hasWon
    } finally {
      // A put that failed may still be stored. A claim that cannot be withdrawn expires.
      if (!hasWon) await this.#withdraw(snapshot).catch(ignoreStoreError)
    }
  }

  /** Ends this server's claim and its lease entry, unless they are known to have ended. */
  async #withdraw(snapshot: Snapshot): Promise<void> {
    this.#validUntilMs = -Infinity
    const holder = this.#holder
    const { entry, claims } = snapshot
    const ownClaim = claims.find((claim) => claim.holder === holder)
    const hasClaim = this.#mayHaveClaim || (ownClaim?.expiresAtMs ?? 0) > 0
    const hasEntry =
      (entry?.holder === holder && entry.expiresAtMs > 0) ||
      (hasClaim && (entry?.clock ?? 0) < this.#entryClock)
    if (!hasClaim && !hasEntry) return
    // The clock advances by only one, so that a late release does not replace the next holder's entry.
    const released = { holder, expiresAtMs: 0, clock: nextClock(this.#entryClock, []) }
    await this.#put(
      snapshot,
      { ...this.#nextClaim(snapshot), expiresAtMs: 0 },
      hasEntry ? released : undefined,
    )
    this.#mayHaveClaim = false
  }

  #nextClaim({ entry, claims }: Snapshot): LeaseRecord {
    const nowMs = this.#clock.nowMs()
    const clocks = [this.#claimClock, entry?.clock ?? 0, ...claims.map(({ clock }) => clock)]
    return {
      holder: this.#holder,
      expiresAtMs: nowMs + limits.leaseMs,
      clock: nextClock(nowMs, clocks),
    }
  }

  #putEntry(snapshot: Snapshot): Promise<Snapshot> {
    const record = this.#nextClaim(snapshot)
    this.#entryClock = record.clock
    return this.#put(snapshot, record, record)
  }

  /** Also ends the claims of crashed servers, so that nobody has to wait for them again. */
  async #put(
    { object, claims, competing }: Snapshot,
    claim: LeaseRecord,
    entry: LeaseRecord | undefined,
    tuning?: PutTuning,
  ): Promise<Snapshot> {
    this.#claimClock = claim.clock
    this.#mayHaveClaim = true
    const others = claims
      .filter(({ holder }) => holder !== this.#holder)
      .map((other) => (competing.has(other) ? other : { ...other, expiresAtMs: 0 }))
    const claimed = replaceClaims(object?.value, [claim, ...others])
    const value = entry === undefined ? claimed : catalogs.merge(claimed, encodeLease(entry))
    return this.#observe(await this.#objects.put(catalogs, this.#key, value, object, tuning))
  }

  async #read(purpose: ReadPurpose): Promise<Snapshot> {
    return this.#observe(await this.#objects.read(catalogs, this.#key, purpose))
  }

  async #readCompletion() {
    return parseCompletion((await this.#objects.read(catalogs, this.#key, 'edit'))?.value)
  }

  #observe(object: Snapshot['object']): Snapshot {
    const entry = parseLease(object?.value)
    const claims = parseClaims(object?.value)
    const nowMs = this.#clock.monotonicMs()
    const observedAtMs = new Map<string, number>()
    const competing = new Set<LeaseRecord>()
    for (const record of entry === undefined ? claims : [entry, ...claims]) {
      if (record.holder === this.#holder || this.#isExpired(record)) continue
      const renewal = `${record.holder}/${record.clock}`
      const atMs = this.#observedAtMs.get(renewal) ?? nowMs
      observedAtMs.set(renewal, atMs)
      if (nowMs - atMs < (this.#takeoverMs ?? Infinity)) competing.add(record)
    }
    if (object !== undefined) this.#observedAtMs = observedAtMs
    return { object, entry, claims, competing }
  }

  /** An expiry too far in the future comes from a wrong clock, and counts as past. */
  #isExpired({ expiresAtMs }: LeaseRecord): boolean {
    const remainingMs = expiresAtMs - this.#clock.nowMs()
    return remainingMs <= 0 || remainingMs > 2 * limits.leaseMs
  }
}
