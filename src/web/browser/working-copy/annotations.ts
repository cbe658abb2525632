/** Locates other editors' carets and open overlaps, which are both stored as Yjs relative positions. */

import { fromBase64, toBase64 } from 'lib0/buffer'
import * as Y from 'yjs'

import { getOverlapRecords, getResolvedOverlaps } from '../../../common/collaboration/document.ts'
import type { Annotations, TextRange } from '../editor/body-view.ts'

export interface RemoteCaret {
  readonly name: string
  readonly caret: string
}

export function encodeCaret(text: Y.Text, index: number): string {
  return toBase64(Y.encodeRelativePosition(Y.createRelativePositionFromTypeIndex(text, index, -1)))
}

/** @returns undefined if the position is malformed, outside the body, or in text that has not arrived yet. */
function decodeOffset(doc: Y.Doc, encoded: string): number | undefined {
  try {
    const relative = Y.decodeRelativePosition(fromBase64(encoded))
    const position = Y.createAbsolutePositionFromRelativePosition(relative, doc)
    return position?.type === doc.getText('body') ? position.index : undefined
  } catch {
    return undefined
  }
}

function locateOverlap(doc: Y.Doc, record: unknown): TextRange | undefined {
  try {
    const { anchors } = JSON.parse(String(record)) as { anchors: string[] }
    const [from, to] = anchors.map((anchor) => decodeOffset(doc, anchor))
    return from !== undefined && to !== undefined && from < to ? { from, to } : undefined
  } catch {
    // A faulty client has damaged the record.
    return undefined
  }
}

export function readAnnotations(doc: Y.Doc, carets: readonly RemoteCaret[]): Annotations {
  return {
    carets: carets.flatMap(({ name, caret }) => {
      const offset = decodeOffset(doc, caret)
      return offset === undefined ? [] : { name, offset }
    }),
    overlaps: [...getOverlapRecords(doc)]
      .filter(([id]) => !getResolvedOverlaps(doc).has(id))
      .flatMap(([, record]) => locateOverlap(doc, record) ?? []),
  }
}
