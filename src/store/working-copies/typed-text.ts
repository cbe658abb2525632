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

import { splitWords, stepsMax } from '../../../buckets/text/hunks.ts'
import { refinePatch, type Patch } from '../../../buckets/text/patches.ts'
import { findWords } from '../../../buckets/text/tokens.ts'
import { getSteps, type TextName } from '../../common/collaboration/document.ts'
import { readBase } from './base.ts'
import type { Texts } from './overlaps/merge-texts.ts'
import { listRemovals } from './removals.ts'
import { parseVersion } from './versions.ts'
import { patchText } from './yjs-items.ts'

/** Each earlier state costs two diffs, so only the newest ones are compared in a long text. */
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
      const chars = deleted.getOrInsert(client, [])
      for (let at = 0; at < text.length; at++)
        if (isTyped(client, clock + at)) chars[clock + at] = text.charAt(at)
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
const splitSentences = (text: string): string[] =>
  text.split(/(?<=[.!?])(?=\s)|(?<=。)|(?<=\S)(?= *\n)/)

/** Matches whole sentences first. A diff of lines and words can pair the full stops or blank lines of different ones. */
function diffSentences(before: string, after: string): readonly Patch[] {
  const split = (text: string): string[] =>
    splitSentences(text).flatMap((each) => each.split(/^(\s+)/).filter((part) => part !== ''))
  const budget = { steps: stepsMax }
  const sentences = refinePatch(split, before, [0, before.length, after], { steps: stepsMax })
  return sentences.flatMap((patch) => refinePatch(splitWords, before, patch, budget))
}

/** Pairs each patch with the position of its text in the result. */
function locate(patches: readonly Patch[]): readonly (readonly [Patch, number])[] {
  let growth = 0
  return patches.map((patch) => {
    const at = patch[0] + growth
    growth += patch[2].length - (patch[1] - patch[0])
    return [patch, at]
  })
}

/** The outside edit's text. `added` is 1 for each character that the saved post lacked. */
interface Edit {
  readonly text: string
  readonly added: Uint8Array
}

/** @returns a function that gives as much of a sentence of `state` as the edit has added in its place. */
function compareWithEdit(state: string, { text, added }: Edit) {
  const shifts = new Int32Array(state.length)
  const patches = locate(diffSentences(state, text))
  for (const [index, [[, end, inserted], at]] of patches.entries())
    shifts.fill(at + inserted.length - end, end, patches[index + 1]?.[0][1])

  return (sentence: string, offset: number): string => {
    const indent = sentence.length - sentence.trimStart().length
    const words = sentence.trim().replace(/(?<=[\p{L}\p{N}])[.!?。]$/u, '')
    const start = offset + indent
    const at = start + (shifts[start] ?? 0)
    const flags = added.subarray(at, at + words.length)
    if (!flags.includes(1)) return ''
    if (text.startsWith(words, at)) {
      // Two sentences often start with the same word.
      const next = text.slice(at + words.length, at + words.length + 2)
      const isContinued = /^ ?[\p{L}\p{N}]/u.test(next) && added[at + words.length + 1] === 1
      return isContinued && findWords(words).length === 1 ? '' : sentence
    }
    // The author may have gone on typing after the program had read the text.
    const run = text.slice(at, at + (flags.includes(0) ? flags.indexOf(0) : words.length))
    const part = run.split('\n', 1).join('').trimEnd()
    return part !== '' && words.startsWith(part) ? sentence.slice(0, indent + part.length) : ''
  }
}

/** The changes from `from` to `state` that the edit has too. */
function listSharedPatches(from: string, state: string, edit: Edit): readonly Patch[] {
  const findShared = compareWithEdit(state, edit)
  return locate(diffSentences(from, state)).flatMap(([[start, end, typed], at]): Patch[] => {
    let offset = at
    const kept = splitSentences(typed).map((each) => {
      offset += each.length
      return each.trim() === '' ? each : findShared(each, offset - each.length)
    })
    const text = kept.join('')
    return text.trim() !== '' && (start === end || kept[0] !== '') ? [[start, end, text]] : []
  })
}

/** @returns `from`, with the changes of `to` that an earlier state had in the same place. The state with the most counts. */
function addToText(doc: Y.Doc, name: TextName, from: string, to: string): string {
  if (from === to) return from
  const added = new Uint8Array(to.length)
  for (const [[, , text], at] of locate(diffSentences(from, to)))
    added.fill(1, at, at + text.length)
  const count = (patches: readonly Patch[]): number =>
    patches.reduce((sum, [, , text]) => sum + text.length, 0)
  let best: readonly Patch[] = []
  let chars = 0
  for (const state of listEarlierStates(doc, name)) {
    if ((chars += state.length) > comparedCharsMax) break
    const shared = listSharedPatches(from, state, { text: to, added })
    if (count(shared) > count(best)) best = shared
  }
  return patchText(from, best)
}

/** The base for merging the outside edit that leads from `from` to `to`. */
export function addTypedText<T extends Texts>(doc: Y.Doc, from: T, to: Texts): T {
  return {
    ...from,
    title: addToText(doc, 'title', from.title, to.title),
    body: addToText(doc, 'body', from.body, to.body),
  }
}
