/** A scrolling grid. While it has the caret, it shows menus for the current row and column. */

import type { Command } from 'prosemirror-state'
import type { EditorView, NodeViewConstructor } from 'prosemirror-view'

import { attachMenu, bindToolbarKeys } from '../../editor/menu.ts'
import { createButton, createElement } from '../../shared/dom.ts'
import { messages } from '../../shared/messages.ts'
import {
  bindReturnKeys,
  createControls,
  createNodeView,
  keepFocus,
  setDirection,
} from './node-view.ts'
import {
  alignColumn,
  insertColumn,
  insertRow,
  removeColumn,
  removeRow,
  removeTable,
} from './tables.ts'

const labels = messages.editorScript

const menus: readonly (readonly [string, Record<string, Command>])[] = [
  [
    labels.row,
    {
      [labels.insertRowAbove]: insertRow('top'),
      [labels.insertRowBelow]: insertRow('bottom'),
      [labels.deleteRow]: removeRow,
    },
  ],
  [
    labels.column,
    {
      [labels.insertColumnBefore]: insertColumn('left'),
      [labels.insertColumnAfter]: insertColumn('right'),
      [labels.alignLeft]: alignToSide('left'),
      [labels.alignCenter]: alignColumn('center'),
      [labels.alignRight]: alignToSide('right'),
      [labels.deleteColumn]: removeColumn,
    },
  ],
]

/** The page mirrors Markdown's alignment in right-to-left text. */
function alignToSide(side: 'left' | 'right'): Command {
  return (state, dispatch, view) => {
    const startSide = view?.dom.querySelector('.has-caret:dir(rtl)') ? 'right' : 'left'
    return alignColumn(side === startSide ? null : 'right')(state, dispatch)
  }
}

function createToolbar(view: EditorView): HTMLElement {
  const createItem = ([label, command]: [string, Command]): HTMLElement =>
    createButton(label, () => {
      view.focus()
      command(view.state, view.dispatch, view)
    })
  const toolbar = createElement('div', {
    role: 'toolbar',
    ariaLabel: labels.table,
    onmousedown: keepFocus,
  })
  const buttons = menus.map(([label, commands]) => {
    const button = createElement('button', { type: 'button', ariaLabel: label }, label)
    const items = Object.entries(commands).map(createItem)
    for (const item of items) item.role = 'menuitem'
    toolbar.append(attachMenu(button, items, () => view.focus()))
    return button
  })
  const remove = createItem([labels.deleteTable, removeTable])
  toolbar.append(remove)
  bindToolbarKeys(toolbar, [...buttons, remove])
  bindReturnKeys(toolbar, view)
  return toolbar
}

/** All tables of an editor share one toolbar. */
const toolbars = new WeakMap<EditorView, HTMLElement>()

export const createTableView: NodeViewConstructor = (node, view, _, decorations) => {
  const toolbar = toolbars.get(view) ?? createToolbar(view)
  toolbars.set(view, toolbar)
  const contentDOM = createElement('tbody')
  const scroller = createElement(
    'div',
    { className: 'table-scroller' },
    createElement('table', {}, contentDOM),
  )
  const controls = createControls()
  const dom = createElement('div', { className: 'table-block' }, scroller, controls)
  dom.dataset['hint'] = `${labels.tableKeys} ${labels.tableMenuKey} ${labels.leaveBlockKey}`
  return createNodeView(node, decorations, {
    dom,
    contentDOM,
    controls,
    render(table, current) {
      setDirection(dom, table)
      if (!current.some(({ spec }) => 'hasCaret' in spec)) controls.replaceChildren()
      else if (!controls.contains(toolbar)) controls.append(toolbar)
    },
  })
}
