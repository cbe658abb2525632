/**
 * Stores and reads post revisions. They provide merge bases, and history beyond what the post object retains.
 *
 *     post ──latest revisions, last 500 ancestors──▶ ids ──▶ revisions/<post>/<id> ──parents──▶ …
 *
 * Invariant: when `store` resolves, a quorum has stored the revision.
 *
 * A disk failure can lose a revision. Once the loss is certain, its nearest readable ancestor or an empty post is
 * substituted. The merge then finds more conflicts, but no post stays pending forever. A failed read is no evidence of
 * loss: it throws, or leaves the post pending.
 */

import { byClock, sortedUnique } from '../../../buckets/lattice.ts'
import { defaultFields } from '../../../buckets/posts/fields/post-fields.ts'
import {
  changedFields,
  hasNewData,
  hasNewRelations,
} from '../../../buckets/posts/changed-fields.ts'
import {
  revisions as revisionBucket,
  isReference,
  type Revision,
  type PostValue,
} from '../../../buckets/posts/schema.ts'
import { neededBases, view, type View } from '../../../buckets/posts/view.ts'
import { mergeTextLegacy } from '../../../buckets/text/legacy-merge.ts'
import type { TextMerge } from '../../../buckets/text/merge-text.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import { ignoreStoreError, logStoreError } from '../../common/errors.ts'
import { createLruCache } from '../../common/concurrency/promise-cache.ts'
import { limits } from '../../common/limits.ts'
import type { Log } from '../../common/ports.ts'
import { isHash } from '../../common/encoding/ids.ts'
import type { WriteTuning, RevisionSummary } from '../blog/blog.ts'
import type { ClusterState } from '../objects/cluster-state.ts'
import { unknownCursor } from '../objects/keys.ts'
import type { Objects } from '../objects/objects.ts'

/** Planning a merge takes time linear in the revisions read, so a long search reads ahead by this fraction of them. */
const readAheadRatio = 1 / 32
/** Maximum number of ancestors tried as a substitute for a lost revision. */
const substituteDepthMax = 16
const revisionCacheSize = 256

/** Longer bodies are not cached, because each would evict many short ones. */
const cachedCharsMax = 65_536

export class History {
  readonly #objects: Objects
  readonly #log: Log
  readonly #cluster: ClusterState
  readonly #storedKeys = createLruCache<true>(limits.acknowledgedRemembered)
  readonly #revisions = createLruCache<Revision>(revisionCacheSize)

  constructor(objects: Objects, log: Log, cluster: ClusterState) {
    this.#objects = objects
    this.#log = log
    this.#cluster = cluster
  }

