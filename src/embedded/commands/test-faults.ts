/**
 * `ringpost riak partition` and `heal` with `--ready-file`. The nodes of a test cluster share one process, and so one
 * control port, which has these commands:
 *
 *     test-reports           each node's NodeReport, as JSON; empty for a single node
 *     test-partition A,B C
 *     test-heal
 */

import { resolve } from 'node:path'
import { CommandError } from '../../common/terminal/command-error.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'
import type { ControlCommand } from '../console/control-listener.ts'
import { plain } from '../console/result.ts'
import { describePartition, parseSides } from '../laboratory/partition-sides.ts'
import { pollUntilSettled } from '../laboratory/settling.ts'
import type { Riak } from '../testing/start-riak.ts'
import type { InProcessNode } from '../testing/test-node.ts'
import { readNodeFileAt } from './node-file.ts'
import { buildReport, type NodeReport } from './node-report.ts'
import { sendControlRequest } from './riak-admin.ts'

export function createFaultCommands(
  riak: Riak,
  members: readonly InProcessNode[],
): Readonly<Record<string, ControlCommand>> {
  return {
    'test-reports': () => {
      const reports = members.flatMap(({ running }) =>
        running?.peers ? buildReport(running.node, running.peers) : [],
      )
      return plain(JSON.stringify(reports))
    },
    // Unlike with `riak.partition`, unlisted nodes reach both sides, as in a lab cluster.
    'test-partition': ([, ...sides]) => {
      const [left = [], right = []] = sides.map((side) => side.split(','))
      for (const { name, running } of members) {
        if (left.includes(name)) running?.peers?.cut(right)
        if (right.includes(name)) running?.peers?.cut(left)
      }
      return plain()
    },
    'test-heal': () => riak.heal().then(() => plain()),
  }
}

async function sendFaultCommand(readyFile: string, ...argv: readonly string[]): Promise<string> {
  const path = resolve(readyFile)
  const file = await readNodeFileAt(path)
  const result = file && (await sendControlRequest(file, argv))
  if (result?.exitCode === 0) return result.stdout
  throw new CommandError(
    `no test cluster responds for ${path}: pass the --ready-file of a running riak start --in-memory or --bare`,
  )
}

async function fetchReports(readyFile: string): Promise<readonly NodeReport[]> {
  // The JSON comes from `test-reports` above.
  return JSON.parse(await sendFaultCommand(readyFile, 'test-reports')) as readonly NodeReport[]
}

export async function partitionTestCluster(
  readyFile: string,
  nodes: string,
  others: string | undefined,
  terminal: Terminal,
): Promise<void> {
  const all = (await fetchReports(readyFile)).map(({ name }) => name)
  if (all.length === 0)
    throw new CommandError(`${readyFile} has only one node to partition: start it with --nodes 3`)
  const [left, right] = parseSides(all, nodes, others)
  await sendFaultCommand(readyFile, 'test-partition', left.join(), right.join())
  terminal.print(describePartition(left, right))
}

/** @param waitSeconds - how long to wait for handoff, if at all. */
export async function healTestCluster(
  readyFile: string,
  waitSeconds: number | undefined,
  terminal: Terminal,
): Promise<void> {
  await sendFaultCommand(readyFile, 'test-heal')
  terminal.print('all connections are restored')
  if (waitSeconds === undefined) return
  await pollUntilSettled(async () => {
    const reports = await fetchReports(readyFile)
    return reports.map((report) => ({ name: report.name, state: 'up', file: undefined, report }))
  }, waitSeconds)
}
