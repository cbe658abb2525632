/** Lets a selection follow a block that a co-author has moved. To Yjs, that is a deletion and an unrelated insertion. */

import type { Node } from 'prosemirror-model'
import { TextSelection, type Selection } from 'prosemirror-state'

import { mapOffset, type Changes } from './markdown/changes.ts'
import { isEquivalent } from './markdown/compare.ts'
import { toOffset, toPosition, type SourceMap } from './markdown/source-map.ts'
import { nodes } from './schema.ts'

/**
 * Whether the changes delete all of the text block that contains the selection.
 * @param map - before the changes.
 */
export function deletesBlock(map: SourceMap, changes: Changes, selection: Selection): boolean {
  const { $from, $to } = selection
  if (!(selection instanceof TextSelection) || !$from.sameParent($to)) return false
  // Any new line would look like a copy of an empty one.
  if ($from.parent.childCount === 0 && $from.parent.type !== nodes.figure) return false
  const start = toOffset(map, $from.start())
  const end = toOffset(map, $from.end())
  return changes.some(({ from, to }) => from < to && from <= start && end <= to)
}

/**
 * Finds the same selection in an inserted copy of its block.
 * @param map - after the changes, as is `doc`.
 */
export function findMovedSelection(
  map: SourceMap,
  changes: Changes,
  doc: Node,
  { $anchor, $head }: Selection,
): Selection | undefined {
  let found: Selection | undefined
  for (const { from, insert } of changes) {
    if (insert === '') continue
    const start = mapOffset(from, changes)
    const end = start + insert.length
    doc.nodesBetween(toPosition(map, start), toPosition(map, end), (node, position) => {
      if (found || !isEquivalent(node, $head.parent)) return
      const inside = position + 1
      if (toOffset(map, inside) >= start && toOffset(map, inside + node.content.size) <= end)
        found = TextSelection.create(
          doc,
          inside + $anchor.parentOffset,
          inside + $head.parentOffset,
        )
    })
  }
  return found
}
