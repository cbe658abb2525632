/** The Lab's main page: polls the cluster twice a second, and renders its live state or a past one. */

import type { LabChoice, LabConflict, LabOperation } from '../../../common/cluster/lab-api.ts'
import { errorMessage, fetchState, runAction, shortName } from '../lab/api.ts'
import { describeResolution, renderConflicts } from '../lab/conflict-view.ts'
import { renderDiagram } from '../lab/diagram.ts'
import { History } from '../lab/history.ts'
import { summarise, type Message, type Summary } from '../lab/messages.ts'
import { bindNetworkButtons } from '../lab/network-buttons.ts'
import { renderNodes } from '../lab/node-cards.ts'
import { PostEditor } from '../lab/post-editor.ts'
import { takeSnapshot, type Snapshot } from '../lab/snapshot.ts'
import { findSides } from '../lab/topology.ts'
import { requireElement, setText } from '../shared/dom.ts'
import { sleep } from '../shared/sleep.ts'

const disconnected: Summary = {
  tone: 'bad',
  text: 'The Lab is not responding',
  detail: 'Check that "ringpost riak start" is still running.',
}

const history = new History(render)
const editors = [...document.forms].map(
  (form, index) => new PostEditor(form, index === 0 ? 'first' : 'last', addEvent),
)
/** Events that wait for the next poll, which shows their effect. */
const events: Message[] = []
let live: Snapshot | undefined
let isConnected = true
/** Shown until the user's next action. */
let actionError: Summary | undefined

function addEvent(event: Message): void {
  events.push(event)
  actionError = undefined
  render()
}

function showError(error: unknown): void {
  actionError = { tone: 'bad', text: 'The action failed', detail: errorMessage(error) }
}

function handleAction(action: LabOperation, nodes: readonly string[]): void {
  actionError = undefined
  history.select(undefined)
  runAction(action, nodes).then(() => {
    // Every other action shows in the nodes' reports.
    if (action === 'wipe')
      addEvent({ tone: 'bad', text: `${nodes.map(shortName).join()} was wiped` })
  }, showError)
}

async function resolveConflict(conflict: LabConflict, resolution: LabChoice): Promise<void> {
  // Use a node that has the conflict, because the other one may be in another network partition.
  const editor = editors.find(
    ({ state }) => state.node !== undefined && state.conflicts.some(({ id }) => id === conflict.id),
  )
  const text = `Conflict resolved: ${describeResolution(conflict, resolution)}`
  await editor
    ?.resolve(conflict, resolution)
    .then(() => addEvent({ tone: 'good', text }), showError)
}

function renderSummary({ tone, text, detail }: Summary): void {
  const summary = requireElement('#summary', HTMLElement)
  summary.dataset['tone'] = tone
  setText(requireElement('strong', Element, summary), text)
  setText(requireElement('span', Element, summary), detail)
}

function render(): void {
  const past = history.selected
  const snapshot = past?.snapshot ?? live
  if (snapshot === undefined) {
    renderSummary(disconnected)
    return
  }
  const { cluster, authors } = snapshot
  const conflicts = new Map(
    authors.flatMap((author) => author.conflicts).map((each) => [each.id, each]),
  )
  const summary = summarise(
    cluster,
    conflicts.size > 0,
    authors.map(({ preferredNode }) => preferredNode),
  )
  if (past)
    renderSummary({
      ...summary,
      text: `Earlier, at ${past.time}: ${summary.text}`,
      detail: `${past.text}. Press Live to return.`,
    })
  else renderSummary(isConnected ? (actionError ?? summary) : disconnected)
  document.body.classList.toggle('is-past', past !== undefined)
  document.body.classList.toggle('is-cut', findSides(cluster.nodes).length > 1)
  editors.forEach((editor, index) => editor.render(past && authors[index]))
  renderDiagram(snapshot)
  renderNodes(snapshot, past ? undefined : handleAction)
  renderConflicts([...conflicts.values()], resolveConflict)
  requireElement('#clashes', HTMLFieldSetElement).disabled = past !== undefined
}

async function poll(): Promise<void> {
  const eventCount = events.length
  const cluster = await fetchState().catch(() => undefined)
  isConnected = cluster !== undefined
  if (cluster === undefined) return
  for (const editor of editors) {
    editor.setNodes(cluster.nodes)
    // Not awaited, so that an unresponsive node delays only its own author.
    void editor.refresh().then(render)
  }
  live = takeSnapshot(
    cluster,
    editors.map(({ state }) => state),
    live,
  )
  // A state that was read during a save may show only part of it.
  const overlapsSave = events.length > eventCount || editors.some(({ isSaving }) => isSaving)
  if (!overlapsSave) history.record(live, events.splice(0))
}

bindNetworkButtons(() => live?.cluster.nodes ?? [], handleAction)
for (;;) {
  await poll()
  render()
  await sleep(500)
}
