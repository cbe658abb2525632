/** One pass of a migration: compare all objects, apply the differences, then compare them again. */

import { bucketTypes, counterType, mediaType, revisionType } from '../../../buckets/bucket-types.ts'
import { prefetch, retryWhileBusy } from '../../common/concurrency/async.ts'
import { freshId } from '../../common/encoding/ids.ts'
import type { Location } from '../../common/cluster/location.ts'
import type { Clock, Random } from '../../common/ports.ts'
import type { RiakKv } from '../../riak/riak-kv.ts'
import type { Blog } from '../../store/blog/blog.ts'
import { compareCounter } from './compare-counter.ts'
import { compareObject, type Change, type Comparison } from './compare-object.ts'
import { MigrationError } from './errors.ts'
import { checkStores } from './identity.ts'
import { isClusterLocal } from './key-rules.ts'
import { acquireLock, takeoverMs } from './lock.ts'
import { listKeys, unionKeys, type RiakReader } from './raw-objects.ts'
import { Target, type SiteState } from './target.ts'

export interface MigrationListener {
  /** @param total - 0 if it is unknown. */
  readonly onPhase: (phase: 'compared' | 'written' | 'verified', total: number) => void
  /** Called for each object that the current phase has processed. */
  readonly onObject: () => void
  readonly onNotice: (message: string) => void
}

export interface MigrationOptions {
  readonly source: RiakReader
  readonly target: RiakKv
  readonly sites: readonly string[]
  /** Whether the source's "not found" and key listings are reliable. */
  readonly isSourceSettled: () => boolean
  /** Opens a site on the target, to repair it after a merge. */
  readonly openTargetBlog: (site: string) => Promise<Blog>
  readonly clock: Clock
  readonly random: Random
  readonly listener: MigrationListener
  /** The number of differing keys held in memory. With more, the write phase lists all keys again. */
  readonly rememberedKeysMax?: number
}

export interface MigrationReport {
  readonly changes: Readonly<Record<Change['kind'], number>>
  /** The number of source objects by bucket type. */
  readonly objects: ReadonlyMap<string, number>
  /** Objects that still differed in the last comparison. The target is verified if there are none. */
  readonly differences: number
  /** Objects that were written or deleted on the target itself. */
  readonly preserved: number
}

interface Scan extends Omit<MigrationReport, 'changes'> {
  readonly keyCount: number
  /** Incomplete if it is shorter than `differences`. */
  readonly differing: readonly Location[]
}

/** Each object takes up to three concurrent requests. */
const concurrency = 8

/** Revisions and media precede the posts that refer to them. */
const typesInOrder = new Set([revisionType, mediaType, ...bucketTypes].map(({ type }) => type))

/** @throws MigrationError or StoreError. A failed pass can always be repeated. */
export async function migrate(options: MigrationOptions): Promise<MigrationReport> {
  const { target, sites, clock, random, listener } = options
  await retryWhileBusy(clock, () => checkStores(options, sites))
  const lock = await acquireLock(target, clock, freshId(clock, random), () =>
    listener.onNotice(
      `Waiting up to ${takeoverMs / 1_000} s for the lock of an earlier run to expire.`,
    ),
  )
  try {
    return await new Pass(options, new Target(target, lock)).run()
  } finally {
    await lock.release()
  }
}

class Pass {
  readonly #options: MigrationOptions
  readonly #target: Target
  readonly #changes = { copied: 0, merged: 0, deleted: 0 }
  /** Sites that a server or command has written to on the target. */
  readonly #used = new Set<string>()
  /** Sites that have changed since the last verified pass, each with the write that records this. */
  readonly #dirty = new Map<string, Promise<void>>()

  constructor(options: MigrationOptions, target: Target) {
    this.#options = options
    this.#target = target
  }

