/**
 * Lets a post move on while a deferred save S (`deferred.ts`) waits for its replay. Pure.
 *
 *     H ◀── R ◀── E       R has the content of H and the retractions of S. E is a later save.
 *           S             waits for its base
 *
 * R is an ordinary revision, so a save on H cannot undo these retractions, and a save on R can reverse them. R has the
 * tags of S, so a save on S can reverse them too, once it is replayed. `R.request` shows that they have been applied.
 */

import { collectAncestors, buildRevisionGraph } from './graph.ts'
import { findDeferredSave } from './deferred.ts'
import {
  isRetracted,
  isRetractedSince,
  listRetractionTags,
  applyRetractions,
  retractedFields,
} from './retractions.ts'
import { hashRequest } from './retries.ts'
import type { Edit, PostValue, Revision, Visibility } from './schema.ts'
import { mergeRevision, type View } from './view.ts'

interface Retractions {
  readonly visibility: Visibility
  /** The value of `R.request`. */
  readonly request: string
}

/**
 * Provisional content has the status of the post that its server read. That may have been published since, so it counts
 * only if a request has set it.
 *
 * @param save - the deferred save that `head` is or descends from. If it is unreadable, the status counts.
 */
function readRetractions(head: Revision, save: Revision | undefined): Retractions {
  const edit = save?.fields.deferred
  const status = edit?.input.status ?? (edit?.mode === 'change' ? 'published' : 'draft')
  const isGuess =
    save !== undefined &&
    status === 'published' &&
    !isRetractedSince(save.fields, head.fields, 'unpublished')
  const visibility: Visibility = isGuess ? { ...head.fields, status } : head.fields
  const request = hashRequest({
    save: findDeferredSave(head),
    tags: listRetractionTags(visibility),
  })
  return { visibility, request }
}

function findApplied({ heads, ancestors }: PostValue, request: string): readonly string[] {
  return [...heads, ...ancestors].flatMap((each) => (each.request === request ? each.id : []))
}

/**
 * @param merged - the view of the ready heads.
 * @param options.isForced - R is needed even without new retractions, so that the waiting head is no longer the latest.
 * @returns R, or undefined if the waiting head has no retractions that are still to be applied.
 */
export function bypassHead(
  value: PostValue,
  merged: View,
  head: Revision,
  { save, isForced }: { readonly save: Revision | undefined; readonly isForced: boolean },
): Revision | undefined {
  const { visibility, request } = readRetractions(head, save)
  if (listRetractionTags(visibility).length === 0 || findApplied(value, request).length > 0)
    return isForced ? mergeRevision(merged) : undefined
  return {
    ...mergeRevision({ ...merged, fields: applyRetractions(merged.fields, visibility) }),
    request,
  }
}

/**
 * Removes from a request the retractions that a save on R has reversed, so that its replay does not repeat them. A
 * request that also edits the post keeps them all, because nobody has published that edit.
 */
export function withoutReversed(
  edit: Edit,
  save: Revision,
  value: PostValue,
  heads: readonly Revision[],
): Edit {
  const names = Object.keys(edit.input)
  if (edit.mode === 'replace' || !names.every((name) => retractedFields.has(name))) return edit
  const applied = findApplied(value, readRetractions(save, save).request)
  const graph = buildRevisionGraph(value, new Map())
  const later = heads.filter(({ id }) => {
    const ancestors = collectAncestors(graph, [id])
    return applied.some((each) => ancestors.has(each))
  })
  const isReversed = (name: string): boolean => {
    const retraction = retractedFields.get(name)
    if (retraction === undefined || !edit.retracts.includes(retraction)) return false
    return later.length > 0 && !later.some(({ fields }) => isRetracted(fields, retraction))
  }
  const reversed = names.filter(isReversed)
  return {
    ...edit,
    input: Object.fromEntries(
      Object.entries(edit.input).filter(([name]) => !reversed.includes(name)),
    ),
    retracts: edit.retracts.filter(
      (retraction) => !reversed.some((name) => retractedFields.get(name) === retraction),
    ),
  }
}
