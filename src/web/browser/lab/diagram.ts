/** Draws the ring as each side of a partition sees it, with the nodes, their links and the authors' connections. */

import type { LabNode, LabView } from '../../../common/cluster/lab-api.ts'
import { requireElement } from '../shared/dom.ts'
import { shortName } from './api.ts'
import type { Snapshot } from './snapshot.ts'
import { canCommunicate, findSides, formatSides, isLinkBroken, isUp } from './topology.ts'

type Point = readonly [x: number, y: number]

const ringRadius = 98
const sideWidth = 250
const authorMargin = 42
const height = 256
const hostRadius = 21
const hues = [190, 320, 130, 280, 85, 355, 230, 160]

export function setNodeColour(
  element: ElementCSSInlineStyle,
  { nodes }: LabView,
  name: string,
): void {
  const hue = hues[nodes.findIndex((node) => node.name === name) % hues.length] ?? 0
  element.style.setProperty('--node', `light-dark(oklch(0.5 0.1 ${hue}), oklch(0.77 0.1 ${hue}))`)
}

function createShape(
  tag: string,
  attributes: Readonly<Record<string, string | number>>,
  ...children: (Node | string)[]
): SVGElement {
  const shape = document.createElementNS('http://www.w3.org/2000/svg', tag)
  for (const [name, value] of Object.entries(attributes)) shape.setAttribute(name, String(value))
  shape.append(...children)
  return shape
}

/** @param turns - clockwise from the top. */
function toPoint(centreX: number, turns: number, radius: number): Point {
  return [centreX + radius * Math.sin(2 * Math.PI * turns), -radius * Math.cos(2 * Math.PI * turns)]
}

function drawRing(state: LabView, side: readonly LabNode[], x: number): SVGElement {
  const { owners, replicas, nodes } = state
  const partitions = [...new Set(replicas.map(({ partition }) => partition))]
  const reachable = nodes
    .filter(
      (node) => isUp(node) && side.some((member) => isUp(member) && canCommunicate(node, member)),
    )
    .map(({ name }) => name)
  const segments = owners.map((owner, partition) => {
    const hasPost = partitions.includes(partition)
    const inner = ringRadius - 11
    const outer = ringRadius + (hasPost ? 10 : 0)
    const corner = (offset: number, radius: number) =>
      toPoint(x, (partition + offset) / owners.length, radius)
    const points = [corner(0, inner), corner(0, outer), corner(1, outer), corner(1, inner)].join(
      ' ',
    )
    const segment = createShape('polygon', { class: 'segment', points })
    segment.classList.toggle('post', hasPost)
    segment.classList.toggle('unreachable', !reachable.includes(owner))
    setNodeColour(segment, state, owner)
    return segment
  })
  const count = owners.filter((owner) => reachable.includes(owner)).length
  const caption =
    count === owners.length
      ? `Ring of ${count} vnodes`
      : `Reaches ${count} of ${owners.length} vnodes`
  return createShape(
    'g',
    { class: 'ring' },
    ...segments,
    createShape('text', { x, y: -ringRadius - 15 }, owners.length > 0 ? caption : ''),
    createShape(
      'text',
      { x, y: ringRadius + 19 },
      partitions.length > 0 ? `The post's vnodes: ${partitions.join(', ')}` : '',
    ),
  )
}

function drawHost(label: string, at: Point, scale = 1): SVGElement {
  return createShape(
    'g',
    { class: 'host', transform: `translate(${at.join()}) scale(${scale})` },
    createShape('circle', { r: hostRadius }),
    createShape('text', {}, label),
  )
}

const drawLink = (from: Point, to: Point, kind: string): SVGElement =>
  createShape('path', { class: `link ${kind}`, d: `M${from.join()}L${to.join()}` })

function classifyLink(a: LabNode, b: LabNode): string {
  if (!canCommunicate(a, b)) return 'broken'
  return isUp(a) && isUp(b) ? '' : 'offline'
}

