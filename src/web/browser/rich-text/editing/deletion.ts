/** Backspace, Delete and Cut at the boundaries of blocks. */

import {
  chainCommands,
  joinBackward,
  joinForward,
  joinTextblockBackward,
  joinTextblockForward,
  lift,
  selectNodeBackward,
  selectNodeForward,
  setBlockType,
} from 'prosemirror-commands'
import type { ResolvedPos } from 'prosemirror-model'
import { NodeSelection, Plugin, Selection, type Command, type Transaction } from 'prosemirror-state'
import { CellSelection } from 'prosemirror-tables'

import { nodes } from '../schema.ts'
import {
  applyCommand,
  findAncestor,
  isAtEdge,
  isCallout,
  isEmpty,
  isEmptyParagraph,
  placeCaret,
  readText,
  toCommand,
  type Direction,
} from './edits.ts'
import { removeFootnote } from './footnotes.ts'
import { isBesideMarker, outdentItem } from './lists.ts'
import { removeIfEmpty, removeTable } from './tables.ts'

/** Removes the heading, item, quote or table that deleting the selection has emptied. */
function removeEmptied(tr: Transaction, deleted: Selection, isCut: boolean): void {
  if (deleted instanceof CellSelection) {
    if (deleted.isRowSelection() && deleted.isColSelection()) applyCommand(tr, removeTable)
    return
  }
  const { $from } = tr.selection
  if (!deleted.$from.parent.isTextblock || !$from.parent.isTextblock || !isEmpty($from.parent))
    return
  // Somebody who deletes the text of one code block or callout, or of one item among several, is about to retype it.
  const isRetyping = !isCut && deleted.$from.sameParent(deleted.$to)
  if (isRetyping && ($from.parent.type.spec.code || isCallout($from.node(-1)))) return
  applyCommand(tr, setBlockType(nodes.paragraph))
  let { depth } = $from
  const containers = [nodes.item, nodes.list, nodes.quote]
  while (containers.includes($from.node(depth - 1).type) && $from.node(depth - 1).childCount === 1)
    depth--
  if (depth === $from.depth) return
  const from = $from.before(depth)
  const to = $from.after(depth)
  if (depth === 1) placeCaret(tr.replaceWith(from, to, nodes.paragraph.create()), from)
  else if (!isRetyping) placeCaret(tr.delete(from, to), from, $from.index(depth - 1) > 0 ? -1 : 1)
}

const deleteSelected = toCommand((tr) => {
  const { selection } = tr
  if (selection.empty && !(selection instanceof CellSelection)) return false
  const { $from, $to, from, to } = selection
  // The rest of a partly selected code block stays code.
  if ($to.parent.type.spec.code && !$from.parent.type.spec.code && !isAtEdge($to, 1))
    return placeCaret(tr.delete($to.start(), to).delete(from, $to.before()), from)
  removeEmptied(tr.deleteSelection(), selection, false)
  return true
})

export const cutCleanup: Plugin = new Plugin({
  appendTransaction(transactions, before, { tr }) {
    if (transactions.some((each) => each.getMeta('uiEvent') === 'cut'))
      removeEmptied(tr, before.selection, true)
    return tr.docChanged ? tr : null
  },
})

/** At the start of a block, removes its innermost format. */
const removeFormat = toCommand((tr) => {
  const { $from } = tr.selection
  const { parent } = $from
  if (!parent.isTextblock || !isAtEdge($from, -1)) return false
  if (parent.type === nodes.cell) return applyCommand(tr, removeIfEmpty)
  if (parent.type !== nodes.paragraph) {
    const isBelowEmptyLine = isEmptyParagraph(tr.doc.resolve($from.before()).nodeBefore)
    if (!isEmpty(parent) && (isBelowEmptyLine || parent.type.spec.code)) return false
    return applyCommand(tr, setBlockType(nodes.paragraph))
  }
  if ($from.depth === 1 || $from.index(-1) > 0) return false
  const container = $from.node(-1)
  if (container.type === nodes.footnote)
    return isEmpty(container) && removeFootnote(tr, $from.before(-1))
  return applyCommand(tr, isBesideMarker($from) ? outdentItem : lift)
})

/** Text never moves into or out of these nodes by joining. */
const findIsolated = ($position: ResolvedPos): number | undefined =>
  findAncestor($position, nodes.cell, nodes.figure, nodes.codeBlock, nodes.source, nodes.footnote)
    ?.from

const isEmptyLine = ($position: ResolvedPos): boolean =>
  isEmptyParagraph($position.parent) && ($position.depth === 1 || $position.index(-1) > 0)

const joinAdjacent = (direction: Direction): Command =>
  toCommand((tr) => {
    const { $from } = tr.selection
    if (!$from.parent.isTextblock || !isAtEdge($from, direction)) return false
    const edge = direction < 0 ? $from.before() : $from.after()
    const adjacent = Selection.findFrom(tr.doc.resolve(edge), direction)
    if (!adjacent) {
      const isAboveContent = direction < 0 && isEmptyLine($from) && tr.doc.childCount > 1
      if (isAboveContent) tr.delete($from.before(), $from.after())
    } else if (adjacent instanceof NodeSelection) tr.deleteRange(adjacent.from, adjacent.to)
    else if (isEmptyLine($from)) tr.setSelection(adjacent).delete($from.before(), $from.after())
    else if (isEmptyLine(adjacent.$from)) tr.delete(adjacent.$from.before(), adjacent.$from.after())
    else if (findIsolated($from) === findIsolated(adjacent.$from))
      return applyCommand(tr, direction < 0 ? joinTextblockBackward : joinTextblockForward)
    else if (direction < 0 && findIsolated($from) === undefined) tr.setSelection(adjacent)
    return true
  })

/** A formula or another inline leaf counts as a word. Firefox would also delete the word before it. */
export const deleteLeafAsWord: Command = toCommand((tr) => {
  const { $from, from, empty } = tr.selection
  if (!empty || !$from.parent.isTextblock) return false
  const [word] = /\ufffc *$/.exec(readText($from.parent).slice(0, $from.parentOffset)) ?? []
  return word !== undefined && tr.delete(from - word.length, from).docChanged
})

export const deleteBackward: Command = chainCommands(
  deleteSelected,
  removeFormat,
  joinAdjacent(-1),
  joinBackward,
  selectNodeBackward,
)

export const deleteForward: Command = chainCommands(
  deleteSelected,
  joinAdjacent(1),
  joinForward,
  selectNodeForward,
)
