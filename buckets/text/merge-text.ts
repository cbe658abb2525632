/**
 * Merges two edits of one text.
 *
 * Pure. Every server gets the same result; the work is limited by a number of steps.
 *
 *     lines ──threeWay──▶ regions ──both changed it──▶ words ──threeWay──▶ one text
 *                                                        └──both changed a word──▶ later side, and a conflict
 *
 * Invariants: `merge(b, a, b) = a`, `merge(b, b, a) = a`, `merge(b, a, a) = a`. Without conflicts the two
 * sides can be exchanged. The result contains no conflict markers. Beyond the limit the later side is taken
 * completely, with one conflict.
 * Not here: other fields than the body, and which side is the later one (`posts/view.ts`).
 *
 * Source: Khanna, Kunal, Pierce 2007, "A formal investigation of diff3".
 */

import {
  diffTokens,
  mapRange,
  trimCommonEnds,
  stepsMax,
  isBlank,
  splitLines,
  splitWords,
  type Range,
  type Budget,
  type Hunk,
} from './hunks.ts'

/** Lines that both sides changed differently. The text has those of the later side. */
export interface TextConflict {
  /** Line ranges [from, to) in base, earlier and later side. */
  readonly base: Range
  readonly earlier: Range
  readonly later: Range
}

export interface MergedText {
  readonly text: string
  readonly conflicts: readonly TextConflict[]
}

export function mergeText(base: string, earlier: string, later: string): MergedText {
  if (earlier === later || earlier === base) return { text: later, conflicts: [] }
  if (later === base) return { text: earlier, conflicts: [] }
  const lines = {
    base: splitLines(base),
    earlier: splitLines(earlier),
    later: splitLines(later),
  }
  const regions = threeWay(lines.base, lines.earlier, lines.later, budgets())
  if (regions === undefined) return { text: later, conflicts: [trimCommonEnds(lines)] }
  const wordBudgets = budgets()
  const conflicts: TextConflict[] = []
  const parts = regions.map((region) => {
    if (region.kind !== 'conflict') return regionText(region, lines)
    const text = mergeWords(
      lines.base.slice(...region.base).join(''),
      lines.earlier.slice(...region.earlier).join(''),
      lines.later.slice(...region.later).join(''),
      wordBudgets,
    )
    if (text !== undefined) return text
    conflicts.push({ base: region.base, earlier: region.earlier, later: region.later })
    return lines.later.slice(...region.later).join('')
  })
  return { text: parts.join(''), conflicts }
}

/** Finds lines of one text in another version of it. @returns undefined where they differ too much. */
export function lineMap(from: string, to: string): ((lines: Range) => Range) | undefined {
  const hunks = diffTokens(splitLines(from), splitLines(to), { steps: stepsMax })
  return hunks && ((lines) => mapRange(hunks, lines))
}

export function sliceLines(text: string, range: Range): string {
  return splitLines(text)
    .slice(...range)
    .join('')
}

interface ThreeTexts {
  readonly base: readonly string[]
  readonly earlier: readonly string[]
  readonly later: readonly string[]
}

/** Uses the later side's tokens, except where only the earlier side changed them. */
function regionText(region: Region, texts: ThreeTexts): string {
  return region.kind === 'earlier'
    ? texts.earlier.slice(...region.earlier).join('')
    : texts.later.slice(...region.later).join('')
}

/** @returns undefined where both sides changed the same words, or most of the words. */
function mergeWords(
  base: string,
  earlier: string,
  later: string,
  shared: Budgets,
): string | undefined {
  const words = {
    base: splitWords(base),
    earlier: splitWords(earlier),
    later: splitWords(later),
  }
  const regions = threeWay(words.base, words.earlier, words.later, shared)
  if (regions === undefined) return undefined
  if (regions.some((region) => region.kind === 'conflict')) return undefined
  // Two rewritten sentences share words such as "the" and "of", but merged by words they would make no sense.
  if (isRewritten(regions, words, 'earlier') && isRewritten(regions, words, 'later')) {
    return undefined
  }
  return regions.map((region) => regionText(region, words)).join('')
}

/** Whether a side replaced more than half of the words. */
function isRewritten(
  regions: readonly Region[],
  words: ThreeTexts,
  side: 'earlier' | 'later',
): boolean {
  const count = (tokens: readonly string[]): number =>
    tokens.filter((token) => !isBlank(token)).length
  const replaced = regions
    .filter((region) => region.kind === side || region.kind === 'same')
    .reduce((sum, region) => sum + count(words.base.slice(...region.base)), 0)
  return replaced * 2 > count(words.base)
}

/** Creates a separate step budget for each side. */
export function budgets(): Budgets {
  return { earlier: { steps: stepsMax }, later: { steps: stepsMax } }
}

