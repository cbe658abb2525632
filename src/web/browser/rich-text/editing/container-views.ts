/** Lists, tasks, quotes and callouts. */

import type { Node } from 'prosemirror-model'
import type { NodeView, NodeViewConstructor } from 'prosemirror-view'

import { attachMenu } from '../../editor/menu.ts'
import { createButton, createElement, setText } from '../../shared/dom.ts'
import { messages } from '../../shared/messages.ts'
import { calloutTypes, getAttributes } from '../schema.ts'
import { isCallout, setAttributes } from './edits.ts'
import { isTask } from './lists.ts'
import {
  bindReturnKeys,
  createControls,
  createNodeView,
  keepFocus,
  setDirection,
} from './node-view.ts'

/** The content decides on which side the markers or the border are. */
function createDirectedView(node: Node, dom: HTMLElement): NodeView {
  const update = (next: Node): boolean => {
    if (!next.sameMarkup(node)) return false
    setDirection(dom, next)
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

/** A callout's title is a menu of its types. */
export const createQuoteView: NodeViewConstructor = (node, view, getPosition, decorations) => {
  const dom = createElement('blockquote')
  if (!isCallout(node)) return createDirectedView(node, dom)
  const { markdownLabels, editorScript: labels } = messages
  const items = calloutTypes.map((callout) => {
    const item = createButton(markdownLabels[callout], () => {
      const position = getPosition()
      view.focus()
      if (position !== undefined) view.dispatch(setAttributes(view.state.tr, position, { callout }))
    })
    return Object.assign(item, { role: 'menuitemradio', value: callout })
  })
  const button = createElement('button', {
    type: 'button',
    ariaLabel: labels.callout,
    title: `${labels.callout} (Alt+Enter)`,
    tabIndex: -1,
  })
  const controls = createControls(attachMenu(button, items, () => view.focus()))
  bindReturnKeys(controls, view)
  controls.addEventListener('mousedown', keepFocus)
  const contentDOM = createElement('div')
  dom.append(contentDOM, controls)
  const render = (quote: Node): void => {
    const callout = getAttributes(quote).callout ?? 'note'
    setDirection(dom, quote)
    dom.dataset['callout'] = callout
    setText(button, markdownLabels[callout])
    button.ariaLabel = `${labels.callout}: ${markdownLabels[callout]}`
    for (const item of items) item.ariaChecked = String(item.value === callout)
  }
  return createNodeView(node, decorations, {
    dom,
    contentDOM,
    controls,
    render,
    accepts: isCallout,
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
