/** Merges two edits of one sentence. A token is never assembled from both. */

import { listSpansBetween, matchUnambiguous, rangeSize, type Budget, type Hunk } from './hunks.ts'
import { laterWins, type Conflict } from './merge-units.ts'
import {
  findRegions,
  mapBoth,
  mapThree,
  mergeTrivially,
  sideNames,
  spend,
  type Both,
  type SideHunk,
  type Three,
} from './regions.ts'
import { subtract } from './similarity.ts'
import { isBlank, isOneValue, splitTokens } from './tokens.ts'

/** Divides the sentence into parts that can be merged separately. If there is doubt, it is a single part. */
export function alignTokens(texts: Three<string>, budgets: Both<Budget>): readonly Three<string>[] {
  const split = mapThree((name) => splitTokens(texts[name]))
  if (!spend(budgets, 2 * (split.base.length + split.earlier.length + split.later.length)))
    return [texts]
  const tokens = mapThree((name) => joinValues(split[name]))
  const hunks = mapBoth((side) => findHunks(tokens.base, tokens[side], budgets[side]))
  const isRewrapping = ({ base, side, by }: SideHunk): boolean =>
    [...tokens.base.slice(...base), ...tokens[by].slice(...side)].every(isBlank)
  const areIndependent = (...pair: SideHunk[]): boolean =>
    pair.every(({ base, side }) => rangeSize(base) > 0 && rangeSize(side) > 0) &&
    pair.some(isRewrapping)
  const parts = findRegions(tokens.base.length, hunks, areIndependent).map((region) =>
    mapThree((name) => tokens[name].slice(...region[name]).join('')),
  )
  return repeatsAnEdit(parts) ? [texts] : parts
}

export function mergeTokens(texts: Three<string>, budgets: Both<Budget>): string | Conflict {
  const parts = alignTokens(texts, budgets).map(mergeTrivially)
  return parts.includes(undefined) ? laterWins : parts.join('')
}

function joinValues(tokens: readonly string[]): readonly string[] {
  const joined: string[] = []
  for (const [at, token] of tokens.entries()) {
    if (
      tokens[at - 1] === ' ' &&
      isOneValue(tokens[at - 2] ?? '', token, joined.at(-2) !== tokens[at - 2])
    ) {
      const [value = ''] = joined.splice(-2)
      joined.push(`${value} ${token}`)
    } else joined.push(token)
  }
  return joined
}

const listWords = (text: string): readonly string[] =>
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
    removed: base.slice(...hunk.base).flatMap(listWords),
    added: side.slice(...hunk.side).flatMap(listWords),
  }))
  const findLast = (key: 'removed' | 'added'): ReadonlyMap<string, number> =>
    new Map(changes.flatMap((change, at) => change[key].map((word) => [word, at] as const)))
  const [lastRemoved, lastAdded] = [findLast('removed'), findLast('added')]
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
  const edits = sideNames.flatMap((side) => [
    ...new Set(
      parts
        .filter((part) => part[side] !== part.base && part.earlier !== part.later)
        .filter((part) => mergeTrivially(part) !== undefined)
        .flatMap((part) => {
          const [before, after] = [listWords(part.base), listWords(part[side])]
          const [removed, added] = [subtract(before, after), subtract(after, before)]
          return (removed.length === 0) === (added.length === 0)
            ? []
            : JSON.stringify([removed, added])
        }),
    ),
  ])
  return new Set(edits).size < edits.length
}
