/** Finds regions that cannot be merged separately, for example because text moved from one to the other. */

import type { Alignment } from './alignment.ts'
import { rangeSize } from './hunks.ts'
import {
  mapBoth,
  mapThree,
  mergeTrivially,
  otherSide,
  sideNames,
  type Both,
  type Region,
  type SideName,
} from './regions.ts'
import { findOverlaps, subtract, type Overlap, type Words } from './similarity.ts'
import { describeLayout, findWords, parseSentences } from './tokens.ts'

export interface Link {
  readonly from: Region
  readonly to: Region
  readonly isConflict: boolean
  /** The side that deleted the text that the other side moved. */
  readonly deletedBy?: SideName | undefined
}

type WordChange = Readonly<Record<'removed' | 'added', Words>>
/** What each side changed in each region. */
type Changes = Both<readonly WordChange[]>

export function findLinks(alignment: Alignment): readonly Link[] {
  const changes = mapBoth((side) =>
    alignment.regions.map((region) => diffWords(alignment, region, side)),
  )
  return [
    ...sideNames.flatMap((side) => findMovedUnits(alignment, side)),
    ...findMovedWords(alignment, changes),
    ...findLayoutConflicts(alignment),
    ...findColumnChanges(alignment),
    ...findRepeatedUnits(alignment),
    ...findRepeatedWords(alignment, changes),
  ]
}

function findMovedUnits(alignment: Alignment, side: SideName): readonly Link[] {
  const other = otherSide(side)
  return alignment.units.base.flatMap((unit) => {
    const [from, to] = [alignment.findRegion(unit, 'base'), alignment.findRegion(unit, side)]
    if (!from || !to || !alignment.isMoved(unit, side)) return []
    const theirs = alignment.findRegion(unit, other)
    if (theirs === undefined) return { from, to, isConflict: true, deletedBy: other }
    if (alignment.isMoved(unit, other)) return { from, to, isConflict: theirs !== to }
    // With another position and other words, it may be a new unit, to which the other side's edit does not apply.
    const isReworded = alignment.words(unit, side).join() !== alignment.words(unit, 'base').join()
    const { texts } = unit
    const isContested = texts[other] !== texts.base && texts[other] !== texts[side]
    return { from, to, isConflict: isReworded && isContested }
  })
}

/** Covers what unit matching cannot follow: split and joined lines, and passages that moved into another line. */
function findMovedWords(alignment: Alignment, changes: Changes): readonly Link[] {
  const { regions, weigh } = alignment
  const moves = mapBoth((side) =>
    findOverlaps(
      changes[side].map(({ removed }) => removed),
      changes[side].map(({ added }) => added),
      weigh,
    ).filter(isMove),
  )
  return sideNames.flatMap((side) => {
    const other = otherSide(side)
    const sources = new Set(moves[other].map(({ from }) => from))
    const same = new Set(moves[other].map(({ from, to }) => `${from} ${to}`))
    // The moved words that the other side removed too, and did not put in the same place.
    const contested = findOverlaps(
      changes[side].map(({ removed }, at) =>
        subtract(removed, subtract(removed, changes[other][at]?.removed ?? [])),
      ),
      changes[side].map(({ added }, at) => subtract(added, changes[other][at]?.added ?? [])),
      weigh,
    )
    const contestedCounts = new Map(
      contested.map(({ from, to, count }) => [`${from} ${to}`, count]),
    )
    const vacated = new Set(findMovedUnits(alignment, other).map(({ from }) => from))
    return moves[side].flatMap((move) => {
      const [from, to, key] = [regions[move.from], regions[move.to], `${move.from} ${move.to}`]
      if (!from || !to) return []
      const count = contestedCounts.get(key) ?? 0
      // Both moved the same passage, and one may have reworded it.
      if (same.has(key) && count < 3) return { from, to, isConflict: false }
      // One side split or joined a line that the other side moved, or inserted a line between its parts.
      const isTorn =
        areAdjacent(from, to) &&
        (Math.abs(move.to - move.from) > 1 || vacated.has(from) || vacated.has(to))
      const isDeleted = 2 * count > move.count && !sources.has(move.from)
      return { from, to, isConflict: count > 0 || isTorn, deletedBy: isDeleted ? other : undefined }
    })
  })
}

