/** Shows other editors' carets and open overlaps in Markdown mode. */

import { RangeSet, StateEffect, StateField } from '@codemirror/state'
import { Decoration, EditorView, WidgetType, type DecorationSet } from '@codemirror/view'

import type { Annotations } from '../editor/body-view.ts'
import { createCaretElement } from '../working-copy/carets.ts'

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
    return createCaretElement(this.#name)
  }
}

const overlapMark = Decoration.mark({ class: 'overlap' })
const setAnnotations = StateEffect.define<DecorationSet>()

export const annotationField = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (decorations, { effects, changes }) =>
    effects.find((each) => each.is(setAnnotations))?.value ?? decorations.map(changes),
  provide: (field) => EditorView.decorations.from(field),
})

export function showAnnotations(view: EditorView, { carets, overlaps }: Annotations): void {
  const widgets = carets.map(({ name, offset }) =>
    Decoration.widget({ widget: new CaretWidget(name), side: 1 }).range(offset),
  )
  const marks = overlaps.map(({ from, to }) => overlapMark.range(from, to))
  const decorations = Decoration.set([...widgets, ...marks], true)
  if (RangeSet.eq([decorations], [view.state.field(annotationField)])) return
  // Force the pending layout first. A second update before it would lose the scroll anchor of a remote edit.
  view.lineBlockAtHeight(0)
  view.dispatch({ effects: setAnnotations.of(decorations) })
}
