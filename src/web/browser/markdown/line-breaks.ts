/** Enter starts a paragraph, list item or table row. Shift+Enter breaks the line. */

import {
  StateEffect,
  StateField,
  type EditorState,
  type StateCommand,
  type TransactionSpec,
} from '@codemirror/state'

import { setBlockFormat } from './block-formats.ts'
import {
  applyFormat,
  newParagraph,
  pendingFormats,
  setNewParagraph,
  setPendingFormats,
  sourceMode,
  type CommandTarget,
} from './editing-state.ts'
import { isImageLine } from './images.ts'
import { replaceCharacters, type Edit } from './inline-edits.ts'
import { isEmphasis, readAround } from './inline-model.ts'
import { isInCodeBlock, isInSourceBlock } from './language.ts'
import {
  endsWithBreak,
  hardBreak,
  isList,
  readLine,
  separate,
  toIndent,
  type Line,
} from './lines.ts'
import { nestItem } from './list-nesting.ts'
import {
  clampToContent,
  hasText,
  replaceRange,
  replaceWithStructure,
  trimSelection,
} from './replace-range.ts'
import { blockSeparator, isTableRow, nextMarker } from './syntax.ts'

export const setAddedItem = StateEffect.define<number | null>()

/** The position of the item that Enter added last. */
export const addedItem = StateField.define<number | null>({
  create: () => null,
  update(position, { effects, changes }) {
    for (const effect of effects) if (effect.is(setAddedItem)) return effect.value
    return position === null ? null : changes.mapPos(position)
  },
})

/** Removes the item that Enter added last, if it is still empty. */
export function removeEmptyItem(target: CommandTarget): void {
  const { state } = target
  const position = state.field(addedItem)
  if (position === null) return
  const { from, to, text } = state.doc.lineAt(position)
  const start = from - (state.sliceDoc(Math.max(0, from - 3), from) === '\n>\n' ? 3 : 1)
  const changes = from > 0 && nextMarker(text) === '' ? { from: start, to } : []
  target.dispatch(state.update({ changes, effects: setAddedItem.of(null) }))
}

function continueTable(state: EditorState): TransactionSpec {
  const { from, to, text } = state.doc.lineAt(state.selection.main.head)
  const row = nextMarker(text)
  if (row) {
    const selection = { anchor: to + '\n| '.length }
    return {
      changes: { from: to, insert: `\n${row}` },
      selection,
      effects: setAddedItem.of(to + 1),
    }
  }
  // Without a blank line, the following text would belong to the table.
  const insert = blockSeparator(state.sliceDoc(0, from))
  return { changes: { from, to, insert }, selection: { anchor: from + insert.length } }
}

/** Splits the line at the caret, and drops the spaces after it. A new block replaces a line break before the caret. */
function split(state: EditorState, line: Line, separator: string): Edit {
  let from = clampToContent(line, state.selection.main.head)
  let to = from
  for (const { role, source } of readAround(state, from).after) {
    if (role !== 'space' || source.to > line.content.to) break
    to = source.to
  }
  if (!separator.startsWith(hardBreak)) {
    if (line.isContinuation && !hasText(state, line.from, from)) from = line.from - 1
    const start = readLine(state, from).content.from
    from -= / {2,}$|\\$/.exec(state.sliceDoc(start, from))?.[0].length ?? 0
  }
  return replaceCharacters(state, [replaceWithStructure(from, to, separator)])
}

function breakLine(state: EditorState, line: Line): TransactionSpec | undefined {
  const { head } = state.selection.main
  if (line.format === 'heading' || isImageLine(state, line) || !hasText(state, line.from, head))
    return startBlock(state, line)
  return split(state, line, hardBreak + toIndent(line.marker))
}

function startBlock(state: EditorState, line: Line): TransactionSpec | undefined {
  const { head } = state.selection.main
  const { text } = state.doc.lineAt(head)
  if (!line.isContinuation && (line.isEmpty || nextMarker(text) === '')) {
    if (!line.isEmpty) return { changes: { from: line.from, to: line.to, insert: '\n' } }
    if (line.format !== 'paragraph')
      return nestItem(state, -1) ?? setBlockFormat(state, 'paragraph')
    return undefined
  }
  if (isList(line) || line.format === 'quote') {
    const checkbox = /^\[[ x]\] /i.test(state.sliceDoc(line.content.from, line.to)) ? '[ ] ' : ''
    const marker = line.marker
      .replace(/(?:[-*+]|\d+[.)])(?=\s+\S)/g, toIndent)
      .replace(/\d+/, (number) => String(Number(number) + 1))
    const edit = split(state, line, separate(line, line) + marker + checkbox)
    return { ...edit, effects: setAddedItem.of(edit.selection.main.head) }
  }
  if (state.field(sourceMode)) return undefined
  if (line.format === 'heading' && !hasText(state, line.from, head))
    return { changes: { from: line.from, insert: '\n\n' }, selection: { anchor: head + 2 } }
  // The user has typed Markdown's line break.
  if (head === line.to && endsWithBreak(text)) return undefined
  const edit = split(state, line, '\n\n')
  return { ...edit, effects: setNewParagraph.of(edit.selection.main.head), userEvent: 'input' }
}

function createCommand(inProse: typeof startBlock): StateCommand {
  return (target) => {
    const { main } = target.state.selection
    if (isInCodeBlock(target.state)) return false
    if (main.empty && inProse === startBlock && isTableRow(target.state.doc.lineAt(main.head).text))
      return applyFormat(target, continueTable(target.state))
    if (isInSourceBlock(target.state, main.from)) return false
    // Somebody who types Markdown presses Enter twice for one paragraph.
    if (main.empty && target.state.field(newParagraph) === main.head)
      return applyFormat(target, { effects: setNewParagraph.of(null) })
    const deletion = main.empty
      ? {}
      : replaceRange(target.state, trimSelection(target.state, main), [])
    const { state, changes } = target.state.update(deletion)
    const spec = inProse(state, readLine(state, state.selection.main.head))
    if (spec === undefined) return false
    const result = state.update(spec)
    // Bold and italic stay on until the author turns them off.
    const pending = target.state.field(pendingFormats)?.filter(isEmphasis) ?? []
    return applyFormat(target, {
      ...spec,
      changes: changes.compose(result.changes),
      selection: result.newSelection,
      effects: result.effects.concat(pending.length > 0 ? setPendingFormats.of(pending) : []),
    })
  }
}

export const insertParagraph = createCommand(startBlock)
export const insertLineBreak = createCommand(breakLine)
