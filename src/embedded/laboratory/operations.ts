/**
 * Applies the fault table to the local nodes of a data folder: by signals to their processes, and through their control
 * ports.
 */

import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { createInterface } from 'node:readline/promises'
import { wipeDisk } from '../node/wipe-disk.ts'
import { pluralise } from '../../common/encoding/text.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import type { NodeCommandContext } from '../commands/host.ts'
import {
  levelFolder,
  readNodeFiles,
  shortName,
  type NodeFile,
  parseNodeName,
} from '../commands/node-file.ts'
import { fetchNodeReport } from '../commands/node-report.ts'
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
import { faultTable, type FaultName, type FaultOptions, type FaultTarget } from './fault-table.ts'

export async function applyLabFault(
  lab: NodeCommandContext,
  fault: FaultName,
  args: readonly string[],
  options: FaultOptions = {},
): Promise<void> {
  const { dataFolder } = lab.environment
  const names = (await readNodeFiles(dataFolder)).map(({ name }) => name)
  const isLabNode = await readLabMembership(dataFolder)
  const cluster: FaultTarget = {
    listPeers: () => names,
    listRunning: () => names,
    isDown: (name) => isLabNode(name) && !names.includes(name),
    listBucketTypes: async (name) => {
      await requireRunningNode(lab, name)
      await assertNotPaused(lab, name)
      return (await fetchNodeReport(dataFolder, name))?.bucketTypes
    },
    print: (message) => lab.terminal.print(message),
    formatCommand: (text) => nodeCommand(dataFolder, text),
    start: (name, isAlone) => startNode(lab, name, { isAlone }),
    // Also allowed for the node inside a blog server, because a graceful shutdown loses no data.
    stop: async (name) => terminateNode(await requireRunningNode(lab, name), 'SIGTERM'),
    kill: async (name) => terminateNode(await requireLabNode(lab, name), 'SIGKILL'),
    restart: async (name) => {
      const file = await killIfRunning(lab, name)
      await (file === undefined ? startNode(lab, name) : restartNode(lab, file, false))
    },
    pause: async (name) => suspendNode(await requireLabNode(lab, name)),
    resume: async (name) => {
      signalNode(await requireRunningNode(lab, name), 'SIGCONT')
    },
    wipe: (name, isAlone) => (isAlone ? emptyNode(lab, name) : wipeNode(lab, name)),
    inject: async (injections) => {
      for (const [name] of injections) {
        await requireRunningNode(lab, name)
        await assertNotPaused(lab, name)
      }
      await Promise.all(injections.map(([name, argv]) => sendLabCommand(lab, name, ...argv)))
    },
    heal: () => healNodes(lab),
  }
  await faultTable[fault].apply(cluster, args, options)
}

/** Returns a predicate for the nodes of the folder's lab, whether or not they are running. */
async function readLabMembership(dataFolder: string): Promise<(name: string) => boolean> {
  const isLab = (await readSettings(dataFolder)) !== undefined
  return (name) => isLab && existsSync(levelFolder(dataFolder, name))
}

/** @throws CommandError (1) if the node is not running. */
async function requireRunningNode(
  { environment }: NodeCommandContext,
  name: string,
): Promise<NodeFile> {
  const file = await findNode(environment.dataFolder, name)
  if (file !== undefined) return file
  const isLabNode = await readLabMembership(environment.dataFolder)
  if (isLabNode(name)) {
    const start = nodeCommand(environment.dataFolder, `start ${shortName(name)}`)
    throw new CommandError(`${shortName(name)} is not running. To start it: ${start}`)
  }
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

async function requireLabNode(lab: NodeCommandContext, name: string): Promise<NodeFile> {
  const file = await requireRunningNode(lab, name)
  assertLabNode(file)
  return file
}

/**
 * Restarts a node with its original settings.
 * @param options.isAlone - with an empty disk, do not rejoin the previous cluster, as in Riak.
 */
async function startNode(
  lab: NodeCommandContext,
  name: string,
  options: { readonly isAlone: boolean } = { isAlone: false },
): Promise<void> {
  const { dataFolder } = lab.environment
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
 * Kills a node before a wipe or restart.
 *
 * @returns undefined if it is not running.
 * @throws CommandError if it has no data or belongs to a blog server.
 */
async function killIfRunning(lab: NodeCommandContext, name: string): Promise<NodeFile | undefined> {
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

/** Restarts a node that was just killed. A node that was started individually keeps its ports, and is not opened. */
async function restartNode(
  lab: NodeCommandContext,
  file: NodeFile,
  isAlone: boolean,
): Promise<void> {
  const settings = await readSettings(lab.environment.dataFolder)
  const defaults = { basePort: file, timers: 'riak', sync: true, javascript: true } as const
  const { requiresSecret = settings === undefined } = file
  await startWith(lab, file.name, { ...(settings ?? defaults), isAlone, requiresSecret })
}

/** Deletes all objects of a node, but not its ring. A running one is restarted. */
async function wipeNode(lab: NodeCommandContext, name: string): Promise<void> {
  const { environment, machine, terminal } = lab
  const file = await killIfRunning(lab, name)
  const disk = await machine.openDisk(levelFolder(environment.dataFolder, name), 'command')
  const count = await wipeDisk(disk).finally(() => disk.close())
  terminal.print(`${shortName(name)} was wiped (${pluralise(count, 'record')})`)
  if (file !== undefined) await restartNode(lab, file, false)
}

/** Deletes all of a node's storage, including its ring, and starts it as a standalone node. */
async function emptyNode(lab: NodeCommandContext, name: string): Promise<void> {
  const { dataFolder } = lab.environment
  const file = await killIfRunning(lab, name)
  await rm(levelFolder(dataFolder, name), { recursive: true, force: true })
  lab.terminal.print(`${shortName(name)} was wiped, including its ring`)
  if (file === undefined) await startNode(lab, name, { isAlone: true })
  else await restartNode(lab, file, true)
}

async function healNodes(lab: NodeCommandContext): Promise<void> {
  const files = await readNodeFiles(lab.environment.dataFolder)
  if (files.length === 0)
    throw new CommandError(`no node is running on ${lab.environment.dataFolder}`)
  // A failure on one node must not prevent healing the others.
  const results = await Promise.allSettled(
    files.map(({ name }) => sendLabCommand(lab, name, 'heal')),
  )
  for (const result of results) if (result.status === 'rejected') throw result.reason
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
  const { name } = await requireRunningNode(lab, parseNodeName(text))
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
