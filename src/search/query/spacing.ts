/**
 * Lists the spellings of a query's words that differ only in spaces.
 *
 *     "data base"   database, for both words
 *     "database"    d atabase, da tabase, dat abase, data base …
 *
 * Each implementation keeps those that occur in its index, so no dictionary is needed. Pure.
 */

import type { Token } from '../text/tokens.ts'
import { exactTerm, type QueryTerm } from './query-term.ts'

export interface SpacingVariant {
  /** The terms that must directly precede `last`. Empty if query words were joined. */
  readonly leading: readonly string[]
  readonly last: QueryTerm
  /** The indexes of the query words that it matches. */
  readonly queryWords: readonly number[]
}

const variantsMax = 128

interface Word {
  readonly term: string
  readonly spelling: string
}

/** Shorter parts are often suffixes: `vitamin e` would be joined to a form of `vitamin`. */
const isLongPart = (part: string): boolean => part.length >= 3 || /\p{sc=Hangul}/u.test(part)

/** `1 2` is not `12`, and no word begins inside a character. */
const isBoundary = (left: string, right: string): boolean =>
  !(/\p{N}$/u.test(left) && /^\p{N}/u.test(right)) && /^[\p{L}\p{N}]/u.test(right)

function toQueryTerm({ term, spelling }: Word, isStemmed: boolean): QueryTerm {
  return { ...exactTerm(term), spelling: isStemmed ? spelling : undefined }
}

/** @returns undefined unless the token consists of letters and digits, in a script with spaces. */
function toWord(token: Token | undefined): Word | undefined {
  if (token === undefined || token.isDense || token.signed !== undefined) return undefined
  const term = token.joined ?? (token.parts.length === 1 ? token.parts[0] : undefined)
  if (term === undefined || term.includes('.')) return undefined
  const spelling = token.spellings.join('')
  return { term, spelling: spelling.length === term.length ? spelling : term }
}

function join(
  words: readonly (Word | undefined)[],
  from: number,
  count: number,
): readonly SpacingVariant[] {
  const queryWords = Array.from({ length: count }, (_, at) => from + at)
  let term = ''
  let spelling = ''
  let isStemmed = false
  for (const at of queryWords) {
    const word = words[at]
    if (word === undefined || !isBoundary(term, word.term)) return []
    term += word.term
    spelling += word.spelling
    isStemmed = isLongPart(word.term)
  }
  return [{ leading: [], last: toQueryTerm({ term, spelling }, isStemmed), queryWords }]
}

function listPartitions(
  term: string,
  count: number,
  isPart: (part: string) => boolean,
): readonly (readonly string[])[] {
  if (count === 1) return isPart(term) ? [[term]] : []
  const partitions: string[][] = []
  for (let at = 1; at < term.length; at++) {
    const left = term.slice(0, at)
    const right = term.slice(at)
    if (!isPart(left) || !isBoundary(left, right)) continue
    for (const rest of listPartitions(right, count - 1, isPart)) partitions.push([left, ...rest])
  }
  return partitions
}

function split(word: Word, queryWord: number, count: number): readonly SpacingVariant[] {
  const isPart = (part: string): boolean => count === 2 || isLongPart(part) || /^\d+$/.test(part)
  return listPartitions(word.term, count, isPart).map((parts) => {
    const term = parts.at(-1) ?? ''
    const spelling = word.spelling.slice(-term.length)
    const last = toQueryTerm({ term, spelling }, isLongPart(term))
    return { leading: parts.slice(0, -1), last, queryWords: [queryWord] }
  })
}

/** With a space inside a bigram, its first character ends a run, and its second begins the next bigram. */
function splitBigram(
  token: Token | undefined,
  next: Token | undefined,
  queryWord: number,
): readonly SpacingVariant[] {
  if (token?.isDense !== true) return []
  const [first, second] = token.parts[0] ?? ''
  if (first === undefined || second === undefined) return []
  const bigram = next !== undefined && next.at < token.end ? next.parts[0] : undefined
  const isPrefix = bigram === undefined
  const last = { ...exactTerm(bigram ?? second), isPrefix }
  return [{ leading: [first], last, queryWords: [queryWord] }]
}

/**
 * @param tokens - the query's words, with undefined for those in quotes.
 * @returns the variants that differ in one space, then those that differ in two.
 */
export function listSpacingVariants(
  tokens: readonly (Token | undefined)[],
): readonly SpacingVariant[] {
  const words = tokens.map(toWord)
  return [
    ...tokens.flatMap((token, at) => splitBigram(token, tokens[at + 1], at)),
    ...[2, 3].flatMap((count) => [
      ...words.flatMap((_, at) => join(words, at, count)),
      ...words.flatMap((word, at) => (word === undefined ? [] : split(word, at, count))),
    ]),
  ].slice(0, variantsMax)
}
