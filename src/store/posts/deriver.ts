/**
 * Derives a stored post's slug claims, listing entries and empty thread.
 *
 *     post ──▶ slugs ──taken?──▶ a numbered slug is saved in the post, and derived instead
 *       ├────▶ all, month/…, tag/… ──counts──▶ catalog/months, catalog/tags
 *       └────▶ an empty thread, when it is first published
 *
 * Imports use `deriveBatched`, which claims slugs immediately and defers listings to `flush`.
 *
 * Derivation uses only the stored, merged post and skips no-op writes, so any server can repeat it at any time.
 */

import type { LRUCache } from 'lru-cache'

import type { PostRow as ShownPost } from '../../../buckets/indexes/bucket.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import type { Entry } from '../../../buckets/listings/listing-schema.ts'
import {
  addRevision,
  classifyRevision,
  mergePosts,
  postClock,
  rejectSlug,
} from '../../../buckets/posts/bucket.ts'
import { isRetracted } from '../../../buckets/posts/retractions.ts'
import { makeRevision, type PostValue, type Revision } from '../../../buckets/posts/schema.ts'
import { changedAt } from '../../../buckets/posts/view.ts'
import { postRows } from '../../../mapreduce/rows.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { isHash } from '../../common/encoding/ids.ts'
import { limits } from '../../common/limits.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import type { Log } from '../../common/ports.ts'
import type { ListingName, StoreChange } from '../blog/blog.ts'
import type { FlushResult, ListingWriter, WriteMode } from '../listings/listing-writer.ts'
import { parseListingKey } from '../listings/listings.ts'
import { currentMemberships, relationsByListing, slugOfListing } from '../listings/relations.ts'
import type { EventStream } from '../objects/event-stream.ts'
import type { ClusterState } from '../objects/cluster-state.ts'
import type { EmptyThreads } from './empty-threads.ts'
import type { History } from './history.ts'
import type { SavePlan } from './post-save.ts'
import { toPostUpdate, type MergedPost } from './merged-post.ts'
import type { PostSource } from './post-source.ts'
import type { PostWriter, PostWriteResult } from './post-writer.ts'
import { uniqueSlug, type ClaimOptions, type Slugs } from './slugs.ts'

export interface DeriveResult {
  readonly merged: MergedPost
  readonly isWritten: boolean
}

export interface RederiveResult extends Pick<DeriveResult, 'isWritten'> {
  /** The post is as an import stored it. */
  readonly isImported?: boolean
}

interface SlugOptions extends Partial<Pick<ClaimOptions, 'isSlugImplicit'>> {
  /** The slug to try again, because the post is being published with a numbered one. */
  readonly requestedSlug?: string | undefined
  /** Called as soon as the slug is claimed. */
  readonly onSlugClaimed?: (merged: MergedPost) => void
}

/** A post whose listings are written by the next `flush`. */
interface BatchedPost {
  readonly id: string
  readonly clock: number
  readonly change: StoreChange
}

/** Numbered slugs tried per save. An attempt fails only if another post claims the same number concurrently. */
const slugRetriesMax = 5

/** How often a claim to one slug is retried after it collides with a concurrent claim. */
const collisionRetriesMax = 5

/** An import renames a post whose slug is taken. */
const importActors: ReadonlySet<string> = new Set([systemActors.importer, systemActors.slugs])

/** The options for claiming a slug that the store chose. */
const automaticClaim: ClaimOptions = { isBlind: false, isSave: true, isSlugImplicit: true }

export class PostDeriver {
  readonly #slugs: Slugs
  readonly #writer: PostWriter
  readonly #source: PostSource
  readonly #history: History
  readonly #listings: ListingWriter<ShownPost>
  readonly #threads: EmptyThreads
  readonly #events: EventStream
  readonly #log: Log
  readonly #cluster: ClusterState
  /** `<type>/<key>` → the `changed_int` that was derived last: the sweeper skips unchanged ones. */
  readonly #derived: LRUCache<string, number>
  /** Posts for which something could not be written. The next `flush` or the sweeper tries again. */
  readonly #failed = new Set<string>()
  /** Derivations in progress. */
  readonly #running = new Set<Promise<unknown>>()
  #batched: BatchedPost[] = []

  constructor(options: {
    slugs: Slugs
    writer: PostWriter
    source: PostSource
    history: History
    listings: ListingWriter<ShownPost>
    threads: EmptyThreads
    events: EventStream
    log: Log
    cluster: ClusterState
    derived: LRUCache<string, number>
  }) {
    this.#slugs = options.slugs
    this.#writer = options.writer
    this.#source = options.source
    this.#history = options.history
    this.#listings = options.listings
    this.#threads = options.threads
    this.#events = options.events
    this.#log = options.log
    this.#cluster = options.cluster
    this.#derived = options.derived
  }

