/** The node views and plugins for structure that need a DOM. */

import { dropCursor } from 'prosemirror-dropcursor'
import { keydownHandler } from 'prosemirror-keymap'
import { Plugin, type Command, type EditorState } from 'prosemirror-state'
import {
  Decoration,
  DecorationSet,
  type EditorView,
  type NodeViewConstructor,
} from 'prosemirror-view'

import { nodes } from '../schema.ts'
import { createCodeView } from './code-view.ts'
import { createItemView, createListView, createQuoteView } from './container-views.ts'
import { findAncestor } from './edits.ts'
import { createFootnoteView, createReferenceView, footnoteNumbering } from './footnote-view.ts'
import { findBodyEnd } from './footnotes.ts'
import { crossBlockBoundary, findEnclosedBlock, goToEnd } from './navigation.ts'
import { createSourceView, selectedSources } from './source-view.ts'
import { createTableView } from './table-view.ts'

export const structureViews: Record<string, NodeViewConstructor> = {
  list: createListView,
  item: createItemView,
  quote: createQuoteView,
  table: createTableView,
  codeBlock: createCodeView,
  source: createSourceView,
  footnote: createFootnoteView,
  footnoteReference: createReferenceView,
}

function markCurrentBlock({ doc, selection }: EditorState): DecorationSet | null {
  const block = findEnclosedBlock(selection) ?? findAncestor(selection.$head, nodes.quote)
  if (!block) return null
  return DecorationSet.create(doc, [
    Decoration.node(block.from, block.to, { class: 'has-caret' }, { hasCaret: true }),
  ])
}

const focusControls: Command = (_state, _dispatch, view) => {
  const control = view?.dom.querySelector<HTMLElement>(
    '.has-caret > .block-controls :is(input, button)',
  )
  control?.focus()
  if (control instanceof HTMLInputElement) control.select()
  return Boolean(control)
}

/** @param forwardIn - the text direction in which the key moves forward. */
function moveSideways(forwardIn: 'ltr' | 'rtl'): Command {
  return (state, dispatch, view) => {
    const block = view?.domAtPos(state.selection.$head.start()).node
    if (!(block instanceof Element)) return false
    return crossBlockBoundary(getComputedStyle(block).direction === forwardIn ? 1 : -1)(
      state,
      dispatch,
    )
  }
}

function handleClickBelow(view: EditorView, event: MouseEvent): boolean {
  if (event.target !== view.dom || !getSelection()?.isCollapsed) return false
  const { doc } = view.state
  const end = findBodyEnd(doc)
  const last = view.nodeDOM(end - (doc.resolve(end).nodeBefore?.nodeSize ?? 0))
  if (!(last instanceof Element) || event.clientY <= last.getBoundingClientRect().bottom)
    return false
  view.focus()
  return goToEnd(view.state, view.dispatch)
}

export const structurePlugins: Plugin[] = [
  footnoteNumbering,
  selectedSources,
  dropCursor({ color: 'var(--link)', width: 2 }),
  new Plugin({
    props: {
      decorations: markCurrentBlock,
      handleKeyDown: keydownHandler({
        'Alt-Enter': focusControls,
        ArrowLeft: moveSideways('rtl'),
        ArrowRight: moveSideways('ltr'),
      }),
      // `handleClick` would come too late: the gap cursor takes such a click first.
      handleDOMEvents: { click: handleClickBelow },
    },
  }),
]
