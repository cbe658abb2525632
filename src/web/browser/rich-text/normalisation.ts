/** Enforces the rules of Markdown that the schema cannot state, so that no command has to. */

import type { Node, ResolvedPos } from 'prosemirror-model'
import { Plugin, type Transaction } from 'prosemirror-state'

import { canAddCaptions, convertToFigures } from './content/figures.ts'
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

const hasTitledImage = ({ children }: Node): boolean =>
  children.some((child) => child.type === nodes.image && getAttributes(child).title !== '')

/** ProseMirror fills an emptied gallery with such a figure. */
const isFiller = (node: Node): boolean =>
  node.type === nodes.figure && getAttributes(node).src === ''

/** Text that has lost its image continues below the gallery. */
function removeFiller(tr: Transaction, $inside: ResolvedPos): void {
  const { content } = $inside.parent
  if (content.size > 0) tr.insert($inside.after(-1), nodes.paragraph.create(null, content))
  const depth = $inside.depth - Number($inside.node(-1).childCount === 1)
  tr.delete($inside.before(depth), $inside.after(depth))
}

export const normalisation = new Plugin({
  appendTransaction(_transactions, { doc: before }, { doc, tr }) {
    const from = before.content.findDiffStart(doc.content)
    if (from === null) return null
    const end = before.content.findDiffEnd(doc.content)?.b ?? from
    const to = Math.max(end, from + Math.max(0, doc.nodeSize - before.nodeSize))
    const images: number[] = []
    doc.nodesBetween(from, to, (node, position) => {
      if (isFiller(node) || (hasTitledImage(node) && !before.children.includes(node)))
        images.push(position + 1)
      if (node.type === nodes.table) alignColumns(tr, node, position)
      if (node.text !== undefined) convertNewlines(tr, node.text, position)
      return !node.type.spec.code
    })
    for (const position of images.toReversed()) {
      const $inside = tr.doc.resolve(position)
      if (isFiller($inside.parent)) removeFiller(tr, $inside)
      else if (canAddCaptions($inside)) convertToFigures(tr, $inside)
    }
    return tr.docChanged ? tr : null
  },
})