  /**
   * @param isNewPost - the post was created by this request.
   * @param mode - `fresh` for sweeps and index jobs, which look for damage.
   * @returns the post, with a new slug if the requested one was taken.
   */
  derive(
    merged: MergedPost,
    isNewPost: boolean,
    mode: WriteMode = 'cached',
    slug: SlugOptions = {},
  ): Promise<DeriveResult> {
    const running = this.#derive(merged, isNewPost, mode, slug)
    const { id } = merged.value
    this.#running.add(running)
    const end = (hasFailed: boolean): void => {
      this.#running.delete(running)
      if (hasFailed && this.#failed.size < limits.sweepRemembered) this.#failed.add(id)
      else this.#failed.delete(id)
    }
    running.then(
      () => end(false),
      () => end(true),
    )
    return running
  }

  /** Whether this server has yet to derive this version, and can do so without writing the post back first. */
  isDue(merged: MergedPost): boolean {
    const { value } = merged
    const isDerived = this.#derived.get(`posts/${value.id}`) === postClock(value)
    return !isDerived && merged.isDerivable && this.#source.isComplete(merged)
  }

  /** Reads and merges the post, writes it back if needed, and rederives everything. */
  async rederive(id: string, mode: WriteMode = 'fresh'): Promise<RederiveResult | undefined> {
    const written = await this.#writer.reconcile(id)
    if (written === undefined || 'isErased' in written) return written
    if (written.changed) this.#events.emit(postChange(written.merged))
    const derived = await this.derive(written.merged, false, mode)
    const isImported =
      !written.changed &&
      written.merged.value.heads.every((head) => 'author' in head && importActors.has(head.author))
    return { ...derived, isWritten: derived.isWritten || written.changed, isImported }
  }

  /** Like `derive`, but defers listing writes to the next `flush`. */
  async deriveBatched(
    merged: MergedPost,
    isNewPost: boolean,
    slug: SlugOptions,
  ): Promise<MergedPost> {
    try {
      return (await this.derive(merged, isNewPost, 'batched', slug)).merged
    } catch (error) {
      ignoreStoreError(error)
      return merged
    }
  }

  /** The next `flush` derives this post again, if it is stored. */
  rederiveAtFlush(id: string): void {
    this.#failed.add(id)
  }

  /**
   * Writes the listings of all batched posts and retries failed derivations.
   *
   * @throws StoreError. The next `flush` retries the remaining work.
   */
  async flush(): Promise<void> {
    const batched = this.#batched
    this.#batched = []
    try {
      await Promise.all([this.#threads.flush(), this.#listings.flush()])
      await mapConcurrent([...this.#failed], limits.sweepBatch, async (id) => {
        await this.rederive(id)
        this.#failed.delete(id)
      })
    } catch (error) {
      this.#batched = [...batched, ...this.#batched]
      throw error
    }
    for (const { id, clock, change } of batched) {
      this.#derived.set(`posts/${id}`, clock)
      this.#events.emit(change)
    }
  }

  async idle(): Promise<void> {
    while (this.#running.size > 0) await Promise.allSettled(this.#running)
  }

  async #derive(
    merged: MergedPost,
    isNewPost: boolean,
    mode: WriteMode,
    { isSlugImplicit = false, requestedSlug, onSlugClaimed }: SlugOptions,
  ): Promise<DeriveResult> {
    if (!merged.isDerivable)
      return { merged, isWritten: mode === 'cached' && (await this.#delist(merged)) }
    const claimed = await this.#claim(merged, {
      isBlind: isNewPost && mode === 'batched',
      isSave: mode !== 'fresh',
      isSlugImplicit,
    })
    const claimResult =
      requestedSlug === undefined ? claimed : await this.#reclaim(claimed, requestedSlug)
    onSlugClaimed?.(claimResult.merged)
    const { value, view } = claimResult.merged
    const { id } = value
    const clock = postClock(value)
    this.#events.emit({ kind: 'seen', update: toPostUpdate(claimResult.merged) })
    const isPublished = view.fields.status === 'published'
    const puts = postEntries(claimResult.merged).map(([listing, entry]) =>
      mode === 'fresh'
        ? this.#repairEntry(listing, entry, value)
        : this.#listings.put(listing, entry, mode, containedIn(value)),
    )
    if (mode === 'batched') {
      if (isPublished && isNewPost) this.#threads.openLater(id)
      else if (isPublished) await this.#threads.open(id, false)
      this.#batched.push({ id, clock, change: postChange(claimResult.merged) })
      return claimResult
    }
    // By the time a new draft is published, its thread is no longer known to be new.
    const needsThread = isPublished || (isNewPost && !this.#cluster.isSettled())
    const [isOpened, ...flushed] = await Promise.all([
      needsThread ? this.#threads.open(id, isNewPost) : false,
      ...puts,
    ])
    // If primaries did not respond, a count or thread may have been skipped. The next sweep writes it.
    if (!this.#cluster.hasRecentTimeout()) this.#derived.set(`posts/${id}`, clock)
    const isWritten = claimResult.isWritten || flushed.some((result) => result.isWritten)
    if (isWritten) this.#events.emit(postChange(claimResult.merged))
    return { merged: claimResult.merged, isWritten: isWritten || isOpened }
  }

  /**
   * Also replaces an entry that was derived from a merge which the post never received (`stored-merge.ts`). Its clock can
   * be the later one, but it adds nothing to its parents.
   */
  async #repairEntry(
    listing: string,
    entry: Entry<ShownPost>,
    value: PostValue,
  ): Promise<FlushResult> {
    const isContained = containedIn(value)
    let blocking: string | undefined
    const result = await this.#listings.put(listing, entry, 'fresh', (version) => {
      blocking = isContained(version) ? undefined : version
      return blocking === undefined
    })
    if (blocking === undefined || !isHash(blocking)) return result
    const merge = await this.#history.revision(value.id, blocking)
    if (merge?.author !== systemActors.merge) return result
    if (merge.parents.length < 2 || !merge.parents.every(isContained)) return result
    return this.#listings.put(listing, entry, 'fresh', (version) => version === merge.id)
  }

  /** A pending view or partial value lacks some changes, so only its retractions are applied to derived data. */
  async #delist(merged: MergedPost): Promise<boolean> {
    const hiding = ['unpublished', 'unlisted', 'postponed'] as const
    if (!hiding.some((retraction) => isRetracted(merged.view.fields, retraction))) return false
    const flushed = await Promise.all(
      postEntries(merged)
        .filter(([, entry]) => !entry.present)
        .map(([listing, entry]) =>
          this.#listings.put(listing, entry, 'cached', containedIn(merged.value)),
        ),
    )
    const isWritten = flushed.some((result) => result.isWritten)
    if (isWritten) this.#events.emit(postChange(merged))
    return isWritten
  }

  /**
   * Claims the post's slug, or else another.
   * @param fallback - tried before the numbered slugs.
   */
  async #claim(start: MergedPost, first: ClaimOptions, fallback?: string): Promise<DeriveResult> {
    const requestedSlug = start.view.fields.slug
    let merged = start
    let isWritten = false
    for (let retries = 0; ; retries++) {
      const claimed = await this.#claimCurrentSlug(merged, retries === 0 ? first : automaticClaim)
      merged = claimed.merged
      isWritten ||= claimed.isWritten
      if (!claimed.isLost || retries > slugRetriesMax) return { merged, isWritten }
      const preferred = retries === 0 ? fallback : undefined
      const slug =
        retries === slugRetriesMax
          ? uniqueSlug(requestedSlug, merged.value.id)
          : (preferred ?? (await this.#slugs.numbered(requestedSlug, merged, this.#source)))
      const written = await this.#changeSlug(merged, slug, 'rejected')
      if (written === undefined || !written.merged.isDerivable) return { merged, isWritten }
      merged = written.merged
      isWritten = true
    }
  }

  /** Writes the post's claims, and retries after a collision (see `slugs.ts`). */
  async #claimCurrentSlug(
    merged: MergedPost,
    options: ClaimOptions,
    attempt = 0,
  ): Promise<DeriveResult & { readonly isLost: boolean }> {
    const { collision, losers, ...result } = await this.#slugs.claimAll(
      merged,
      this.#source,
      options,
    )
    for (const loser of losers) this.#rederiveLater(loser)
    if (collision === undefined || attempt === collisionRetriesMax) return { ...result, merged }
    // An ended claim cannot be reopened. The post records a new period first, so that a sweep can claim it after a crash.
    const renewed = await this.#writer.update(merged.value.id, (current): SavePlan => {
      if (!current.isDerivable || current.view.fields.slug !== collision.key)
        return { kind: 'nothing' }
      // `current` may come from a stale replica that has no record of the colliding claim, so add that claim as ended.
      const slugs = [{ slug: collision.key, sinceMs: collision.claim.sinceMs, untilMs: 0 }]
      const ended = mergePosts(current.value, { ...current.value, slugs })
      const next = this.#source.complete(current.with(rejectSlug(ended, collision.key)))
      return { kind: 'put', next, newRevisions: [], merge: 'none' }
    })
    if (renewed?.changed !== true || !renewed.merged.isDerivable) return { ...result, merged }
    await this.#slugs.withdraw(collision, attempt)
    const retried = await this.#claimCurrentSlug(
      renewed.merged,
      { ...options, isBlind: false },
      attempt + 1,
    )
    return { ...retried, isWritten: true }
  }

  /** Moves the post to the slug that it requested, if that has become free. Its numbered slug then redirects. */
  async #reclaim(claimed: DeriveResult, slug: string): Promise<DeriveResult> {
    const { merged } = claimed
    if (!(await this.#slugs.hasBecomeFree(slug, merged, this.#source))) return claimed
    const moved = await this.#changeSlug(merged, slug, 'redirects')
    if (moved?.changed !== true || !moved.merged.isDerivable) return claimed
    const result = await this.#claim(moved.merged, automaticClaim, merged.view.fields.slug)
    return { ...result, isWritten: true }
  }

  /**
   * Saves a slug that the store chose.
   * @param previous - what becomes of the slug that it replaces.
   */
  async #changeSlug(
    merged: MergedPost,
    slug: string,
    previous: 'rejected' | 'redirects',
  ): Promise<PostWriteResult | undefined> {
    const { id } = merged.value
    const replaced = merged.view.fields.slug
    return this.#writer.update(id, async (current, nowMs): Promise<SavePlan> => {
      const { view, value } = current
      if (view.isPending || view.fields.slug !== replaced) return { kind: 'nothing' }
      const revision: Revision = makeRevision({
        parents: view.heads,
        fields: { ...view.fields, slug },
        author: systemActors.slugs,
        conflicts: view.conflicts,
        clock: nextClock(nowMs, [postClock(value)]),
        savedAtMs: nowMs,
      })
      const renamed = addRevision(
        previous === 'rejected' ? rejectSlug(value, replaced) : value,
        revision,
      )
      const next = this.#source.complete(await this.#source.merged(renamed))
      return { kind: 'put', next, newRevisions: [revision], merge: 'none' }
    })
  }

  #rederiveLater(id: string): void {
    const running = this.rederive(id).catch((error: unknown) => {
      this.#log.write('warn', 'failed to assign a new slug after a collision', {
        id,
        error: String(error),
      })
    })
    this.#running.add(running)
    void running.then(() => this.#running.delete(running))
  }
}

