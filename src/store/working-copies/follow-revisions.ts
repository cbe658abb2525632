/**
 * Advances a working copy to the post's heads.
 *
 *     a revision saved from this document   is already in its text, so only the base moves
 *     any other one, an "outside edit"      is merged into the current text, three-way
 *
 * A revision's `together.mark` tells them apart: it is the version of the working copy that was saved. An outside edit,
 * such as a save through the API, is merged by the next request for the working copy.
 *
 * While something is unavailable, the base stays where it is. Saves are then stale, and are merged like any other.
 */

import { byClock, sortedUnique, type Lineage } from '../../../buckets/lattice.ts'
import {
  buildRevisionGraph,
  collectAncestors,
  findSuperseded,
  type Graph,
} from '../../../buckets/posts/graph.ts'
import type { Revision } from '../../../buckets/posts/schema.ts'
import { mergeText, type TextMerge } from '../../../buckets/text/merge-text.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import { isSameHeads, type Heads } from '../../common/blog/heads.ts'
import { limits } from '../../common/limits.ts'
import type { Clock } from '../../common/ports.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import { lookUp } from '../../common/cluster/lookup.ts'
import type { History } from '../posts/history.ts'
import type { MergedPost } from '../posts/merged-post.ts'
import { emptyContent, hashBody, type SavedContent } from './base.ts'
import type { ReplacedContent } from './content.ts'
import type { CopyDocument } from './copy-document.ts'
import { hasMisplacedText, lacksSavedText } from './divergence.ts'
import { removeOmittedFootnotes } from './omitted-footnotes.ts'
import { includesVector, parseVersion, type Version } from './versions.ts'

/** Data that is still missing after this long, in a settled cluster, is considered lost. */
const lostAfterMs = 600_000

interface Dependencies {
  readonly history: History
  readonly clock: Clock
}

/**
 * Omits revisions that are not found.
 * @throws StoreError
 */
async function readRevisions(
  history: History,
  { value }: MergedPost,
  ids: readonly string[],
): Promise<readonly Revision[]> {
  const read = await mapConcurrent(ids, limits.storeConcurrency, (id) => history.find(value, id))
  return read.filter((revision) => revision !== undefined)
}

/**
 * @returns undefined if a revision is not found, or if the revisions cannot be merged yet.
 * @throws StoreError
 */
export async function readSavedContent(
  history: History,
  post: MergedPost | undefined,
  ids: Heads,
  mergeBody?: TextMerge,
): Promise<SavedContent | undefined> {
  if (ids.length === 0) return emptyContent
  if (post === undefined || isSameHeads(ids, post.view.heads)) return post?.view
  const heads = await readRevisions(history, post, ids)
  return heads.length < ids.length
    ? undefined
    : history.viewAt(post.value, heads.toSorted(byClock), mergeBody)
}

const hasNewConflict = (from: SavedContent, { conflicts = [] }: SavedContent): boolean =>
  conflicts.some(
    ({ id, field }) => field === 'body' && !from.conflicts?.some((old) => old.id === id),
  )

async function readHiddenLines(
  history: History,
  post: MergedPost,
  { conflicts = [] }: SavedContent,
): Promise<readonly string[]> {
  const ids = sortedUnique(conflicts.flatMap(({ hidden, range }) => (range ? hidden : [])))
  return (await readRevisions(history, post, ids)).flatMap(({ id, fields }) => {
    const lines = fields.body.split('\n')
    return conflicts.flatMap(({ hidden, range }) =>
      hidden === id && range ? lines.slice(...range.hidden) : [],
    )
  })
}

/** Completes the post's lineage back to `oldest`, because a post stores only its latest ancestors. */
async function extendGraph(
  history: History,
  post: MergedPost,
  graph: Graph,
  oldest: readonly Lineage[],
): Promise<Graph> {
  const known = new Map(graph.known)
  const sinceClock = Math.min(...oldest.map(({ clock }) => clock))
  let frontier: readonly Lineage[] = [...known.values(), ...oldest]
  while (frontier.length > 0) {
    for (const { id, parents, clock } of frontier) known.set(id, { id, parents, clock })
    const ids = frontier.flatMap(({ parents, clock }) => (clock > sinceClock ? parents : []))
    const unread = sortedUnique(ids).filter((id) => !known.has(id))
    frontier = await readRevisions(history, post, unread)
  }
  return { known }
}

