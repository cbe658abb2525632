/** Finds text that moved, or that both sides wrote, where matching whole units does not show it. */

import type { Alignment, Unit } from './alignment.ts'
import { areAdjacent, type Region, type SideName } from './regions.ts'
import { findSimilarPairs, sharesHalf, subtract, type Words } from './similarity.ts'
import { findFence, findWords, splitSentences } from './tokens.ts'

/** A sentence or fenced code block that one side removed, added or edited. */
export interface Passage {
  readonly region: Region
  readonly text: string
  readonly words: Words
  /** Its words and pairs of successive words, except those that the edit left in the region. */
  readonly terms: Words
}

export interface Change {
  readonly removed: readonly Passage[]
  readonly added: readonly Passage[]
  /** How many more times a term occurs than in the base. */
  readonly growth: (term: string) => number
  /** Every passage is still there, with some new words. */
  readonly isRewording: boolean
}

export const listTerms = (words: Words): Words =>
  words.concat(words.slice(1).map((word, at) => `${words[at] ?? ''} ${word}`))

export function describeChange(alignment: Alignment, region: Region, side: SideName): Change {
  // A moved unit is compared with itself, at both of its positions.
  const all = new Set([...alignment.unitsIn(region, side), ...alignment.unitsIn(region, 'base')])
  const units = [...all].filter(({ texts }) => texts[side] !== texts.base)
  const before = splitPassages(units, 'base')
  const after = splitPassages(units, side)
  const counts = new Map<string, number>()
  const growth = (term: string): number => counts.get(term) ?? 0
  const count = (text: string, sign: number): Passage => {
    const words = findWords(text)
    const terms = listTerms(words)
    for (const term of terms) counts.set(term, growth(term) + sign)
    return { region, text, words, terms }
  }
  const old = subtract(before, after).map((text) => count(text, -1))
  const next = subtract(after, before).map((text) => count(text, 1))
  const isReworded = ({ words }: Passage, at: number): boolean =>
    sharesHalf(words, old[at]?.words) && words.some((word) => growth(word) > 0)
  return {
    removed: old.map((each) => ({ ...each, terms: each.terms.filter((term) => growth(term) < 0) })),
    added: next.map((each) => ({ ...each, terms: each.terms.filter((term) => growth(term) > 0) })),
    growth,
    isRewording: old.length === next.length && next.every(isReworded),
  }
}

function splitPassages(units: readonly Unit[], name: SideName | 'base'): readonly string[] {
  let code: string[] | undefined
  const passages = units.flatMap(({ texts: { [name]: text } }) => {
    if (text === undefined) return []
    if (!findFence(text)) return code?.push(text) ? [] : splitSentences(text).units
    const block = code?.join(' ')
    code = code ? undefined : []
    return block ?? []
  })
  return [...passages, ...(code ?? [])]
}

/** Pairs passages of different regions that have `share` of their text in common, or of a changed phrase of `wordsMin` words. */
export function findAlike(
  sources: readonly Passage[],
  targets: readonly Passage[],
  { share, wordsMin }: { share: number; wordsMin: number },
): readonly (readonly [Passage, Passage])[] {
  const [from = [], to = []] = [sources, targets].map((list) => list.map(({ terms }) => terms))
  return findSimilarPairs(from, to).flatMap((overlap) => {
    const a = sources[overlap.from]
    const b = targets[overlap.to]
    if (!a || !b || a.region === b.region || overlap.containment < share) return []
    // A short passage next to a long one may have been split from it.
    const shorter = areAdjacent(a.region, b.region)
      ? Math.min(a.words.length, b.words.length)
      : wordsMin
    const termsMin = Math.min(
      share * (a.words.length + b.words.length - 1),
      2 * Math.min(shorter, wordsMin) - 1,
    )
    return overlap.count >= termsMin ? [[a, b]] : []
  })
}
