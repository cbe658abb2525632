import { Plugin } from 'prosemirror-state'

import { getAttributes, nodes } from './schema.ts'

/** Markdown aligns whole columns, so every cell takes the alignment of its header. */
export const columnAlignment = new Plugin({
  appendTransaction(_transactions, { doc: before }, { doc, tr }) {
    const from = before.content.findDiffStart(doc.content)
    if (from === null) return null
    const end = before.content.findDiffEnd(doc.content)?.b ?? from
    const to = Math.max(end, from + Math.max(0, doc.nodeSize - before.nodeSize))
    doc.nodesBetween(from, to, (table, position) => {
      if (table.type !== nodes.table) return !table.isTextblock
      table.descendants((cell, offset, _row, column) => {
        if (cell.type !== nodes.cell) return true
        const { align } = getAttributes(table.child(0).maybeChild(column) ?? cell)
        if (align !== getAttributes(cell).align)
          tr.setNodeAttribute(position + 1 + offset, 'align', align)
        return false
      })
      return false
    })
    return tr.docChanged ? tr : null
  },
})
