/** Enforces the rules of Markdown that the schema cannot state, so that no command has to. */

import type { Node } from 'prosemirror-model'
import { Plugin, type Transaction } from 'prosemirror-state'

import { getAttributes, nodes } from './schema.ts'

/** Markdown aligns whole columns, so every cell takes the alignment of its header. */
function alignColumns(tr: Transaction, table: Node, position: number): void {
  table.descendants((cell, offset, _row, column) => {
    if (cell.type !== nodes.cell) return true
    const { align } = getAttributes(table.child(0).maybeChild(column) ?? cell)
    if (align !== getAttributes(cell).align)
      tr.setNodeAttribute(position + 1 + offset, 'align', align)
    return false
  })
}

/** Code that is joined to a paragraph brings its newlines, which the page would show as spaces. */
function convertNewlines(tr: Transaction, text: string, position: number): void {
  for (const { index } of text.matchAll(/\n/g))
    tr.replaceWith(position + index, position + index + 1, nodes.lineBreak.create())
}

export const normalisation = new Plugin({
  appendTransaction(_transactions, { doc: before }, { doc, tr }) {
    const from = before.content.findDiffStart(doc.content)
    if (from === null) return null
    const end = before.content.findDiffEnd(doc.content)?.b ?? from
    const to = Math.max(end, from + Math.max(0, doc.nodeSize - before.nodeSize))
    doc.nodesBetween(from, to, (node, position) => {
      if (node.type === nodes.table) alignColumns(tr, node, position)
      if (node.text !== undefined) convertNewlines(tr, node.text, position)
      return !node.type.spec.code
    })
    return tr.docChanged ? tr : null
  },
})
