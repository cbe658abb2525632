/** Ways out of tables, code, links and other formats that would otherwise hold the caret. */

import { GapCursor } from 'prosemirror-gapcursor'
import type { Mark, MarkType, ResolvedPos } from 'prosemirror-model'
import {
  AllSelection,
  NodeSelection,
  Plugin,
  Selection,
  TextSelection,
  type Command,
  type EditorState,
  type Transaction,
} from 'prosemirror-state'

import { isComposing } from '../../shared/dom.ts'
import { isTextParagraph } from '../content/media.ts'
import { marks, nodes } from '../schema.ts'
import {
  findAncestor,
  insertParagraph,
  isAtEdge,
  placeCaret,
  readText,
  toCommand,
  type Direction,
  type Located,
} from './edits.ts'
import { findBodyEnd, isLinkDefinitions } from './footnotes.ts'
import { goToAdjacentRow } from './tables.ts'

/** The blocks that Enter does not split into paragraphs. */
const enclosedTypes = [nodes.table, nodes.gallery, nodes.codeBlock, nodes.source, nodes.divider]

export function findEnclosedBlock(selection: Selection): Located | undefined {
  const isBlock =
    selection instanceof NodeSelection &&
    selection.node.isBlock &&
    selection.node.type !== nodes.figure
  return isBlock ? selection : findAncestor(selection.$head, ...enclosedTypes)
}

/** Moves to the adjacent text, or to a gap cursor if there is none. At the end of the post, adds a paragraph. */
function moveOut(tr: Transaction, block: Located, direction: Direction): true {
  const $edge = tr.doc.resolve(direction < 0 ? block.from : block.to)
  const adjacent = Selection.findFrom($edge, direction)
  const end = findBodyEnd(tr.doc)
  if (direction > 0 && $edge.pos <= end && (adjacent?.from ?? end) >= end)
    return insertParagraph(tr, end)
  tr.setSelection(adjacent && !findEnclosedBlock(adjacent) ? adjacent : new GapCursor($edge))
  return true
}

export const leaveBlock: Command = toCommand((tr) => {
  const block = findEnclosedBlock(tr.selection)
  return block !== undefined && moveOut(tr, block, 1)
})

/** prosemirror-tables handles arrow keys only in cells that contain paragraphs. */
export function moveVertically(direction: Direction): Command {
  return (state, dispatch, view) => {
    const block = findEnclosedBlock(state.selection)
    if (!block) return false
    const isOnLastLine =
      !state.selection.$head.parent.isTextblock ||
      view?.endOfTextblock(direction < 0 ? 'up' : 'down')
    if (!isOnLastLine) return false
    return (
      goToAdjacentRow(direction)(state, dispatch) ||
      toCommand((tr) => moveOut(tr, block, direction))(state, dispatch)
    )
  }
}

/** From an empty last line, Firefox's own caret would skip the line above. */
export const leaveEmptyLastLine: Command = toCommand((tr) => {
  const { $head, empty } = tr.selection
  if (!empty || $head.nodeBefore?.type !== nodes.lineBreak || !isAtEdge($head, 1)) return false
  return placeCaret(tr, $head.start() + readText($head.parent).slice(0, -1).lastIndexOf('\n') + 1)
})

/** Steps to the adjacent block where Firefox's own caret would skip a table, or an inline leaf at the block's edge. */
export const crossBlockBoundary = (direction: Direction): Command =>
  toCommand((tr) => {
    const { $head, empty } = tr.selection
    if (!empty || !$head.parent.isTextblock || !isAtEdge($head, direction)) return false
    const table = findAncestor($head, nodes.table)
    const next = Selection.findFrom(tr.doc.resolve($head.pos + direction), direction)
    const nextTable = next && findAncestor(next.$head, nodes.table)
    if (table && table.from !== nextTable?.from) return moveOut(tr, table, direction)
    if (!next?.empty) return false
    const first = direction < 0 ? next.$head.nodeBefore : next.$head.nodeAfter
    return (Boolean(nextTable) || first?.isText === false) && placeCaret(tr, next.head)
  })

/** The active mark of this type, if the caret is at its start or end. */
function findMarkAtEdge({ selection, storedMarks }: EditorState, type: MarkType): Mark | undefined {
  const { $from, empty } = selection
  const mark = type.isInSet(storedMarks ?? $from.marks())
  const sides = [$from.nodeBefore, $from.nodeAfter].filter((node) =>
    mark?.isInSet(node?.marks ?? []),
  )
  return empty && sides.length === 1 ? mark : undefined
}

