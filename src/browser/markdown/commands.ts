/** Formatting commands. They change only the markers, so that a co-author can keep typing in the formatted text. */

import type { EditorState, TransactionSpec } from '@codemirror/state'
import type { Command, EditorView } from '@codemirror/view'

import { findChange } from '../shared/text-change.ts'
import {
  blockSeparator,
  isUrl,
  toggleLineFormat,
  trailingEmptyItem,
  type LineFormat,
} from './syntax.ts'

/** The user event of a change that is a separate undo step. */
export const formatEvent = 'input.format'

export function applyFormat(view: EditorView, spec: TransactionSpec): true {
  view.dispatch({ scrollIntoView: true, userEvent: formatEvent, ...spec })
  return true
}

/** Surrounds the selection. @param select - the new selection, relative to the start of the old one. */
export function surround(
  view: EditorView,
  before: string,
  after: string,
  select?: readonly [anchor: number, head: number],
): true {
  const { from, to } = view.state.selection.main
  const [anchor, head] = select ?? [before.length, before.length + to - from]
  return applyFormat(view, {
    changes: [
      { from, insert: before },
      { from: to, insert: after },
    ],
    selection: { anchor: from + anchor, head: from + head },
  })
}

export function selectedText(state: EditorState): string {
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

export function toggleInline(marker: string): Command {
  return (view) => {
    const { state } = view
    const { from, to, empty } = state.selection.main
    const [start, end] = [Math.max(0, from - marker.length), to + marker.length]
    const isBeforeMarker = state.sliceDoc(to, end) === marker
    if (isBeforeMarker && state.sliceDoc(start, from) === marker) {
      return applyFormat(view, {
        changes: [
          { from: start, to: from },
          { from: to, to: end },
        ],
      })
    }
    // At the end of formatted text, step over the closing marker.
    if (isBeforeMarker && empty && state.sliceDoc(end, end + 1) !== '*') {
      return applyFormat(view, { selection: { anchor: end } })
    }
    return surround(view, marker, marker)
  }
}

export function toggleLines(format: LineFormat): Command {
  return (view) => {
    const { state } = view
    const range = state.selection.main
    const first = state.doc.lineAt(range.from)
    const { to } = state.doc.lineAt(range.to)
    const lines = toggleLineFormat(state.sliceDoc(first.from, to), format).split('\n')
    const changes = state.changes(
      lines.map((text, index) => {
        const line = state.doc.line(first.number + index)
        const change = findChange(line.text, text)
        return { ...change, from: line.from + change.from, to: line.from + change.to }
      }),
    )
    const head = changes.mapPos(to, 1)
    return applyFormat(view, {
      changes,
      selection: { anchor: range.empty ? head : first.from, head },
    })
  }
}

/** Selects the part that is still missing: the label or the URL. */
export const insertLink: Command = (view) => {
  const text = selectedText(view.state)
  if (isUrl(text)) return surround(view, '[](', ')', [1, 1])
  const urlStart = text.length + '[]('.length
  return surround(view, '[', '](https://)', [urlStart, urlStart + 'https://'.length])
}

/** Creates a fenced block on an empty line or around several lines, and inline code otherwise. */
export const toggleCode: Command = (view) => {
  const { state } = view
  const { from } = state.selection.main
  const text = selectedText(state)
  if (state.doc.lineAt(from).length > 0 && !text.includes('\n')) return toggleInline('`')(view)
  const separator = text === '' ? '' : blockSeparator(state.sliceDoc(0, from))
  return surround(view, separator + '```\n', text.endsWith('\n') ? '```\n' : '\n```\n')
}

export function insertTable(view: EditorView, heading: string): true {
  const { to } = view.state.selection.main
  const { from, separator } = findBlockStart(view.state, to)
  const insert = `${separator}| ${heading} | ${heading} |\n| --- | --- |\n|  |  |\n`
  const anchor = from + separator.length + '| '.length
  return applyFormat(view, {
    changes: { from, to, insert },
    selection: { anchor, head: anchor + heading.length },
  })
}
