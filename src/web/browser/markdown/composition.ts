/**
 * Changing the text around an IME composition would end it. It therefore edits the source directly, and is replayed as
 * ordinary typing once it has ended.
 */

import {
  StateEffect,
  StateField,
  type ChangeSet,
  type EditorState,
  type Transaction,
  type TransactionSpec,
} from '@codemirror/state'

import { pendingFormats, setPendingFormats } from './editing-state.ts'
import type { Format } from './inline-model.ts'

interface Composition {
  readonly undo: ChangeSet
  readonly formats: readonly Format[] | undefined
}

const endComposition = StateEffect.define()

/** Includes the key that ends a composition, such as the space after a word on a phone. */
export function isComposed(transaction: Transaction): boolean {
  const isOpen = transaction.startState.field(composition) !== undefined
  return transaction.isUserEvent(isOpen ? 'input.type' : 'input.type.compose')
}

export const composition: StateField<Composition | undefined> = StateField.define<
  Composition | undefined
>({
  create: () => undefined,
  update(open, transaction) {
    const { startState, changes, effects } = transaction
    if (effects.some((each) => each.is(endComposition))) return undefined
    if (!isComposed(transaction)) return open && { ...open, undo: open.undo.map(changes) }
    const undo = changes.invert(startState.doc)
    return open
      ? { ...open, undo: undo.compose(open.undo) }
      : { undo, formats: startState.field(pendingFormats) }
  },
})

export function replayComposition(state: EditorState): TransactionSpec {
  const { undo, formats } = state.field(composition) ?? {}
  const end = endComposition.of(null)
  if (undo === undefined) return {}
  const restore = (pending: typeof formats) =>
    pending ? [end, setPendingFormats.of(pending)] : [end]
  const redo = undo.invert(state.doc)
  let [selection, caret] = [{ anchor: 0, head: 0 }, -1]
  redo.iterChangedRanges((anchor, head, _from, to) => ([selection, caret] = [{ anchor, head }, to]))
  if (caret < 0) return { effects: restore(formats) }
  const before = state.update({ changes: undo, selection, effects: restore(formats) }).state
  const typed = before.update({
    changes: redo,
    selection: { anchor: caret },
    userEvent: 'input.type',
  })
  const changes = typed.newDoc.eq(state.doc) ? [] : undo.compose(typed.changes)
  if (state.selection.main.head !== caret) return { changes, effects: end }
  return { changes, selection: typed.newSelection, effects: [end, ...typed.effects] }
}
