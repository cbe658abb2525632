/**
 * Commands that break and heal the nodes of a data folder on this machine.
 *
 *     start stop kill pause resume wipe NODE      by signals to the process of the node
 *     partition A,B -- C   heal   lag NODE MS     by the control ports of the nodes
 */

import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { createInterface } from 'node:readline/promises'
import { wipeDisk } from '../node/wipe-disk.ts'
import { pluralise } from '../../kernel/text.ts'
import { CommandError } from '../../terminal/command-error.ts'
import type { Laboratory } from '../commands/host.ts'
import {
  levelFolder,
  readNodeFiles,
  shortName,
  type NodeFile,
  nodeNamed,
} from '../commands/node-file.ts'
import { askNode } from '../commands/riak-admin.ts'
import { formatCliCommand } from '../../terminal/terminal.ts'
import {
  endNode,
  findNode,
  isPaused,
  signalNode,
  spawnNode,
  whenUp,
  type StartSettings,
} from './node-process.ts'
import { nodeCommand, readSettings } from './place.ts'

/** @throws CommandError (1) if it does not run. */
async function running({ environment }: Laboratory, text: string): Promise<NodeFile> {
  const name = nodeNamed(text)
  const file = await findNode(environment.dataFolder, name)
  if (file !== undefined) return file
  throw new CommandError(
    `${shortName(name)} does not run on ${environment.dataFolder}: ` +
      'type it where its laboratory was started, or name that folder with RINGPOST_DATA',
  )
}

/** @throws CommandError (1) if it is the node of a blog's server, which would stand still with it. */
function assertOwn({ name, program, pid }: NodeFile): void {
  if (program === 'ringpost riak start') return
  throw new CommandError(
    `${shortName(name)} is part of ${program} (process ${pid}), and no laboratory's: stop that first`,
  )
}

async function breakable(lab: Laboratory, text: string): Promise<NodeFile> {
  const file = await running(lab, text)
  assertOwn(file)
  return file
}

/** Starts a node again, with its first options. @param how.isAlone - an empty disk joins no old cluster, as in Riak. */
export async function startNode(
  lab: Laboratory,
  text: string,
  how: { readonly isAlone: boolean } = { isAlone: false },
): Promise<void> {
  const { dataFolder } = lab.environment
  const name = nodeNamed(text)
  if ((await findNode(dataFolder, name)) !== undefined) {
    throw new CommandError(`${shortName(name)} runs already`)
  }
  const settings = await readSettings(dataFolder)
  if (settings === undefined) {
    throw new CommandError(
      `no laboratory was started on ${dataFolder}: ${formatCliCommand('riak start --nodes 5')}`,
    )
  }
  await startWith(lab, name, { ...settings, ...how })
}

async function startWith(lab: Laboratory, name: string, settings: StartSettings): Promise<void> {
  const { dataFolder } = lab.environment
  const child = await spawnNode(dataFolder, name, settings)
  const { pid } = await whenUp(dataFolder, name, child)
  lab.terminal.print(`${shortName(name)} is up (process ${pid})`)
}

/**
 * Ends a node that is to lose data.
 *
 * @returns undefined if it does not run. @throws CommandError if it has no data, or is a blog's.
 */
async function endForWipe(lab: Laboratory, name: string): Promise<NodeFile | undefined> {
  const { dataFolder } = lab.environment
  const file = await findNode(dataFolder, name)
  if (file === undefined) {
    if (existsSync(levelFolder(dataFolder, name))) return undefined
    throw new CommandError(`${shortName(name)} has stored nothing on ${dataFolder}`)
  }
  assertOwn(file)
  await endNode(file, 'SIGKILL')
  return file
}

/** After a wipe; a node that was started by itself gets its old ports. */
async function startAgain(lab: Laboratory, file: NodeFile, isAlone: boolean): Promise<void> {
  const settings = await readSettings(lab.environment.dataFolder)
  const alone = { basePort: file, timers: 'riak', sync: true, javascript: true } as const
  await startWith(lab, file.name, { ...(settings ?? alone), isAlone })
}

/** Also a blog's own node, with its server: it ends in order, and nothing is lost. */
export async function stopNode(lab: Laboratory, text: string): Promise<void> {
  const file = await running(lab, text)
  await endNode(file, 'SIGTERM')
  lab.terminal.print(`${shortName(file.name)} has stopped in order`)
}

/** Sends SIGKILL: the node cannot tell the others. */
export async function killNode(lab: Laboratory, text: string): Promise<void> {
  const file = await breakable(lab, text)
  await endNode(file, 'SIGKILL')
  lab.terminal.print(`${shortName(file.name)} was killed`)
}

/** Sends SIGSTOP: the node keeps its connections, but does not answer. */
export async function pauseNode(lab: Laboratory, text: string): Promise<void> {
  const file = await breakable(lab, text)
  signalNode(file, 'SIGSTOP')
  const node = shortName(file.name)
  const resume = nodeCommand(lab.environment.dataFolder, `resume ${node}`)
  lab.terminal.print(`${node} is paused: ${resume} wakes it`)
}

export async function resumeNode(lab: Laboratory, text: string): Promise<void> {
  const file = await running(lab, text)
  signalNode(file, 'SIGCONT')
  lab.terminal.print(`${shortName(file.name)} goes on`)
}

