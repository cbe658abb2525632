/** Checks a clean merge against what the two authors did. It uses the identities of the items, and no diff. */

import { gapBetween, renderItem, unwrap, type Item } from './documents.ts'
import type { EditPair, Version } from './edits.ts'

export type Verdict = 'correct' | 'conflict' | 'wrong'

/** @param merged - undefined if the merge reported a conflict. */
export function classify(pair: EditPair, merged: string | undefined): Verdict {
  if (merged === undefined) return 'conflict'
  const { header = '', name } = pair.genre
  const text = name === 'wrapped prose' ? unwrap(merged) : merged
  const items = mergeItems(pair)
  const isCorrect =
    items && text.startsWith(header) && isArrangement(pair, text.slice(header.length), [], items)
  return isCorrect ? 'correct' : 'wrong'
}

const find = (items: readonly Item[], { id }: Item): Item | undefined =>
  items.find((item) => item.id === id)
const position = (items: readonly Item[], { id }: Item): number =>
  items.findIndex((item) => item.id === id)
const content = (item: Item): string => renderItem({ ...item, number: 0 })
const tokenise = (item: Item): readonly string[] =>
  content(item)
    .replace('[ ]', '[]')
    .split(/[ ，。]/)

/** The items of a correct merge, in any order. Undefined if only a conflict is correct. */
function mergeItems({ base, sides }: EditPair): readonly Item[] | undefined {
  const merged: Item[] = []
  for (const item of new Map(
    sides.flatMap(({ items }) => items.map((each) => [each.id, each] as const)),
  ).values()) {
    const old = find(base, item)
    const [a, b] = sides.map(({ items }) => find(items, item))
    if (a && b) {
      const result = {
        ...a,
        values: a.values.map((value, at) =>
          value === old?.values[at] ? (b.values[at] ?? value) : value,
        ),
      }
      const before = old ? tokenise(old) : []
      const isContested = tokenise(a).some(
        (token, at) => new Set([before[at], token, tokenise(b)[at]]).size === 3,
      )
      if (isContested) return undefined
      merged.push(result)
    } else if (!old) merged.push(item)
    else if (content(item) !== content(old)) return undefined
  }
  return merged
}

/** Whether the text consists of exactly the remaining items, numbered in sequence, in a permitted order and spacing. */
function isArrangement(
  pair: EditPair,
  text: string,
  placed: readonly Item[],
  remaining: readonly Item[],
): boolean {
  if (remaining.length === 0) return text.trim() === ''
  return remaining.some((item) => {
    const last = placed.at(-1)
    const rendered = renderItem({ ...item, number: placed.length + 1 })
    const gap = (last ? listGaps(pair, last, item) : ['']).find((each) =>
      text.startsWith(each + rendered),
    )
    return (
      gap !== undefined &&
      placed.every((before) => mayPrecede(pair, before, item)) &&
      isArrangement(
        pair,
        text.slice((gap + rendered).length),
        [...placed, item],
        remaining.filter((other) => other !== item),
      )
    )
  })
}

/** The values that a relation between two items may have in the merge. Empty if neither side defines it. */
function mergeRelation<T>(
  { base, sides }: EditPair,
  relate: (items: readonly Item[]) => T | undefined,
): readonly T[] {
  const values = sides.map(({ items }) => relate(items)).filter((value) => value !== undefined)
  const changed = values.filter((value) => value !== relate(base))
  return changed.length > 0 ? changed : values
}

function listGaps(pair: EditPair, left: Item, right: Item): readonly string[] {
  const gaps = mergeRelation(pair, (items) => {
    const at = position(items, left)
    const first = items[at]
    const second = items[at + 1]
    return first && second?.id === right.id ? gapBetween(pair.genre, first, second) : undefined
  })
  const splitsAndJoins = mergeRelation(pair, (items) => {
    const a = find(items, left)
    const b = find(items, right)
    return a && b && gapBetween(pair.genre, a, b)
  })
  return gaps.length > 0 ? [...gaps, ...splitsAndJoins] : pair.genre.gaps
}

