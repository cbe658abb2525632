/** `ringpost riak …`: starts and manages an embedded node or cluster. */

import { Option, type Command } from 'commander'
import { CommandError } from '../../common/terminal/command-error.ts'
import { integerInRange } from '../../common/terminal/option-parsers.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'
import { adminUsage } from '../console/usage.ts'
import { addFaultCommands, isStarted, openNodes, runFault } from './fault-commands.ts'
import type { Host, NodeCommandContext, Tenant } from './host.ts'
import type { TestRiakOptions } from './test-riak.ts'

export interface SyncOption {
  readonly storageSync: 'on' | 'off'
}

export interface NodeOptions extends SyncOption {
  readonly riakJavascript: 'on' | 'off'
  readonly riakOpen?: boolean
}

export const syncOption = (): Option =>
  new Option(
    '--storage-sync <on|off>',
    "the embedded node's acknowledged writes survive a power failure (on; not on macOS), or a killed process (off)",
  )
    .choices(['on', 'off'])
    .default('on')

export const javascriptOption = (): Option =>
  new Option(
    '--riak-javascript <on|off>',
    'run JavaScript phases like Riak 2 (on), or reject them like Riak 3 (off)',
  )
    .choices(['on', 'off'])
    .default('on')

export const openOption = (): Option =>
  new Option(
    '--riak-open',
    'let other Riak clients, and so every local user, read and write the embedded node without its secret',
  )

/** A node's settings, from the options of `serve` and `riak start`. */
export function nodeSettings(options: NodeOptions): {
  readonly sync: boolean
  readonly javascript: boolean
  readonly isOpen: boolean
} {
  return {
    sync: options.storageSync === 'on',
    javascript: options.riakJavascript === 'on',
    isOpen: options.riakOpen === true,
  }
}

const adminHelp = `Commands go to the first node in RINGPOST_DATA, or in the lab folder ./lab. To select another node, put --node dev2
or --ready-file FILE (written by \`riak start\`) before the command.\n\n`

/** `ringpost riak admin`, as in Riak 3, and `ringpost riak-admin`. */
export function addRiakAdmin(
  parent: Command,
  name: 'admin' | 'riak-admin',
  host: Pick<Host, 'readEnvironment'>,
): void {
  parent
    .command(name)
    .description(
      'run riak-admin commands on embedded nodes: members, ring, transfers, types, backup',
    )
    .argument('[command...]')
    // The node parses options such as `--format=csv` and `--node=dev2@127.0.0.1`.
    .allowUnknownOption()
    .addHelpText('after', () => `\n${adminHelp}${adminUsage}`)
    .action(async (args: readonly string[]) => {
      // The error was printed already.
      if ((await runAdminCommand(args, host)) !== 0) throw new CommandError('')
    })
}

/**
 * @param args - the arguments after the script name.
 * @returns the exit code.
 */
export async function runAdminCommand(
  args: readonly string[],
  { readEnvironment }: Pick<Host, 'readEnvironment'>,
): Promise<number> {
  const { adminEnvironment } = await import('../laboratory/lab-folder.ts')
  const { riakAdmin } = await import('./riak-admin.ts')
  return riakAdmin(args, (argv) => adminEnvironment(argv, readEnvironment()))
}

/** @returns the `riak` command, so that the caller can add subcommands. */
export function addRiak(program: Command, terminal: Terminal, host: Host): Command {
  const riak = program
    .command('riak')
    .description('run a local embedded Riak node, or a cluster for fault injection')
    .addHelpText('after', laboratoryHelp)
  addRiakStart(riak, terminal, host)
  addRiakAdmin(riak, 'admin', host)
  addLaboratory(riak, terminal, host)
  riak
    .command('checkpoint')
    .description('take a consistent copy of the data folder, even while a server is running')
    .argument('<place>', 'a new or empty folder')
    .addHelpText('after', checkpointHelp)
    .action(async (folder: string) => {
      const { takeCheckpoint } = await import('./checkpoint.ts')
      const tenant = await host.tenant?.()
      await takeCheckpoint(folder, { ...(await host.open()), terminal, tenant })
    })
  return riak
}

const laboratoryHelp = `\nAn embedded cluster (the lab) runs on one machine. Use it for development, fault injection and
learning riak-admin. To scale beyond one machine, use a real Riak cluster (RIAK_NODES).
NODE is 2, dev2 or dev2@127.0.0.1. The nodes store their data in ./lab, unless RINGPOST_DATA
specifies another folder.`

async function chooseDataFolder(
  node: string | undefined,
  { data, nodes, bare, inMemory }: RiakStartCommand,
): Promise<string | undefined> {
  if (data !== undefined || bare === true || inMemory === true) return data
  const { assertNoBlog, folderOfNodes, folderToStart } = await import('../laboratory/lab-folder.ts')
  if (node !== undefined) return folderOfNodes(isStarted)
  if (nodes === undefined) return undefined
  await assertNoBlog()
  return folderToStart()
}

interface RiakStartCommand
  extends NodeOptions, Omit<TestRiakOptions, keyof NodeCommandContext | 'javascript' | 'timers'> {
  readonly basePort?: number
  readonly data?: string
  readonly name?: string
  readonly listen?: string
  readonly cookieFile?: string
  readonly timers: 'riak' | 'laboratory'
  readonly alone?: boolean
  readonly bare?: boolean
  readonly blog?: boolean
}

