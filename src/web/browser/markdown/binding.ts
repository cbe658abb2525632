/**
 * Keeps a CodeMirror view and a Y.Text equal. It imports only the types of Yjs, because Markdown mode is a separate
 * bundle and a page must not load Yjs twice.
 *
 * Changing a line during an IME composition makes the browser commit the unfinished text. Remote edits of that line are
 * therefore held until the composition ends, and local edits are mapped over them.
 */

import { ChangeSet, Transaction } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import type * as Y from 'yjs'

import type { ViewContext } from '../editor/body-view.ts'
import { readDelta } from '../shared/text-change.ts'

const compositionPollMs = 60
const commandEvents = ['input.paste', 'input.drop', 'move', 'delete.selection', 'delete.cut']

export class MarkdownBinding {
  readonly #view: EditorView
  readonly #text: Y.Text
  readonly #undoManager: Y.UndoManager
  /** The changes that the text has and the view lacks. */
  #held: ChangeSet
  #timer: number | undefined

  constructor(view: EditorView, { text, undoManager }: ViewContext) {
    this.#view = view
    this.#text = text
    this.#undoManager = undoManager
    this.#held = ChangeSet.empty(text.length)
    undoManager.addTrackedOrigin(this)
    text.observe(this.#receive)
  }

  get isComposing(): boolean {
    return this.#view.compositionStarted || !this.#held.empty
  }

  toOffset(position: number): number {
    return this.#held.mapPos(position)
  }

  toPosition(offset: number): number {
    return this.#held.invertedDesc.mapPos(Math.min(offset, this.#held.newLength))
  }

  dispatch(transactions: readonly Transaction[]): void {
    for (const transaction of transactions) {
      if (transaction.docChanged && !transaction.annotation(Transaction.remote))
        this.#write(transaction)
    }
    this.#view.update(transactions)
  }

  destroy(): void {
    clearTimeout(this.#timer)
    this.#text.unobserve(this.#receive)
    this.#undoManager.removeTrackedOrigin(this)
  }

  /** A paste or cut is a separate undo step, and a composition is a single one however long it takes. */
  #write(transaction: Transaction): void {
    const undoManager = this.#undoManager
    const { captureTimeout } = undoManager
    const isEvent = (name: string): boolean => transaction.isUserEvent(name)
    const isCommand = commandEvents.some(isEvent)
    if (isCommand) undoManager.stopCapturing()
    if (isEvent('input.type.compose') && !isEvent('input.type.compose.start'))
      undoManager.captureTimeout = Infinity

    const changes = transaction.changes.map(this.#held, true)
    this.#held = this.#held.map(transaction.changes)
    undoManager.doc.transact(() => {
      changes.iterChanges((from, to, offset, _end, inserted) => {
        this.#text.delete(offset, to - from)
        this.#text.insert(offset, inserted.toString())
      })
    }, this)

    undoManager.captureTimeout = captureTimeout
    if (isCommand) undoManager.stopCapturing()
  }

  readonly #receive = (event: Y.YTextEvent, { origin }: Y.Transaction): void => {
    if (origin === this) return
    const changes = ChangeSet.of(readDelta(event.delta), this.#held.newLength, '\n')
    this.#held = this.#held.compose(changes)
    this.#showHeldChanges()
    if (origin !== this.#undoManager) return
    let caret = 0
    changes.iterChangedRanges((_from, _to, _start, end) => (caret = end))
    this.#view.dispatch({ selection: { anchor: this.toPosition(caret) }, scrollIntoView: true })
  }

  #showHeldChanges(): void {
    clearTimeout(this.#timer)
    const { state, compositionStarted } = this.#view
    const changes = this.#held
    const line = state.doc.lineAt(state.selection.main.head)
    if (compositionStarted && changes.touchesRange(line.from, line.to)) {
      // `compositionend` can precede the last change, and Chrome on Android sends it to an EditContext.
      this.#timer = window.setTimeout(() => this.#showHeldChanges(), compositionPollMs)
      return
    }
    this.#held = ChangeSet.empty(changes.newLength)
    this.#view.dispatch({ changes, annotations: Transaction.remote.of(true) })
  }
}
