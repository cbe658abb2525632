/** Enter starts a paragraph, list item or table row. Shift+Enter breaks the line. */

import {
  chainCommands,
  createParagraphNear,
  lift,
  newlineInCode,
  splitBlock,
} from 'prosemirror-commands'
import { undoInputRule } from 'prosemirror-inputrules'
import type { Mark } from 'prosemirror-model'
import { splitListItem } from 'prosemirror-schema-list'
import { NodeSelection, type Command, type Transaction } from 'prosemirror-state'

import { leaveCaption } from '../content/figures.ts'
import { marks, nodes } from '../schema.ts'
import { convertOpeningFence, insertCodeLine } from './code-blocks.ts'
import { insertDivider } from './commands.ts'
import {
  applyCommand,
  insertParagraph,
  isAtEdge,
  isCallout,
  isEmptyParagraph,
  placeCaret,
  readText,
  toCommand,
  type Edit,
} from './edits.ts'
import { isBesideMarker, isTask, outdentItem } from './lists.ts'
import { goToEnd } from './navigation.ts'
import { convertDelimiterRow, convertHeaderRow } from './pipe-tables.ts'
import { goToNextRow } from './tables.ts'

/** Bold, italic and strikethrough continue on the next line. */
function readEmphasis({ storedMarks, selection }: Transaction): readonly Mark[] {
  const active = storedMarks ?? selection.$from.marks()
  return active.filter(({ type }) => type !== marks.link && type !== marks.code)
}

/** Deletes selected text, and a single space that would start the next line. Several spaces are indentation. */
function prepareSplit(tr: Transaction): void {
  if (tr.selection instanceof NodeSelection) placeCaret(tr, tr.selection.to)
  else if (!tr.selection.empty) tr.deleteSelection()
  const { parent, parentOffset, pos } = tr.selection.$from
  if (parent.isTextblock && /^ (?! )/.test(readText(parent).slice(parentOffset)))
    tr.delete(pos, pos + 1)
}

/** A typed divider, callout marker or closing fence has already started the paragraph that the next Enter is meant for. */
const skipAfterRule: Command = (state, dispatch) => {
  const { $from } = state.selection
  if (!undoInputRule(state) || !isEmptyParagraph($from.parent)) return false
  if ($from.index(-1) === 0 && !isCallout($from.node(-1))) return false
  dispatch?.(state.tr.setSelection(state.selection))
  return true
}

/** Unlike `---`, these could also start bold text, so they wait for Enter. */
const convertDivider: Edit = (tr) => {
  const { $from } = tr.selection
  // The start of `* * *` has already become a list marker.
  const pattern = isBesideMarker($from) ? /^\*$/ : /^(?:\*{3,}|_{3,}) *$/
  if ($from.parent.type !== nodes.paragraph || !pattern.test(readText($from.parent))) return false
  return applyCommand(tr.delete($from.start(), $from.end()), insertDivider)
}

const convertTrailingSpaces: Edit = (tr) => {
  const { parent, depth, pos } = tr.selection.$from
  if (depth > 1 || parent.type !== nodes.paragraph || !/\S {2}$/.test(readText(parent)))
    return false
  return tr.replaceWith(pos - 2, pos, nodes.lineBreak.create()).docChanged
}

const convertLine = toCommand((tr) => {
  const { $from, empty } = tr.selection
  if (!empty || !$from.parent.isTextblock || !isAtEdge($from, 1)) return false
  return (
    convertOpeningFence(tr) ||
    convertHeaderRow(tr) ||
    convertDelimiterRow(tr) ||
    convertDivider(tr) ||
    convertTrailingSpaces(tr)
  )
})

/** In an empty paragraph, leaves the list, quote or footnote. */
const leaveContainer = toCommand((tr) => {
  const { $from, empty } = tr.selection
  if (!empty || $from.depth < 2 || !isEmptyParagraph($from.parent)) return false
  if (isBesideMarker($from)) return applyCommand(tr, outdentItem)
  const { type } = $from.node(-1)
  if (type === nodes.item) return tr.split($from.before()).docChanged
  if (type !== nodes.footnote) return applyCommand(tr, lift)
  if ($from.index(-1) > 0) tr.delete($from.before(), $from.after())
  applyCommand(tr, goToEnd)
  return (
    isEmptyParagraph(tr.selection.$from.parent) || insertParagraph(tr, tr.selection.$from.after())
  )
})

function splitItem(tr: Transaction): boolean {
  const { $from } = tr.selection
  if ($from.depth < 2 || $from.node(-1).type !== nodes.item) return false
  const attributes = { checked: isTask($from.node(-1)) ? false : null }
  // A completed task stays completed when an item is added above it.
  if (isBesideMarker($from) && isAtEdge($from, -1))
    return tr.insert($from.before(-1), nodes.item.create(attributes, nodes.paragraph.create()))
      .docChanged
  return applyCommand(tr, splitListItem(nodes.item, attributes))
}

const splitParagraph = toCommand((tr) => {
  const emphasis = readEmphasis(tr)
  prepareSplit(tr)
  // The new paragraph replaces a line break next to the caret.
  const { nodeBefore, nodeAfter, pos } = tr.selection.$from
  if (nodeBefore?.type === nodes.lineBreak) tr.delete(pos - 1, pos)
  else if (nodeAfter?.type === nodes.lineBreak) tr.delete(pos, pos + 1)
  if (!splitItem(tr)) applyCommand(tr, splitBlock)
  if (isEmptyParagraph(tr.selection.$from.parent)) tr.ensureMarks(emphasis)
  return true
})

export const startBlock: Command = chainCommands(
  leaveCaption,
  skipAfterRule,
  convertLine,
  goToNextRow,
  insertCodeLine,
  createParagraphNear,
  leaveContainer,
  splitParagraph,
)

const insertLineBreak = toCommand((tr) => {
  const emphasis = readEmphasis(tr)
  prepareSplit(tr)
  const { type } = tr.selection.$from.parent
  if (![nodes.paragraph, nodes.cell, nodes.figure].includes(type)) return false
  tr.replaceSelectionWith(nodes.lineBreak.create(), false).ensureMarks(emphasis)
  return true
})

export const breakLine: Command = chainCommands(newlineInCode, insertLineBreak, startBlock)
