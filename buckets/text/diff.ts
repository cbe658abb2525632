/**
 * Word-level diff for display. Once the step budget is spent, a changed block is shown as fully replaced.
 *
 *     lines ──hunks──▶ blocks, equal or changed ──words──▶ pieces: same, gone, new
 *
 * Invariants: every line is in exactly one block. Omitting the `new` pieces gives the old text, and omitting the `gone`
 * pieces gives the new text. `gone` precedes `new`.
 */

import {
  diffTokens,
  trimCommonEnds,
  stepsMax,
  splitLines,
  splitWords,
  type Budget,
  type Hunk,
  type Range,
} from './hunks.ts'

/** The character budget for word-level comparison, equivalent to about 50 ms. */
export const wordCharsMax = 100_000

export interface DiffPiece {
  readonly kind: 'same' | 'gone' | 'new'
  /** Never empty. */
  readonly text: string
}

/** Successive lines that are equal in both texts, or that all changed. */
export interface DiffBlock {
  readonly isChanged: boolean
  /** Line ranges [from, to) in each text. */
  readonly before: Range
  readonly after: Range
  /** An unchanged block has a single `same` piece. */
  readonly pieces: readonly DiffPiece[]
}

/** @param steps - limit for comparing lines, and again for the words of all changed lines (`hunks.ts`). */
export function diffTexts(
  before: string,
  after: string,
  steps: number = stepsMax,
): readonly DiffBlock[] {
  const texts = { before: splitLines(before), after: splitLines(after) }
  const hunks = diffTokens(texts.before, texts.after, { steps }) ?? [
    trimCommonEnds({ base: texts.before, side: texts.after }),
  ]
  const words: WordBudget = { steps, chars: wordCharsMax }
  const blocks: DiffBlock[] = []
  let beforeAt = 0
  let afterAt = 0
  const addUnchanged = (to: number): void => {
    if (to === beforeAt) return
    const unchanged: Range = [beforeAt, to]
    const text = texts.before.slice(...unchanged).join('')
    const afterTo = afterAt + to - beforeAt
    blocks.push({
      isChanged: false,
      before: unchanged,
      after: [afterAt, afterTo],
      pieces: [{ kind: 'same', text }],
    })
  }
  for (const { base, side } of hunks) {
    addUnchanged(base[0])
    const pieces = diffWords(
      texts.before.slice(...base).join(''),
      texts.after.slice(...side).join(''),
      words,
    )
    blocks.push({ isChanged: true, before: base, after: side, pieces })
    ;[beforeAt, afterAt] = [base[1], side[1]]
  }
  addUnchanged(texts.before.length)
  return blocks
}

interface WordBudget extends Budget {
  chars: number
}

interface TwoTexts {
  readonly before: readonly string[]
  readonly after: readonly string[]
}

function diffWords(before: string, after: string, budget: WordBudget): readonly DiffPiece[] {
  budget.chars -= before.length + after.length
  if (before === '' || after === '' || budget.chars < 0) {
    const pieces: readonly DiffPiece[] = [
      { kind: 'gone', text: before },
      { kind: 'new', text: after },
    ]
    return pieces.filter(({ text }) => text !== '')
  }
  const words = { before: splitWords(before), after: splitWords(after) }
  const hunks = diffTokens(words.before, words.after, budget) ?? [
    trimCommonEnds({ base: words.before, side: words.after }),
  ]
  const pieces: DiffPiece[] = []
  const add = (kind: DiffPiece['kind'], tokens: readonly string[]): void => {
    if (tokens.length > 0) pieces.push({ kind, text: tokens.join('') })
  }
  let at = 0
  for (const { base, side } of joinNear(hunks, words)) {
    add('same', words.before.slice(at, base[0]))
    add('gone', words.before.slice(...base))
    add('new', words.after.slice(...side))
    at = base[1]
  }
  add('same', words.before.slice(at))
  return pieces
}

/**
 * Rewritten sentences still share words such as "the" and "of". To stay readable, two changes become one if
 * there are fewer words between them than either has changed. Changes in different lines are never joined.
 */
function joinNear(hunks: readonly Hunk[], words: TwoTexts): readonly Hunk[] {
  const isWord = (token: string): boolean => !/^[ \t]+$/.test(token)
  const counts = {
    before: createRangeCounter(words.before, isWord),
    after: createRangeCounter(words.after, isWord),
  }
  const lineEnds = createRangeCounter(words.before, (token) => token === '\n')
  const hunkSize = ({ base, side }: Hunk): number =>
    Math.max(counts.before(base), counts.after(side))
  const joined: Hunk[] = []
  for (const hunk of hunks) {
    let last = hunk
    for (let near = joined.at(-1); near !== undefined; near = joined.at(-1)) {
      const between: Range = [near.base[1], last.base[0]]
      if (lineEnds(between) > 0) break
      if (counts.before(between) >= Math.min(hunkSize(near), hunkSize(last))) break
      joined.pop()
      last = { base: [near.base[0], last.base[1]], side: [near.side[0], last.side[1]] }
    }
    joined.push(last)
  }
  return joined
}

/** Uses prefix sums to count the matching tokens in any range in constant time. */
function createRangeCounter(
  tokens: readonly string[],
  matches: (token: string) => boolean,
): (range: Range) => number {
  const prefixSums = new Uint32Array(tokens.length + 1)
  for (const [at, token] of tokens.entries())
    prefixSums[at + 1] = (prefixSums[at] ?? 0) + (matches(token) ? 1 : 0)
  return ([from, to]) => (prefixSums[to] ?? 0) - (prefixSums[from] ?? 0)
}
