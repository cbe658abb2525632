/**
 * Finds the base for merging an outside edit into a working copy's body. Pure.
 *
 * The saved body is not enough. A working copy retains saved text that the post no longer shows, such as the hidden side
 * of a conflict, if an author has edited it. When the post shows that text again, both sides of the merge seem to have
 * inserted it. Adding it to the base makes it common to both.
 *
 *     saved body     rain                  base      owls, rain
 *     working copy   owls fly, rain        result    owls fly
 *     outside edit   owls
 *
 * Retained text is identified by the Yjs client that inserted it, so unsaved text is not mistaken for it.
 */

import { simpleDiffString } from 'lib0/diff'

import { diffTokens, splitLines, splitWords, stepsMax } from '../../../buckets/text/hunks.ts'
import { wordPatches, type Patch } from '../../../buckets/text/patches.ts'
import { isBlank } from '../../../buckets/text/tokens.ts'

export interface AttributedText {
  readonly text: string
  /** For each character, the Yjs client that inserted it, or undefined if it is unsaved. */
  readonly sources: readonly (number | undefined)[]
}

/** Lines that the outside edit changed. */
interface ChangedLines {
  /** Character offsets in the saved body, including one unchanged line on each side. */
  readonly start: number
  readonly end: number
  readonly words: ReadonlySet<string>
  /** The words that occur more often than before. */
  readonly added: ReadonlySet<string>
}

interface SavedWord {
  /** Only the saved characters. */
  readonly text: string
  readonly spaceBefore: string
  readonly source: number | undefined
}

export const listNonBlankTokens = (text: string): string[] =>
  splitWords(text).filter((word) => !isBlank(word))

function listChangedLines(from: string, to: string): readonly ChangedLines[] {
  const lines = [...from.matchAll(/[^\n]+/g)]
  const before = lines.map(([line]) => line)
  const after = to.match(/[^\n]+/g) ?? []
  return (diffTokens(before, after, { steps: stepsMax }) ?? []).map(({ base, side }) => {
    const old = Map.groupBy(before.slice(...base).flatMap(listNonBlankTokens), (word) => word)
    const words = after.slice(...side).flatMap(listNonBlankTokens)
    return {
      start: (lines[base[0] - 2]?.index ?? 0) + (before[base[0] - 2]?.length ?? 0),
      end: lines[base[1] + 1]?.index ?? from.length,
      words: new Set(words),
      added: new Set(words.filter((word) => old.get(word)?.pop() === undefined)),
    }
  })
}

/** Yjs can place an insertion directly beside a word, which a word diff reports as a replacement. */
function narrowToInsertion(text: string, patch: Patch): Patch {
  const [start, end, inserted] = patch
  const old = text.slice(start, end)
  const { index, remove, insert } = simpleDiffString(old, inserted)
  return remove === 0 ? [start + index, start + index, insert] : patch
}

function listSavedWords(line: string, offset: number, { sources }: AttributedText): SavedWord[] {
  const words: SavedWord[] = []
  let at = offset
  let spaceBefore = ''
  for (const token of splitWords(line)) {
    const clients = sources.slice(at, (at += token.length))
    const text = token
      .split('')
      .filter((_, index) => clients[index] !== undefined)
      .join('')
    if (!isBlank(text))
      words.push({ text, spaceBefore, source: clients.find((each) => each !== undefined) })
    spaceBefore = isBlank(token) ? token : ''
  }
  return words
}

/** The words of one source that a change inserts again. Sharing a few common words does not count. */
function findReturning(words: readonly SavedWord[], change: ChangedLines): readonly SavedWord[] {
  const added = words.filter(({ text }) => change.added.has(text))
  if (!added.some(({ text }) => /[\p{L}\p{N}\p{So}]/u.test(text))) return []
  const shared = words.filter(({ text }) => change.words.has(text))
  if (2 * shared.length > words.length) return words
  return 2 * shared.length === words.length || 2 * added.length >= change.added.size ? shared : []
}

/**
 * @param hiddenLines - the lines that conflicts hide in `from`. They still have the words that an author has deleted.
 * @returns `from`, with the retained text that `to` shows again.
 */
export function findMergeBase(
  from: string,
  copy: AttributedText,
  to: string,
  hiddenLines: readonly string[],
): string {
  const patches = wordPatches(from, copy.text).map((patch) => narrowToInsertion(from, patch))
  const changes = patches.length === 0 ? [] : listChangedLines(from, to)
  let base = ''
  let copied = 0
  let shift = 0
  for (const [start, end, inserted] of patches) {
    const nearby = changes.filter((change) => change.start <= start && start <= change.end)
    let offset = start + shift
    let retained = ''
    let lineBreaks = ''
    shift += inserted.length - (end - start)
    for (const line of nearby.length === 0 ? [] : splitLines(inserted)) {
      const words = listSavedWords(line, offset, copy)
      const runs = [...Map.groupBy(words, ({ source }) => source).values()]
      const returning = new Set(
        runs.flatMap((run) => nearby.flatMap((change) => findReturning(run, change))),
      )
      if (returning.size > 0) {
        const kept = words.filter((word) => returning.has(word))
        const isLineStart = (copy.text[offset - 1] ?? '\n') === '\n'
        const isLine =
          isLineStart && (line.endsWith('\n') || (copy.text[offset + line.length] ?? '\n') === '\n')
        const original = isLine ? findOriginal(kept, hiddenLines) : undefined
        const text = kept
          .map((word) => word.spaceBefore + word.text)
          .join('')
          .trimStart()
        retained += lineBreaks + (original ?? line.slice(0, line.search(/\S/)) + text)
        lineBreaks = ''
      }
      if (line.endsWith('\n')) lineBreaks = (isBlank(line) ? lineBreaks : '') + '\n'
      offset += line.length
    }
    if (retained === '') continue
    const trailing = inserted.slice(inserted.trimEnd().length)
    base +=
      from.slice(copied, start) +
      retained +
      (trailing.includes('\n') ? trailing : lineBreaks || trailing || (end > start ? ' ' : ''))
    copied = start
  }
  return base + from.slice(copied)
}

/** The line of which `words` are more than half. */
function findOriginal(words: readonly SavedWord[], lines: readonly string[]): string | undefined {
  return lines.find(
    (line) =>
      words.every(({ text }) => line.includes(text)) &&
      listNonBlankTokens(line).length < 2 * words.length,
  )
}
