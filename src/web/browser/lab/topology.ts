/** Derives the sides of a network partition, failover and pending handoff from the nodes' reports. */

import type { LabNode, LabReplica, LabView } from '../../../common/cluster/lab-api.ts'
import { shortName } from './api.ts'

export const isUp = ({ state }: LabNode): boolean => state === 'up'

/** A node that is down or has restarted reports no partition, but its peers still do. */
export const isLinkBroken = (a: LabNode, b: LabNode): boolean =>
  a.cut.includes(b.name) || b.cut.includes(a.name)

/** A request and its response need both directions of a link. */
export const canCommunicate = (a: LabNode, b: LabNode): boolean =>
  !isLinkBroken(a, b) && !a.blocked.includes(b.name) && !b.blocked.includes(a.name)

export const listFaults = (nodes: readonly LabNode[]): readonly string[] =>
  nodes.flatMap(({ name, faults }) => faults.map((fault) => `${shortName(name)} ${fault}`))

export const describeNodeState = ({ state }: LabNode): string =>
  state === 'silent' ? 'not responding' : state

function sortByDistance(nodes: readonly LabNode[], from: LabNode): readonly LabNode[] {
  const distance = (node: LabNode) => Math.abs(nodes.indexOf(node) - nodes.indexOf(from))
  return [...nodes].sort((a, b) => distance(a) - distance(b))
}

/** Groups the nodes so that no side contains a broken link. A node that fits several sides joins its nearest neighbour. */
export function findSides(nodes: readonly LabNode[]): readonly (readonly LabNode[])[] {
  const sides = new Map<LabNode, LabNode[]>()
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

export const formatSides = (nodes: readonly LabNode[]): string =>
  findSides(nodes)
    .map((side) => side.map(({ name }) => shortName(name)).join(', '))
    .join(' | ')

/** @returns the preferred node if it is up, or else the nearest one on its side that is. */
export function chooseNode(nodes: readonly LabNode[], preferred: string): string | undefined {
  const node = nodes.find(({ name }) => name === preferred)
  const side = node && findSides(nodes).find((members) => members.includes(node))
  return side && sortByDistance(side, node).find(isUp)?.name
}

/** @returns an empty string while the preferred node is up. */
export function describeFailover(nodes: readonly LabNode[], preferred: string): string {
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
export function canHandOff({ nodes, owners }: LabView, replica: LabReplica): boolean {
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
export function subtractFallbacks(one: LabView, other: LabView): readonly LabReplica[] {
  return one.replicas.filter(
    ({ node, partition, isPrimary }) =>
      !isPrimary &&
      !other.replicas.some((each) => each.node === node && each.partition === partition),
  )
}

/** A handoff is often faster than a poll. It shows in the fallback, which deletes its replica afterwards. */
export function findHandoffs(before: LabView, after: LabView): readonly Handoff[] {
  return subtractFallbacks(before, after)
    .filter((replica) => canHandOff(after, replica))
    .map(({ node, partition }) => ({ partition, from: node, to: after.owners[partition] ?? '' }))
}
