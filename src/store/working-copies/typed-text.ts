/**
 * Finds the text that an outside edit has taken from the working copy.
 *
 * A program reads the working copy and saves its text, while Ana deletes a line that she had typed. Neither the saved post
 * nor her text has that line, so the revision seems to add it. It belongs in the base of the merge, where her deletion counts.
 *
 *     saved body     Come.                 base      Come. Call me.
 *     working copy   Come.                 result    Come.
 *     outside edit   Come. Call me.
 *
 * A revision does not say where its text came from, so it is compared with the earlier states in the deletion log.
 */

import * as Y from 'yjs'

import { wordPatches, type Patch } from '../../../buckets/text/patches.ts'
import { findWords } from '../../../buckets/text/tokens.ts'
import { getSteps, type TextName } from '../../common/collaboration/document.ts'
import { readBase } from './base.ts'
import type { Texts } from './overlaps/merge-texts.ts'
import { listRemovals } from './removals.ts'
import { parseVersion } from './versions.ts'
import { patchText } from './yjs-items.ts'

/** Each earlier state costs a diff, so only the newest ones are compared in a long text. */
const comparedCharsMax = 5_000_000

/** The text as it was before each deletion of characters that were typed since the last save, newest first. */
function* listEarlierStates(doc: Y.Doc, name: TextName): Generator<string> {
  const saved = parseVersion(readBase(doc).savedVersion)?.vector
  const isTyped = (client: number, clock: number): boolean =>
    !getSteps(doc).has(String(client)) && clock >= (saved?.get(client) ?? 0)
  const items = Y.getTypeChildren(doc.getText(name))
  /** By client: its characters that are put back, and the clock from which it typed later. */
  const deleted = new Map<number, string[]>()
  const ends = new Map<number, number>()
  for (const { runs, by, since } of listRemovals(doc).toReversed()) {
    for (const [at, [client]] of by.entries()) ends.set(client, since?.[at] ?? 0)
    const typed = runs.filter(([client, clock, text]) => isTyped(client, clock + text.length - 1))
    for (const [client, clock, text] of typed) {
      const chars = deleted.get(client) ?? []
      for (let at = 0; at < text.length; at++)
        if (isTyped(client, clock + at)) chars[clock + at] = text.charAt(at)
      deleted.set(client, chars)
    }
    if (typed.length === 0) continue
    yield items
      .map(({ id: { client, clock }, length, content }) => {
        const count = Math.max(0, Math.min(length, (ends.get(client) ?? Infinity) - clock))
        return content instanceof Y.ContentString
          ? content.str.slice(0, count)
          : (deleted
              .get(client)
              ?.slice(clock, clock + count)
              .join('') ?? '')
      })
      .join('')
  }
}

/** Each part keeps the whitespace before it. */
const splitSentences = (text: string): string[] => text.split(/(?<=[.!?。])(?=\s)|(?<=\S)(?= *\n)/)

/** Whether no word of `text` lies between the patches. */
const areAdjacent = (text: string, a: Patch, b: Patch): boolean => {
  const gap = text.slice(Math.min(a[1], b[1]), Math.max(a[0], b[0]))
  return !/[\p{L}\p{N}]/u.test(gap)
}

/** @returns `from`, with the changes of `to` that an earlier state had in the same place. */
function addToText(doc: Y.Doc, name: TextName, from: string, to: string): string {
  const changes = wordPatches(from, to)
    .filter(([, , inserted]) => inserted.trim() !== '')
    .map((patch) => ({ patch, sentences: splitSentences(patch[2]), typed: new Set<string>() }))
  if (changes.length === 0) return from
  let chars = 0
  for (const state of listEarlierStates(doc, name)) {
    if ((chars += state.length) > comparedCharsMax) break
    const patches = wordPatches(from, state)
    for (const { patch, sentences, typed } of changes) {
      for (const [, , text] of patches.filter((each) => areAdjacent(from, patch, each))) {
        // The author may have gone on typing, and the program may have added sentences of its own.
        const isStart = text.trimStart().startsWith(patch[2].trim())
        const known = new Set(splitSentences(text).map((each) => each.trim()))
        for (const each of sentences) if (isStart || known.has(each.trim())) typed.add(each)
      }
    }
  }
  const shared = changes.flatMap(({ patch, sentences, typed }): Patch[] => {
    const [start, end] = patch
    const kept = sentences.filter((each) => typed.has(each) || each.trim() === '')
    if (kept.length === sentences.length) return [patch]
    return start === end && findWords(kept.join('')).length > 0 ? [[start, end, kept.join('')]] : []
  })
  return patchText(from, shared)
}

/** The base for merging the outside edit that leads from `from` to `to`. */
export function addTypedText<T extends Texts>(doc: Y.Doc, from: T, to: Texts): T {
  return {
    ...from,
    title: addToText(doc, 'title', from.title, to.title),
    body: addToText(doc, 'body', from.body, to.body),
  }
}