  async run(): Promise<MigrationReport> {
    const { sites, listener } = this.#options
    for (const site of sites) {
      const { value } = await this.#target.readSiteState(site)
      if (value?.isUsed === true) this.#used.add(site)
      if (value?.isDirty === true) this.#dirty.set(site, Promise.resolve())
    }
    // This scan detects a wrong source before anything is written.
    listener.onPhase('compared', 0)
    let scan = await this.#scan()
    if (scan.differences > 0) {
      await this.#write(scan)
      listener.onPhase('verified', scan.keyCount)
      scan = await this.#scan()
    }
    const { objects, differences, preserved } = scan
    for (const site of this.#dirty.keys()) {
      if (this.#used.has(site)) await this.#repair(site, differences === 0)
      await this.#saveState(site, { isDirty: differences > 0 })
    }
    return { changes: this.#changes, objects, differences, preserved }
  }

  /** Listings only supply candidates. Whether an object exists is always decided by reading it. */
  async *#listLocations(): AsyncGenerator<Location> {
    const { source, target, sites, clock } = this.#options
    for (const bucket of sites) {
      for (const type of typesInOrder) {
        const list = (riak: RiakReader) => listKeys(riak, { type, bucket }, clock)
        for await (const key of unionKeys(list(source), list(target))) {
          const at = { type, bucket, key }
          if (!isClusterLocal(at)) yield at
        }
      }
    }
  }

  async #compare(at: Location): Promise<Comparison> {
    const { source, clock, listener, isSourceSettled } = this.#options
    const compare = at.type === counterType.type ? compareCounter : compareObject
    const isUsed = this.#used.has(at.bucket)
    const context = { source, target: this.#target, clock, isUsed, warn: listener.onNotice }
    const comparison = await compare(context, at).finally(() => {
      if (isSourceSettled()) return
      throw new MigrationError(
        'unsettled-source',
        'the source has nodes that are down or have just restarted, so it may not return all its data. Run this command again once `ringpost doctor` finds it healthy',
      )
    })
    if (comparison.isChangedInTarget) this.#used.add(at.bucket)
    return comparison
  }

  async #scan(): Promise<Scan> {
    const { clock, listener, rememberedKeysMax = 50_000 } = this.#options
    const objects = new Map<string, number>()
    const differing: Location[] = []
    const counts = { keyCount: 0, differences: 0, preserved: 0 }
    const comparisons = prefetch(this.#listLocations(), concurrency, async (at) => ({
      at,
      ...(await retryWhileBusy(clock, () => this.#compare(at))),
    }))
    for await (const { at, isInSource, isChangedInTarget, change } of comparisons) {
      counts.keyCount++
      if (isInSource) objects.set(at.type, (objects.get(at.type) ?? 0) + 1)
      if (isChangedInTarget) counts.preserved++
      if (change !== undefined && ++counts.differences <= rememberedKeysMax) differing.push(at)
      listener.onObject()
    }
    return { ...counts, objects, differing }
  }

  async #write({ differing, differences }: Scan): Promise<void> {
    const { clock, listener } = this.#options
    listener.onPhase('written', differences)
    const locations = differing.length === differences ? differing : this.#listLocations()
    const applied = prefetch(locations, concurrency, (at) =>
      retryWhileBusy(clock, async () => {
        const { change } = await this.#compare(at)
        if (change === undefined) return undefined
        await this.#markDirty(at.bucket)
        await change.apply()
        return change.kind
      }),
    )
    for await (const kind of applied) {
      if (kind === undefined) continue
      this.#changes[kind]++
      listener.onObject()
    }
  }

  #markDirty(site: string): Promise<void> {
    return this.#dirty.getOrInsertComputed(site, () => this.#saveState(site, { isDirty: true }))
  }

  #saveState(site: string, { isDirty }: Pick<SiteState, 'isDirty'>): Promise<void> {
    return retryWhileBusy(this.#options.clock, async () => {
      const state = await this.#target.readSiteState(site)
      await state.write({ isDirty, isUsed: this.#used.has(site) })
    })
  }

  /** Applies each side's erasures to the other's data, and updates what the target's servers have derived. */
  async #repair(site: string, isComplete: boolean): Promise<void> {
    const { openTargetBlog, listener } = this.#options
    listener.onNotice(
      `The site "${site}" has been used on the target: updating its erasures, indexes and caches.`,
    )
    const blog = await openTargetBlog(site)
    try {
      await blog.erasures.reapply()
      if (isComplete) await blog.jobs.rebuild()
      // Copied posts keep their timestamps, so polling for recent changes would miss them.
      await blog.backups.noteRestored()
    } finally {
      await blog.stop()
    }
  }
}
