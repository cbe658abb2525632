/**
 * `ringpost riak start --nodes N`: starts a local cluster with one process per node.
 *
 *     start dev1 … devN ──▶ join ──▶ plan ──▶ commit ──▶ wait for all transfers ──▶ wait for Ctrl-C
 *
 * If the folder already holds a cluster, only new nodes are joined, and members beyond N hand off their data and leave.
 * All nodes exit with this process, including restarted ones.
 */

import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout } from 'node:timers/promises'
import { errorMessage } from '../../common/errors.ts'
import { pluralise } from '../../common/encoding/text.ts'
import { openLab } from './lab-app.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { listenForShutdown, type Shutdown } from '../../common/terminal/shutdown.ts'
import {
  firstNode,
  readNodeFiles,
  shortName,
  type NodeFile,
  parseNodeName,
} from '../commands/node-file.ts'
import { sendNodeCommand } from '../commands/riak-admin.ts'
import { quoteShellArgument } from '../../common/terminal/terminal.ts'
import {
  clusterCookie,
  isBlogFolder,
  nodeCommand,
  readSettings,
  removeSettings,
  writeSettings,
  type LaboratorySettings,
} from './lab-folder.ts'
import { createLabNodes } from './lab-nodes.ts'
import { terminateNode, spawnNode, waitForNodeStart } from './node-process.ts'
import { fetchNodeReport, type NodeReport } from '../commands/node-report.ts'
import type { Host, NodeCommandContext } from '../commands/host.ts'

export interface StartNodesOptions extends NodeCommandContext {
  readonly settings: LaboratorySettings
  readonly openLabTexts: Host['openLabTexts']
}

const pollMs = 50
const exitTimeoutMs = 2_000

/** Resolves after a signal has stopped the cluster. */
export async function startNodes(options: StartNodesOptions): Promise<void> {
  const { environment, terminal } = options
  const { dataFolder } = environment
  const settings = { ...options.settings, starter: process.pid }
  const running = await readNodeFiles(dataFolder)
  if (running.length > 0) {
    const names = running.map(({ name, pid }) => `${shortName(name)} (process ${pid})`).join(', ')
    throw new CommandError(`nodes are already running on the data folder ${dataFolder}: ${names}`)
  }
  const shutdown = listenForShutdown(terminal)
  const names = Array.from({ length: settings.nodes }, (_, n) => parseNodeName(String(n + 1)))
  const startedMs = performance.now()
  let lab: { readonly close: () => Promise<void> } | undefined
  try {
    await writeSettings(dataFolder, settings)
    // Create the cookie first, because every node reads it at startup.
    await clusterCookie(dataFolder, settings.cookieFile, options.machine.random)
    terminal.printStderr(`starting ${pluralise(names.length, 'node')}`)
    const children = await startAll({ ...options, settings }, names)
    watchExits(children, options, shutdown)
    await removeSurplusNodes({ ...options, settings }, children, shutdown)
    await formCluster(options, children, shutdown)
    if (!shutdown.isRequested()) {
      printReady(options, await readNodeFiles(dataFolder), performance.now() - startedMs)
      lab = await openLabPage(options)
      printExampleCommands(options)
      if (isBlogFolder(dataFolder)) await printRevertInstructions(options)
    }
    await shutdown.requested
  } finally {
    await lab?.close()
    const remaining = await readNodeFiles(dataFolder)
    await Promise.all(remaining.map((file) => terminateNode(file, 'SIGTERM')))
    if ((await readSettings(dataFolder)) !== undefined) {
      await writeSettings(dataFolder, options.settings)
    }
    shutdown.dispose()
  }
}

/** Serves the Lab page on the base port. */
async function openLabPage(
  options: StartNodesOptions,
): Promise<{ readonly close: () => Promise<void> } | undefined> {
  const { environment, machine, terminal, settings } = options
  const texts = await options.openLabTexts?.(environment.dataFolder)
  if (texts === undefined) return undefined
  const nodes = createLabNodes(options, texts)
  try {
    const page = await openLab(machine.httpNetwork, settings.basePort, nodes, texts)
    terminal.print(`Open the Lab: http://127.0.0.1:${page.port}`)
    return { close: () => page.close().finally(() => texts.close()) }
  } catch (error) {
    const reason = errorMessage(error)
    terminal.printStderr(`The Lab page is unavailable: ${reason}`)
    return texts
  }
}

/**
 * Reports nodes that fail to start and continues with the rest.
 * @throws CommandError (1) if none starts.
 */
