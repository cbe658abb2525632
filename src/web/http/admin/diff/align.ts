/** Matches the blocks or words of two versions, with work proportional to their size. */

import {
  diffTokens,
  splitWords,
  stepsMax,
  trimCommonEnds,
  type Hunk,
} from '../../../../../buckets/text/hunks.ts'

/** An item in both versions. It is undefined in a version that lacks it. */
export interface Match<Item> {
  readonly before: Item | undefined
  readonly after: Item | undefined
  readonly isSame: boolean
}

/** How far to search for the edited version of a block, in blocks. */
const lookahead = 8
/** The start of a block is enough to recognise it. */
const sampleChars = 1_000
/** More consecutive changed blocks are paired in order. */
const searchedBlocksMax = 1_000

/** A comparison runs many diffs, so each gets a step budget in proportion to its size. */
export const allowSteps = (size: number): number => Math.min(stepsMax, 50 * size)

export function findHunks(base: readonly string[], side: readonly string[]): readonly Hunk[] {
  const budget = { steps: allowSteps(base.length + side.length) }
  return diffTokens(base, side, budget) ?? [trimCommonEnds({ base, side })]
}

const sampleWords = (text: string): ReadonlySet<string> =>
  new Set(
    splitWords(text.slice(0, sampleChars).toLowerCase()).filter((word) =>
      /[\p{L}\p{N}]/u.test(word),
    ),
  )

/** The Dice coefficient, from 0 to 1. */
function measureSimilarity(a?: ReadonlySet<string>, b?: ReadonlySet<string>): number {
  if (a === undefined || b === undefined) return 0
  return (2 * [...a].filter((word) => b.has(word)).length) / (a.size + b.size || 1)
}

/** Pairs items in order, but skips an item if a later one is more similar to its counterpart. */
function* pairEdited<Item>(
  before: readonly Item[],
  after: readonly Item[],
  getText: (item: Item) => string,
): Generator<Match<Item>> {
  const sample = (items: readonly Item[]) =>
    items.slice(0, searchedBlocksMax).map((item) => sampleWords(getText(item)))
  const old = sample(before)
  const now = sample(after)
  const findBest = (words: ReadonlySet<string> | undefined, others: typeof old, at: number) =>
    Math.max(
      0,
      ...others.slice(at + 1, at + lookahead).map((each) => measureSimilarity(words, each)),
    )
  let from = 0
  let to = 0
  while (from < before.length || to < after.length) {
    const ifInserted = findBest(old[from], now, to)
    const ifDeleted = findBest(now[to], old, from)
    const skips =
      Math.max(ifInserted, ifDeleted) > Math.max(0.4, measureSimilarity(old[from], now[to]))
    yield {
      before: skips && ifInserted > ifDeleted ? undefined : before[from++],
      after: skips && ifInserted <= ifDeleted ? undefined : after[to++],
      isSame: false,
    }
  }
}

/** Yields every item once, in order. Items with equal keys are unchanged, and others are paired by their text. */
export function* alignBlocks<Item>(
  before: readonly Item[],
  after: readonly Item[],
  getKey: (item: Item) => string,
  getText: (item: Item) => string = getKey,
): Generator<Match<Item>> {
  const end: Hunk = { base: [before.length, before.length], side: [after.length, after.length] }
  let at = 0
  for (const { base, side } of [...findHunks(before.map(getKey), after.map(getKey)), end]) {
    for (; at < base[0]; at++)
      yield { before: before[at], after: after[at + side[0] - base[0]], isSame: true }
    for (const match of pairEdited(before.slice(...base), after.slice(...side), getText)) {
      // A diff that has run out of steps includes unchanged items in its hunk.
      const [old, now] = [match.before, match.after].map((item) => item && getKey(item))
      yield { ...match, isSame: old === now }
    }
    at = base[1]
  }
}
