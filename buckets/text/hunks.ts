/**
 * Compares two lists of tokens (lines or words).
 *
 * Pure. The work is limited by a number of steps, never by time, so that every server gets the same result.
 *
 *     base   a b c d e        hunks: [2,4) → [2,3)      base [from, to) became side [from, to)
 *     side   a b X e
 *
 * Tokens that occur exactly once in both lists are matched first ("patience"); the parts between them are compared by
 * Myers' algorithm, from the package `diff`. Myers alone takes time that grows with the square of the changes.
 * Invariant: hunks are in ascending order and never touch; applying them to the base gives the side.
 *
 * Source: Myers 1986, "An O(ND) difference algorithm"; Bram Cohen's patience diff.
 */

import { diffArrays } from 'diff'

/** [from, to) */
export type Range = readonly [from: number, to: number]

export interface Hunk {
  readonly base: Range
  readonly side: Range
}

/** Remaining steps; several comparisons can share one budget. */
export interface Budget {
  steps: number
}

/** About 25 ms of work, or 700 changes between two anchor tokens. */
export const stepsMax = 500_000

/** Maximum depth of recursion. */
const depthMax = 16

interface Span {
  readonly base: Range
  readonly side: Range
}

/** Returns undefined, and empties the budget, if the diff needs too many steps. */
export function diffTokens(
  base: readonly string[],
  side: readonly string[],
  budget: Budget,
): readonly Hunk[] | undefined {
  const numbers = new Map<string, number>()
  const intern = (token: string): number => {
    const known = numbers.get(token)
    if (known !== undefined) return known
    numbers.set(token, numbers.size)
    return numbers.size - 1
  }
  const texts = { base: base.map(intern), side: side.map(intern) }
  const hunks: Hunk[] = []
  const fullSpan: Span = { base: [0, base.length], side: [0, side.length] }
  return compare(texts, fullSpan, budget, hunks, depthMax) ? joinTouching(hunks) : undefined
}

/** The range of the side that corresponds to one of the base. Includes the whole of each hunk that it touches. */
export function mapRange(hunks: readonly Hunk[], [from, to]: Range): Range {
  let start = from
  let end = to
  let shift = 0
  let hasOverlap = false
  for (const { base, side } of hunks) {
    const isInsertion = base[0] === base[1]
    const isAfter = isInsertion ? base[0] > to : base[0] >= to
    if (isAfter) break
    const isBefore = isInsertion ? base[1] < from : base[1] <= from
    if (!isBefore) {
      if (!hasOverlap) start = Math.min(from, base[0]) + shift
      hasOverlap = true
      end = Math.max(to, base[1])
    }
    shift = side[1] - base[1]
  }
  return [hasOverlap ? start : from + shift, end + shift]
}

/** The range of each text that remains after removing their common prefix and suffix. */
export function trimCommonEnds<Name extends string>(
  texts: Readonly<Record<Name, readonly string[]>>,
): Record<Name, Range> {
  const all = Object.entries<readonly string[]>(texts)
  const shortest = Math.min(...all.map(([, tokens]) => tokens.length))
  const isCommon = (at: number): boolean =>
    all.every(([, tokens]) => tokens.at(at) === all[0]?.[1].at(at))
  let head = 0
  while (head < shortest && isCommon(head)) head++
  let tail = 0
  while (tail < shortest - head && isCommon(-1 - tail)) tail++
  const middles = all.map(([name, tokens]) => [name, [head, tokens.length - tail]])
  return Object.fromEntries(middles) as Record<Name, Range>
}

interface Texts {
  readonly base: readonly number[]
  readonly side: readonly number[]
}

function compare(texts: Texts, span: Span, budget: Budget, hunks: Hunk[], depth: number): boolean {
  const rest = trimSpan(texts, span)
  const [baseFrom, baseTo] = rest.base
  const [sideFrom, sideTo] = rest.side
  if (baseFrom === baseTo && sideFrom === sideTo) return true
  if (baseFrom === baseTo || sideFrom === sideTo) {
    hunks.push(rest)
    return true
  }
  const anchors = depth === 0 ? [] : findAnchors(texts, rest)
  if (anchors.length === 0) return compareByMyers(texts, rest, budget, hunks)
  let base = baseFrom
  let side = sideFrom
  for (const [baseAt, sideAt] of [...anchors, [baseTo, sideTo] as const]) {
    const gap: Span = { base: [base, baseAt], side: [side, sideAt] }
    if (!compare(texts, gap, budget, hunks, depth - 1)) return false
    base = baseAt + 1
    side = sideAt + 1
  }
  return true
}

/** The span without equal tokens at its beginning and end. */
function trimSpan({ base, side }: Texts, span: Span): Span {
  let [baseFrom, baseTo] = span.base
  let [sideFrom, sideTo] = span.side
  while (baseFrom < baseTo && sideFrom < sideTo && base[baseFrom] === side[sideFrom]) {
    baseFrom++
    sideFrom++
  }
  while (baseFrom < baseTo && sideFrom < sideTo && base[baseTo - 1] === side[sideTo - 1]) {
    baseTo--
    sideTo--
  }
  return { base: [baseFrom, baseTo], side: [sideFrom, sideTo] }
}

