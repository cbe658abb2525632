/**
 * `ringpost riak status`: prints the nodes of a data folder in 80 columns, with their partitions and transfers, and
 * each fault with the command that fixes it.
 *
 *     node  state   ring    hints  pb    http  process
 *     dev1  up      20.3 %     12  8017  8018  4711
 */

import { readdir } from 'node:fs/promises'
import { CommandError } from '../../common/terminal/command-error.ts'
import { sendControlRequest } from '../commands/riak-admin.ts'
import { readNodeFiles, riakFolder, type NodeFile, shortName } from '../commands/node-file.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'
import {
  fetchNodeReport,
  type DiscoveredNode,
  type NodeReport,
  type NodeState,
} from '../commands/node-report.ts'
import { describeFaults } from './fault-table.ts'
import { isPaused } from './node-process.ts'
import { riakVersion } from '../node/node-options.ts'
import { nodeCommand } from './lab-folder.ts'
import { pluralise } from '../../common/encoding/text.ts'

/** A command reports a node as unresponsive after this long. */
const reportMsMax = 10_000

/** @throws CommandError (1) if no node runs. */
export async function showNodes(dataFolder: string, terminal: Terminal): Promise<void> {
  const files = await readNodeFiles(dataFolder)
  const [only] = files
  if (only !== undefined && files.length === 1 && only.peers === undefined) {
    await showStandalone(only, terminal)
    return
  }
  const nodes = await inspectRunningNodes(dataFolder)
  const formatCommand = (args: string): string => nodeCommand(dataFolder, args)
  for (const line of drawNodes(nodes, formatCommand)) terminal.print(line)
}

export async function inspectRunningNodes(dataFolder: string): Promise<readonly DiscoveredNode[]> {
  const nodes = await inspectNodes(dataFolder)
  if (nodes.some(({ file }) => file !== undefined)) return nodes
  throw new CommandError(`no embedded node runs on the data folder ${dataFolder}`)
}

/** Prints the standalone node inside a blog server or CLI command. */
async function showStandalone(file: NodeFile, terminal: Terminal): Promise<void> {
  const { name, program, pid, pb, http } = file
  if (!(await isResponding(file))) {
    throw new CommandError(`${name} is not responding`)
  }
  const endpoints = [`pb ${pb.host}:${pb.port}`]
  if (http !== undefined) endpoints.push(`http ${http.host}:${http.port}`)
  terminal.print(
    [name, 'up', ...endpoints, `Riak ${riakVersion}`, `${program} (process ${pid})`].join('  '),
  )
}

export async function isResponding(file: NodeFile): Promise<boolean> {
  return (await sendControlRequest(file, ['member-status'], reportMsMax)) !== undefined
}

/** Returns all running and stopped nodes of a data folder, sorted by name. */
export async function inspectNodes(
  dataFolder: string,
  timeoutMs: number = reportMsMax,
): Promise<readonly DiscoveredNode[]> {
  const files = await readNodeFiles(dataFolder)
  const running = await Promise.all(files.map((file) => inspectNode(dataFolder, file, timeoutMs)))
  const members = running.flatMap(({ report }) => report?.members ?? []).map(({ name }) => name)
  const stopped = [...new Set([...members, ...(await namesOnDisk(dataFolder))])]
    .filter((name) => !files.some((file) => file.name === name))
    .map((name): DiscoveredNode => ({ name, state: 'down', file: undefined, report: undefined }))
  const collator = new Intl.Collator('en', { numeric: true })
  return [...running, ...stopped].toSorted((a, b) => collator.compare(a.name, b.name))
}

async function inspectNode(
  dataFolder: string,
  file: NodeFile,
  timeoutMs: number,
): Promise<DiscoveredNode> {
  const { name } = file
  // A request to a paused node would block until the timeout.
  if (await isPaused(file)) return { name, state: 'paused', file, report: undefined }
  const report = await fetchNodeReport(dataFolder, name, timeoutMs)
  return { name, state: report ? 'up' : await classifyUnresponsive(file), file, report }
}

/** A node that did not respond may have been paused while the request was in flight. */
export async function classifyUnresponsive(file: NodeFile): Promise<'paused' | 'silent'> {
  return (await isPaused(file)) ? 'paused' : 'silent'
}

async function namesOnDisk(dataFolder: string): Promise<readonly string[]> {
  const entries = await readdir(riakFolder(dataFolder), { withFileTypes: true }).catch(() => [])
  const folders = entries.filter((entry) => entry.isDirectory() && /^dev\d+$/.test(entry.name))
  return folders.map(({ name }) => `${name}@127.0.0.1`)
}

/** Formats a `ringpost riak` subcommand for the shell. */
type CommandText = (args: string) => string

/** @param nodes - both running and stopped nodes. */
export function drawNodes(
  nodes: readonly NodeState[],
  formatCommand: CommandText,
): readonly string[] {
  const all = nodes.flatMap(({ report }) => report ?? [])
  const [first] = all.toSorted((a, b) => b.members.length - a.members.length)
  const cluster = first?.name ?? ''
  const isInCluster = ({ members }: NodeReport): boolean =>
    members.some(({ name }) => name === cluster)
  const reports = all.filter(isInCluster)
  const alone = all.filter((report) => !isInCluster(report)).map(({ name }) => shortName(name))
  const joining = `cluster join ${shortName(cluster)}`
  const faults = [
    ...listFaults(nodes, reports, formatCommand),
    ...alone.map(
      (node) => `${node} is standalone: ${formatCommand(`admin --node ${node} ${joining}`)}`,
    ),
  ]
  return [
    ...table(nodes, reports),
    '',
    ...summary(reports),
    ...(faults.length === 0 ? [] : ['', 'Faults and how to fix them:', ...faults.map(indented)]),
  ]
}

