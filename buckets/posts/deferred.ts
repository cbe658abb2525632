/**
 * Saves whose base revision is unreadable. Pure.
 *
 * Without its base P, the changes of a save cannot be determined. So the request is stored in a provisional revision S,
 * which has no parents and replaces nothing. When P is readable, the request is replayed: X is the revision that the
 * save would have made, and M has the content of X.
 *
 *     P ◀── X ◀── M          D, a later save on the provisional content, is merged with M against S
 *           S ◀──┘
 *           S ◀── D
 *
 * Invariant: S and D are merged with nothing before M, because S contains guesses for the fields that were not sent.
 * Those come from other heads, and D may remove their text, so S is not replayed until they can be merged too.
 */

import { systemActors } from '../../src/common/blog/reserved-names.ts'
import { removeHiddenParts } from '../../src/content/syntax/hidden-parts.ts'
import { defaultFields, mayHaveBeenPublic, type PostFields } from './fields/post-fields.ts'
import { applyEdit, type RevisionContent } from './edit.ts'
import { toSide } from './merge-fields.ts'
import { mergeWithoutBase } from './merge-without-base.ts'
import { applyRetractions } from './retractions.ts'
import { makeRevision, type Edit, type Revision } from './schema.ts'

/** Must not be empty, so that a client can resubmit the post that its save returned. */
const placeholderTitle = 'Untitled'

/**
 * Whether the title or body may be a placeholder, because the save omitted it and no replica of the post was reachable.
 */
export function hasPlaceholders({ title, body }: PostFields): boolean {
  return title === placeholderTitle || body === ''
}

/** Who saved, when, and how. */
export type SaveDetails = Pick<
  Revision,
  'author' | 'clock' | 'savedAtMs' | 'together' | 'returnsTo' | 'request' | 'key' | 'overwrites'
>

/** Returns the revision's id if it is a deferred save, or else the id of the deferred save that it is based on. */
export function findDeferredSave({
  id,
  parents,
  fields,
  provisional,
}: Revision): string | undefined {
  return parents.length === 0 && fields.deferred !== undefined ? id : provisional
}

/** @param known - the post as this server sees it; undefined: no replica of it is reachable. */
export function deferSave(
  edit: Edit,
  known:
    | (RevisionContent & { readonly descendsFromBase: boolean; readonly provisional?: string })
    | undefined,
  details: SaveDetails,
): Revision {
  const guess = known ?? {
    fields: { ...defaultFields, title: placeholderTitle, author: details.author },
    conflicts: [],
  }
  const { fields, conflicts } = applyEdit(guess, edit, details)
  // The body is stored once, in the fields.
  const input = edit.input.body === undefined ? edit.input : { ...edit.input, body: '' }
  const isUnconfirmed = known?.descendsFromBase !== true || fields.wasUnpublished
  const provisional = {
    ...applyRetractions(fields, guess.fields),
    ...(isUnconfirmed && { isUnconfirmed }),
    deferred: { ...edit, input, ...(known?.provisional && { follows: known.provisional }) },
  }
  return makeRevision({ ...details, parents: [], fields: provisional, conflicts })
}

export interface ReplayBase extends RevisionContent {
  readonly heads: readonly string[]
  readonly clock: number
  readonly provisional?: string | undefined
}

/** @returns the revisions X and M in the diagram above, which are identical on every server. */
export function replaySave(
  save: Revision,
  edit: Edit,
  base: ReplayBase,
): readonly [Revision, Revision] {
  const isUnchanged =
    edit.mayBePublicBody &&
    mayHaveBeenPublic(base.fields) &&
    save.fields.body === removeHiddenParts(base.fields.body)
  const { body } = (isUnchanged ? base : save).fields
  const input = edit.input.body === undefined ? edit.input : { ...edit.input, body }
  const { fields, conflicts, request } = applyEdit(base, { ...edit, input }, save)
  const { provisional } = base
  const content = {
    fields,
    conflicts,
    savedAtMs: save.savedAtMs,
    ...(provisional && { provisional }),
  }
  const clock = Math.max(save.clock, base.clock + 1)
  const replayed = makeRevision({ ...save, ...content, parents: base.heads, clock, request })
  const parents = [save.id, replayed.id]
  return [
    replayed,
    makeRevision({ ...content, parents, author: systemActors.merge, clock: clock + 1 }),
  ]
}

/**
 * Returns an empty post as the base for a save whose base is unspecified or lost. Each submitted field conflicts with
 * the post if it differs, and the other fields count as unchanged.
 *
 * @param post - keeps its slug and date, which the save would otherwise derive again, and the type that submitted
 *   custom fields need.
 */
export function blankBase(save: Revision, post: PostFields): ReplayBase {
  const input = save.fields.deferred?.input
  const isPublishing = input?.status === 'published'
  const fields = {
    ...defaultFields,
    slug: post.slug,
    publishedAt: isPublishing ? post.publishedAt : null,
    ...(input?.data !== undefined && post.type !== undefined && { type: post.type }),
  }
  return { fields, conflicts: [], heads: [save.id], clock: save.clock }
}

/**
 * Replays a save to a post that turns out not to exist, as after a mistyped id. The result is unpublished with a tag
 * that no provisional revision has, so only a save on the result can publish it.
 */
export function replayAsDraft(save: Revision, edit: Edit): readonly Revision[] {
  const status = edit.input.status === 'deleted' ? 'deleted' : 'draft'
  const unpublishing: Edit = {
    ...edit,
    base: [save.id],
    input: { ...edit.input, status },
    retracts: [...edit.retracts, 'unpublished'],
    nonce: save.id,
  }
  return replaySave(save, unpublishing, blankBase(save, { ...save.fields, publishedAt: null }))
}

/**
 * Replays a save whose base never appeared, after the post has moved on without it. Later authors were not shown the
 * save, so the post keeps its content and each change becomes a conflict. Its retractions still apply.
 *
 * @param post - the head, or the merge of several.
 */
export function replayAsConflicts(save: Revision, edit: Edit, post: Revision): readonly Revision[] {
  const [replayed, merge] = replaySave(save, edit, { ...post, heads: [post.id] })
  const { fields, conflicts } = mergeWithoutBase(toSide(post), toSide(replayed))
  return [replayed, makeRevision({ ...merge, fields, conflicts })]
}
