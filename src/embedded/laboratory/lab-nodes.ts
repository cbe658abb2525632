/** Node control for the Lab page. Queries use the control ports, and nodes are stopped with signals. */

import { createHash } from 'node:crypto'
import { OperationError } from '../../common/errors.ts'
import type { LabNode, LabOperation, LabReplica, LabView } from '../../common/cluster/lab-api.ts'
import { limits } from '../../common/limits.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import type { NodeCommandContext } from '../commands/host.ts'
import { shortName } from '../commands/node-file.ts'
import {
  fetchNodeReplicas,
  type NodeReplica,
  type DiscoveredNode,
} from '../commands/node-report.ts'
import { selectsWrite } from '../node/injected-faults.ts'
import type { LabNodes, LabTexts } from './lab-app.ts'
import { describeFaults } from './fault-table.ts'
import { classifyUnresponsive, inspectNodes } from './status.ts'
import { applyLabFault } from './operations.ts'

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
    const isConnected = view.nodes.every(({ cut, blocked }) => cut.length + blocked.length === 0)
    const isSettled = view.replicas.every(({ siblings }) => siblings === 1)
    const nowMs = machine.clock.monotonicMs()
    siblingsSinceMs = isConnected && !isSettled ? (siblingsSinceMs ?? nowMs) : undefined
    // Without a response, the merge would be retried, and each retry would add a sibling.
    const node = view.nodes.find(({ state, dropsResponses }) => state === 'up' && !dropsResponses)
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
      const discovered = await inspectNodes(environment.dataFolder, limits.labReportMsMax)
      const nodes = await Promise.all(
        discovered.map((node) => withReplicas(environment.dataFolder, node, texts.at)),
      )
      const view = buildView(nodes, texts)
      mergeLater(view)
      return view
    },
    act: async (operation, nodes) => {
      if (operation !== 'cut' && operation !== 'heal') for (const name of nodes) texts.forget(name)
      return runOperation(lab, operation, nodes)
    },
  }
}

async function runOperation(
  lab: Omit<NodeCommandContext, 'terminal'>,
  operation: LabOperation,
  nodes: readonly string[],
): ReturnType<LabNodes['act']> {
  const messages: string[] = []
  const record = (text: string): void => {
    messages.push(text)
  }
  const terminal = { print: record, printStderr: record, prompt: record, isInteractive: false }
  const context = { ...lab, terminal }
  try {
    if (operation === 'cut') await applyLabFault(context, 'partition', [nodes.join(',')])
    else await applyLabFault(context, operation, nodes)
  } catch (error) {
    if (!(error instanceof CommandError) && !(error instanceof OperationError)) throw error
    return { said: [...messages, error.message].join('; '), hasFailed: true }
  }
  return { said: messages.join('; ') }
}

/** Omits nodes that have left the cluster but still have data on disk. */
function buildView(nodes: readonly InspectedNode[], texts: LabTexts): LabView {
  const reports = nodes.flatMap(({ report }) => report ?? [])
  const members = new Set(reports.flatMap((report) => report.members.map(({ name }) => name)))
  return {
    nodes: nodes
      .filter(({ name }) => members.size === 0 || members.has(name))
      .map((node) => toLabNode(node, texts.at)),
    owners: reports[0]?.owners ?? [],
    isReady: reports.every(({ isReady, transfers }) => isReady && transfers === 0),
    replicas: listReplicas(nodes, texts),
  }
}

function toLabNode({ name, state, report }: DiscoveredNode, at: LabTexts['at']): LabNode {
  const rule = report?.dropping
  return {
    name,
    state,
    cut: report?.cut ?? [],
    blocked: report?.blocked ?? [],
    faults: report === undefined ? [] : describeFaults(report).map(({ text }) => text),
    dropsResponses: rule !== undefined && selectsWrite(rule, at),
    hints: report?.hints ?? 0,
    handoffs: report?.active ?? [],
  }
}

interface InspectedNode extends DiscoveredNode {
  readonly replicas: readonly NodeReplica[]
}

/** A node that stops after its report must not appear to be up and empty. */
async function withReplicas(
  dataFolder: string,
  node: DiscoveredNode,
  { type, bucket, key }: LabTexts['at'],
): Promise<InspectedNode> {
  const { name, file, report } = node
  if (file === undefined || report === undefined) return { ...node, replicas: [] }
  const replicas = await fetchNodeReplicas(
    dataFolder,
    name,
    [type, bucket, key],
    limits.labReportMsMax,
  )
  if (replicas !== undefined) return { ...node, replicas }
  return { ...node, state: await classifyUnresponsive(file), replicas: [] }
}

function listReplicas(nodes: readonly InspectedNode[], texts: LabTexts): readonly LabReplica[] {
  const hashes = new Map(
    nodes.map(({ name }) => [createHash('sha1').update(name).digest('hex').slice(0, 8), name]),
  )
  return nodes
    .flatMap(({ name, report, replicas }) =>
      replicas.map((replica) => ({
        ...replica,
        node: name,
        isPrimary: report?.owners[replica.partition] === name,
      })),
    )
    .toSorted((a, b) => a.partition - b.partition)
    .map((replica, _index, all) => ({
      ...replica,
      clock: sumClockByNode(replica, hashes),
      state: classifyReplica(replica, all),
      siblings: replica.values.length,
      values: replica.values.map((value) =>
        value === null ? [] : texts.decode(Buffer.from(value, 'base64')),
      ),
    }))
}

function descends(replica: NodeReplica, other: NodeReplica): boolean {
  const counters = new Map(replica.clock)
  return other.clock.every(([actor, counter]) => (counters.get(actor) ?? 0) >= counter)
}

function classifyReplica(replica: NodeReplica, all: readonly NodeReplica[]): LabReplica['state'] {
  const unseen = all.filter((other) => !descends(replica, other))
  if (unseen.length === 0) return 'current'
  return unseen.every((other) => descends(other, replica)) ? 'stale' : 'diverged'
}

function sumClockByNode(
  replica: NodeReplica,
  hashes: ReadonlyMap<string, string>,
): LabReplica['clock'] {
  const clock: Record<string, number> = {}
  for (const [actor, counter] of replica.clock) {
    const actorNode = shortName(hashes.get(actor.slice(0, 8)) ?? 'another')
    clock[actorNode] = (clock[actorNode] ?? 0) + counter
  }
  return Object.fromEntries(Object.entries(clock).sort(([a], [b]) => a.localeCompare(b)))
}