/** Several rare words, or most of a passage, unless that is a single common word. */
function isMove({ count, weight, containment, similarity }: Overlap): boolean {
  return weight >= 3 || (containment >= 0.5 && (count > 1 || weight >= 1 || similarity >= 0.5))
}

function diffWords(alignment: Alignment, region: Region, side: SideName): WordChange {
  const listOnlyIn = (name: SideName | 'base', other: SideName | 'base'): Words =>
    alignment
      .unitsIn(region, name)
      .filter(({ texts }) => texts[side] !== texts.base)
      .flatMap((unit) => subtract(alignment.words(unit, name), alignment.words(unit, other)))
  const [removed, added] = [listOnlyIn('base', side), listOnlyIn(side, 'base')]
  return { removed: subtract(removed, added), added: subtract(added, removed) }
}

/** Finds lines that would become neighbours, although only one of them was renumbered, indented or given a column. */
function findLayoutConflicts({ regions, texts }: Alignment): readonly Link[] {
  return regions.flatMap((from, at) => {
    if (from.hunks.length === 0) return []
    const neighbours = ([0, 1] as const).flatMap((end) => {
      const to = regions[at + 2 * end - 1]
      if (to === undefined) return []
      const read = (name: SideName | 'base'): string | undefined =>
        rangeSize(to[name]) === 0 ? undefined : texts[name].units[from[name][end] + end - 1]
      const old = read('base')
      return old === undefined
        ? []
        : { to, end, layout: mapThree((name) => describeLayout(read(name) ?? old)) }
    })
    const addedBy = sideNames.find(
      (side) => rangeSize(from[side]) > 0 && from.hunks.every(({ by }) => by === side),
    )
    const layouts = mapThree((name) => neighbours.map(({ layout }) => layout[name]).join())
    return neighbours
      .filter(({ end, layout }) => {
        if (addedBy === undefined) return mergeTrivially(layouts) === undefined
        const isSameBlock =
          texts[addedBy].gaps[from[addedBy][end]] === '\n' || /\d[.)]/.test(layout.base)
        const isResized =
          rangeSize(from[addedBy]) !== rangeSize(from.base) || rangeSize(from.base) > 1
        return isSameBlock && isResized && layout[otherSide(addedBy)] !== layout.base
      })
      .map(({ to }) => ({ from, to, isConflict: true }))
  })
}

/** Links the rows of a table whose columns changed. After reordering, even an unchanged row has another meaning. */
function findColumnChanges(alignment: Alignment): readonly Link[] {
  const links: Link[] = []
  let table: { readonly from: Region; readonly reorderedBy: readonly SideName[] } | undefined
  let isInTable = false
  for (const region of alignment.regions) {
    const rows = mapThree((name) =>
      alignment
        .slice(name, region[name])
        .split('\n')
        .filter((line) => line.startsWith('|')),
    )
    if (Object.values(rows).every(({ length }) => length === 0))
      [table, isInTable] = [undefined, false]
    else if (table !== undefined) {
      const isConflict = table.reorderedBy.some(
        (side) => rows[otherSide(side)].join() !== rows.base.join(),
      )
      links.push({ from: table.from, to: region, isConflict })
    } else if (!isInTable && rows.base.length > 0) {
      isInTable = true
      const header = mapThree((name) => rows[name][0]?.split('|').map((cell) => cell.trim()) ?? [])
      const columns = new Set(header.base)
      const reorderedBy = sideNames.filter((side) =>
        header[side].some(
          (cell, at) => cell !== '' && cell !== header.base[at] && columns.has(cell),
        ),
      )
      const isChanged = reorderedBy.length > 0 || header.earlier.length !== header.later.length
      if (isChanged && header.earlier.join() !== header.later.join())
        table = { from: region, reorderedBy }
    }
  }
  return links
}

const areAdjacent = (a: Region, b: Region): boolean =>
  a.base[1] === b.base[0] || b.base[1] === a.base[0]