/**
 * Compares two lists of tokens with their common base, and reports which side changed each region.
 *
 * Pure; symmetric in its two sides.
 *
 *     base      a  b  c  d  e
 *     earlier   a  X  c  d  e       regions: [b] earlier, [d e] later
 *     later     a  b  c  Y
 *
 * As in diff3, edits without an unchanged token between them are one region. `merge-text.ts` then compares
 * the words of such a region, where unchanged words usually separate the edits.
 *
 * Source: Khanna, Kunal, Pierce 2007, "A formal investigation of diff3".
 */

export interface Region {
  /** Which side changed it; `same`: both in the same way; `conflict`: both, differently. */
  readonly kind: 'unchanged' | 'earlier' | 'later' | 'same' | 'conflict'
  readonly base: Range
  readonly earlier: Range
  readonly later: Range
}

export interface Budgets {
  readonly earlier: Budget
  readonly later: Budget
}

/**
 * @param budgets - one for each side, so that exchanging the sides gives the same result.
 * @returns regions that cover every token; undefined where a budget is not enough.
 */
export function threeWay(
  base: readonly string[],
  earlier: readonly string[],
  later: readonly string[],
  budgets: Budgets,
): readonly Region[] | undefined {
  const byEarlier = diffTokens(base, earlier, budgets.earlier)
  const byLater = byEarlier && diffTokens(base, later, budgets.later)
  if (byEarlier === undefined || byLater === undefined) {
    // Empty both budgets, so that the order of the sides does not matter.
    budgets.earlier.steps = 0
    budgets.later.steps = 0
    return undefined
  }
  const cursors = { earlier: new Cursor(byEarlier), later: new Cursor(byLater) }
  const regions: Region[] = []
  let at = 0
  for (;;) {
    const start = Math.min(cursors.earlier.nextStart(), cursors.later.nextStart())
    if (start > at) {
      const to = Math.min(start, base.length)
      const unchanged: Range = [at, to]
      regions.push({
        kind: 'unchanged',
        base: unchanged,
        earlier: cursors.earlier.keep(unchanged),
        later: cursors.later.keep(unchanged),
      })
    }
    if (start === Infinity) return regions
    const changed: Range = [start, endOfRegion(start, cursors)]
    const isEarlier = cursors.earlier.nextStart() <= changed[1]
    const isLater = cursors.later.nextStart() <= changed[1]
    const ranges = {
      base: changed,
      earlier: cursors.earlier.take(changed),
      later: cursors.later.take(changed),
    }
    if (isEarlier && isLater) {
      const isSame = isEqual(earlier, ranges.earlier, later, ranges.later)
      regions.push({ kind: isSame ? 'same' : 'conflict', ...ranges })
    } else regions.push({ kind: isEarlier ? 'earlier' : 'later', ...ranges })
    at = changed[1]
  }
}

/** Walks the hunks of one side. */
class Cursor {
  readonly #hunks: readonly Hunk[]
  #next = 0
  /** Difference between positions in the side and in the base, after the hunks passed so far. */
  #shift = 0

  constructor(hunks: readonly Hunk[]) {
    this.#hunks = hunks
  }

  nextStart(): number {
    return this.#hunks[this.#next]?.base[0] ?? Infinity
  }

  /** The end of the last hunk that begins at or before `end`, at least `end`. */
  reach(end: number): number {
    let reached = end
    for (let index = this.#next; index < this.#hunks.length; index++) {
      const hunk = this.#hunks[index]
      if (hunk === undefined || hunk.base[0] > reached) break
      reached = Math.max(reached, hunk.base[1])
    }
    return reached
  }

  /** The range of the side for an unchanged range of the base. */
  keep([from, to]: Range): Range {
    return [from + this.#shift, to + this.#shift]
  }

  /** Consumes all hunks that begin in the range or touch its end. @returns the range in the side. */
  take([from, to]: Range): Range {
    const start = from + this.#shift
    for (; this.nextStart() <= to; this.#next++) {
      const hunk = this.#hunks[this.#next]
      if (hunk !== undefined) this.#shift = hunk.side[1] - hunk.base[1]
    }
    return [start, to + this.#shift]
  }
}

/** The end of a region: overlapping hunks of the two sides belong to the same one. */
function endOfRegion(
  start: number,
  cursors: { readonly earlier: Cursor; readonly later: Cursor },
): number {
  let end = start
  for (;;) {
    const reached = cursors.later.reach(cursors.earlier.reach(end))
    if (reached === end) return end
    end = reached
  }
}

function isEqual(
  a: readonly string[],
  [aFrom, aTo]: Range,
  b: readonly string[],
  [bFrom, bTo]: Range,
): boolean {
  if (aTo - aFrom !== bTo - bFrom) return false
  for (let index = 0; index < aTo - aFrom; index++) {
    if (a[aFrom + index] !== b[bFrom + index]) return false
  }
  return true
}
