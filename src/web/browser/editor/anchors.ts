/** Positions in the body that follow anybody's edits and a change of mode, while an upload or a dialog is open. */

import * as Y from 'yjs'

import type { TextRange } from './body-view.ts'
import { body } from './body.ts'

/**
 * @param side - -1 stays in front of text that is typed at the position, and 0 moves past it.
 * @returns a function that reads the position in the current view.
 */
export function trackPosition(position: number, side: -1 | 0 = -1): () => number {
  const offset = body.view.toOffset(position)
  const relative = Y.createRelativePositionFromTypeIndex(body.text, offset, side)
  return () => {
    // Null if the sync client has replaced the document.
    const absolute = Y.createAbsolutePositionFromRelativePosition(relative, body.undoManager.doc)
    return body.view.toPosition(absolute?.index ?? Math.min(offset, body.text.length))
  }
}

/** Text that is typed at either end stays outside the range. */
export function trackRange({ from, to }: TextRange): () => TextRange {
  const readStart = trackPosition(from, 0)
  const readEnd = trackPosition(to)
  return () => ({ from: Math.min(readStart(), readEnd()), to: readEnd() })
}
