/** Whether the nodes of a data folder have settled: `riak status --json` and `riak heal --wait`. */

import { setTimeout } from 'node:timers/promises'
import { CommandError } from '../../common/terminal/command-error.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'
import { shortName } from '../commands/node-file.ts'
import type { DiscoveredNode, NodeReport } from '../commands/node-report.ts'
import { inspectNodes, isResponding } from './status.ts'

const pollMs = 200

/** @throws CommandError (1) if no node runs. */
export async function showNodesAsJson(dataFolder: string, terminal: Terminal): Promise<void> {
  const nodes = await inspectRunningCluster(dataFolder)
  const waitingFor = listObstacles(nodes)
  const status = { settled: waitingFor.length === 0, waitingFor, nodes: nodes.map(describeNode) }
  terminal.print(JSON.stringify(status, null, 2))
}

/**
 * Waits until all members are connected and handoff has finished.
 * @throws CommandError (1) after the timeout.
 */
export function waitUntilSettled(dataFolder: string, seconds: number): Promise<void> {
  return pollUntilSettled(() => inspectRunningCluster(dataFolder), seconds)
}

export async function pollUntilSettled(
  inspect: () => Promise<readonly DiscoveredNode[]>,
  seconds: number,
): Promise<void> {
  const deadlineMs = performance.now() + seconds * 1_000
  for (;;) {
    const obstacles = listObstacles(await inspect())
    if (obstacles.length === 0) return
    if (performance.now() >= deadlineMs) {
      throw new CommandError(
        `the cluster has not settled after ${seconds} s: ${obstacles.join('; ')}`,
      )
    }
    await setTimeout(pollMs)
  }
}

async function inspectRunningCluster(dataFolder: string): Promise<readonly DiscoveredNode[]> {
  const nodes = await inspectNodes(dataFolder)
  if (nodes.every(({ file }) => file === undefined)) {
    throw new CommandError(`no embedded node runs on the data folder ${dataFolder}`)
  }
  return Promise.all(nodes.map(probeStandalone))
}

/** The node inside a blog server has no peers, and sends no report even when it is up. */
async function probeStandalone(node: DiscoveredNode): Promise<DiscoveredNode> {
  const { file, state } = node
  if (state !== 'silent' || file === undefined || file.peers !== undefined) return node
  return (await isResponding(file)) ? { ...node, state: 'up' } : node
}

const formatState = (state: DiscoveredNode['state']): string =>
  state === 'silent' ? 'unresponsive' : state

/** Selects fields by name, because the node file also holds the secret of the control port. */
function describeNode({ name, state, file, report }: DiscoveredNode): object {
  const member = report?.members.find((each) => each.name === name)
  const connected = report?.members.filter((each) => each.isUp && each !== member)
  return {
    name,
    state: formatState(state),
    pid: file?.pid ?? null,
    pb: file ? `${file.pb.host}:${file.pb.port}` : null,
    http: file?.http ? `${file.http.host}:${file.http.port}` : null,
    membership: member?.status ?? null,
    partitions: member?.partitions ?? null,
    connectedNodes: connected?.map((each) => each.name) ?? null,
    partitionedFrom: report?.cut ?? null,
    lagMs: report?.lagMs ?? null,
    hints: report?.hints ?? null,
    transfers: report?.transfers ?? null,
  }
}

function listObstacles(nodes: readonly DiscoveredNode[]): readonly string[] {
  const members = nodes.flatMap(({ report }) => report?.members ?? []).map(({ name }) => name)
  return nodes.flatMap(({ name, state, report }) => {
    const hasLeft = state === 'down' && !members.includes(name)
    const obstacle = state === 'up' ? report && findObstacle(report) : `is ${formatState(state)}`
    return obstacle === undefined || hasLeft ? [] : [`${shortName(name)} ${obstacle}`]
  })
}

function findObstacle({
  members,
  isReady,
  hints,
  transfers,
  active,
}: NodeReport): string | undefined {
  const unreachable = members.filter(({ isUp }) => !isUp).map(({ name }) => shortName(name))
  if (unreachable.length > 0) return `cannot reach ${unreachable.join(', ')}`
  const changing = members.find(({ status }) => status !== 'valid')
  if (changing !== undefined) return `sees ${shortName(changing.name)} as ${changing.status}`
  if (!isReady) return 'is waiting for the ring to converge'
  return hints + transfers + active.length > 0 ? 'has not finished handoff' : undefined
}
