/**
 * Reads and puts the objects of a listing: its directory and its segments (`buckets/listings/listing-schema.ts`).
 *
 *     read the directory ─▶ put segments ─▶ put the directory, or read it again ─▶ split what is too large
 *
 * An entry is written to the segment that the directory assigns it to. The directory is read or put afterwards, in case
 * another server has split the segment meanwhile (`buckets/listings/listing-split.ts`). Segments that are too large are split,
 * and entries in the wrong segment are moved.
 *
 * A write may start from objects cached a few seconds ago. The put's causal context makes this safe: another server's
 * intervening write comes back as a sibling and is merged. That costs a second put, so such an object is then read
 * before each write for a while.
 *
 * Invariant: no-op writes are skipped.
 */

import { canonicalJson } from '../../../buckets/canonical-json.ts'
import type {
  Directory,
  Entry,
  Listing,
  Segment,
} from '../../../buckets/listings/listing-schema.ts'
import {
  tombstoneRetentionMs,
  compact,
  compareFreshness,
  countPresent,
  emptyDirectory,
  emptySegment,
  entryKey,
  findClockToRecord,
  mergeDirectories,
  withSegmentCount,
  segmentFor,
  putEntries,
  segmentId,
  segmentKey,
  findMisplacedEntries,
} from '../../../buckets/listings/listing.ts'
import {
  countSurplus,
  partsToRecheck,
  planRelocation,
  applyRelocation,
  type Relocation,
} from '../../../buckets/listings/listing-split.ts'
import type { Bucket } from '../../../buckets/bucket.ts'
import { markPartial } from '../../../buckets/partial.ts'
import { createLruCache } from '../../common/concurrency/promise-cache.ts'
import { limits } from '../../common/limits.ts'
import type { Clock } from '../../common/ports.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import type { MergedObject } from '../objects/merged-object.ts'
import type { Objects } from '../objects/objects.ts'
import type { StoreCore } from '../objects/core.ts'

/** Size and TTL of the cache of recently written objects, each up to 64 KiB. */
const cacheSize = 128
const cacheTtlMs = 5_000
/** How long the cache is bypassed for an object that another server also writes. */
const sharedForMs = 60_000

/** Computes the new entry from the stored one, or returns undefined to leave it unchanged. */
export type EntryUpdater<D> = (stored: Entry<D> | undefined) => Entry<D> | undefined

export interface EntryChange<D> {
  /** The key of the entry (`entryKey`). */
  readonly key: string
  readonly sort: string
  readonly renew: EntryUpdater<D>
}

/** The directory or a segment, as it was read for writing. */
interface ListingObject<D, L extends Listing<D>> {
  readonly key: string
  readonly value: L
  readonly byteLength: number
  readonly found: MergedObject<Listing<D>> | undefined
}

interface PutResult<D, L extends Listing<D>> extends ListingObject<D, L> {
  readonly isWritten: boolean
  /** Another server wrote the object between this server's read and its put. */
  readonly hasCollided: boolean
}

export interface WriteResult<D> extends Pick<
  PutResult<D, Listing<D>>,
  'isWritten' | 'hasCollided'
> {
  readonly directory: Directory<D>
  /** The old and the new version of each entry that has changed. */
  readonly changed: readonly Entry<D>[]
}

/** Maximum number of repeated splits per write. The next write continues the work. */
const relocationsMax = 8

/** A directory or segment as this server last put it. */
interface CachedObject<D> {
  readonly place: ListingObject<D, Listing<D>>
  readonly untilMs: number
}

export interface StoredListingsOptions<D> extends Pick<StoreCore, 'objects' | 'clock'> {
  readonly bucket: Bucket<Listing<D>>
  /** Collects the names of damaged listings for the sweeper to rebuild. */
  readonly lost: Set<string>
  /** See `findClockToRecord`. */
  readonly tracksSegmentClocks?: boolean
  /** See `planRelocation`. */
  readonly getFirstPage?: (name: string) => number | undefined
}

export class StoredListings<D> {
  readonly #bucket: Bucket<Listing<D>>
  readonly #objects: Objects
  readonly #clock: Clock
  readonly #damaged: Set<string>
  readonly #tracksSegmentClocks: boolean
  readonly #getFirstPage: StoredListingsOptions<D>['getFirstPage']
  readonly #cache = createLruCache<CachedObject<D>>(cacheSize)
  /** Object key → the monotonic time until which it counts as shared with another server. */
  readonly #sharedUntilMs = createLruCache<number>(cacheSize)

  constructor(options: StoredListingsOptions<D>) {
    this.#bucket = options.bucket
    this.#objects = options.objects
    this.#clock = options.clock
    this.#damaged = options.lost
    this.#tracksSegmentClocks = options.tracksSegmentClocks ?? false
    this.#getFirstPage = options.getFirstPage
  }

  /** Marks a listing as new, so that its first write skips the read. */
  begin(name: string): void {
    const value = emptyDirectory<D>()
    this.#addToCache({ key: name, value, byteLength: 0, found: undefined })
  }

  clearCache(): void {
    this.#cache.clear()
  }

