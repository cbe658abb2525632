/** Finds passages that have words in common. */

export type Words = readonly string[]

export interface SimilarPair {
  /** Indexes of the two passages. */
  readonly from: number
  readonly to: number
  /** The number of distinct shared words. */
  readonly count: number
  /** The shared part of the shorter passage, from 0 to 1. */
  readonly containment: number
  /** The shared part of both passages (the Dice coefficient), from 0 to 1. */
  readonly similarity: number
}

/** A word that occurs in more passages identifies none of them. Ignoring it keeps the search linear. */
const passagesPerWordMax = 16
/** Passages with a lower containment are unrelated. */
const containmentMin = 0.2

export function findSimilarPairs(
  sources: readonly Words[],
  targets: readonly Words[],
): readonly SimilarPair[] {
  const index = new Map<string, number[]>()
  for (const [to, words] of targets.entries())
    for (const word of new Set(words))
      if (index.get(word)?.push(to) === undefined) index.set(word, [to])
  const sizes = targets.map(() => 0)
  for (const found of index.values())
    if (found.length <= passagesPerWordMax) for (const to of found) sizes[to] = (sizes[to] ?? 0) + 1
  const overlaps: SimilarPair[] = []
  for (const [from, words] of sources.entries()) {
    const shared = new Map<number, number>()
    let size = 0
    for (const word of new Set(words)) {
      const found = index.get(word) ?? []
      if (found.length > passagesPerWordMax) continue
      size++
      for (const to of found) shared.set(to, (shared.get(to) ?? 0) + 1)
    }
    for (const [to, count] of shared) {
      const other = sizes[to] ?? 0
      const containment = count / Math.min(size, other)
      if (containment >= containmentMin)
        overlaps.push({ from, to, count, containment, similarity: (2 * count) / (size + other) })
    }
  }
  return overlaps
}

function countItems(items: Words): Map<string, number> {
  const counts = new Map<string, number>()
  for (const item of items) counts.set(item, (counts.get(item) ?? 0) + 1)
  return counts
}

/** The multiset difference. */
export function subtract(words: Words, others: Words): Words {
  if (words.length === 0 || others.length === 0) return words
  const counts = countItems(others)
  return words.filter((word) => {
    const count = counts.get(word) ?? 0
    counts.set(word, count - 1)
    return count <= 0
  })
}

export const countShared = (a: Words, b: Words): number => a.length - subtract(a, b).length

/** The Dice coefficient, from 0 to 1. */
export function measureSimilarity(a: Words = [], b: Words = []): number {
  return (2 * countShared(a, b)) / Math.max(1, a.length + b.length)
}

/** Whether at least half of the shorter passage's words are in the other. */
export function sharesHalf(a: Words = [], b: Words = []): boolean {
  const shared = countShared(a, b)
  return shared > 0 && 2 * shared >= Math.min(a.length, b.length)
}
