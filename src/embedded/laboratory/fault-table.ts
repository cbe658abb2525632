/**
 * The faults of embedded clusters, named as in the simulator. Each row is a `ringpost riak` command.
 *
 *     commands, the Lab page ──▶ table ──▶ operations.ts             a process for each node
 *     startRiak, --ready-file ─▶ table ──▶ testing/test-cluster.ts   all nodes in one process
 */

import { CommandError } from '../../common/terminal/command-error.ts'
import { parseNodeName, shortName } from '../commands/node-file.ts'
import type { DropOptions } from '../node/drop-options.ts'
import type { FaultReport, Injection } from '../node/injected-faults.ts'
import { parseNodes, parseSides } from './partition-sides.ts'

/** A cluster that faults apply to. Methods take full node names, and resolve when the change is in effect. */
export interface FaultTarget {
  /** The nodes that a partition can name. */
  listPeers(): readonly string[]
  listRunning(): readonly string[]
  /** Whether the node exists, but is not running. */
  isDown(name: string): boolean
  /** @returns undefined if the node does not respond. */
  listBucketTypes(name: string): Promise<readonly string[] | undefined>
  print(message: string): void
  /** Formats a `ringpost riak` subcommand for this cluster. */
  formatCommand(args: string): string
  start(name: string, isAlone: boolean): Promise<void>
  stop(name: string): Promise<void>
  kill(name: string): Promise<void>
  restart(name: string): Promise<void>
  pause(name: string): Promise<void>
  resume(name: string): Promise<void>
  wipe(name: string, isAlone: boolean): Promise<void>
  /** Checks every node first, so that a fault is not applied partially. */
  inject(injections: readonly (readonly [name: string, Injection])[]): Promise<void>
  heal(): Promise<void>
}

export interface FaultOptions extends DropOptions {
  readonly alone?: boolean | undefined
}

interface Fault {
  readonly description: string
  /** Descriptions, by command-line syntax. */
  readonly arguments: Readonly<Record<string, string>>
  readonly options?: Readonly<Record<string, string>>
  /** @throws CommandError */
  apply(cluster: FaultTarget, args: readonly string[], options: FaultOptions): Promise<void>
}

export type FaultName =
  | 'start'
  | 'stop'
  | 'kill'
  | 'restart'
  | 'pause'
  | 'resume'
  | 'wipe'
  | 'partition'
  | 'partition-one-way'
  | 'lag'
  | 'delay-responses'
  | 'drop-responses'
  | 'heal'

export const delayMsMax = 600_000

const oneNode = { '<node>': '2, dev2 or dev2@127.0.0.1' }
const someNodes = { '<nodes>': 'comma-separated nodes, or all' }

function nodeFault(
  description: string,
  apply: (cluster: FaultTarget, name: string, isAlone: boolean) => Promise<void>,
): Fault {
  return {
    description,
    arguments: oneNode,
    apply: (cluster, [node = ''], { alone = false }) => apply(cluster, parseNodeName(node), alone),
  }
}

const formatNames = (names: readonly string[]): string => names.map(shortName).join(', ')

const onEach = (names: readonly string[], injection: Injection) =>
  names.map((name) => [name, injection] as const)

function selectNodes(cluster: FaultTarget, text: string): readonly string[] {
  const names = text === 'all' ? cluster.listRunning() : parseNodes(text)
  if (names.length > 0) return names
  if (text === 'all') throw new CommandError('no node is running: start one first')
  throw new CommandError('no node was specified: name at least one, or all', 2)
}

export function assertDropOptions({ type, count }: DropOptions, types?: readonly string[]): void {
  if (count !== undefined && !(Number.isSafeInteger(count) && count > 0))
    throw new CommandError(`count must be a positive integer, not ${count}`, 2)
  if (type === undefined || types === undefined || types.includes(type)) return
  throw new CommandError(
    `there is no bucket type "${type}": use one of ${types.toSorted().join(', ')}`,
  )
}

function assertNotDown(cluster: FaultTarget, name: string): void {
  if (cluster.isDown(name)) throw new CommandError(`${shortName(name)} is already down`)
}

function describeDropping({ type, bucket, key, count }: DropOptions): string {
  const filters = Object.entries({ type, bucket, key })
    .filter(([, value]) => value !== undefined)
    .map(([field, value]) => `${field} "${value}"`)
  if (count !== undefined) filters.push(`${count} remaining`)
  return `drops responses to writes${filters.length === 0 ? '' : ` (${filters.join(', ')})`}`
}

/** Describes a node's faults, except two-way partitions. Each `text` follows the node's name. */
export function describeFaults(
  report: FaultReport,
): readonly { readonly fault: FaultName; readonly text: string }[] {
  const { lagMs, blocked, responseDelayMs, dropping } = report
  const faults = [
    lagMs > 0 && { fault: 'lag' as const, text: `has ${lagMs} ms of lag` },
    blocked.length > 0 && {
      fault: 'partition-one-way' as const,
      text: `cannot send to ${formatNames(blocked)}`,
    },
    responseDelayMs > 0 && {
      fault: 'delay-responses' as const,
      text: `delays responses by ${responseDelayMs} ms`,
    },
    dropping !== undefined && {
      fault: 'drop-responses' as const,
      text: describeDropping(dropping),
    },
  ]
  return faults.filter((each) => each !== false)
}

