/** `ringpost riak …`: starts one embedded node or a cluster of them, and changes it. */

import { Option, type Command } from 'commander'
import { CommandError } from '../../terminal/command-error.ts'
import { integerInRange } from '../../terminal/option-parsers.ts'
import type { Terminal } from '../../terminal/terminal.ts'
import { adminUsage } from '../console/usage.ts'
import type * as LaboratoryVerbs from '../laboratory/verbs.ts'
import type { Host, Laboratory, Opened } from './host.ts'
import type { NodeFile } from './node-file.ts'
import type { TestRiakOptions } from './test-riak.ts'

export interface SyncOption {
  readonly storageSync: 'on' | 'off'
}

export interface NodeOptions extends SyncOption {
  readonly riakJavascript: 'on' | 'off'
}

export const syncOption = (): Option =>
  new Option(
    '--storage-sync <on|off>',
    "the embedded node's acknowledged writes survive a power cut (on), or a killed process (off)",
  )
    .choices(['on', 'off'])
    .default('on')

export const javascriptOption = (): Option =>
  new Option(
    '--riak-javascript <on|off>',
    'the embedded node runs JavaScript phases as Riak 2 (on), or refuses them as Riak 3 (off)',
  )
    .choices(['on', 'off'])
    .default('on')

/** A node's settings, from the options of `serve` and `riak start`. */
export function nodeSettings(options: NodeOptions): {
  readonly sync: boolean
  readonly javascript: boolean
} {
  return { sync: options.storageSync === 'on', javascript: options.riakJavascript === 'on' }
}

const adminHelp = `It asks the first node of RINGPOST_DATA, or of the laboratory in ./lab. Another one: --node dev2, or
--ready-file FILE, the file that a node of \`riak start\` has written. Both come before the command.

`

/** `ringpost riak admin`, as in Riak 3, and `ringpost riak-admin`. */
export function addRiakAdmin(
  to: Command,
  name: 'admin' | 'riak-admin',
  host: Pick<Host, 'readEnvironment'>,
): void {
  to.command(name)
    .description("Riak's own commands for these nodes: members, ring, transfers, types, backup")
    .argument('[command...]')
    // The node reads them: `--format=csv`, `--node=dev2@127.0.0.1`.
    .allowUnknownOption()
    .addHelpText('after', () => `\n${adminHelp}${adminUsage}`)
    .action(async (words: readonly string[]) => {
      // The error was printed already.
      if ((await askAdmin(words, host)) !== 0) throw new CommandError('')
    })
}

/** @param words - without runtime and script. @returns the exit code. */
export async function askAdmin(
  words: readonly string[],
  { readEnvironment }: Pick<Host, 'readEnvironment'>,
): Promise<number> {
  const { adminEnvironment } = await import('../laboratory/place.ts')
  const { riakAdmin } = await import('./riak-admin.ts')
  return riakAdmin(words, (argv) => adminEnvironment(argv, readEnvironment()))
}

type Verbs = typeof LaboratoryVerbs

/** @returns the command, for others below it. */
export function addRiak(program: Command, terminal: Terminal, host: Host): Command {
  const riak = program
    .command('riak')
    .description('embedded Riak nodes on this machine: one, or a cluster to break on purpose')
    .addHelpText('after', laboratoryHelp)
  addRiakStart(riak, terminal, host)
  addRiakAdmin(riak, 'admin', host)
  addLaboratory(riak, terminal, host)
  riak
    .command('checkpoint')
    .description('a copy of the data folder as it is now, while a server runs on it')
    .argument('<place>', 'a folder that is not there yet')
    .addHelpText('after', checkpointHelp)
    .action(async (place: string) => {
      const { takeCheckpoint } = await import('./checkpoint.ts')
      const tenant = await host.tenant?.()
      await takeCheckpoint(place, { ...(await host.open()), terminal, tenant })
    })
  return riak
}

const laboratoryHelp = `
A cluster of embedded nodes stays on one machine: it is there to develop against, to break and to learn
riak-admin on. What outgrows one machine belongs on a real Riak cluster (RIAK_NODES). NODE is 2, dev2 or
dev2@127.0.0.1. The nodes have a folder of their own, ./lab, where the commands find them; RINGPOST_DATA
names another one.`

