/** Builds a listing in one pass from sorted entries, with the same segment splits as the store. */

import type { Bucket } from '../../buckets/bucket.ts'
import type { Directory, Entry, Listing, Segment } from '../../buckets/listings/listing-schema.ts'
import {
  planRelocation,
  applyRelocation,
  segmentSizeLimit,
} from '../../buckets/listings/listing-split.ts'
import {
  countPresent,
  emptyDirectory,
  withSegmentCount,
  putEntries,
  segmentId,
  segmentKey,
} from '../../buckets/listings/listing.ts'
import { limits } from '../../src/common/limits.ts'

type Put = (key: string, bytes: Uint8Array) => void

export class ListingBuilder<D> {
  readonly #name: string
  readonly #bucket: Bucket<Listing<D>>
  readonly #put: Put
  readonly #clock: number
  #directory: Directory<D> = emptyDirectory()
  /** The last segment, which may still grow. */
  #open: Segment<D> | undefined
  #pending: Entry<D>[] = []
  #bytes = 0
  #openBytes = 0

  constructor(name: string, bucket: Bucket<Listing<D>>, put: Put, clock: number) {
    this.#name = name
    this.#bucket = bucket
    this.#put = put
    this.#clock = clock
  }

  /** @param entry - must sort after all previous entries. */
  add(entry: Entry<D>): void {
    this.#pending.push(entry)
    this.#bytes += JSON.stringify(entry).length
    if (this.#bytes > limits.segmentBytesMax) this.#relocate()
  }

  /** Writes the remaining data. @returns the listing's directory. */
  end(): Directory<D> {
    this.#flushPending()
    if (this.#open !== undefined) this.#close(this.#open)
    this.#put(this.#name, this.#bucket.encode(this.#directory))
    return this.#directory
  }

  #flushPending(): void {
    this.#directory = putEntries<Directory<D>, D>(this.#directory, this.#pending)
    this.#pending = []
  }

  #relocate(): void {
    this.#flushPending()
    const plan = planRelocation(this.#directory, this.#directory)
    if (plan === undefined) return
    this.#directory = applyRelocation<Directory<D>, D>(this.#directory, plan)
    const moved = this.#bytes / 2
    this.#bytes -= moved
    for (const move of plan.moves) {
      const isSame = this.#open?.from === move.from
      this.#openBytes = (isSame ? this.#openBytes : 0) + moved / plan.moves.length
      if (this.#open !== undefined && !isSame) this.#close(this.#open)
      this.#open = isSame ? putEntries<Segment<D>, D>(this.#open ?? move, move.entries) : move
      this.#count(this.#open)
    }
    if (this.#openBytes > segmentSizeLimit(this.#directory, limits.segmentBytesMax)) {
      this.#split()
    }
  }

  #split(): void {
    if (this.#open === undefined) return
    const plan = planRelocation<D>(this.#directory, this.#open)
    const [move, ...others] = plan?.moves ?? []
    if (plan === undefined || move === undefined || others.length > 0) return
    this.#directory = { ...this.#directory, segments: plan.directory.segments }
    this.#close(applyRelocation<Segment<D>, D>(this.#open, plan))
    this.#open = move
    this.#openBytes /= 2
    this.#count(move)
  }

  #close(segment: Segment<D>): void {
    this.#count(segment)
    this.#put(segmentKey(this.#name, segmentId(segment.from)), this.#bucket.encode(segment))
  }

  #count(segment: Segment<D>): void {
    const count = countPresent(this.#directory, segment)
    this.#directory = withSegmentCount(this.#directory, segment.from, count, this.#clock)
  }
}
