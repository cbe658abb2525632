/**
 * Merges two bodies in which the same conflict was resolved. Pure.
 *
 * Ana keeps both "oat milk" and "soy milk", while Ben replaces "soy milk" with "oat milk". As edits, these merge cleanly
 * into "oat milk" twice. A resolution decides the whole passage, so a result that neither chose is a conflict between
 * their choices.
 */

import { addPadding } from '../text/conflict-lines.ts'
import {
  diffTokens,
  rangeSize,
  splitLines,
  stepsMax,
  type Hunk,
  type Range,
} from '../text/hunks.ts'
import { lineMap, type TextConflict, type TextMerge } from '../text/merge-text.ts'
import { findRegions, mapBoth, mapThree, sideNames, type Three } from '../text/regions.ts'
import type { Side } from './merge-fields.ts'
import type { OpenConflict } from './schema.ts'

type Lines = readonly string[]

/** By the body of a revision, the lines of it that resolved conflicts showed. */
type ResolvedLines = ReadonlyMap<string, readonly Range[]>

type Versions = readonly Pick<Side, 'conflicts'>[]

/** The conflicts in the body that a version on each side has resolved. */
export function listResolvedByBoth(
  bases: Versions,
  left: Versions,
  right: Versions,
): readonly OpenConflict[] {
  const hasResolved = (side: Versions, id: string): boolean =>
    side.some(({ conflicts }) => conflicts.every((open) => open.id !== id))
  return bases
    .flatMap(({ conflicts }) => conflicts)
    .filter(({ id, field }) => field === 'body' && hasResolved(left, id) && hasResolved(right, id))
}

/** @param revisions - those that the base's conflicts showed. */
export function findResolvedLines(
  base: Side,
  [earlier, later]: readonly [Side, Side],
  revisions: Side['revisions'],
): ResolvedLines {
  const resolved = new Map<string, Range[]>()
  for (const { shown, range } of listResolvedByBoth([base], [earlier], [later])) {
    const body = revisions.find(({ id }) => id === shown)?.fields.body
    if (body !== undefined && range !== undefined) resolved.getOrInsert(body, []).push(range.shown)
  }
  return resolved
}

function changes({ base }: Hunk, passage: Range): boolean {
  return rangeSize(base) === 0 || rangeSize(passage) === 0
    ? base[0] <= passage[1] && passage[0] <= base[1]
    : base[0] < passage[1] && passage[0] < base[1]
}

/** The passages of the base that both sides changed, extended to whole changes. Ascending and disjoint. */
function findChangedByBoth(lines: Three<Lines>, passages: readonly Range[]): Three<Range>[] {
  const { earlier, later } = mapBoth((side) =>
    diffTokens(lines.base, lines[side], { steps: stepsMax }),
  )
  if (!earlier || !later) return [mapThree((name) => [0, lines[name].length])]
  const regions = findRegions(lines.base.length, { earlier, later }).filter(
    ({ hunks }) => hunks.length > 0,
  )
  const found: Three<Range>[] = []
  for (const passage of passages.toSorted((a, b) => a[0] - b[0])) {
    const isInPassage = (hunk: Hunk): boolean => changes(hunk, passage)
    if (!earlier.some(isInPassage) || !later.some(isInPassage)) continue
    const parts: Three<Range>[] = regions.filter(({ hunks }) => hunks.some(isInPassage))
    const previousEnd = found.at(-1)?.base[1] ?? -1
    if (parts.some(({ base }) => base[0] <= previousEnd)) parts.push(...found.splice(-1))
    found.push(
      mapThree((name) => [
        Math.min(...parts.map((part) => part[name][0])),
        Math.max(...parts.map((part) => part[name][1])),
      ]),
    )
  }
  return found
}

interface ResolutionChoice extends TextConflict {
  /** The shown side includes the changes of the other, so there is no conflict to report. */
  readonly isClean: boolean
}

function choose(lines: Three<Lines>, ranges: Three<Range>, merge: TextMerge): ResolutionChoice {
  const texts = mapThree((name) => lines[name].slice(...ranges[name]).join(''))
  const { text, conflicts } = merge(texts.base, texts.earlier, texts.later)
  const complete = sideNames.find((side) => conflicts.length === 0 && texts[side] === text)
  // The longer side keeps text that the other user rejected.
  const shorter = texts.earlier.length < texts.later.length ? 'earlier' : 'later'
  return { ...ranges, shown: complete ?? shorter, isClean: complete !== undefined }
}

/** Merges the rest of the text. Each hidden choice is first reverted to the base, so that the shown choice applies. */
function mergeAround(lines: Three<Lines>, choices: readonly ResolutionChoice[], merge: TextMerge) {
  const hiddenIn = mapBoth((side) => choices.filter(({ shown }) => shown !== side))
  const reverted = mapBoth((side) =>
    hiddenIn[side].reduceRight(
      (all, each) =>
        all.toSpliced(
          each[side][0],
          rangeSize(each[side]),
          lines.base.slice(...each.base).join(''),
        ),
      lines[side],
    ),
  )
  const rest = merge(lines.base.join(''), reverted.earlier.join(''), reverted.later.join(''))
  const others = rest.conflicts.map((conflict) => ({
    ...conflict,
    ...mapBoth((side) =>
      hiddenIn[side].reduce(([from, to], each): Range => {
        const [start] = each[side]
        const shift = rangeSize(each[side]) - rangeSize(each.base)
        const move = (line: number) => (line > start ? Math.max(start, line + shift) : line)
        return [move(from), move(to)]
      }, conflict[side]),
    ),
  }))
  return { text: rest.text, conflicts: [...choices.filter(({ isClean }) => !isClean), ...others] }
}

export function withResolvedLines(merge: TextMerge, resolved: ResolvedLines): TextMerge {
  if (resolved.size === 0) return merge
  return (base, earlier, later, hidden) => {
    const lines = mapThree((name) => splitLines({ base, earlier, later }[name]))
    const passages = [...resolved].flatMap(([body, ranges]) => {
      const toBase = lineMap(body, base) ?? ((): Range => [0, lines.base.length])
      // A diff can place an inserted paragraph on either side of a blank line.
      return ranges.map((range) => addPadding(lines.base, toBase(range)))
    })
    const choices = findChangedByBoth(lines, passages).map((each) => choose(lines, each, merge))
    return mergeAround(lines, choices, (old, ours, theirs) => merge(old, ours, theirs, hidden))
  }
}