/** Tests whether the post contains the version of a listing entry. */
function containedIn(value: PostValue): (version: string) => boolean {
  return (version) =>
    version.split('.').every((head) => classifyRevision(value, head) !== undefined)
}

/** The post's entry for every listing that it is in, or was in before. */
export function postEntries(
  merged: MergedPost,
): readonly (readonly [listing: string, entry: Entry<ShownPost>])[] {
  const { value, view } = merged
  const row = toPostRow(merged)
  const byListing = relationsByListing(view.fields, value.places)
  const memberships = currentMemberships(view.fields, byListing)
  const rows = postRows({ ...value, fields: view.fields, clock: view.clock }, memberships)
  return rows.map(([listing, sort, id, clock, version, present]) => {
    const relations = byListing.get(listing)
    const data = relations === undefined ? row : { ...row, relations }
    const entry = { id, sort, clock, version, present: present === 1 }
    return [listing, { ...entry, data: present === 1 ? data : null }]
  })
}

function toPostRow(merged: MergedPost): ShownPost {
  const { fields } = merged.view
  return {
    slug: fields.slug,
    title: fields.title,
    summary: fields.summary,
    tags: fields.tags,
    ...(fields.tagNames === undefined ? {} : { tagNames: fields.tagNames }),
    kind: fields.kind,
    author: fields.author,
    publishedAt: fields.publishedAt ?? '',
    updatedAt: changedAt(merged.view),
    ...(fields.carries === undefined ? {} : { carries: fields.carries }),
    ...(fields.canonicalUrl === undefined ? {} : { canonicalUrl: fields.canonicalUrl }),
  }
}

export function postChange(merged: MergedPost): StoreChange {
  const names = new Map<string, ListingName>()
  const related = new Set<string>()
  for (const { index } of merged.value.places) {
    const name = parseListingKey(index)
    if (name !== undefined) names.set(index, name)
    const slug = slugOfListing(index)
    if (slug !== undefined) related.add(slug)
  }
  const isIsolated = merged.value.places.length === 0 && merged.view.fields.status !== 'published'
  return {
    kind: 'post',
    id: merged.value.id,
    slugs: [...new Set(merged.value.slugs.map((claim) => claim.slug))],
    listings: [...names.values()],
    related: [...related],
    ...(isIsolated && { isIsolated }),
  }
}
