/**
 * Merges a post's heads (its latest revisions) at read time. Servers with the same heads compute the same result.
 *
 *     post ──neededBases──▶ revision ids ──(read them; repeat until none is missing)──▶ view
 *
 * Invariants: a view depends only on the heads, unless it is pending. A pending view shows the latest readable head
 * with the retractions of all heads applied. It must not be saved or used to derive data.
 *
 * A head that waits for the replay of a deferred save (`deferred.ts`) makes the view pending only while it is the latest.
 * After that, the view leaves it out, like a save that has not arrived yet (`waiting-heads.ts`).
 *
 * See `merge-fields.ts` and `../text` for the three-way merge itself.
 */

import { assert } from '../../src/common/errors.ts'
import { limits } from '../../src/common/limits.ts'
import { systemActors } from '../../src/common/reserved-names.ts'
import { compareText } from '../../src/common/text.ts'
import { isSameJson } from '../canonical-json.ts'
import type { Lineage } from '../lattice.ts'
import { defaultFields } from './fields/post-fields.ts'
import { mergeTextLegacy } from '../text/legacy-merge.ts'
import { mergeText, type TextMerge } from '../text/merge-text.ts'
import { findDeferredSave } from './deferred.ts'
import {
  addCommonParents,
  buildRevisionGraph,
  revisionOrder,
  findMergeBases,
  findSuperseded,
  collectAncestors,
  type Graph,
} from './graph.ts'
import { findOverwrittenFields, mergeWithOverwrites, type OverwrittenBase } from './overwrites.ts'
import { isLater, isRetracted, restrict } from './retractions.ts'
import { alignBaseDate, groupAttempts, intersectAttempts } from './retries.ts'
import {
  isEmptyDraft,
  makeRevision,
  isReference,
  type Head,
  type OpenConflict,
  type Revision,
  type RevisionFields,
  type PostValue,
} from './schema.ts'
import { toSide, type Side } from './merge-fields.ts'
import { mergeWithoutBase } from './merge-without-base.ts'

export interface View {
  readonly fields: RevisionFields
  /** Ascending by id. */
  readonly conflicts: readonly OpenConflict[]
  /**
   * Ids of the heads that the view includes, sorted; a pending view has one. Joined by `.` they are the post's
   * `revision`.
   */
  readonly heads: readonly string[]
  /** Clock of the latest head, ms. */
  readonly clock: number
  /** Wall time of the last save, ms. */
  readonly updatedAtMs: number
  /** A revision that the merge needs could not be read: only the latest readable head is shown. */
  readonly isPending: boolean
  /** The id of the deferred save whose provisional content a pending view shows. */
  readonly provisional?: string
  /** Ids of the heads that a view which is not pending leaves out, because they wait for a replay. */
  readonly waiting?: readonly string[]
}

/** The public modification time, in ISO 8601. Importing a post does not count as a change. */
export function changedAt({ fields, updatedAtMs }: View): string {
  return fields.revisedAt ?? new Date(updatedAtMs).toISOString()
}

/**
 * Ids of revisions that `view` needs and that are not in `bases`. Call it again with what was read, because
 * older ones may be needed then. If one cannot be read, the view is pending, unless it would only have shown
 * whether a save by an older version is a retry.
 */
export function neededBases(
  value: PostValue,
  bases: ReadonlyMap<string, Revision>,
  mergeBody: TextMerge = mergeText,
): readonly string[] {
  const heads = new HeadMerger(value, bases, mergeBody)
  heads.plan()
  return [...new Set([...heads.missing, ...heads.possibleAttempts])].sort()
}

/** Ids of the deferred saves that must be replayed before the heads can be merged, earliest first. */
export function unreplayedSaves(
  value: PostValue,
  bases: ReadonlyMap<string, Revision>,
): readonly string[] {
  return mayHaveDeferredSave(value) ? new HeadMerger(value, bases).unreplayed() : []
}

/**
 * @param audience - readers are never shown an unconfirmed head (`deferred.ts`).
 * @param mergeBody - `mergeTextLegacy` gives the view of earlier releases, which merge a retry as a separate edit.
 * @returns undefined where there is no head to show, e.g. because all are references and none was read.
 */
export function view(
  value: PostValue,
  bases: ReadonlyMap<string, Revision>,
  audience: 'authors' | 'readers' = 'authors',
  mergeBody: TextMerge = mergeText,
): View | undefined {
  const heads = new HeadMerger(value, bases, mergeBody)
  const merge = heads.plan()
  if (merge !== undefined && !heads.isLatestWaiting()) return heads.mergedView(merge())
  const showable = heads.ids.filter(
    (id) => !heads.missing.has(id) && (audience === 'authors' || !heads.isUnconfirmed(id)),
  )
  // A stale save of a draft does not unpublish the post in a merge, so it must not hide the post until then.
  const preferred =
    audience === 'readers' ? showable.filter((id) => !heads.isUnretractedDraft(id)) : []
  const shown = preferred.at(-1) ?? showable.at(-1)
  return shown === undefined ? undefined : heads.pendingView(shown)
}

