/** Distinguishes moved text from text that was reworded in place. Pure. */

import { findSimilarPairs, type Words } from '../../../../buckets/text/similarity.ts'

interface Passage {
  readonly words: Words
  /** The index of the hunk or conflict that contains it. */
  readonly position: number
}

/** Text that moved may also have been reworded. */
export const movedSimilarityMin = 0.6

/**
 * Pairs the most similar passages of two versions.
 * @returns the pairs whose positions differ.
 */
export function findMoves<T extends Passage>(
  sources: readonly T[],
  targets: readonly T[],
): readonly (readonly [T, T])[] {
  const pickWords = (passages: readonly T[]) => passages.map(({ words }) => words)
  const matches = findSimilarPairs(pickWords(sources), pickWords(targets))
    .map((match) => ({
      ...match,
      isLocal: sources[match.from]?.position === targets[match.to]?.position,
    }))
    .filter(({ isLocal, similarity }) => isLocal || similarity >= movedSimilarityMin)
    .sort((a, b) => b.similarity - a.similarity || Number(b.isLocal) - Number(a.isLocal))
  const paired = new Set<T>()
  const moves: [T, T][] = []
  for (const { from, to, isLocal } of matches) {
    const source = sources[from]
    const target = targets[to]
    if (!source || !target || paired.has(source) || paired.has(target)) continue
    paired.add(source).add(target)
    if (!isLocal) moves.push([source, target])
  }
  return moves
}