async function startAll(
  { environment, settings, terminal }: StartNodesOptions,
  names: readonly string[],
): Promise<ReadonlyMap<string, ChildProcess>> {
  const { dataFolder } = environment
  const children = new Map<string, ChildProcess>()
  for (const name of names) {
    children.set(name, await spawnNode(dataFolder, name, settings))
  }
  const starts = [...children].map(([name, child]) => waitForNodeStart(dataFolder, name, child))
  const failed = (await Promise.allSettled(starts)).flatMap((start, n) =>
    start.status === 'fulfilled' ? [] : [{ name: names[n] ?? '', why: start.reason as unknown }],
  )
  if (failed.length === names.length) throw failed[0]?.why
  for (const { name, why } of failed) {
    children.delete(name)
    terminal.printStderr(why instanceof Error ? why.message : `${shortName(name)} did not start`)
  }
  return children
}

/** @throws CommandError (1) if the node does not respond. */
async function requireNodeReport(dataFolder: string, name: string): Promise<NodeReport> {
  const report = await fetchNodeReport(dataFolder, name)
  if (report !== undefined) return report
  throw new CommandError(`${shortName(name)} is not responding`)
}

/**
 * Makes surplus members hand off their data and leave.
 * @throws CommandError (1) if one cannot.
 */
async function removeSurplusNodes(
  options: StartNodesOptions,
  children: ReadonlyMap<string, ChildProcess>,
  shutdown: Shutdown,
): Promise<void> {
  const { dataFolder } = options.environment
  const [first = firstNode] = filterNodeNames(children, isRunning)
  const { members } = await requireNodeReport(dataFolder, first)
  const surplus = members.map(({ name }) => name).filter((name) => !children.has(name))
  if (surplus.length === 0) return
  const leaving = await startAll(options, surplus)
  if (leaving.size < surplus.length) {
    throw new CommandError(
      'a node failed to start and cannot hand off its data, so no nodes were removed',
    )
  }
  options.terminal.printStderr(`handing off data and removing ${surplus.map(shortName).join(', ')}`)
  for (const name of surplus) {
    const result = await sendNodeCommand(dataFolder, ['cluster', 'leave', name], undefined, first)
    if (result?.exitCode !== 0)
      throw commandFailure(`${shortName(name)} cannot leave`, result?.stdout)
  }
  await commitPlan(dataFolder, new Map([...children, ...leaving]), shutdown)
  while (!shutdown.isRequested() && filterNodeNames(leaving, isRunning).length > 0)
    await setTimeout(pollMs)
}

async function formCluster(
  { environment, terminal }: StartNodesOptions,
  children: ReadonlyMap<string, ChildProcess>,
  shutdown: Shutdown,
): Promise<void> {
  const { dataFolder } = environment
  const alive = (): readonly string[] => filterNodeNames(children, isRunning)
  const [first = firstNode] = alive()
  const known = await requireNodeReport(dataFolder, first)
  const members = new Set(known.members.map(({ name }) => name))
  const missing = alive().filter((name) => !members.has(name))
  for (const name of missing) {
    const result = await sendNodeCommand(dataFolder, ['laboratory', 'join', first], undefined, name)
    if (result?.exitCode === 0 || (await hasExited(children.get(name)))) continue
    throw commandFailure(`${shortName(name)} cannot join`, result?.stdout)
  }
  if (missing.length > 0) {
    terminal.printStderr(`joining ${missing.map(shortName).join(', ')} to ${shortName(first)}`)
    await commitPlan(dataFolder, children, shutdown)
    terminal.printStderr('rebalancing partitions')
  }
  while (!shutdown.isRequested() && !(await isSettled(dataFolder, alive(), children.size))) {
    await setTimeout(pollMs)
  }
}

const isRunning = ({ exitCode, signalCode }: ChildProcess): boolean =>
  exitCode === null && signalCode === null

/** A killed node stops responding shortly before its exit event arrives. */
async function hasExited(child: ChildProcess | undefined): Promise<boolean> {
  if (child === undefined || !isRunning(child)) return true
  const signal = AbortSignal.timeout(exitTimeoutMs)
  await once(child, 'exit', { signal }).catch(() => undefined)
  return !isRunning(child)
}

function filterNodeNames(
  children: ReadonlyMap<string, ChildProcess>,
  matches: (child: ChildProcess) => boolean,
): readonly string[] {
  return [...children].filter(([, child]) => matches(child)).map(([name]) => name)
}

async function commitPlan(
  dataFolder: string,
  children: ReadonlyMap<string, ChildProcess>,
  shutdown: Shutdown,
): Promise<void> {
  while (!shutdown.isRequested()) {
    const [node] = filterNodeNames(children, isRunning)
    // The ring cannot converge until an exited member is marked as down.
    for (const name of filterNodeNames(children, (child) => !isRunning(child))) {
      await sendNodeCommand(dataFolder, ['down', name], undefined, node)
    }
    const result = await sendNodeCommand(dataFolder, ['laboratory', 'commit'], undefined, node)
    if (result?.exitCode === 0) return
    if (result === undefined && (await hasExited(children.get(node ?? '')))) continue
    // Retry while the new ring is still being gossiped.
    if (!/not-ready|plan-changed/.test(result?.stdout ?? '')) {
      throw commandFailure('the cluster plan could not be committed', result?.stdout)
    }
    await setTimeout(pollMs)
  }
}

