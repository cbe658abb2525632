/** Says whether the store's files still have erased data, and how to remove it. */

import type { Child } from 'hono/jsx'

import type { OldValues } from '../../../../store/blog/erasure-operations.ts'
import { clusterCompactionDocs } from '../../../../store/blog/old-values.ts'
import { useAdminMessages, useLocale } from '../../i18n/locale.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import { Notice } from '../common/components.tsx'

export function OldValuesNotice({ oldValues }: { oldValues: OldValues }): Child {
  const messages = useAdminMessages().erasing.oldValues
  switch (oldValues.state) {
    case 'removed':
      return null
    case 'scheduled':
      return <p class="hint">{messages.scheduled}</p>
    case 'no-room':
      return (
        <Notice isBad>
          {fill(messages.noRoom, { size: useLocale().number(oldValues.missingMb) })}
        </Notice>
      )
    case 'retained':
      return <ClusterProcedure />
  }
}

const procedureId = 'force-compaction-on-a-cluster'

// The page repeats the manual's procedure, because the manual has no URL.
const settings = `leveled.singlefile_compactionpercentage = 100.0
leveled.maxrunlength_compactionpercentage = 100.0
leveled.compaction_scores_perday = 24`
const commands = `cluster/backup.sh --apply erased
rm -r /var/lib/riak/backup/erased`

function ClusterProcedure(): Child {
  const messages = useAdminMessages().erasing.oldValues
  return (
    <>
      <p class="hint">
        {fillWith(messages.retained, {
          procedure: (text) => <a href={`#${procedureId}`}>{text}</a>,
        })}
      </p>
      <details>
        <summary>{messages.procedure}</summary>
        <ol id={procedureId}>
          <li>
            {messages.configure}
            <pre tabindex={0}>
              <code>{settings}</code>
            </pre>
          </li>
          <li>
            {messages.backUp}
            <pre tabindex={0}>
              <code>{commands}</code>
            </pre>
          </li>
          <li>{messages.wait}</li>
        </ol>
        <p class="hint">
          {fillWith(messages.manual, { path: <code>{clusterCompactionDocs}</code> })}
        </p>
      </details>
    </>
  )
}
