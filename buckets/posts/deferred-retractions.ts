/**
 * Applies the retractions of a deferred save S (`deferred.ts`) before it can be replayed. Pure.
 *
 *     H ◀── R ◀── E       R has the content of H and the retractions of S. E is a later save.
 *           S             waits for its base
 *
 * R is an ordinary revision, so a save on H cannot undo these retractions, and a save on R can reverse them. R has the
 * tags of S, so a save on S can reverse them too, once it is replayed. `R.request` shows that they have been applied.
 */

import { collectAncestors, buildRevisionGraph } from './graph.ts'
import { findDeferredSave } from './deferred.ts'
import { isRetracted, listTags, restrict, retractedFields } from './retractions.ts'
import { hashRequest } from './retries.ts'
import type { Edit, PostValue, Revision } from './schema.ts'
import { mergeRevision, type View } from './view.ts'

const identify = (head: Revision): string =>
  hashRequest({ save: findDeferredSave(head), tags: listTags(head.fields) })

function findApplied({ heads, ancestors }: PostValue, head: Revision): readonly string[] {
  const request = identify(head)
  return [...heads, ...ancestors].flatMap((each) => (each.request === request ? each.id : []))
}

/** @returns R, or undefined if the waiting head has no retractions or the post has R already. */
export function applyRetractions(
  value: PostValue,
  merged: View,
  waiting: Revision,
): Revision | undefined {
  if (listTags(waiting.fields).length === 0 || findApplied(value, waiting).length > 0)
    return undefined
  const fields = restrict(merged.fields, waiting.fields)
  return { ...mergeRevision({ ...merged, fields }), request: identify(waiting) }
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
  const applied = findApplied(value, save)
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
