/**
 * `ringpost riak status`: prints the nodes of a data folder in 80 columns, with their partitions and transfers, and
 * each fault with the command that fixes it.
 *
 *     node  state   ring    hints  pb    http  process
 *     dev1  up      20.3 %     12  8017  8018  4711
 */

import { readdir } from 'node:fs/promises'
import { CommandError } from '../../terminal/command-error.ts'
import { askAt } from '../commands/riak-admin.ts'
import { readNodeFiles, riakFolder, type NodeFile, shortName } from '../commands/node-file.ts'
import type { Terminal } from '../../terminal/terminal.ts'
import { askReport, type SeenNode, type NodeReport } from '../commands/node-report.ts'
import { isPaused } from './node-process.ts'
import { riakVersion } from '../node/node-options.ts'
import { nodeCommand } from './place.ts'
import { pluralise } from '../../kernel/text.ts'

/** @throws CommandError (1) if no node runs. */
export async function showNodes(dataFolder: string, terminal: Terminal): Promise<void> {
  const files = await readNodeFiles(dataFolder)
  const [only] = files
  if (only !== undefined && files.length === 1 && only.peers === undefined) {
    await showAlone(only, terminal)
    return
  }
  const nodes = await lookAtNodes(dataFolder)
  if (nodes.every(({ file }) => file === undefined)) {
    throw new CommandError(`no embedded node runs on the data folder ${dataFolder}`)
  }
  const typed = (words: string): string => nodeCommand(dataFolder, words)
  for (const line of drawNodes(nodes, typed)) terminal.print(line)
}

/** Prints the standalone node inside a blog server or CLI command. */
async function showAlone(file: NodeFile, terminal: Terminal): Promise<void> {
  const { name, program, pid, pb, http } = file
  if ((await askAt(file, ['member-status'])) === undefined) {
    throw new CommandError(`${name} is not responding`)
  }
  const places = [`pb ${pb.host}:${pb.port}`]
  if (http !== undefined) places.push(`http ${http.host}:${http.port}`)
  terminal.print(
    [name, 'up', ...places, `Riak ${riakVersion}`, `${program} (process ${pid})`].join('  '),
  )
}

/** Returns all running and stopped nodes of a data folder, sorted by name. */
export async function lookAtNodes(dataFolder: string): Promise<readonly SeenNode[]> {
  const files = await readNodeFiles(dataFolder)
  const running = await Promise.all(files.map((file) => look(dataFolder, file)))
  const members = running.flatMap(({ report }) => report?.members ?? []).map(({ name }) => name)
  const away = [...new Set([...members, ...(await namesOnDisk(dataFolder))])]
    .filter((name) => !files.some((file) => file.name === name))
    .map((name): SeenNode => ({ name, state: 'down', file: undefined, report: undefined }))
  const collator = new Intl.Collator('en', { numeric: true })
  return [...running, ...away].toSorted((a, b) => collator.compare(a.name, b.name))
}

async function look(dataFolder: string, file: NodeFile): Promise<SeenNode> {
  const { name } = file
  // A request to a paused node would block until the timeout.
  if (await isPaused(file)) return { name, state: 'paused', file, report: undefined }
  const report = await askReport(dataFolder, name)
  return { name, state: report === undefined ? 'silent' : 'up', file, report }
}

async function namesOnDisk(dataFolder: string): Promise<readonly string[]> {
  const entries = await readdir(riakFolder(dataFolder), { withFileTypes: true }).catch(() => [])
  const folders = entries.filter((entry) => entry.isDirectory() && /^dev\d+$/.test(entry.name))
  return folders.map(({ name }) => `${name}@127.0.0.1`)
}

/** Formats a `ringpost riak` subcommand for the shell. */
type CommandText = (words: string) => string

