/** Commands for inline formats, code blocks and tables. */

import type { EditorState, StateCommand } from '@codemirror/state'

import {
  applyFormat,
  pendingFormats,
  revealed,
  setPendingFormats,
  type CommandTarget,
} from './editing-state.ts'
import { formatRange } from './inline-edits.ts'
import {
  formats,
  includesFormat,
  inheritFormats,
  readSelected,
  type Format,
} from './inline-model.ts'
import { isInCodeBlock } from './language.ts'
import { blockSeparator, nextCell, trailingEmptyItem } from './syntax.ts'

function selectedText(state: EditorState): string {
  return state.sliceDoc(state.selection.main.from, state.selection.main.to)
}

/** Returns where a block that is inserted at `position` starts, and the line breaks that must precede it. */
export function findBlockStart(
  state: EditorState,
  position: number,
): { from: number; separator: string } {
  const before = state.sliceDoc(0, position).replace(trailingEmptyItem, '')
  return { from: before.length, separator: blockSeparator(before) }
}

/** The formats that all of the selection has, or that text typed at the caret would get. */
export function readActiveFormats(state: EditorState): readonly Format[] {
  const { main } = state.selection
  if (main.empty) {
    const isAfterDelimiter = state.field(revealed)?.to === main.head
    return state.field(pendingFormats) ?? (isAfterDelimiter ? [] : inheritFormats(state, main))
  }
  const selected = readSelected(state, main).filter(({ role }) => role === 'text')
  return (selected[0]?.formats ?? []).filter((format) =>
    selected.every((each) => includesFormat(each.formats, format)),
  )
}

export function toggleInline(format: Format): StateCommand {
  return (target) => {
    const { state } = target
    const { main } = state.selection
    const active = readActiveFormats(state)
    const isSet = includesFormat(active, format)
    if (main.empty) {
      const pending = isSet
        ? active.filter(({ type }) => type !== format.type)
        : [...active, format]
      return isInCodeBlock(state) || applyFormat(target, { effects: setPendingFormats.of(pending) })
    }
    const { changes, selection } = formatRange(state, main, format.type, isSet ? undefined : format)
    const range = { from: changes.mapPos(main.from, -1), to: selection.main.head }
    const [first] = readSelected(state.update({ changes }).state, range)
    const [from, to] = [first?.source.from ?? range.from, range.to]
    const [anchor, head] = main.anchor < main.head ? [from, to] : [to, from]
    return applyFormat(target, { changes, selection: { anchor, head } })
  }
}

/** Creates a fenced block on an empty line or around several lines, and inline code otherwise. */
export const toggleCode: StateCommand = (target) => {
  const { state } = target
  const { from, to } = state.selection.main
  const text = selectedText(state)
  if (state.doc.lineAt(from).length > 0 && !text.includes('\n'))
    return toggleInline(formats.code)(target)
  const before = (text === '' ? '' : blockSeparator(state.sliceDoc(0, from))) + '```\n'
  return applyFormat(target, {
    changes: [
      { from, insert: before },
      { from: to, insert: text.endsWith('\n') ? '```\n' : '\n```\n' },
    ],
    selection: { anchor: from + before.length, head: to + before.length },
  })
}

export function insertTable(target: CommandTarget, heading: string): true {
  const { to } = target.state.selection.main
  const { from, separator } = findBlockStart(target.state, to)
  const insert = `${separator}| ${heading} | ${heading} |\n| --- | --- |\n|  |  |\n`
  const anchor = from + separator.length + '| '.length
  return applyFormat(target, {
    changes: { from, to, insert },
    selection: { anchor, head: anchor + heading.length },
  })
}

/** Selects the next (1) or previous (-1) table cell. */
export function selectCell(step: number): StateCommand {
  return (target) => {
    const cell = nextCell(target.state.sliceDoc(), target.state.selection.main.from, step)
    return (
      cell !== undefined && applyFormat(target, { selection: { anchor: cell[0], head: cell[1] } })
    )
  }
}
