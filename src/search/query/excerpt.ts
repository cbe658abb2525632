/**
 * Builds an excerpt from the part of a text with the most query words, and highlights them.
 *
 *     passages ─▶ the first that may match every word, or else the best partial matches ─▶ tokenise ─▶ pick a window
 *
 * Only a few passages are analysed, however long the text is. Pure.
 */

import { limits } from '../../common/limits.ts'
import type {
  PreparedPassage,
  PreparedText,
  HighlightTerms,
  ReadablePassage,
  PreparedQuery,
} from './passages.ts'
import { removeFormatting } from '../text/readable-text.ts'
import { listTerms, tokens, type Token } from '../text/tokens.ts'

/** How many candidate passages are compared. */
const searchPassagesReadMax = 6

/** A piece of plain text: never HTML. */
export interface Piece {
  readonly text: string
  readonly isMatch: boolean
}

interface Match {
  readonly at: number
  readonly end: number
  readonly queryWord: number
}

function findMatches(text: string, query: PreparedQuery): readonly Match[] {
  const matches = [...findWordMatches(text, query), ...findSequenceMatches(text, query)]
  return matches.sort((a, b) => a.at - b.at)
}

function findSequenceMatches(text: string, query: PreparedQuery): readonly Match[] {
  const sequences = query.likelySequences(text)
  if (sequences.length === 0) return []
  const all = [...tokens(text)]
  const terms = all.map(listTerms)
  const matches: Match[] = []
  for (const [from, { at }] of all.entries()) {
    for (const [words, queryWord] of sequences) {
      if (words.every((word, step) => terms[from + step]?.includes(word) === true))
        matches.push({ at, end: all[from + words.length - 1]?.end ?? at, queryWord })
    }
  }
  return matches
}

function findWordMatches(text: string, query: PreparedQuery): readonly Match[] {
  const { words, phrases } = query
  const matches: Match[] = []
  /** One entry per word of the text, undefined if it does not match. Used to find phrases. */
  const inOrder: (Match | undefined)[] = []
  // Phrases need all words, in their order.
  for (const token of phrases.length === 0 ? query.likelyTokens(text) : tokens(text)) {
    const numbers = matchToken(token, words)
    const queryWord = numbers.find((number) => number !== undefined)
    const match = queryWord === undefined ? undefined : { at: token.at, end: token.end, queryWord }
    if (match !== undefined) matches.push(match)
    if (phrases.length === 0) continue
    inOrder.push(...numbers.map((number) => match && { ...match, queryWord: number ?? -1 }))
  }
  return phrases.length === 0 ? matches : withinPhrases(matches, inOrder, phrases)
}

/** The query words that match a word of the text: for each of its parts, or for the whole word. */
function matchToken(
  token: Token,
  words: ReadonlyMap<string, number>,
): readonly (number | undefined)[] {
  const parts = token.parts.map((part) => words.get(part))
  const compounds = listTerms(token).slice(parts.length)
  if (compounds.length === 0 || parts.some((number) => number !== undefined)) return parts
  return [compounds.map((term) => words.get(term)).find((number) => number !== undefined)]
}

/** Drops matches of quoted words that are not part of the full phrase. */
function withinPhrases(
  matches: readonly Match[],
  inOrder: readonly (Match | undefined)[],
  phrases: HighlightTerms['phrases'],
): readonly Match[] {
  const quoted = new Set(phrases.flat())
  const starts = new Set<number>()
  for (const phrase of phrases) {
    for (let at = 0; at + phrase.length <= inOrder.length; at++) {
      if (!phrase.every((queryWord, step) => inOrder[at + step]?.queryWord === queryWord)) continue
      for (const match of inOrder.slice(at, at + phrase.length)) starts.add(match?.at ?? -1)
    }
  }
  return matches.filter(({ at, queryWord }) => !quoted.has(queryWord) || starts.has(at))
}

/** Highlights matches without truncating. Used for titles. */
export function highlight(text: string, query: PreparedQuery): readonly Piece[] {
  return splitAtMatches(text, 0, text.length, findMatches(text, query))
}

/** @returns the beginning of the text if it has no word of the query; an empty list if there is no text. */
export function buildExcerpt(text: PreparedText, query: PreparedQuery): readonly Piece[] {
  const window = bestWindow(text, query) ?? leadingWindow(text.markdown)
  const { from, to, hasTextBefore, isCut } = window
  const shown = splitAtMatches(window.text, from, to, window.matches)
  if (shown.length === 0) return []
  return [
    ...(from > 0 || hasTextBefore ? [{ text: '… ', isMatch: false }] : []),
    ...shown,
    ...(to < window.text.length || isCut ? [{ text: ' …', isMatch: false }] : []),
  ]
}

