/** Backspace and Delete remove what is displayed beside the caret, and never one delimiter of a pair. */

import { findClusterBreak, type EditorState, type TransactionSpec } from '@codemirror/state'

import { setBlockFormat } from './block-formats.ts'
import { setPendingFormats } from './editing-state.ts'
import { isImageLine } from './images.ts'
import { inheritFormats, isEmphasis, readSelected } from './inline-model.ts'
import { isInSourceBlock, type TextRange } from './language.ts'
import { isBlankLine, readAdjacent, readLine, readNeighbour, type Line } from './lines.ts'
import { nestItem } from './list-nesting.ts'
import { replaceRange } from './replace-range.ts'

/** Text that is typed next is bold or italic if the deleted text was. */
export function deleteRange(state: EditorState, range: TextRange): TransactionSpec {
  const effects = setPendingFormats.of(inheritFormats(state, range).filter(isEmphasis))
  return { ...replaceRange(state, range, []), effects }
}

function joinLines(state: EditorState, line: Line, step: -1 | 1): TransactionSpec {
  if (step < 0 && line.marker !== '' && !line.isContinuation) {
    const isInsideQuote =
      line.format === 'quote' && readAdjacent(state, line, -1)?.format === 'quote'
    if (!isInsideQuote) return nestItem(state, -1) ?? setBlockFormat(state, 'paragraph')
  }
  const other = readNeighbour(state, line, step)
  if (other === undefined) return {}
  const [upper, lower] = step < 0 ? [other, line] : [line, other]
  const moveCaret = { selection: { anchor: step < 0 ? other.content.to : other.content.from } }
  if (line.isEmpty && line.isContinuation && step < 0) {
    const from = upper.from + state.sliceDoc(upper.from, upper.to).replace(/ {2}$|\\$/, '').length
    return { changes: { from, to: line.content.to }, selection: { anchor: from } }
  }
  const [above, below] = [readAdjacent(state, upper, -1), readAdjacent(state, lower, 1)]
  // One blank line must remain between two blocks.
  if (isBlankLine(lower) && !upper.isEmpty && below && !isBlankLine(below)) return moveCaret
  if (isBlankLine(upper)) {
    const isSeparator = above !== undefined && !isBlankLine(above) && !lower.isEmpty
    const from = isSeparator ? upper.to + 1 : upper.from
    return from < lower.from ? { changes: { from, to: lower.from } } : moveCaret
  }
  if (!lower.isEmpty) {
    if (isImageLine(state, other)) return { selection: { anchor: other.from, head: other.to } }
    if (isImageLine(state, line) || isInSourceBlock(state, other.to)) return moveCaret
  }
  return replaceRange(state, { from: upper.content.to, to: lower.content.from }, [])
}

/** @param range - what the key would delete in the source: a character, a word or the rest of the line. */
export function deleteAtCaret(state: EditorState, range: TextRange): TransactionSpec {
  const { head } = state.selection.main
  const step = range.from < head ? -1 : 1
  const line = readLine(state, head)
  const side =
    step < 0 ? { from: line.content.from, to: head } : { from: head, to: line.content.to }
  const nearest = readSelected(state, side).at(step < 0 ? -1 : 0)?.source
  if (nearest === undefined) return joinLines(state, line, step)
  if (nearest.to > range.from && nearest.from < range.to)
    return deleteRange(state, {
      from: Math.max(range.from, side.from),
      to: Math.min(range.to, side.to),
    })
  const start = step < 0 ? nearest.to : nearest.from
  const end = line.from + findClusterBreak(state.doc.lineAt(head).text, start - line.from, step > 0)
  return deleteRange(state, { from: Math.min(nearest.from, end), to: Math.max(nearest.to, end) })
}
