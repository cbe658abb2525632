/** Corrections for keystrokes that would otherwise form Markdown that the author did not intend. */

import type { Transaction, TransactionSpec } from '@codemirror/state'

import type { TextChange } from '../shared/text-change.ts'
import {
  isEditingSource,
  newParagraph,
  pendingFormats,
  setNewParagraph,
  sourceMode,
} from './editing-state.ts'
import { findSpans } from './inline-model.ts'
import { isInSourceBlock } from './language.ts'
import { addedItem, setAddedItem } from './line-breaks.ts'
import { isList, readLine } from './lines.ts'
import { nestItem } from './list-nesting.ts'
import { endsInLiteral } from './syntax.ts'

type InputRule = (transaction: Transaction, change: TextChange) => TransactionSpec | undefined

/** Markdown that must directly follow the line above: an underline, a table's delimiter row, a definition, attributes. */
const attachedLine = /^(?:===|---|\|? ?:?-+:? ?\||: |\{[:.#])$/

/** Removes the blank line that a single Enter added, once the next line turns out to be such Markdown. */
function attachLine({
  startState,
  newDoc,
  newSelection,
  changes,
}: Transaction): TransactionSpec | undefined {
  const start = startState.field(newParagraph)
  if (start === null || start < 2 || newDoc.sliceString(start - 2, start) !== '\n\n')
    return undefined
  const { head } = newSelection.main
  const [typed, above] = [newDoc.sliceString(start, head), newDoc.lineAt(start - 2).text]
  const isGallery = /^\[?!\[$/.test(typed) && /^\[?!\[/.test(above)
  if (!attachedLine.test(typed) && !isGallery) return undefined
  return {
    changes: [changes, { from: start - 1, to: start }],
    selection: { anchor: head - 1 },
    effects: setNewParagraph.of(null),
  }
}

/** A typed list marker, quote marker or pipe replaces the marker or table row that Enter has added. */
const replaceAddedMarker: InputRule = ({ startState: state }, { from, insert }) => {
  const start = state.field(addedItem)
  const line = state.doc.lineAt(from)
  if (start === null || start < line.from || start > from) return undefined
  const replace = (to: number, marker: string): TransactionSpec => ({
    changes: { from: line.from, to, insert: marker },
    selection: { anchor: line.from + marker.length },
    effects: setAddedItem.of(null),
  })
  if (insert === '|' && /^\|(?: {2}\|)+$/.test(line.text)) return replace(line.to, insert)
  const [added, typed] = [state.sliceDoc(line.from, start), state.sliceDoc(start, from) + insert]
  const [quote = ''] = /^(?:> ?)*/.exec(added) ?? []
  if (typed === '> ' && quote !== '') return replace(from, typed)
  const isItem = /^ *(?:[-*+]|\d+[.)]) (?:\[ \] )?$/.test(added.slice(quote.length))
  return isItem && /^ *(?:[-*+]|\d{1,3}[.)]) $/.test(typed)
    ? replace(from, quote + typed)
    : undefined
}

/** A leading space nests a list item. In a paragraph, four would start a code block, so that takes two Enters. */
const indentLine: InputRule = ({ startState: state }, { from, insert }) => {
  if (insert !== ' ' || isEditingSource(state) || isInSourceBlock(state, from)) return undefined
  const line = readLine(state, from)
  if (from !== line.content.from || line.isContinuation) return undefined
  if (line.marker === '')
    return !line.isEmpty || from === 0 || from === state.field(newParagraph) ? {} : undefined
  if (!isList(line) || line.isEmpty) return undefined
  return (line.marker.startsWith(' ') ? undefined : nestItem(state, 1)) ?? {}
}

/** Escapes a delimiter inside a word once it pairs up with one in another word, or in a product such as `2*3*4`. */
const escapeStrayDelimiter: InputRule = (transaction, { from, insert }) => {
  const { startState: state } = transaction
  if (!/^[*`]$/.test(insert) || state.field(sourceMode) || state.field(pendingFormats)?.length)
    return undefined
  const to = from + 1
  const span = findSpans(transaction.state, { from, to }).find((each) => each.to === to)
  if (span === undefined) return undefined
  const before = state.sliceDoc(state.doc.lineAt(span.from).from, span.content.from)
  const [, run] = /[\p{Lu}\p{Ll}\d](?:\\\*)*(\*+|`)$/u.exec(before) ?? []
  if (run === undefined || endsInLiteral(before.slice(0, -run.length))) return undefined
  if (!/^\d|\s/.test(state.sliceDoc(span.content.from, span.content.to))) return undefined
  const escapes = Array.from(run, (_, at) => ({ from: span.content.from - at - 1, insert: '\\' }))
  return {
    changes: [escapes, { from, insert }],
    selection: { anchor: to + run.length },
  }
}

/** @returns what to do instead of the keystroke, if a rule applies. */
export const applyInputRules: InputRule = (transaction, change) => {
  if (change.from < change.to) return undefined
  return (
    attachLine(transaction) ??
    replaceAddedMarker(transaction, change) ??
    indentLine(transaction, change) ??
    escapeStrayDelimiter(transaction, change)
  )
}
