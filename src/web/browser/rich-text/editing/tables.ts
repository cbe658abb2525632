/** Moves through tables and changes their rows and columns. */

import { chainCommands } from 'prosemirror-commands'
import type { Node } from 'prosemirror-model'
import { Plugin, Selection, TextSelection, type Command, type Transaction } from 'prosemirror-state'
import {
  addColumn,
  cellAround,
  CellSelection,
  deleteColumn,
  deleteRow,
  inSameTable,
  isInTable,
  selectedRect,
  TableMap,
  type TableRect,
} from 'prosemirror-tables'

import { nodes, type getAttributes } from '../schema.ts'
import {
  applyCommand,
  isEmpty,
  openParagraph,
  placeCaret,
  setAttributes,
  toCommand,
  type Direction,
} from './edits.ts'

export type Alignment = ReturnType<typeof getAttributes>['align']

function toTableCommand(edit: (tr: Transaction, rect: TableRect) => boolean): Command {
  return (state, dispatch) =>
    isInTable(state) && toCommand((tr) => edit(tr, selectedRect(state)))(state, dispatch)
}

/** An empty row with the same columns and alignment. */
export const createRowLike = (row: Node): Node =>
  nodes.row.create(
    null,
    row.children.map(({ attrs }) => nodes.cell.create(attrs)),
  )

/** Puts the caret at the end of the cell, or of the nearest one that exists. */
function goToCell(tr: Transaction, { tableStart }: TableRect, row: number, column: number): true {
  const table = tr.doc.resolve(tableStart).parent
  const map = TableMap.get(table)
  const cell = map.positionAt(Math.min(row, map.height - 1), Math.min(column, map.width - 1), table)
  return placeCaret(tr, tr.doc.resolve(tableStart + cell + 1).end())
}

function addRow(tr: Transaction, rect: TableRect, row: number): true {
  tr.insert(tr.doc.resolve(rect.tableStart).posAtIndex(row), createRowLike(rect.table.child(0)))
  return goToCell(tr, rect, row, 0)
}

export const insertRow = (side: 'top' | 'bottom'): Command =>
  toTableCommand((tr, rect) => addRow(tr, rect, rect[side]))

export const insertColumn = (side: 'left' | 'right'): Command =>
  toTableCommand((tr, rect) => goToCell(addColumn(tr, rect, rect[side]), rect, 0, rect[side]))

export const removeTable: Command = toTableCommand((tr, { table, tableStart }) => {
  const from = tableStart - 1
  openParagraph(tr, from + table.nodeSize)
  tr.delete(from, from + table.nodeSize)
  return true
})

/** Deleting the only row or column deletes the table. */
function removePart(command: Command): Command {
  const remove = toTableCommand(
    (tr, rect) => applyCommand(tr, command) && goToCell(tr, rect, rect.top, rect.left),
  )
  return chainCommands(remove, removeTable)
}

export const removeRow: Command = removePart(deleteRow)
export const removeColumn: Command = removePart(deleteColumn)

export const alignColumn = (align: Alignment): Command =>
  toTableCommand((tr, { map, tableStart, left, right }) => {
    for (const cell of map.cellsInRect({ left, right, top: 0, bottom: map.height }))
      setAttributes(tr, tableStart + cell, { align })
    return true
  })

/** Adds the row if needed. From an empty last row, it leaves the table instead. */
export const goToNextRow: Command = toTableCommand((tr, rect) => {
  const { table, tableStart, top, bottom } = rect
  if (bottom < table.childCount) return goToCell(tr, rect, bottom, 0)
  const row = table.child(bottom - 1)
  if (top === 0 || !isEmpty(row)) return addRow(tr, rect, bottom)
  const end = tableStart + table.content.size
  openParagraph(tr, end + 1)
  tr.delete(end - row.nodeSize, end)
  return true
})

export const goToAdjacentRow = (direction: Direction): Command =>
  toTableCommand((tr, rect) => {
    const row = rect.top + direction
    return row >= 0 && row < rect.map.height && goToCell(tr, rect, row, rect.left)
  })

/** For Backspace at the start of a row: deletes an empty table or row. */
export const removeIfEmpty: Command = toTableCommand((tr, rect) => {
  const { table, top, left, map } = rect
  if (left > 0) return false
  if (top === 0) return isEmpty(table) && applyCommand(tr, removeTable)
  if (!isEmpty(table.child(top))) return false
  return applyCommand(tr, deleteRow) && goToCell(tr, rect, top - 1, map.width)
})

/** Turns a text selection across cells into a cell selection, so that replacing it cannot merge them. */
export const cellSelecting: Plugin = new Plugin({
  appendTransaction(_transactions, _before, { selection, tr }) {
    const { $anchor, $head } = selection
    if (!(selection instanceof TextSelection) || $anchor.sameParent($head)) return null
    const $first = cellAround($anchor)
    const $last = cellAround($head)
    if ($first && $last && inSameTable($first, $last))
      return tr.setSelection(new CellSelection($first, $last))
    if ((!$first && !$last) || selection.$to.parentOffset > 0) return null
    // prosemirror-tables would take this for a triple click, and select all of the first block instead.
    let { $to } = selection
    while ($to.parentOffset === 0 && $to.pos > selection.from)
      $to = Selection.findFrom(tr.doc.resolve($to.before()), -1, true)?.$to ?? selection.$from
    const isForward = $anchor.pos < $head.pos
    return tr.setSelection(
      isForward ? new TextSelection($anchor, $to) : new TextSelection($to, $head),
    )
  },
})
