/**
 * The characters that an edit has inserted or deleted to start a caption, or to convert it to HTML. A co-author's later
 * edits of the caption depend on them, so Undo must then leave them as they are.
 */

import * as Y from 'yjs'

import { writeChanges, type TextChange } from '../shared/text-change.ts'
import { findCharacterId, readItem } from './caption-merges.ts'
import { isOwnClient } from '../../../common/collaboration/client-ids.ts'
import { characterKey } from './superseded-steps.ts'

export interface CaptionSyntax {
  readonly keys: Set<string>
  /** The state vector at the time of the edit. */
  readonly vector: ReadonlyMap<number, number>
}

/** Whether the changes put new syntax around a caption. */
export const wrapsCaption = (changes: readonly TextChange[]): boolean =>
  changes.some(({ insert }) => /^ ""$|^<\/figcaption>/.test(insert)) ||
  [' "', '"'].every((quote) => changes.some(({ insert }) => insert === quote))

/** Writes changes for which `wrapsCaption` is true. */
export function writeCaptionSyntax(
  text: Y.Text,
  doc: Y.Doc,
  changes: readonly TextChange[],
  origin: object,
): CaptionSyntax {
  const before = text.toJSON()
  const keys = new Set<string>()
  function record(from: number, to: number): void {
    for (let at = from; at < to; at++) {
      const id = findCharacterId(text, at)
      if (id) keys.add(characterKey(id, 0))
    }
  }
  doc.transact(() => {
    for (const change of changes.toReversed()) {
      const { from, to, insert } = change
      const isEscape = /^(?:amp;|[\\<>]+(?:&#?\w+;)?)$/.test(before.slice(from, to) + insert)
      const isSyntax = isEscape || /<\/?fig|^ ?"+$/.test(insert)
      if (isSyntax) record(from, to)
      writeChanges(text, [change], origin)
      if (isSyntax) record(from, from + insert.length)
    }
  }, origin)
  return { keys, vector: Y.decodeStateVector(Y.encodeStateVector(doc)) }
}

/** Whether somebody else has since added to a line that has the syntax. Adds the copies that Redo has made to `keys`. */
export function isShared(text: Y.Text, doc: Y.Doc, { keys, vector }: CaptionSyntax): boolean {
  let hasSyntax = false
  let hasNewText = false
  let result = false
  // A restored copy precedes its original.
  for (const item of Y.getTypeChildren(text).toReversed()) {
    const { id, length, redone } = item
    const source = readItem(item)
    if (keys.has(characterKey(id, 0))) {
      hasSyntax = true
      for (let at = 0; redone && at < length; at++) keys.add(characterKey(redone, at))
    } else if (source.includes('\n')) hasSyntax = hasNewText = false
    else if (source !== '' && !isOwnClient(doc, id.client))
      hasNewText ||= id.clock + length > (vector.get(id.client) ?? 0)
    result ||= hasSyntax && hasNewText
  }
  return result
}
