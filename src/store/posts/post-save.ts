/**
 * Plans a save: computes the value to write from the stored post and the save's base revisions. R is the new revision,
 * M a merge, and H and K the stored heads.
 *
 *     heads {H}      If-Match H      R replaces H                            none
 *     heads {H}      If-Match older  {R, H} ──view──▶ M replaces both        clean | conflict
 *     heads {H, K}   If-Match H      {R, K} ──view──▶ M                      clean | conflict
 *     a base that cannot be read     R is provisional until it is replayed   pending
 *
 * Reads revisions, and writes nothing: `post-writer.ts` puts the plan.
 */

import { isSameJson } from '../../../buckets/canonical-json.ts'
import { nextClock, sortedUnique } from '../../../buckets/lattice.ts'
import { slugify } from '../../../buckets/names.ts'
import { isFlag } from '../../../buckets/post-fields.ts'
import { addRevision, classifyRevision } from '../../../buckets/posts/bucket.ts'
import { deferSave, type SaveDetails } from '../../../buckets/posts/deferred.ts'
import { applyEdit } from '../../../buckets/posts/edit.ts'
import { buildRevisionGraph, collectAncestors } from '../../../buckets/posts/graph.ts'
import { restrict, statedRetractions } from '../../../buckets/posts/retractions.ts'
import {
  isEmptyDraft,
  makeRevision,
  isReference,
  withoutMetadata,
  type Edit,
  type Revision,
  type RevisionFields,
  type PostValue,
} from '../../../buckets/posts/schema.ts'
import { mergeRevision, type View } from '../../../buckets/posts/view.ts'
import { OperationError, ignoreStoreError } from '../../kernel/errors.ts'
import { isHash } from '../../kernel/ids.ts'
import { systemActors } from '../../kernel/reserved-names.ts'
import type { Random } from '../../kernel/ports.ts'
import type { MergeOutcome, SaveOptions } from '../blog/blog.ts'
import { checkPostInput, type CheckedPost } from '../blog/post-input.ts'
import { unsettled, type ClusterState } from '../objects/cluster-state.ts'
import type { History } from './history.ts'
import type { MergedPost } from './merged-post.ts'
import type { PostSource } from './post-source.ts'

export type SavePlan =
  /** A repeated save, or one without a change. */
  | { readonly kind: 'nothing' }
  | {
      readonly kind: 'put'
      readonly next: MergedPost
      /** Revisions made by this save. */
      readonly fresh: readonly Revision[]
      readonly merge: MergeOutcome
    }

export interface SaveContext {
  readonly source: PostSource
  readonly history: History
  readonly cluster: ClusterState
  readonly random: Random
  readonly nowMs: number
}

/** A plan plus the revisions known to the author. Any others are reported in `SaveResult.cameIn`. */
export type AuthorSavePlan = SavePlan & {
  readonly known: readonly string[]
  /** The revision of the text as it was sent, before any merge. */
  readonly own: readonly string[]
}

/** @throws OperationError `BLOG_NOT_A_REVISION`, `BLOG_UNSETTLED` */
export async function planSave(
  context: SaveContext,
  current: MergedPost,
  input: CheckedPost,
  options: SaveOptions,
): Promise<AuthorSavePlan> {
  const parents = listParents(current, options)
  const view = await readBase(context, current, parents)
  const resent = findResentBase(view, options)
  const completed = view === undefined ? input : completeEmptyDraft(current.value.id, view, input)
  const edit = toEdit(parents, completed, options, context, resent)
  // Advance the clock past everything this server has seen, so that the later of two saves wins.
  const details = describeSave(options, context.nowMs, [view?.clock ?? 0, current.view.clock])
  const put = async (saved: Revision): Promise<AuthorSavePlan> => {
    const planned = await planMerge(context, current, saved)
    return { ...planned, known: [...parents, saved.id], own: [saved.id] }
  }
  if (view === undefined) {
    const ancestors = collectAncestors(
      buildRevisionGraph(current.value, current.bases),
      current.view.heads,
    )
    const descendsFromBase = parents.every((id) => ancestors.has(id))
    return put(deferSave(edit, { ...current.view, descendsFromBase }, details))
  }

  const { fields, conflicts, isChanged } = applyEdit(view, edit, details, resent === undefined)
  // A retraction is stored even if it changes nothing here, because the post may be public elsewhere. That does not
  // apply to the whole current post, sent back as it was read while all nodes are reachable.
  const isLatest = parents.join() === current.view.heads.join() && context.cluster.isSettled()
  const isEcho = isLatest && input.title !== undefined && input.body !== undefined
  if (!isChanged && (edit.retracts.length === 0 || isEcho)) {
    return { kind: 'nothing', known: view.heads, own: view.heads }
  }

  const provisional = parents.length > 0 && view.provisional
  const buildRevision = (publishedAt: string | null): Revision =>
    makeRevision({
      ...details,
      parents,
      fields: { ...fields, publishedAt },
      conflicts,
      ...(provisional && { provisional }),
    })
  const saved = buildRevision(fields.publishedAt)
  const isServerDated =
    input.publishedAt === undefined && fields.publishedAt !== view.fields.publishedAt
  // A save that adds or reverses a retraction is new in any case.
  const mayRepeatRestricted =
    current.view.isPending &&
    edit.retracts.length === 0 &&
    equalsRestricted(saved.fields, saved.fields, view.fields)
  const before = await findEarlierAttempt(context, current.value, saved, [
    ...(isServerDated
      ? [(other: Revision) => buildRevision(other.fields.publishedAt).id === other.id]
      : []),
    ...(mayRepeatRestricted ? [(other: Revision) => isRestrictedCopy(other, saved)] : []),
  ])
  if (before !== undefined) {
    return { kind: 'nothing', known: [...parents, before], own: [before] }
  }
  return put(saved)
}