/** At the edge of a block, there is no unformatted text to move to, so an arrow key first leaves code or a link. */
export function leaveMark(side: 'left' | 'right'): Command {
  return (state, dispatch, view) => {
    const link = isAtEdge(state.selection.$from, -1) ? undefined : findMarkAtEdge(state, marks.link)
    const mark = findMarkAtEdge(state, marks.code) ?? link
    const isBeforeBreak =
      side === 'right' && state.selection.$from.nodeAfter?.type === nodes.lineBreak
    if (!mark || !(isBeforeBreak || view?.endOfTextblock(side))) return false
    dispatch?.(state.tr.removeStoredMark(mark))
    return true
  }
}

/** Only letters and digits extend a link, so that its last word can be retyped. A backtick ends inline code. */
export const markEnding: Plugin = new Plugin({
  props: {
    handleTextInput(view, from, to, text) {
      const { state } = view
      if (view.composing || from !== to || from !== state.selection.from) return false
      const isAtStart = isAtEdge(state.selection.$from, -1)
      if (text === '`' && !isAtStart && findMarkAtEdge(state, marks.code)) {
        view.dispatch(state.tr.removeStoredMark(marks.code))
        return true
      }
      if (!findMarkAtEdge(state, marks.link)) return false
      if (!isAtStart && /^[\p{L}\p{M}\p{N}]/u.test(text)) return false
      view.dispatch(state.tr.removeStoredMark(marks.link).insertText(text).scrollIntoView())
      return true
    },
  },
})

/** The arrow keys stop on a divider or between blocks. Typing there starts a paragraph and replaces nothing. */
const moveToParagraph = toCommand((tr) => {
  const { selection } = tr
  const isOnDivider = selection instanceof NodeSelection && selection.node.type === nodes.divider
  return (isOnDivider || selection instanceof GapCursor) && insertParagraph(tr, selection.to)
})

/** Provides a paragraph for typing when whole blocks are selected. */
export const typingOnBlocks: Plugin = new Plugin({
  props: {
    handleTextInput: (view, _from, _to, text) =>
      moveToParagraph(view.state, (tr) => view.dispatch(tr.insertText(text))),
    handleDOMEvents: {
      // Changing the document once a composition has started would end it. On-screen keyboards send no `code`.
      keydown({ state, dispatch }, event) {
        if (event.key !== 'Dead' && !(isComposing(event) && event.code !== '')) return
        if (state.selection instanceof AllSelection) dispatch(state.tr.deleteSelection())
        else moveToParagraph(state, dispatch)
      },
    },
  },
})

/** Continues the post after its last block, in a new paragraph unless it ends with one that can take text. */
export const goToEnd: Command = toCommand((tr) => {
  const end = findBodyEnd(tr.doc)
  const last = tr.doc.resolve(end).nodeBefore
  const isText = last !== null && isTextParagraph(last)
  return isText ? placeCaret(tr, end, -1) : insertParagraph(tr, end)
})

/** The browser's own caret would land in the middle of a collapsed URL. Left and Right still enter the block. */
export function skipLinkDefinitions(direction: Direction): Command {
  return (state, dispatch, view) => {
    const findAdjacent = ($in: ResolvedPos) =>
      Selection.findFrom(state.doc.resolve(direction < 0 ? $in.before() : $in.after()), direction)
    const { $head } = state.selection
    const next = $head.parent.isTextblock && findAdjacent($head)
    if (!next || !isLinkDefinitions(next.$head.parent)) return false
    if (!view?.endOfTextblock(direction < 0 ? 'up' : 'down')) return false
    const edge = TextSelection.create(state.doc, direction < 0 ? $head.start() : $head.end())
    dispatch?.(state.tr.setSelection(findAdjacent(next.$head) ?? edge).scrollIntoView())
    return true
  }
}

/** Goes to the start or end of the text, where the browser's own caret would enter link definitions. */
export const jumpToEdge = (direction: Direction, extendsSelection = false): Command =>
  toCommand((tr) => {
    const { doc, selection } = tr
    if (!isLinkDefinitions(direction < 0 ? doc.firstChild : doc.lastChild)) return false
    const $edge = doc.resolve(direction < 0 ? doc.child(0).nodeSize : findBodyEnd(doc))
    const target = Selection.findFrom($edge, -direction)
    if (!target) return false
    tr.setSelection(
      extendsSelection ? TextSelection.between(selection.$anchor, target.$head) : target,
    )
    return true
  })
