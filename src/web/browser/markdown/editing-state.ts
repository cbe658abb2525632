/** What the editor remembers between keystrokes. None of it is part of the post. */

import {
  StateEffect,
  StateField,
  type EditorState,
  type Extension,
  type StateCommand,
  type TransactionSpec,
} from '@codemirror/state'

import type { Format } from './inline-model.ts'
import type { TextRange } from './language.ts'

/** The user event of a change that is a separate undo step. */
export const formatEvent = 'input.format'

export type CommandTarget = Parameters<StateCommand>[0]

export function applyFormat(target: CommandTarget, spec: TransactionSpec): true {
  target.dispatch(target.state.update({ scrollIntoView: true, userEvent: formatEvent, ...spec }))
  return true
}

export const setSourceMode = StateEffect.define<boolean>()

/** Whether the whole post is displayed and edited as Markdown. */
export const sourceMode = StateField.define<boolean>({
  create: () => false,
  update: (isOn, { effects }) => effects.find((each) => each.is(setSourceMode))?.value ?? isOn,
})

export const setPendingFormats = StateEffect.define<readonly Format[]>()

/** The formats of the text that is typed next, until the caret moves. Markdown cannot express an empty span. */
export const pendingFormats = StateField.define<readonly Format[] | undefined>({
  create: () => undefined,
  update(pending, { effects, selection, startState, docChanged }) {
    for (const effect of effects) if (effect.is(setPendingFormats)) return effect.value
    return selection && (docChanged || !selection.eq(startState.selection)) ? undefined : pending
  },
})

export const reveal = StateEffect.define<TextRange>()

/** An element whose Markdown the user has typed or found. It is edited as source until the caret leaves it. */
export const revealed = StateField.define<TextRange | undefined>({
  create: () => undefined,
  update(range, transaction) {
    const { effects, changes, newSelection } = transaction
    for (const effect of effects) if (effect.is(reveal)) return effect.value
    if (range === undefined || transaction.isUserEvent(formatEvent)) return undefined
    const [from, to] = [changes.mapPos(range.from, 1), changes.mapPos(range.to, -1)]
    const { main } = newSelection
    return from < to && from <= main.from && main.to <= to ? { from, to } : undefined
  },
})

export const setNewParagraph = StateEffect.define<number | null>()

/** The start of the caret's line, if a single Enter has created it together with the blank line above. */
export const newParagraph = StateField.define<number | null>({
  create: () => null,
  update(position, { effects, changes, newDoc, newSelection }) {
    for (const effect of effects) if (effect.is(setNewParagraph)) return effect.value
    if (position === null) return null
    const from = changes.mapPos(position)
    return newDoc.lineAt(newSelection.main.head).from === from ? from : null
  },
})

export const isEditingSource = (state: EditorState): boolean =>
  state.field(sourceMode) || state.field(revealed) !== undefined

export const editingState: Extension = [sourceMode, pendingFormats, revealed, newParagraph]
