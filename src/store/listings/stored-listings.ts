/**
 * Reads and puts the objects of a listing: its directory and its segments (`buckets/listing-schema.ts`).
 *
 *     read the directory ─▶ put segments ─▶ put the directory, or read it again ─▶ split what is too large
 *
 * An entry is put where the directory says. The directory is read or put afterwards, in case another server
 * has split the segment meanwhile (`buckets/listing-split.ts`). Segments that are too large are split, and
 * entries in the wrong segment are moved.
 *
 * A write may start from objects cached a few seconds ago. The put's causal context makes this safe: another server's
 * intervening write comes back as a sibling and is merged.
 *
 * Invariant: no-op writes are skipped.
 */

import { canonicalJson } from '../../../buckets/canonical-json.ts'
import type { Directory, Entry, Listing, Segment } from '../../../buckets/listing-schema.ts'
import {
  absentMsMax,
  compact,
  compareFreshness,
  countPresent,
  emptyDirectory,
  emptySegment,
  entryKey,
  mergeDirectories,
  noteCount,
  segmentFor,
  putEntries,
  segmentId,
  segmentKey,
  straysOf,
} from '../../../buckets/listing.ts'
import {
  placesToCheck,
  planRelocation,
  relocated,
  type Relocation,
} from '../../../buckets/listing-split.ts'
import type { Bucket } from '../../../buckets/bucket.ts'
import { latestEntries } from '../../kernel/kept-answers.ts'
import { limits } from '../../kernel/limits.ts'
import type { Clock } from '../../kernel/ports.ts'
import { eachBounded } from '../../kernel/async.ts'
import type { MergedObject } from '../objects/merged-object.ts'
import type { Objects } from '../objects/read-merge-write.ts'
import type { StoreCore } from '../objects/core.ts'

/** Size and TTL of the cache of recently written objects, each up to 64 KiB. */
const warmPlaces = 128
const warmMs = 5_000

/** Computes the new entry from the stored one, or returns undefined to leave it unchanged. */
export type Renewal<D> = (stored: Entry<D> | undefined) => Entry<D> | undefined

export interface EntryChange<D> {
  /** The key of the entry (`entryKey`). */
  readonly key: string
  readonly sort: string
  readonly renew: Renewal<D>
}

/** The directory or a segment, as it was read for writing. */
interface ListingObject<D, L extends Listing<D>> {
  readonly key: string
  readonly value: L
  readonly byteLength: number
  readonly found: MergedObject<Listing<D>> | undefined
}

/** Maximum number of repeated splits per write. The next write continues the work. */
const relocationsMax = 8

/** A directory or segment as this server last put it. */
interface Warm<D> {
  readonly place: ListingObject<D, Listing<D>>
  readonly untilMs: number
}

export interface StoredListingsOptions<D> extends Pick<StoreCore, 'objects' | 'clock'> {
  readonly bucket: Bucket<Listing<D>>
  /** Collects the names of damaged listings for the sweeper to rebuild. */
  readonly lost: Set<string>
}

export class StoredListings<D> {
  readonly #bucket: Bucket<Listing<D>>
  readonly #objects: Objects
  readonly #clock: Clock
  readonly #lost: Set<string>
  readonly #warm = latestEntries<Warm<D>>(warmPlaces)

  constructor(options: StoredListingsOptions<D>) {
    this.#bucket = options.bucket
    this.#objects = options.objects
    this.#clock = options.clock
    this.#lost = options.lost
  }

  /** Marks a listing as new, so that its first write skips the read. */
  begin(name: string): void {
    const value = emptyDirectory<D>()
    this.#warmUp({ key: name, value, byteLength: 0, found: undefined })
  }

  forgetCached(): void {
    this.#warm.clear()
  }

  /** Writes the changed entries of one listing. @returns the resulting directory. */
  async write(
    name: string,
    changes: readonly EntryChange<D>[],
    isCached: boolean,
  ): Promise<{ readonly directory: Directory<D>; readonly isWritten: boolean }> {
    const read = await this.#readDirectory(name, isCached)
    const bySegment = new Map<string, EntryChange<D>[]>()
    const own: EntryChange<D>[] = []
    for (const each of changes) {
      const ref = segmentFor(read.value, each.sort)
      if (ref === undefined) own.push(each)
      else bySegment.set(ref.from, [...(bySegment.get(ref.from) ?? []), each])
    }
    const segments = await eachBounded([...bySegment], limits.storeConcurrency, ([from, group]) =>
      this.#putInSegment(name, from, group, isCached),
    )
    const counts = new Map(
      segments.map(({ value }) => [value.from, countPresent(read.value, value)]),
    )
    const next = this.#noteCounts(this.#renewed(read.value, own), counts)
    let directory = await this.#putPlace(read, next)
    let isWritten = directory.isWritten || segments.some((segment) => segment.isWritten)
    if (!directory.isWritten && segments.some((segment) => segment.isWritten)) {
      directory = { ...(await this.#readDirectory(name)), isWritten: false }
    }
    const settled = await this.#relocate(name, directory, segments)
    isWritten ||= settled.isWritten
    return { directory: settled.directory, isWritten }
  }

  async #putInSegment(
    name: string,
    from: string,
    group: readonly EntryChange<D>[],
    isCached: boolean,
  ): Promise<ListingObject<D, Segment<D>> & { readonly isWritten: boolean }> {
    const place = await this.#readSegment(name, from, isCached)
    return this.#putPlace(place, this.#renewed(place.value, group))
  }

  #renewed<L extends Listing<D>>(value: L, waiting: readonly EntryChange<D>[]): L {
    const stored = new Map(value.entries.map((entry) => [entryKey(entry), entry]))
    const now = this.#clock.nowMs()
    const entries = waiting.flatMap(({ key, renew }) => {
      const before = stored.get(key)
      const entry = renew(before)
      if (entry === undefined || (before !== undefined && isSameEntry(before, entry))) return []
      // `compact` drops tombstones after 30 days, so do not rewrite expired ones.
      const isForgotten = !entry.present && entry.clock < now - absentMsMax
      return isForgotten && before === undefined ? [] : [entry]
    })
    return entries.length === 0 ? value : putEntries<L, D>(value, entries)
  }