function addRiakStart(riak: Command, terminal: Terminal, host: Host): void {
  riak
    .command('start')
    .description('start one node in the foreground, start a cluster (--nodes), or restart NODE')
    .argument('[node]', 'a stopped or killed node of the lab, or of --ready-file')
    .option(
      '--nodes <n>',
      'number of nodes in the cluster, each in its own process',
      integerInRange(1, 32),
    )
    .option(
      '--base-port <port>',
      'P: node i has Protocol Buffers on P+10i+7 and HTTP on P+10i+8 (default: one node on RINGPOST_PB_PORT and RINGPOST_RIAK_HTTP_PORT; several from P=8000)',
      integerInRange(1, 65_000),
    )
    .option('--data <folder>', 'data folder (default: RINGPOST_DATA, or ./lab with --nodes)')
    .addOption(
      new Option(
        '--timers <timers>',
        'riak: handoff takes minutes; laboratory: handoff takes seconds (the default with --nodes)',
      )
        .choices(['riak', 'laboratory'])
        .default('riak'),
    )
    .option('--name <name>', 'name of a single node: dev2, or dev2@127.0.0.1')
    .option('--listen <address>', 'address for connections from other nodes (default: 127.0.0.1)')
    .option(
      '--cookie-file <file>',
      "file containing the cluster's shared secret (default: generated on first start)",
    )
    .option('--alone', 'if the disk is empty, start as a standalone node, as Riak does')
    .option('--bare', "omit the blog's bucket types, for testing other applications")
    .option('--in-memory', 'like --bare, but discard all data on exit')
    .option('--blog', "give a bare cluster the blog's bucket types and MapReduce functions")
    .option(
      '--port <port>',
      'Protocol Buffers port of a bare node; HTTP uses the next port; 0 picks free ports',
      integerInRange(0, 65_534),
    )
    .option(
      '--host <address>',
      'listen address of a bare node (default: 127.0.0.1); unauthenticated without --user',
    )
    .option('--ready-file <file>', 'file to which a bare node writes its ports when it is ready')
    .option(
      '--user <name:password...>',
      'users of a bare node (requires TLS); change permissions with `riak admin security`',
    )
    .option('--tls-cert <file>', 'server certificate of a bare node (default: generated)')
    .option('--tls-key <file>', 'private key of the server certificate')
    .option('--tls-ca <file>', 'CA that signed the server and client certificates')
    .addOption(syncOption())
    .addOption(javascriptOption())
    .addOption(openOption())
    .action(async (node: string | undefined, options: RiakStartCommand, command: Command) => {
      const opened = await host.open(
        { RINGPOST_DATA: await chooseDataFolder(node, options) },
        'server',
      )
      const { sync, javascript, isOpen } = nodeSettings(options)
      const { basePort: base, nodes, name, listen, cookieFile } = options
      const hasTimersOption = command.getOptionValueSource('timers') !== 'default'
      const timers = hasTimersOption || nodes === undefined ? options.timers : 'laboratory'
      const isAlone = options.alone === true
      if (options.bare === true || options.inMemory === true) {
        const { runTestRiak } = await import('./test-riak.ts')
        const hasJavascriptOption = command.getOptionValueSource('riakJavascript') !== 'default'
        const overrides = {
          javascript: hasJavascriptOption && javascript,
          timers: hasTimersOption ? timers : 'laboratory',
        }
        const tenant = options.blog === true ? await loadBlogTenant(host) : undefined
        await runTestRiak({ ...opened, terminal, tenant, ...options, ...overrides })
      } else if (node !== undefined) {
        const flags = { alone: isAlone, readyFile: options.readyFile }
        await runFault('start', [node], flags, { terminal, openLab: () => Promise.resolve(opened) })
      } else if (nodes !== undefined) {
        const { startNodes } = await import('../laboratory/start-nodes.ts')
        const settings = {
          basePort: base ?? 8_000,
          nodes,
          timers,
          sync,
          javascript,
          ...(cookieFile !== undefined && { cookieFile }),
        }
        const tenant = await host.tenant?.()
        const { openLabTexts } = host
        await startNodes({ ...opened, terminal, tenant, openLabTexts, settings })
      } else {
        const { startRiak } = await import('./start-riak.ts')
        const settings = { basePort: base, name, listen, cookieFile, timers, isAlone, isOpen }
        const tenant = await host.tenant?.()
        await startRiak({ ...opened, terminal, tenant, sync, javascript, ...settings })
      }
    })
}

function loadBlogTenant({ tenant }: Host): Promise<Tenant> {
  if (tenant !== undefined) return tenant()
  throw new CommandError(
    'ringpost-riak contains no blog: install the ringpost package to use --blog',
    2,
  )
}

function addLaboratory(riak: Command, terminal: Terminal, host: Host): void {
  addFaultCommands(riak, terminal, host)
  riak
    .command('reset')
    .description('delete all data on a node started with --bare or --in-memory')
    .argument('[ready-file]', "the node's ready file (default: the node in RINGPOST_DATA)")
    .action(async (readyFile: string | undefined) => {
      const { environment } = await host.open()
      const { resetTestRiak } = await import('./test-riak.ts')
      await resetTestRiak(environment, readyFile, terminal)
    })
  riak
    .command('attach')
    .description('open an interactive riak-admin console on a node')
    .argument('<node>')
    .action(async (node: string) => {
      const { attachTo } = await import('../laboratory/operations.ts')
      await attachTo({ ...(await openNodes(host, isStarted)), terminal }, node)
    })
}

const checkpointHelp = `\nA checkpoint is a complete data folder: \`RINGPOST_DATA=PLACE ringpost serve\` serves the blog
as of the checkpoint, including accounts and sessions. To restore it, stop the server, move its
data folder aside, rename PLACE to replace it and restart. Later writes are not included.
For a backup that can be imported into any store, use \`ringpost export\`.`
