/** Whether handoff is pending. Riak reports that only through `riak admin transfers`, never to its clients. */

import type { CommandOutput } from '../../../common/ports.ts'
import type { HandoffStatus } from '../../../web/http/app.tsx'
import { pluralise } from '../../../common/encoding/text.ts'
import type { CheckContext } from './check.ts'
import { note, ok, withOutageRole, type Findings } from './finding.ts'
import { parseTransfers, runTransfersCommand } from '../../../assembly/store/transfers-command.ts'

export function toHandoffStatus(output: CommandOutput | undefined): HandoffStatus {
  if (output === undefined) return { state: 'unknown' }
  const { waitingPartitions: partitions, isIdle } = parseTransfers(output.text)
  if (partitions > 0) return { state: 'pending', partitions }
  return { state: isIdle && !output.hasFailed ? 'none' : 'unknown' }
}

export async function checkHandoff(
  context: Pick<CheckContext, 'isEmbedded' | 'transfersCommand' | 'clock' | 'admin'>,
): Promise<Findings> {
  const { isEmbedded, transfersCommand, clock, admin } = context
  if (isEmbedded) return []
  if (transfersCommand === undefined) {
    const advice = `run ${admin} transfers, or set RIAK_TRANSFERS_COMMAND (see cluster/monitoring.md)`
    return [note('handoff status is unknown: Riak does not report it to clients', advice)]
  }
  const handoff = toHandoffStatus(await runTransfersCommand(transfersCommand, clock))
  if (handoff.state === 'none') return [ok('no handoff is pending')]
  return [
    handoff.state === 'pending'
      ? withOutageRole(
          'effect',
          note(
            `handoff is pending for ${pluralise(handoff.partitions, 'partition')}: some reads may be out of date`,
            `if this lasts while all nodes are up, check that ${admin} transfer-limit is not 0 and that the handoff port is open`,
          ),
        )
      : withOutageRole(
          'unchecked',
          note(
            'handoff status is unknown: RIAK_TRANSFERS_COMMAND failed, or its output is inconclusive',
            `run it as this user: it must print the output of ${admin} transfers`,
          ),
        ),
  ]
}