  /**
   * @returns undefined if the revision is missing or unparsable.
   * @throws StoreError
   */
  async revision(postId: string, id: string): Promise<Revision | undefined> {
    const key = `${postId}/${id}`
    const known = this.#revisions.get(key)
    if (known !== undefined) return known
    const revision = (await this.#objects.read(revisionBucket, key, 'page'))?.value
    if (revision?.id !== id) return undefined
    this.#cache(key, revision)
    return revision
  }

  /**
   * Like `revision`, but looks among the post's heads first.
   * @throws StoreError
   */
  async find(value: PostValue, id: string): Promise<Revision | undefined> {
    const head = value.heads.find((version) => version.id === id)
    if (head !== undefined && !isReference(head)) return head
    return this.revision(value.id, id)
  }

  /**
   * The post's view at these heads.
   *
   * @param mergeBody - defaults to the legacy merge, even for new posts: a response names several heads only if that
   *   merge gives the text that it shows (`stored-merge.ts`).
   * @returns undefined if they cannot be merged yet.
   * @throws StoreError if a failed read prevented the merge.
   */
  async viewAt(
    value: PostValue,
    heads: PostValue['heads'],
    mergeBody: TextMerge = mergeTextLegacy,
  ): Promise<View | undefined> {
    const pastValue = { ...value, heads }
    const errors: unknown[] = []
    const bases = await this.bases(pastValue, mergeBody, (error) => errors.push(error))
    const shown = view(pastValue, bases, 'authors', mergeBody)
    if (shown?.waiting !== undefined) return undefined
    if (shown?.isPending !== true || heads.length === 1) return shown
    if (errors.length > 0) throw errors[0]
    return undefined
  }

  /**
   * Stores a revision unless this server already has.
   * @param options.isNew - skips the read for a just-created revision.
   */
  async store(
    postId: string,
    revision: Revision,
    options: { readonly isNew: boolean; readonly tuning?: WriteTuning | undefined },
  ): Promise<void> {
    const key = `${postId}/${revision.id}`
    if (this.#storedKeys.get(key) === true) return
    // Without the context of a read, every put would leave one more equal sibling.
    const before = options.isNew
      ? undefined
      : await this.#objects.read(revisionBucket, key, 'merge').catch(ignoreStoreError)
    await this.#objects.putWithoutReturn(revisionBucket, key, revision, before, options.tuning)
    this.#storedKeys.set(key, true)
    this.#cache(key, revision)
  }

  /**
   * Stores a revision from an export.
   * @returns whether it was new.
   */
  async restore(postId: string, revision: Revision): Promise<boolean> {
    const key = `${postId}/${revision.id}`
    const { isWritten } = await this.#objects.mergeInto(revisionBucket, key, revision)
    this.#storedKeys.set(key, true)
    return isWritten
  }

  async storeAll(postId: string, revisions: readonly Revision[]): Promise<void> {
    await mapConcurrent(revisions, limits.storeConcurrency, (revision) =>
      this.store(postId, revision, { isNew: false }),
    )
  }

  /**
   * Reads the revisions needed to merge a post's heads. If one is unavailable, the post shows only its latest head
   * (`PostView.isPending`).
   */
  async bases(
    value: PostValue,
    mergeBody?: TextMerge,
    onReadError?: (error: unknown) => void,
  ): Promise<ReadonlyMap<string, Revision>> {
    const bases = new Map<string, Revision>()
    const tried = new Set<string>()
    const absent = new Set<string>()
    const reportFailure = (id: string, error: unknown): 'unread' => {
      logStoreError(this.#log, 'warn', 'a base revision cannot be read', error, {
        postId: value.id,
        id,
      })
      onReadError?.(error)
      return 'unread'
    }
    let parents: readonly string[] = []
    let nextPlanAt = 0
    for (;;) {
      const isReadingAhead = parents.length > 0 && bases.size < nextPlanAt
      if (!isReadingAhead) nextPlanAt = Math.floor(bases.size * (1 + readAheadRatio))
      const needed = isReadingAhead ? parents : neededBases(value, bases, mergeBody)
      const missing = needed.filter((id) => !tried.has(id))
      if (missing.length === 0) {
        const gone = needed.filter((id) => absent.delete(id))
        if (gone.length === 0 || !(await this.canTrustAbsence())) return bases
        for (const id of gone) {
          const substitute = await this.#substitute(value, id).catch((error: unknown) =>
            reportFailure(id, error),
          )
          if (substitute !== undefined && substitute !== 'unread') bases.set(id, substitute)
        }
        continue
      }
      for (const id of missing) tried.add(id)
      const read = await mapConcurrent(missing, limits.storeConcurrency, (id) =>
        this.revision(value.id, id).catch((error: unknown) => reportFailure(id, error)),
      )
      for (const [at, id] of missing.entries()) {
        const revision = read[at]
        if (revision === 'unread') continue
        if (revision === undefined) absent.add(id)
        else bases.set(id, revision)
      }
      parents = sortedUnique(missing.flatMap((id) => bases.get(id)?.parents ?? [])).filter(
        (id) => !tried.has(id),
      )
    }
  }

  /** Whether "not found" currently proves that a revision is lost. */
  canTrustAbsence(): Promise<boolean> {
    return this.#cluster.verifySettled()
  }

  /** Whether all reachable replicas of a revision may have missed it. One failed node cannot cause that. */
  mayMissRevisions(): boolean {
    return this.#cluster.mayMissWrites()
  }

