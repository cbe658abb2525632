/**
 * Restores saved text that a step deleted from the body because a conflict hid it.
 *
 * Usually the outside edit that shows the text again also inserts it. There is no such edit if the step loses to one that
 * never hid the text. Yjs cannot revert a deletion, so the base records these (`Base.hidden`). Text that an author has
 * deleted is not recorded.
 */

import * as Y from 'yjs'

import type { Patch } from '../../../buckets/text/patches.ts'
import { groupBy } from '../../kernel/group-by.ts'
import type { HiddenText } from './base.ts'
import { listWords, type AttributedText } from './merge-base.ts'

/** The characters that the patches delete, by their Yjs ids. */
export function listDeletedText(doc: Y.Doc, patches: readonly Patch[]): readonly HiddenText[] {
  const body = doc.getText('body')
  const text = body.toJSON()
  const deletions: HiddenText[] = []
  let [start, next] = [0, 0]
  for (const { id, length, deleted } of Y.getTypeChildren(body)) {
    if (deleted) continue
    const end = start + length
    const isImported = doc.getMap('steps').has(String(id.client))
    for (
      let patch = patches[next];
      patch !== undefined && patch[0] < end;
      patch = patches[++next]
    ) {
      const [from, to] = [Math.max(patch[0], start), Math.min(patch[1], end)]
      if (from < to)
        deletions.push([id.client, id.clock + from - start, text.slice(from, to), isImported])
      if (patch[1] > end) break
    }
    start = end
  }
  return deletions
}

/**
 * @param saved - the body of the base. Only words that it has, and that the working copy lacks, are restored.
 * @returns the patches that insert hidden text at its former position.
 */
export function restoreHiddenText(
  doc: Y.Doc,
  hidden: readonly HiddenText[],
  saved: string,
  copy: AttributedText,
): readonly Patch[] {
  if (hidden.length === 0) return []
  const count = (text: string) => groupBy(listWords(text), (word) => word)
  const savedPart = copy.text.replace(/\S/g, (char, at: number) =>
    copy.sources[at] === undefined ? '' : char,
  )
  const [wanted, present] = [count(saved), count(savedPart)]
  const isMissing = (word: string): boolean =>
    (present.get(word)?.length ?? 0) < (wanted.get(word)?.length ?? 0)
  const patches = locate(doc, hidden).flatMap(([index, text]): Patch[] => {
    const words = listWords(text)
    if (!words.every(isMissing)) return []
    for (const word of words) wanted.get(word)?.pop()
    return [[index, index, text]]
  })
  return patches.some(([, , text]) => text.trim() !== '') ? patches : []
}

/** The hidden text in document order, with its positions. Two steps may have deleted the same characters. */
function locate(
  doc: Y.Doc,
  hidden: readonly HiddenText[],
): readonly (readonly [index: number, text: string])[] {
  // What a losing step inserted stays deleted.
  const valid = hidden.filter(
    ([client, , , isImported]) => !isImported || doc.getMap('steps').has(String(client)),
  )
  const byClient = groupBy(
    valid.toSorted((a, b) => a[1] - b[1]),
    ([client]) => client,
  )
  const found: [number, string][] = []
  let index = 0
  for (const { id, length, deleted } of Y.getTypeChildren(doc.getText('body'))) {
    if (!deleted) {
      index += length
      continue
    }
    let from = id.clock
    for (const [, clock, text] of byClient.get(id.client) ?? []) {
      const [start, end] = [Math.max(from, clock), Math.min(id.clock + length, clock + text.length)]
      if (start >= end) continue
      const part = text.slice(start - clock, end - clock)
      const last = found.at(-1)
      // A word can consist of several Yjs items.
      if (last?.[0] === index && /\S\S/.test(last[1].slice(-1) + part.slice(0, 1))) last[1] += part
      else found.push([index, part])
      from = end
    }
  }
  return found
}
