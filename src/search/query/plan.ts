/**
 * Expands each query word to the indexed terms that match it.
 *
 *     "recieve posts"  recieve → receive (a typo)       posts → post, posted (stems), postscript (a prefix)
 *     "node.js"        nodejs, or both of node and js
 *     "database"       also data followed by base (`spacing.ts`)
 *     "“event loop”"   this exact phrase
 *
 * Fuzzy matching is used only if very few posts contain the word. Pure.
 */

import { compareText } from '../../common/encoding/text.ts'
import { openCursor } from '../index/postings.ts'
import type { DocumentFilter, SearchIndex } from '../index/search-index.ts'
import type { FuzzyMatch } from '../index/vocabulary.ts'
import { listStems } from '../text/stems.ts'
import { namePartMark } from '../text/tokens.ts'
import { parseQuery, type Correction, type ParsedWord, type Phrase } from './parse-query.ts'
import type { QueryTerm } from './query-term.ts'
import type { SpacingVariant } from './spacing.ts'
import { matchWeights, rareMax } from './weights.ts'

/** Limits on the prefix and fuzzy expansions of one query word. */
const searchPrefixesMax = 64
const searchTyposMax = 16

/** An indexed term and its weight, which is 1 for an exact match. */
export interface Choice {
  readonly term: number
  readonly weight: number
  /** If set, the term matches only in posts with one of these languages. */
  readonly languages?: readonly string[]
  /** If set, the term matches only directly after these terms. */
  readonly leading?: readonly number[]
}

/** A post matches if it has at least one word of each list. */
export type Alternative = readonly (readonly Choice[])[]

export interface Plan {
  readonly queryWords: readonly QueryWord[]
  readonly phrases: readonly Phrase[]
}

export interface QueryWord extends Correction, Pick<ParsedWord, 'isStopWord'> {
  readonly alternatives: readonly Alternative[]
}

export interface PlanOptions {
  /** The language of posts that name none. */
  readonly language: string
  readonly isFindable: DocumentFilter
}

export function planQuery(index: SearchIndex, query: string, options: PlanOptions): Plan {
  const { words, phrases, spacingVariants } = parseQuery(query)
  const respaced = words.map((): Choice[] => [])
  for (const variant of spacingVariants) {
    const choices = expandVariant(index, variant, options)
    for (const at of variant.queryWords) respaced[at]?.push(...choices)
  }
  const queryWords = words.map((word, at) => planWord(index, word, respaced[at] ?? [], options))
  return { queryWords, phrases }
}

/** The forms of a spacing variant that occur in public posts. */
function expandVariant(
  index: SearchIndex,
  variant: SpacingVariant,
  { language, isFindable }: PlanOptions,
): readonly Choice[] {
  const leading = variant.leading.flatMap((word) => index.vocabulary.find(word) ?? [])
  if (leading.length < variant.leading.length) return []
  const isJoined = leading.length === 0
  return expandTerm(index, variant.last, language, isJoined)
    .filter(({ term }) => !index.vocabulary.word(term).startsWith(namePartMark))
    .map((choice) => ({ ...choice, leading, weight: choice.weight * matchWeights.spacing }))
    .filter((choice) => hasPublicMatch(index, choice, isFindable))
}

/** @param respaced - the matches of the word's spacing variants. */
function planWord(
  index: SearchIndex,
  word: ParsedWord,
  respaced: readonly Choice[],
  options: PlanOptions,
): QueryWord {
  let correction: string | undefined
  let isKnown = respaced.length > 0
  const alternatives = word.alternatives.map((terms) =>
    terms.map((term) => {
      const choices = expandTerm(index, term, options.language)
      const isRare = choices.reduce((sum, each) => sum + index.count(each.term), 0) <= rareMax
      const near = isRare ? findCorrections(index, term, options.isFindable) : []
      if (terms.length === 1) {
        isKnown ||= choices.some((each) => hasPublicMatch(index, each, options.isFindable))
        correction = isKnown ? undefined : near[0]?.word
      }
      const typos = near.map((each) => ({
        term: each.term,
        weight: matchWeights.typo[each.distance] ?? 0,
      }))
      return [...choices, ...typos]
    }),
  )
  const { at, end } = word.token
  const found = [...alternatives, [respaced]].filter((all) =>
    all.every((choices) => choices.length > 0),
  )
  return { alternatives: found, isStopWord: word.isStopWord, correction, at, end }
}

/** The term itself first, then its other forms, the names that contain it, and the most frequent longer words. */
function expandTerm(
  index: SearchIndex,
  query: QueryTerm,
  siteLanguage: string,
  mayChangeStart = true,
): readonly Choice[] {
  const { vocabulary } = index
  const choose = (word: string, weight: number): readonly Choice[] => {
    const term = vocabulary.find(word)
    return term === undefined ? [] : [{ term, weight }]
  }
  const forms = findForms(index, query, siteLanguage, mayChangeStart)
  const isCovered = (term: number): boolean => forms.get(term)?.length === index.languages.size
  const longer = query.isPrefix ? vocabulary.findByPrefix(query.term) : []
  return [
    ...choose(query.term, 1),
    ...Array.from(forms, ([term, languages]) => ({ term, weight: matchWeights.stem, languages })),
    ...(query.spelling === undefined
      ? []
      : choose(namePartMark + query.term, matchWeights.namePart)),
    ...longer
      .toSorted((a, b) => byFrequency(index, a, b))
      .slice(0, searchPrefixesMax)
      .filter((term) => !isCovered(term))
      .map((term) => ({
        term,
        weight: (matchWeights.prefix * query.term.length) / vocabulary.word(term).length,
      })),
  ]
}

/** @returns the other terms that have the query's stem, with the languages of the posts in which they do. */
function findForms(
  { vocabulary, languages }: SearchIndex,
  { term: word, spelling }: QueryTerm,
  siteLanguage: string,
  mayChangeStart: boolean,
): ReadonlyMap<number, readonly string[]> {
  const forms = new Map<number, string[]>()
  if (spelling === undefined) return forms
  for (const postLanguage of languages.keys()) {
    const language = postLanguage || siteLanguage
    const stems = listStems(word, [spelling], language)
    for (const term of vocabulary.findByStems(stems, language, mayChangeStart)) {
      if (vocabulary.word(term) !== word)
        forms.set(term, [...(forms.get(term) ?? []), postLanguage])
    }
  }
  return forms
}

/** Returns spelling corrections, most likely first. */
function findCorrections(
  index: SearchIndex,
  { term: word, typosMax }: QueryTerm,
  isFindable: DocumentFilter,
): readonly FuzzyMatch[] {
  if (typosMax === 0) return []
  return index.vocabulary
    .near(word, typosMax)
    .filter((match) => hasPublicMatch(index, match, isFindable))
    .sort((a, b) => a.distance - b.distance || byFrequency(index, a.term, b.term))
    .slice(0, searchTyposMax)
}

/** The vocabulary also has the words of scheduled and retracted posts, which a suggestion must not reveal. */
function hasPublicMatch(
  index: SearchIndex,
  { term, leading }: Pick<Choice, 'term' | 'leading'>,
  isFindable: DocumentFilter,
): boolean {
  for (const cursor = openCursor(index.postings, term, leading); cursor.next();) {
    if (isFindable(index.documents[cursor.document])) return true
  }
  return false
}

const byFrequency = (index: SearchIndex, a: number, b: number): number =>
  index.count(b) - index.count(a) || compareText(index.vocabulary.word(a), index.vocabulary.word(b))
