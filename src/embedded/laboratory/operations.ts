/**
 * Commands that inject and heal faults on the local nodes of a data folder.
 *
 *     start stop kill pause resume wipe NODE      by signals to the process of the node
 *     partition A,B -- C   heal   lag NODE MS     by the control ports of the nodes
 */

import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { createInterface } from 'node:readline/promises'
import { wipeDisk } from '../node/wipe-disk.ts'
import { pluralise } from '../../common/text.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import type { NodeCommandContext } from '../commands/host.ts'
import {
  levelFolder,
  readNodeFiles,
  shortName,
  type NodeFile,
  parseNodeName,
} from '../commands/node-file.ts'
import { sendNodeCommand } from '../commands/riak-admin.ts'
import { formatCliCommand } from '../../common/terminal/terminal.ts'
import {
  terminateNode,
  findNode,
  isPaused,
  signalNode,
  spawnNode,
  suspendNode,
  waitForNodeStart,
  type StartSettings,
} from './node-process.ts'
import { nodeCommand, readSettings } from './lab-folder.ts'
import { describePartition, parseSides } from './partition-sides.ts'

/** @throws CommandError (1) if the node is not running. */
async function requireRunningNode(
  { environment }: NodeCommandContext,
  text: string,
): Promise<NodeFile> {
  const name = parseNodeName(text)
  const file = await findNode(environment.dataFolder, name)
  if (file !== undefined) return file
  throw new CommandError(
    `${shortName(name)} is not running on ${environment.dataFolder}: ` +
      'run the command where the lab was started, or set RINGPOST_DATA to its folder',
  )
}

/** @throws CommandError (1) if the node runs inside a blog server, which the fault would also stop. */
function assertLabNode({ name, program, pid }: NodeFile): void {
  if (program === 'ringpost riak start') return
  throw new CommandError(
    `${shortName(name)} is part of ${program} (process ${pid}), not a lab node: stop that process first`,
  )
}

async function requireLabNode(lab: NodeCommandContext, text: string): Promise<NodeFile> {
  const file = await requireRunningNode(lab, text)
  assertLabNode(file)
  return file
}

/**
 * Restarts a node with its original settings.
 * @param options.isAlone - with an empty disk, do not rejoin the previous cluster, as in Riak.
 */
export async function startNode(
  lab: NodeCommandContext,
  text: string,
  options: { readonly isAlone: boolean } = { isAlone: false },
): Promise<void> {
  const { dataFolder } = lab.environment
  const name = parseNodeName(text)
  if ((await findNode(dataFolder, name)) !== undefined) {
    throw new CommandError(`${shortName(name)} is already running`)
  }
  const settings = await readSettings(dataFolder)
  if (settings === undefined) {
    throw new CommandError(
      `no lab was started on ${dataFolder}: ${formatCliCommand('riak start --nodes 5')}`,
    )
  }
  await startWith(lab, name, { ...settings, ...options })
}

async function startWith(
  lab: NodeCommandContext,
  name: string,
  settings: StartSettings,
): Promise<void> {
  const { dataFolder } = lab.environment
  const child = await spawnNode(dataFolder, name, settings)
  const { pid } = await waitForNodeStart(dataFolder, name, child)
  lab.terminal.print(`${shortName(name)} is up (process ${pid})`)
}

/**
 * Kills a node before its data is wiped.
 *
 * @returns undefined if it is not running.
 * @throws CommandError if it has no data or belongs to a blog server.
 */
async function killBeforeWipe(
  lab: NodeCommandContext,
  name: string,
): Promise<NodeFile | undefined> {
  const { dataFolder } = lab.environment
  const file = await findNode(dataFolder, name)
  if (file === undefined) {
    if (existsSync(levelFolder(dataFolder, name))) return undefined
    throw new CommandError(`${shortName(name)} has no data in ${dataFolder}`)
  }
  assertLabNode(file)
  await terminateNode(file, 'SIGKILL')
  return file
}

/** Restarts a node after a wipe. A node that was started individually keeps its ports. */
async function restartNode(
  lab: NodeCommandContext,
  file: NodeFile,
  isAlone: boolean,
): Promise<void> {
  const settings = await readSettings(lab.environment.dataFolder)
  const defaults = { basePort: file, timers: 'riak', sync: true, javascript: true } as const
  await startWith(lab, file.name, { ...(settings ?? defaults), isAlone })
}

/** Also allowed for the node inside a blog server, because a graceful shutdown loses no data. */
export async function stopNode(lab: NodeCommandContext, text: string): Promise<void> {
  const file = await requireRunningNode(lab, text)
  await terminateNode(file, 'SIGTERM')
  lab.terminal.print(`${shortName(file.name)} has stopped`)
}

/** Sends SIGKILL, so the node cannot notify its peers. */
export async function killNode(lab: NodeCommandContext, text: string): Promise<void> {
  const file = await requireLabNode(lab, text)
  await terminateNode(file, 'SIGKILL')
  lab.terminal.print(`${shortName(file.name)} was killed`)
}

/** Sends SIGSTOP. The node's connections stay open, but it does not respond. */
export async function pauseNode(lab: NodeCommandContext, text: string): Promise<void> {
  const file = await requireLabNode(lab, text)
  await suspendNode(file)
  const node = shortName(file.name)
  const resume = nodeCommand(lab.environment.dataFolder, `resume ${node}`)
  lab.terminal.print(`${node} is paused. To resume it: ${resume}`)
}

