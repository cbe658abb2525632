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

/** The indexes of one token in the base and in the side. */
export type IndexPair = readonly [base: number, side: number]

/** Remaining steps; several comparisons can share one budget. */
export interface Budget {
  steps: number
}

/** About 25 ms of work, or 700 changes between two anchor tokens. */
export const stepsMax = 500_000

/** Maximum depth of recursion. */
const depthMax = 16

/** Returns undefined, and empties the budget, if the diff needs too many steps. */
export function diffTokens(
  base: readonly string[],
  side: readonly string[],
  budget: Budget,
): readonly Hunk[] | undefined {
  const hunks: Hunk[] = []
  const fullSpan: Hunk = { base: [0, base.length], side: [0, side.length] }
  return compare({ base, side }, fullSpan, budget, hunks, depthMax)
    ? joinTouching(hunks)
    : undefined
}

/**
 * Maps the index of each unchanged token to its index in the side, in ascending order. Omits the tokens that could be
 * matched differently, for example by a diff from the other end, and all tokens if the budget runs out.
 */
export function matchUnambiguous(
  base: readonly string[],
  side: readonly string[],
  budget: Budget,
): ReadonlyMap<number, number> {
  const forward = listUnchanged(base, side, budget)
  const backward = new Map(listUnchanged(base.toReversed(), side.toReversed(), budget))
  return new Map(
    forward.filter(([from, to]) => backward.get(base.length - 1 - from) === side.length - 1 - to),
  )
}

function listUnchanged(
  base: readonly string[],
  side: readonly string[],
  budget: Budget,
): IndexPair[] {
  const hunks = diffTokens(base, side, budget)
  if (hunks === undefined) return []
  const start: Hunk = { base: [0, 0], side: [0, 0] }
  /** Counts the tokens beside a hunk that also occur in it, and so could be matched there instead. */
  const countRepeated = (run: readonly string[], hunk: Hunk = start): number => {
    const changed = new Set([...base.slice(...hunk.base), ...side.slice(...hunk.side)])
    let count = 0
    for (const [at, token] of run.entries()) {
      if (!changed.has(token)) break
      count = at + 1
    }
    return count
  }
  return [start, ...hunks].flatMap((before, at) => {
    const after = hunks[at]
    const from = before.base[1]
    const to = after?.base[0] ?? base.length
    const run = base.slice(from, to)
    const certain: Range = [
      from + countRepeated(run, before),
      to - countRepeated(run.toReversed(), after),
    ]
    return listIndexes(certain).map((index): IndexPair => [index, index + before.side[1] - from])
  })
}

/** The spans before, between and after matched tokens, including empty ones. */
export function listSpansBetween(pairs: readonly IndexPair[], lengths: IndexPair): readonly Hunk[] {
  return [...pairs, lengths].map(([from, to], at) => {
    const [lastFrom, lastTo] = pairs[at - 1] ?? [-1, -1]
    return { base: [lastFrom + 1, from], side: [lastTo + 1, to] }
  })
}

export const rangeSize = ([from, to]: Range): number => to - from

export function listIndexes([from, to]: Range): number[] {
  const indexes: number[] = []
  for (let at = from; at < to; at++) indexes.push(at)
  return indexes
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

type Texts = Readonly<Record<keyof Hunk, readonly string[]>>

function compare(texts: Texts, span: Hunk, budget: Budget, hunks: Hunk[], depth: number): boolean {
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
    const gap: Hunk = { base: [base, baseAt], side: [side, sideAt] }
    if (!compare(texts, gap, budget, hunks, depth - 1)) return false
    base = baseAt + 1
    side = sideAt + 1
  }
  return true
}

/** The span without equal tokens at its beginning and end. */
function trimSpan({ base, side }: Texts, span: Hunk): Hunk {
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
function findAnchors({ base, side }: Texts, span: Hunk): readonly IndexPair[] {
  const inBase = uniquePositions(base, span.base)
  const inSide = uniquePositions(side, span.side)
  const pairs: IndexPair[] = []
  for (let at = span.base[0]; at < span.base[1]; at++) {
    const token = base[at] ?? ''
    const sideAt = inSide.get(token)
    if (inBase.get(token) === at && sideAt !== undefined && sideAt >= 0) pairs.push([at, sideAt])
  }
  return longestIncreasingSubsequence(pairs)
}

/** Token → its position; -1 where it occurs more than once. */
export function uniquePositions(
  tokens: readonly string[],
  [from, to]: Range = [0, tokens.length],
): ReadonlyMap<string, number> {
  const at = new Map<string, number>()
  for (let index = from; index < to; index++) {
    const token = tokens[index] ?? ''
    at.set(token, at.has(token) ? -1 : index)
  }
  return at
}

/**
 * Uses patience sorting. Given pairs sorted by their first number, returns the longest subsequence whose second numbers
 * also increase.
 */
export function longestIncreasingSubsequence(pairs: readonly IndexPair[]): readonly IndexPair[] {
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
  const chain: IndexPair[] = []
  for (let index = tops.at(-1) ?? -1; index >= 0; index = previous[index] ?? -1) {
    const pair = pairs[index]
    if (pair !== undefined) chain.push(pair)
  }
  return chain.reverse()
}

/** Charges the budget the square of the edit count, which is the cost of Myers' algorithm. */
function compareByMyers({ base, side }: Texts, span: Hunk, budget: Budget, hunks: Hunk[]): boolean {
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

/** Matches newlines, spaces, words and single punctuation marks. Kana and Han are split by character. Fixed ranges, as in `tokens.ts`. */
const words =
  /\n|[ \t]+|[\u3000-\u9fff\uf900-\ufaff]|[\u{20000}-\u{3ffff}]|(?:[0-9A-Za-z_]|[\u0080-\u2fff\ua000-\ud7ff\ue000-\uf8ff\ufb00-\uffff]|[\u{10000}-\u{1ffff}]|[\u{e0000}-\u{10ffff}])+|[^]/gu

/** Lossless: joining the tokens gives the original text. */
export function splitWords(text: string): readonly string[] {
  return text.match(words) ?? []
}
