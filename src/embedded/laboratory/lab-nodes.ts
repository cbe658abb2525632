/** Node control for the Lab page. Queries use the control ports, and nodes are stopped with signals. */

import { createHash } from 'node:crypto'
import { OperationError } from '../../kernel/errors.ts'
import { CommandError } from '../../terminal/command-error.ts'
import type { NodeCommandContext } from '../commands/host.ts'
import { shortName } from '../commands/node-file.ts'
import {
  fetchNodeReplicas,
  type NodeReplica,
  type NodeReport,
  type DiscoveredNode,
} from '../commands/node-report.ts'
import type { LabNode, LabNodes, LabReplica, LabTexts, LabOperation, LabView } from './lab-app.ts'
import { inspectNodes } from './status.ts'
import {
  healNodes,
  killNode,
  partitionNodes,
  pauseNode,
  resumeNode,
  startNode,
  wipeNode,
} from './operations.ts'

/** Siblings stay visible for this long and are then merged, as a blog server would do. */
const siblingsShownMs = 5_000

export function createLabNodes(
  lab: Omit<NodeCommandContext, 'terminal'>,
  texts: LabTexts,
): LabNodes {
  const { environment, machine } = lab
  let siblingsSinceMs: number | undefined
  let isMerging = false
  const mergeLater = (view: LabView): void => {
    const isHealthy = view.nodes.every(({ state, cut }) => state === 'up' && cut.length === 0)
    const isSettled = view.replicas.every(({ siblings }) => siblings === 1)
    const nowMs = machine.clock.monotonicMs()
    siblingsSinceMs = isHealthy && !isSettled ? (siblingsSinceMs ?? nowMs) : undefined
    const [node] = view.nodes
    if (siblingsSinceMs === undefined || node === undefined || isMerging) return
    if (nowMs - siblingsSinceMs < siblingsShownMs) return
    isMerging = true
    void texts
      .merge(node.name)
      // The page's polling triggers a retry.
      .catch(() => undefined)
      .then(() => {
        isMerging = false
        siblingsSinceMs = undefined
      })
  }
  return {
    inspect: async () => {
      const nodes = await inspectNodes(environment.dataFolder)
      const view = buildView(nodes, await fetchReplicas(environment.dataFolder, nodes, texts.at))
      mergeLater(view)
      return view
    },
    act: async (operation, nodes) => {
      if (operation !== 'cut' && operation !== 'heal') for (const name of nodes) texts.forget(name)
      return runOperation(lab, operation, nodes)
    },
  }
}

/** @returns a status message. */
async function runOperation(
  lab: Omit<NodeCommandContext, 'terminal'>,
  operation: LabOperation,
  nodes: readonly string[],
): Promise<string> {
  const messages: string[] = []
  const record = (text: string): void => {
    messages.push(text)
  }
  const terminal = { print: record, printStderr: record, prompt: record, isInteractive: false }
  const context = { ...lab, terminal }
  try {
    if (operation === 'heal') await healNodes(context)
    else if (operation === 'cut') await partitionNodes(context, nodes.join(','), undefined)
    else {
      const [name = ''] = nodes
      const operations = {
        kill: killNode,
        start: startNode,
        pause: pauseNode,
        resume: resumeNode,
        wipe: wipeNode,
      }
      await operations[operation](context, name)
    }
  } catch (error) {
    if (!(error instanceof CommandError) && !(error instanceof OperationError)) throw error
    record(error.message)
  }
  return messages.join('; ')
}

/** Omits nodes that have left the cluster but still have data on disk. */
function buildView(nodes: readonly DiscoveredNode[], replicas: readonly LabReplica[]): LabView {
  const reports = nodes.flatMap(({ report }) => report ?? [])
  const members = new Set(reports.flatMap((report) => report.members.map(({ name }) => name)))
  return {
    nodes: nodes.filter(({ name }) => members.size === 0 || members.has(name)).map(toLabNode),
    owners: reports[0]?.owners ?? [],
    isReady: reports.every(({ isReady, transfers }) => isReady && transfers === 0),
    replicas,
  }
}

function toLabNode({ name, state, report }: DiscoveredNode): LabNode {
  return {
    name,
    state,
    cut: report?.cut ?? [],
    hints: report?.hints ?? 0,
    handoffs: report?.active ?? [],
  }
}

async function fetchReplicas(
  dataFolder: string,
  nodes: readonly DiscoveredNode[],
  { type, bucket, key }: LabTexts['at'],
): Promise<readonly LabReplica[]> {
  const hashes = new Map(
    nodes.map(({ name }) => [createHash('sha1').update(name).digest('hex').slice(0, 8), name]),
  )
  const found = await Promise.all(
    nodes.map(async ({ name, report }) => {
      if (report === undefined) return []
      const replicas = await fetchNodeReplicas(dataFolder, name, type, bucket, key)
      return replicas.map((replica) => toLabReplica(name, report, replica, hashes))
    }),
  )
  return found.flat().toSorted((a, b) => a.partition - b.partition)
}

function toLabReplica(
  node: string,
  report: NodeReport,
  replica: NodeReplica,
  hashes: ReadonlyMap<string, string>,
): LabReplica {
  const clock: Record<string, number> = {}
  for (const [actor, counter] of replica.clock) {
    const actorNode = shortName(hashes.get(actor.slice(0, 8)) ?? 'another')
    clock[actorNode] = (clock[actorNode] ?? 0) + counter
  }
  const { partition, values } = replica
  const isPrimary = report.owners[partition] === node
  return { node, partition, isPrimary, clock, siblings: values.length }
}