export const faultTable: Readonly<Record<FaultName, Fault>> = {
  start: nodeFault('start a stopped or killed node', (cluster, name, isAlone) =>
    cluster.start(name, isAlone),
  ),
  stop: nodeFault('stop a node gracefully', async (cluster, name) => {
    assertNotDown(cluster, name)
    await cluster.stop(name)
    cluster.print(`${shortName(name)} has stopped`)
  }),
  kill: nodeFault('kill a node (kill -9)', async (cluster, name) => {
    assertNotDown(cluster, name)
    await cluster.kill(name)
    cluster.print(`${shortName(name)} was killed`)
  }),
  restart: nodeFault('start a node again, after killing it if it is running', (cluster, name) =>
    cluster.restart(name),
  ),
  pause: nodeFault(
    'pause a node: its connections stay open, but it does not respond',
    async (cluster, name) => {
      await cluster.pause(name)
      const node = shortName(name)
      cluster.print(`${node} is paused. To resume it: ${cluster.formatCommand(`resume ${node}`)}`)
    },
  ),
  resume: nodeFault('resume a paused node', async (cluster, name) => {
    await cluster.resume(name)
    cluster.print(`${shortName(name)} has resumed`)
  }),
  wipe: {
    ...nodeFault("delete a node's data and restart it", (cluster, name, isAlone) =>
      cluster.wipe(name, isAlone),
    ),
    options: {
      '--alone': "also delete a lab node's ring, so that it restarts as a standalone node",
    },
  },
  partition: {
    description: 'create a network partition: partition 1,2 -- 3,4,5',
    arguments: {
      '<nodes>': 'comma-separated nodes on one side',
      '[others]': 'the other side, after -- (default: all others)',
    },
    async apply(cluster, [nodes = '', others]) {
      const [left, right] = parseSides(cluster.listPeers(), nodes, others)
      await cluster.inject([...onEach(left, ['cut', ...right]), ...onEach(right, ['cut', ...left])])
      cluster.print(`no connection between ${formatNames(left)} and ${formatNames(right)}`)
    },
  },
  'partition-one-way': {
    description: 'block messages in one direction: partition-one-way 1 -- 2,3',
    arguments: {
      '<from>': 'comma-separated nodes whose messages are blocked',
      '[to]': 'the nodes that do not receive them, after -- (default: all others)',
    },
    async apply(cluster, [nodes = '', others]) {
      const [from, to] = parseSides(cluster.listPeers(), nodes, others)
      await cluster.inject(onEach(from, ['block', ...to]))
      cluster.print(`messages from ${formatNames(from)} to ${formatNames(to)} are blocked`)
    },
  },
  lag: {
    description: 'add latency between a node and the other nodes',
    arguments: { ...oneNode, '<ms>': 'milliseconds; 0 removes the latency' },
    async apply(cluster, [node = '', ms = '']) {
      const name = parseNodeName(node)
      await cluster.inject([[name, ['lag', ms]]])
      cluster.print(`messages to and from ${shortName(name)} are delayed by ${ms} ms`)
    },
  },
  'delay-responses': {
    description: "delay the responses to clients' reads and writes",
    arguments: { ...someNodes, '<ms>': 'milliseconds; 0 removes the delay' },
    async apply(cluster, [nodes = '', ms = '']) {
      if (!/^\d+$/.test(ms) || Number(ms) > delayMsMax)
        throw new CommandError(`the delay must be from 0 to ${delayMsMax} whole ms, not ${ms}`, 2)
      const names = selectNodes(cluster, nodes)
      await cluster.inject(onEach(names, ['delay', ms]))
      cluster.print(`responses from ${formatNames(names)} are delayed by ${ms} ms`)
    },
  },
  'drop-responses': {
    description: 'store writes, but close the connection instead of responding',
    arguments: someNodes,
    options: {
      '--type <type>': 'only writes to this bucket type, such as posts',
      '--bucket <bucket>': 'only writes to this bucket',
      '--key <key>': 'only writes to this key',
      '--count <n>': 'only the next N matching writes on each node (default: all, until heal)',
    },
    async apply(cluster, [nodes = ''], { type, bucket, key, count }) {
      const rule = { type, bucket, key, count }
      assertDropOptions(rule)
      const names = selectNodes(cluster, nodes)
      if (type !== undefined)
        for (const name of names) assertDropOptions(rule, await cluster.listBucketTypes(name))
      await cluster.inject(onEach(names, ['drop', JSON.stringify(rule)]))
      for (const name of names) cluster.print(`${shortName(name)} ${describeDropping(rule)}`)
    },
  },
  heal: {
    description: 'end all partitions, delays and dropped responses; starts and resumes no node',
    arguments: {},
    async apply(cluster) {
      await cluster.heal()
      cluster.print('all connections are restored')
    },
  },
}

export const faultNames = Object.keys(faultTable) as readonly FaultName[]
