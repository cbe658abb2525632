/** Labelled source blocks. One that has only link definitions is collapsed, unless the selection touches it. */

import { Plugin, Selection } from 'prosemirror-state'
import { Decoration, DecorationSet, type NodeViewConstructor } from 'prosemirror-view'

import { createButton, setText } from '../../shared/dom.ts'
import { messages } from '../../shared/messages.ts'
import { countLinkDefinitions } from '../markdown/lex.ts'
import { nodes } from '../schema.ts'
import { createBlock } from './code-view.ts'
import { insertParagraph, placeCaret, toCommand } from './edits.ts'
import { bindReturnKeys, createControls, createNodeView, keepFocus } from './node-view.ts'

const labels = messages.editorScript

let isMouseDown = false
for (const name of ['mousedown', 'mouseup', 'keydown'])
  addEventListener(name, () => (isMouseDown = name === 'mousedown'), true)

export const selectedSources: Plugin = new Plugin({
  props: {
    decorations({ doc, selection }) {
      const selected: Decoration[] = []
      doc.nodesBetween(selection.from, selection.to, ({ type, nodeSize }, position) => {
        if (type === nodes.source)
          selected.push(Decoration.node(position, position + nodeSize, {}, { isSelected: true }))
        return false
      })
      return DecorationSet.create(doc, selected)
    },
  },
})

/** Moves the caret into the block at a position, or out of it. */
const setExpanded = (position: number, isExpanded: boolean) =>
  toCommand((tr) => {
    const $start = tr.doc.resolve(position + 1)
    if (isExpanded) return placeCaret(tr, $start.pos + $start.parent.textContent.search(/$/m))
    const outside =
      Selection.findFrom(tr.doc.resolve(position), -1, true) ??
      Selection.findFrom(tr.doc.resolve($start.after()), 1, true)
    return outside ? placeCaret(tr, outside.head) : insertParagraph(tr, $start.after())
  })

export const createSourceView: NodeViewConstructor = (node, view, getPosition, decorations) => {
  const block = createBlock('source-block', labels.leaveBlockKey)
  let isSelected = false
  const button = createButton('', () => {
    const position = getPosition()
    if (position !== undefined) setExpanded(position, !isSelected)(view.state, view.dispatch)
    view.focus()
  })
  Object.assign(button, { tabIndex: -1, onmousedown: keepFocus })
  const controls = createControls(button)
  bindReturnKeys(controls, view)
  block.dom.append(controls)
  const showExpanded = (): void => button.setAttribute('aria-expanded', String(isSelected))
  return createNodeView(node, decorations, {
    ...block,
    controls,
    render({ textContent }, current) {
      const count = countLinkDefinitions(textContent)
      block.dom.dataset['label'] = count > 0 ? '' : labels.sourceBlock
      button.hidden = count === 0
      if (count > 0)
        setText(
          button,
          `${labels.linkDefinitions} (${count.toLocaleString(document.documentElement.lang)})`,
        )
      const wasSelected = isSelected
      isSelected = current.some(({ spec }) => 'isSelected' in spec)
      // Resizing during a click would move other text under the pointer, and select it.
      if (wasSelected !== isSelected && isMouseDown)
        addEventListener('mouseup', showExpanded, { once: true })
      else showExpanded()
    },
  })
}