/** Merges the heads that do not wait for a replay, even if a waiting one is later. Undefined if that is impossible. */
export function viewReadyHeads(
  value: PostValue,
  bases: ReadonlyMap<string, Revision>,
): View | undefined {
  const heads = new HeadMerger(value, bases)
  const merge = heads.plan()
  return merge && heads.mergedView(merge())
}

/** The pending view for the author of one of these revisions, if that revision waits for a replay. */
export function viewOwnSave(
  value: PostValue,
  bases: ReadonlyMap<string, Revision>,
  ids: readonly string[],
): View | undefined {
  if (ids.length === 0 || !mayHaveDeferredSave(value)) return undefined
  const heads = new HeadMerger(value, bases)
  const shown = heads.findWaitingDescendant(ids)
  return shown === undefined ? undefined : heads.pendingView(shown)
}

function mayHaveDeferredSave({ heads }: PostValue): boolean {
  return heads.some((head) => isReference(head) || findDeferredSave(head) !== undefined)
}

/** Finds heads that the given revisions prove to be ancestors of other heads, for `dropSupersededHeads`. */
export function findSupersededHeads(
  value: PostValue,
  bases: ReadonlyMap<string, Revision>,
): ReadonlySet<string> {
  return findSuperseded(
    buildRevisionGraph(value, bases),
    value.heads.map((head) => head.id),
  )
}

/** The merge as a revision: the same on every server, at any time. @throws {AssertionError} on a pending view. */
export function mergeRevision(merged: View): Revision {
  assert(!merged.isPending, 'a pending view must not be saved as a merge')
  return makeRevision({
    parents: merged.heads,
    fields: merged.fields,
    author: systemActors.merge,
    conflicts: merged.conflicts,
    clock: merged.clock + 1,
    savedAtMs: merged.updatedAtMs,
  })
}

/** Beyond this recursion depth, the newest merge base is used on its own. */
const depthMax = 8

const emptyBase: Side = {
  fields: defaultFields,
  conflicts: [],
  revisions: [],
  origins: new Map(),
}

/**
 * Merges the heads of a post, one after another.
 *
 *     heads by (clock, id)    h1 ──┐
 *                             h2 ──┴─ base: nearest common ancestor of h1 and h2
 *                             h3 ──── base: nearest common ancestor of {h1, h2} and h3
 *
 * If there are several nearest ancestors (criss-cross), they are merged into a base in the same way, to a depth of 8.
 * Invariants: the result depends only on the heads and their history, not on the order in which they were saved. Texts are
 * merged only after all revisions for it are known to be there.
 *
 * Source: the recursive strategy of git's merge-ort.
 */
class HeadMerger {
  /** Head ids, excluding ancestors of other heads, ascending by (clock, id). */
  readonly ids: readonly string[]
  /** Revisions to read before anything can be merged. Then more may be needed. */
  readonly missing: Set<string> = new Set()
  /** Unread revisions that may be attempts of one request. The merge does not wait for them. */
  readonly possibleAttempts: Set<string> = new Set()
  /** The attempts of each retried request, by the id of their virtual parent in the graph. */
  readonly #attempts: ReadonlyMap<string, readonly Lineage[]>
  /** The heads that cannot be merged before a replay, in the order of `ids`. */
  readonly #waiting: readonly string[]
  readonly #hasOverwrites: boolean
  readonly #graph: Graph
  readonly #value: PostValue
  readonly #bases: ReadonlyMap<string, Revision>
  readonly #mergeBody: TextMerge

  constructor(value: PostValue, bases: ReadonlyMap<string, Revision>, mergeBody = mergeText) {
    this.#mergeBody = mergeBody
    const graph = buildRevisionGraph(value, bases)
    this.#value = value
    this.#bases = bases
    const ids = value.heads.map((head) => head.id)
    const superseded = findSuperseded(graph, ids)
    this.ids = ids.filter((id) => !superseded.has(id)).sort(revisionOrder(graph))
    const read = (id: string): Revision | undefined => {
      const revision = this.#revision(id)
      if (revision === undefined) this.possibleAttempts.add(id)
      return revision
    }
    const isCurrentMerge = this.ids.length > 1 && mergeBody !== mergeTextLegacy
    this.#hasOverwrites =
      isCurrentMerge && [...graph.known.values()].some(({ overwrites }) => overwrites)
    this.#attempts = isCurrentMerge ? groupAttempts(graph, this.ids, read) : new Map()
    this.#graph = addCommonParents(graph, this.#attempts)
    this.#waiting = this.#order(this.ids).waiting
  }

