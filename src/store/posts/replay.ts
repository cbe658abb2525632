/**
 * Replays the deferred saves of a post (`buckets/posts/deferred.ts`) whose bases have become readable, and lets the post
 * move on without the others.
 */

import { addRevision, droppedHeads } from '../../../buckets/posts/bucket.ts'
import {
  blankBase,
  findDeferredSave,
  replayAsConflicts,
  replayAsDraft,
  replaySave,
  type ReplayBase,
} from '../../../buckets/posts/deferred.ts'
import { buildRevisionGraph, collectAncestors } from '../../../buckets/posts/graph.ts'
import {
  makeRevision,
  withoutMetadata,
  type Edit,
  type PostValue,
  type Revision,
} from '../../../buckets/posts/schema.ts'
import {
  mergeRevision,
  unreplayedSaves,
  view,
  viewOwnSave,
  viewReadyHeads,
} from '../../../buckets/posts/view.ts'
import { bypassHead, withoutReversed } from '../../../buckets/posts/waiting-heads.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import type { History } from './history.ts'

/**
 * The new revisions are stored immediately, as in a read repair, because responses include their ids. The post itself
 * is put by the next save or sweep.
 *
 * @returns the post with these revisions, and all that are needed to merge its heads.
 */
export async function replayDeferred(
  history: History,
  stored: PostValue,
): Promise<{ readonly value: PostValue; readonly bases: ReadonlyMap<string, Revision> }> {
  const tried = new Set<string>()
  const withoutBase = new Set<string>()
  let value = stored
  for (;;) {
    const bases = await history.bases(value)
    const before = value
    const saves = unreplayedSaves(value, bases)
    for (const id of saves.filter((each) => !tried.has(each))) {
      const replayed = await replay(history, value, bases, id).catch(ignoreStoreError)
      if (replayed === 'too early') continue
      tried.add(id)
      if (replayed === 'no base') withoutBase.add(id)
      else value = replayed ?? value
    }
    if (value === before && saves.length > 0)
      value = await bypassWaitingHead(history, value, bases, withoutBase)
    if (value === before) return { value, bases }
  }
}

/**
 * Adds the next revision that lets the ready heads take effect (`buckets/posts/waiting-heads.ts`), if one is needed.
 *
 * In a partition, the latest save's base is probably a newer version of the post, which may be private. Authors then
 * continue from that save. With at most one node down, a base that was not found is probably wrong.
 *
 * @param withoutBase - the deferred saves whose base was not found.
 */
async function bypassWaitingHead(
  history: History,
  value: PostValue,
  bases: ReadonlyMap<string, Revision>,
  withoutBase: ReadonlySet<string>,
): Promise<PostValue> {
  const merged = viewReadyHeads(value, bases)
  if (merged?.waiting === undefined) return value
  const { isPending = false, provisional = '', fields } = view(value, bases) ?? {}
  const isProbablyWrong =
    withoutBase.has(provisional) && fields?.isUnconfirmed === true && !history.mayMissRevisions()
  if (isPending && !isProbablyWrong) return value
  for (const id of merged.waiting) {
    const head = bases.get(id) ?? (await history.find(value, id))
    if (head === undefined) continue
    const save =
      head.provisional === undefined
        ? head
        : await history.find(value, head.provisional).catch(ignoreStoreError)
    const revision = bypassHead(value, merged, head, { save, isForced: isPending })
    if (revision === undefined) continue
    const next = addRevision(value, revision)
    // After a failure, the next read computes the same revision and tries again.
    await history
      .storeAll(value.id, [...droppedHeads([value], next), revision])
      .catch(ignoreStoreError)
    return next
  }
  return value
}

async function replay(
  history: History,
  value: PostValue,
  bases: ReadonlyMap<string, Revision>,
  id: string,
): Promise<PostValue | 'no base' | 'too early'> {
  const save = (await history.find(value, id)) ?? (await substituteSave(history, value, id))
  const edit = save?.fields.deferred
  const replayed = save && edit && (await planReplay(history, value, save, edit))
  if (replayed === undefined) return 'no base'
  // The save may show text of other heads, which a later save may have removed. It would return if they were merged last.
  const follows = edit?.follows === undefined ? [] : [edit.follows]
  if (viewOwnSave(value, bases, follows) !== undefined) return 'too early'
  // The save was stored beside those heads, so a replica that lacks it may lack them too.
  const isListed = [...value.heads, ...value.ancestors].some((each) => each.id === id)
  if (!isListed && !(await history.canTrustAbsence())) return 'too early'
  const revisions = connectToHeads(value, replayed)
  const next = revisions.reduce(addRevision, value)
  await history.storeAll(value.id, [...droppedHeads([value], next), ...revisions])
  return next
}

