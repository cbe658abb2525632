/** Everything that the page shows at one moment. */

import type { LabView } from '../../../common/cluster/lab-api.ts'
import type { AuthorState } from './post-editor.ts'
import { findHandoffs, findSides, isUp, type Handoff } from './topology.ts'

/** The author of each stored line, or an empty string if that is unknown. */
type LineAuthors = ReadonlyMap<string, string>

export interface Snapshot {
  readonly cluster: LabView
  readonly authors: readonly AuthorState[]
  readonly lineAuthors: LineAuthors
  /** The handoffs since the last write or fault. */
  readonly handoffs: readonly Handoff[]
}

/** Attributes each line to the revision in which the page first saw it. */
function attributeLines({ replicas }: LabView, known: LineAuthors = new Map()): LineAuthors {
  const authors = new Map(known)
  for (const { by, text } of replicas.flatMap(({ values }) => values.flat()))
    for (const line of text.split('\n'))
      if (!authors.has(line)) authors.set(line, known.size > 0 && line.trim() !== '' ? by : '')
  return authors
}

function hasWriteOrFault(before: LabView, after: LabView): boolean {
  const hasWrite = after.replicas
    .flatMap(({ clock }) => Object.entries(clock))
    .some(([node, count]) => before.replicas.every(({ clock }) => (clock[node] ?? 0) < count))
  return (
    hasWrite ||
    after.nodes.filter(isUp).length < before.nodes.filter(isUp).length ||
    findSides(after.nodes).length > findSides(before.nodes).length
  )
}

export function takeSnapshot(
  cluster: LabView,
  authors: readonly AuthorState[],
  previous: Snapshot | undefined,
): Snapshot {
  const earlier = previous && !hasWriteOrFault(previous.cluster, cluster) ? previous.handoffs : []
  return {
    cluster,
    authors,
    lineAuthors: attributeLines(cluster, previous?.lineAuthors),
    handoffs: [...earlier, ...findHandoffs(previous?.cluster ?? cluster, cluster)],
  }
}
