/** An export omits the deletion log of a working copy, which could neither expire nor be erased there. */

import { copies, type CopyValue } from '../../../buckets/collaboration/copies.ts'
import { isSameJson } from '../../../buckets/canonical-json.ts'

/** Loads Yjs. */
const loadLogReader = () => import('../working-copies/stored-removals.ts')

export async function toExportedCopy(value: CopyValue): Promise<CopyValue> {
  const { withoutLog } = await loadLogReader()
  const exported = { ...value, documents: value.documents.map(withoutLog) }
  // Merging sorts the documents.
  return copies.merge(exported, exported)
}

/** Replaces each exported document with the stored one that it came from, so that restoring it changes nothing. */
export async function withStoredLogs(value: CopyValue, stored?: CopyValue): Promise<CopyValue> {
  if (stored === undefined) return value
  const { withoutLog } = await loadLogReader()
  const documents = value.documents.map(
    (exported) =>
      stored.documents.find((each) => isSameJson(withoutLog(each), exported)) ?? exported,
  )
  return { ...value, documents }
}
