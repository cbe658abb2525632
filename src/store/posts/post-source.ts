/**
 * Reads and writes post objects, ordering the puts so that no revision is lost.
 *
 *     revisions ◀──1── heads that the new value no longer has
 *     posts     ◀──2── the new value, in the place of what was read
 *     revisions ◀──2── the new head, at the same time
 *
 * Invariant: a post records its slugs and listing memberships (`places`) before they are derived, so a later save knows
 * every listing to remove it from.
 */

import { nextClock, type Lineage } from '../../../buckets/lattice.ts'
import { pickPostFields } from '../../../buckets/post-fields.ts'
import { listPostTexts } from '../../../buckets/post-text.ts'
import {
  addMemberships,
  dropSupersededHeads,
  droppedHeads,
  fitHeads,
  holdSlug,
  newPost,
  posts as postBucket,
  postClock,
} from '../../../buckets/posts/bucket.ts'
import { hasPlaceholders } from '../../../buckets/posts/deferred.ts'
import { isRetracted } from '../../../buckets/posts/retractions.ts'
import { isReference, revisions } from '../../../buckets/posts/schema.ts'
import type { Revision, PostValue } from '../../../buckets/posts/schema.ts'
import { findSupersededHeads, view, changedAt, type View } from '../../../buckets/posts/view.ts'
import { assert, OperationError } from '../../kernel/errors.ts'
import { isId } from '../../kernel/ids.ts'
import { limits } from '../../kernel/limits.ts'
import type { Log } from '../../kernel/ports.ts'
import type { ReadTuning, WriteTuning, PostView, PostUpdate } from '../blog/blog.ts'
import { currentMemberships, relationsByListing } from '../listings/relations.ts'
import { unsettled } from '../objects/cluster-state.ts'
import type { StoreCore } from '../objects/core.ts'
import { isSame, type MergedObject } from '../objects/merged-object.ts'
import type { PrimaryQuorum } from '../objects/partial-values.ts'
import type { ReadPurpose } from '../objects/quorums.ts'
import type { Objects } from '../objects/read-merge-write.ts'
import type { History } from './history.ts'
import { replayDeferred } from './replay.ts'
import { storeMerge } from './stored-merge.ts'

export interface ReadPost {
  readonly found: MergedObject<PostValue>
  /** Undefined if the post was erased (`isErased`) or deleted directly in Riak. */
  readonly merged: MergedPost | undefined
}

export function isErased(read: Pick<ReadPost, 'found'> | undefined): boolean {
  return read?.found.value?.erased !== undefined
}

export class PostSource {
  readonly #objects: Objects
  readonly #history: History
  readonly #log: Log
  /** Keyed by the value, which is the same object as long as the post does not change (`objects/merged-object.ts`). */
  readonly #merged = new WeakMap<PostValue, MergedPost>()
  readonly #ownHost: string | undefined
  readonly #pendingCopies = new Set<Promise<void>>()

  /** @param options.ownHost - the host of the blog, to recognise links to it. */
  constructor(options: {
    objects: Objects
    history: History
    log: Log
    ownHost?: string | undefined
  }) {
    this.#ownHost = options.ownHost
    this.#objects = options.objects
    this.#history = options.history
    this.#log = options.log
  }

  /**
   * @returns undefined if nothing was found, although the post may still exist (see `PostAbsence`).
   * @throws OperationError `BLOG_UNREADABLE_VALUE` if no sibling can be parsed.
   */
  async read(id: string, purpose: ReadPurpose, tuning?: ReadTuning): Promise<ReadPost | undefined> {
    const found = await this.#objects.readSource(postBucket, id, purpose, tuning)
    if (found === undefined) return undefined
    if (found.value === undefined || isErased({ found })) return { found, merged: undefined }
    this.#history.cacheHeads(found.value)
    return { found, merged: await this.merged(found.value) }
  }

  /** Whether the post was erased, as far as one read can tell. */
  async isErased(id: string): Promise<boolean> {
    const found = await this.#objects.read(postBucket, id, 'page')
    return found !== undefined && isErased({ found })
  }

