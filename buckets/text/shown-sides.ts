/**
 * Decides which side of a conflict readers see. Text that one author removed should not return because another saved
 * later. Here "Blue" conflicts with "Green", and readers see Ana's line, because Ben's would restore "six":
 *
 *     base      Red boats sail at dawn. We eat at six.
 *     earlier   Blue boats sail at dawn. We eat at ten.     Ana
 *     later     Green boats sail at dawn. We eat at six.    Ben
 *
 * Whole lines that the other side removed are omitted, by splitting the conflict around them. The shown side is:
 *
 * 1. The one that still restores fewer removed words (`removals.ts` counts them).
 * 2. In a tie, the one that would restore fewer without the split.
 * 3. Then the one that omits fewer lines, and finally the later one.
 *
 * Invariant: each part shows successive lines of one side, because a stored conflict names lines of revisions.
 */

import type { Alignment, Unit } from './alignment.ts'
import { listIndexes, rangeSize, type Range } from './hunks.ts'
import type { Outcome } from './merge-units.ts'
import { mapBoth, mapThree, otherSide, type Region, type SideName, type Three } from './regions.ts'
import { countRestoredWords, findExclusiveLines, listSentences } from './removals.ts'
import { countShared } from './similarity.ts'

/** Lines of one side that the other removed, with what it wrote in their place. */
interface RemovedLines extends Three<Range> {
  /** The first side at most moved or renumbered these lines, and the other only deleted them. */
  readonly isUndisputed: boolean
}

/** @param hidden - see `mergeText`. */
export function chooseShownSides(
  alignment: Alignment,
  outcomes: readonly Outcome[],
  hidden = '',
): readonly Outcome[] {
  const hiddenLines = new Set(hidden.split('\n'))
  const conflicts = outcomes.filter((outcome) => 'shown' in outcome)
  const parts = new Map<Region, readonly Outcome[]>()
  for (const [links, group] of Map.groupBy(conflicts, (each) => each.links)) {
    const regions = group.map(({ region }) => region)
    const reused = new Set(links.flatMap(({ removedWords = [] }) => removedWords))
    const { shown, removals } = chooseSide(alignment, regions, hiddenLines, reused)
    for (const [at, region] of regions.entries())
      parts.set(region, splitConflict({ region, shown, links }, removals[at] ?? []))
  }
  return outcomes.flatMap((outcome) => parts.get(outcome.region) ?? outcome)
}

/** For texts that are too large to align: the side that keeps fewer lines of the base. */
export function chooseWithoutAlignment({
  base,
  earlier,
  later,
}: Three<readonly string[]>): SideName {
  return countShared(base, earlier) < countShared(base, later) ? 'earlier' : 'later'
}

/**
 * @param reused - words that one side removed, and that the other moved or copied.
 * @returns the side to show in linked regions, and what to leave out of each region.
 */
function chooseSide(
  alignment: Alignment,
  regions: readonly Region[],
  hiddenLines: ReadonlySet<string>,
  reused: ReadonlySet<string>,
): { readonly shown: SideName; readonly removals: readonly (readonly RemovedLines[])[] } {
  const listLines = (ranges: readonly Three<Range>[], name: SideName | 'base'): readonly Unit[] =>
    ranges.flatMap((each) => alignment.units[name].slice(...each[name]))
  const isHidden = (unit: Unit): boolean =>
    alignment
      .source(unit, 'base')
      ?.split('\n')
      .every((line) => hiddenLines.has(line)) ?? false
  const lines = mapThree((name) => listLines(regions, name).filter((unit) => !isHidden(unit)))
  const exclusive = findExclusiveLines(lines)
  const removals = mapBoth((side) =>
    regions.map((region) => findRemovals(alignment, region, side, exclusive)),
  )
  const omitted = mapBoth((side) => new Set(listLines(removals[side].flat(), side)))
  const restored = countRestoredWords(lines)
  const removedWords = lines.base
    .flatMap((unit) => alignment.words(unit, 'base'))
    .filter((word) => reused.has(word))
  const unavoidable = mapBoth((side) => {
    const rest = mapThree((name) => lines[name].filter((unit) => !omitted[side].has(unit)))
    const words = rest[side].flatMap((unit) => alignment.words(unit, side))
    const counts = omitted[side].size === 0 ? restored : countRestoredWords(rest)
    return Math.max(counts[side], countShared(removedWords, words))
  })
  const lead =
    unavoidable.later - unavoidable.earlier ||
    restored.later - restored.earlier ||
    omitted.later.size - omitted.earlier.size
  const shown = lead > 0 ? 'earlier' : 'later'
  return { shown, removals: removals[shown] }
}

