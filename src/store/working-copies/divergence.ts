/**
 * Detects that a working copy's body differs from the saved one for a reason other than its authors' unsaved changes. Pure.
 *
 * This can follow conflicts that hide text and show it again, or a save from a side of a partition whose steps have lost.
 * A repair would have to guess, so the working copy restarts from the saved post.
 */

import { normaliseText } from '../../../buckets/posts/fields/post-fields.ts'
import { wordPatches } from '../../../buckets/text/patches.ts'
import { listNonBlankTokens } from './merge-base.ts'

interface BodyChange {
  readonly from: string
  readonly to: string
}

/** The words that occur more often in `text` than in `other`. Unlike a diff, this ignores moves. */
function findSurplus(text: string, other: string): ReadonlySet<string> {
  const remaining = Map.groupBy(listNonBlankTokens(other), (word) => word)
  return new Set(
    listNonBlankTokens(text).filter((word) => remaining.get(word)?.pop() === undefined),
  )
}

/** Returns a test of whether `other` lacks the character of `text` at an offset. */
function diffCharacters(text: string, other: string): (at: number) => boolean {
  const flags = new Uint8Array(text.length)
  for (const [from, to] of wordPatches(text, other)) flags.fill(1, from, to)
  return (at) => flags[at] === 1
}

const selectWords = (text: string, isSelected: (at: number) => boolean): readonly string[] =>
  listNonBlankTokens(text.replace(/\S/g, (char, at: number) => (isSelected(at) ? char : ' ')))

/**
 * Whether the working copy lacks text that a save has added to the post, whose body was `merged`.
 *
 * @param copy - the body without unsaved insertions.
 */
export function lacksSavedText(copy: string, saved: string, merged: string): boolean {
  const missing = findSurplus(saved, copy)
  if (missing.size === 0) return false
  const copyLacks = diffCharacters(saved, copy)
  const mergedLacks = diffCharacters(saved, merged)
  return selectWords(saved, (at) => copyLacks(at) && mergedLacks(at)).some((word) =>
    missing.has(word),
  )
}

/** Whether `later` can result from `text` by insertions alone, ignoring whitespace. */
export function isSubsequence(text: string, later: string): boolean {
  let at = 0
  for (const character of text.replace(/\s+/g, '')) {
    at = later.indexOf(character, at) + 1
    if (at === 0) return false
  }
  return true
}

/** Whether the working copy differs from the saved body by more than deletions and whitespace. */
export function hasMisplacedText(copy: string, saved: string): boolean {
  return !isSubsequence(normaliseText(copy), saved)
}

/**
 * Whether a merge repeats a line that the working copy retained while a conflict hid it (`merge-base.ts`).
 *
 * @param merge - the working copy's whole body before and after it.
 */
export function repeatsRetainedText(copy: string, edit: BodyChange, merge: BodyChange): boolean {
  const shown = new Set(listNonBlankTokens(edit.from))
  const added = findSurplus(merge.to, merge.from)
  const extra = findSurplus(merge.to, edit.to)
  return copy.split('\n').some((line) => {
    const retained = listNonBlankTokens(line).filter((word) => !shown.has(word))
    const repeated = retained.filter((word) => added.has(word) && extra.has(word))
    // Unrelated lines can share a few words.
    return 4 * repeated.length > retained.length
  })
}