/** The ids of these revisions, with each merge that a server made replaced by its parents. */
const expandMerges = (revisions: readonly Revision[]): readonly string[] =>
  sortedUnique(
    revisions.flatMap(({ id, author, parents }) => (author === systemActors.merge ? parents : id)),
  )

/**
 * Finds the post's lineage back to a base. A merge that a read computed may never become an ancestor, because a later
 * read that finds one more head merges all of them again (`stored-merge.ts`). Its parents stand in for it.
 *
 * @returns undefined if the post lacks a save that the base includes, or if a revision is not found.
 */
async function traceBase(
  history: History,
  post: MergedPost,
  stored: Graph,
  ids: Heads,
): Promise<Graph | undefined> {
  const { heads } = post.view
  const revisions = await readRevisions(history, post, ids)
  if (revisions.length < ids.length) return undefined
  const sources = expandMerges(revisions)
  const oldest = [...revisions, ...(await readRevisions(history, post, sources))]
  const graph = await extendGraph(history, post, stored, oldest)
  const all = collectAncestors(graph, heads)
  if (ids.every((id) => all.has(id))) return graph
  if (!sources.every((id) => all.has(id))) return undefined
  // Another merge of the same heads is not newer, and two servers could move the base back and forth.
  const current = expandMerges(await readRevisions(history, post, heads))
  return current.join() === sources.join() ? undefined : graph
}

/** Finds the replays of the deferred save that a revision is based on. Merging the revision needs them (`buckets/posts/deferred.ts`). */
function findReplays(revisions: readonly Revision[], { provisional }: Revision): readonly string[] {
  if (provisional === undefined) return []
  return revisions
    .filter((each) => each.parents.includes(provisional) && each.provisional !== provisional)
    .flatMap((replay) => [replay.id, ...findReplays(revisions, replay)])
}

/**
 * @param onReplaced - receives the content from before an outside edit that overlapped it.
 * @returns false if the document can never catch up, because its base is lost or it has diverged (`divergence.ts`).
 *   Otherwise true, even if it is still behind and has to wait.
 * @throws StoreError if a read fails, which is no evidence of loss. The next call continues from the current base.
 */
