/** Shows other editors' carets and open overlaps in rich text. */

import { Plugin, TextSelection } from 'prosemirror-state'
import { Decoration, DecorationSet, type EditorView } from 'prosemirror-view'

import type { Annotations } from '../editor/body-view.ts'
import { createCaretElement } from '../working-copy/carets.ts'

export const annotationPlugin: Plugin<DecorationSet> = new Plugin({
  state: {
    init: () => DecorationSet.empty,
    apply: (tr, decorations) =>
      (tr.getMeta(annotationPlugin) as DecorationSet | undefined) ??
      decorations.map(tr.mapping, tr.doc),
  },
  props: { decorations: (state) => annotationPlugin.getState(state) },
})

function describe(decorations: readonly Decoration[] = []): string {
  return decorations
    .map(({ from, to, spec }) => JSON.stringify([from, to, spec]))
    .sort()
    .join()
}

export function showAnnotations(
  view: EditorView,
  { carets, overlaps }: Annotations,
  toPosition: (offset: number) => number,
): void {
  const { state } = view
  const widgets = carets.map(({ name, offset }) => {
    const $caret = state.doc.resolve(toPosition(offset))
    const { head } = TextSelection.between($caret, $caret)
    return Decoration.widget(head, () => createCaretElement(name), { key: name, side: 1 })
  })
  const marks = overlaps
    .map(({ from, to }) =>
      Decoration.inline(toPosition(from), toPosition(to), { class: 'overlap' }),
    )
    .filter(({ from, to }) => from < to)
  const decorations = [...widgets, ...marks]
  if (describe(decorations) === describe(annotationPlugin.getState(state)?.find())) return
  view.dispatch(state.tr.setMeta(annotationPlugin, DecorationSet.create(state.doc, decorations)))
}
