/** Finds passages that have words in common. Rare words count for more, because they identify a passage. */

import type { Units } from './tokens.ts'

export type Words = readonly string[]
export type Weigh = (word: string) => number

export interface Overlap {
  /** Indexes of the two passages. */
  readonly from: number
  readonly to: number
  /** The number and total weight of the shared words. */
  readonly count: number
  readonly weight: number
  /** The shared part of the shorter passage, from 0 to 1. */
  readonly containment: number
  /** The shared part of both passages (the Dice coefficient), from 0 to 1. */
  readonly similarity: number
}

/** A word that occurs in more passages identifies none of them. Ignoring it keeps the search linear. */
const passagesPerWordMax = 16
/** Passages with a lower containment are unrelated. */
const containmentMin = 0.2

/** Weighs a word by the inverse of the number of units that contain it. */
export function createWeights(base: Units): Weigh {
  const counts = countItems(base.words.flatMap((words) => [...new Set(words)]))
  return (word) => 1 / (counts.get(word) ?? 1)
}

export function findOverlaps(
  sources: readonly Words[],
  targets: readonly Words[],
  weigh: Weigh,
): readonly Overlap[] {
  const index = new Map<string, number[]>()
  const targetWeights = targets.map((words, to) => {
    let total = 0
    for (const word of new Set(words)) {
      total += weigh(word)
      if (index.get(word)?.push(to) === undefined) index.set(word, [to])
    }
    return total
  })
  return sources.flatMap((words, from) => {
    const shared = new Map<number, { count: number; weight: number }>()
    let total = 0
    for (const word of new Set(words)) {
      const [weight, found = []] = [weigh(word), index.get(word)]
      total += weight
      for (const to of found.length > passagesPerWordMax ? [] : found) {
        const sum = shared.get(to) ?? { count: 0, weight: 0 }
        sum.count++
        sum.weight += weight
        shared.set(to, sum)
      }
    }
    return [...shared].flatMap(([to, { count, weight }]) => {
      const other = targetWeights[to] ?? 0
      const containment = weight / Math.min(total, other)
      if (containment < containmentMin) return []
      return { from, to, count, weight, containment, similarity: (2 * weight) / (total + other) }
    })
  })
}

export function countItems(items: Words): Map<string, number> {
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

/** The unweighted Dice coefficient, from 0 to 1. */
export function measureSimilarity(a: Words = [], b: Words = []): number {
  return (2 * (a.length - subtract(a, b).length)) / Math.max(1, a.length + b.length)
}

/** Whether at least half of the shorter passage's words are in the other. */
export function sharesHalf(a: Words = [], b: Words = []): boolean {
  const shared = a.length - subtract(a, b).length
  return shared > 0 && 2 * shared >= Math.min(a.length, b.length)
}
