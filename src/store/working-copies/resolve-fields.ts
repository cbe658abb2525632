/** Applies the results of `merge-entries.ts` to a working copy's document. */

import type * as Y from 'yjs'

import { removeFieldEntries, writeFieldEntries } from '../../common/collaboration/document.ts'
import type { FieldValues } from '../../common/collaboration/protocol.ts'
import { formatBase, type Base } from './base.ts'
import type { FieldMerge } from './merge-entries.ts'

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
