/**
 * Finds passages of a long text that may contain the query terms.
 *
 *     Markdown ─▶ passages of about 1,000 characters ─▶ those that contain the terms as substrings
 *
 * Tokenising is forty times slower than a substring search. This prefilter can give false positives, such as a match
 * inside another word, but no false negatives.
 */

import { limits } from '../../common/limits.ts'
import { fold } from '../../common/encoding/text.ts'
import { prepareMarkdown, removeFormatting, softBreaks } from '../text/readable-text.ts'
import { isDense, toHiragana, tokens, type Token } from '../text/tokens.ts'

/** The query terms to find and highlight. */
export interface HighlightTerms {
  /** The matching terms, each with the index of the query word that it matches. */
  readonly words: readonly (readonly [word: string, queryWord: number])[]
  /** Terms that match a query word only if they directly follow each other, as `data base` matches `database`. */
  readonly sequences?: Sequences
  /** The indexes of the query words in each quoted phrase. */
  readonly phrases: readonly (readonly number[])[]
}

type Sequences = readonly (readonly [words: readonly string[], queryWord: number])[]

/** UTF-16 offsets in the text, `to` exclusive. */
interface Passage {
  readonly from: number
  readonly to: number
}

/** A text split into passages, whose normalised forms are cached across searches. */
export class PreparedText {
  readonly markdown: string
  readonly passages: readonly PreparedPassage[]

  /** @param hasMath - the post's `math` setting. */
  constructor(source: string, hasMath = false) {
    const markdown = prepareMarkdown(source, hasMath)
    this.markdown = markdown
    this.passages = Array.from(passages(markdown), (each) => new PreparedPassage(markdown, each))
  }
}

/** A passage and what is around it, without markup. */
export interface ReadablePassage {
  readonly text: string
  /** Whether more text precedes the passage. `isCut` is set if more text follows it. */
  readonly hasTextBefore: boolean
  readonly isCut: boolean
}

export class PreparedPassage {
  readonly #markdown: string
  readonly #at: Passage
  #letters: string | undefined
  #shown: ReadablePassage | undefined

  constructor(markdown: string, at: Passage) {
    this.#markdown = markdown
    this.#at = at
  }

  /** The case-folded text without intra-word punctuation. */
  get letters(): string {
    const { from, to } = this.#at
    this.#letters ??= toHiragana(fold(this.#markdown.slice(from, to))).replace(separators, '')
    return this.#letters
  }