/**
 * Finds the tokens that occur exactly once in each list, and returns the positions of the longest sequence that has the
 * same order in both.
 */
function findAnchors({ base, side }: Texts, span: Span): readonly (readonly [number, number])[] {
  const inBase = uniquePositions(base, span.base)
  const inSide = uniquePositions(side, span.side)
  const pairs: (readonly [number, number])[] = []
  for (let at = span.base[0]; at < span.base[1]; at++) {
    const token = base[at] ?? -1
    const sideAt = inSide.get(token)
    if (inBase.get(token) === at && sideAt !== undefined && sideAt >= 0) pairs.push([at, sideAt])
  }
  return longestIncreasingSubsequence(pairs)
}

/** Token → its position; -1 where it occurs more than once. */
function uniquePositions(
  tokens: readonly number[],
  [from, to]: Range,
): ReadonlyMap<number, number> {
  const at = new Map<number, number>()
  for (let index = from; index < to; index++) {
    const token = tokens[index] ?? -1
    at.set(token, at.has(token) ? -1 : index)
  }
  return at
}

/**
 * Uses patience sorting. Given pairs sorted by their first number, returns the longest subsequence whose second numbers
 * also increase.
 */
function longestIncreasingSubsequence(
  pairs: readonly (readonly [number, number])[],
): readonly (readonly [number, number])[] {
  const tops: number[] = []
  const previous: number[] = []
  for (const [index, pair] of pairs.entries()) {
    let low = 0
    let high = tops.length
    while (low < high) {
      const middle = (low + high) >> 1
      if ((pairs[tops[middle] ?? 0]?.[1] ?? 0) < pair[1]) low = middle + 1
      else high = middle
    }
    previous.push(low === 0 ? -1 : (tops[low - 1] ?? -1))
    tops[low] = index
  }
  const chain: (readonly [number, number])[] = []
  for (let index = tops.at(-1) ?? -1; index >= 0; index = previous[index] ?? -1) {
    const pair = pairs[index]
    if (pair !== undefined) chain.push(pair)
  }
  return chain.reverse()
}

/** Charges the budget the square of the edit count, which is the cost of Myers' algorithm. */
function compareByMyers({ base, side }: Texts, span: Span, budget: Budget, hunks: Hunk[]): boolean {
  const changes = diffArrays(base.slice(...span.base), side.slice(...span.side), {
    maxEditLength: Math.floor(Math.sqrt(Math.max(0, budget.steps))),
  }) as readonly { added: boolean; removed: boolean; count: number }[] | undefined
  if (changes === undefined) {
    budget.steps = 0
    return false
  }
  let [baseAt] = span.base
  let [sideAt] = span.side
  let edits = 0
  for (const { added, removed, count } of changes) {
    const baseTo = added ? baseAt : baseAt + count
    const sideTo = removed ? sideAt : sideAt + count
    if (added || removed) {
      hunks.push({ base: [baseAt, baseTo], side: [sideAt, sideTo] })
      edits += count
    }
    baseAt = baseTo
    sideAt = sideTo
  }
  budget.steps -= edits * edits
  return true
}

function joinTouching(hunks: readonly Hunk[]): readonly Hunk[] {
  const joined: Hunk[] = []
  for (const hunk of hunks) {
    const last = joined.at(-1)
    if (last?.base[1] === hunk.base[0] && last.side[1] === hunk.side[0]) {
      joined.pop()
      joined.push({ base: [last.base[0], hunk.base[1]], side: [last.side[0], hunk.side[1]] })
    } else joined.push(hunk)
  }
  return joined
}

/**
 * Splits texts into lines and words, to compare them.
 *
 * Words are found by fixed ranges of code points, not by the engine's Unicode tables: servers with different
 * releases of Node.js must split, and therefore merge, in the same way.
 */

/** Splits into lines, keeping the line endings. */
export function splitLines(text: string): readonly string[] {
  const lines: string[] = []
  let from = 0
  while (from < text.length) {
    const end = text.indexOf('\n', from)
    const to = end < 0 ? text.length : end + 1
    lines.push(text.slice(from, to))
    from = to
  }
  return lines
}

/** Matches newlines, spaces, words and single punctuation marks. Kana and Han are split by character. */
const words =
  /\n|[ \t]+|[\u3000-\u9fff\uf900-\ufaff]|[\u{20000}-\u{3ffff}]|(?:[0-9A-Za-z_]|[\u0080-\u2fff\ua000-\ud7ff\ue000-\uf8ff\ufb00-\uffff]|[\u{10000}-\u{1ffff}]|[\u{e0000}-\u{10ffff}])+|[^]/gu

/** Lossless: joining the tokens gives the original text. */
export function splitWords(text: string): readonly string[] {
  return text.match(words) ?? []
}

export function isBlank(token: string): boolean {
  return /^[ \t\n]+$/.test(token)
}
