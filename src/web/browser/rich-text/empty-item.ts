import { Selection } from 'prosemirror-state'
import type { EditorView } from 'prosemirror-view'

import { nodes } from './schema.ts'

/** Removes the empty item that Enter has left at the end of a list, so that it is not published. */
export function removeEmptyItem(view: EditorView | undefined): void {
  if (view === undefined) return
  const { tr } = view.state
  const { $head, empty } = tr.selection
  if (!empty || $head.depth < 3 || $head.parent.childCount > 0) return
  const item = $head.node(-1)
  const list = $head.node(-2)
  const isLast = list.childCount > 1 && $head.index(-2) === list.childCount - 1
  if (item.type !== nodes.item || item.childCount > 1 || !isLast) return
  tr.delete($head.before(-1), $head.after(-1))
  view.dispatch(tr.setSelection(Selection.near(tr.doc.resolve($head.before(-1)), -1)))
}