/** The cross is in the gap to the right of the first ring. */
function drawBrokenLink(from: Point, to: Point): SVGElement {
  const x = Math.ceil(Math.min(from[0], to[0]) / sideWidth) * sideWidth
  const y = from[1] + ((to[1] - from[1]) * (x - from[0])) / (to[0] - from[0])
  return createShape(
    'g',
    {},
    drawLink(from, to, 'broken'),
    createShape('text', { class: 'cross', x, y }, '×'),
  )
}

/** An arrow that ends at a bar in front of the receiver. */
function drawBlockedDirection(from: Point, to: Point): SVGElement {
  return createShape('path', {
    class: 'blocked',
    d: `M${hostRadius + 6} -9v18m12 -15l-8 6l8 6`,
    transform: alignWithLink(from, to),
  })
}

/** A transform that puts the origin at `to`, with the x axis pointing at `from`. */
function alignWithLink(from: Point, to: Point): string {
  const degrees = (Math.atan2(from[1] - to[1], from[0] - to[0]) * 180) / Math.PI
  return `translate(${to.join()}) rotate(${degrees})`
}

function drawHandoff(from: Point, to: Point): SVGElement {
  const tail = Math.hypot(from[0] - to[0], from[1] - to[1])
  return createShape('path', {
    class: 'handoff',
    d: `M${hostRadius} 0l13 -8v6H${tail}v4H${hostRadius + 13}v6z`,
    transform: alignWithLink(from, to),
  })
}

/** The connection curves, so that it does not pass behind another node. */
function drawAuthor(name: string, at: Point, node: Point | undefined): SVGElement {
  const group = createShape('g', { 'data-by': name }, drawHost(name, at))
  if (node)
    group.prepend(
      createShape('path', {
        class: 'link',
        d: `M${at.join()}Q${(at[0] + node[0]) / 2},${node[1]} ${node.join()}`,
      }),
    )
  return group
}

export function renderDiagram({ cluster: state, authors, handoffs }: Snapshot): void {
  const { nodes } = state
  const sides = findSides(nodes)
  const width = sides.length * sideWidth
  const centre = (index: number) => (index + 0.5) * sideWidth
  // Clockwise from the lower left, so that the first and last nodes are nearest to their authors.
  const points = new Map(
    sides.flatMap((side, index) =>
      side.map(({ name }, position) => {
        const turns = side.length === 2 ? position / 2 : 0.5 + (position + 0.5) / side.length
        return [name, toPoint(centre(index), turns, side.length === 1 ? 0 : 56)] as const
      }),
    ),
  )
  const locate = (name = ''): Point => points.get(name) ?? [0, 0]
  const links = nodes.flatMap((a, index) =>
    nodes
      .slice(index + 1)
      .map((b) =>
        isLinkBroken(a, b)
          ? drawBrokenLink(locate(a.name), locate(b.name))
          : drawLink(locate(a.name), locate(b.name), classifyLink(a, b)),
      ),
  )
  const hosts = sides.flatMap((side) =>
    side.map((node) => {
      const host = drawHost(shortName(node.name), locate(node.name), Math.min(1, 7 / side.length))
      host.classList.toggle('offline', !isUp(node))
      setNodeColour(host, state, node.name)
      return host
    }),
  )
  const diagram = requireElement('#diagram', SVGElement)
  const margin = authorMargin * (sides.length === 1 ? 2 : 1)
  const authorOffset = margin - hostRadius - 4
  diagram.setAttribute('viewBox', `${-margin} ${-height / 2} ${width + 2 * margin} ${height}`)
  diagram.setAttribute('aria-label', `The ring and its connected nodes: ${formatSides(nodes)}`)
  diagram.replaceChildren(
    ...sides.map((side, index) => drawRing(state, side, centre(index))),
    ...links,
    ...nodes.flatMap(({ name, blocked }) =>
      blocked.map((to) => drawBlockedDirection(locate(name), locate(to))),
    ),
    ...handoffs.map(({ from, to }) => drawHandoff(locate(from), locate(to))),
    ...authors.map(({ name, node = '' }, index) =>
      drawAuthor(name, [index === 0 ? -authorOffset : width + authorOffset, 0], points.get(node)),
    ),
    ...hosts,
  )
}
