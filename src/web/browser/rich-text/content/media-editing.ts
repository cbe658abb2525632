/** Keeps text out of paragraphs of images, where it would remove their captions from the page. */

import { chainCommands } from 'prosemirror-commands'
import { keydownHandler } from 'prosemirror-keymap'
import type { Node, ResolvedPos } from 'prosemirror-model'
import {
  NodeSelection,
  Plugin,
  Selection,
  TextSelection,
  type Command,
  type EditorState,
  type Transaction,
} from 'prosemirror-state'
import type { EditorView } from 'prosemirror-view'

import { isComposing } from '../../shared/dom.ts'
import { isAtEdge, toCommand } from '../editing/edits.ts'
import { nodes } from '../schema.ts'
import {
  canAddCaptions,
  convertToFigures,
  editCaption,
  isFigureSelection,
  selectCaption,
  separateCaption,
} from './figures.ts'
import { isDisplayFormula, isGap, isMedia, isMediaParagraph, readEmbed } from './media.ts'

export const isMediaSelection = (selection: Selection): selection is NodeSelection =>
  selection instanceof NodeSelection && isMedia(selection.node)

/** @returns the position in an empty paragraph above or below the images, or the same position if it is in text. */
export function leaveMedia(tr: Transaction, position: number): number {
  const $position = tr.doc.resolve(position)
  if (!isMediaParagraph($position.parent) && $position.parent.type !== nodes.gallery)
    return position
  const boundary = $position.parentOffset === 0 ? $position.before() : $position.after()
  const empty = nodes.paragraph.create()
  if (!tr.doc.nodeAt(boundary)?.eq(empty)) tr.insert(boundary, empty)
  return boundary + 1
}

/** @returns undefined if text can be typed at the selection. */
function moveCaretToText(state: EditorState): Transaction | undefined {
  const { selection } = state
  const isBeside = selection.empty && isMediaParagraph(selection.$to.parent)
  const isOnFormula = selection instanceof NodeSelection && isDisplayFormula(selection.$to.parent)
  if (!isBeside && !isOnFormula && !isMediaSelection(selection)) return undefined
  const { tr } = state
  const position = leaveMedia(tr, selection.to)
  return tr.setSelection(TextSelection.create(tr.doc, position)).setStoredMarks(state.storedMarks)
}

const selectFigure = (tr: Transaction, $caption: ResolvedPos): Transaction =>
  tr.setSelection(NodeSelection.create(tr.doc, $caption.before())).scrollIntoView()

/** Deleting selects a figure first: from the start of its caption, or from the text beside it. */
const selectAdjacentFigure = (direction: -1 | 1): Command =>
  toCommand((tr) => {
    const { $from, empty } = tr.selection
    if (!empty || !isAtEdge($from, direction)) return false
    if ($from.parent.type === nodes.figure) {
      if (direction < 0) selectFigure(tr, $from)
      return true
    }
    if ($from.parent.type !== nodes.paragraph) return false
    if ($from.node(-1).maybeChild($from.index(-1) + direction)?.type !== nodes.gallery) return false
    selectFigure(tr, Selection.near(tr.doc.resolve($from.pos + direction), direction).$from)
    if ($from.parent.content.size === 0) tr.delete($from.before(), $from.after())
    return true
  })

/** Deleting towards an image or embed selects it first. Two paragraphs of images still join, which makes a gallery. */
function selectInsteadOfDeleting(direction: -1 | 1): Command {
  return (state, dispatch) => {
    const { $from, empty } = state.selection
    if (!empty || !$from.parent.isTextblock) return false
    const { tr } = state
    let $target = $from
    if ((direction < 0 ? $from.nodeBefore : $from.nodeAfter) === null) {
      const $boundary = tr.doc.resolve(direction < 0 ? $from.before() : $from.after())
      // At the start of a heading, list item or quote, Backspace removes that format.
      if (direction < 0 && ($from.parent.type !== nodes.paragraph || !$boundary.nodeBefore))
        return false
      $target = Selection.findFrom($boundary, direction)?.$from ?? $from
      if ($target.parent.content.size === 0 || !$target.parent.isTextblock) return false
      const hasEmbed = readEmbed($target.parent) ?? readEmbed($from.parent)
      if (!hasEmbed && isMediaParagraph($target.parent) === isMediaParagraph($from.parent))
        return false
    } else if (!isMediaParagraph($from.parent)) return false

    const next = direction < 0 ? $target.nodeBefore : $target.nodeAfter
    if (next && isMedia(next))
      tr.setSelection(NodeSelection.create(tr.doc, $target.pos + Math.min(0, direction)))
    else if ($target === $from) return false
    else if (readEmbed($target.parent))
      tr.setSelection(TextSelection.create(tr.doc, $target.start(), $target.end()))
    else tr.setSelection(new TextSelection($target))
    if ($from.parent.content.size === 0) tr.deleteRange($from.before(), $from.after())
    dispatch?.(tr.scrollIntoView())
    return true
  }
}

/** Also removes its paragraph if nothing else is in it, because that would be published as a blank line. */
export function deleteLeaf(tr: Transaction, position: number): Transaction {
  const $position = tr.doc.resolve(position)
  const { type, content } = $position.parent
  const isLast = $position.after() === tr.doc.content.size
  if (type === nodes.gallery) {
    if (content.childCount > 1)
      return tr.delete(position, $position.posAtIndex($position.index() + 1))
    return tr.replaceWith(
      $position.before(),
      $position.after(),
      isLast ? nodes.paragraph.create() : [],
    )
  }
  return type === nodes.paragraph && content.size === 1 && !isLast
    ? tr.delete($position.before(), $position.after())
    : tr.delete(position, position + 1)
}

