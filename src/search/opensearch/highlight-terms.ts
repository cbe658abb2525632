/** Finds the words of a post that match a query. OpenSearch cannot say, because it stores no text. Pure. */

import { escapeRegExp, type HighlightTerms } from '../query/passages.ts'
import type { QueryTerm } from '../query/parse-query.ts'
import { listStems, stemPrefix } from '../text/stems.ts'
import { namePartMark, tokens, type Token } from '../text/tokens.ts'
import type { Found } from './find-ids.ts'

interface InexactTerm extends QueryTerm {
  readonly stems: readonly string[]
  readonly queryWord: number
}

/** What the matching words begin with, also with the query's accents. */
function listPrefixes({ term, spelling = term, stems }: InexactTerm): readonly string[] {
  const prefixes = [term, ...stems.map(stemPrefix)]
  return [...prefixes, ...prefixes.map(({ length }) => spelling.slice(0, length))]
}

/** The distinct words that begin with a prefix. A substring search finds them many times faster than tokenising. */
function findCandidates(text: string, prefixes: readonly string[]): readonly Token[] {
  if (prefixes.length === 0) return []
  const starts = [...new Set(prefixes)].map(escapeRegExp).join('|')
  const found = text
    .toLowerCase()
    .match(new RegExp(`(?:${starts})(?:[\\p{L}\\p{M}\\p{N}]|(?<=\\d)\\.(?=\\d)){0,40}`, 'gu'))
  return [...new Set(found)].flatMap((word) => [...tokens(word)].slice(0, 1))
}

export function findHighlightTerms(
  { query, typos }: Pick<Found, 'query' | 'typos'>,
  text: string,
  language: string,
): HighlightTerms {
  const words = new Map<string, number>()
  const inexact: InexactTerm[] = []
  for (const [queryWord, { alternatives }] of query.words.entries()) {
    for (const each of alternatives.flat()) {
      const { term, spelling } = each
      words.set(term, queryWord)
      for (const { word } of typos.get(term) ?? []) words.set(word, queryWord)
      if (spelling !== undefined) words.set(namePartMark + term, queryWord)
      const stems = spelling === undefined ? [] : listStems(term, [spelling], language)
      if (each.isPrefix || stems.length > 0) inexact.push({ ...each, stems, queryWord })
    }
  }
  for (const { parts, spellings, joined } of findCandidates(text, inexact.flatMap(listPrefixes))) {
    const part = joined ?? parts[0]
    if (part === undefined || words.has(part)) continue
    const own = listStems(part, joined === undefined ? spellings.slice(0, 1) : [], language)
    const match = inexact.find(
      ({ term, isPrefix, stems }) =>
        (isPrefix && part.startsWith(term)) || own.some((stem) => stems.includes(stem)),
    )
    if (match !== undefined) words.set(part, match.queryWord)
  }
  // Repeated query words share one index.
  const canonical = (queryWord: number): number =>
    words.get(query.words[queryWord]?.alternatives[0]?.[0]?.term ?? '') ?? queryWord
  return {
    words: [...words],
    phrases: query.phrases.map((phrase) => phrase.map(({ queryWord }) => canonical(queryWord))),
  }
}
