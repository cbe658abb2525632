/** Finds the bases of a post's heads, and merges the heads into a view. `view.ts` is its interface. Pure. */

import { assert } from '../../src/common/errors.ts'
import { limits } from '../../src/common/limits.ts'
import { compareText } from '../../src/common/encoding/text.ts'
import { isSameJson } from '../canonical-json.ts'
import type { Lineage } from '../lattice.ts'
import { defaultFields } from './fields/post-fields.ts'
import { mergeTextLegacy } from '../text/legacy-merge.ts'
import { mergeText, type MergedText, type TextMerge } from '../text/merge-text.ts'
import {
  findResolvedLines,
  listResolvedByBoth,
  withResolvedLines,
} from './concurrent-resolutions.ts'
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
import { isPublishedLater, isRetracted, applyRetractions } from './retractions.ts'
import { alignBaseDate, groupAttempts, intersectAttempts } from './retries.ts'
import {
  isEmptyDraft,
  isReference,
  type Head,
  type OpenConflict,
  type Revision,
  type RevisionFields,
  type PostValue,
} from './schema.ts'
import { toSide, type Side } from './merge-fields.ts'
import { mergeWithoutBase } from './merge-without-base.ts'
import { sawLegacyMerge } from './stable-base.ts'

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

/** Beyond this recursion depth, the newest merge base is used on its own. */
const depthMax = 8

const emptyBase: Side = {
  fields: defaultFields,
  conflicts: [],
  revisions: [],
  origins: new Map(),
}

/** Different sets of bases often start with the same revisions. */
function memoiseMerge(merge: TextMerge): TextMerge {
  const known: { readonly texts: Parameters<TextMerge>; readonly merged: MergedText }[] = []
  return (base, earlier, later, hidden = '') => {
    const texts: Parameters<TextMerge> = [base, earlier, later, hidden]
    const same = known.find((each) => each.texts.every((text, at) => text === texts[at]))
    if (same !== undefined) return same.merged
    const merged = merge(...texts)
    known.push({ texts, merged })
    return merged
  }
}

interface BasePlan {
  /** The nearest common ancestors. */
  readonly ids: readonly string[]
  readonly merge: () => Side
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
export class HeadMerger {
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
  /** By depth and ids. A criss-cross history reaches the same bases on exponentially many paths. */
  readonly #plans = new Map<string, () => Side>()
  /** Gives the view that joined ids name, without the rules for retries, overwrites and concurrent resolutions. */
  readonly #isLegacy: boolean
  #legacyMerger: HeadMerger | undefined