const deleteSelectedMedia: Command = (state, dispatch) => {
  if (!isMediaSelection(state.selection)) return false
  dispatch?.(deleteLeaf(state.tr, state.selection.from).scrollIntoView())
  return true
}

const deleteTowards = (direction: -1 | 1): Command =>
  chainCommands(
    deleteSelectedMedia,
    selectAdjacentFigure(direction),
    selectInsteadOfDeleting(direction),
  )

/** Splits the caret's block wherever images meet text. The caret stays with the text. */
function separateText(tr: Transaction): Transaction {
  const { $head } = tr.selection
  if ($head.parent.type === nodes.cell || $head.parent.type === nodes.figure) return tr
  let previous: boolean | undefined
  $head.parent.forEach((child, offset) => {
    if (isGap(child)) return
    if (previous === !isMedia(child))
      tr.split(tr.mapping.map($head.start() + offset), 1, [{ type: nodes.paragraph }])
    previous = isMedia(child)
  })
  if (!tr.docChanged) return tr
  const caret = tr.mapping.map($head.pos, $head.nodeBefore?.isText ? -1 : 1)
  return tr.setSelection(TextSelection.create(tr.doc, caret))
}

/** Separates images from the text that deleting a selection has joined to them. */
function splitJoinedMedia(
  [edit]: readonly Transaction[],
  { selection }: EditorState,
  state: EditorState,
): Transaction | null {
  const { $from, $to } = selection
  if (!edit?.docChanged || !state.selection.empty || $from.sameParent($to)) return null
  const { tr } = state
  const ends = [$from.parent, $to.parent]
  if (ends.some(({ type }) => type === nodes.figure)) separateCaption(tr, selection)
  else if (ends.some(isMediaParagraph)) separateText(tr)
  return tr.docChanged ? tr : null
}

/** Up and Down stop on an image or a display formula, as they do on a divider. */
function selectVertically(direction: -1 | 1): Command {
  const isObject = (block: Node): boolean => isMediaParagraph(block) || isDisplayFormula(block)
  return ({ selection, doc, tr }, dispatch, view) => {
    const { $from } = selection
    const isCaret = selection.empty || selection instanceof NodeSelection
    const isOnFigure = $from.parent.type === nodes.gallery
    if (!isCaret || !(isOnFigure || $from.parent.isTextblock) || $from.parent.type === nodes.cell)
      return false
    const boundary = direction < 0 ? $from.before() : $from.after()
    const next = Selection.findFrom(doc.resolve(boundary), direction)
    const entersObject = next !== null && isObject(next.$from.parent)
    const isAtEdge = () => isOnFigure || view?.endOfTextblock(direction < 0 ? 'up' : 'down')
    if (!next || !(isObject($from.parent) || (entersObject && isAtEdge()))) return false
    const isSelectable = entersObject && NodeSelection.isSelectable(next.$from.parent.child(0))
    dispatch?.(
      tr
        .setSelection(isSelectable ? NodeSelection.create(doc, next.$from.start()) : next)
        .scrollIntoView(),
    )
    return true
  }
}

/** Up and Down stop on a figure's image and in its caption. */
function moveThroughFigures(direction: -1 | 1): Command {
  return (state, dispatch, view) => {
    const { selection, doc, tr } = state
    const { $from } = selection
    const isOnImage = isFigureSelection(selection)
    if (direction > 0 && editCaption(state, dispatch)) return true
    if (!isOnImage && (!$from.parent.isTextblock || $from.parent.type === nodes.cell)) return false
    const edge = direction < 0 ? $from.before() : $from.after()
    const entersOwnImage = direction < 0 && $from.parent.type === nodes.figure
    const next = entersOwnImage
      ? selection
      : Selection.findFrom(doc.resolve(isOnImage ? $from.pos : edge), direction)
    if (!next) return false
    // The binding keeps one empty caption open at a time, and a selected figure may have it.
    const opensCaption = direction < 0 && !isOnImage && canAddCaptions(next.$from)
    if (!opensCaption && next.$from.parent.type !== nodes.figure) return false
    const isAtLastLine = () =>
      selection.empty && view?.endOfTextblock(direction < 0 ? 'up' : 'down')
    if (!isMediaSelection(selection) && !isAtLastLine()) return false
    if (direction > 0 || entersOwnImage) selectFigure(tr, next.$from)
    else tr.setSelection(next)
    if (opensCaption) convertToFigures(tr, next.$from)
    dispatch?.(tr.scrollIntoView())
    return true
  }
}

function prepareComposition(view: EditorView): void {
  const tr = moveCaretToText(view.state)
  if (tr) view.dispatch(tr)
}

export const mediaEditing = new Plugin({
  appendTransaction: splitJoinedMedia,
  props: {
    handleKeyDown: keydownHandler({
      ArrowUp: chainCommands(moveThroughFigures(-1), selectVertically(-1)),
      ArrowDown: chainCommands(moveThroughFigures(1), selectVertically(1)),
      'Mod-a': selectCaption,
      Backspace: deleteTowards(-1),
      'Shift-Backspace': deleteTowards(-1),
      'Mod-Backspace': deleteTowards(-1),
      Delete: deleteTowards(1),
      'Mod-Delete': deleteTowards(1),
    }),
    handleTextInput(view, _from, _to, text) {
      const tr = moveCaretToText(view.state)
      if (tr) view.dispatch(tr.insertText(text.trimStart()).scrollIntoView())
      return tr !== undefined
    },
    handleDOMEvents: {
      // Chromium commits the first character if the caret moves any later. On-screen keyboards send no `code`.
      keydown(view, event) {
        if (event.key === 'Dead' || (isComposing(event) && event.code !== ''))
          prepareComposition(view)
      },
      compositionstart: prepareComposition,
    },
  },
})
