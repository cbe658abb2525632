/** Renders the ring, the node list and the replica table. */

import { createElement, requireElement } from '../shared/dom.ts'
import { shortName, type Action, type ClusterNode, type ClusterState } from './api.ts'

const colours = [
  '#c2552d',
  '#2f7f86',
  '#8a6bb8',
  '#b98a1f',
  '#4d8a4a',
  '#b04a75',
  '#5673b8',
  '#7d7468',
]
const nodeColour = (index: number) => colours[index % colours.length] ?? ''

const actionsByState: Record<ClusterNode['state'], readonly Action[]> = {
  up: ['kill', 'pause', 'wipe'],
  paused: ['resume', 'kill'],
  silent: ['kill'],
  down: ['start'],
}

/** The SVG path of a ring segment between two angles. */
function segmentPath(from: number, to: number, innerRadius: number): string {
  const point = (angle: number, radius: number) =>
    `${radius * Math.sin(angle)} ${-radius * Math.cos(angle)}`
  const outerArc = `M${point(from, 100)}A100 100 0 0 1 ${point(to, 100)}`
  const innerArc = `A${innerRadius} ${innerRadius} 0 0 0 ${point(from, innerRadius)}`
  return `${outerArc}L${point(to, innerRadius)}${innerArc}Z`
}

export function setRingCaption(caption: string): void {
  requireElement('#middle', Element).textContent = caption
}

export function renderRing({ owners, nodes, replicas, isReady }: ClusterState): void {
  const ring = requireElement('#ring', Element)
  const angle = (2 * Math.PI) / owners.length
  if (ring.children.length !== owners.length) ring.replaceChildren()
  owners.forEach((owner, partition) => {
    const path =
      ring.children[partition] ??
      ring.appendChild(document.createElementNS('http://www.w3.org/2000/svg', 'path'))
    const ownerIndex = nodes.findIndex(({ name }) => name === owner)
    const hasReplica = replicas.some((replica) => replica.partition === partition)
    path.setAttribute(
      'd',
      segmentPath(partition * angle, (partition + 1) * angle, hasReplica ? 62 : 72),
    )
    path.setAttribute('fill', nodeColour(ownerIndex))
    path.classList.toggle('away', nodes[ownerIndex]?.state !== 'up')
    path.classList.toggle('copy', hasReplica)
  })
  setRingCaption(isReady ? `${owners.length} partitions` : 'Ring is changing')
}

export function describeNode({ state, cut, hints, handoffs }: ClusterNode): string {
  const parts = new Set<string>([state === 'silent' ? 'not responding' : state])
  if (cut.length > 0) parts.add(`partitioned from ${cut.map(shortName).join(', ')}`)
  if (hints > 0) parts.add(`${hints} fallback ${hints === 1 ? 'vnode' : 'vnodes'}`)
  for (const { kind, to } of handoffs) parts.add(`${kind} handoff to ${shortName(to)}`)
  return [...parts].join(', ')
}

function createNodeItem(): HTMLElement {
  const item = createElement('li')
  item.append(...['i', 'strong', 'span', 'div'].map((tag) => document.createElement(tag)))
  return item
}

export function renderNodes(
  { nodes }: ClusterState,
  onAction: (action: Action, nodes: readonly string[]) => void,
): void {
  const list = requireElement('#nodes', HTMLElement)
  if (list.children.length !== nodes.length) list.replaceChildren()
  nodes.forEach((node, index) => {
    const item = list.children[index] ?? list.appendChild(createNodeItem())
    const child = (tag: string) => requireElement(tag, HTMLElement, item)
    child('i').style.background = nodeColour(index)
    child('strong').textContent = shortName(node.name)
    child('span').textContent = describeNode(node)
    // Replacing the buttons loses the focus, so do it only when the state changes.
    if (item.className === node.state) return
    item.className = node.state
    const buttons = actionsByState[node.state].map((action) => {
      const button = createElement('button', { textContent: action })
      button.setAttribute('aria-label', `${action} ${shortName(node.name)}`)
      button.addEventListener('click', () => onAction(action, [node.name]))
      return button
    })
    child('div').replaceChildren(...buttons)
  })
}

export function renderReplicas({ replicas }: ClusterState): void {
  const rows = replicas.map(({ node, partition, isPrimary, clock, siblings }) => {
    const counters = Object.entries(clock).map(([actor, count]) => `${actor}: ${count}`)
    const cells = [
      `${shortName(node)}${isPrimary ? '' : ' (fallback)'}`,
      String(partition),
      counters.join(', '),
      siblings === 1 ? 'one' : `${siblings} siblings`,
    ]
    const row = createElement('tr')
    row.append(...cells.map((textContent) => createElement('td', { textContent })))
    return row
  })
  requireElement('#replicas', HTMLElement).replaceChildren(...rows)
}
