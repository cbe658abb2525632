/** Finds the words of a post that match a query. OpenSearch cannot say, because it stores no text. Pure. */

import { fold } from '../../common/encoding/text.ts'
import type { HighlightTerms } from '../query/passages.ts'
import type { QueryTerm } from '../query/query-term.ts'
import type { SpacingVariant } from '../query/spacing.ts'
import { buildFormPattern, listStems, stemPrefix } from '../text/stems.ts'
import { namePartMark, tokens, type Token } from '../text/tokens.ts'
import type { Found } from './find-ids.ts'

interface InexactTerm extends QueryTerm {
  readonly stems: readonly string[]
}

/** What the matching words begin with, also with the query's accents. */
function listPrefixes({ term, spelling = term, stems }: InexactTerm): readonly string[] {
  const prefixes = [term, ...stems.map(stemPrefix)]
  return [...prefixes, ...prefixes.map(({ length }) => spelling.slice(0, length))]
}

/** The distinct words that begin with a prefix. A substring search finds them many times faster than tokenising. */
function findCandidates(text: string, prefixes: readonly string[]): readonly Token[] {
  if (prefixes.length === 0) return []
  const starts = [...new Set(prefixes)].map((text) => RegExp.escape(text)).join('|')
  const found = text
    .toLowerCase()
    .match(new RegExp(`(?:${starts})(?:[\\p{L}\\p{M}\\p{N}]|(?<=\\d)\\.(?=\\d)){0,40}`, 'gu'))
  return [...new Set(found)].flatMap((word) => [...tokens(word)].slice(0, 1))
}

/** The distinct words that may have one of the stems although they begin differently. */
function findOtherCandidates(
  text: string,
  stems: readonly string[],
  language: string,
): readonly Token[] {
  const pattern = buildFormPattern(stems, language)
  if (pattern === undefined) return []
  const words = [...new Set(text.match(/[\p{L}\p{M}]+/gu))]
  return words.filter((word) => pattern.test(fold(word))).flatMap((word) => [...tokens(word)])
}

/** @returns for each term, its other forms and the longer words that it matches in the text. */
function findInexactMatches(
  terms: readonly QueryTerm[],
  text: string,
  language: string,
): ReadonlyMap<QueryTerm, readonly string[]> {
  const inexact = terms.flatMap((source) => {
    const { term, spelling, isPrefix } = source
    const stems = spelling === undefined ? [] : listStems(term, [spelling], language)
    return isPrefix || stems.length > 0 ? [{ ...source, stems, source }] : []
  })
  const candidates = [
    ...findCandidates(text, inexact.flatMap(listPrefixes)),
    ...findOtherCandidates(
      text,
      inexact.flatMap(({ stems }) => stems),
      language,
    ),
  ]
  const matches = new Map(terms.map((term): [QueryTerm, string[]] => [term, []]))
  for (const { parts, spellings, joined } of candidates) {
    const part = joined ?? parts[0]
    if (part === undefined) continue
    const own = listStems(part, joined === undefined ? spellings.slice(0, 1) : [], language)
    for (const { term, isPrefix, stems, source } of inexact) {
      if ((isPrefix && part.startsWith(term)) || own.some((stem) => stems.includes(stem)))
        matches.get(source)?.push(part)
    }
  }
  return matches
}

export function findHighlightTerms(
  { query, typos }: Pick<Found, 'query' | 'typos'>,
  text: string,
  language: string,
): HighlightTerms {
  const words = new Map<string, number>()
  const targets: SpacingVariant[] = []
  for (const [queryWord, { alternatives }] of query.words.entries()) {
    for (const each of alternatives.flat()) {
      const { term, spelling } = each
      words.set(term, queryWord)
      for (const { word } of typos.get(term) ?? []) words.set(word, queryWord)
      if (spelling !== undefined) words.set(namePartMark + term, queryWord)
      targets.push({ leading: [], last: each, queryWords: [queryWord] })
    }
  }
  targets.push(...query.spacingVariants)
  const inexact = findInexactMatches(
    targets.map(({ last }) => last),
    text,
    language,
  )
  const sequences: [string[], number][] = []
  for (const { leading, last, queryWords } of targets) {
    const [queryWord = 0] = queryWords
    for (const word of new Set([last.term, ...(inexact.get(last) ?? [])])) {
      if (leading.length > 0) sequences.push([[...leading, word], queryWord])
      else if (!words.has(word)) words.set(word, queryWord)
    }
  }
  // Repeated query words share one index.
  const canonical = (queryWord: number): number =>
    words.get(query.words[queryWord]?.alternatives[0]?.[0]?.term ?? '') ?? queryWord
  return {
    words: [...words],
    sequences,
    phrases: query.phrases.map((phrase) => phrase.map(({ queryWord }) => canonical(queryWord))),
  }
}
