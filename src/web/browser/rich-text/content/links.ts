/** Reads, adds, changes and removes the link at the selection. */

import type { Mark } from 'prosemirror-model'
import { Selection, type EditorState, type Transaction } from 'prosemirror-state'

import type { TextRange } from '../../editor/body-view.ts'
import { getAttributes, marks, schema } from '../schema.ts'
import { isFigureSelection } from './figures.ts'
import { leaveMedia } from './media-editing.ts'

interface Link extends TextRange {
  /** Undefined if it cannot be edited as one line of text, such as an image. */
  readonly text: string | undefined
  /** Empty if the text is not a link yet. */
  readonly url: string
  readonly title: string
}

/** The link that contains the selection, or else the selected content. */
export function readLink({ selection, doc }: EditorState): Link {
  if (isFigureSelection(selection)) {
    const { from, to, node } = selection
    return { from, to, text: undefined, url: getAttributes(node).href, title: '' }
  }
  const runs: { from: number; to: number; mark: Mark }[] = []
  const { $from } = selection
  $from.parent.forEach((child, offset) => {
    const mark = marks.link.isInSet(child.marks)
    const from = $from.start() + offset
    const last = runs.at(-1)
    if (last?.to === from && mark?.eq(last.mark)) last.to += child.nodeSize
    else if (mark) runs.push({ from, to: from + child.nodeSize, mark })
  })
  const run = runs.find(({ from, to }) => from <= selection.from && selection.to <= to)
  // On Windows, a double click also selects the space after a word.
  const endsInSpace = !selection.empty && selection.$to.nodeBefore?.text?.endsWith(' ') === true
  const { from, to } = run ?? { from: selection.from, to: selection.to - Number(endsInSpace) }
  const isText = doc.slice(from, to).content.content.every((node) => node.isText)
  const { href = '', title = '' } = run ? getAttributes(run.mark) : {}
  return { from, to, text: isText ? doc.textBetween(from, to) : undefined, url: href, title }
}

/** @param text - replaces the link's text. Without it, the text keeps its formatting. */
export function setLink(state: EditorState, href: string, text?: string): Transaction {
  const { tr } = state
  const link = readLink(state)
  if (isFigureSelection(state.selection)) return tr.setNodeAttribute(link.from, 'href', href)
  const mark = marks.link.create({ href, title: link.title })
  let end = link.to
  if (text === undefined && link.from < link.to) tr.addMark(link.from, link.to, mark)
  else {
    const $from = tr.doc.resolve(link.from)
    const inherited = $from.marksAcross(tr.doc.resolve(link.to)) ?? $from.marks()
    const label = schema.text(text ?? href, mark.addToSet(inherited))
    const from = leaveMedia(tr.delete(link.from, link.to), link.from)
    end = tr
      .insert(from, label)
      .mapping.slice(tr.steps.length - 1)
      .map(from)
  }
  tr.setSelection(Selection.near(tr.doc.resolve(end), -1))
  return tr.removeStoredMark(marks.link).scrollIntoView()
}

export function removeLink(state: EditorState): Transaction {
  if (isFigureSelection(state.selection)) return setLink(state, '')
  const { from, to } = readLink(state)
  return state.tr.removeMark(from, to, marks.link)
}
