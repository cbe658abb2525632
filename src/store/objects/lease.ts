/**
 * A lease that lets one server at a time run a shared job, and records its last completion.
 *
 * It is a last-write-wins entry in an internal catalog. During a partition, both sides may hold it. A crashed server's
 * lease expires.
 */

import { catalogs, type CatalogRow } from '../../../buckets/indexes/bucket.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import type { Directory, Entry } from '../../../buckets/listing-schema.ts'
import { emptyDirectory, putEntries } from '../../../buckets/listing.ts'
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
    return storedTime((await this.#entries()).get('verified'))
  }

  async acquire(): Promise<boolean> {
    const held = (await this.#entries()).get('lease')
    if (held !== undefined && this.#isHeldByOther(held) && !this.#isAbandoned(held)) return false
    const stored = await this.#put('lease', this.#clock.nowMs() + limits.leaseMs, held)
    return stored.get('lease')?.version === this.#holder
  }

  async done(atMs: number = this.#clock.nowMs()): Promise<void> {
    const entries = await this.#entries()
    await this.#put('verified', atMs, entries.get('verified'))
    await this.release()
  }

  async release(): Promise<void> {
    const held = (await this.#entries()).get('lease')
    // `done` may already have released it.
    const isOurs = held?.version === this.#holder && storedTime(held) > 0
    if (isOurs) await this.#put('lease', 0, held)
  }

  /** A lease that ends too far in the future comes from a wrong clock, and is ignored. */
  #isHeldByOther(held: Entry<CatalogRow> | undefined): boolean {
    const remainingMs = storedTime(held) - this.#clock.nowMs()
    return held?.version !== this.#holder && remainingMs > 0 && remainingMs <= 2 * limits.leaseMs
  }

  #isAbandoned({ clock }: Entry<CatalogRow>): boolean {
    const nowMs = this.#clock.monotonicMs()
    if (this.#observed?.clock !== clock) this.#observed = { clock, atMs: nowMs }
    return nowMs - this.#observed.atMs >= this.#takeoverMs
  }

  async #entries(): Promise<ReadonlyMap<string, Entry<CatalogRow>>> {
    const found = await this.#objects.read(catalogs, this.#key, 'edit')
    return byId(found?.value?.entries ?? [])
  }

  async #put(
    id: 'lease' | 'verified',
    atMs: number,
    before: Entry<CatalogRow> | undefined,
  ): Promise<ReadonlyMap<string, Entry<CatalogRow>>> {
    const entry = {
      id,
      sort: '',
      clock: nextClock(this.#clock.nowMs(), before === undefined ? [] : [before.clock]),
      version: this.#holder,
      present: true,
      data: { count: atMs },
    }
    const delta = putEntries<Directory<CatalogRow>, CatalogRow>(emptyDirectory(), [entry])
    const { value } = await this.#objects.mergeInto(catalogs, this.#key, delta)
    return byId(value.entries)
  }
}

function byId(entries: readonly Entry<CatalogRow>[]): ReadonlyMap<string, Entry<CatalogRow>> {
  return new Map(entries.map((entry) => [entry.id, entry]))
}

function storedTime(entry: Entry<CatalogRow> | undefined): number {
  return entry?.data?.count ?? 0
}
