/** Whether the store was restored from a backup: compares it with what the server on this data folder has seen. */

import type { CheckContext } from './check.ts'
import { formatAge, note, wrong, type Findings } from './finding.ts'

const resetNoteMs = 7 * 86_400_000

export async function checkRestore({
  blog,
  clock,
  stateFile,
}: Pick<CheckContext, 'blog' | 'clock' | 'stateFile'>): Promise<Findings> {
  if (stateFile === undefined) return []
  const { lostWrite, resetAtMs } = await blog.localState.diagnose(stateFile)
  if (lostWrite !== undefined) {
    const what = `the store seems to be restored from a backup: it lacks ${lostWrite}, which this server has seen. Search and settings may be wrong`
    return [wrong(what, 'ringpost cache reset')]
  }
  const ageMs = Math.max(0, clock.nowMs() - resetAtMs)
  if (ageMs > resetNoteMs) return []
  const what = `caches and search indexes were reset ${formatAge(ageMs)}, by command or because a server detected a restore from backup`
  return [note(what, 'after a restore, repeat the erasures and revocations made since the backup')]
}