  /**
   * Builds a substitute for a lost revision.
   * @returns undefined for a head with no readable ancestor, to avoid showing an empty post.
   * @throws StoreError
   */
  async #substitute(value: PostValue, id: string): Promise<Revision | undefined> {
    const versions = new Map(
      [...value.ancestors, ...value.heads].map((version) => [version.id, version]),
    )
    const lost = versions.get(id)
    let before: Revision | undefined
    let parents = lost?.parents ?? []
    for (let step = 0; step < substituteDepthMax && before === undefined; step++) {
      const [parent] = parents
      if (parent === undefined) break
      before = await this.find(value, parent)
      parents = versions.get(parent)?.parents ?? []
    }
    const isHead = value.heads.some((head) => head.id === id)
    if (before === undefined && isHead) return undefined
    this.#log.write('warn', 'a revision is lost; substituting an earlier one', {
      postId: value.id,
      id,
      earlier: before?.id ?? 'none',
    })
    const { fields = defaultFields, author = '', conflicts = [], savedAtMs = 0 } = before ?? {}
    const line = { parents: lost?.parents ?? [], clock: lost?.clock ?? 0 }
    return { schema: 1, id, ...line, fields, author, conflicts, savedAtMs }
  }

  /** Caches a post's heads, so that a save based on them works even if nodes go down first. */
  cacheHeads(value: PostValue): void {
    for (const head of value.heads) {
      if (!isReference(head)) this.#cache(`${value.id}/${head.id}`, head)
    }
  }

  /** Evicts an erased post's revisions from the caches. */
  forget(postId: string): void {
    for (const known of [this.#storedKeys, this.#revisions]) {
      for (const key of [...known.keys()]) if (key.startsWith(`${postId}/`)) known.delete(key)
    }
  }

  forgetAll(): void {
    this.#storedKeys.clear()
    this.#revisions.clear()
  }

  #cache(key: string, revision: Revision): void {
    // Keep the earlier clock, as the store does: the clocks of replayed saves depend on it.
    if ((this.#revisions.get(key)?.clock ?? Infinity) < revision.clock) return
    if (revision.fields.body.length <= cachedCharsMax) this.#revisions.set(key, revision)
  }
}

// Paginates a post's history, newest first. The frontier starts at the heads, and each step replaces its newest
// revision with that revision's parents. The remaining frontier is the cursor.
//
// Parents have smaller clocks than their children, so a revision is listed after all of its children, and only once.

/** Maximum number of revisions in a cursor. */
const frontierMax = 1_000

/** @throws OperationError `BLOG_UNSETTLED` if an unavailable revision would truncate the history. */
export async function listRevisions(
  { history, cluster }: { readonly history: History; readonly cluster: ClusterState },
  value: PostValue,
  page: { readonly limit: number; readonly cursor?: string | undefined },
): Promise<{ readonly revisions: readonly RevisionSummary[]; readonly next: string | null }> {
  const start =
    page.cursor === undefined ? value.heads.map((head) => head.id) : parseCursor(page.cursor)
  const frontier = new Map<string, HistoryNode>()
  const load = async (ids: readonly string[]): Promise<void> => {
    const unknown = ids.filter((id) => !frontier.has(id))
    const read = await mapConcurrent(unknown, limits.storeConcurrency, (id) =>
      readOne(history, cluster, value, id),
    )
    for (const listed of read) if (listed !== undefined) frontier.set(listed.id, listed)
  }
  await load(start)
  const listed: RevisionSummary[] = []
  while (listed.length < page.limit) {
    const newest = [...frontier.values()].sort(byClock).at(-1)
    if (newest === undefined) break
    frontier.delete(newest.id)
    await load(newest.parents)
    listed.push(
      summarise(
        newest,
        newest.parents.map((id) => frontier.get(id)?.revision),
      ),
    )
  }
  const next = frontier.size === 0 ? null : [...frontier.keys()].sort().join('.')
  return { revisions: listed, next }
}

interface HistoryNode {
  readonly id: string
  readonly parents: readonly string[]
  readonly clock: number
  /** Undefined if the revision is unavailable. */
  readonly revision: Revision | undefined
}

function summarise(
  { id, parents, clock, revision }: HistoryNode,
  before: readonly (Revision | undefined)[],
): RevisionSummary {
  if (revision === undefined) {
    const savedAt = new Date(clock).toISOString()
    const unknown = { by: '', title: '', slug: '', changed: [], opened: 0, settled: 0 }
    return { id, parents, savedAt, ...unknown }
  }
  const { author, savedAtMs, fields, conflicts } = revision
  const others = revision.together?.writers.filter((name) => name !== author) ?? []
  const known = before.filter((parent) => parent !== undefined)
  const hasAllParents = known.length === parents.length
  const parentFields = known.map((parent) => parent.fields)
  const ids = new Set(conflicts.map((conflict) => conflict.id))
  const old = new Set(known.flatMap((parent) => parent.conflicts.map((conflict) => conflict.id)))
  return {
    id,
    parents,
    by: author,
    ...(others.length > 0 ? { with: others } : {}),
    savedAt: new Date(savedAtMs).toISOString(),
    title: fields.title,
    slug: fields.slug,
    changed: hasAllParents ? changedFields(parentFields, fields) : [],
    ...(hasAllParents && hasNewRelations(parentFields, fields) ? { isRelated: true } : {}),
    ...(hasAllParents && hasNewData(parentFields, fields) ? { hasNewData: true } : {}),
    opened: hasAllParents ? [...ids].filter((version) => !old.has(version)).length : 0,
    settled: [...old].filter((version) => !ids.has(version)).length,
  }
}

/** An unavailable revision is listed without content if the post records its lineage. */
async function readOne(
  history: History,
  cluster: ClusterState,
  value: PostValue,
  id: string,
): Promise<HistoryNode | undefined> {
  const head = value.heads.find((version) => version.id === id)
  if (head !== undefined && !isReference(head)) return { ...lineage(head), revision: head }
  const known = head ?? value.ancestors.find((version) => version.id === id)
  const reading = history.revision(value.id, id)
  const revision = await (known === undefined ? reading : reading.catch(ignoreStoreError))
  if (revision !== undefined) return { ...lineage(revision), revision }
  if (known === undefined) {
    // A child references it, so it exists unless it was permanently lost.
    await cluster.assertSettled(`revision ${id}`)
    return undefined
  }
  return { ...lineage(known), revision: undefined }
}

function parseCursor(cursor: string): readonly string[] {
  const ids = cursor.split('.')
  const isValid = ids.length <= frontierMax && ids.every(isHash)
  if (isValid) return ids
  throw unknownCursor(cursor)
}

function lineage({
  id,
  parents,
  clock,
}: Omit<HistoryNode, 'revision'>): Omit<HistoryNode, 'revision'> {
  return { id, parents, clock }
}
