/** Derives the sides of a network partition, failover and pending handoff from the nodes' reports. */

import { shortName, type ClusterNode, type ClusterState, type Replica } from './api.ts'

export const isUp = ({ state }: ClusterNode): boolean => state === 'up'

/** A node that is down or has restarted reports no partition, but its peers still do. */
export const isLinkBroken = (a: ClusterNode, b: ClusterNode): boolean =>
  a.cut.includes(b.name) || b.cut.includes(a.name)

/** A request and its response need both directions of a link. */
export const canCommunicate = (a: ClusterNode, b: ClusterNode): boolean =>
  !isLinkBroken(a, b) && !a.blocked.includes(b.name) && !b.blocked.includes(a.name)

export const listFaults = (nodes: readonly ClusterNode[]): readonly string[] =>
  nodes.flatMap(({ name, faults }) => faults.map((fault) => `${shortName(name)} ${fault}`))

export const describeNodeState = ({ state }: ClusterNode): string =>
  state === 'silent' ? 'not responding' : state

function sortByDistance(nodes: readonly ClusterNode[], from: ClusterNode): readonly ClusterNode[] {
  const distance = (node: ClusterNode) => Math.abs(nodes.indexOf(node) - nodes.indexOf(from))
  return [...nodes].sort((a, b) => distance(a) - distance(b))
}

/** Groups the nodes so that no side contains a broken link. A node that fits several sides joins its nearest neighbour. */
export function findSides(nodes: readonly ClusterNode[]): readonly (readonly ClusterNode[])[] {
  const sides = new Map<ClusterNode, ClusterNode[]>()
  for (const node of [...nodes].sort((a, b) => b.cut.length - a.cut.length)) {
    const side =
      sortByDistance(nodes, node)
        .map((other) => sides.get(other))
        .find((members) => members?.every((other) => !isLinkBroken(node, other))) ?? []
    side.push(node)
    sides.set(node, side)
  }
  return [...new Set(nodes.map((node) => sides.get(node)))].map((side) =>
    nodes.filter((node) => sides.get(node) === side),
  )
}

export const formatSides = (nodes: readonly ClusterNode[]): string =>
  findSides(nodes)
    .map((side) => side.map(({ name }) => shortName(name)).join(', '))
    .join(' | ')

/** @returns the preferred node if it is up, or else the nearest one on its side that is. */
export function chooseNode(nodes: readonly ClusterNode[], preferred: string): string | undefined {
  const node = nodes.find(({ name }) => name === preferred)
  const side = node && findSides(nodes).find((members) => members.includes(node))
  return side && sortByDistance(side, node).find(isUp)?.name
}

/** @returns an empty string while the preferred node is up. */
export function describeFailover(nodes: readonly ClusterNode[], preferred: string): string {
  const node = nodes.find(({ name }) => name === preferred)
  if (node === undefined || isUp(node)) return ''
  const chosen = chooseNode(nodes, preferred)
  const result =
    chosen === undefined
      ? 'No other node on this side is up'
      : `Failed over to ${shortName(chosen)}`
  return `${shortName(preferred)} is ${describeNodeState(node)}. ${result}.`
}

/** Whether a replica is on a fallback that can reach the partition's owner. */
export function canHandOff({ nodes, owners }: ClusterState, replica: Replica): boolean {
  const from = nodes.find(({ name }) => name === replica.node)
  const to = nodes.find(({ name }) => name === owners[replica.partition])
  if (replica.isPrimary || !from || !to) return false
  return isUp(from) && isUp(to) && canCommunicate(from, to)
}

export interface Handoff {
  readonly partition: number
  readonly from: string
  readonly to: string
}

/** The fallback replicas that only the first state has. */
export function subtractFallbacks(one: ClusterState, other: ClusterState): readonly Replica[] {
  return one.replicas.filter(
    ({ node, partition, isPrimary }) =>
      !isPrimary &&
      !other.replicas.some((each) => each.node === node && each.partition === partition),
  )
}

/** A handoff is often faster than a poll. It shows in the fallback, which deletes its replica afterwards. */
export function findHandoffs(before: ClusterState, after: ClusterState): readonly Handoff[] {
  return subtractFallbacks(before, after)
    .filter((replica) => canHandOff(after, replica))
    .map(({ node, partition }) => ({ partition, from: node, to: after.owners[partition] ?? '' }))
}