  /** Records missing revisions. Returns a function that merges the ready heads, or undefined if that is not possible yet. */
  plan(): (() => Side) | undefined {
    const ready = this.#ready()
    const merge = ready.length === 0 ? undefined : this.planMerge(ready)
    return this.missing.size === 0 ? merge : undefined
  }

  isLatestWaiting(): boolean {
    return this.#waiting.includes(this.ids.at(-1) ?? '')
  }

  mergedView({ fields, conflicts }: Side): View {
    const ready = this.#ready()
    return {
      fields,
      conflicts,
      heads: ready.toSorted(compareText),
      ...this.#times(ready),
      isPending: false,
      ...(this.#waiting.length > 0 && { waiting: this.#waiting }),
    }
  }

  /** Shows one readable head, with the retractions of all others. */
  pendingView(shown: string): View {
    const { fields, conflicts } = this.#planSide(shown)()
    const others = this.#heads(this.ids.filter((id) => id !== shown)).flatMap((head) =>
      isReference(head) ? (this.#bases.get(head.id)?.fields ?? head.visibility ?? []) : head.fields,
    )
    const provisional = this.deferredSave(shown)
    return {
      fields: others.reduce(restrict, fields),
      conflicts,
      heads: [shown],
      ...this.#times(this.ids),
      isPending: true,
      ...(provisional && { provisional }),
    }
  }

  /** The clock covers waiting heads too, like `postClock`, but they do not count as an update. */
  #times(saves: readonly string[]): Pick<View, 'clock' | 'updatedAtMs'> {
    return {
      clock: Math.max(...this.#heads(this.ids).map(({ clock }) => clock)),
      updatedAtMs: Math.max(...this.#heads(saves).map(({ savedAtMs }) => savedAtMs)),
    }
  }

  #heads(ids: readonly string[]): readonly Head[] {
    return this.#value.heads.filter(({ id }) => ids.includes(id))
  }

  #ready(): readonly string[] {
    return this.ids.filter((id) => !this.#waiting.includes(id))
  }

  unreplayed(): readonly string[] {
    return [...new Set(this.#waiting.flatMap((id) => this.deferredSave(id) ?? []))]
  }

  /** The latest waiting head that is, or descends from, one of these revisions. */
  findWaitingDescendant(ids: readonly string[]): string | undefined {
    return this.#waiting.findLast((head) => {
      const ancestors = collectAncestors(this.#graph, [head])
      return ids.some((id) => ancestors.has(id))
    })
  }

  isUnconfirmed(id: string): boolean {
    return this.deferredSave(id) !== undefined && this.#revision(id)?.fields.isUnconfirmed === true
  }

  /** Whether the revision is a draft that nobody has unpublished. */
  isUnretractedDraft(id: string): boolean {
    const fields = this.#revision(id)?.fields
    return fields?.status === 'draft' && !isRetracted(fields, 'unpublished')
  }

  deferredSave(id: string): string | undefined {
    const revision = this.#revision(this.#attempts.get(id)?.[0]?.id ?? id)
    return revision && findDeferredSave(revision)
  }

  /**
   * Sorts each provisional revision after a revision that contains the replay of its deferred save. Until one exists,
   * the provisional revision is not merged.
   */
  #order(ids: readonly string[]): Record<'ready' | 'waiting', readonly string[]> {
    const ready = ids.filter((id) => this.deferredSave(id) === undefined)
    for (;;) {
      const waiting = ids.filter((id) => !ready.includes(id))
      const merged = collectAncestors(this.#graph, waiting.length === 0 ? [] : ready)
      const next = waiting.filter((id) => merged.has(this.deferredSave(id) ?? id))
      if (next.length === 0) return { ready, waiting }
      ready.push(...next)
    }
  }

  /**
   * Plans a merge and records missing revisions.
   *
   * @param ids - ascending by (clock, id), at least one.
   * @returns the merge, to be called only if nothing is missing.
   */
  planMerge(ids: readonly string[], depth = 0): () => Side {
    const { ready, waiting } = this.#order(ids)
    const ordered = [...ready, ...waiting]
    const [first = '', ...others] = ordered
    return others.reduce(
      (merged, id, index) => {
        const left = ordered.slice(0, index + 1)
        const base = this.#planBase(left, [id], depth)
        const side = this.#planSide(id, depth)
        if (base !== undefined) {
          const overwritten = this.#planOverwritten(left, [id], depth)
          return () => {
            const sides = [merged(), side()] as const
            const common = alignBaseDate(base(), sides)
            return mergeWithOverwrites(common, overwritten(), sides, this.#mergeBody)
          }
        }
        // The search reads the newest revisions first, so the stale side is the one with fewer known ancestors.
        const isStale =
          collectAncestors(this.#graph, [id]).size < collectAncestors(this.#graph, left).size
        return () =>
          isStale ? mergeWithoutBase(merged(), side()) : mergeWithoutBase(side(), merged())
      },
      this.#planSide(first, depth),
    )
  }

  /** A field in which one side has overwritten a deferred save of the other has its own base (`overwrites.ts`). */
  #planOverwritten(
    left: readonly string[],
    right: readonly string[],
    depth: number,
  ): () => readonly OverwrittenBase[] {
    if (!this.#hasOverwrites) return () => []
    const plans = findOverwrittenFields(this.#graph, this.ids, left, right).flatMap((each) => {
      const base = this.#planBase([...left, ...each.left], [...right, ...each.right], depth)
      return base === undefined ? [] : () => ({ ...each, base: base() })
    })
    return () => plans.map((merge) => merge())
  }

  /** @returns undefined if the search reached its limit without finding a base. */
  #planBase(
    left: readonly string[],
    right: readonly string[],
    depth: number,
  ): (() => Side) | undefined {
    const { ids, stubs, certain } = findMergeBases(this.#graph, left, right)
    const isComplete = stubs.length === 0
    if (!isComplete && this.#bases.size <= limits.mergeBaseReadsMax) {
      for (const id of stubs) this.missing.add(id)
      return () => emptyBase
    }
    const nearest = isComplete ? ids : certain
    const newest = nearest.at(-1)
    if (newest === undefined) return isComplete ? this.#duplicateCreate(left, right) : undefined
    if (nearest.length === 1 || depth >= depthMax) return this.#planSide(newest, depth)
    return this.planMerge(nearest, depth + 1)
  }

  /**
   * The base of sides without a common ancestor. A create that was retried on another server has two first revisions
   * that differ only in the date that each server set. The later one is the base, so the retry changes nothing.
   * The empty first revision of an editor's draft is the base too, so it changes nothing either.
   */
  #duplicateCreate(left: readonly string[], right: readonly string[]): () => Side {
    const roots = (ids: readonly string[]): readonly (() => Side)[] =>
      [...collectAncestors(this.#graph, ids)]
        .filter((id) => this.#graph.known.get(id)?.parents.length === 0)
        .sort(revisionOrder(this.#graph))
        .map((id) => this.#planSide(id))
    const [ours, theirs] = [roots(left), roots(right)]
    const undated = ({ fields }: Side): RevisionFields => ({ ...fields, publishedAt: null })
    return () => {
      for (const one of ours.map((read) => read())) {
        const duplicate = theirs
          .map((read) => read())
          .find((other) => isSameJson(undated(one), undated(other)))
        if (duplicate !== undefined) return isLater(one.fields, duplicate.fields) ? one : duplicate
      }
      const empty = [...ours, ...theirs]
        .map((read) => read())
        .filter(({ fields }) => isEmptyDraft(fields))
      const isHead = ({ revisions }: Side): boolean =>
        revisions.some(({ id }) => right.includes(id) || left.includes(id))
      return empty.find(isHead) ?? empty[0] ?? emptyBase
    }
  }

  #revision(id: string): Revision | undefined {
    const head = this.#value.heads.find((other) => other.id === id)
    return head !== undefined && !isReference(head) ? head : this.#bases.get(id)
  }

  #planSide(id: string, depth = 0): () => Side {
    const attempts = this.#attempts.get(id)?.map((attempt) => this.#planRead(attempt.id))
    if (attempts !== undefined) {
      const parents = this.#graph.known.get(id)?.parents.toSorted(revisionOrder(this.#graph)) ?? []
      const bases = depth >= depthMax ? parents.slice(-1) : parents
      const base = bases.length === 0 ? () => emptyBase : this.planMerge(bases, depth + 1)
      return () =>
        intersectAttempts(
          base(),
          attempts.map((read) => read()),
        )
    }
    const read = this.#planRead(id)
    return () => toSide(read())
  }

  #planRead(id: string): () => Revision {
    const revision = this.#revision(id)
    if (revision === undefined) this.missing.add(id)
    return () => {
      assert(revision !== undefined, `revision ${id} must be loaded before it is merged`)
      return revision
    }
  }
}