/** @param nodes - both running and stopped nodes. */
export function drawNodes(nodes: readonly SeenNode[], typed: CommandText): readonly string[] {
  const all = nodes.flatMap(({ report }) => report ?? [])
  const [first] = all.toSorted((a, b) => b.members.length - a.members.length)
  const cluster = first?.name ?? ''
  const isIn = ({ members }: NodeReport): boolean => members.some(({ name }) => name === cluster)
  const reports = all.filter(isIn)
  const alone = all.filter((report) => !isIn(report)).map(({ name }) => shortName(name))
  const joining = `cluster join ${shortName(cluster)}`
  const faults = [
    ...faultsOf(nodes, reports, typed),
    ...alone.map((node) => `${node} is standalone: ${typed(`admin --node ${node} ${joining}`)}`),
  ]
  return [
    ...table(nodes, reports),
    '',
    ...summary(reports),
    ...(faults.length === 0 ? [] : ['', 'Faults and how to fix them:', ...faults.map(indented)]),
  ]
}

const indented = (line: string): string => `  ${line}`
const named = (names: readonly string[]): string => names.map(shortName).join(', ')
const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0)

/** Numbers are aligned to the right, and empty columns left out. */
function table(nodes: readonly SeenNode[], reports: readonly NodeReport[]): readonly string[] {
  const isMoving = reports.some(({ transfers }) => transfers > 0)
  const columns = [
    { head: 'node', cells: nodes.map(({ name }) => shortName(name)) },
    { head: 'state', cells: nodes.map((node) => stateOf(node, reports)) },
    { head: 'ring', cells: nodes.map(({ name }) => shareOf(name, reports, 'partitions')) },
    ...(isMoving
      ? [{ head: 'next', cells: nodes.map(({ name }) => shareOf(name, reports, 'next')) }]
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
function memberOf(name: string, reports: readonly NodeReport[]) {
  const report = reports.find((each) => each.name === name) ?? reports[0]
  const size = report?.owners.length ?? 0
  return { size, member: report?.members.find((each) => each.name === name) }
}

function stateOf({ name, state }: SeenNode, reports: readonly NodeReport[]): string {
  if (reports.length === 0) return state
  const status = memberOf(name, reports).member?.status ?? 'non-member'
  // It has left, or has never joined.
  if (status === 'non-member' && state === 'down') return status
  return status === 'valid' || status === state ? state : `${state}, ${status}`
}

function shareOf(
  name: string,
  reports: readonly NodeReport[],
  when: 'partitions' | 'next',
): string {
  const { size, member } = memberOf(name, reports)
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
  const now = running === 0 ? '' : ` (${pluralise(running, 'transfer')} in progress)`
  const hints = sum(reports.map((report) => report.hints))
  const away = [...new Set(reports.flatMap(({ hintsFor }) => hintsFor))].toSorted()
  return [
    `${pluralise(first.members.length, 'member')}, ${reports.length} up; ${agreement}; claimant: ${named(claimants)}`,
    moving === 0
      ? `no ownership transfers${hints === 0 ? now : ''}`
      : `${pluralise(moving, 'partition')} moving to a new owner${now}`,
    hints === 0
      ? 'no hints awaiting handoff'
      : `hints: ${pluralise(hints, 'partition')} held for ${named(away)}${moving === 0 ? now : ''}`,
  ]
}

function faultsOf(
  nodes: readonly SeenNode[],
  reports: readonly NodeReport[],
  typed: CommandText,
): readonly string[] {
  return [
    ...cutsOf(reports).map((ends) => `no connection between ${ends}: ${typed('heal')}`),
    ...nodes.flatMap(({ name, state, report }) => {
      const node = shortName(name)
      if (state === 'paused') return [`${node} is paused: ${typed(`resume ${node}`)}`]
      const isMissed = state === 'down' && memberOf(name, reports).member !== undefined
      if (isMissed) return [`${node} is down: ${typed(`start ${node}`)}`]
      const { lagMs = 0 } = report ?? {}
      return lagMs === 0 ? [] : [`${node} has ${lagMs} ms of lag: ${typed(`lag ${node} 0`)}`]
    }),
  ]
}

/** Describes each network partition once, although both sides report it. */
function cutsOf(reports: readonly NodeReport[]): readonly string[] {
  const told = new Set<string>()
  return reports.flatMap(({ name, cut }) => {
    if (cut.every((other) => told.has(`${other} ${name}`))) return []
    const side = reports.filter((other) => String(other.cut) === String(cut))
    for (const { name: here } of side) {
      for (const there of cut) told.add(`${here} ${there}`).add(`${there} ${here}`)
    }
    return [`${named(side.map((each) => each.name))} and ${named(cut)}`]
  })
}