function mayPrecede(pair: EditPair, left: Item, right: Item): boolean {
  const orders = mergeRelation(pair, (items) => {
    const a = position(items, left)
    const b = position(items, right)
    return a < 0 || b < 0 ? undefined : a < b
  })
  if (!orders.includes(false)) return true
  // No author decided the order of two items if each author placed one of them, or the text around it.
  const isPlacedBy = (side: Version, other: Version, item: Item): boolean =>
    side.moved.includes(item.id) ||
    (find(side.items, item) !== undefined && !find(pair.base, item)) ||
    [-1, 1].every((step) =>
      side.moved.includes(other.items[position(other.items, item) + step]?.id ?? ''),
    ) ||
    other.items.some(
      ({ id, block }) => block === find(other.items, item)?.block && side.moved.includes(id),
    )
  const [a, b] = pair.sides
  return (
    [left, right].some((item) => isPlacedBy(a, b, item)) &&
    [left, right].some((item) => isPlacedBy(b, a, item))
  )
}

/** Whether other edits, which merge differently, give the same three texts. This does not depend on any merge's result. */
export function isAmbiguous({ base, sides }: EditPair): boolean {
  const countDifferences = (a: Item, b: Item): number =>
    a.template === b.template
      ? a.values.filter((value, at) => value !== b.values[at]).length
      : Infinity
  return sides.some(({ items, moved }, index) => {
    const other = sides[index === 0 ? 1 : 0]
    const isChangedByOther = (item: Item): boolean => {
      const theirs = find(other.items, item)
      return !theirs || countDifferences(item, theirs) > 0
    }
    const inserted = items.filter((item) => !find(base, item))
    const listNeighbours = (list: readonly Item[], item: Item): string =>
      [-1, 1].map((step) => list[position(list, item) + step]?.id).join()
    // Replacing a line with nearly the same one looks like editing or moving it.
    const isReplaced = base.some(
      (old) =>
        old.values.length > 1 &&
        !find(items, old) &&
        inserted.some(
          (item) =>
            countDifferences(old, item) <= 1 && (isChangedByOther(old) || find(other.items, item)),
        ),
    )
    // In the same position, a deletion and an insertion also look like two rewordings, or more that include the other side's.
    const isReplacedInPlace = base.some((old) => {
      const theirs = find(other.items, old)
      if (find(items, old) || !theirs) return false
      return inserted.some(
        (item) =>
          item.template === old.template &&
          listNeighbours(items, item) === listNeighbours(base, old) &&
          (isChangedByOther(old)
            ? theirs.values.every((value, at) => [old.values[at], item.values[at]].includes(value))
            : other.moved.includes(old.id) && countDifferences(old, item) <= 2),
      )
    })
    // Two insertions of the same text at one position look like a common one.
    const isCoincidence = inserted.some((item) =>
      other.items.some(
        (theirs) =>
          !find(items, theirs) &&
          !find(base, theirs) &&
          countDifferences(item, theirs) === 0 &&
          listNeighbours(items, item) === listNeighbours(other.items, theirs),
      ),
    )
    // Nothing shows which of two identical neighbours was inserted, deleted or moved.
    const hasTwins = [base, items].some((list) =>
      list.some((item, at) => {
        const isPlaced = moved.includes(item.id) || !find(base, item) || !find(items, item)
        return (
          isPlaced &&
          [list[at - 1], list[at + 1]].some((twin) => twin && countDifferences(item, twin) === 0)
        )
      }),
    )
    // A common insertion that ends up with two wordings between different neighbours looks like two insertions.
    const hasDiverged = inserted.some((item) => {
      const [ours, theirs] = [items, other.items].map((list) => listNeighbours(list, item))
      return find(other.items, item) && isChangedByOther(item) && ours !== theirs
    })
    // If a line is edited and another line takes on its former text, the other line looks like the original.
    const isImitated = base.some((old) => {
      const edited = find(items, old)
      const isCopy = (item: Item): boolean =>
        countDifferences(old, item) === 0 &&
        countDifferences(old, find(base, item) ?? edited ?? old) > 0
      return (
        old.values.length > 1 &&
        edited &&
        countDifferences(old, edited) > 0 &&
        isChangedByOther(old) &&
        items.some(isCopy)
      )
    })
    return [
      isImitated,
      isReplaced,
      isReplacedInPlace,
      isCoincidence,
      hasTwins,
      hasDiverged,
    ].includes(true)
  })
}
