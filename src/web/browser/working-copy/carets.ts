/** Shows other editors' carets. The Yjs binding's own carets use inline styles, which the CSP blocks. */

import { RangeSet, StateEffect, StateField } from '@codemirror/state'
import { Decoration, EditorView, WidgetType, type DecorationSet } from '@codemirror/view'
import { fromBase64, toBase64 } from 'lib0/buffer'
import * as Y from 'yjs'

import { createElement } from '../shared/dom.ts'

export interface RemoteCaret {
  readonly name: string
  readonly caret: string
}

/** A stable colour for a person, dark enough for white text. */
export function personColour(name: string): string {
  const hue = Array.from(name).reduce(
    (sum, character) => (sum * 131 + character.charCodeAt(0)) % 360,
    0,
  )
  return `hsl(${hue} 60% 28%)`
}

class CaretWidget extends WidgetType {
  readonly #name: string

  constructor(name: string) {
    super()
    this.#name = name
  }

  override eq(other: CaretWidget): boolean {
    return other.#name === this.#name
  }

  override toDOM(): HTMLElement {
    const caret = createElement('span', { className: 'remote-caret', ariaHidden: 'true' })
    caret.dataset['name'] = this.#name
    caret.style.setProperty('--colour', personColour(this.#name))
    return caret
  }
}

const setCarets = StateEffect.define<DecorationSet>()

const caretField = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(carets, { effects, changes }) {
    for (const effect of effects) if (effect.is(setCarets)) return effect.value
    return carets.map(changes)
  },
  provide: (field) => EditorView.decorations.from(field),
})

export const remoteCarets = [
  caretField,
  EditorView.baseTheme({
    '.remote-caret': {
      position: 'relative',
      marginInline: '-1px',
      borderLeft: '2px solid var(--colour)',
      pointerEvents: 'none',
    },
    '.remote-caret::after': {
      content: 'attr(data-name)',
      position: 'absolute',
      bottom: '90%',
      left: '-2px',
      padding: '0 4px',
      borderRadius: '3px 3px 3px 0',
      background: 'var(--colour)',
      color: '#fff',
      font: '600 11px/1.3 system-ui, sans-serif',
      whiteSpace: 'nowrap',
    },
  }),
]

export function encodeCaret(text: Y.Text, index: number): string {
  return toBase64(Y.encodeRelativePosition(Y.createRelativePositionFromTypeIndex(text, index, -1)))
}

/** @returns undefined if the caret is malformed, or in text that has not arrived yet. */
function decodeCaret(doc: Y.Doc, caret: string): number | undefined {
  try {
    const position = Y.decodeRelativePosition(fromBase64(caret))
    return Y.createAbsolutePositionFromRelativePosition(position, doc)?.index
  } catch {
    return undefined
  }
}

/** A caret inside hidden source, such as a link's URL, is drawn after it. */
function skipHidden(view: EditorView, index: number): number {
  let position = index
  for (const readRanges of view.state.facet(EditorView.atomicRanges)) {
    readRanges(view).between(index, index, (from, to) => {
      if (from < index) position = Math.max(position, to)
    })
  }
  return position
}

export function showCarets(view: EditorView, doc: Y.Doc, carets: readonly RemoteCaret[]): void {
  const widgets = carets.flatMap(({ name, caret }) => {
    const index = decodeCaret(doc, caret)
    if (index === undefined || index > view.state.doc.length) return []
    return Decoration.widget({ widget: new CaretWidget(name), side: 1 }).range(
      skipHidden(view, index),
    )
  })
  const decorations = Decoration.set(widgets, true)
  if (view.composing || RangeSet.eq([decorations], [view.state.field(caretField)])) return
  // Force the pending layout first. A second update before it would lose the scroll anchor of a remote edit.
  view.lineBlockAtHeight(0)
  view.dispatch({ effects: setCarets.of(decorations) })
}
