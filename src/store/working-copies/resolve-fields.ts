/** Prepares the entries that `merge-entries.ts` merges, and applies its results to a working copy's document. */

import * as Y from 'yjs'

import { sortedUnique } from '../../../buckets/lattice.ts'
import { isSameHeads } from '../../common/blog/heads.ts'
import {
  getFieldArray,
  getWriters,
  isFieldEntry,
  removeFieldEntries,
  writeFieldEntries,
} from '../../common/collaboration/document.ts'
import type { FieldValues } from '../../common/collaboration/protocol.ts'
import type { WorkingCopyEdit } from '../blog/blog.ts'
import { formatBase, type Base, type SavedContent } from './base.ts'
import type { Content, ReplacedContent } from './content.ts'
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

/** The accounts that wrote each entry, by `[name, value]` as JSON. An entry that a server wrote has none. */
function readEntryAuthors(doc: Y.Doc): ReadonlyMap<string, readonly string[]> {
  const authors = new Map<string, string[]>()
  for (const { id, content, deleted } of Y.getTypeChildren(getFieldArray(doc))) {
    const account = getWriters(doc).get(String(id.client))
    if (deleted || typeof account !== 'string') continue
    for (const [name, value] of content.getContent().filter(isFieldEntry))
      authors.getOrInsert(JSON.stringify([name, value]), []).push(account)
  }
  return authors
}

/** Variants of `before` with the values that lose, each for the authors of those values. Call before `writeMergedFields`. */
export function listReplacedContent(
  doc: Y.Doc,
  before: Content,
  merges: readonly FieldMerge[],
): readonly ReplacedContent[] {
  if (merges.length === 0) return []
  const authorsByEntry = readEntryAuthors(doc)
  // Restoring a variant must not reverse the clean merges of other fields.
  const clean = merges.flatMap(({ name, value, overlaps }) =>
    overlaps.length === 0 ? [[name, value] as const] : [],
  )
  const merged = { ...before, changes: { ...before.changes, ...Object.fromEntries(clean) } }
  const variants = new Map<string, ReplacedContent>()
  for (const { name, value: kept, overlaps } of merges) {
    for (const [at, value] of overlaps.entries()) {
      const authors = sortedUnique(authorsByEntry.get(JSON.stringify([name, value])) ?? [])
      // A variant can hold only one value of each field.
      const key = JSON.stringify([at, authors])
      const { changes, replacedBy }: ReplacedContent = variants.get(key) ?? merged
      variants.set(key, {
        ...before,
        changes: { ...changes, [name]: value },
        // If the author is unknown, all writers are told, but not that the value was theirs.
        ...(authors.length === 0
          ? { replacedBy: {} }
          : { replacedBy: { ...replacedBy, [name]: kept }, offeredTo: authors }),
      })
    }
  }
  return [...variants.values()]
}
