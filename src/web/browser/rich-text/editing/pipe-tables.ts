/** Builds a table from rows that are typed as Markdown: `| a | b |`. */

import type { Fragment, Node } from 'prosemirror-model'
import { Selection } from 'prosemirror-state'

import { marks, nodes } from '../schema.ts'
import { applyCommand, isAtEdge, isEmpty, placeCaret, readText, type Edit } from './edits.ts'
import { isBesideMarker } from './lists.ts'
import { alignColumn, createRowLike, type Alignment } from './tables.ts'

const delimiterRow = /^\|(?: *:?-+:? *\|)+ *$/

/** The content between the pipes, or nothing if the block is not a typed row. */
function splitCells(block: Node): Fragment[] {
  const text = readText(block).replace(/\|/g, (pipe, at: number) =>
    block.rangeHasMark(at, at + 1, marks.code) || block.textBetween(at - 1, at) === '\\'
      ? '_'
      : pipe,
  )
  if (!/^\|.*\| *$/.test(text)) return []
  return Array.from(text.matchAll(/(\| *)(?! )([^|]*)(?=\|)/g), (match) => {
    const [, opening = '', content = ''] = match
    const from = match.index + opening.length
    return block.content.cut(from, from + content.trimEnd().length)
  })
}

export const convertHeaderRow: Edit = (tr) => {
  const { $from } = tr.selection
  if ($from.parent.type !== nodes.paragraph || isBesideMarker($from)) return false
  const cells = splitCells($from.parent).map((content) => nodes.cell.create(null, content))
  if (cells.length < 2) return false
  const header = nodes.row.create(null, cells)
  const table = nodes.table.create(null, [header, createRowLike(header)])
  tr.replaceWith($from.before(), $from.after(), table)
  return placeCaret(tr, $from.start() + header.nodeSize)
}

function readAlignment(delimiter: string): Alignment {
  if (!delimiter.endsWith(':')) return null
  return delimiter.startsWith(':') ? 'center' : 'right'
}

export const convertDelimiterRow: Edit = (tr) => {
  const { $from } = tr.selection
  const text = readText($from.parent)
  if ($from.parent.type !== nodes.cell || !delimiterRow.test(text)) return false
  const delimiters = text.match(/[:-]+/g) ?? []
  tr.delete($from.start(), $from.end())
  tr.selection.$from.node(-1).forEach((_, offset, column) => {
    const cell = Selection.near(tr.doc.resolve($from.start(-1) + offset))
    applyCommand(tr, alignColumn(readAlignment(delimiters[column] ?? '')), cell)
  })
  return placeCaret(tr, $from.start())
}

/** Distributes a complete row that was typed into the first cell of an empty row. */
export const convertBodyRow: Edit = (tr) => {
  const { $from } = tr.selection
  if ($from.parent.type !== nodes.cell || !isAtEdge($from, 1)) return false
  const { children } = $from.node(-1)
  const contents = splitCells($from.parent)
  if (contents.length !== children.length || !children.slice(1).every(isEmpty)) return false
  if ($from.index(-2) === 1 && delimiterRow.test(readText($from.parent))) return false
  const cells = children.map((cell, column) => cell.copy(contents[column]))
  tr.replaceWith($from.start(-1), $from.end(-1), cells)
  return placeCaret(tr, tr.doc.resolve($from.start(-1)).end(), -1)
}
