/** Converts conflicting regions to ranges of lines, including the blank lines that choosing the other side would change. */

import type { Alignment } from './alignment.ts'
import { rangeSize, splitLines, type Range } from './hunks.ts'
import type { Conflict, Outcome } from './merge-units.ts'
import {
  mapThree,
  otherSide,
  sideNames,
  versionNames,
  type Both,
  type SideName,
  type Three,
} from './regions.ts'
import { isBlank, type SplitText } from './tokens.ts'

/** Lines that could not be merged, as ranges [from, to) in each text. */
export type TextConflict = Three<Range> & Conflict

type Lines = readonly string[]

/** A conflict's surroundings in the merged text. */
interface Context {
  readonly isFirst: boolean
  readonly isLast: boolean
  /** It is part of a region that was split. */
  readonly isPart: boolean
  readonly followsChange: boolean
  readonly precedesChange: boolean
}

export function listConflicts(
  texts: Three<string>,
  alignment: Alignment,
  outcomes: readonly Outcome[],
): readonly TextConflict[] {
  if (outcomes.every((outcome) => 'pieces' in outcome)) return []
  const lines = mapThree((name) => splitLines(texts[name]))
  const unitLines = mapThree((name) => locateUnits(alignment.texts[name]))
  const read = (side: SideName, at: Both<Range>): string => lines[side].slice(...at[side]).join('')
  const hasText = (each: Outcome): boolean =>
    ('pieces' in each ? each.pieces.length : rangeSize(each.region[each.shown])) > 0
  const firstText = outcomes.findIndex(hasText)
  const lastText = outcomes.findLastIndex(hasText)
  const isChange = (index: number): boolean => (outcomes[index]?.region.hunks.length ?? 0) > 0
  const wholeRegions = new Set(alignment.regions)
  const found: (TextConflict & Context & { readonly links: unknown })[] = []
  for (const [index, outcome] of outcomes.entries()) {
    if ('pieces' in outcome) continue
    const { region, shown, links } = outcome
    const ranges = trimCommonPadding(
      lines,
      mapThree((name): Range => {
        const [from, to] = region[name]
        const at = unitLines[name]
        if (region.hunks.length === 0) return at[from] ?? [0, 0]
        return [at[from - 1]?.[1] ?? 0, at[to]?.[0] ?? lines[name].length]
      }),
    )
    const last = found.at(-1)
    const between = mapThree((name): Range => [last?.[name][1] ?? 0, ranges[name][0]])
    // One choice decides both ends of a move, unless a merged edit lies between them.
    const isContinued =
      last?.links === links
        ? read('earlier', between).trim() === read('later', between).trim()
        : sideNames.every((side) => rangeSize(between[side]) <= 0)
    const start = last?.shown === shown && isContinued ? found.pop() : undefined
    found.push({
      ...mapThree((name): Range => [(start ?? ranges)[name][0], ranges[name][1]]),
      shown,
      links,
      isFirst: start?.isFirst ?? index <= firstText,
      followsChange: start?.followsChange ?? isChange(index - 1),
      precedesChange: isChange(index + 1),
      isLast: index >= lastText,
      isPart: start?.isPart === true || !wholeRegions.has(region),
    })
  }
  return found
    .filter((each) => read('earlier', each) !== read('later', each))
    .map((each) => {
      const ranges = hasNewNeighbours(lines, each) ? fitPadding(lines, each) : each
      return { ...mapThree((name) => ranges[name]), shown: each.shown }
    })
}

/** The lines that each unit occupies. */
function locateUnits({ units, gaps }: SplitText): readonly Range[] {
  let line = 0
  const skip = (text = ''): number => (line += text.split('\n').length - 1)
  return units.map((unit, at) => [skip(gaps[at]), skip(unit) + 1])
}

function trimCommonPadding(lines: Three<Lines>, padded: Three<Range>): Three<Range> {
  const ranges = mapThree((name): [number, number] => [...padded[name]])
  for (const end of [0, 1] as const) {
    const isPadded = (name: SideName | 'base'): boolean =>
      ranges[name][0] < ranges[name][1] && isBlank(lines[name][ranges[name][end] - end] ?? '')
    while (sideNames.every(isPadded)) {
      for (const name of versionNames.filter(isPadded)) ranges[name][end] += end === 0 ? 1 : -1
    }
  }
  return ranges
}

function trimPadding(lines: Lines, [from, to]: Range): Range {
  while (from < to && isBlank(lines[from] ?? '')) from++
  while (from < to && isBlank(lines[to - 1] ?? '')) to--
  return [from, to]
}

/** Extends a range over the blank lines around it. */
export function addPadding(lines: Lines, [from, to]: Range): Range {
  while (from > 0 && isBlank(lines[from - 1] ?? '')) from--
  while (to < lines.length && isBlank(lines[to] ?? '')) to++
  return [from, to]
}

/** Whether the blank lines around a conflict in its sides may differ from those in the merged text. */
function hasNewNeighbours(lines: Three<Lines>, conflict: TextConflict & Context): boolean {
  const hasOtherEnds = (side: SideName): boolean => {
    const [from, to] = addPadding(lines[side], conflict[side])
    return conflict.isFirst !== (from === 0) || conflict.isLast !== (to === lines[side].length)
  }
  const isEmpty = (side: SideName): boolean => lines[side].slice(...conflict[side]).every(isBlank)
  const hasEmptySide = sideNames.some(isEmpty)
  const shown = lines[conflict.shown].slice(...conflict[conflict.shown])
  if (conflict.followsChange && (hasEmptySide || isBlank(shown[0] ?? ''))) return true
  if (conflict.precedesChange && (hasEmptySide || isBlank(shown.at(-1) ?? ''))) return true
  return conflict.isPart || sideNames.some(hasOtherEnds)
}

/** Lines that replace others need no blank lines. Lines that only one side has take the narrower gap beside them. */
function fitPadding(lines: Three<Lines>, conflict: TextConflict & Context): Three<Range> {
  const bare = mapThree((name) => trimPadding(lines[name], conflict[name]))
  const empty = sideNames.find((side) => rangeSize(bare[side]) === 0)
  if (empty === undefined) return bare
  const side = otherSide(empty)
  const [from, to] = bare[side]
  if (from === to) return conflict
  const [start, end] = addPadding(lines[side], bare[side])
  const above = conflict.isFirst || start === 0 ? Infinity : from - start
  const below = conflict.isLast || end === lines[side].length ? Infinity : end - to
  const at = addPadding(lines[empty], bare[empty])[above < below ? 0 : 1]
  const padded: Range = above < below ? [start, to] : [from, below === Infinity ? to : end]
  return { ...bare, [side]: padded, [empty]: [at, at] }
}