  /** Whether "not found" currently proves that a post does not exist. */
  canTrustAbsence(): Promise<boolean> {
    return this.#history.canTrustAbsence()
  }

  /** Whether a post that was not found may be on unreachable replicas. */
  mayExist(id: string, pr: PrimaryQuorum): Promise<boolean> {
    return this.#objects.mayExist(postBucket, id, pr)
  }

  /** Whether a quorum finds a readable post. */
  async exists(id: string): Promise<boolean> {
    return (await this.#objects.read(postBucket, id, 'edit'))?.value !== undefined
  }

  /** Merges a post's heads, using whichever common ancestors are readable. */
  async merged(value: PostValue): Promise<MergedPost> {
    const known = this.#merged.get(value)
    if (known !== undefined) return known
    const merged = await this.mergeHeads(value)
    const stored = await storeMerge(this.#history, merged)
    if (stored !== undefined) return this.merged(stored)
    // Cache only results that depend on no other revision, since availability can change.
    if (merged.bases.size === 0 && !merged.view.isPending) this.#merged.set(value, merged)
    return merged
  }

  /** Like `merged`, for a caller that saves the merge as a revision itself. */
  async mergeHeads(stored: PostValue): Promise<MergedPost> {
    const { value, bases } = await replayDeferred(this.#history, stored)
    const proven = findSupersededHeads(value, bases)
    const current = proven.size === 0 ? value : dropSupersededHeads(value, proven)
    const mergedView = view(current, bases)
    // All heads are references, and none of their revisions can be read: the post exists without its text.
    if (mergedView === undefined) throw unsettled(`the text of post ${value.id}`)
    return new MergedPost(current, mergedView, bases)
  }

  /** Builds a new, unstored post from its first revision, without reading or replaying anything. */
  begin(id: string, revision: Revision): MergedPost {
    const value = newPost(id, revision)
    const mergedView = view(value, new Map())
    assert(mergedView !== undefined, 'a new post contains its revision')
    return this.complete(new MergedPost(value, mergedView, new Map()))
  }

  /** Records slugs and listing memberships in the value. Store the result before deriving from it. */
  complete(merged: MergedPost): MergedPost {
    if (merged.view.isPending) return merged
    const { value } = merged
    // A deleted post releases its slug. The URL returns 410 until another post claims it.
    const slug = merged.view.fields.status === 'deleted' ? '' : merged.view.fields.slug
    const { fields } = merged.view
    const byListing = relationsByListing(fields, value.places, this.#ownHost)
    const withMemberships = addMemberships(value, currentMemberships(fields, byListing))
    return merged.with({
      ...withMemberships,
      slugs: holdSlug(withMemberships.slugs, slug, merged.view.clock),
    })
  }

  isComplete(merged: MergedPost): boolean {
    const { slugs, places } = this.complete(merged).value
    const { value } = merged
    // Memberships only grow, so comparing counts suffices. A slug can also gain an end time.
    return (
      places.length === value.places.length && JSON.stringify(slugs) === JSON.stringify(value.slugs)
    )
  }

  /**
   * Replaces the value that was read with a completed one. Any siblings returned are merged, completed and written once
   * more.
   *
   * @param options.fresh - this save's new revisions, which are also stored in `revisions`.
   * @returns the stored post, and whether a concurrent write was merged in.
   */
  async put(
    id: string,
    next: PostValue,
    before: MergedObject<PostValue> | undefined,
    options: { readonly fresh: readonly Revision[]; readonly tuning?: WriteTuning | undefined },
  ): Promise<{ readonly merged: MergedPost; readonly hadConcurrentWrite: boolean }> {
    const stored = await this.#putOnce(id, next, before, options)
    const merged = await this.merged(stored.value ?? next)
    if (stored.isUniform && isSame(postBucket, merged.value, stored.value ?? next)) {
      return { merged, hadConcurrentWrite: joinHeadIds(merged.value) !== joinHeadIds(next) }
    }
    const union = this.complete(merged)
    const rewritten = await this.#putOnce(id, union.value, stored, {
      fresh: [],
      tuning: options.tuning,
    })
    const last = rewritten.value === undefined ? union : await this.merged(rewritten.value)
    return { merged: last, hadConcurrentWrite: true }
  }

  /** Waits for pending writes to the revision history, which can outlast a save whose post write failed. */
  async idle(): Promise<void> {
    await Promise.all(this.#pendingCopies)
  }

  async #putOnce(
    id: string,
    next: PostValue,
    before: MergedObject<PostValue> | undefined,
    options: { readonly fresh: readonly Revision[]; readonly tuning?: WriteTuning | undefined },
  ): Promise<MergedObject<PostValue>> {
    const fitted = isSmall(next) ? { value: next, referenced: [] } : fitHeads(next)
    const retainedIds = new Set(fitted.value.heads.map((head) => head.id))
    const isDropped = (revision: Revision): boolean => !retainedIds.has(revision.id)
    await Promise.all([
      this.#history.acknowledgeAll(id, [
        ...(before?.value === undefined ? [] : droppedHeads([before.value], fitted.value)),
        ...fitted.referenced,
      ]),
      ...options.fresh
        .filter(isDropped)
        .map((revision) => this.#storeRevision(id, revision, options.tuning)),
    ])
    const [stored] = await Promise.all([
      this.#objects.put(postBucket, id, fitted.value, before, options.tuning),
      ...options.fresh
        .filter((revision) => !isDropped(revision))
        .map((revision) => this.#copyRevision(id, revision)),
    ])
    return stored
  }

  /** The post also holds this revision, so after a failure the next save can store it. */
  #copyRevision(id: string, revision: Revision): Promise<void> {
    const copy = this.#storeRevision(id, revision, undefined).catch(this.#logRevisionFailure(id))
    this.#pendingCopies.add(copy)
    return copy.finally(() => this.#pendingCopies.delete(copy))
  }

  #storeRevision(id: string, revision: Revision, tuning: WriteTuning | undefined): Promise<void> {
    return this.#history.acknowledge(id, revision, { isNew: true, tuning })
  }

  #logRevisionFailure(postId: string): (error: unknown) => undefined {
    return (error) => {
      this.#log.write(
        'warn',
        'failed to copy a revision to the history; the next save will retry',
        {
          postId,
          error: String(error),
        },
      )
    }
  }
}