/** @returns undefined if the replay has to wait. */
async function planReplay(
  history: History,
  value: PostValue,
  save: Revision,
  request: Edit,
): Promise<readonly Revision[] | undefined> {
  const base = await readReplayBase(history, value, request)
  if (base === undefined) return undefined
  const heads = await readHeads(history, value)
  const adjust = (content: Pick<Revision, 'fields'>): Edit => {
    // A post cannot be published without a title.
    const { status, ...input } = request.input
    const staysDraft = status === 'published' && ![content, save, ...heads].some(hasTitle)
    return withoutReversed(staysDraft ? { ...request, input } : request, save, value, heads)
  }
  if (base !== 'none') return replaySave(save, adjust(base), base)

  const post = heads.findLast((head) => !findDeferredSave(head))
  if (post === undefined)
    return (await history.canTrustAbsence()) ? replayAsDraft(save, request) : undefined
  // A deletion needs the ordinary merge, which keeps a concurrent edit as a draft.
  const hasDeletion = [save, post].some(({ fields }) => fields.status === 'deleted')
  if (request.base.length > 0 && post.clock > save.clock && !hasDeletion) {
    // The replay must follow every head: a save that overwrites it would otherwise overwrite the other heads too.
    const ready = viewReadyHeads(value, await history.bases(value))
    if (ready === undefined) return undefined
    if (ready.heads.length === 1) return replayAsConflicts(save, adjust(post), post)
    const merge = mergeRevision(ready)
    return [merge, ...replayAsConflicts(save, adjust(merge), merge)]
  }
  const blank = blankBase(save, post.fields)
  return replaySave(save, adjust(blank), blank)
}

/**
 * A post may list a replay as an ancestor without a recorded path to it from any head, because a save can be based on a
 * revision that is stored only in `revisions`. Adding the replay again would change nothing, and the post would stay
 * pending. A child with the same content becomes a head instead, even if the revisions on that path are lost.
 *
 * @returns the revisions, followed by any descendants that are needed to reach the last one from a head.
 */
function connectToHeads(value: PostValue, revisions: readonly Revision[]): readonly Revision[] {
  const next = revisions.reduce(addRevision, value)
  const heads = next.heads.map(({ id }) => id)
  const connected = collectAncestors(buildRevisionGraph(next, new Map()), heads)
  const last = revisions.at(-1)
  if (last === undefined || connected.has(last.id)) return revisions
  const child = makeRevision({ ...last, parents: [last.id], clock: last.clock + 1 })
  return connectToHeads(value, [...revisions, child])
}

/** For a deferred save, checks the submitted title, because its fields may show `placeholderTitle`. */
function hasTitle({ fields }: Pick<Revision, 'fields'>): boolean {
  return ((fields.deferred?.input ?? fields).title ?? '') !== ''
}

/**
 * If a disk failure lost the deferred save, substitutes a head that is based on it, treated as a save without a base.
 */
async function substituteSave(
  history: History,
  value: PostValue,
  id: string,
): Promise<Revision | undefined> {
  if (!(await history.canTrustAbsence())) return undefined
  const head = (await readHeads(history, value)).find(({ provisional }) => provisional === id)
  if (head === undefined) return undefined
  const { provisional: _lost, request: _own, key: _key, ...save } = head
  const input = withoutMetadata(head.fields)
  const retracts = Object.keys(head.fields.retractions ?? {})
  const deferred: Edit = { base: [], input, mode: 'change', resolves: [], retracts, nonce: id }
  return { ...save, fields: { ...input, deferred } }
}

/** @returns undefined while the base is unreadable, but may still exist; `none` if it is unspecified, wrong or lost. */
async function readReplayBase(
  history: History,
  value: PostValue,
  edit: Edit,
): Promise<ReplayBase | 'none' | undefined> {
  if (edit.base.length > 0) {
    const read = await Promise.all(edit.base.map((id) => history.find(value, id)))
    const heads = read.filter((head) => head !== undefined)
    if (heads.length < read.length) {
      if (!(await history.canTrustAbsence())) return undefined
      const descendant = await readDescendant(history, value, edit.base)
      if (descendant !== undefined) return { ...descendant, heads: edit.base }
    } else {
      const base = await history.viewAt(value, heads)
      // A stored save may have a base that mixes provisional and other revisions, and such a base never merges.
      if (base !== undefined || !heads.some(findDeferredSave)) return base
    }
  }
  return 'none'
}

/** A head that contains the changes of a lost base, and so can supply the fields that were not sent. */
async function readDescendant(
  history: History,
  value: PostValue,
  ids: readonly string[],
): Promise<Revision | undefined> {
  const graph = buildRevisionGraph(value, new Map())
  return (await readHeads(history, value)).findLast((head) => {
    const ancestors = collectAncestors(graph, [head.id])
    return ids.every((id) => ancestors.has(id))
  })
}

async function readHeads(history: History, value: PostValue): Promise<readonly Revision[]> {
  const heads = await Promise.all(value.heads.map(({ id }) => history.find(value, id)))
  return heads.filter((head) => head !== undefined)
}
