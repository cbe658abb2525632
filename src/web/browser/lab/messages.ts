/** Describes the cluster's state, and what changed between two states. */

import type { LabView } from '../../../common/cluster/lab-api.ts'
import { shortName } from './api.ts'
import {
  findHandoffs,
  subtractFallbacks,
  describeNodeState,
  findSides,
  formatSides,
  isUp,
  listFaults,
} from './topology.ts'

export type Tone = 'neutral' | 'good' | 'warning' | 'bad' | 'siblings'

export interface Message {
  readonly tone: Tone
  readonly text: string
}

export interface Summary extends Message {
  readonly detail: string
}

const countSiblings = ({ replicas }: LabView): number =>
  Math.max(0, ...replicas.map(({ values }) => values.length))

function suggestPartitionStep(
  { nodes, replicas }: LabView,
  authorNodes: readonly string[],
): string {
  if (replicas.some((replica) => replica.state === 'diverged'))
    return 'The replicas have diverged: each vector clock counts a write that the other lacks. Now heal the network.'
  const usedSides = findSides(nodes).filter((side) =>
    side.some(({ name }) => authorNodes.includes(name)),
  )
  return usedSides.length === 1
    ? 'Both authors are on the same side. Connect one of them to a node on the other side.'
    : 'Fallbacks replace unreachable primaries. Save an edit on each side, or set pw to 3 to see a strict write fail.'
}

function explainSiblings({ nodes, replicas }: LabView): string {
  const areIdentical = replicas.every(
    ({ values }) => new Set(values.map((value) => JSON.stringify(value))).size <= 1,
  )
  const cause = areIdentical
    ? 'They are identical: a write that is retried after a lost response is stored again.'
    : 'The writes were concurrent.'
  const canMerge = nodes.some((node) => isUp(node) && !node.dropsResponses)
  return `${cause} Reads already merge them, and the merge is stored ${canMerge ? 'in a few seconds' : 'after you heal the network'}.`
}

export function summarise(
  state: LabView,
  hasConflict: boolean,
  authorNodes: readonly string[],
): Summary {
  const summary = summariseReplication(state, hasConflict, authorNodes)
  const faults = listFaults(state.nodes)
  if (faults.length === 0) return summary
  const text = [summary.text, ...faults].join('; ')
  if (summary.tone !== 'good') return { ...summary, text }
  const effect = state.nodes.some(({ dropsResponses }) => dropsResponses)
    ? 'A save may be stored without being acknowledged. '
    : ''
  return { tone: 'warning', text, detail: `${effect}Heal the network to end the injected faults.` }
}

function summariseReplication(
  state: LabView,
  hasConflict: boolean,
  authorNodes: readonly string[],
): Summary {
  const { nodes, replicas } = state
  const summary = (tone: Tone, text: string, detail: string) => ({ tone, text, detail })
  const offline = nodes.filter((node) => !isUp(node))
  if (offline.length === nodes.length)
    return summary('bad', 'No node is up', 'Start or resume a node to read and save the post.')
  if (findSides(nodes).length > 1) {
    return summary(
      'bad',
      `The network is partitioned: ${formatSides(nodes)}`,
      suggestPartitionStep(state, authorNodes),
    )
  }
  if (nodes.some(({ blocked }) => blocked.length > 0))
    return summary(
      'bad',
      'The network has a one-way partition',
      'The other direction works until the heartbeat times out. Then fallbacks replace unreachable primaries until you heal the network.',
    )
  if (countSiblings(state) > 1)
    return summary(
      'siblings',
      `Riak keeps ${countSiblings(state)} siblings`,
      explainSiblings(state),
    )
  if (offline.length > 0)
    return summary(
      'warning',
      offline.map((node) => `${shortName(node.name)} is ${describeNodeState(node)}`).join(', '),
      'Save an edit. A fallback stores it for each missing primary, and hands it off when that node returns.',
    )
  if (replicas.length === 0)
    return summary('warning', 'No node has a replica', 'Save the post to store it.')
  if (hasConflict)
    return summary(
      'warning',
      'The edits overlap',
      'Both revisions stay in the post until you resolve the conflict.',
    )
  if (replicas.some((replica) => !replica.isPrimary || replica.state !== 'current'))
    return summary(
      'warning',
      'The replicas are catching up',
      'Fallbacks hand off to the primaries, and reads repair stale replicas.',
    )
  if (!state.isReady)
    return summary(
      'warning',
      'The ring is changing',
      'The nodes are agreeing on who owns each vnode.',
    )
  if (replicas[0]?.values[0]?.[0]?.by === 'merge')
    return summary(
      'good',
      'The edits are merged into one text',
      'Every replica has both edits. Step back through the history to see how.',
    )
  return summary(
    'good',
    'All replicas agree',
    'Partition the network, then change a different line in each editor and save. Or kill a node.',
  )
}

function listNodeChanges(before: LabView, after: LabView): readonly Message[] {
  const changes = after.nodes
    .filter(({ name, state }) => before.nodes.find((node) => node.name === name)?.state !== state)
    .map((node): Message => ({
      tone: isUp(node) ? 'good' : 'bad',
      text: `${shortName(node.name)} is ${describeNodeState(node)}`,
    }))
  const sides = formatSides(after.nodes)
  if (sides === formatSides(before.nodes)) return changes
  if (findSides(after.nodes).length > 1)
    changes.push({ tone: 'bad', text: `Partitioned: ${sides}` })
  else if (findSides(before.nodes).length > 1 && after.nodes.some(isUp))
    changes.push({ tone: 'good', text: 'Network healed' })
  return changes
}

function listFaultChanges(before: LabView, after: LabView): readonly Message[] {
  // A paused node keeps its faults, but cannot report them.
  return after.nodes.filter(isUp).flatMap((node): readonly Message[] => {
    const previous = listFaults(before.nodes.filter(({ name }) => name === node.name))
    const current = listFaults([node])
    const added = current.filter((fault) => !previous.includes(fault))
    // A fault whose delay or count has changed has not ended.
    if (added.length > 0) return added.map((text) => ({ tone: 'bad', text }))
    return previous
      .filter((fault) => !current.includes(fault))
      .map((fault) => ({ tone: 'good', text: `Fault ended: ${fault}` }))
  })
}

function listFallbackChanges(before: LabView, after: LabView): readonly Message[] {
  const created = new Set(
    subtractFallbacks(after, before)
      .map(({ node }) => shortName(node))
      .sort(),
  )
  const handoffs = new Set(
    findHandoffs(before, after)
      .map(({ to }) => shortName(to))
      .sort(),
  )
  const changes: Message[] = []
  if (created.size > 0)
    changes.push({ tone: 'warning', text: `Fallback on ${[...created].join(', ')}` })
  if (handoffs.size > 0)
    changes.push({ tone: 'warning', text: `Handoff to ${[...handoffs].join(', ')}` })
  return changes
}

export function listChanges(before: LabView, after: LabView): readonly Message[] {
  const changes = [...listNodeChanges(before, after), ...listFaultChanges(before, after)]
  const siblings = countSiblings(after)
  if (siblings > Math.max(1, countSiblings(before)))
    changes.push({ tone: 'siblings', text: `${siblings} siblings` })
  // Siblings also disappear from view when their node goes down.
  const hadSiblings = before.replicas.some(
    ({ node, values }) => values.length > 1 && after.replicas.some((each) => each.node === node),
  )
  if (hadSiblings && siblings === 1) changes.push({ tone: 'good', text: 'Siblings merged' })
  return [...changes, ...listFallbackChanges(before, after)]
}
