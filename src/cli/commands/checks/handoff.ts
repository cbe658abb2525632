/** Whether handoff is pending. Riak reports that only through `riak admin transfers`, never to its clients. */

import type { CommandOutput } from '../../../common/ports.ts'
import type { HandoffStatus } from '../../../web/http/app.tsx'
import { pluralise } from '../../../common/text.ts'
import type { CheckContext } from './check.ts'
import { note, ok, withOutageRole, type Findings } from './finding.ts'
import { runTransfersCommand } from '../../../assembly/store/transfers-command.ts'

/** The report omits a node or some of its partitions, or lists a transfer such as a repair. */
const inconclusive =
  /are currently down|could not be contacted|primary partitions running|transfer type:/

/** @param output - of `riak admin transfers`, on Riak or on embedded nodes. */
export function parseHandoff(output: CommandOutput | undefined): HandoffStatus {
  if (output === undefined) return { state: 'unknown' }
  const { text, hasFailed } = output
  const waiting = [...text.matchAll(/waiting to handoff (\d+) partitions/g)]
  const partitions = waiting.reduce((sum, [, count]) => sum + Number(count), 0)
  if (partitions > 0) return { state: 'pending', partitions }
  const isComplete = !hasFailed && text.includes('No transfers active') && !inconclusive.test(text)
  return { state: isComplete ? 'none' : 'unknown' }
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
  const handoff = parseHandoff(await runTransfersCommand(transfersCommand, clock))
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