/** Whether the post fits in one object even with worst-case JSON escaping. */
function isSmall(value: PostValue): boolean {
  const chars = value.heads
    .flatMap((head) => (isReference(head) ? [] : listPostTexts(head.fields)))
    .reduce((sum, text) => sum + text.length, 0)
  return chars * 6 < limits.postBytesMax / 4 && value.heads.length < 10
}

function joinHeadIds(value: PostValue): string {
  return value.heads
    .map((head) => head.id)
    .sort()
    .join('.')
}

/** Number of former slugs under which incoming relations are looked up. */
const formerSlugsMax = 2

/** A stored post together with the merged view of its heads. */
export class MergedPost {
  readonly value: PostValue
  readonly view: View
  /** Revisions that were read to merge it. */
  readonly bases: ReadonlyMap<string, Revision>
  #post: PostView | undefined

  constructor(value: PostValue, view: View, bases: ReadonlyMap<string, Revision>) {
    this.value = value
    this.view = view
    this.bases = bases
  }

  /** Returns the same view over a value with updated slugs and memberships. */
  with(value: PostValue): MergedPost {
    return new MergedPost(value, this.view, this.bases)
  }

  /** The public view. Memoised, because searches read the same posts repeatedly. */
  get post(): PostView {
    return (this.#post ??= this.#forReaders())
  }

  /** Includes a deferred save or a partial value that readers must not see yet. */
  get forAuthors(): PostView {
    const isSameView = this.view.provisional === undefined && this.value.isPartial !== true
    return isSameView ? this.post : toPostView(this.value, this.view)
  }

  /** False if the view may lack changes, in which case only its retractions may reach derived data. */
  get isDerivable(): boolean {
    return !this.view.isPending && this.value.isPartial !== true
  }

  /** Only partial saves are readable, so not even authors are shown the post. */
  get isBlank(): boolean {
    const isProvisional = this.view.provisional !== undefined
    return isProvisional && this.post.isUnconfirmed === true && hasPlaceholders(this.view.fields)
  }

  #forReaders(): PostView {
    const mergedView =
      this.view.provisional === undefined ? this.view : view(this.value, this.bases, 'readers')
    const post = toPostView(this.value, mergedView ?? this.view)
    const isConfirmed = mergedView !== undefined && this.value.isPartial !== true
    return isConfirmed || isRetracted(this.view.fields, 'unpublished')
      ? post
      : { ...post, isUnconfirmed: true }
  }
}

