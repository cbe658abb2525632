/**
 * Expands each query word to the indexed terms that match it.
 *
 *     "recieve post"   recieve → receive (a typo)       post → post, posts, poster … (prefix matches)
 *     "node.js"        nodejs, or both of node and js
 *     "“event loop”"   this exact phrase
 *
 * Fuzzy matching is used only if very few posts contain the exact word. Pure.
 */

import { fold, compareText } from '../../kernel/text.ts'
import type { SearchIndex } from '../index/search-index.ts'
import { tokens, type Token } from '../text/tokens.ts'
import type { FuzzyMatch } from '../index/vocabulary.ts'

/** Limits on the prefix and fuzzy expansions of one query word. */
const searchPrefixesMax = 64
const searchTyposMax = 16
/** Further words of a query are ignored. */
export const searchWordsMax = 12

/** An indexed term and its weight, which is 1 for an exact match. */
export interface Choice {
  readonly term: number
  readonly weight: number
}

/** A post matches if it has at least one word of each list. */
export type Alternative = readonly (readonly Choice[])[]

export interface Plan {
  readonly queryWords: readonly QueryWord[]
  readonly phrases: readonly Phrase[]
}

/** Words in quotes, which must follow each other in the text. */
export type Phrase = readonly {
  /** Index in `queryWords`. */
  readonly queryWord: number
  /** Allows a gap of one position, because the last character of an unspaced run is a separate token. */
  readonly mayFollowLetter: boolean
}[]

export interface QueryWord {
  readonly alternatives: readonly Alternative[]
  /** A correction, if no post has the word. */
  readonly correction: string | undefined
  /** Position in the query. */
  readonly at: number
  readonly end: number
}

const stemWeight = 0.8
const prefixWeight = 0.75
/** The weights for edit distances of 0, 1 and 2. */
const typoWeights = [1, 0.5, 0.3] as const
/** A word in this few posts may itself be a typo, so it still gets fuzzy matches. */
const rareMax = 2

export function planQuery(index: SearchIndex, query: string): Plan {
  const quoted = [...query.matchAll(quotes)]
  const queryWords: QueryWord[] = []
  const phrases: Phrase[number][][] = quoted.map(() => [])
  let before: Token | undefined
  let mayFollowLetter = false
  for (const token of tokens(query)) {
    // In scripts without spaces, the last character of a run is already part of the preceding bigram.
    const isTail = token.isDense && before?.isDense === true && before.end === token.end
    before = token
    if (isTail) {
      mayFollowLetter = true
      continue
    }
    const range = quoted.findIndex(
      ({ index: at, 0: all }) => token.at >= at && token.end <= at + all.length,
    )
    phrases[range]?.push({ queryWord: queryWords.length, mayFollowLetter })
    queryWords.push(planWord(index, token, range !== -1))
    mayFollowLetter = false
    if (queryWords.length === searchWordsMax) break
  }
  return { queryWords, phrases: phrases.filter(({ length }) => length > 1) }
}

/** The quotation mark inside a Hebrew abbreviation, such as `צה"ל`. */
const inWord = String.raw`(?<=\p{sc=Hebrew})"(?=\p{sc=Hebrew})`
/** Opening and closing quotes vary by language: `„de“`, `”sv”`, `»da«`, `「ja」`. */
const quotes = new RegExp(
  `(?!${inWord})["“”„«»「『]((?:[^"“”„«»「」『』]|${inWord})*)["“”«»」』]`,
  'gu',
)

/** @returns undefined if the query has no quotes. */
export function withoutQuotes(query: string): string | undefined {
  const bare = query.replace(quotes, ' $1 ').replace(/\s+/g, ' ').trim()
  return bare === query ? undefined : bare
}

function planWord(index: SearchIndex, token: Token, isExact: boolean): QueryWord {
  const { at, end, parts, joined, signed } = token
  const alternatives: Alternative[] = []
  let correction: string | undefined
  const add = (words: readonly string[], allowFuzzy: boolean): void => {
    const all = words.map((word) => {
      const weights = expandWord(index, word, isExact, token.isDense)
      const isRare =
        [...weights.keys()].reduce((sum, term) => sum + index.count(term), 0) <= rareMax
      const near =
        allowFuzzy && isRare && !isExact && !token.isDense ? findCorrections(index, word) : []
      if (words.length === 1) correction = weights.size === 0 ? near[0]?.word : undefined
      for (const { term, distance } of near) {
        weights.set(term, Math.max(typoWeights[distance] ?? 0, weights.get(term) ?? 0))
      }
      return Array.from(weights, ([term, weight]) => ({ term, weight }))
    })
    if (all.every((choices) => choices.length > 0)) alternatives.push(all)
  }
  if (signed !== undefined) {
    const exact = index.vocabulary.find(signed)
    if (exact !== undefined) alternatives.push([[{ term: exact, weight: 1 }]])
    // C++ is not C; but $PATH is also PATH.
    if ((parts[0]?.length ?? 0) < 3) return { alternatives, correction, at, end }
  }
  if (joined !== undefined) add([joined], false)
  // `20` does not match a search for `20.11.1`.
  if (joined?.includes('.') !== true) add(parts, true)
  return { alternatives, correction, at, end }
}

/** The word itself, its singular, and the most frequent words that begin with it. @returns their weights, by term. */
function expandWord(
  index: SearchIndex,
  word: string,
  isExact: boolean,
  isDense: boolean,
): Map<number, number> {
  const { vocabulary } = index
  const weights = new Map<number, number>()
  const add = (term: number | undefined, weight: number): void => {
    if (term !== undefined && index.count(term) > 0) weights.set(term, weight)
  }
  add(vocabulary.find(word), 1)
  if (isExact || (isDense && Array.from(word).length > 1)) return weights
  // Many languages form plurals with an s.
  if (word.length >= 4 && /[^s]s$/.test(word)) add(vocabulary.find(word.slice(0, -1)), stemWeight)
  if (!isDense && word.length < prefixLengthMin(word)) return weights
  const longer = vocabulary.findByPrefix(word).toSorted((a, b) => byFrequency(index, a, b))
  for (const term of longer.slice(0, searchPrefixesMax)) {
    add(term, (prefixWeight * word.length) / vocabulary.word(term).length)
  }
  return weights
}

/** Returns spelling corrections, most likely first. */
function findCorrections(index: SearchIndex, word: string): readonly FuzzyMatch[] {
  if (word.length < 4 || /\p{N}/u.test(word)) return []
  return index.vocabulary
    .near(word, word.length >= 8 ? 2 : 1)
    .filter(({ term }) => index.count(term) > 0)
    .sort((a, b) => a.distance - b.distance || byFrequency(index, a.term, b.term))
    .slice(0, searchTyposMax)
}

const byFrequency = (index: SearchIndex, a: number, b: number): number =>
  index.count(b) - index.count(a) || compareText(index.vocabulary.word(a), index.vocabulary.word(b))

/** The minimum length for prefix matching. It is lower outside Latin script, where a character can be a syllable. */
function prefixLengthMin(word: string): number {
  return /[\u0000-\u024f]/.test(word) ? 3 : 2
}

/** The corrected query, or undefined if there are no corrections. */
export function correctedQuery(
  query: string,
  queryWords: readonly QueryWord[],
): string | undefined {
  let corrected = ''
  let from = 0
  for (const { at, end, correction } of queryWords) {
    if (correction === undefined || correction === fold(query.slice(at, end))) continue
    corrected += query.slice(from, at) + correction
    from = end
  }
  return from === 0 ? undefined : corrected + query.slice(from)
}
