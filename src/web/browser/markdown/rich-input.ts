/** Reinterprets typing, pasting, dropping and deleting as edits of rich text. Remote changes and undo pass unchanged. */

import {
  EditorSelection,
  EditorState,
  Transaction,
  type Extension,
  type TransactionSpec,
} from '@codemirror/state'

import type { TextChange } from '../shared/text-change.ts'
import { composition, isComposed } from './composition.ts'
import { deleteAtCaret, deleteRange } from './deletion.ts'
import {
  editingState,
  isEditingSource,
  pendingFormats,
  reveal,
  setPendingFormats,
} from './editing-state.ts'
import { findImage } from './images.ts'
import { parseCharacters, replaceCharacters, toMarkdown } from './inline-edits.ts'
import {
  createStructure,
  createText,
  findSpans,
  inheritFormats,
  readSelected,
} from './inline-model.ts'
import { applyInputRules } from './input-rules.ts'
import {
  findNode,
  isInCodeBlock,
  isInSourceBlock,
  markdownLanguage,
  type TextRange,
} from './language.ts'
import { addedItem } from './line-breaks.ts'
import { readLine } from './lines.ts'
import { convertPlainText } from './pasted-text.ts'
import { clampToContent, findPadding, replaceRange, trimSelection } from './replace-range.ts'

/** The element whose hidden source overlaps the range. For an empty range, it must contain it. */
function findSourceElement(state: EditorState, { from, to }: TextRange): TextRange | undefined {
  const overlaps = (start: number, end: number): boolean => start < to && from < end
  const span = findSpans(state, { from, to }).find(
    (each) => overlaps(each.from, each.content.from) || overlaps(each.content.to, each.to),
  )
  const element = span ?? findImage(state, to) ?? findNode(state, to, /^Escape$/)
  return element && overlaps(element.from, element.to)
    ? { from: element.from, to: element.to }
    : undefined
}

