/** The machine-readable status of a cluster: `riak status --json`, and `status()` of `startRiak`. */

import { shortName } from '../commands/node-file.ts'
import type { NodeReport, NodeState } from '../commands/node-report.ts'
import type { DropOptions } from '../node/drop-options.ts'

export interface ClusterStatus {
  /** Whether all members are connected, agree on the ring and have finished handoff. */
  readonly settled: boolean
  readonly waitingFor: readonly string[]
  readonly nodes: readonly NodeStatus[]
}

/** Values that a node does not report are null. */
interface NodeStatus {
  readonly name: string
  readonly state: 'up' | 'paused' | 'unresponsive' | 'down'
  readonly pid: number | null
  readonly pb: string | null
  readonly http: string | null
  readonly membership: string | null
  readonly partitions: number | null
  readonly connectedNodes: readonly string[] | null
  readonly partitionedFrom: readonly string[] | null
  /** The nodes to which a one-way partition blocks its messages. */
  readonly blockedTo: readonly string[] | null
  readonly lagMs: number | null
  readonly responseDelayMs: number | null
  /** The writes whose responses it drops, with the remaining `count`. */
  readonly dropping: DropOptions | null
  /** Since the node started. */
  readonly droppedResponses: number | null
  readonly hints: number | null
  readonly transfers: number | null
}

export function describeCluster(nodes: readonly NodeState[]): ClusterStatus {
  const waitingFor = listObstacles(nodes)
  return { settled: waitingFor.length === 0, waitingFor, nodes: nodes.map(describeNode) }
}

const formatState = (state: NodeState['state']): NodeStatus['state'] =>
  state === 'silent' ? 'unresponsive' : state

/** Selects fields by name, because the node file also holds the secret of the control port. */
function describeNode({ name, state, file, report }: NodeState): NodeStatus {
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
    blockedTo: report?.blocked ?? null,
    lagMs: report?.lagMs ?? null,
    responseDelayMs: report?.responseDelayMs ?? null,
    dropping: report?.dropping ?? null,
    droppedResponses: report?.droppedResponses ?? null,
    hints: report?.hints ?? null,
    transfers: report?.transfers ?? null,
  }
}

function listObstacles(nodes: readonly NodeState[]): readonly string[] {
  const members = nodes.flatMap(({ report }) => report?.members ?? []).map(({ name }) => name)
  const isAnyUp = nodes.some(({ state }) => state === 'up')
  return nodes.flatMap(({ name, state, report }) => {
    const hasLeft = isAnyUp && state === 'down' && !members.includes(name)
    const obstacle = state === 'up' ? report && findObstacle(report) : `is ${formatState(state)}`
    return obstacle === undefined || hasLeft ? [] : [`${shortName(name)} ${obstacle}`]
  })
}

function findObstacle({
  members,
  blocked,
  isReady,
  hints,
  transfers,
  active,
}: NodeReport): string | undefined {
  const unreachable = members
    .filter(({ name, isUp }) => !isUp || blocked.includes(name))
    .map(({ name }) => shortName(name))
  if (unreachable.length > 0) return `cannot reach ${unreachable.join(', ')}`
  const changing = members.find(({ status }) => status !== 'valid')
  if (changing !== undefined) return `sees ${shortName(changing.name)} as ${changing.status}`
  if (!isReady) return 'is waiting for the ring to converge'
  return hints + transfers + active.length > 0 ? 'has not finished handoff' : undefined
}
