/** Enter continues a list, quote or table. Tab moves between table cells, and otherwise leaves the editor. */

import { StateEffect, StateField, type Extension } from '@codemirror/state'
import { keymap, type Command, type EditorView } from '@codemirror/view'

import { applyFormat } from './commands.ts'
import { isInCodeBlock } from './language.ts'
import { blockSeparator, isTableRow, nextCell, nextMarker } from './syntax.ts'

const setAddedItem = StateEffect.define<number | null>()

/** The position of the item that Enter added last. */
const addedItem = StateField.define<number | null>({
  create: () => null,
  update(position, { effects, changes }) {
    for (const effect of effects) if (effect.is(setAddedItem)) return effect.value
    return position === null ? null : changes.mapPos(position)
  },
})

const continueBlock: Command = (view) => {
  const { state } = view
  const { head, empty } = state.selection.main
  const { from, to, text } = state.doc.lineAt(head)
  const isRow = isTableRow(text)
  const marker = empty && (isRow || head === to) ? nextMarker(text) : undefined
  if (marker === undefined || isInCodeBlock(state)) return false
  if (marker === '') {
    // Without a blank line, the following text would belong to the last item.
    const insert = blockSeparator(state.sliceDoc(0, from))
    return applyFormat(view, {
      changes: { from, to, insert },
      selection: { anchor: from + insert.length },
    })
  }
  return applyFormat(view, {
    changes: { from: to, insert: `\n${marker}` },
    selection: { anchor: to + 1 + (isRow ? '| ' : marker).length },
    effects: setAddedItem.of(to + 1),
  })
}

/** Removes the item that Enter added last, if it is still empty. */
export function removeEmptyItem(view: EditorView): void {
  const position = view.state.field(addedItem)
  if (position === null) return
  const { from, to, text } = view.state.doc.lineAt(position)
  const changes = from > 0 && nextMarker(text) === '' ? { from: from - 1, to } : []
  view.dispatch({ changes, effects: setAddedItem.of(null) })
}

function selectCell(step: number): Command {
  return (view) => {
    const cell = nextCell(view.state.sliceDoc(), view.state.selection.main.from, step)
    return (
      cell !== undefined && applyFormat(view, { selection: { anchor: cell[0], head: cell[1] } })
    )
  }
}

export const listEditing: Extension = [
  addedItem,
  keymap.of([
    { key: 'Enter', run: continueBlock },
    { key: 'Tab', run: selectCell(1), shift: selectCell(-1) },
  ]),
]