/** The chosen part of a passage. */
interface PassageWindow extends Window, ReadablePassage {
  readonly matches: readonly Match[]
}

/** @returns undefined if the text has no word of the query. */
function bestWindow(text: PreparedText, query: PreparedQuery): PassageWindow | undefined {
  const others: { readonly passage: PreparedPassage; readonly promised: number }[] = []
  let best: PassageWindow | undefined
  let left: number = searchPassagesReadMax
  const read = (passage: PreparedPassage): void => {
    left -= 1
    const window = windowIn(passage, query)
    if (window.score > (best?.score ?? 0)) best = window
  }
  const isDone = (promised: number): boolean => left === 0 || (best?.score ?? 0) >= promised

  for (const passage of text.passages) {
    const promised = query.count(passage)
    if (promised === 0) continue
    if (promised < query.queryWords) others.push({ passage, promised })
    else read(passage)
    if (isDone(query.queryWords)) return best
  }
  for (const { passage, promised } of others.sort((a, b) => b.promised - a.promised)) {
    if (isDone(promised)) break
    read(passage)
  }
  return best
}

function windowIn({ shown }: PreparedPassage, query: PreparedQuery): PassageWindow {
  const { text, hasTextBefore, isCut } = shown
  const matches = findMatches(text, query)
  return { text, hasTextBefore, isCut, matches, ...chooseWindow(text, matches) }
}

/** Returns the start of the text, reading further if much of it is markup. */
function leadingWindow(markdown: string): PassageWindow {
  const enough = limits.searchExcerptChars * 1.5
  let chars: number = limits.searchPassageChars
  let text = removeFormatting(markdown.slice(0, chars))
  while (text.length < enough && chars < markdown.length) {
    chars *= 4
    text = removeFormatting(markdown.slice(0, chars))
  }
  const isCut = chars < markdown.length
  return { text, matches: [], hasTextBefore: false, isCut, ...chooseWindow(text, []) }
}

interface Window {
  readonly from: number
  readonly to: number
  /** The number of distinct query words in the window. */
  readonly score: number
}

/** Finds the earliest window with the most distinct query words. */
function chooseWindow(text: string, matches: readonly Match[]): Window {
  const chars = limits.searchExcerptChars
  const [first] = matches
  if (first === undefined) return { from: 0, to: lastWordEnd(text, 0, chars), score: 0 }
  let best = { first, last: first, score: 0 }
  const inside = new Map<number, number>()
  let left = 0
  for (const match of matches) {
    inside.set(match.queryWord, (inside.get(match.queryWord) ?? 0) + 1)
    for (;;) {
      const leftmost = matches[left]
      if (leftmost === undefined || match.end - leftmost.at <= chars * 0.8) break
      const rest = (inside.get(leftmost.queryWord) ?? 1) - 1
      if (rest === 0) inside.delete(leftmost.queryWord)
      else inside.set(leftmost.queryWord, rest)
      left += 1
    }
    const score = inside.size
    if (score > best.score) best = { first: matches[left] ?? match, last: match, score }
  }
  const slack = Math.max(0, chars - (best.last.end - best.first.at))
  const from = wordStart(text, Math.max(0, best.first.at - Math.floor(slack / 3)), best.first.at)
  const to = lastWordEnd(text, from, Math.max(chars, best.last.end - from))
  return { from, to, score: best.score }
}

function wordStart(text: string, from: number, before: number): number {
  if (from === 0) return 0
  const space = text.indexOf(' ', from)
  return space === -1 || space >= before ? alignToCodePoint(text, from) : space + 1
}

function lastWordEnd(text: string, from: number, chars: number): number {
  const end = from + chars
  if (end >= text.length) return text.length
  const space = text.lastIndexOf(' ', end)
  return space > from + chars * 0.7 ? space : alignToCodePoint(text, end)
}

/** Moves an offset out of the middle of a surrogate pair. */
function alignToCodePoint(text: string, at: number): number {
  const code = text.charCodeAt(at)
  return code >= 0xdc00 && code <= 0xdfff ? at + 1 : at
}

function splitAtMatches(
  text: string,
  from: number,
  to: number,
  matches: readonly Match[],
): readonly Piece[] {
  const found: Piece[] = []
  let at = from
  const add = (end: number, isMatch: boolean): void => {
    const last = found.at(-1)
    const piece = text.slice(at, end)
    at = Math.max(at, end)
    if (piece === '') return
    // Matches of scripts without spaces overlap: join them.
    if (last?.isMatch === isMatch) found.splice(-1, 1, { text: last.text + piece, isMatch })
    else found.push({ text: piece, isMatch })
  }
  for (const match of matches) {
    if (match.at < from || match.end > to || match.end <= at) continue
    add(match.at, false)
    add(match.end, true)
  }
  add(to, false)
  return found
}