  async #putPlace<L extends Listing<D>>(
    place: ListingObject<D, L>,
    next: L,
  ): Promise<ListingObject<D, L> & { readonly isWritten: boolean }> {
    const isWhole = place.found === undefined || place.found.isUniform
    // Identity comparison suffices, because each earlier step returns the same object if it changed nothing.
    if (isWhole && next === place.value) return { ...place, isWritten: false }
    this.#warm.delete(place.key)
    const found = await this.#objects.putUnion<Listing<D>>(
      this.#bucket,
      place.key,
      compact(next, this.#clock.nowMs()),
      place.found,
    )
    const stored = { ...place, value: found.value as L, byteLength: found.byteLength, found }
    this.#warmUp(stored)
    return { ...stored, isWritten: true }
  }

  /** Splits segments that are too large, and moves misplaced entries: steps 1–4 of `listing-split.ts`. */
  async #relocate(
    name: string,
    start: ListingObject<D, Directory<D>>,
    touched: readonly ListingObject<D, Segment<D>>[],
  ): Promise<{ readonly directory: Directory<D>; readonly isWritten: boolean }> {
    let directory = start.value
    const known: readonly ListingObject<D, Listing<D>>[] = [start, ...touched]
    // Only oversized objects and those with misplaced entries need work.
    const next = known
      .filter(({ value, byteLength }) => {
        const isLarge = byteLength > limits.segmentBytesMax
        return isLarge || straysOf(directory, value).length > 0
      })
      .map(({ value }) => fromOf(value))
    let isWritten = false
    for (let round = 0; next.length > 0 && round < relocationsMax + touched.length; round++) {
      const from = next.shift()
      const place: Listing<D> =
        from === undefined ? directory : (await this.#readSegment(name, from)).value
      const plan = planRelocation(directory, place)
      if (plan === undefined) continue
      directory = await this.#carryOut(name, from, plan)
      isWritten = true
      next.push(...placesToCheck(directory, place, plan))
    }
    return { directory, isWritten }
  }

  async #carryOut(
    name: string,
    from: string | undefined,
    plan: Relocation<D>,
  ): Promise<Directory<D>> {
    const counts = new Map<string, number>()
    for (const move of plan.moves) {
      const key = segmentKey(name, segmentId(move.from))
      const { value } = await this.#objects.mergeInto<Listing<D>>(this.#bucket, key, move)
      counts.set(move.from, countPresent(plan.directory, value))
    }
    const fresh = await this.#readDirectory(name)
    const laidOut =
      from === undefined
        ? relocated<Directory<D>, D>(fresh.value, plan)
        : mergeDirectories(fresh.value, plan.directory)
    const { value } = await this.#putPlace(fresh, this.#noteCounts(laidOut, counts))
    if (from === undefined) return value
    const place = await this.#readSegment(name, from)
    const cut = await this.#putPlace(place, relocated<Segment<D>, D>(place.value, plan))
    const left = new Map([[from, countPresent(value, cut.value)]])
    const last = await this.#readDirectory(name)
    return (await this.#putPlace(last, this.#noteCounts(last.value, left))).value
  }

  #warmUp(place: ListingObject<D, Listing<D>>): void {
    this.#warm.set(place.key, { place, untilMs: this.#clock.monotonicMs() + warmMs })
  }

  #noteCounts(directory: Directory<D>, counts: ReadonlyMap<string, number>): Directory<D> {
    let noted = directory
    for (const [from, count] of counts) {
      noted = noteCount(noted, from, count, this.#clock.nowMs())
    }
    return noted
  }

  async #readDirectory(name: string, isCached = false): Promise<ListingObject<D, Directory<D>>> {
    const place = await this.#read(name, isCached)
    const { found, value } = place
    if (found !== undefined && (found.tombstones > 0 || found.unreadable.length > 0)) {
      this.#lost.add(name)
    }
    return { ...place, value: value?.kind === 'directory' ? value : emptyDirectory<D>() }
  }

  async #readSegment(
    name: string,
    from: string,
    isCached = false,
  ): Promise<ListingObject<D, Segment<D>>> {
    const place = await this.#read(segmentKey(name, segmentId(from)), isCached)
    const { value } = place
    return { ...place, value: value?.kind === 'segment' ? value : emptySegment<D>(from) }
  }

  async #read(
    key: string,
    isCached: boolean,
  ): Promise<
    Omit<ListingObject<D, Listing<D>>, 'value'> & { readonly value: Listing<D> | undefined }
  > {
    const warm = isCached ? this.#warm.get(key) : undefined
    if (warm !== undefined && warm.untilMs > this.#clock.monotonicMs()) return warm.place
    const found = await this.#objects.read(this.#bucket, key, 'merge')
    return { key, value: found?.value, byteLength: found?.byteLength ?? 0, found }
  }
}

/** @returns undefined for the directory. */
function fromOf(value: Listing<unknown>): string | undefined {
  return value.kind === 'segment' ? value.from : undefined
}

function isSameEntry<D>(a: Entry<D>, b: Entry<D>): boolean {
  return (
    a.present === b.present && compareFreshness(a, b) === 0 && canonicalJson(a) === canonicalJson(b)
  )
}
