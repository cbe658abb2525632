/** Finds the words of a post that match a query. OpenSearch cannot say, because it stores no text. Pure. */

import { PreparedQuery, type HighlightTerms } from '../query/passages.ts'
import type { QueryTerm } from '../query/parse-query.ts'
import { listStems, stemPrefix } from '../text/stems.ts'
import { namePartMark } from '../text/tokens.ts'
import type { Found } from './find-ids.ts'

/** Later in a text, only the query's own words are highlighted. */
const candidatesMax = 5_000

export function findHighlightTerms(
  { query, typos }: Pick<Found, 'query' | 'typos'>,
  text: string,
  language: string,
): HighlightTerms {
  const words = new Map<string, number>()
  const inexact: (QueryTerm & { readonly stems: readonly string[]; readonly queryWord: number })[] =
    []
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
  const prefixes = inexact.flatMap(({ term, stems }) => [term, ...stems.map(stemPrefix)])
  const candidates = new PreparedQuery({
    words: prefixes.map((prefix) => [prefix, 0]),
    phrases: [],
  })
  let left = prefixes.length === 0 ? 0 : candidatesMax
  for (const { parts, spellings } of left === 0 ? [] : candidates.likelyTokens(text)) {
    for (const [at, part] of parts.entries()) {
      if (words.has(part) || !prefixes.some((prefix) => part.startsWith(prefix))) continue
      const own = listStems(part, spellings.slice(at, at + 1), language)
      const match = inexact.find(
        ({ term, isPrefix, stems }) =>
          (isPrefix && part.startsWith(term)) || own.some((stem) => stems.includes(stem)),
      )
      if (match !== undefined) words.set(part, match.queryWord)
    }
    if (--left === 0) break
  }
  // Repeated query words share one index.
  const canonical = (queryWord: number): number =>
    words.get(query.words[queryWord]?.alternatives[0]?.[0]?.term ?? '') ?? queryWord
  return {
    words: [...words],
    phrases: query.phrases.map((phrase) => phrase.map(({ queryWord }) => canonical(queryWord))),
  }
}