  constructor(
    value: PostValue,
    bases: ReadonlyMap<string, Revision>,
    mergeBody: TextMerge = mergeText,
  ) {
    this.#mergeBody = memoiseMerge(mergeBody)
    this.#isLegacy = mergeBody === mergeTextLegacy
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
    const isCurrentMerge = this.ids.length > 1 && !this.#isLegacy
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
      fields: others.reduce(applyRetractions, fields),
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
    const getSave = (id: string): string => this.deferredSave(id) ?? id
    for (;;) {
      const waiting = ids.filter((id) => !ready.includes(id))
      const merged = collectAncestors(this.#graph, waiting.length === 0 ? [] : ready)
      const next = waiting.filter((id) => merged.has(getSave(id)))
      if (next.length === 0) return { ready, waiting }
      // A deferred save can contain the edits made on earlier ones, so those are merged first.
      const order = revisionOrder(this.#graph)
      const earliest = next.toSorted((a, b) => order(getSave(a), getSave(b))).slice(0, 1)
      ready.push(...(this.#isLegacy ? next : earliest))
    }
  }

  /**
   * Plans a merge and records missing revisions.
   *
   * @param ids - ascending by (clock, id), at least one.
   * @returns the merge, to be called only if nothing is missing.
   */
  planMerge(ids: readonly string[], depth = 0): () => Side {
    const key = `${depth} ${ids.join()}`
    return this.#plans.getOrInsertComputed(key, () => {
      const merge = this.#planInOrder(ids, depth)
      let merged: Side | undefined
      return () => (merged ??= merge())
    })
  }

  #planInOrder(ids: readonly string[], depth: number): () => Side {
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
          const chooseMerge = this.#planResolutions(base.ids, left, id)
          return () => {
            const sides = [merged(), side()] as const
            const common = alignBaseDate(base.merge(), sides)
            return mergeWithOverwrites(common, overwritten(), sides, chooseMerge(common, sides))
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

  /** Finding the lines of a conflict that both sides resolved needs the revision that it showed. */
  #planResolutions(
    bases: readonly string[],
    left: readonly string[],
    right: string,
  ): (base: Side, sides: readonly [Side, Side]) => TextMerge {
    if (this.#isLegacy) return () => this.#mergeBody
    const find = (ids: readonly string[]): readonly Revision[] =>
      ids.flatMap((id) => this.#revision(this.#attempts.get(id)?.[0]?.id ?? id) ?? [])
    const shown = listResolvedByBoth(find(bases), find(left), find([right])).map((conflict) =>
      this.#planRead(conflict.shown),
    )
    return (base, sides) => {
      const revisions = [...base.revisions, ...shown.map((read) => read())]
      return withResolvedLines(this.#mergeBody, findResolvedLines(base, sides, revisions))
    }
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
      return base === undefined ? [] : () => ({ ...each, base: base.merge() })
    })
    return () => plans.map((merge) => merge())
  }

  /** @returns undefined if the search reached its limit without finding a base. */
  #planBase(
    left: readonly string[],
    right: readonly string[],
    depth: number,
  ): BasePlan | undefined {
    const { ids, stubs, certain } = findMergeBases(this.#graph, left, right)
    const isComplete = stubs.length === 0
    if (!isComplete && this.#bases.size <= limits.mergeBaseReadsMax) {
      for (const id of stubs) this.missing.add(id)
      return { ids: [], merge: () => emptyBase }
    }
    const nearest = isComplete ? ids : certain
    const newest = nearest.at(-1)
    if (newest === undefined)
      return isComplete ? { ids: [], merge: this.#planRootBase(left, right) } : undefined
    if (nearest.length === 1 || depth >= depthMax)
      return { ids: [newest], merge: this.#planSide(newest, depth) }
    return { ids: nearest, merge: this.#planMergedBase(nearest, [...left, ...right], depth + 1) }
  }

  /** Merges several ancestors as the sides saw them, maybe with the legacy merge (`stable-base.ts`). */
  #planMergedBase(ids: readonly string[], sides: readonly string[], depth: number): () => Side {
    const merge = this.planMerge(ids, depth)
    if (this.#isLegacy) return merge
    const isChild = (id: string): boolean => {
      const { parents = [] } = this.#graph.known.get(id) ?? {}
      const stored = parents.filter((parent) => !this.#attempts.has(parent))
      return stored.length === ids.length && stored.every((parent) => ids.includes(parent))
    }
    const children = [...collectAncestors(this.#graph, sides)]
      .filter((id) => !this.#attempts.has(id) && isChild(id))
      .flatMap((id) => this.#require(id) ?? [])
    const parents = ids.flatMap((id) => this.#revision(id) ?? [])
    if (!children.some((child) => sawLegacyMerge(child, parents))) return merge
    this.#legacyMerger ??= new HeadMerger(this.#value, this.#bases, mergeTextLegacy)
    const legacy = this.#legacyMerger.planMerge(ids)
    for (const id of this.#legacyMerger.missing) this.missing.add(id)
    return legacy
  }

  /**
   * The base of sides without a common ancestor. A create that was retried on another server has two first revisions
   * that differ only in the date that each server set. The later one is the base, so the retry changes nothing.
   * The empty first revision of an editor's draft is the base too, so it changes nothing either.
   */
  #planRootBase(left: readonly string[], right: readonly string[]): () => Side {
    const roots = (ids: readonly string[]): readonly (() => Side)[] =>
      [...collectAncestors(this.#graph, ids)]
        .filter((id) => this.#graph.known.get(id)?.parents.length === 0)
        .sort(revisionOrder(this.#graph))
        .map((id) => this.#planSide(id))
    const ours = roots(left)
    const theirs = roots(right)
    const undated = ({ fields }: Side): RevisionFields => ({ ...fields, publishedAt: null })
    return () => {
      for (const one of ours.map((read) => read())) {
        const duplicate = theirs
          .map((read) => read())
          .find((other) => isSameJson(undated(one), undated(other)))
        if (duplicate !== undefined)
          return isPublishedLater(one.fields, duplicate.fields) ? one : duplicate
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

  #require(id: string): Revision | undefined {
    const revision = this.#revision(id)
    if (revision === undefined) this.missing.add(id)
    return revision
  }

  #planRead(id: string): () => Revision {
    const revision = this.#require(id)
    return () => {
      assert(revision !== undefined, `revision ${id} must be loaded before it is merged`)
      return revision
    }
  }
}
