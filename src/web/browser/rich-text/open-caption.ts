/** An empty caption that has the caret. Its syntax is in the source map, but not in the Y.Text until the author types. */

import type { Node } from 'prosemirror-model'

import type { TextChange } from '../shared/text-change.ts'
import { mapOffset, type Changes } from './markdown/changes.ts'
import { isEquivalent } from './markdown/compare.ts'
import { readChanges, toDocument, toOffset, type SourceMap } from './markdown/source-map.ts'
import type { WrittenEdit } from './markdown/write-edit.ts'

export interface OpenCaption {
  readonly open: TextChange
  /** The inverse of `open`. */
  readonly close: TextChange
}

/**
 * Adds an empty title to the image that ends at the position.
 * @returns undefined unless that results in `wanted`.
 */
export function addEmptyTitle(
  current: SourceMap,
  position: number,
  wanted: Node,
): WrittenEdit | undefined {
  const from = toOffset(current, position) - 1
  const changes = [{ from, to: from, insert: ' ""' }]
  const map = readChanges(current, changes, undefined)
  return isEquivalent(toDocument(map), wanted) ? { changes, map, isExact: false } : undefined
}

/** @param changes - of the text without the caption. */
export function moveCaption({ open, close }: OpenCaption, changes: Changes): OpenCaption {
  const from = mapOffset(open.from, changes)
  const move = (change: TextChange) => ({ ...change, from, to: from + change.to - change.from })
  return { open: move(open), close: move(close) }
}
