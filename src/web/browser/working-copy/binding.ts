/** Binds a CodeMirror view to the body of a working copy. Undo reverts only this tab's edits. */

import { Compartment, StateEffect, type Extension } from '@codemirror/state'
import { keymap, ViewPlugin, type EditorView, type ViewUpdate } from '@codemirror/view'
import { yCollab, yUndoManagerKeymap } from 'y-codemirror.next'
import type * as Y from 'yjs'

import { getResolvedOverlaps } from '../../../common/collaboration/document.ts'
import { formatEvent } from '../markdown/editing-state.ts'
import { findChange } from '../shared/text-change.ts'
import { encodeCaret, remoteCarets, showCarets, type RemoteCaret } from './carets.ts'
import { DeduplicatingUndoManager } from './undo.ts'

/** Makes each command and paste a separate undo step, and an IME composition a single one however long it takes. */
function groupUndoSteps(undoManager: Y.UndoManager): Extension {
  const { captureTimeout } = undoManager
  let wasCommand = false
  return ViewPlugin.define(() => ({
    update({ transactions, docChanged }: ViewUpdate) {
      if (!docChanged) return
      const has = (event: string): boolean => transactions.some((each) => each.isUserEvent(event))
      const isCommand = [formatEvent, 'input.paste', 'delete.selection', 'delete.cut'].some(has)
      if (isCommand || wasCommand) undoManager.stopCapturing()
      wasCommand = isCommand
      const continuesComposition = has('input.type.compose') && !has('input.type.compose.start')
      undoManager.captureTimeout = continuesComposition ? Infinity : captureTimeout
    },
  }))
}

export class BodyBinding {
  readonly #view: EditorView
  readonly #compartment = new Compartment()
  readonly #client: { readonly body: Y.Text }
  #undoManager: DeduplicatingUndoManager

  constructor(view: EditorView, client: { readonly body: Y.Text }) {
    this.#view = view
    this.#client = client
    view.dispatch({ effects: StateEffect.appendConfig.of(this.#compartment.of([])) })
    this.#undoManager = this.#bind()
  }

  /** Call this when the client has replaced its document. It clears the undo history. */
  reset(): void {
    this.#view.dispatch({ effects: this.#compartment.reconfigure([]) })
    this.#undoManager = this.#bind()
  }

  encodeCaret(): string {
    return encodeCaret(this.#client.body, this.#view.state.selection.main.head)
  }

  afterSync(carets: readonly RemoteCaret[]): void {
    this.#undoManager.removeDuplicates()
    showCarets(this.#view, this.#undoManager.doc, carets)
  }

  #bind(): DeduplicatingUndoManager {
    const view = this.#view
    const { body } = this.#client
    const undoManager = new DeduplicatingUndoManager(body)
    // Undoing a replacement that a resolution has retyped would put the old word next to the chosen one.
    getResolvedOverlaps(undoManager.doc).observe(() => undoManager.clear())
    view.dispatch({ changes: findChange(view.state.sliceDoc(), body.toJSON()) })
    view.dispatch({
      effects: this.#compartment.reconfigure([
        // Must see each change before the binding applies it.
        groupUndoSteps(undoManager),
        yCollab(body, null, { undoManager }),
        keymap.of(yUndoManagerKeymap),
        remoteCarets,
      ]),
    })
    return undoManager
  }
}
