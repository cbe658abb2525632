/** Explains `OldValues` in the results of commands and the API. */

import type { OldValues } from './erasure-operations.ts'

export const clusterCompactionDocs = 'docs/erasing.md#force-compaction-on-a-cluster'

export function describeOldValues(oldValues: OldValues): string {
  switch (oldValues.state) {
    case 'removed':
      return 'The data folder has been compacted since the last erasure.'
    case 'scheduled':
      return 'The data folder still has the old values. A running server starts to compact it within two minutes.'
    case 'no-room':
      return (
        `The data folder still has the old values, because there is no room to compact it: free ${oldValues.missingMb} MB of disk space. ` +
        'A running server or the next command then tries again.'
      )
    case 'retained':
      return `Riak keeps the old values in its files until compaction, which can take years: see ${clusterCompactionDocs}.`
  }
}
