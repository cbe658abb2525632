/** Positions in the body that follow edits while an upload or a conversion is in progress. */

import { EditorView } from '@codemirror/view'

export interface Anchor {
  position: number
}

const anchors = new Set<WeakRef<Anchor>>()

/** Anchors move past an inserted file, which keeps files in order, but stay in front of typed text. */
export const insertFileEvent = 'input.format.file'

export function createAnchor(position: number): Anchor {
  const anchor = { position }
  anchors.add(new WeakRef(anchor))
  return anchor
}

export const anchorTracking = EditorView.updateListener.of(({ changes, transactions }) => {
  const side = transactions.some((each) => each.isUserEvent(insertFileEvent)) ? 1 : -1
  for (const reference of anchors) {
    const anchor = reference.deref()
    if (anchor) anchor.position = changes.mapPos(anchor.position, side)
    else anchors.delete(reference)
  }
})