  get shown(): ReadablePassage {
    if (this.#shown !== undefined) return this.#shown
    const { from, to } = withSurroundings(this.#markdown, this.#at)
    const text = removeFormatting(this.#markdown.slice(from, to))
    return (this.#shown = { text, hasTextBefore: from > 0, isCut: to < this.#markdown.length })
  }
}

/** Splits a text into passages, between paragraphs if possible, otherwise between lines or words. */
function* passages(text: string): Generator<Passage> {
  const chars = limits.searchPassageChars
  let from = 0
  // A short remainder joins the last passage.
  while (text.length - from > chars * 1.5) {
    const to = from + findSplitOffset(text.slice(from, from + chars))
    yield { from, to }
    from = to
  }
  if (from < text.length) yield { from, to: text.length }
}

function findSplitOffset(part: string): number {
  const least = part.length / 2
  for (const gap of ['\n\n', '\n', ' ']) {
    const at = part.lastIndexOf(gap)
    if (at >= least) return at + gap.length
  }
  return part.length
}

/** The passage with some lines around it, as context for a match at its edge. */
function withSurroundings(text: string, { from, to }: Passage): Passage {
  const chars = limits.searchExcerptChars
  const lineBefore = from <= chars ? 0 : text.indexOf('\n', from - chars) + 1
  const start = lineBefore > from || (lineBefore === 0 && from > chars) ? from : lineBefore
  // Take twice as much, because it is cut at the end of a line.
  const after = text.slice(to, to + chars * 2)
  if (to + after.length === text.length) return { from: start, to: text.length }
  const lineEnd = after.lastIndexOf('\n')
  return { from: start, to: to + (lineEnd === -1 ? Math.max(0, after.lastIndexOf(' ')) : lineEnd) }
}

/** Punctuation in and around words. Removing it turns `Node.js` into `nodejs`. */
const punctuation = "[.'’_\\-*`~^\\u2010\\\\]"
const separators = new RegExp(`${punctuation}+|${softBreaks.source}`, 'g')
const punctuationRuns = new RegExp(`${punctuation}+`, 'g')

const removePunctuation = (text: string): string => text.replace(punctuationRuns, '')

/** A query compiled once for all texts. It finds its terms in a passage by substring search. */
export class PreparedQuery {
  readonly words: ReadonlyMap<string, number>
  readonly phrases: HighlightTerms['phrases']
  readonly #sequences: Sequences
  /** The number of query words. */
  readonly queryWords: number
  /** A pattern for each query word or phrase, with its word count. */
  readonly #patterns: readonly (readonly [pattern: Pattern, queryWords: number])[]

  /** Each matching term begins with one of these, without its punctuation. */
  readonly #prefixes: readonly string[]

  constructor({ words, phrases, sequences = [] }: HighlightTerms) {
    this.words = new Map(words)
    this.phrases = phrases
    this.#sequences = sequences
    const sources = new Map<number, string>()
    for (const [queryWord, matches] of Map.groupBy(words, ([, number]) => number)) {
      const letters = matches.map(([word]) => removePunctuation(word))
      sources.set(
        queryWord,
        minimalPrefixes(letters)
          .map((text) => RegExp.escape(text))
          .join('|'),
      )
    }
    for (const [sequence, queryWord] of sequences) {
      const source = sequence.map((text) => RegExp.escape(text)).join(betweenWords)
      sources.set(queryWord, [sources.get(queryWord) ?? [], source].flat().join('|'))
    }
    this.queryWords = sources.size
    this.#prefixes = minimalPrefixes(words.map(([word]) => removePunctuation(word)))
    // In scripts without spaces the words overlap: look for each by itself.
    const denseWords = new Set(
      words.filter(([word]) => isDense(word)).map(([, queryWord]) => queryWord),
    )
    const spacedPhrases = phrases.filter(
      (phrase) => !phrase.some((queryWord) => denseWords.has(queryWord)),
    )
    const quoted = new Set(spacedPhrases.flat())
    this.#patterns = [
      ...spacedPhrases.map((phrase): [Pattern, number] => [
        compilePattern(
          phrase.map((queryWord) => `(?:${sources.get(queryWord) ?? ''})`).join(betweenWords),
        ),
        new Set(phrase).size,
      ]),
      ...Array.from(sources)
        .filter(([queryWord]) => !quoted.has(queryWord))
        .map(([, source]): [Pattern, number] => [compilePattern(source), 1]),
    ]
  }

  /** How many query words the passage may have. */
  count(passage: PreparedPassage): number {
    let count = 0
    for (const [pattern, queryWords] of this.#patterns) {
      if (pattern.test(passage.letters)) count += queryWords
    }
    return Math.min(count, this.queryWords)
  }

  /** The sequences that the text may contain, including false positives. */
  likelySequences(text: string): Sequences {
    if (this.#sequences.length === 0) return []
    const letters = removePunctuation(text.toLowerCase())
    if (outsideAscii.test(letters)) return this.#sequences
    return this.#sequences.filter(([words]) =>
      words.every((word) => letters.includes(removePunctuation(word))),
    )
  }

  /** Yields the tokens that may match, including false positives. Skipping the rest cuts search time by 25%. */
  *likelyTokens(text: string): Generator<Token> {
    const letters = removePunctuation(text.toLowerCase())
    const prefixes = this.#prefixes.filter((prefix) => letters.includes(prefix))
    const isAscii = !outsideAscii.test(letters)
    if (isAscii && prefixes.length === 0) return
    let from = 0
    // Both strings have the same spaces. Words outside ASCII must be folded before they can be compared.
    for (const word of letters.split(' ')) {
      const space = text.indexOf(' ', from)
      const to = space === -1 ? text.length : space
      if (prefixes.some((prefix) => word.includes(prefix)) || (!isAscii && outsideAscii.test(word)))
        yield* tokens(text.slice(from, to), from)
      from = to + 1
    }
  }
}

/** The gap is bounded to prevent slow backtracking. */
const betweenWords = '[^\\p{L}\\p{N}]{0,40}'
/** The same for ASCII text. It also matches the letters of other scripts. */
const betweenAsciiWords = '[^a-zA-Z0-9]{0,40}'
const outsideAscii = /[^\u0000-\u007f]/

type Pattern = Pick<RegExp, 'test'>

/** Each `betweenWords` takes about 0.5 ms to compile, so it is used only to confirm a match that is not ASCII. */
function compilePattern(source: string): Pattern {
  const approximate = new RegExp(source.replaceAll(betweenWords, betweenAsciiWords), 'u')
  let exact: RegExp | undefined
  return {
    test(text) {
      const match = approximate.exec(text)
      if (match === null) return false
      return !outsideAscii.test(match[0]) || (exact ??= new RegExp(source, 'u')).test(text)
    },
  }
}

/** Leaves out words that begin with another word of the list. */
function minimalPrefixes(words: readonly string[]): readonly string[] {
  const prefixes: string[] = []
  for (const word of words.toSorted()) {
    const last = prefixes.at(-1)
    if (last === undefined || !word.startsWith(last)) prefixes.push(word)
  }
  return prefixes
}
