/** Lists, tasks and quotes. */

import type { Node } from 'prosemirror-model'
import type { NodeView, NodeViewConstructor } from 'prosemirror-view'

import { createElement } from '../../shared/dom.ts'
import { messages } from '../../shared/messages.ts'
import { getAttributes, nodes } from '../schema.ts'
import { setAttributes } from './edits.ts'
import { isTask } from './lists.ts'
import { createControls, createNodeView, keepFocus, setDirection } from './node-view.ts'

/** The content decides on which side the markers or the border are. */
function createDirectedView(node: Node, dom: HTMLElement, render?: (node: Node) => void): NodeView {
  const update = (next: Node): boolean => {
    if (!next.sameMarkup(node)) return false
    setDirection(dom, next)
    render?.(next)
    return true
  }
  update(node)
  return { dom, contentDOM: dom, update }
}

export const createListView: NodeViewConstructor = (node) => {
  const { start } = getAttributes(node)
  return createDirectedView(
    node,
    start === null ? createElement('ul') : createElement('ol', { start }),
  )
}

export const createQuoteView: NodeViewConstructor = (node) => {
  const dom = createElement('blockquote')
  return createDirectedView(node, dom, (quote) => {
    const first = quote.child(0).firstChild
    const isAlert =
      first?.type === nodes.inlineSource && getAttributes(first).source.startsWith('[!')
    dom.classList.toggle('alert', isAlert)
  })
}

export const createItemView: NodeViewConstructor = (node, view, getPosition, decorations) => {
  const dom = createElement('li')
  if (!isTask(node)) return { dom, contentDOM: dom }
  const checkbox = createElement('input', {
    type: 'checkbox',
    ariaLabel: messages.editorScript.done,
    tabIndex: -1,
    onclick() {
      const position = getPosition()
      if (position !== undefined)
        view.dispatch(setAttributes(view.state.tr, position, { checked: checkbox.checked }))
    },
  })
  const controls = createControls(checkbox)
  controls.addEventListener('mousedown', keepFocus)
  const contentDOM = createElement('div')
  dom.className = 'task'
  dom.append(contentDOM, controls)
  const render = (item: Node): void => {
    checkbox.checked = getAttributes(item).checked === true
  }
  return createNodeView(node, decorations, { dom, contentDOM, controls, render, accepts: isTask })
}
