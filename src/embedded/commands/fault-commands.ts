/** `ringpost riak status`, and a command for each row of the fault table. They act on the lab, or on a `--ready-file`. */

import { Argument, Option, type Command } from 'commander'
import { CommandError } from '../../common/terminal/command-error.ts'
import { integerInRange } from '../../common/terminal/option-parsers.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'
import {
  delayMsMax,
  faultNames,
  faultTable,
  type FaultName,
  type FaultOptions,
} from '../laboratory/fault-table.ts'
import type { Host, HostRuntime } from './host.ts'
import type { NodeFile } from './node-file.ts'

interface FaultFlags extends FaultOptions {
  readonly readyFile?: string | undefined
  /** `heal --wait`, in seconds. */
  readonly wait?: number
}

/** Distinguishes nodes started by `riak start` from the node inside a blog server. */
export const isStarted = ({ program }: NodeFile): boolean => program === 'ringpost riak start'

export async function openNodes(
  host: Host,
  matches?: (file: NodeFile) => boolean,
): Promise<HostRuntime> {
  const { folderOfNodes } = await import('../laboratory/lab-folder.ts')
  return host.open({ RINGPOST_DATA: await folderOfNodes(matches) })
}

const readyFileOption = (): Option =>
  new Option('--ready-file <file>', 'ready file of a cluster started with --bare or --in-memory')

const waitOption = (): Option =>
  new Option(
    '--wait [seconds]',
    'wait at most this long until all nodes are connected and handoff has finished',
  )
    .preset('300')
    .argParser(integerInRange(1, 3_600))

export function addFaultCommands(riak: Command, terminal: Terminal, host: Host): void {
  addStatus(riak, terminal, host)
  // `riak start` also starts clusters, so `program.ts` declares it.
  for (const name of faultNames.filter((each) => each !== 'start')) {
    const fault = faultTable[name]
    const command = riak.command(name).description(fault.description)
    for (const [syntax, description] of Object.entries(fault.arguments)) {
      const argument = new Argument(syntax, description)
      if (syntax === '<ms>') argument.argParser(integerInRange(0, delayMsMax))
      command.addArgument(argument)
    }
    for (const [syntax, description] of Object.entries(fault.options ?? {})) {
      const option = new Option(syntax, description)
      if (syntax.endsWith('<n>')) option.argParser(integerInRange(1, 1_000_000))
      command.addOption(option)
    }
    if (name === 'heal') command.addOption(waitOption())
    const hasSides = name === 'partition' || name === 'partition-one-way'
    // In a hook, because the host program overwrites the settings of its subcommands.
    if (hasSides) riak.hook('preSubcommand', () => void command.allowExcessArguments())
    command.addOption(readyFileOption()).action(() =>
      runFault(name, hasSides ? parseAfterSeparator(command) : command.args, command.opts(), {
        terminal,
        openLab: () => openNodes(host, isStarted),
      }),
    )
  }
}

/**
 * Parses the options after `--`, which here separates the sides of a partition instead of ending the options.
 * @returns the sides.
 */
function parseAfterSeparator(command: Command): readonly string[] {
  const { operands, unknown } = command.parseOptions(command.args)
  if (unknown.length > 0) throw new CommandError(`unknown option '${unknown[0]}'`, 2)
  if (operands.length <= 2) return operands
  throw new CommandError(
    `too many arguments: separate the nodes of each side with commas, as in ${command.name()} 1,2 -- 3,4,5`,
    2,
  )
}

export async function runFault(
  name: FaultName,
  args: readonly string[],
  { readyFile, wait, ...options }: FaultFlags,
  {
    terminal,
    openLab,
  }: { readonly terminal: Terminal; readonly openLab: () => Promise<HostRuntime> },
): Promise<void> {
  const { pollUntilSettled, waitUntilSettled } = await import('../laboratory/settling.ts')
  if (readyFile === undefined) {
    const { applyLabFault } = await import('../laboratory/operations.ts')
    const lab = { ...(await openLab()), terminal }
    await applyLabFault(lab, name, args, options)
    if (wait !== undefined) await waitUntilSettled(lab.environment.dataFolder, wait)
  } else {
    const { fetchTestNodes, sendTestFault } = await import('./test-faults.ts')
    terminal.print(await sendTestFault(readyFile, { name, args, options }))
    if (wait !== undefined) await pollUntilSettled(() => fetchTestNodes(readyFile), wait)
  }
  if (wait !== undefined) terminal.print('the cluster has settled')
}

function addStatus(riak: Command, terminal: Terminal, host: Host): void {
  riak
    .command('status')
    .description('show node states, ring ownership, handoffs and injected faults')
    .option('--json', 'print JSON for scripts')
    .addOption(readyFileOption())
    .action(async ({ json, readyFile }: { readonly json?: true; readonly readyFile?: string }) => {
      if (readyFile !== undefined) {
        const { showTestNodes } = await import('./test-faults.ts')
        return showTestNodes(readyFile, json === true, terminal)
      }
      const { environment } = await openNodes(host)
      const show = json
        ? (await import('../laboratory/settling.ts')).showNodesAsJson
        : (await import('../laboratory/status.ts')).showNodes
      return show(environment.dataFolder, terminal)
    })
}