function toPostView(value: PostValue, view: View): PostView {
  const { fields, conflicts, heads, updatedAtMs, isPending } = view
  const { startedBy } = value
  return {
    ...pickPostFields(fields),
    id: value.id,
    ...(startedBy === undefined ? {} : { startedBy }),
    updatedAt: changedAt(view),
    savedAt: new Date(updatedAtMs).toISOString(),
    ...(isDatedBySave(value, fields.publishedAt) ? { isDatedBySave: true } : {}),
    ...listFormerSlugs(value),
    revision: heads.join('.'),
    conflicts,
    isPending,
  }
}

function listFormerSlugs({ slugs }: PostValue): Pick<PostView, 'formerSlugs'> {
  const open = new Set(slugs.flatMap(({ slug, untilMs }) => (untilMs === undefined ? [slug] : [])))
  const ended = slugs
    .filter(({ slug }) => !open.has(slug))
    .sort((a, b) => (b.untilMs ?? 0) - (a.untilMs ?? 0))
  const formerSlugs = [...new Set(ended.map(({ slug }) => slug))].slice(0, formerSlugsMax)
  return formerSlugs.length === 0 ? {} : { formerSlugs }
}

/**
 * Whether the date matches a save to the millisecond, which means that the server set it on publication. Scheduled
 * dates are whole seconds.
 */
function isDatedBySave({ heads, ancestors }: PostValue, publishedAt: string | null): boolean {
  const atMs = Date.parse(publishedAt ?? '')
  if (Number.isNaN(atMs) || atMs % 1_000 === 0) return false
  const clock = nextClock(atMs, [])
  const hasSameClock = (version: Lineage): boolean => version.clock === clock
  return heads.some(hasSameClock) || ancestors.some(hasSameClock)
}

/* Confirms that a post does not exist, by checking that it has no revisions either. */

/** Limit on concurrent index queries for unknown ids. Each covers a third of the ring. */
const absenceQueriesMax = 4

export class PostAbsence {
  readonly #core: StoreCore
  #activeQueries = 0

  constructor(core: StoreCore) {
    this.#core = core
  }

  /**
   * @throws OperationError `BLOG_UNSETTLED` if the post may exist; `BLOG_OVERLOADED` if too many checks are running.
   */
  async assertAbsent(postId: string): Promise<void> {
    await this.#core.cluster.assertAbsent(`post ${postId}`)
    if (!isId(postId)) return
    if (this.#activeQueries >= absenceQueriesMax) {
      throw new OperationError('BLOG_OVERLOADED', 'too many concurrent lookups of unknown ids')
    }
    this.#activeQueries++
    try {
      const page = await this.#core.riak.queryIndex({
        type: revisions.type,
        bucket: this.#core.site,
        field: '$key',
        from: `${postId}/`,
        to: `${postId}/~`,
        maxResults: 1,
      })
      if (page.entries.length > 0) throw unsettled(`post ${postId}`)
    } finally {
      this.#activeQueries--
    }
  }
}

export function toPostUpdate(merged: MergedPost): PostUpdate {
  return {
    post: merged.post,
    changedMs: postClock(merged.value),
  }
}
