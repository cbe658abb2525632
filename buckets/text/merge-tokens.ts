/** Merges two edits of one sentence. A token is never assembled from both. */

import {
  listIndexes,
  listSpansBetween,
  matchUnambiguous,
  rangeSize,
  type Budget,
  type Hunk,
} from './hunks.ts'
import { laterWins, type Conflict } from './merge-units.ts'
import {
  findRegions,
  mapBoth,
  mapThree,
  mergeTrivially,
  sideNames,
  spend,
  type Both,
  type Three,
} from './regions.ts'
import { countShared, subtract } from './similarity.ts'
import { findWords, isBlank, mayBeOneValue, parseTokens, splitTokens, unwrap } from './tokens.ts'

/**
 * Divides the sentence into parts that can be merged separately. Edits of neighbouring tokens are in one part. If there
 * is doubt, so is the whole sentence.
 */
export function alignTokens(texts: Three<string>, budgets: Both<Budget>): readonly Three<string>[] {
  if (!spend(budgets, texts.base.length + texts.earlier.length + texts.later.length)) return [texts]
  if (sideNames.some((side) => mayBeReplaced(texts.base, texts[side]))) return [texts]
  const split = mapThree((name) => parseTokens(texts[name]))
  const tokens = mapThree((name) => split[name].units.map(unwrap))
  const hunks = mapBoth((side) => findHunks(tokens.base, tokens[side], budgets[side]))
  const areIndependent = ({ base: first }: Hunk, { base: second }: Hunk): boolean =>
    first[1] < second[0] &&
    (rangeSize(first) * rangeSize(second) === 0 ||
      !mayBeOneValue(tokens.base.slice(first[1] - 1, Math.min(second[0] + 1, first[1] + 5))))
  // A token keeps the whitespace before it, so that no line starts with a list marker by accident.
  const parts = findRegions(tokens.base.length, hunks, areIndependent).map((region) =>
    mapThree((name) => {
      const { units, gaps } = split[name]
      return listIndexes(region[name])
        .map((at) => `${gaps[at] ?? ''}${units[at] ?? ''}`)
        .join('')
    }),
  )
  return repeatsAnEdit(parts)
    ? [texts]
    : [...parts, mapThree((name) => split[name].gaps.at(-1) ?? '')]
}

export function mergeTokens(texts: Three<string>, budgets: Both<Budget>): string | Conflict {
  const parts = alignTokens(texts, budgets).map(mergePart)
  return parts.includes(undefined) ? laterWins : parts.join('')
}

/** Like `mergeTrivially`, but rewrapping yields to any other change. */
export function mergePart(part: Three<string>): string | undefined {
  const trivial = mergeTrivially(part)
  if (trivial !== undefined) return trivial
  const contents = mapThree((name) => unwrap(part[name]))
  const merged = mergeTrivially(contents)
  const candidates = sideNames.filter((side) => contents[side] === merged)
  // Sorting makes the choice independent of the order of the saves.
  return candidates.map((side) => part[side]).sort()[0]
}

/** A sentence that keeps only half of its words may be a new one, to which the other side's edit does not apply. */
function mayBeReplaced(base: string, side: string): boolean {
  const before = findWords(base)
  const after = findWords(side)
  const kept = countShared(before, after)
  return kept < before.length && 2 * kept <= Math.min(before.length, after.length)
}

const listUnpunctuatedTokens = (text: string): readonly string[] =>
  splitTokens(text).flatMap((token) => (isBlank(token) ? [] : token.replace(/[.,;:!?]$/, '')))

/**
 * If a word moved, one hunk spans both of its positions: after "Ann: open, Bob: open" is reordered, a diff sees only
 * that the names have changed.
 */
function findHunks(base: readonly string[], side: readonly string[], budget: Budget): Hunk[] {
  const hunks = listSpansBetween(
    [...matchUnambiguous(base, side, budget)],
    [base.length, side.length],
  ).filter((span) => rangeSize(span.base) + rangeSize(span.side) > 0)
  const changes = hunks.map((hunk) => ({
    hunk,
    removed: base.slice(...hunk.base).flatMap(listUnpunctuatedTokens),
    added: side.slice(...hunk.side).flatMap(listUnpunctuatedTokens),
  }))
  const findLast = (key: 'removed' | 'added'): ReadonlyMap<string, number> =>
    new Map(changes.flatMap((change, at) => change[key].map((word) => [word, at] as const)))
  const lastRemoved = findLast('removed')
  const lastAdded = findLast('added')
  const joined: Hunk[] = []
  let reach = -1
  for (const [at, { hunk, removed, added }] of changes.entries()) {
    const first = (at <= reach && joined.pop()) || hunk
    joined.push({ base: [first.base[0], hunk.base[1]], side: [first.side[0], hunk.side[1]] })
    for (const word of removed) reach = Math.max(reach, lastAdded.get(word) ?? -1)
    for (const word of added) reach = Math.max(reach, lastRemoved.get(word) ?? -1)
  }
  return joined
}

/** Whether both sides inserted, or both deleted, the same words at different positions, such as a missing "not". */
function repeatsAnEdit(parts: readonly Three<string>[]): boolean {
  const contents = parts.map((part) => mapThree((name) => unwrap(part[name])))
  const edits = sideNames.flatMap((side) => [
    ...new Set(
      contents
        .filter((part) => part[side] !== part.base && part.earlier !== part.later)
        .filter((part) => mergeTrivially(part) !== undefined)
        .flatMap((part) => {
          const before = listUnpunctuatedTokens(part.base)
          const after = listUnpunctuatedTokens(part[side])
          const removed = subtract(before, after)
          const added = subtract(after, before)
          return (removed.length === 0) === (added.length === 0)
            ? []
            : JSON.stringify([removed, added])
        }),
    ),
  ])
  return new Set(edits).size < edits.length
}
