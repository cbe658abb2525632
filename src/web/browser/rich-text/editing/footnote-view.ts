/** Shows footnotes and their references with the numbers that the page gives them. */

import type { Node } from 'prosemirror-model'
import { Plugin, type Transaction } from 'prosemirror-state'
import { Decoration, DecorationSet, type NodeViewConstructor } from 'prosemirror-view'

import { createButton, createElement, setText } from '../../shared/dom.ts'
import { messages } from '../../shared/messages.ts'
import { nodes } from '../schema.ts'
import { toCommand, type Located } from './edits.ts'
import {
  findAll,
  goToFootnote,
  goToReference,
  listReferencedLabels,
  readLabel,
  removeFootnote,
} from './footnotes.ts'
import { createControls, createNodeView, keepFocus, setDirection } from './node-view.ts'

const labels = messages.editorScript

function numberFootnotes(doc: Node): DecorationSet {
  const references = findAll(doc, nodes.footnoteReference)
  const order = listReferencedLabels(doc)
  const footnotes = findAll(doc, nodes.footnote)
  // The page shows only the first footnote with each label.
  const published = new Map(footnotes.toReversed().map(({ node, from }) => [readLabel(node), from]))
  const decorate = ({ node, from, to }: Located): Decoration => {
    const isRepeated = node.type === nodes.footnote && published.get(readLabel(node)) !== from
    const number = isRepeated ? 0 : order.indexOf(readLabel(node)) + 1
    const unused = node.type === nodes.footnote ? { 'data-unused': labels.footnoteUnused } : {}
    const attributes = number > 0 ? { 'data-number': String(number) } : unused
    return Decoration.node(from, to, attributes, { number })
  }
  return DecorationSet.create(doc, [...references, ...footnotes].map(decorate))
}

function addsFootnotes(tr: Transaction): boolean {
  const { from, to } = tr.changedRange() ?? { from: 0, to: 0 }
  let isFound = false
  tr.doc.nodesBetween(from, to, ({ type }, position) => {
    isFound ||= position >= from && (type === nodes.footnote || type === nodes.footnoteReference)
  })
  return isFound
}

export const footnoteNumbering: Plugin<DecorationSet> = new Plugin({
  state: {
    init: (_, { doc }) => numberFootnotes(doc),
    apply(tr, numbers) {
      let isStale = addsFootnotes(tr)
      const mapped = numbers.map(tr.mapping, tr.doc, { onRemove: () => (isStale = true) })
      return isStale ? numberFootnotes(tr.doc) : mapped
    },
  },
  props: {
    decorations: (state) => footnoteNumbering.getState(state),
    handleClickOn(view, _, node) {
      if (node.type !== nodes.footnoteReference) return false
      view.focus()
      return toCommand((tr) => goToFootnote(tr, readLabel(node)))(view.state, view.dispatch)
    },
  },
})

export const createReferenceView: NodeViewConstructor = (
  node,
  _view,
  _getPosition,
  decorations,
) => {
  const dom = createElement('sup', { className: 'footnote-reference', title: labels.footnote })
  const update = (_: Node, current: readonly Decoration[]): true => {
    setText(
      dom,
      current.map(({ spec }) => (spec as { number?: number }).number || '').join('') || '?',
    )
    return true
  }
  update(node, decorations)
  return { dom, update }
}

export const createFootnoteView: NodeViewConstructor = (node, view, getPosition, decorations) => {
  let label = ''
  const createAction = (
    name: string,
    className: string,
    edit: typeof removeFootnote,
  ): HTMLElement => {
    const button = createButton('', () => {
      view.focus()
      const position = getPosition()
      if (position !== undefined) toCommand((tr) => edit(tr, position))(view.state, view.dispatch)
    })
    return Object.assign(button, {
      className,
      title: name,
      ariaLabel: name,
      tabIndex: -1,
      onmousedown: keepFocus,
    })
  }
  const controls = createControls(
    createAction(labels.footnoteBack, 'footnote-back', (tr) => goToReference(tr, label)),
    createAction(labels.deleteFootnote, 'footnote-delete', removeFootnote),
  )
  const contentDOM = createElement('div')
  const dom = createElement('div', { className: 'footnote' }, contentDOM, controls)
  return createNodeView(node, decorations, {
    dom,
    contentDOM,
    controls,
    render(footnote) {
      label = readLabel(footnote)
      setDirection(dom, footnote)
    },
  })
}