function listParents({ isBlank, view }: MergedPost, { ifMatch }: SaveOptions): readonly string[] {
  if (ifMatch !== '*') return sortedUnique(ifMatch)
  // `*` must not replace a save that its author could not read.
  return isBlank ? [] : view.heads
}

/**
 * Whether a save is based on a draft whose title is still only in its working copy.
 *
 * @throws OperationError `BLOG_NOT_A_REVISION`, `BLOG_UNSETTLED`
 */
export async function isBaseUntitled(
  context: SaveContext,
  current: MergedPost,
  options: SaveOptions,
): Promise<boolean> {
  const base = await readBase(context, current, listParents(current, options))
  if (base === undefined) throw unsettled(`the base revision of post ${current.value.id}`)
  return base.fields.title === ''
}

/**
 * An empty draft (`CreateOptions.isEmpty`) gets a slug with its first title, and cannot be published without one.
 *
 * @throws InvalidInputError
 */
function completeEmptyDraft(
  id: string,
  { fields, provisional }: View,
  input: CheckedPost,
): CheckedPost {
  const title = input.title ?? (provisional === undefined ? fields.title : undefined)
  if (title === '' && input.status === 'published') checkPostInput({ title }, 'whole')
  if (!isEmptyDraft(fields) || provisional !== undefined || !input.title) return input
  return { slug: slugify(input.title) || id.toLowerCase(), ...input }
}

/** Plans the provisional revision for a save while no replica of the post is reachable. */
export function planUnseenSave(
  context: SaveContext,
  input: CheckedPost,
  options: SaveOptions,
): Revision {
  const edit = toEdit(
    options.ifMatch === '*' ? [] : sortedUnique(options.ifMatch),
    input,
    options,
    context,
  )
  return deferSave(edit, undefined, describeSave(options, context.nowMs, []))
}

function describeSave(
  { by, together, returnsTo }: SaveOptions,
  nowMs: number,
  seenClocks: readonly number[],
): SaveDetails {
  const times = { clock: nextClock(nowMs, seenClocks), savedAtMs: nowMs }
  return { author: by, ...times, ...(together && { together }), ...(returnsTo && { returnsTo }) }
}

/** Adds R to the heads. If some heads are not its parents, a merge M of all of them is added as well. */
async function planMerge(
  { source }: SaveContext,
  current: MergedPost,
  saved: Revision,
): Promise<SavePlan> {
  const joined = await source.mergeHeads(addRevision(current.value, saved))
  if (joined.view.isPending) {
    return { kind: 'put', next: joined, fresh: [saved], merge: 'pending' }
  }
  if (joined.value.heads.length === 1) {
    return { kind: 'put', next: source.complete(joined), fresh: [saved], merge: 'none' }
  }
  const merged = mergeRevision(joined.view)
  const next = await source.merged(addRevision(joined.value, merged))
  const known = new Set([...current.view.conflicts, ...saved.conflicts].map(({ id }) => id))
  const isClean = joined.view.conflicts.every(({ id }) => known.has(id))
  return {
    kind: 'put',
    next: source.complete(next),
    fresh: [saved, merged],
    merge: isClean ? 'clean' : 'conflict',
  }
}

