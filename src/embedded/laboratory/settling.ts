/** Whether the nodes of a data folder have settled: `riak status --json` and `riak heal --wait`. */

import { setTimeout } from 'node:timers/promises'
import { CommandError } from '../../common/terminal/command-error.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'
import type { DiscoveredNode, NodeState } from '../commands/node-report.ts'
import { describeCluster } from './cluster-status.ts'
import { inspectRunningNodes, isResponding } from './status.ts'

const pollMs = 200

/** @throws CommandError (1) if no node runs. */
export async function showNodesAsJson(dataFolder: string, terminal: Terminal): Promise<void> {
  const nodes = await inspectRunningCluster(dataFolder)
  terminal.print(JSON.stringify(describeCluster(nodes), null, 2))
}

/**
 * Waits until all members are connected and handoff has finished.
 * @throws CommandError (1) after the timeout.
 */
export function waitUntilSettled(dataFolder: string, seconds: number): Promise<void> {
  return pollUntilSettled(() => inspectRunningCluster(dataFolder), seconds)
}

export async function pollUntilSettled(
  inspect: () => Promise<readonly NodeState[]>,
  seconds: number,
): Promise<void> {
  const deadlineMs = performance.now() + seconds * 1_000
  for (;;) {
    const obstacles = describeCluster(await inspect()).waitingFor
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
  const nodes = await inspectRunningNodes(dataFolder)
  return Promise.all(nodes.map(probeStandalone))
}

/** The node inside a blog server has no peers, and sends no report even when it is up. */
async function probeStandalone(node: DiscoveredNode): Promise<DiscoveredNode> {
  const { file, state } = node
  if (state !== 'silent' || file === undefined || file.peers !== undefined) return node
  return (await isResponding(file)) ? { ...node, state: 'up' } : node
}