/** A blog's server may run beside the nodes that were started. */
const isStarted = ({ program }: NodeFile): boolean => program === 'ringpost riak start'

async function openNodes(host: Host, isMeant?: (file: NodeFile) => boolean): Promise<Opened> {
  const { folderOfNodes } = await import('../laboratory/place.ts')
  return host.open({ RINGPOST_DATA: await folderOfNodes(isMeant) })
}

/** Where `riak start` is to start something. */
async function folderFor(
  node: string | undefined,
  { data, nodes, bare, inMemory }: RiakStartCommand,
): Promise<string | undefined> {
  if (data !== undefined || bare === true || inMemory === true) return data
  const { assertNoBlog, folderOfNodes, folderToStart } = await import('../laboratory/place.ts')
  if (node !== undefined) return folderOfNodes(isStarted)
  if (nodes === undefined) return undefined
  await assertNoBlog()
  return folderToStart()
}

interface RiakStartCommand
  extends NodeOptions, Omit<TestRiakOptions, keyof Laboratory | 'javascript' | 'timers'> {
  readonly basePort?: number
  readonly data?: string
  readonly name?: string
  readonly listen?: string
  readonly cookieFile?: string
  readonly timers: 'riak' | 'laboratory'
  readonly alone?: boolean
  readonly bare?: boolean
}

function addRiakStart(riak: Command, terminal: Terminal, host: Host): void {
  riak
    .command('start')
    .description('one node in the foreground, or with --nodes a cluster; with NODE one of it again')
    .argument('[node]', 'a node of the laboratory that was stopped or killed')
    .option(
      '--nodes <n>',
      'so many nodes, each its own process, joined to one cluster',
      integerInRange(1, 32),
    )
    .option(
      '--base-port <port>',
      'P: node i has Protocol Buffers on P+10i+7 and HTTP on P+10i+8 (default: one node on RINGPOST_PB_PORT and RINGPOST_RIAK_HTTP_PORT; several from P=8000)',
      integerInRange(1, 65_000),
    )
    .option(
      '--data <folder>',
      'where they keep their data (default: RINGPOST_DATA, or ./lab with --nodes)',
    )
    .addOption(
      new Option(
        '--timers <timers>',
        "Riak's own: minutes to hand over data; laboratory: the same in seconds, as several nodes have it unless told otherwise",
      )
        .choices(['riak', 'laboratory'])
        .default('riak'),
    )
    .option('--name <name>', 'of one node: dev2, or dev2@127.0.0.1')
    .option('--listen <address>', 'where other nodes reach it (default: 127.0.0.1)')
    .option(
      '--cookie-file <file>',
      'a file with the secret that the nodes share (default: made once)',
    )
    .option('--alone', 'with an empty disk, starts as a cluster of its own, as Riak does')
    .option('--bare', 'for the tests of another program: without the bucket types of the blog')
    .option('--in-memory', 'the same, and keeps nothing: all is gone when it ends')
    .option(
      '--port <port>',
      'of a bare node: Protocol Buffers there, HTTP on the next one; 0: any free ones',
      integerInRange(0, 65_534),
    )
    .option(
      '--host <address>',
      'where a bare node listens (default: 127.0.0.1); without --user it has no password',
    )
    .option('--ready-file <file>', 'a bare node writes its ports there when it answers')
    .option(
      '--user <name:password...>',
      'who may use a bare node, over TLS; `riak admin security` changes what each may do',
    )
    .option('--tls-cert <file>', 'what a bare node shows to its clients (default: made for it)')
    .option('--tls-key <file>', 'its key')
    .option('--tls-ca <file>', 'who signed it, and the certificates of users')
    .addOption(syncOption())
    .addOption(javascriptOption())
    .action(async (node: string | undefined, options: RiakStartCommand, command: Command) => {
      const opened = await host.open({ RINGPOST_DATA: await folderFor(node, options) }, 'server')
      const { sync, javascript } = nodeSettings(options)
      const { basePort: base, nodes, name, listen, cookieFile } = options
      const isChosen = command.getOptionValueSource('timers') !== 'default'
      const timers = isChosen || nodes === undefined ? options.timers : 'laboratory'
      const isAlone = options.alone === true
      if (options.bare === true || options.inMemory === true) {
        const { runTestRiak } = await import('./test-riak.ts')
        const isAsked = command.getOptionValueSource('riakJavascript') !== 'default'
        const own = { javascript: isAsked && javascript, timers: isChosen ? timers : 'laboratory' }
        await runTestRiak({ ...opened, terminal, ...options, ...own })
      } else if (node !== undefined) {
        const { startNode } = await import('../laboratory/verbs.ts')
        await startNode({ ...opened, terminal }, node, { isAlone })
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
        const settings = { basePort: base, name, listen, cookieFile, timers, isAlone }
        const tenant = await host.tenant?.()
        await startRiak({ ...opened, terminal, tenant, sync, javascript, ...settings })
      }
    })
}

