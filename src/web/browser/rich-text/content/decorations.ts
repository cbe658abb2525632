/** Shows what the page derives from a paragraph's content: figures, galleries, embed cards and links on bare URLs. */

import type { Node } from 'prosemirror-model'
import { Plugin } from 'prosemirror-state'
import { Decoration, DecorationSet } from 'prosemirror-view'

import { findAutolinks } from '../../../../content/markdown/autolinks.ts'
import { marks, nodes } from '../schema.ts'
import { isDisplayFormula, isMediaParagraph, readEmbed } from './media.ts'

function decorateBlock(block: Node, position: number): Decoration[] {
  const end = position + block.nodeSize
  const card = readEmbed(block)
  if (card) {
    const attributes = { class: 'embed-card', 'data-name': card.name, spellcheck: 'false' }
    return [Decoration.node(position, end, attributes)]
  }
  if (isMediaParagraph(block)) {
    const isGallery = block.children.filter(({ type }) => type === nodes.image).length > 1
    return [Decoration.node(position, end, { class: isGallery ? 'figure image-row' : 'figure' })]
  }
  if (isDisplayFormula(block)) return [Decoration.node(position, end, { class: 'display-formula' })]
  const urls: Decoration[] = []
  block.forEach((child, offset) => {
    if (marks.code.isInSet(child.marks) || marks.link.isInSet(child.marks)) return
    const start = position + 1 + offset
    for (const [from, to] of findAutolinks(child.text ?? ''))
      urls.push(Decoration.inline(start + from, start + to, { class: 'bare-url' }))
  })
  return urls
}

function redecorate(set: DecorationSet, doc: Node, from: number, to: number): DecorationSet {
  const stale: Decoration[] = []
  const fresh: Decoration[] = []
  doc.nodesBetween(from, to, (node, position) => {
    if (!node.isTextblock) return true
    stale.push(...set.find(position + 1, position + node.nodeSize - 1))
    if (!node.type.spec.code && node.type !== nodes.figure)
      fresh.push(...decorateBlock(node, position))
    return false
  })
  return set.remove(stale).add(doc, fresh)
}

export const contentDecorations: Plugin<DecorationSet> = new Plugin({
  state: {
    init: (_, { doc }) => redecorate(DecorationSet.empty, doc, 0, doc.content.size),
    apply(tr, set) {
      if (!tr.docChanged) return set
      const { doc, before } = tr
      // Steps that change marks have no changed range, and replaced blocks may equal the old ones.
      const changed = tr.changedRange()
      const bounds = [
        changed?.from,
        changed?.to,
        before.content.findDiffStart(doc.content),
        before.content.findDiffEnd(doc.content)?.b,
      ].filter((bound) => typeof bound === 'number')
      if (bounds.length === 0) return set
      return redecorate(set.map(tr.mapping, doc), doc, Math.min(...bounds), Math.max(...bounds))
    },
  },
  props: { decorations: (state) => contentDecorations.getState(state) },
})
