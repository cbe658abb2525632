/** Nests a list item under the one above it, or moves it back out. */

import type { ChangeSpec, EditorState, StateCommand, TransactionSpec } from '@codemirror/state'

import { applyFormat } from './editing-state.ts'
import { findNode } from './language.ts'
import { readLine, toIndent } from './lines.ts'

/** @returns undefined unless the caret is in an item that can move in (1) or out (-1). */
export function nestItem(state: EditorState, step: -1 | 1): TransactionSpec | undefined {
  const { head } = state.selection.main
  const { from, text } = state.doc.lineAt(head)
  const item = findNode(state, from + text.trimEnd().length, /^ListItem$/)
  const target = step > 0 ? item?.prevSibling : item?.parent?.parent
  if (!item || target?.name !== 'ListItem') return undefined
  const [line, outer] = [readLine(state, item.from), readLine(state, target.from).marker]
  // Directly below text, a numbered list must start at 1.
  const own = line.marker.trimStart().replace(/\d+/, '1')
  const marker = step > 0 ? toIndent(outer) + own : outer
  const changes: ChangeSpec[] = [{ from: line.from, to: line.content.from, insert: marker }]
  for (let start = line.to + 1; start < item.to; start = state.doc.lineAt(start).to + 1) {
    const to = start + line.marker.length
    if (state.sliceDoc(start, to) === toIndent(line.marker))
      changes.push({ from: start, to, insert: toIndent(marker) })
  }
  return { changes, selection: { anchor: state.changes(changes).mapPos(head, 1) } }
}

export function changeNesting(step: -1 | 1): StateCommand {
  return (target) => {
    const spec = nestItem(target.state, step)
    return spec !== undefined && applyFormat(target, spec)
  }
}