export async function followRevisions(
  { history, clock }: Dependencies,
  document: CopyDocument,
  post: MergedPost,
  onReplaced: (before: ReplacedContent) => void,
): Promise<boolean> {
  const { view } = post
  const { base } = document.content
  if (view.isPending || view.provisional) return true
  const isLost = async (sinceMs: number): Promise<boolean> =>
    clock.nowMs() - sinceMs > lostAfterMs && (await history.canTrustAbsence())
  if (document.hasUnrevertedSteps) {
    const saved = await readSavedContent(history, post, base.heads, mergeText)
    if (saved === undefined) return !(await isLost(base.clock))
    if (!document.revertDeletions(saved)) return false
  }
  if (isSameHeads(base.heads, view.heads)) {
    document.completeBase(view)
    return true
  }
  const stored = buildRevisionGraph(post.value, post.bases)
  const lineage = collectAncestors(stored, view.heads)
  const graph =
    base.heads.every((id) => lineage.has(id)) || (await isLost(base.clock))
      ? stored
      : await traceBase(history, post, stored, base.heads)
  // Usually this means that another server has seen a newer post than this one.
  if (graph === undefined) return true
  const merged = await readSavedContent(history, post, base.heads, mergeText)
  // The stored base may be the legacy merge of its heads.
  const start =
    merged && hashBody(merged.fields.body) !== base.bodyHash
      ? await readSavedContent(history, post, base.heads)
      : merged
  if (start === undefined) return !(await isLost(view.clock))

  const included = collectAncestors(graph, base.heads)
  const missing = [...collectAncestors(graph, view.heads)].filter((id) => !included.has(id))
  const revisions = await readRevisions(history, post, missing)
  if (revisions.length < missing.length && !(await isLost(view.clock))) return true

  let current = start
  const readWith = (ids: readonly string[]): Promise<SavedContent | undefined> => {
    const union = sortedUnique([...current.heads, ...ids])
    const superseded = findSuperseded(graph, union)
    const heads = union.filter((id) => !superseded.has(id))
    return readSavedContent(history, post, heads, mergeText)
  }
  const importUpTo = async (next: SavedContent): Promise<boolean> => {
    const isChanged =
      !isSameHeads(next.heads, current.heads) || next.fields.body !== current.fields.body
    if (isChanged) {
      const hiddenLines = document.content.isChanged
        ? await readHiddenLines(history, post, current)
        : []
      const replaced = document.importEdit(current, next, hiddenLines)
      if (replaced === undefined) return false
      replaced.forEach(onReplaced)
    }
    current = next
    return true
  }
  let hasLosingSave = false
  for (const revision of revisions.toSorted(byClock)) {
    const { mark = '' } = revision.together ?? {}
    const version = parseVersion(mark)
    // A deferred save is followed by its replay, which has the real parents.
    if (version?.epoch !== document.epoch || revision.fields.deferred !== undefined) continue
    if (!document.includes(version.vector)) {
      // Importing its text now would duplicate the keystrokes when they arrive.
      if (await isLost(revision.clock)) continue
      return true
    }
    const isConcurrent = current.heads.some((id) => !revision.parents.includes(id))
    const replays = isConcurrent ? findReplays(revisions, revision) : []
    const [parent, before, after] = await Promise.all([
      readSavedContent(history, post, revision.parents, mergeText),
      readWith([...revision.parents, ...replays]),
      readWith([revision.id, ...replays]),
    ])
    if (parent === undefined || before === undefined || after === undefined)
      return !(await isLost(view.clock))
    if (!(await importUpTo(before))) return false
    hasLosingSave ||= document.isOnLosingBranch(version.vector)
    document.adoptSave(after, mark)
    current = after
    // The save may have edited characters that were since replaced, or show text that a conflict was hiding.
    const isDoubtful = hasLosingSave || hasNewConflict(parent, before)
    if (
      isDoubtful &&
      lacksSavedText(document.bodyWithoutInsertions, after.fields.body, before.fields.body)
    )
      return false
  }
  const { body } = current.fields
  if (
    hasLosingSave &&
    hasMisplacedText(removeOmittedFootnotes(document.bodyWithoutInsertions, body), body)
  )
    return false
  return importUpTo(view)
}

/** Ids of the open conflicts between two saves that `version` includes. Saving it can resolve them. */
export async function findJoinedConflicts(
  history: History,
  post: MergedPost,
  version: Version,
): Promise<readonly string[]> {
  const all = post.view.conflicts
  // A draft's slug follows its title.
  const hasTitleConflict = all.some(({ field }) => field === 'title')
  const conflicts = all.filter(
    ({ field }) => field === 'body' || field === 'title' || (field === 'slug' && hasTitleConflict),
  )
  const sides = sortedUnique(conflicts.flatMap(({ shown, hidden }) => [shown, hidden]))
  const revisions = await mapConcurrent(sides, limits.storeConcurrency, (id) =>
    lookUp(history.find(post.value, id)),
  )
  const included = sides.filter((_, at) => {
    const side = revisions[at]
    // A conflict with an unreadable side stays open until a later save.
    if (side?.status !== 'found') return false
    const saved = parseVersion(side.object.together?.mark)
    return saved?.epoch === version.epoch && includesVector(version.vector, saved.vector)
  })
  return conflicts.flatMap(({ id, shown, hidden }) =>
    included.includes(shown) && included.includes(hidden) ? [id] : [],
  )
}
