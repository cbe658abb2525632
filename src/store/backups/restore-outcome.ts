/** How a restored record is counted. */

import type { RestoreOutcome } from '../blog/backup-operations.ts'

export function toOutcome(isNew: boolean, isWritten: boolean): RestoreOutcome {
  if (isNew) return 'created'
  return isWritten ? 'updated' : 'unchanged'
}

export function mergeOutcome(merged: {
  readonly isWritten: boolean
  readonly before: { readonly value: unknown } | undefined
}): RestoreOutcome {
  if (!merged.isWritten) return 'unchanged'
  return merged.before?.value === undefined ? 'created' : 'updated'
}
