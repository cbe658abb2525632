/**
 * Recognises a retry of which one attempt was stored without `Revision.request`. That attempt has the same
 * parents, author and content as the other one. Pure.
 */

import type { Lineage } from '../lattice.ts'
import { collectAncestors, type Graph } from './graph.ts'
import { isEdited } from './retractions.ts'
import type { Revision } from './schema.ts'

/** @returns a function that finds the request of which a save is another attempt, if there is one. */
export function createRequestInference(
  graph: Graph,
  heads: readonly string[],
  saves: readonly Lineage[],
  read: (id: string) => Revision | undefined,
): (save: Lineage) => string | undefined {
  const histories = heads.map((id) => collectAncestors(graph, [id]))
  const isUnmerged = ({ id }: Lineage): boolean => !histories.every((ids) => ids.has(id))
  const identified = Map.groupBy(
    saves.filter((save) => save.request !== undefined && isUnmerged(save)),
    ({ parents }) => parents.join(),
  )
  return (save) =>
    identified.get(save.parents.join())?.find((other) => {
      const [a, b] = isUnmerged(save) ? [read(save.id), read(other.id)] : []
      return a && b && a.author === b.author && !isEdited(a.fields, b.fields)
    })?.request
}
