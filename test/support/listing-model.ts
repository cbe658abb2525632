/**
 * Models a listing that several servers write and split concurrently in a store with siblings. Each server performs one
 * read or put per step, in any interleaving.
 */

import {
  partsToRecheck,
  planRelocation,
  applyRelocation,
} from '../../buckets/listings/listing-split.ts'
import {
  compareFreshness,
  emptyDirectory,
  emptySegment,
  entryKey,
  mergeListings,
  segmentFor,
  putEntries,
  mergeEntries,
} from '../../buckets/listings/listing.ts'
import type { Directory, Entry, Listing, Segment } from '../../buckets/listings/listing-schema.ts'

export type Row = number
type Process = Generator<undefined, void>

/** The directory's key is `''`, and a segment's key is `@<from>`. */
const directoryKey = ''
const segmentKey = (from: string): string => `@${from}`

export class ListingModel {
  /** The siblings of each key with their dots, as in Riak. */
  readonly objects: Map<string, { dot: number; value: Listing<Row> }[]> = new Map()
  /** The newest acknowledged entry of each register. */
  readonly acknowledged: Map<string, Entry<Row>> = new Map()
  readonly #bytesMax: number
  #dots = 0

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax
  }

  read(key: string): { value: Listing<Row> | undefined; context: ReadonlySet<number> } {
    const siblings = this.objects.get(key) ?? []
    const values = siblings.map((sibling) => sibling.value)
    const value = values.length === 0 ? undefined : values.reduce(mergeListings)
    return { value, context: new Set(siblings.map((sibling) => sibling.dot)) }
  }

  directory(): Directory<Row> {
    return (this.read(directoryKey).value ?? emptyDirectory()) as Directory<Row>
  }

  segment(from: string): Segment<Row> {
    return (this.read(segmentKey(from)).value ?? emptySegment(from)) as Segment<Row>
  }

  segments(): ReadonlyMap<string, Segment<Row>> {
    return new Map(this.directory().segments.map((ref) => [ref.id, this.segment(ref.from)]))
  }

  /** Writes an entry, then checks that it is still in the segment that readers would use. */
  *write(entry: Entry<Row>): Process {
    for (let segmentStart: string | undefined | null = null; ;) {
      const directory = this.directory()
      yield
      const ref = segmentFor(directory, entry.sort)
      if (segmentStart === ref?.from) return
      segmentStart = ref?.from
      if (segmentStart === undefined) {
        yield* this.#change(directoryKey, emptyDirectory(), (value) => putEntries(value, [entry]))
      } else {
        yield* this.#change(segmentKey(segmentStart), emptySegment(segmentStart), (value) =>
          putEntries(value, [entry]),
        )
      }
      const known = this.acknowledged.get(entryKey(entry))
      if (known === undefined || compareFreshness(entry, known) > 0) {
        this.acknowledged.set(entryKey(entry), entry)
      }
    }
  }

  /** Splits oversized segments and relocates misplaced entries, following `planRelocation`. */
  *cut(from?: string): Process {
    const toCheck: (string | undefined)[] = [from]
    for (let rounds = 0; toCheck.length > 0 && rounds < 100; rounds++) {
      const segmentStart = toCheck.shift()
      const directory = this.directory()
      yield
      const value = segmentStart === undefined ? directory : this.segment(segmentStart)
      yield
      const plan = planRelocation(directory, value, this.#bytesMax)
      if (plan === undefined) continue
      for (const move of plan.moves) {
        yield* this.#change(segmentKey(move.from), emptySegment(move.from), (stored) => ({
          ...stored,
          entries: mergeEntries(stored.entries, move.entries),
        }))
      }
      yield* this.#change(directoryKey, emptyDirectory(), (fresh) => applyRelocation(fresh, plan))
      if (segmentStart !== undefined) {
        yield* this.#change(segmentKey(segmentStart), emptySegment(segmentStart), (fresh) =>
          applyRelocation(fresh, plan),
        )
      }
      toCheck.push(...partsToRecheck(this.directory(), value, plan))
    }
  }

  *#change(
    key: string,
    empty: Listing<Row>,
    change: (value: Listing<Row>) => Listing<Row>,
  ): Process {
    const { value, context } = this.read(key)
    yield
    const next = change(value ?? empty)
    const concurrent = (this.objects.get(key) ?? []).filter((sibling) => !context.has(sibling.dot))
    this.objects.set(key, [...concurrent, { dot: ++this.#dots, value: next }])
    yield
  }

  /** The newest entry of each register across all stored objects. */
  stored(): ReadonlyMap<string, Entry<Row>> {
    const values = [...this.objects.values()].flat().flatMap(({ value }) => value.entries)
    return new Map(mergeEntries(values, []).map((entry) => [entryKey(entry), entry]))
  }
}

/** Runs the processes in the order given by `picks`, then runs each to completion. */
export function interleave(
  processes: readonly Process[],
  picks: readonly (readonly [who: number, steps: number])[],
  afterEach: () => void = () => undefined,
): void {
  let running = [...processes]
  const step = (task: Process): void => {
    if (task.next().done === true) running = running.filter((other) => other !== task)
    afterEach()
  }
  for (const [who, steps] of picks) {
    const task = running[who % running.length]
    for (let n = 0; n < steps && task !== undefined && running.includes(task); n++) {
      step(task)
    }
  }
  while (running.length > 0) step(running[0]!)
}
