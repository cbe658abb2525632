/** Prepares the entries that `merge-entries.ts` merges, and applies its results to a working copy's document. */

import type * as Y from 'yjs'

import { isSameHeads } from '../../common/blog/heads.ts'
import { removeFieldEntries, writeFieldEntries } from '../../common/collaboration/document.ts'
import type { FieldValues } from '../../common/collaboration/protocol.ts'
import type { WorkingCopyEdit } from '../blog/blog.ts'
import { formatBase, type Base, type SavedContent } from './base.ts'
import type { FieldMerge } from './merge-entries.ts'

/**
 * The saved values that an edit changed, if the post has been saved since. Its entries are based on those, so that they
 * do not replace a value that its author has not seen.
 *
 * @param values - the form values of `from`, the content that the edit is based on.
 */
export function pickSeenValues(
  edit: WorkingCopyEdit,
  values: FieldValues,
  from: SavedContent | undefined,
  base: Base,
): FieldValues {
  if (from === undefined || from.clock > base.clock || isSameHeads(from.heads, base.heads))
    return {}
  const { tags = '', aliases = '' } = values
  // Restoring a snapshot chooses the values that have lost a merge, so only its sets are merged again.
  if (edit.writers !== undefined) return { tags, aliases }
  // A form omits empty custom fields.
  return { ...Object.fromEntries(Object.keys(edit.changes).map((name) => [name, ''])), ...values }
}

export function writeMergedFields(doc: Y.Doc, base: Base, merges: readonly FieldMerge[]): void {
  const winners = new Map(merges.map((merge) => [merge.name, merge]))
  // A winning entry stays, so that its author's next keystroke replaces it instead of conflicting with a copy.
  removeFieldEntries(
    doc,
    ([name, value]) =>
      value !== (winners.get(name)?.value ?? value) && winners.get(name)?.needsEntry === false,
  )
  const missing = merges.filter(({ needsEntry }) => needsEntry)
  for (const [zone, group] of Map.groupBy(missing, (merge) => merge.zone))
    writeFieldEntries(
      doc,
      formatBase(base, zone),
      Object.fromEntries(group.map(({ name, value }) => [name, value])),
    )
}

/** As many sets of fields as it takes to hold every overlapping value. */
export function listOverlappingFields(merges: readonly FieldMerge[]): readonly FieldValues[] {
  const length = merges.reduce((max, { overlaps }) => Math.max(max, overlaps.length), 0)
  return Array.from({ length }, (_, at) =>
    Object.fromEntries(
      merges.flatMap(({ name, overlaps }) =>
        overlaps.slice(at, at + 1).map((value) => [name, value] as const),
      ),
    ),
  )
}
