/** Renders a card for each node, with its controls and the replicas on its disk. */

import type {
  LabNode,
  LabOperation,
  LabReplica,
  LabSide,
  LabView,
} from '../../../common/cluster/lab-api.ts'
import { createButton, createElement, requireElement } from '../shared/dom.ts'
import { shortName } from './api.ts'
import { setNodeColour } from './diagram.ts'
import type { Snapshot } from './snapshot.ts'
import type { Tone } from './messages.ts'
import { canHandOff, describeNodeState, findSides, isUp } from './topology.ts'

type OnAction = (action: LabOperation, nodes: readonly string[]) => void

const actionsByState: Record<LabNode['state'], readonly LabOperation[]> = {
  up: ['kill', 'pause', 'wipe'],
  paused: ['resume', 'kill'],
  silent: ['kill'],
  down: ['start'],
}

const origins: ReadonlyMap<string, string> = new Map([
  ['merge', 'Merged revision'],
  ['lab', 'Saved by the Lab'],
  ['', 'Text unavailable'],
])

const createBox = (className: string, ...children: (Node | string)[]) =>
  createElement('div', { className }, ...children)

function createBadge(tone: Tone, text: string): HTMLElement {
  const badge = createElement('span', { className: 'badge' }, text)
  badge.dataset['tone'] = tone
  return badge
}

function createRoleBadge(state: LabView, replica: LabReplica): HTMLElement {
  const { partition, isPrimary } = replica
  if (isPrimary) return createBadge('neutral', `${partition}: primary`)
  const role = canHandOff(state, replica) ? 'handing off to' : 'fallback for'
  return createBadge('warning', `${partition}: ${role} ${shortName(state.owners[partition] ?? '')}`)
}

function createRevision({ by, text }: LabSide, { lineAuthors }: Snapshot): HTMLElement {
  const lines = text
    .trimEnd()
    .split('\n')
    .map((line) => {
      const paragraph = createElement('p', {}, line)
      const author = lineAuthors.get(line)
      if (author) paragraph.dataset['by'] = author
      return paragraph
    })
  return createElement(
    'figure',
    {},
    createElement('figcaption', {}, origins.get(by) ?? `Saved by ${by}`),
    ...lines,
  )
}

/** Identical replicas on one node share their text. */
function createReplicas(snapshot: Snapshot, node: string): readonly HTMLElement[] {
  const groups = new Map<string, [LabReplica, ...LabReplica[]]>()
  for (const replica of snapshot.cluster.replicas.filter((each) => each.node === node)) {
    const key = JSON.stringify([
      replica.clock,
      replica.values.map((value) => JSON.stringify(value)).sort(),
    ])
    groups.set(key, [...(groups.get(key) ?? []), replica])
  }
  return [...groups.values()].map((group) => {
    const [{ clock, state, values }] = group
    const received = snapshot.handoffs.filter(
      ({ to, partition }) => to === node && group.some((each) => each.partition === partition),
    )
    const counters = Object.entries(clock).map(([actor, count]) => `${actor}: ${count}`)
    const siblings = [...values].sort((a, b) => (a[0]?.by ?? '').localeCompare(b[0]?.by ?? ''))
    return createBox(
      'replica',
      createBox(
        'bar',
        ...group.map((replica) => createRoleBadge(snapshot.cluster, replica)),
        ...received.map(({ from }) => createBadge('warning', `← handoff from ${shortName(from)}`)),
      ),
      createBox(
        'bar',
        createElement('small', {}, 'Vector clock'),
        createBox('clock', counters.join(', ')),
        state === 'current' ? '' : createBadge(state === 'stale' ? 'warning' : 'bad', state),
        values.length > 1 ? createBadge('siblings', `${values.length} siblings`) : '',
        values.length === 1 && values.flat().length > 1
          ? createBadge('neutral', `one value, ${values.flat().length} revisions`)
          : '',
      ),
      createBox(
        'values',
        ...siblings.map((revisions) =>
          createBox('value', ...revisions.map((revision) => createRevision(revision, snapshot))),
        ),
      ),
    )
  })
}

function createCard(
  snapshot: Snapshot,
  node: LabNode,
  onAction: OnAction | undefined,
): HTMLElement {
  const name = shortName(node.name)
  const buttons = actionsByState[node.state].map((action) =>
    Object.assign(
      createButton(action, () => onAction?.(action, [node.name])),
      { ariaLabel: `${action} ${name}`, disabled: !onAction },
    ),
  )
  const replicas = createReplicas(snapshot, node.name)
  const card = createElement(
    'article',
    { id: `node-${name}`, className: 'panel node' },
    createBox(
      'bar',
      createElement('h2', {}, name),
      isUp(node) ? '' : createBadge('bad', describeNodeState(node)),
      createBox('bar actions', ...buttons),
    ),
    node.faults.length === 0
      ? ''
      : createBox('bar faults', ...node.faults.map((fault) => createBadge('bad', fault))),
    ...replicas,
  )
  if (replicas.length === 0)
    card.append(
      createElement(
        'p',
        {},
        isUp(node) ? 'No replica of this post.' : 'Its disk cannot be read until it returns.',
      ),
    )
  card.classList.toggle('offline', !isUp(node))
  setNodeColour(card, snapshot.cluster, node.name)
  return card
}

let renderedJson = ''

/** @param onAction - undefined for a past state, whose controls are disabled. */
export function renderNodes(snapshot: Snapshot, onAction: OnAction | undefined): void {
  const { nodes, replicas } = snapshot.cluster
  const json = JSON.stringify([
    nodes.map(({ name, state, cut, faults }) => [name, state, cut, faults]),
    replicas,
    snapshot.handoffs,
    !onAction,
  ])
  if (json === renderedJson) return
  renderedJson = json
  const weigh = (node: LabNode) =>
    isUp(node) && !replicas.some((replica) => replica.node === node.name) ? 1 : 2
  const setWidth = (element: HTMLElement, members: readonly LabNode[]) => {
    element.style.setProperty(
      '--weight',
      String(members.reduce((sum, node) => sum + weigh(node), 0)),
    )
    return element
  }
  const focused = document.activeElement
  const focusedCard = focused?.closest('.node')?.id ?? ''
  requireElement('#nodes', HTMLElement).replaceChildren(
    ...findSides(nodes).map((side) =>
      setWidth(
        createBox(
          'side',
          ...side.map((node) => setWidth(createCard(snapshot, node, onAction), [node])),
        ),
        side,
      ),
    ),
  )
  // The focused button was replaced.
  const buttons = [...(document.getElementById(focusedCard)?.querySelectorAll('button') ?? [])]
  const successor = buttons.find(({ ariaLabel }) => ariaLabel === focused?.ariaLabel) ?? buttons[0]
  successor?.focus({ preventScroll: true })
}
