/** Reads and strips the deletion log (`removals.ts`) of a stored working copy, without loading a replica. */

import * as Y from 'yjs'

import type { CopyValue, StoredDocument } from '../../../buckets/collaboration/copies.ts'
import { sortedUnique } from '../../../buckets/lattice.ts'
import { applyUpdate } from '../../common/collaboration/document.ts'
import { Checkpoint, readCheckpoint } from './checkpoint.ts'
import { dropRemovals, isExpired, parseRemoval, type Removal } from './removals.ts'
import { isPlainUpdate, listNewValues } from './yjs-items.ts'

/** Includes the dropped records that the checkpoint still holds. */
function listStoredRemovals(stored: StoredDocument): readonly Removal[] {
  const updates = [readCheckpoint(stored), stored.update]
  if (!updates.every(isPlainUpdate)) return []
  const values = updates.flatMap((update) => listNewValues(update, new Map()))
  return values.flatMap((value) => parseRemoval(value) ?? [])
}

/** Reads the whole log, because no stored field summarises it. */
export function summariseLog(
  { documents }: CopyValue,
  nowMs: number,
): { readonly accounts: readonly string[]; readonly hasExpired: boolean } {
  const all = documents.flatMap(listStoredRemovals)
  return {
    accounts: sortedUnique(all.flatMap(({ accounts }) => accounts)),
    hasExpired: all.some((each) => isExpired(each, nowMs)),
  }
}

/** The same version of the document, with every record dropped. */
export function withoutLog(stored: StoredDocument): StoredDocument {
  if (listStoredRemovals(stored).length === 0) return stored
  const doc = new Y.Doc()
  for (const update of [readCheckpoint(stored), stored.update]) applyUpdate(doc, update)
  dropRemovals(doc, () => true)
  return { ...stored, ...new Checkpoint(doc, []).stored }
}
