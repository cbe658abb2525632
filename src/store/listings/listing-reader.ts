/**
 * Reads listings. A page needs the directory and a bounded number of segments, regardless of the listing's length.
 *
 * A missing listing counts as empty only if its primaries confirm that (`../objects/replica-reader.ts`). Otherwise, or if it
 * is unreadable or partial, the read fails so that a cached page is served instead of an incomplete one.
 */

import type { Bucket } from '../../../buckets/bucket.ts'
import {
  countWithin,
  findBoundarySegments,
  findSegmentsToVerify,
  measureSegment,
  planPage,
  assemblePage,
  latestLiveEntries,
  type Page,
  type PageRequest,
  type SegmentUsage,
} from '../../../buckets/listings/listing-pages.ts'
import type {
  Directory,
  Entry,
  Listing,
  Segment,
  SegmentRef,
} from '../../../buckets/listings/listing-schema.ts'
import {
  countPresent,
  emptyDirectory,
  segmentKey,
  sortTime,
  findMisplacedEntries,
} from '../../../buckets/listings/listing.ts'
import { mapConcurrent, prefetch } from '../../common/concurrency/async.ts'
import { isId } from '../../common/encoding/ids.ts'
import { limits } from '../../common/limits.ts'
import { foundObject, type Lookup } from '../../common/cluster/lookup.ts'
import type { ReadTuning } from '../blog/blog.ts'
import { unsettled, type ClusterState } from '../objects/cluster-state.ts'
import { unknownCursor } from '../objects/keys.ts'
import { assertReadable, type MergedObject } from '../objects/merged-object.ts'
import type { ReadPurpose } from '../objects/quorums.ts'
import type { Objects } from '../objects/objects.ts'
import { requireKnown } from '../objects/replica-reader.ts'

/** The directory or one segment of a listing. */
export interface ListingPart<D> {
  /** `damaged` means missing or corrupt. The next write resolves `siblings`. */
  readonly state: 'intact' | 'siblings' | 'damaged'
  /** Includes tombstones and misplaced entries. */
  readonly entries: readonly Entry<D>[]
  /** The number of live entries that belong here. */
  readonly count: number
  /** Its first sort key, if it has a wrong count or misplaced entries. The next write there repairs it. */
  readonly inconsistentAt: string | undefined
}

export interface PageRead<D> {
  readonly page: Page<D>
  /** The time of the first entry that the request's `below` hides, epoch ms. */
  readonly nextShowingMs: number | undefined
  /** The objects that the page was built from, including their tombstones. */
  readonly directory: Directory<D>
  readonly segments: readonly Segment<D>[]
  /** A segment was found to be missing or corrupt, and awaits its rebuild. */
  readonly isDamaged: boolean
}

type Found<D> = MergedObject<Listing<D>> | undefined

/** Segments that a scan reads concurrently. Kept low, because several scans run at a time. */
const scanConcurrency = 2

export class ListingReader<D> {
  readonly #bucket: Bucket<Listing<D>>
  readonly #objects: Objects
  readonly #cluster: ClusterState
  readonly #damaged: Set<string>

  /** @param options.lost - collects the names of damaged listings for the sweeper to rebuild. */
  constructor(options: {
    readonly bucket: Bucket<Listing<D>>
    readonly objects: Objects
    readonly cluster: ClusterState
    readonly lost: Set<string>
  }) {
    this.#bucket = options.bucket
    this.#objects = options.objects
    this.#cluster = options.cluster
    this.#damaged = options.lost
  }

