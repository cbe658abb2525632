/** Holds a working copy's body, its undo history and the view that currently shows it. */

import type * as Y from 'yjs'

import type { BodyView, TextRange, TextSelection, ViewContext } from '../editor/body-view.ts'
import { createElement } from '../shared/dom.ts'
import { writeChanges, type TextChange } from '../shared/text-change.ts'
import { repairCaptions } from './caption-merges.ts'
import { encodeCaret, readAnnotations, type RemoteCaret } from './annotations.ts'
import { DeduplicatingUndoManager } from './undo.ts'

/** There is no event if the whole text has been replaced. */
type ChangeListener = (event?: Y.YTextEvent) => void

const fieldAttributes = [
  'id',
  'lang',
  'spellcheck',
  'aria-labelledby',
  'aria-describedby',
  'aria-invalid',
]

function copyFieldAttributes(source: Element, target: Element): void {
  for (const name of fieldAttributes) {
    const value = source.getAttribute(name)
    if (value !== null) target.setAttribute(name, value)
  }
}

function requireOpen<T>(value: T | undefined): T {
  if (value === undefined) throw new Error('The body is not open yet')
  return value
}

export class Body {
  /** Contains the view, and outlives it. The browser tests find this object through the element. */
  readonly container: HTMLElement = Object.assign(
    createElement('div', { className: 'body-editor' }),
    { body: this },
  )
  readonly #listeners: ChangeListener[] = []
  #finishRepairs: (() => void) | undefined
  #text: Y.Text | undefined
  #undoManager: DeduplicatingUndoManager | undefined
  #view: BodyView | undefined
  #carets: readonly RemoteCaret[] = []

  /** Changes when the sync client replaces its document. */
  get text(): Y.Text {
    return requireOpen(this.#text)
  }

  /** Reverts only this tab's edits, in whichever mode they were made. */
  get undoManager(): DeduplicatingUndoManager {
    return requireOpen(this.#undoManager)
  }

  /** Changes with the mode and with the document. */
  get view(): BodyView {
    return requireOpen(this.#view)
  }

  get hasFocus(): boolean {
    return this.container.contains(document.activeElement)
  }

  get selectedRange(): TextRange {
    const { anchor, head } = this.view.getSelection()
    return { from: Math.min(anchor, head), to: Math.max(anchor, head) }
  }

  /** Starts a new undo history. Call `show` next, because the view is still bound to the previous text. */
  setText(text: Y.Text): void {
    const undoManager = new DeduplicatingUndoManager(text)
    undoManager.addTrackedOrigin(this)
    this.#text = text
    this.#undoManager = undoManager
    const notify: ChangeListener = (event) => this.#listeners.forEach((each) => each(event))
    text.observe(notify)
    this.#finishRepairs = repairCaptions(text)
    notify()
  }

  /** The new view takes over the selection and the focus. If `createView` throws, the previous view stays. */
  show(createView: (context: ViewContext) => BodyView): void {
    const { container, text, undoManager, hasFocus } = this
    const previous = this.#view
    const view = createView({ parent: container, text, undoManager })
    this.#view = view
    container.inert = false
    if (previous === undefined) return
    const { anchor, head } = previous.getSelection()
    copyFieldAttributes(previous.element, view.element)
    previous.destroy()
    undoManager.stopCapturing()
    view.select({ anchor: Math.min(anchor, text.length), head: Math.min(head, text.length) })
    view.annotate(readAnnotations(undoManager.doc, this.#carets))
    if (hasFocus) view.focus()
  }

  /** Puts the view on the page. It takes over the textarea's selection, focus, id and label. */
  replaceTextarea(textarea: HTMLTextAreaElement): void {
    const { view } = this
    const hadFocus = document.activeElement === textarea
    const [label] = textarea.labels
    if (label) {
      label.id = `${textarea.id}-label`
      view.element.setAttribute('aria-labelledby', label.id)
    }
    copyFieldAttributes(textarea, view.element)
    view.select({ anchor: textarea.selectionStart, head: textarea.selectionEnd })
    textarea.replaceWith(this.container)
    if (hadFocus) view.focus()
  }

  /**
   * Changes the Markdown in either mode, as one undo step.
   *
   * @param changes - in ascending order, with offsets in the current text.
   * @param selection - with offsets in the resulting text.
   */
  edit(changes: readonly TextChange[], selection?: TextSelection): void {
    const { text, undoManager } = this
    undoManager.stopCapturing()
    writeChanges(text, changes, this)
    undoManager.stopCapturing()
    if (selection) this.view.select(selection)
  }

  /** An on-screen keyboard composes every word, and would repeat it after a command has changed the line. */
  endComposition(): void {
    const { view } = this
    if (!view.isComposing()) return
    view.element.blur()
    view.focus()
  }

  /** The listener is called after anybody's edit, possibly before the view shows it. */
  onChange(listener: ChangeListener): void {
    this.#listeners.push(listener)
  }

  encodeCaret(): string {
    return encodeCaret(this.text, this.view.getSelection().head)
  }

  afterSync(carets: readonly RemoteCaret[], hasUncheckedJoin: boolean): void {
    this.#carets = carets
    this.undoManager.removeDuplicates()
    if (!hasUncheckedJoin) this.#finishRepairs?.()
    this.view.annotate(readAnnotations(this.undoManager.doc, carets))
  }
}