function addLaboratory(riak: Command, terminal: Terminal, host: Host): void {
  riak
    .command('status')
    .description(
      'all nodes on one screen: who is up, who owns what, what moves and waits, who is cut off',
    )
    .action(async () => {
      const { environment } = await openNodes(host)
      const { showNodes } = await import('../laboratory/status.ts')
      await showNodes(environment.dataFolder, terminal)
    })
  const onNodes =
    <Given extends readonly unknown[]>(
      run: (to: Verbs, lab: Laboratory, ...given: Given) => Promise<void>,
    ) =>
    async (...given: Given): Promise<void> => {
      const lab = { ...(await openNodes(host, isStarted)), terminal }
      await run(await import('../laboratory/verbs.ts'), lab, ...given)
    }
  const verb = (
    word: string,
    description: string,
    run: (to: Verbs, lab: Laboratory, node: string) => Promise<void>,
  ): Command => riak.command(word).description(description).argument('<node>').action(onNodes(run))
  verb('stop', 'ends a node in order', (to, lab, node) => to.stopNode(lab, node))
  verb('kill', 'ends a node without a word (kill -9)', (to, lab, node) => to.killNode(lab, node))
  verb('pause', 'pauses a node: it keeps its connections, but does not answer', (to, lab, node) =>
    to.pauseNode(lab, node),
  )
  verb('resume', 'a paused node goes on', (to, lab, node) => to.resumeNode(lab, node))
  riak
    .command('reset')
    .description('deletes all that a node of `riak start --bare` or `--in-memory` has stored')
    .argument('[ready-file]', 'the one that it wrote (default: the node of RINGPOST_DATA)')
    .action(async (readyFile: string | undefined) => {
      const { environment } = await host.open()
      const { resetTestRiak } = await import('./test-riak.ts')
      await resetTestRiak(environment, readyFile, terminal)
    })
  riak
    .command('wipe')
    .description('a node loses all that it stored, and starts again')
    .argument('<node>')
    .option('--alone', 'its ring too: it starts as a cluster of its own, as Riak on an empty disk')
    .action(
      onNodes((to, lab, node: string, { alone }: { readonly alone?: boolean }) =>
        alone === true ? to.emptyNode(lab, node) : to.wipeNode(lab, node),
      ),
    )
  verb('attach', 'riak-admin commands for one node, line by line', (to, lab, node) =>
    to.attachTo(lab, node),
  )
  riak
    .command('partition')
    .description('cut the connections between two sides: partition 1,2 -- 3,4,5')
    .argument('<nodes>', 'one side, with commas')
    .argument('[others]', 'the other side, after -- (default: all others)')
    .action(
      onNodes((to, lab, nodes: string, others: string | undefined) =>
        to.partitionNodes(lab, nodes, others),
      ),
    )
  riak
    .command('heal')
    .description('ends every partition and every lag')
    .action(onNodes((to, lab) => to.healNodes(lab)))
  riak
    .command('lag')
    .description('delays what a node sends and receives by so many milliseconds')
    .argument('<node>')
    .argument('<ms>', 'milliseconds; 0 ends it', integerInRange(0, 600_000))
    .action(onNodes((to, lab, node: string, ms: number) => to.lagNode(lab, node, ms)))
}

const checkpointHelp = `
It is a data folder of its own: \`RINGPOST_DATA=PLACE ringpost serve\` is the blog as it was then, accounts and
sessions included. To go back: stop the server, move its data folder away and PLACE to where it was, start again.
What was written after the checkpoint is not in it. For a copy that any store can take: \`ringpost export\`.`
