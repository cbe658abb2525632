/** Recognises a move or a deletion. Neither adds a word that could be marked, so they need a label. */

import { diffTokens, splitWords, stepsMax } from '../../../../../buckets/text/hunks.ts'
import { isBlank, trimmedParts } from '../../../../common/text.ts'

export interface ClassifiedEdit {
  readonly type: 'moved' | 'deleted'
  /** The affected parts of the original text. */
  readonly parts: readonly string[]
}

export const splitSentences = (text: string): readonly string[] =>
  trimmedParts(text, /\n|(?<=[.!?])\s|(?<=[。！？])/)

function findMoved(original: string, version: string, others: readonly string[]): string[] {
  const [before, after] = [splitSentences(original), splitSentences(version)]
  const compare = (isIncluded: (sentence: string) => boolean): string[] => {
    const [old, next] = [before.filter(isIncluded), after.filter(isIncluded)]
    const hunks = diffTokens(old, next, { steps: stepsMax }) ?? []
    const added = new Set(hunks.flatMap(({ side }) => next.slice(...side)))
    return hunks.flatMap(({ base }) => old.slice(...base)).filter((each) => added.has(each))
  }
  const moved = compare(() => true)
  if (moved.length === 0) return []
  // When two parts change places, either can count as moved. The conflict is about the one that a co-author edited.
  const [own, theirs] = [new Set(after), new Set(others.flatMap(splitSentences))]
  const edited = new Set(
    original
      .split('\n')
      .map(splitSentences)
      .filter((line) => line.some((each) => !theirs.has(each)))
      .flat(),
  )
  const isEditedPart =
    edited.size < new Set(before).size && compare((each) => !edited.has(each)).length === 0
  return isEditedPart ? [...edited].filter((each) => own.has(each)) : moved
}

/** @returns nothing if the version also adds text. */
function findDeleted(original: string, version: string): readonly string[] {
  const compare = (split: typeof splitSentences, separator: string): string[] | undefined => {
    const [before, after] = [split(original), split(version)]
    const hunks = diffTokens(before, after, { steps: stepsMax })
    if (!hunks?.every(({ side }) => after.slice(...side).every(isBlank))) return undefined
    return hunks.map(({ base }) => before.slice(...base).join(separator))
  }
  // Whole sentences first, or else common words would be matched across them.
  const parts = compare(splitSentences, ' ') ?? compare(splitWords, '') ?? []
  return parts.flatMap((part) => part.trim() || [])
}

/** All texts are plain, with each block on its own line. @param others - the other authors' versions. */
export function classifyEdit(
  original: string,
  version: string,
  others: readonly string[],
): ClassifiedEdit | undefined {
  const moved = findMoved(original, version, others)
  if (moved.length > 0) return { type: 'moved', parts: moved }
  const deleted = findDeleted(original, version)
  return deleted.length > 0 ? { type: 'deleted', parts: deleted } : undefined
}
