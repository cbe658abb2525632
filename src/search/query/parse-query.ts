/** The query syntax of both the built-in search and OpenSearch: words, and phrases in quotes. Pure. */

import { fold } from '../../common/encoding/text.ts'
import { tokens, type Token } from '../text/tokens.ts'
import { exactTerm, type QueryTerm } from './query-term.ts'
import { listSpacingVariants, type SpacingVariant } from './spacing.ts'

/** Further words of a query are ignored. */
export const searchWordsMax = 12

export interface ParsedQuery {
  readonly words: readonly ParsedWord[]
  readonly phrases: readonly Phrase[]
  readonly spacingVariants: readonly SpacingVariant[]
}

export interface ParsedWord {
  readonly token: Token
  /** Whether it is a word such as `why`, which a question has and its answer often lacks. */
  readonly isStopWord: boolean
  /** A post matches the word if it has all terms of one of these. */
  readonly alternatives: readonly (readonly QueryTerm[])[]
}

/** Words in quotes, which must follow each other in the text. */
export type Phrase = readonly {
  /** Index in the query's words. */
  readonly queryWord: number
  /** Allows a gap of one position, because the last character of an unspaced run is a separate token. */
  readonly mayFollowLetter: boolean
}[]

/** The quotation mark inside a Hebrew abbreviation, such as `צה"ל`. */
const inWord = String.raw`(?<=\p{sc=Hebrew})"(?=\p{sc=Hebrew})`
/** Opening and closing quotes vary by language: `„de“`, `”sv”`, `»da«`, `「ja」`. */
const quotes = new RegExp(
  `(?!${inWord})["“”„«»「『]((?:[^"“”„«»「」『』]|${inWord})*)["“”«»」』]`,
  'gu',
)

const stopWords: ReadonlySet<string> = new Set(
  'how what when where which who why am are is was were do does did can could should would i me my'.split(
    ' ',
  ),
)

export function parseQuery(query: string): ParsedQuery {
  const quoted = [...query.matchAll(quotes)]
  const words: ParsedWord[] = []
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
    phrases[range]?.push({ queryWord: words.length, mayFollowLetter })
    const isStopWord = range === -1 && stopWords.has(token.joined ?? token.parts.join(' '))
    words.push({ token, isStopWord, alternatives: listAlternatives(token, range !== -1) })
    mayFollowLetter = false
    if (words.length === searchWordsMax) break
  }
  const inQuotes = new Set(phrases.flat().map(({ queryWord }) => queryWord))
  const spacingVariants = listSpacingVariants(
    words.map(({ token }, at) => (inQuotes.has(at) ? undefined : token)),
  )
  return { words, phrases: phrases.filter(({ length }) => length > 1), spacingVariants }
}

function listAlternatives(token: Token, isQuoted: boolean): ParsedWord['alternatives'] {
  const { parts, spellings, joined, signed } = token
  const toTerm = (term: string, spelling = term): QueryTerm => {
    if (isQuoted) return exactTerm(term)
    if (token.isDense) return { ...exactTerm(term), isPrefix: Array.from(term).length === 1 }
    const isPrefix = term.length >= prefixLengthMin(term)
    return { term, spelling, isPrefix, typosMax: allowedTypos(term) }
  }
  const withSign = signed === undefined ? [] : [[exactTerm(signed)]]
  // C++ is not C; but $PATH is also PATH.
  if (signed !== undefined && (parts[0]?.length ?? 0) < 3) return withSign
  const whole = joined === undefined ? [] : [[{ ...toTerm(joined), typosMax: 0 as const }]]
  // `20` does not match a search for `20.11.1`.
  if (parts.length === 0 || joined?.includes('.') === true) return [...withSign, ...whole]
  return [...withSign, ...whole, parts.map((part, at) => toTerm(part, spellings[at]))]
}

/** The minimum length for prefix matching. It is lower outside Latin script, where a character can be a syllable. */
function prefixLengthMin(term: string): number {
  return /[\u0000-\u024f]/.test(term) ? 3 : 2
}

function allowedTypos(term: string): QueryTerm['typosMax'] {
  if (term.length < 4 || /\p{N}/u.test(term)) return 0
  return term.length >= 8 ? 2 : 1
}

/** @returns undefined if the query has no quotes. */
export function withoutQuotes(query: string): string | undefined {
  const bare = query.replace(quotes, ' $1 ').replace(/\s+/g, ' ').trim()
  return bare === query ? undefined : bare
}

export interface Correction {
  /** The replacement for a word that no post has. */
  readonly correction: string | undefined
  /** The word's position in the query. */
  readonly at: number
  readonly end: number
}

/** The corrected query, or undefined if there are no corrections. */
export function correctedQuery(query: string, words: readonly Correction[]): string | undefined {
  let corrected = ''
  let from = 0
  for (const { at, end, correction } of words) {
    if (correction === undefined || correction === fold(query.slice(at, end))) continue
    corrected += query.slice(from, at) + correction
    from = end
  }
  return from === 0 ? undefined : corrected + query.slice(from)
}