const indented = (line: string): string => `  ${line}`
const formatNames = (names: readonly string[]): string => names.map(shortName).join(', ')
const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0)

/** Numbers are aligned to the right, and empty columns left out. */
function table(nodes: readonly NodeState[], reports: readonly NodeReport[]): readonly string[] {
  const isMoving = reports.some(({ transfers }) => transfers > 0)
  const columns = [
    { head: 'node', cells: nodes.map(({ name }) => shortName(name)) },
    { head: 'state', cells: nodes.map((node) => formatState(node, reports)) },
    { head: 'ring', cells: nodes.map(({ name }) => formatShare(name, reports, 'partitions')) },
    ...(isMoving
      ? [{ head: 'next', cells: nodes.map(({ name }) => formatShare(name, reports, 'next')) }]
      : []),
    { head: 'hints', cells: nodes.map(({ report }) => String(report?.hints ?? '')) },
    { head: 'pb', cells: nodes.map(({ file }) => String(file?.pb.port ?? '')) },
    { head: 'http', cells: nodes.map(({ file }) => String(file?.http?.port ?? '')) },
    { head: 'process', cells: nodes.map(({ file }) => String(file?.pid ?? '')) },
  ]
  const padded = columns.map(({ head, cells }) => {
    const width = Math.max(...[head, ...cells].map(({ length }) => length))
    const isNumber = head !== 'node' && head !== 'state'
    return [head, ...cells].map((cell) => (isNumber ? cell.padStart(width) : cell.padEnd(width)))
  })
  return ['', ...nodes].map((_, line) =>
    padded
      .map((cells) => cells[line])
      .join('  ')
      .trimEnd(),
  )
}

/** Prefers the node's own report, and falls back to another node's if it did not respond. */
function findMember(name: string, reports: readonly NodeReport[]) {
  const report = reports.find((entry) => entry.name === name) ?? reports[0]
  const size = report?.owners.length ?? 0
  return { size, member: report?.members.find((entry) => entry.name === name) }
}

function formatState({ name, state }: NodeState, reports: readonly NodeReport[]): string {
  if (reports.length === 0) return state
  const status = findMember(name, reports).member?.status ?? 'non-member'
  // The node has left the cluster or never joined it.
  if (status === 'non-member' && state === 'down') return status
  return status === 'valid' || status === state ? state : `${state}, ${status}`
}

function formatShare(
  name: string,
  reports: readonly NodeReport[],
  when: 'partitions' | 'next',
): string {
  const { size, member } = findMember(name, reports)
  return member === undefined ? '' : `${((member[when] * 100) / size).toFixed(1)} %`
}

function summary(reports: readonly NodeReport[]): readonly string[] {
  const [first] = reports
  if (first === undefined) return ['No node is responding.']
  const isAgreed = reports.every(({ isReady }) => isReady)
  const agreement = isAgreed ? 'all agree on the ring' : 'not all agree on the ring yet'
  const claimants = [...new Set(reports.map(({ claimant }) => claimant))]
  const moving = Math.max(...reports.map(({ transfers }) => transfers))
  const running = sum(reports.map(({ active }) => active.length))
  const activeSuffix = running === 0 ? '' : ` (${pluralise(running, 'transfer')} in progress)`
  const hints = sum(reports.map((report) => report.hints))
  const hintOwners = [...new Set(reports.flatMap(({ hintsFor }) => hintsFor))].toSorted()
  return [
    `${pluralise(first.members.length, 'member')}, ${reports.length} up; ${agreement}; claimant: ${formatNames(claimants)}`,
    moving === 0
      ? `no ownership transfers${hints === 0 ? activeSuffix : ''}`
      : `${pluralise(moving, 'partition')} moving to a new owner${activeSuffix}`,
    hints === 0
      ? 'no hints awaiting handoff'
      : `hints: ${pluralise(hints, 'partition')} held for ${formatNames(hintOwners)}${moving === 0 ? activeSuffix : ''}`,
  ]
}

function listFaults(
  nodes: readonly NodeState[],
  reports: readonly NodeReport[],
  formatCommand: CommandText,
): readonly string[] {
  return [
    ...listNetworkPartitions(reports).map(
      (sides) => `no connection between ${sides}: ${formatCommand('heal')}`,
    ),
    ...nodes.flatMap(({ name, state, report }) => {
      const node = shortName(name)
      if (state === 'paused') return [`${node} is paused: ${formatCommand(`resume ${node}`)}`]
      const isDownMember = state === 'down' && findMember(name, reports).member !== undefined
      if (isDownMember) return [`${node} is down: ${formatCommand(`start ${node}`)}`]
      return report === undefined ? [] : listInjectedFaults(report, formatCommand)
    }),
  ]
}

function listInjectedFaults(report: NodeReport, formatCommand: CommandText): readonly string[] {
  const node = shortName(report.name)
  return describeFaults(report).map(
    ({ fault, text }) =>
      `${node} ${text}: ${formatCommand(fault === 'lag' ? `lag ${node} 0` : 'heal')}`,
  )
}

/** Describes each network partition once, although both sides report it. */
function listNetworkPartitions(reports: readonly NodeReport[]): readonly string[] {
  const seenPairs = new Set<string>()
  return reports.flatMap(({ name, cut }) => {
    if (cut.every((other) => seenPairs.has(`${other} ${name}`))) return []
    const side = reports.filter((other) => String(other.cut) === String(cut))
    for (const { name: here } of side) {
      for (const there of cut) seenPairs.add(`${here} ${there}`).add(`${there} ${here}`)
    }
    return [`${formatNames(side.map((entry) => entry.name))} and ${formatNames(cut)}`]
  })
}