  /** Writes the changed entries of one listing. */
  async write(
    name: string,
    changes: readonly EntryChange<D>[],
    isCached: boolean,
  ): Promise<WriteResult<D>> {
    const read = await this.#readDirectory(name, isCached)
    const bySegment = new Map<string, EntryChange<D>[]>()
    const directoryChanges: EntryChange<D>[] = []
    for (const change of changes) {
      const ref = segmentFor(read.value, change.sort)
      if (ref === undefined) directoryChanges.push(change)
      else bySegment.getOrInsert(ref.from, []).push(change)
    }
    const changed: Entry<D>[] = []
    const segments = await mapConcurrent(
      [...bySegment],
      limits.storeConcurrency,
      async ([from, group]) => {
        const object = await this.#readSegment(name, from, isCached)
        return this.#putObject(object, this.#applyChanges(object.value, group, changed))
      },
    )
    const next = this.#withCounts(
      this.#applyChanges(read.value, directoryChanges, changed),
      segments.map(({ value }) => value),
    )
    const put = await this.#putObject(read, next)
    const isSegmentWritten = segments.some((segment) => segment.isWritten)
    const directory = !put.isWritten && isSegmentWritten ? await this.#readDirectory(name) : put
    const settled = await this.#relocate(name, directory, segments)
    return {
      directory: settled.directory,
      changed,
      isWritten: put.isWritten || isSegmentWritten || settled.isWritten,
      hasCollided: [put, ...segments].some(({ hasCollided }) => hasCollided),
    }
  }

  /** @param changed - collects `WriteResult.changed`. */
  #applyChanges<L extends Listing<D>>(
    value: L,
    waiting: readonly EntryChange<D>[],
    changed: Entry<D>[],
  ): L {
    const stored = new Map(value.entries.map((entry) => [entryKey(entry), entry]))
    const now = this.#clock.nowMs()
    const entries = waiting.flatMap(({ key, renew }) => {
      const before = stored.get(key)
      const entry = renew(before)
      if (entry === undefined || (before !== undefined && isSameEntry(before, entry))) return []
      // `compact` drops tombstones after 30 days, so do not rewrite expired ones.
      const isExpired = !entry.present && entry.clock < now - tombstoneRetentionMs
      if (isExpired && before === undefined) return []
      changed.push(...(before === undefined ? [entry] : [before, entry]))
      return [entry]
    })
    return entries.length === 0 ? value : putEntries<L, D>(value, entries)
  }

  async #putObject<L extends Listing<D>>(
    object: ListingObject<D, L>,
    next: L,
  ): Promise<PutResult<D, L>> {
    const isResolved = object.found === undefined || object.found.isUniform
    // Identity comparison suffices, because each earlier step returns the same object if it changed nothing.
    if (isResolved && next === object.value)
      return { ...object, isWritten: false, hasCollided: false }
    this.#cache.delete(object.key)
    const sent = compact(markPartial(next, object.value.isPartial === true), this.#clock.nowMs())
    const found = await this.#objects.putUnion(this.#bucket, object.key, sent, object.found)
    // A put returns the very same value unless there were siblings. At first, they may only mean a stale cache.
    const hasCollided = found.value !== sent && this.#isShared(object.key)
    if (found.value !== sent)
      this.#sharedUntilMs.set(object.key, this.#clock.monotonicMs() + sharedForMs)
    const stored = { ...object, value: found.value as L, byteLength: found.byteLength, found }
    this.#addToCache(stored)
    return { ...stored, isWritten: true, hasCollided }
  }

  #isShared(key: string): boolean {
    return (this.#sharedUntilMs.get(key) ?? -Infinity) > this.#clock.monotonicMs()
  }

  /** Splits segments that are too large, and moves misplaced entries: steps 1–4 of `listing-split.ts`. */
  async #relocate(
    name: string,
    start: ListingObject<D, Directory<D>>,
    touched: readonly PutResult<D, Segment<D>>[],
  ): Promise<{ readonly directory: Directory<D>; readonly isWritten: boolean }> {
    let directory = start.value
    const firstPage = this.#getFirstPage?.(name)
    const known: readonly ListingObject<D, Listing<D>>[] = [start, ...touched]
    // Pages may skip a segment that is counted as empty, so it is recounted after the directory was put or read. Of two
    // servers that concurrently add an entry and remove the last other one, at least one then sees both writes.
    const countedEmpty = new Set<Listing<D>>(
      touched
        .filter(
          ({ value, isWritten }) => isWritten && segmentFor(directory, value.from)?.count === 0,
        )
        .map(({ value }) => value),
    )
    // Otherwise, only oversized objects and those with misplaced entries need work.
    const next = known
      .filter(({ value, byteLength }) => {
        const isLarge =
          byteLength > limits.segmentBytesMax ||
          (value.kind === 'directory' && countSurplus(value.entries, firstPage) > 0)
        return (
          isLarge || countedEmpty.has(value) || findMisplacedEntries(directory, value).length > 0
        )
      })
      .map(({ value }) => segmentStart(value))
    let isWritten = false
    for (let round = 0; next.length > 0 && round < relocationsMax + touched.length; round++) {
      const from = next.shift()
      const object: Listing<D> =
        from === undefined ? directory : (await this.#readSegment(name, from)).value
      const plan = planRelocation(directory, object, limits.segmentBytesMax, firstPage)
      if (plan === undefined) {
        // A concurrent split at another key changes which entries belong to the segment.
        if (object.kind === 'segment' && this.#withCounts(directory, [object]) !== directory)
          directory = await this.#recount(name, object)
        continue
      }
      directory = await this.#applyRelocation(name, directory, object, plan)
      isWritten = true
      next.push(...partsToRecheck(directory, object, plan))
    }
    return { directory, isWritten }
  }

  async #applyRelocation(
    name: string,
    directory: Directory<D>,
    source: Listing<D>,
    plan: Relocation<D>,
  ): Promise<Directory<D>> {
    const from = segmentStart(source)
    const targets: Segment<D>[] = []
    for (const move of plan.moves) {
      const key = segmentKey(name, segmentId(move.from))
      // The moved entries are a complete segment only if it is new, and is split from a complete part.
      const exists = directory.segments.some((ref) => ref.from === move.from)
      const delta = markPartial(move, exists || source.isPartial === true)
      const { value } = await this.#objects.mergeInto<Listing<D>>(this.#bucket, key, delta)
      this.#cache.delete(key)
      if (value.kind === 'segment') targets.push(value)
    }
    const fresh = await this.#readDirectory(name)
    const laidOut =
      from === undefined
        ? applyRelocation<Directory<D>, D>(fresh.value, plan)
        : mergeDirectories(fresh.value, plan.directory)
    const { value } = await this.#putObject(
      fresh,
      this.#withCounts(laidOut, targets, plan.directory),
    )
    if (from === undefined) return value
    const object = await this.#readSegment(name, from)
    const trimmed = await this.#putObject(
      object,
      applyRelocation<Segment<D>, D>(object.value, plan),
    )
    return trimmed.value.isPartial === true ? value : this.#recount(name, trimmed.value)
  }

  async #recount(name: string, segment: Segment<D>): Promise<Directory<D>> {
    const directory = await this.#readDirectory(name)
    return (await this.#putObject(directory, this.#withCounts(directory.value, [segment]))).value
  }

  #addToCache(object: ListingObject<D, Listing<D>>): void {
    this.#cache.set(object.key, { place: object, untilMs: this.#clock.monotonicMs() + cacheTtlMs })
  }

  /** @param layout - the directory that decides which entries belong to a segment. */
  #withCounts(
    directory: Directory<D>,
    segments: readonly Segment<D>[],
    layout = directory,
  ): Directory<D> {
    let updated = directory
    for (const segment of segments.filter(({ isPartial }) => isPartial !== true)) {
      const count = countPresent(layout, segment)
      const clockMin = this.#tracksSegmentClocks ? findClockToRecord(updated, segment) : 0
      updated = withSegmentCount(updated, segment.from, count, this.#clock.nowMs(), clockMin)
    }
    return updated
  }

  async #readDirectory(name: string, isCached = false): Promise<ListingObject<D, Directory<D>>> {
    const object = await this.#read(name, isCached)
    const { found, value } = object
    if (found !== undefined && (found.tombstones > 0 || found.unreadable.length > 0)) {
      this.#damaged.add(name)
    }
    if (value?.kind === 'directory') return { ...object, value }
    const isPartial = !found && (await this.#objects.mayExist(this.#bucket, name, 1))
    return { ...object, value: markPartial(emptyDirectory<D>(), isPartial) }
  }

  async #readSegment(
    name: string,
    from: string,
    isCached = false,
  ): Promise<ListingObject<D, Segment<D>>> {
    const object = await this.#read(segmentKey(name, segmentId(from)), isCached)
    const { key, found, value } = object
    if (value?.kind === 'segment') return { ...object, value }
    const isPartial = !found && (await this.#objects.mayExist(this.#bucket, key, 'quorum'))
    return { ...object, value: markPartial(emptySegment<D>(from), isPartial) }
  }

  async #read(
    key: string,
    isCached: boolean,
  ): Promise<
    Omit<ListingObject<D, Listing<D>>, 'value'> & { readonly value: Listing<D> | undefined }
  > {
    const cached = isCached && !this.#isShared(key) ? this.#cache.get(key) : undefined
    if (cached !== undefined && cached.untilMs > this.#clock.monotonicMs()) return cached.place
    const found = await this.#objects.read(this.#bucket, key, 'merge')
    return { key, value: found?.value, byteLength: found?.byteLength ?? 0, found }
  }
}

/** @returns undefined for the directory. */
function segmentStart(value: Listing<unknown>): string | undefined {
  return value.kind === 'segment' ? value.from : undefined
}

function isSameEntry<D>(a: Entry<D>, b: Entry<D>): boolean {
  return (
    a.present === b.present && compareFreshness(a, b) === 0 && canonicalJson(a) === canonicalJson(b)
  )
}