export async function resumeNode(lab: NodeCommandContext, text: string): Promise<void> {
  const file = await requireRunningNode(lab, text)
  signalNode(file, 'SIGCONT')
  lab.terminal.print(`${shortName(file.name)} has resumed`)
}

/** Deletes all objects of a node, but not its ring. A running one is restarted. */
export async function wipeNode(lab: NodeCommandContext, text: string): Promise<void> {
  const { environment, machine, terminal } = lab
  const name = parseNodeName(text)
  const file = await killBeforeWipe(lab, name)
  const disk = await machine.openDisk(levelFolder(environment.dataFolder, name), 'command')
  const count = await wipeDisk(disk).finally(() => disk.close())
  terminal.print(`${shortName(name)} was wiped (${pluralise(count, 'record')})`)
  if (file !== undefined) await restartNode(lab, file, false)
}

/** Deletes all of a node's storage, including its ring, and starts it as a standalone node. */
export async function emptyNode(lab: NodeCommandContext, text: string): Promise<void> {
  const { dataFolder } = lab.environment
  const name = parseNodeName(text)
  const file = await killBeforeWipe(lab, name)
  await rm(levelFolder(dataFolder, name), { recursive: true, force: true })
  lab.terminal.print(`${shortName(name)} was wiped, including its ring`)
  if (file === undefined) await startNode(lab, text, { isAlone: true })
  else await restartNode(lab, file, true)
}

export async function partitionNodes(
  lab: NodeCommandContext,
  text: string,
  others: string | undefined,
): Promise<void> {
  const files = await readNodeFiles(lab.environment.dataFolder)
  const all = files.map(({ name }) => name)
  const [left, right] = parseSides(all, text, others)
  // Check every node first, so that the partition is not applied partially.
  for (const name of [...left, ...right]) await assertNotPaused(lab, name)
  await Promise.all([
    ...left.map((name) => sendLabCommand(lab, name, 'cut', ...right)),
    ...right.map((name) => sendLabCommand(lab, name, 'cut', ...left)),
  ])
  lab.terminal.print(describePartition(left, right))
}

/** Removes all network partitions and added latency. */
export async function healNodes(lab: NodeCommandContext): Promise<void> {
  const files = await readNodeFiles(lab.environment.dataFolder)
  if (files.length === 0)
    throw new CommandError(`no node is running on ${lab.environment.dataFolder}`)
  // A failure on one node must not prevent healing the others.
  const results = await Promise.allSettled(
    files.map(({ name }) => sendLabCommand(lab, name, 'heal')),
  )
  for (const result of results) if (result.status === 'rejected') throw result.reason
  lab.terminal.print('all connections are restored')
}

export async function lagNode(lab: NodeCommandContext, text: string, ms: number): Promise<void> {
  const { name } = await requireRunningNode(lab, text)
  await sendLabCommand(lab, name, 'lag', String(ms))
  lab.terminal.print(`messages to and from ${shortName(name)} are delayed by ${ms} ms`)
}

/** @throws CommandError (1) if the node is paused, because it would not respond. */
async function assertNotPaused({ environment }: NodeCommandContext, name: string): Promise<void> {
  const file = await findNode(environment.dataFolder, name)
  if (file === undefined || !(await isPaused(file))) return
  const node = shortName(name)
  const resume = nodeCommand(environment.dataFolder, `resume ${node}`)
  throw new CommandError(`${node} is paused: run ${resume} first`)
}

async function sendLabCommand(
  lab: NodeCommandContext,
  name: string,
  ...args: readonly string[]
): Promise<void> {
  const { dataFolder } = lab.environment
  await assertNotPaused(lab, name)
  const result = await sendNodeCommand(dataFolder, ['laboratory', ...args], undefined, name)
  if (result?.exitCode === 0) return
  if (result === undefined) throw new CommandError(`${shortName(name)} is not responding`)
  // Only a node that accepts peers has these commands.
  throw new CommandError(
    `${shortName(name)} on ${dataFolder} is not part of a lab cluster: start one with ${formatCliCommand('riak start --nodes 3')}`,
  )
}

/** Runs each line of standard input as a `riak-admin` command. */
export async function attachTo(lab: NodeCommandContext, text: string): Promise<void> {
  const { name } = await requireRunningNode(lab, text)
  const isInteractive = process.stdin.isTTY
  if (isInteractive) lab.terminal.printStderr(`riak-admin on ${name}; press Ctrl-D to exit`)
  const lines = createInterface({
    input: process.stdin,
    output: process.stderr,
    terminal: isInteractive,
  })
  lines.setPrompt(isInteractive ? `(${name})> ` : '')
  lines.prompt()
  for await (const line of lines) {
    const argv = line.trim().split(/\s+/)
    if (line.trim() === 'exit' || line.trim() === 'q().') break
    if (argv[0] !== '') {
      const print = (output: string): void => lab.terminal.print(output.trimEnd())
      const result = await sendNodeCommand(lab.environment.dataFolder, argv, print, name)
      lab.terminal.print(result?.stdout.trimEnd() ?? `${shortName(name)} is not responding`)
    }
    lines.prompt()
  }
  lines.close()
}
