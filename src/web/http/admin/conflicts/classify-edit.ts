/** Recognises a move or a deletion. Neither adds a word that could be marked, so they need a label. */

import { diffTokens, splitWords, stepsMax } from '../../../../../buckets/text/hunks.ts'
import { groupBy } from '../../../../common/group-by.ts'
import { isBlank, trimmedParts } from '../../../../common/text.ts'

export interface ClassifiedEdit {
  readonly type: 'moved' | 'deleted'
  /** The affected parts of the original text. */
  readonly parts: readonly string[]
}

export const splitAtSentencePunctuation = (text: string): readonly string[] =>
  trimmedParts(text, /\n|(?<=[.!?])\s|(?<=[。！？])/)

type Sentences = readonly string[]

/** A repeated sentence has no certain position. */
const listUnique = (text: string): Sentences =>
  [...groupBy(splitAtSentencePunctuation(text), (each) => each).values()]
    .filter(({ length }) => length === 1)
    .flat()

/** The sentences that now follow one that they preceded. */
function listMovedDown(before: Sentences, after: Sentences): Sentences {
  const positions = new Map(before.map((each, at) => [each, at]))
  let furthest = 0
  return after.filter((each) => {
    const at = positions.get(each) ?? furthest
    furthest = Math.max(furthest, at)
    return at < furthest
  })
}

/** The two parts that have changed places. Moving either one gives the same text. */
function listSwapped(original: string, version: string): readonly Sentences[] {
  const before = listUnique(original)
  const after = listUnique(version)
  const down = listMovedDown(before, after)
  const up = listMovedDown(before.toReversed(), after.toReversed()).toReversed()
  const areDisjoint = new Set([...down, ...up]).size === down.length + up.length
  return down.length > 0 && areDisjoint ? [down, up] : []
}

/** @returns nothing if it is unclear which part has moved. */
function findMoved(original: string, version: string, others: readonly string[]): Sentences {
  const swapped = listSwapped(original, version)
  if (swapped.length === 0) return []
  const lines = original.split('\n').map(splitAtSentencePunctuation)
  const own = new Set(listUnique(version))
  const theirs = new Set(others.flatMap(splitAtSentencePunctuation))
  const theirMoves = others.flatMap((other) => listSwapped(original, other))
  const isEdited = (sentence: string): boolean => !theirs.has(sentence)
  const evidence = swapped.map((part) => {
    const members = new Set(part)
    const sources = lines.filter((line) => line.some((each) => members.has(each)))
    const context = sources.flat()
    // Strongest first. People move whole blocks or part of one, and the conflict is about text that both have touched.
    return [
      sources.length === 1 || context.every((each) => members.has(each) || !own.has(each)),
      theirMoves.some((other) => other.join('\n') === part.join('\n')),
      part.some(isEdited),
      context.some(isEdited),
    ]
  })
  const [down = [], up = []] = evidence
  const isDown = down.find((holds, at) => holds !== up[at])
  return isDown === undefined ? [] : (swapped[isDown ? 0 : 1] ?? [])
}

/** @returns nothing if the version also adds text. */
function findDeleted(original: string, version: string): readonly string[] {
  const compare = (
    split: typeof splitAtSentencePunctuation,
    separator: string,
  ): string[] | undefined => {
    const before = split(original)
    const after = split(version)
    const hunks = diffTokens(before, after, { steps: stepsMax })
    if (!hunks?.every(({ side }) => after.slice(...side).every(isBlank))) return undefined
    return hunks.map(({ base }) => before.slice(...base).join(separator))
  }
  // Whole sentences first, or else common words would be matched across them.
  const parts = compare(splitAtSentencePunctuation, ' ') ?? compare(splitWords, '') ?? []
  return parts.flatMap((part) => part.trim() || [])
}

/**
 * All texts are plain, with each block on its own line.
 * @param others - the other authors' versions.
 */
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