/**
 * The content that a save is based on. Fields that were not sent are taken from it.
 *
 * @param ids - empty if the edit has no base revision.
 * @returns undefined if the base is unavailable.
 */
async function readBase(
  context: SaveContext,
  { value, view, isBlank }: MergedPost,
  ids: readonly string[],
): Promise<View | undefined> {
  if (ids.length === 0) return isBlank ? undefined : view
  if (ids.join() === view.heads.join()) return view
  const read = await Promise.all(ids.map((id) => readParent(context, value, id)))
  const heads = read.filter((revision) => revision !== undefined)
  return heads.length < ids.length ? undefined : context.history.viewAt(value, heads)
}

/** @returns undefined if the revision is unavailable but belongs, or may belong, to this post. */
async function readParent(
  { history, cluster }: SaveContext,
  value: PostValue,
  id: string,
): Promise<Revision | undefined> {
  const head = value.heads.find((candidate) => candidate.id === id)
  if (head !== undefined && !isReference(head)) return head
  if (classifyRevision(value, id) !== undefined) {
    return history.revision(value.id, id).catch(ignoreStoreError)
  }
  try {
    const revision = isHash(id) ? await history.revision(value.id, id) : undefined
    if (revision !== undefined) return revision
    if (isHash(id)) await cluster.assertSettled(`revision ${id}`)
  } catch (error) {
    // The parent may be on an unreachable node.
    ignoreStoreError(error)
    return undefined
  }
  throw new OperationError('BLOG_NOT_A_REVISION', `${id} is not a revision of post ${value.id}`)
}

/**
 * A PUT resends the fields of its base, so a value that equals the base's is not a retraction.
 *
 * @returns undefined unless the save is a PUT whose author is known to have seen these values.
 */
function findResentBase(
  base: View | undefined,
  { mode, ifMatch, by }: SaveOptions,
): CheckedPost | undefined {
  const isNamed = ifMatch !== '*' && ifMatch.length > 0
  const isPut = mode === 'replace' && by !== systemActors.importer
  return isPut && isNamed && base?.provisional === undefined ? base?.fields : undefined
}

function toEdit(
  base: readonly string[],
  input: CheckedPost,
  options: SaveOptions,
  { nowMs, random }: SaveContext,
  resent: CheckedPost = {},
): Edit {
  const { mode, resolves = [], isForm = false, by } = options
  const changed = Object.entries(input).filter(
    ([name, value]) => value !== resent[name as keyof CheckedPost],
  )
  // Imports and forms resubmit unchanged values, so for them only a changed value counts as a retraction.
  const stated =
    by === systemActors.importer ? [] : statedRetractions(Object.fromEntries(changed), nowMs)
  const retracts = stated.filter((retraction) => !(isForm && isFlag(retraction)))
  return { base, input, mode, resolves, retracts, nonce: random.bytes(8).join('.') }
}

/** Whether `expected` has the content of `fields` with the retractions of `source` applied. */
function equalsRestricted(
  expected: RevisionFields,
  fields: RevisionFields,
  source: RevisionFields,
): boolean {
  return isSameJson(withoutMetadata(expected), withoutMetadata(restrict(fields, source)))
}

/**
 * A save on a pending view takes over the retractions of the unmerged heads. Its retry does not, because its base is no
 * longer the head that is shown.
 */
function isRestrictedCopy(earlier: Revision, saved: Revision): boolean {
  return (
    earlier.author === saved.author &&
    isSameJson(earlier.conflicts, saved.conflicts) &&
    equalsRestricted(earlier.fields, saved.fields, earlier.fields)
  )
}

/**
 * Detects a retry by finding a revision with the same parents and content.
 *
 * @param variants - recognise an attempt that differs in what the server added, such as the publication date.
 */
async function findEarlierAttempt(
  { history }: SaveContext,
  value: PostValue,
  saved: Revision,
  variants: readonly ((earlier: Revision) => boolean)[],
): Promise<string | undefined> {
  if (classifyRevision(value, saved.id) !== undefined) return saved.id
  if (variants.length === 0) return undefined
  const parents = saved.parents.join('.')
  for (const known of [...value.heads, ...value.ancestors]) {
    if (known.parents.join('.') !== parents) continue
    const revision = await history.snapshot(value, known.id)
    if (revision !== undefined && variants.some((matches) => matches(revision))) return known.id
  }
  return undefined
}
