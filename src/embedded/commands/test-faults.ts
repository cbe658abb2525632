/**
 * Faults and status with `--ready-file`. The nodes of a test cluster share one process, and so one control port, which
 * stays open while nodes are down. It has these commands:
 *
 *     test-nodes          each node's NodeState, as JSON
 *     test-fault JSON     applies a row of the fault table
 */

import { resolve } from 'node:path'
import { z } from 'zod'
import { limitConcurrency } from '../../common/concurrency/async.ts'
import { errorMessage } from '../../common/errors.ts'
import { tryParseJson } from '../../common/encoding/json.ts'
import { CommandError, type ExitCode } from '../../common/terminal/command-error.ts'
import {
  formatCliCommand,
  quoteShellArgument,
  type Terminal,
} from '../../common/terminal/terminal.ts'
import type { ControlCommand } from '../console/control-listener.ts'
import { plain } from '../console/result.ts'
import { describeCluster } from '../laboratory/cluster-status.ts'
import {
  faultNames,
  faultTable,
  type FaultName,
  type FaultOptions,
} from '../laboratory/fault-table.ts'
import { drawNodes } from '../laboratory/status.ts'
import { dropOptions } from '../node/injected-faults.ts'
import { createTestTarget } from '../testing/test-cluster.ts'
import type { InProcessNode } from '../testing/test-node.ts'
import { readNodeFileAt } from './node-file.ts'
import type { NodeState } from './node-report.ts'
import { sendControlRequest } from './riak-admin.ts'

interface FaultRequest {
  readonly name: FaultName
  readonly args: readonly string[]
  readonly options: FaultOptions
}

const faultRequest: z.ZodType<FaultRequest> = z.object({
  name: z.enum(faultNames),
  args: z.array(z.string()),
  options: dropOptions.and(z.object({ alone: z.boolean().optional() })),
})

interface FaultResult {
  readonly output: string
  readonly exitCode: 0 | ExitCode
}

const formatTestCommand = (readyFile: string, args: string): string =>
  formatCliCommand(`riak ${args} --ready-file ${quoteShellArgument(readyFile)}`)

/** Faults and resets run one at a time, so that none finds a node half started. */
export function createTestCommands(
  members: readonly InProcessNode[],
  readyFile: string,
  reset: () => Promise<void>,
): ReadonlyMap<string, ControlCommand> {
  const serially = limitConcurrency(1)
  const apply = async (json: string): Promise<FaultResult> => {
    const lines: string[] = []
    const cluster = createTestTarget(members, {
      print: (line) => void lines.push(line),
      formatCommand: (args) => formatTestCommand(readyFile, args),
    })
    try {
      const { name, args, options } = faultRequest.parse(tryParseJson(json))
      await faultTable[name].apply(cluster, args, options)
      return { output: lines.join('\n'), exitCode: 0 }
    } catch (error) {
      return {
        output: errorMessage(error),
        exitCode: error instanceof CommandError ? error.exitCode : 1,
      }
    }
  }
  return new Map<string, ControlCommand>([
    ['reset', () => serially(reset).then(() => plain('all stored data was deleted'))],
    ['test-nodes', () => plain(JSON.stringify(members.map((node) => node.inspect())))],
    [
      'test-fault',
      async ([, json = '']) => plain(JSON.stringify(await serially(() => apply(json)))),
    ],
  ])
}

/** @returns the parsed JSON from one of the commands above. */
async function sendTestCommand(readyFile: string, ...argv: readonly string[]): Promise<unknown> {
  const path = resolve(readyFile)
  const file = await readNodeFileAt(path)
  const result = file && (await sendControlRequest(file, argv))
  if (result?.exitCode === 0) return JSON.parse(result.stdout)
  throw new CommandError(
    `no test cluster responds for ${path}: pass the --ready-file of a running riak start --in-memory or --bare`,
  )
}

/** @returns the command's output. */
export async function sendTestFault(readyFile: string, request: FaultRequest): Promise<string> {
  const result = await sendTestCommand(readyFile, 'test-fault', JSON.stringify(request))
  const { output, exitCode } = result as FaultResult
  if (exitCode !== 0) throw new CommandError(output, exitCode)
  return output
}

export async function fetchTestNodes(readyFile: string): Promise<readonly NodeState[]> {
  return (await sendTestCommand(readyFile, 'test-nodes')) as readonly NodeState[]
}

export async function showTestNodes(
  readyFile: string,
  asJson: boolean,
  terminal: Terminal,
): Promise<void> {
  const nodes = await fetchTestNodes(readyFile)
  if (asJson) terminal.print(JSON.stringify(describeCluster(nodes), null, 2))
  else terminal.print(drawNodes(nodes, (args) => formatTestCommand(readyFile, args)).join('\n'))
}