/** Whether the source can be changed as it is, because no delimiter, marker or other block is involved. */
function isPlainChange(state: EditorState, { from, to }: TextRange): boolean {
  const { content } = readLine(state, from)
  if (from < content.from || to > content.to) return false
  if (/[*_~`[\])<>\\]/.test(state.sliceDoc(Math.max(0, from - 1), to + 1))) return false
  return from < to || findPadding(state, from).join('') === ''
}

function typeText(transaction: Transaction, change: TextChange): TransactionSpec | undefined {
  const { startState: state, changes, newSelection: selection } = transaction
  const { from, insert } = change
  const corrected = applyInputRules(transaction, change)
  if (corrected) return corrected
  const pending = state.field(pendingFormats)
  const isSource = isEditingSource(state) || isInSourceBlock(state, from)
  const mayBeMarkdown =
    isSource || /[!-/:-@[-`{-~]/.test(insert) || state.sliceDoc(from - 1, from) === '('
  if (!pending?.length && from === change.to && mayBeMarkdown) {
    const element = findSourceElement(transaction.state, { from, to: from + insert.length })
    // An exclamation mark in front of a link is punctuation.
    if (element && insert !== '!') return { changes, selection, effects: reveal.of(element) }
  }
  if (pending === undefined && (isSource || isPlainChange(state, change))) return undefined
  if (isInCodeBlock(state, from)) return undefined
  const range = trimSelection(state, change)
  const applied = pending ?? inheritFormats(state, range)
  const edit = replaceRange(state, range, createText(insert, applied))
  const isPending = applied.length > 0 || insert.trim() === ''
  return { ...edit, effects: isPending ? setPendingFormats.of(applied) : [] }
}

/** Inserts Markdown from the clipboard. Plain text takes the formats around it. */
export function insertMarkdown(
  state: EditorState,
  target: TextRange,
  markdown: string,
): TransactionSpec {
  const { from, to } = target
  if (isEditingSource(state) || isInSourceBlock(state, from) || to - from === state.doc.length)
    return {
      changes: { from, to, insert: markdown },
      selection: { anchor: from + markdown.length },
    }
  const range = trimSelection(state, target)
  if (markdown.includes('\n')) return replaceRange(state, range, createStructure(markdown))
  const characters = parseCharacters(markdown)
  const applied = state.field(pendingFormats) ?? inheritFormats(state, range)
  const isPlain = characters.every(
    (each) => each.formats.length === 0 && !/^[!\\]./.test(each.text),
  )
  const isLiteral = isPlain || applied.some(({ type }) => type === 'code')
  if (isLiteral) return replaceRange(state, range, createText(markdown, applied))
  const isBesideFormats = findSpans(state, range).length > 0
  return replaceRange(state, range, isBesideFormats ? characters : createStructure(markdown))
}

/** Completes the delimiters of spans that are only partly selected. */
export function copySelection(text: string, state: EditorState): string {
  const { main } = state.selection
  if (main.empty || isEditingSource(state) || isInSourceBlock(state, main.from)) return text
  const isPartial = findSpans(state, main).some(({ from, to }) => from < main.from || to > main.to)
  return isPartial ? toMarkdown(readSelected(state, main)) : text
}

function deleteText(transaction: Transaction, change: TextChange): TransactionSpec | undefined {
  const { startState: state } = transaction
  const { main } = state.selection
  const isSource = isInSourceBlock(state, main.from) && isInSourceBlock(state, main.to)
  if (isEditingSource(state) || isSource) return undefined
  const isAtCaret = main.empty && (main.head === change.from || main.head === change.to)
  if (isAtCaret && !transaction.isUserEvent('delete.cut')) return deleteAtCaret(state, change)
  const [first, last] = [state.doc.lineAt(change.from), state.doc.lineAt(change.to)]
  // Whole lines go together with their markers.
  if (first.from === change.from && last.from === change.to)
    return replaceCharacters(state, [{ ...change, insert: [] }])
  return deleteRange(state, trimSelection(state, change))
}

function moveText(state: EditorState, changes: readonly TextChange[]): TransactionSpec | undefined {
  const [removed, added] = [
    changes.find(({ insert }) => !insert),
    changes.find(({ insert }) => insert),
  ]
  if (!removed || !added || isEditingSource(state)) return undefined
  const removal = state.update(replaceRange(state, trimSelection(state, removed), []))
  const from = removal.changes.mapPos(added.from)
  const result = removal.state.update(
    insertMarkdown(removal.state, { from, to: from }, added.insert),
  )
  return { changes: removal.changes.compose(result.changes), selection: result.newSelection }
}

function reinterpret(transaction: Transaction): TransactionSpec | undefined {
  const { startState: state } = transaction
  const changes: TextChange[] = []
  transaction.changes.iterChanges((from, to, _from, _to, text) =>
    changes.push({ from, to, insert: text.toString() }),
  )
  const [change] = changes
  if (transaction.isUserEvent('move.drop')) return moveText(state, changes)
  if (change === undefined || changes.length > 1) return undefined
  const { from, to, insert } = change
  if (transaction.isUserEvent('input.paste') || transaction.isUserEvent('input.drop'))
    return insertMarkdown(state, change, convertPlainText(state, from, insert))
  const replacesAll = to > 0 && to - from === state.doc.length && !state.selection.main.empty
  if (replacesAll || insert.includes('\n')) return undefined
  return (insert === '' ? deleteText : typeText)(transaction, change)
}

/** Keeps the caret out of block markers, and shows hidden source that a search has found. */
function adjustSelection(transaction: Transaction): TransactionSpec {
  const { startState: state, newSelection } = transaction
  const { main } = newSelection
  if (transaction.isUserEvent('select.search')) {
    const element = findSourceElement(state, main)
    return { effects: element ? reveal.of(element) : [] }
  }
  if (!main.empty || isEditingSource(state) || isInSourceBlock(state, main.head)) return {}
  const head = clampToContent(readLine(state, main.head), main.head)
  if (head === main.head) return {}
  return {
    selection: EditorSelection.create([
      EditorSelection.cursor(head, 0, undefined, main.goalColumn),
    ]),
  }
}

const inputFilter = EditorState.transactionFilter.of((transaction) => {
  const userEvent = transaction.annotation(Transaction.userEvent) ?? ''
  if (!transaction.docChanged)
    return transaction.isUserEvent('select')
      ? [transaction, adjustSelection(transaction)]
      : transaction
  if (isComposed(transaction)) return transaction
  const spec =
    /^(?:input\.(?:type|paste|drop)|delete|move\.drop)/.test(userEvent) && reinterpret(transaction)
  return spec ? { ...spec, userEvent, scrollIntoView: true } : transaction
})

/** Needs no DOM. */
export const richInput: Extension = [
  markdownLanguage,
  editingState,
  addedItem,
  composition,
  inputFilter,
]
