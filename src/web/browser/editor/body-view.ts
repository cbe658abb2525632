/** What the rich-text and Markdown modes have in common. Every offset is an index into the Markdown. */

import type { EditorView } from 'prosemirror-view'
import type * as Y from 'yjs'

import type { DeduplicatingUndoManager } from '../working-copy/undo.ts'

export interface TextRange {
  readonly from: number
  readonly to: number
}

export interface TextSelection {
  readonly anchor: number
  readonly head: number
}

/** Drawn over the text after each sync. */
export interface Annotations {
  readonly carets: readonly { readonly name: string; readonly offset: number }[]
  readonly overlaps: readonly TextRange[]
}

export interface BodyView {
  /** The editable element. */
  readonly element: HTMLElement
  /** Undefined in Markdown mode. */
  readonly richText?: EditorView
  /** Undefined if the whole post is in the DOM, where the browser's own search finds it. */
  readonly openSearch?: () => void
  /** Parses the Markdown again. Undefined in Markdown mode. */
  readonly refresh?: () => void
  /** Converts between offsets and the view's own positions. */
  toPosition(offset: number): number
  toOffset(position: number): number
  focus(): void
  isComposing(): boolean
  undo(): void
  redo(): void
  getSelection(): TextSelection
  select(selection: TextSelection): void
  scrollToCaret(): void
  /** The distance from the top of the viewport. Undefined if the caret's line is not rendered. */
  measureCaretTop(): number | undefined
  /** The offset nearest to a point in the viewport. */
  findOffset(point: { readonly x: number; readonly y: number }): number
  annotate(annotations: Annotations): void
  /** Also removes the view from the page. */
  destroy(): void
}

export interface ViewContext {
  readonly parent: HTMLElement
  readonly text: Y.Text
  readonly undoManager: DeduplicatingUndoManager
}

export interface ViewOptions extends ViewContext {
  readonly placeholder?: string
  /** By key name, such as `Mod-b`. */
  readonly shortcuts?: Readonly<Record<string, () => boolean>>
  /** How far the caret stays from the edges of the viewport, in pixels. */
  readonly getScrollMargins?: () => { readonly top: number; readonly bottom: number }
}