/** @param count - the expected number of nodes. If any has exited, pending transfers are not awaited. */
async function isSettled(
  dataFolder: string,
  alive: readonly string[],
  count: number,
): Promise<boolean> {
  if (alive.length < count) return true
  const reports = alive.map((name) => requireNodeReport(dataFolder, name).catch(() => undefined))
  return (await Promise.all(reports)).every((report) => {
    if (report === undefined) return false
    const { isReady, transfers, members } = report
    const valid = members.filter(({ status, isUp }) => status === 'valid' && isUp)
    return isReady && transfers === 0 && valid.length >= count
  })
}

function commandFailure(message: string, stdout: string | undefined): CommandError {
  return new CommandError(`${message}: ${stdout?.trim() ?? 'no response'}`)
}

function printReady(
  { environment: { dataFolder }, terminal, tenant }: StartNodesOptions,
  files: readonly NodeFile[],
  tookMs: number,
): void {
  for (const { name, pb, http } of files) {
    const httpAddress = http === undefined ? '' : `  http://${http.host}:${http.port}`
    terminal.print(`${name} is up: Protocol Buffers on ${pb.host}:${pb.port}${httpAddress}`)
  }
  terminal.print(
    `${pluralise(files.length, 'node')} form one cluster, after ${(tookMs / 1_000).toFixed(1)} s`,
  )
  if (tenant === undefined) return
  const addresses = files.map(({ pb }) => `${pb.host}:${pb.port}`)
  terminal.print(`Start a blog: ${tenant.startCommand(dataFolder, addresses)}`)
}

function printExampleCommands({ environment, terminal, settings }: StartNodesOptions): void {
  const exampleNode = Math.min(3, settings.nodes)
  const side = settings.nodes > 3 ? '1,2' : '1'
  const partitionCommands = settings.nodes > 1 ? [`partition ${side}`, 'heal'] : []
  terminal.print('To inject and heal faults, run in another terminal:')
  terminal.print(`  cd ${quoteShellArgument(process.cwd())}`)
  for (const args of [
    `kill ${exampleNode}`,
    `start ${exampleNode}`,
    ...partitionCommands,
    'status',
  ]) {
    terminal.print(`  ${nodeCommand(environment.dataFolder, args)}`)
  }
}

/** A blog server embeds a single node, so it cannot use its folder while that holds a cluster. */
async function printRevertInstructions({
  environment,
  terminal,
  settings,
}: StartNodesOptions): Promise<void> {
  const { dataFolder } = environment
  if (settings.nodes > 1) {
    const revertCommand = nodeCommand(dataFolder, 'start --nodes 1')
    terminal.printStderr(
      `The blog in ${dataFolder} is now stored on a cluster, so \`npm start\` cannot open it.`,
    )
    terminal.printStderr(`To return to one node, stop this command and run ${revertCommand}`)
    return
  }
  await removeSettings(dataFolder)
  terminal.printStderr(
    `The blog in ${dataFolder} is on one node. Stop this command and start the server as usual.`,
  )
}

/** Reports each node that exits or has already exited. The other nodes keep running. */
function watchExits(
  children: ReadonlyMap<string, ChildProcess>,
  { environment: { dataFolder }, terminal }: StartNodesOptions,
  shutdown: Shutdown,
): void {
  for (const [name, child] of children) {
    const reportExit = async (): Promise<void> => {
      if (shutdown.isRequested()) return
      const [other] = (await readNodeFiles(dataFolder)).filter((file) => file.name !== name)
      const report = other && (await fetchNodeReport(dataFolder, other.name))
      const short = shortName(name)
      const restartCommand = nodeCommand(dataFolder, `start ${short}`)
      // Check the exit code too: a killed node may be missing from the ring because it had not joined yet.
      const hasLeft =
        child.exitCode === 0 && report?.members.every((member) => member.name !== name) === true
      const exitReason = child.signalCode ?? `code ${child.exitCode ?? 0}`
      terminal.printStderr(
        hasLeft
          ? `${short} has left the cluster: ${restartCommand} starts it as a standalone node`
          : `${short} has exited (${exitReason}): ${restartCommand} starts it again`,
      )
    }
    if (isRunning(child)) child.on('exit', () => void reportExit())
    else void reportExit()
  }
}