/** Finds new lines or sentences that both sides wrote, at different positions. */
function findRepeatedUnits(alignment: Alignment): readonly Link[] {
  const { regions } = alignment
  if (regions.length < 2) return []
  const existing = new Set(alignment.texts.base.words.map((words) => words.join(' ')))
  const listSentences = (text = ''): Words =>
    parseSentences(text).units.map((sentence) => findWords(sentence).join(' '))
  const listNew = (region: Region, side: SideName): Words =>
    alignment
      .unitsIn(region, side)
      .filter(({ texts }) => texts[side] !== texts.base && texts.earlier !== texts.later)
      .filter((unit) => !existing.has(alignment.words(unit, side).join(' ')))
      .flatMap(({ texts }) =>
        subtract(listSentences(texts[side]), listSentences(texts.base)).filter(
          // A short remark, such as "Done.", may well be added to several lines.
          (sentence) => texts.base === undefined || sentence.split(' ').length > 2,
        ),
      )
      .filter((text) => text !== '')
  const countSentences = (region: Region, name: SideName | 'base'): number =>
    alignment.unitsIn(region, name).flatMap(({ texts }) => listSentences(texts[name])).length
  const added = mapBoth((side) => regions.map((region) => listNew(region, side)))
  // Counted only for the regions of an overlap, and only once each.
  const lengthened = mapBoth(() => new Map<Region, boolean>())
  const isLonger = (region: Region, side: SideName): boolean => {
    const known = lengthened[side].get(region)
    const result = known ?? countSentences(region, side) > countSentences(region, 'base')
    lengthened[side].set(region, result)
    return result
  }
  const { earlier, later } = mapBoth((side) =>
    added[side].map((sentences, at) => subtract(sentences, added[otherSide(side)][at] ?? [])),
  )
  return findOverlaps(earlier, later, (unit) => unit.length).flatMap((overlap) => {
    const [from, to] = [regions[overlap.from], regions[overlap.to]]
    if (!from || !to) return []
    // Two distant lines may well be changed to the same text, such as "Status: done".
    const isRewording = !isLonger(from, 'earlier') && !isLonger(to, 'later')
    return isRewording && !areAdjacent(from, to) ? [] : { from, to, isConflict: true }
  })
}

/**
 * Finds passages that both sides added in nearly the same words. A short passage counts only beside a new unit, or on both
 * sides of a line break.
 */
function findRepeatedWords(alignment: Alignment, changes: Changes): readonly Link[] {
  const { regions } = alignment
  const changesEnd = (region: Region, side: SideName, end: 0 | -1): boolean => {
    const unit = alignment.unitsIn(region, side).at(end)
    return (
      unit?.at.base !== undefined &&
      alignment.words(unit, side).at(end) !== alignment.words(unit, 'base').at(end)
    )
  }
  // Words that both sides added in one region are merged there, unless one side moved a unit out of it.
  const isDivided = regions.map((region) =>
    alignment
      .unitsIn(region, 'base')
      .some((unit) => alignment.isMoved(unit, 'earlier') !== alignment.isMoved(unit, 'later')),
  )
  const { earlier, later } = mapBoth((side) =>
    changes[side].map(({ added }, at) =>
      isDivided[at] ? added : subtract(added, changes[otherSide(side)][at]?.added ?? []),
    ),
  )
  return findOverlaps(earlier, later, () => 1).flatMap(({ count, containment, ...overlap }) => {
    const [from, to] = [regions[overlap.from], regions[overlap.to]]
    if (!from || !to) return []
    const isNear = areAdjacent(from, to) && [from, to].some(({ base }) => rangeSize(base) === 0)
    const isRepeated = isNear ? count > 2 && containment >= 0.7 : count >= 8 && containment >= 0.8
    const isFirst = overlap.from < overlap.to
    const isAtOneBreak =
      areAdjacent(from, to) &&
      changesEnd(from, 'earlier', isFirst ? -1 : 0) &&
      changesEnd(to, 'later', isFirst ? 0 : -1)
    return isRepeated || (isAtOneBreak && containment === 1) ? { from, to, isConflict: true } : []
  })
}