/** Deletes all objects of a node, but not its ring. A running one is restarted. */
export async function wipeNode(lab: Laboratory, text: string): Promise<void> {
  const { environment, machine, terminal } = lab
  const name = nodeNamed(text)
  const file = await endForWipe(lab, name)
  const disk = await machine.openDisk(levelFolder(environment.dataFolder, name), 'command')
  const count = await wipeDisk(disk).finally(() => disk.close())
  terminal.print(`${shortName(name)} has lost all that it stored (${pluralise(count, 'record')})`)
  if (file !== undefined) await startAgain(lab, file, false)
}

/** Deletes the whole disk of a node, its ring included, and starts it: it is a cluster of its own then. */
export async function emptyNode(lab: Laboratory, text: string): Promise<void> {
  const { dataFolder } = lab.environment
  const name = nodeNamed(text)
  const file = await endForWipe(lab, name)
  await rm(levelFolder(dataFolder, name), { recursive: true, force: true })
  lab.terminal.print(`${shortName(name)} has lost its disk`)
  if (file === undefined) await startNode(lab, text, { isAlone: true })
  else await startAgain(lab, file, true)
}

/** @param text - the names on each side, with commas; without the second side, all other nodes. */
export async function partitionNodes(
  lab: Laboratory,
  text: string,
  others: string | undefined,
): Promise<void> {
  const files = await readNodeFiles(lab.environment.dataFolder)
  const sideOf = (names: string): readonly string[] =>
    names
      .split(',')
      .filter((name) => name !== '')
      .map(nodeNamed)
  const left = sideOf(text)
  const all = files.map(({ name }) => name)
  const right = others === undefined ? all.filter((name) => !left.includes(name)) : sideOf(others)
  const unknown = [...left, ...right].find((name) => !all.includes(name))
  if (unknown !== undefined) throw new CommandError(`${shortName(unknown)} does not run`)
  if (left.length === 0 || right.length === 0 || left.some((name) => right.includes(name))) {
    throw new CommandError('a partition has two sides: partition 1,2 -- 3,4,5', 2)
  }
  // First check all: either every node gets the command, or none.
  for (const name of [...left, ...right]) await assertAwake(lab, name)
  await Promise.all([
    ...left.map((name) => tellNode(lab, name, 'cut', ...right)),
    ...right.map((name) => tellNode(lab, name, 'cut', ...left)),
  ])
  const show = (side: readonly string[]): string => side.map(shortName).join(', ')
  lab.terminal.print(`no connection between ${show(left)} and ${show(right)}`)
}

/** Ends all cuts and lags. */
export async function healNodes(lab: Laboratory): Promise<void> {
  const files = await readNodeFiles(lab.environment.dataFolder)
  if (files.length === 0) throw new CommandError(`no node runs on ${lab.environment.dataFolder}`)
  // If one node fails, the others get the command all the same.
  const told = await Promise.allSettled(files.map(({ name }) => tellNode(lab, name, 'heal')))
  for (const answer of told) if (answer.status === 'rejected') throw answer.reason
  lab.terminal.print('every node reaches every other again')
}

export async function lagNode(lab: Laboratory, text: string, ms: number): Promise<void> {
  const { name } = await running(lab, text)
  await tellNode(lab, name, 'lag', String(ms))
  lab.terminal.print(`what ${shortName(name)} sends and receives takes ${ms} ms longer`)
}

/** @throws CommandError (1) if it is paused, because it would not answer. */
async function assertAwake({ environment }: Laboratory, name: string): Promise<void> {
  const file = await findNode(environment.dataFolder, name)
  if (file === undefined || !(await isPaused(file))) return
  const node = shortName(name)
  const resume = nodeCommand(environment.dataFolder, `resume ${node}`)
  throw new CommandError(`${node} is paused and hears nothing: ${resume} first`)
}

async function tellNode(lab: Laboratory, name: string, ...words: readonly string[]): Promise<void> {
  const { dataFolder } = lab.environment
  await assertAwake(lab, name)
  const answer = await askNode(dataFolder, ['laboratory', ...words], undefined, name)
  if (answer?.exitCode !== 0) throw new CommandError(`${shortName(name)} does not answer`)
}

/** A console: each line is a command of `riak-admin`, until the end of the input. */
export async function attachTo(lab: Laboratory, text: string): Promise<void> {
  const { name } = await running(lab, text)
  const isTyped = process.stdin.isTTY
  if (isTyped) lab.terminal.tell(`riak-admin on ${name}; Ctrl-D ends it`)
  const lines = createInterface({ input: process.stdin, output: process.stderr, terminal: isTyped })
  lines.setPrompt(isTyped ? `(${name})> ` : '')
  lines.prompt()
  for await (const line of lines) {
    const argv = line.trim().split(/\s+/)
    if (line.trim() === 'exit' || line.trim() === 'q().') break
    if (argv[0] !== '') {
      const tell = (output: string): void => lab.terminal.print(output.trimEnd())
      const answer = await askNode(lab.environment.dataFolder, argv, tell, name)
      lab.terminal.print(answer?.stdout.trimEnd() ?? `${shortName(name)} does not answer`)
    }
    lines.prompt()
  }
  lines.close()
}
