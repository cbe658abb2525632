/** The Lab's main page: polls the cluster state twice a second and renders it. */

import { errorMessage, fetchState, runAction, shortName } from '../lab/api.ts'
import type { Action, ClusterState, Conflict, Resolution } from '../lab/api.ts'
import {
  describeNode,
  renderNodes,
  renderReplicas,
  renderRing,
  setRingCaption,
} from '../lab/cluster-view.ts'
import { describeResolution, renderConflicts } from '../lab/conflict-view.ts'
import { logEvent } from '../lab/event-log.ts'
import { bindNetworkButtons } from '../lab/network-buttons.ts'
import { PostEditor } from '../lab/post-editor.ts'
import { sleep } from '../shared/sleep.ts'

const editors = [...document.forms].map(
  (form, index) => new PostEditor(form, index === 0 ? 'first' : 'last'),
)
let nodeNames: readonly string[] = []
let previousStatuses: ReadonlyMap<string, string> | undefined

function handleAction(action: Action, nodes: readonly string[]): void {
  void runAction(action, nodes).catch(errorMessage).then(logEvent)
}

async function resolveConflict(conflict: Conflict, resolution: Resolution): Promise<void> {
  // Use a node that has the conflict, because the other one may be in another network partition.
  const editor = editors.find(({ conflicts }) => conflicts.some(({ id }) => id === conflict.id))
  if (!editor) return
  try {
    await editor.resolve(conflict, resolution)
    logEvent(`Conflict resolved: ${describeResolution(conflict, resolution)}`)
  } catch (error) {
    logEvent(`Could not resolve the conflict: ${errorMessage(error)}`)
  }
}

/** Logs what has changed since the previous poll. */
function logChanges({ nodes, replicas }: ClusterState): void {
  const statuses = new Map(nodes.map((node) => [shortName(node.name), describeNode(node)]))
  const siblings = Math.max(0, ...replicas.map((replica) => replica.siblings))
  statuses.set(
    'Post',
    siblings > 1 ? `a replica has ${siblings} siblings` : 'every replica has one value',
  )
  for (const [subject, status] of statuses) {
    if (previousStatuses && previousStatuses.get(subject) !== status)
      logEvent(`${subject}: ${status}`)
  }
  previousStatuses = statuses
}

async function poll(): Promise<void> {
  const state = await fetchState()
  nodeNames = state.nodes.map(({ name }) => name)
  for (const editor of editors) editor.setNodes(nodeNames)
  renderRing(state)
  renderNodes(state, handleAction)
  renderReplicas(state)
  logChanges(state)
  await Promise.all(editors.map((editor) => editor.refresh()))
  const conflicts = editors.flatMap((editor) => editor.conflicts)
  const conflictsById = new Map(conflicts.map((conflict) => [conflict.id, conflict]))
  renderConflicts([...conflictsById.values()], resolveConflict)
}

bindNetworkButtons(() => nodeNames, handleAction)
for (;;) {
  await poll().catch(() => setRingCaption('The Lab has stopped'))
  await sleep(500)
}
