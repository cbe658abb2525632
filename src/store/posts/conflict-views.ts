/** Builds the views of conflicts and of other authors' saves. */

import { newestFirst } from '../../../buckets/lattice.ts'
import { changedFields } from '../../../buckets/posts/changed-fields.ts'
import { customFieldName, formatPart } from '../../../buckets/posts/field-parts.ts'
import { buildRevisionGraph, collectAncestors } from '../../../buckets/posts/graph.ts'
import {
  withoutMetadata,
  type Revision,
  type OpenConflict,
  type PostValue,
} from '../../../buckets/posts/schema.ts'
import { ConflictPlacement } from '../../../buckets/text/conflict-placement.ts'
import type { Range } from '../../../buckets/text/hunks.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import type { IncomingSave, ConflictSide, ConflictView, RevisionView } from '../blog/blog.ts'
import { unavailableConflictPrefix } from '../blog/revision-views.ts'
import type { History } from './history.ts'
import type { MergedPost } from './merged-post.ts'

/** Maximum number of merges traversed to find a change's author. */
const mergesMax = 20
/** Maximum number of other authors' saves reported after a save. */
const incomingSavesMax = 20

export function toRevisionView(revision: Revision): RevisionView {
  const { id, parents, author, savedAtMs, fields, conflicts } = revision
  return {
    id,
    parents,
    by: author,
    savedAt: isoTime(savedAtMs),
    fields: withoutMetadata(fields),
    conflicts,
  }
}

export function readConflictViews(
  history: History,
  merged: MergedPost,
): Promise<readonly ConflictView[]> {
  const lines = new ConflictPlacement(merged.view.fields.body)
  return mapConcurrent(merged.view.conflicts, limits.storeConcurrency, (conflict) =>
    readConflictView(history, merged, conflict, lines),
  )
}

async function readConflictView(
  history: History,
  { value, view }: MergedPost,
  conflict: OpenConflict,
  lines: ConflictPlacement,
): Promise<ConflictView> {
  const { id, field, part, range } = conflict
  const fieldPath = part ?? field
  const read = (revision: string): Promise<Revision | undefined> =>
    history.find(value, revision).catch(ignoreStoreError)
  const [base, hidden, shown] = await Promise.all([
    conflict.base === null ? undefined : read(conflict.base),
    read(conflict.hidden),
    read(conflict.shown),
  ])
  const side = async (
    revision: string,
    found: Revision | undefined,
    at: Range | undefined,
  ): Promise<ConflictSide> => {
    if (found === undefined) return { revision, by: '', savedAt: '', text: '', isUnreadable: true }
    const fullText = formatPart(found.fields, fieldPath)
    const text = at === undefined ? fullText : lines.slice(fullText, at)
    const containsText = ({ fields }: Revision): boolean =>
      field === 'body' ? fields.body.includes(text) : formatPart(fields, fieldPath) === text
    const { author, savedAtMs } = await findOriginalSave(history, value, found, containsText)
    const data = found.fields.data?.[customFieldName(part) ?? '']
    return {
      revision,
      by: author,
      savedAt: isoTime(savedAtMs),
      text,
      isUnreadable: false,
      ...(data === undefined ? {} : { value: data }),
    }
  }
  const at =
    range &&
    shown &&
    lines.find(
      { text: shown.fields.body, range: range.shown },
      hidden && { text: hidden.fields.body, range: range.hidden },
    )
  // Nobody may discard text that they could not see. The save cannot check this: the text may be available by then.
  const canResolve =
    hidden !== undefined || (await isLost(history, value, conflict.hidden).catch(ignoreStoreError))
  return {
    id: canResolve === true ? id : unavailableConflictPrefix + id,
    field,
    ...(part === undefined ? {} : { part }),
    base: conflict.base === null ? null : await side(conflict.base, base, range?.base),
    hidden: await side(conflict.hidden, hidden, range?.hidden),
    shown: {
      ...(await side(conflict.shown, shown, range?.shown)),
      // The merged status can be that of neither side.
      ...(field === 'status' && { text: view.fields.status }),
    },
    ...(at === undefined ? {} : { at }),
  }
}

/** @throws StoreError */
async function isLost(history: History, value: PostValue, revision: string): Promise<boolean> {
  return (await history.canTrustAbsence()) && (await history.find(value, revision)) === undefined
}

/** Follows automatic merges back to the user's save that introduced the text. */
async function findOriginalSave(
  history: History,
  value: PostValue,
  merged: Revision,
  containsText: (revision: Revision) => boolean,
): Promise<Revision> {
  let found = merged
  for (let steps = 0; found.author === systemActors.merge && steps < mergesMax; steps++) {
    const parents = await Promise.all(
      found.parents.map((id) => history.find(value, id).catch(ignoreStoreError)),
    )
    const [next] = parents
      .flatMap((parent) => (parent !== undefined && containsText(parent) ? [parent] : []))
      .sort(newestFirst)
    if (next === undefined) return found
    found = next
  }
  return found
}

/**
 * Saves that are not among the given revisions or their ancestors, newest first, without merges made by servers.
 *
 * @param knownRevisions - revisions that the author knows.
 */
export async function listIncomingSaves(
  history: History,
  value: PostValue,
  knownRevisions: readonly string[],
): Promise<readonly IncomingSave[]> {
  const graph = buildRevisionGraph(value, new Map())
  const known = collectAncestors(graph, knownRevisions)
  const others = [...graph.known.values()].filter(({ id }) => !known.has(id)).sort(newestFirst)
  // Twice as many, because every other one may be a merge.
  const read = await mapConcurrent(
    others.slice(0, 2 * incomingSavesMax),
    limits.storeConcurrency,
    async ({ id }) => {
      const revision = await history.find(value, id).catch(ignoreStoreError)
      if (revision === undefined || revision.author === systemActors.merge) return []
      const { author: by, savedAtMs } = revision
      const parents = await Promise.all(
        revision.parents.map((parent) => history.find(value, parent).catch(ignoreStoreError)),
      )
      const parentFields = parents.flatMap((parent) =>
        parent === undefined ? [] : [parent.fields],
      )
      const hasAllParents = parentFields.length === parents.length
      const fields = hasAllParents ? changedFields(parentFields, revision.fields) : []
      return [{ revision: id, by, savedAt: isoTime(savedAtMs), fields }]
    },
  )
  return read.flat().slice(0, incomingSavesMax)
}

function isoTime(ms: number): string {
  return new Date(ms).toISOString()
}