  /** @throws OperationError `BLOG_UNSETTLED`, `BLOG_UNREADABLE_VALUE` */
  async directory(name: string, purpose: ReadPurpose, tuning?: ReadTuning): Promise<Directory<D>> {
    const found =
      purpose === 'expectAbsent'
        ? await this.#objects.read(this.#bucket, name, purpose, tuning)
        : requireComplete(name, await this.#objects.lookUp(this.#bucket, name, purpose, tuning))
    return this.#toDirectory(name, found)
  }

  #toDirectory(name: string, found: Found<D>): Directory<D> {
    if (found !== undefined && found.value === undefined) this.#damaged.add(name)
    if (found !== undefined) assertReadable(this.#objects.at(this.#bucket.type, name), found)
    return found?.value?.kind === 'directory' ? found.value : emptyDirectory<D>()
  }

  async page(
    name: string,
    request: PageRequest,
    tuning?: ReadTuning,
    purpose: 'page' | 'expectAbsent' = 'page',
  ): Promise<PageRead<D>> {
    const directory = await this.directory(name, purpose, tuning)
    const boundarySegments = await this.segments(
      name,
      findBoundarySegments(directory, request),
      'page',
      tuning,
    )
    const counted = new Map(
      [...boundarySegments].map(([id, segment]) => [id, countWithin(directory, segment, request)]),
    )
    const segments = new Map(boundarySegments)
    const load = async (refs: readonly SegmentRef[]): Promise<void> => {
      const unread = refs.filter(({ id }) => !segments.has(id))
      for (const [id, segment] of await this.segments(name, unread, 'page', tuning))
        segments.set(id, segment)
    }
    const measured = new Map<string, SegmentUsage>()
    let plan = planPage(directory, request, counted)
    // The plan grows if its segments hold fewer entries than it assumed.
    for (let added = plan.segments; added.length > 0;) {
      await load(added)
      if (!plan.hasMore) break
      for (const { id } of added)
        measured.set(id, measureSegment(directory, segments.get(id), request))
      plan = planPage(directory, request, counted, measured)
      added = plan.segments.filter(({ id }) => !measured.has(id))
    }
    const unverified = findSegmentsToVerify(plan)
    if (unverified.length > 0) await load(unverified)
    return {
      page: assemblePage(directory, plan, segments),
      directory,
      segments: [...segments.values()],
      isDamaged: this.#damaged.has(name),
      nextShowingMs: nextShowingMs(directory, boundarySegments.values(), request.below),
    }
  }

  /** All present entries, with as many reads as it takes. */
  async all(name: string, purpose: ReadPurpose): Promise<readonly Entry<D>[]> {
    const directory = await this.directory(name, purpose)
    const segments = await this.segments(name, directory.segments, purpose)
    return latestLiveEntries([directory, ...segments.values()].flatMap(({ entries }) => entries))
  }

  /** Streams the directory and then each segment from a quorum, because a whole listing may take gigabytes. */
  async *scan(name: string): AsyncGenerator<ListingPart<D>> {
    const stored = requireComplete(name, await this.#objects.lookUpUncached(this.#bucket, name))
    const directory = this.#toDirectory(name, stored)
    const describe = (value: Listing<D>, found: Found<D>, ref?: SegmentRef): ListingPart<D> => {
      const count = countPresent(directory, value)
      const isConsistent =
        count === (ref?.count ?? count) && findMisplacedEntries(directory, value).length === 0
      const inconsistentAt = isConsistent ? undefined : (ref?.from ?? directory.floor)
      return { state: classifyPart(found), entries: value.entries, count, inconsistentAt }
    }
    yield describe(directory, stored)
    yield* prefetch(directory.segments, scanConcurrency, async (ref): Promise<ListingPart<D>> => {
      const found = foundObject(
        await this.#objects.lookUpUncached(this.#bucket, segmentKey(name, ref.id)),
      )
      const segment = await this.#toSegment(name, ref, found)
      return segment === undefined
        ? { state: 'damaged', entries: [], count: 0, inconsistentAt: undefined }
        : describe(segment, found, ref)
    })
  }

  /** Segments of a listing by their ids, without missing or damaged ones. */
  async segments(
    name: string,
    refs: Directory<D>['segments'],
    purpose: ReadPurpose,
    tuning?: ReadTuning,
  ): Promise<ReadonlyMap<string, Segment<D>>> {
    const read = await mapConcurrent(refs, limits.storeConcurrency, async (ref) => {
      const key = segmentKey(name, ref.id)
      const found = await this.#objects.read(this.#bucket, key, purpose, tuning)
      const segment = await this.#toSegment(name, ref, found)
      return segment === undefined ? [] : [[ref.id, segment] as const]
    })
    return new Map(read.flat())
  }

  async #toSegment(
    name: string,
    ref: SegmentRef,
    found: Found<D>,
  ): Promise<Segment<D> | undefined> {
    if (found?.value?.isPartial === true) throw unsettled(`part of the listing ${name}`)
    if (found?.value?.kind === 'segment') return found.value
    // The directory names this segment, so it exists.
    if (found === undefined)
      await this.#cluster.assertSettled(`segment ${segmentKey(name, ref.id)}`)
    // The segment is corrupt or was deleted manually. The rest of the listing can still be shown.
    this.#damaged.add(name)
    return undefined
  }
}

/** @throws OperationError `BLOG_UNSETTLED` unless the directory is complete or absent. */
function requireComplete<D>(name: string, lookup: Lookup<MergedObject<Listing<D>>>): Found<D> {
  const found = requireKnown(lookup, `the listing ${name}`)
  if (found?.value?.isPartial === true) throw unsettled(`part of the listing ${name}`)
  return found
}

function classifyPart(found: Found<unknown>): ListingPart<unknown>['state'] {
  if (found === undefined) return 'intact'
  if (found.unreadable.length > 0 || found.tombstones > 0) return 'damaged'
  if (found.isUniform) return 'intact'
  return (found.value?.entries.length ?? 0) === 0 ? 'damaged' : 'siblings'
}

/** @param boundarySegments - the segments that `below` falls within. */
function nextShowingMs(
  directory: Directory<unknown>,
  boundarySegments: Iterable<Segment<unknown>>,
  below: string | undefined,
): number | undefined {
  if (below === undefined) return undefined
  const entries = [directory, ...boundarySegments].flatMap((object) => object.entries)
  const hidden = [
    ...latestLiveEntries(entries.filter((entry) => entry.sort >= below)).map((entry) => entry.sort),
    ...directory.segments.filter((ref) => ref.from >= below).map((ref) => ref.from),
  ]
  const first = hidden.reduce<string | undefined>(
    (least, sort) => (least === undefined || sort < least ? sort : least),
    undefined,
  )
  return first === undefined ? undefined : sortTime(first)
}

/** A sort key, followed by NUL if the next page starts just after it. */
const cursorShape = /^\d{17}:([0-9A-Z]{26})\u0000?$/

/** @throws OperationError `BLOG_BAD_REQUEST` for a malformed cursor, which would otherwise select an arbitrary page. */
export function assertCursor(cursor: string | undefined): void {
  if (cursor === undefined) return
  const id = cursorShape.exec(cursor)?.[1]
  if (id === undefined || !isId(id)) throw unknownCursor(cursor)
}