function splitConflict(
  conflict: Extract<Outcome, { shown: SideName }>,
  removals: readonly RemovedLines[],
): readonly Outcome[] {
  if (removals.length === 0) return [conflict]
  const { region, shown } = conflict
  const { hunks } = region
  const parts: (typeof conflict)[] = []
  for (const [at, removal] of [...removals, undefined].entries()) {
    let rest = mapThree((name): Range => [
      removals[at - 1]?.[name][1] ?? region[name][0],
      removal?.[name][0] ?? region[name][1],
    ])
    // A deletion at either end of the shown lines does not divide the hidden ones.
    const last = removals[at - 1]?.isUndisputed ? parts.at(-1)?.region : undefined
    if (last && rangeSize(last[shown]) * rangeSize(rest[shown]) === 0) {
      const kept = rangeSize(rest[shown]) > 0 ? rest[shown] : last[shown]
      rest = mapThree((name): Range => (name === shown ? kept : [last[name][0], rest[name][1]]))
      parts.pop()
    }
    parts.push({ ...conflict, region: { ...rest, hunks } })
    if (removal?.isUndisputed === false)
      parts.push({ ...conflict, region: { ...removal, hunks }, shown: otherSide(shown) })
  }
  return parts.filter(({ region: { earlier, later } }) => rangeSize(earlier) + rangeSize(later) > 0)
}

/** @returns ranges that are in order in all three texts. */
function findRemovals(
  alignment: Alignment,
  region: Region,
  side: SideName,
  exclusive: ReadonlySet<Unit>,
): readonly RemovedLines[] {
  const other = otherSide(side)
  const toBase = mapPositions(alignment, region, side, 'base', side)
  const toOther = mapPositions(alignment, region, 'base', other, other)
  // A doubtful line is unmatched, although its text is in the base.
  const old = new Set(alignment.texts.base.contents.slice(...region.base))
  const isNew = (unit: Unit): boolean =>
    unit.at.base === undefined && exclusive.has(unit) && !old.has(unit.texts[other] ?? '')
  const isUntouched = ({ texts }: Unit): boolean =>
    texts.base === undefined
      ? old.has(texts[side] ?? '')
      : listSentences(texts[side]).join() === listSentences(texts.base).join()
  // If the other side wrote new lines here, one may be its version of a line that this side reworded.
  const hasNewLines = alignment.unitsIn(region, other).some(({ at }) => at.base === undefined)
  const isRemoved = (unit: Unit): boolean =>
    exclusive.has(unit) && (isUntouched(unit) || (unit.at.base !== undefined && !hasNewLines))
  return listRemovedRanges(alignment, region[side], side, { isRemoved, isNew }).map((run) => {
    const base = toBase(run)
    const [from, to] = toOther(base)
    const canReplace = listIndexes([from, to]).every((at) => {
      const unit = alignment.units[other][at]
      return unit && isNew(unit) && !alignment.outlines[other].isFrame(at)
    })
    const theirs: Range = [from, canReplace ? to : from]
    const isUndisputed =
      rangeSize(theirs) === 0 && alignment.units[side].slice(...run).every(isUntouched)
    return { base, ...mapBoth((name) => (name === side ? run : theirs)), isUndisputed }
  })
}

/** Finds successive removed lines, with the new lines that belong to them. */
function listRemovedRanges(
  alignment: Alignment,
  [start, end]: Range,
  side: SideName,
  kinds: Readonly<Record<'isRemoved' | 'isNew', (unit: Unit) => boolean>>,
  keepsFrames = false,
): readonly Range[] {
  const outline = alignment.outlines[side]
  const runs: Range[] = []
  let from = start
  let depth = Infinity
  for (let at = start; at <= end; at++) {
    const unit = alignment.units[side][at]
    if (unit && at < end && !(keepsFrames && outline.isFrame(at))) {
      if (kinds.isRemoved(unit)) depth = Math.min(depth, outline.measureDepth(at))
      if (kinds.isRemoved(unit) || (kinds.isNew(unit) && outline.measureDepth(at) > depth)) continue
    }
    if (from < at) runs.push([from, at])
    ;[from, depth] = [at + 1, Infinity]
  }
  return runs.flatMap((run) =>
    keepsFrames || outline.canOmit(run)
      ? [run]
      : listRemovedRanges(alignment, run, side, kinds, true),
  )
}

/**
 * Maps successive ranges of a region between the base and a side. Lines that were replaced one for one correspond. Any
 * other replacement belongs to a range only if the range covers everything that it replaced.
 */
function mapPositions(
  alignment: Alignment,
  region: Region,
  source: SideName | 'base',
  target: SideName | 'base',
  side: SideName,
): (range: Range) => Range {
  const anchors = alignment
    .unitsIn(region, 'base')
    .filter((unit) => unit.at[side] !== undefined && !alignment.isMoved(unit, side))
    .map(({ at }) => [at[source] ?? 0, at[target] ?? 0] as const)
  /** Where a range starts and ends in the target, if it does so at a position of the source. */
  const positions = new Map<number, { readonly start: number; readonly end: number }>()
  let from = region[source][0]
  let to = region[target][0]
  for (const [fromEnd, toEnd] of [...anchors, [region[source][1], region[target][1]] as const]) {
    for (let at = from; at <= fromEnd; at++) {
      const isExact = at === from || fromEnd - from === toEnd - to
      const exact = at === fromEnd ? toEnd : isExact ? to + at - from : undefined
      positions.set(at, { start: exact ?? toEnd, end: at === from ? to : (exact ?? to) })
    }
    ;[from, to] = [fromEnd + 1, toEnd + 1]
  }
  return (range) => {
    const start = positions.get(range[0])?.start ?? 0
    return [start, Math.max(start, positions.get(range[1])?.end ?? 0)]
  }
}
