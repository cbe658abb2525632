/**
 * Finds code in Markdown, and makes single-pass replacements outside code or between delimiters such as `<!--` and
 * `-->`.
 */

import { groupBy } from '../../kernel/group-by.ts'
const plainFence = /^ {0,3}(`{3,}(?=[^`\n]*$)|~{3,})(.*)$/gm
const indentedFence = /^[ \t]*(`{3,}(?=[^`\n]*$)|~{3,})(.*)$/gm

export type Range = readonly [start: number, end: number]

/** @param ranges - sorted and not overlapping. */
export function isInside(ranges: readonly Range[], at: number): boolean {
  let low = 0
  let high = ranges.length
  while (low < high) {
    const middle = (low + high) >> 1
    if ((ranges[middle]?.[1] ?? 0) <= at) low = middle + 1
    else high = middle
  }
  return (ranges[low]?.[0] ?? Number.POSITIVE_INFINITY) <= at
}

/** A range and its replacement. An undefined replacement leaves the range unchanged. */
export type Edit = readonly [start: number, end: number, replacement: string | undefined]

/** @param edits - in order. One that begins within an earlier one is skipped. */
export function applyEdits(text: string, edits: Iterable<Edit>): string {
  const parts: string[] = []
  let at = 0
  for (const [start, end, replacement] of edits) {
    if (replacement === undefined || start < at) continue
    parts.push(text.slice(at, start), replacement)
    at = end
  }
  return parts.join('') + text.slice(at)
}

export const toEdit = (found: RegExpExecArray, replacement: string | undefined): Edit => [
  found.index,
  found.index + found[0].length,
  replacement,
]

/** Replaces the matches of a global pattern outside `code`. @param replace - returns undefined to keep a match. */
export function replaceOutside(
  text: string,
  code: readonly Range[],
  pattern: RegExp,
  replace: (found: RegExpExecArray) => string | undefined,
): string {
  const edit = (found: RegExpExecArray): Edit =>
    toEdit(found, isInside(code, found.index) ? undefined : replace(found))
  return applyEdits(text, Array.from(text.matchAll(pattern), edit))
}

/** Returns the matches of a global pattern that are outside code. */
export function matchesOutsideCode(text: string, pattern: RegExp): readonly RegExpExecArray[] {
  const matches = [...text.matchAll(pattern)]
  const code = matches.length === 0 ? [] : codeRanges(text)
  return matches.filter(({ index }) => !isInside(code, index))
}

/**
 * The ranges of fenced code, `[start, end)`, in order; a fence without an end reaches to the end of the text.
 *
 * @param where - `indented`: with any indentation, for MDX, where indented text is not code.
 */
export function fencedRanges(
  text: string,
  where: 'plain' | 'indented' = 'plain',
): readonly Range[] {
  const ranges: Range[] = []
  let open: { readonly delimiter: string; readonly start: number } | undefined
  for (const line of text.matchAll(where === 'plain' ? plainFence : indentedFence)) {
    const [fullMatch, mark = '', info = ''] = line
    if (open === undefined) {
      open = { delimiter: mark, start: line.index }
    } else if (mark.startsWith(open.delimiter) && info.trim() === '') {
      ranges.push([open.start, line.index + fullMatch.length])
      open = undefined
    }
  }
  if (open !== undefined) ranges.push([open.start, text.length])
  return ranges
}

/** Fenced blocks and code spans, in order. A span never crosses a blank line. */
export function codeRanges(
  text: string,
  fences: readonly Range[] = fencedRanges(text),
): readonly Range[] {
  const ranges: Range[] = [...fences]
  let at = 0
  for (const [start, end] of [...fences, [text.length, text.length] as const]) {
    const between = text.slice(at, start)
    for (let from = between.indexOf('`'); from >= 0;) {
      const blankLine = between.indexOf('\n\n', from)
      const to = blankLine < 0 ? between.length : blankLine
      for (const span of codeSpans(between.slice(from, to), at + from)) ranges.push(span)
      from = between.indexOf('`', to)
    }
    at = end
  }
  return ranges.sort((a, b) => a[0] - b[0])
}

/** A run of backticks opens a span, and the next run of the same length closes it. */
function codeSpans(paragraph: string, offset: number): readonly Range[] {
  const runs = [...paragraph.matchAll(/`+/g)]
  /** The remaining runs of each length, in reverse order. */
  const later = groupBy(runs.toReversed(), ([run]) => run.length)
  const spans: Range[] = []
  let reached = 0
  for (const { 0: run, index } of runs) {
    const same = later.get(run.length) ?? []
    same.pop()
    const closing = same.at(-1)
    if (index < reached || closing === undefined) continue
    reached = closing.index + run.length
    spans.push([offset + index, offset + reached])
  }
  return spans
}

/**
 * Replaces delimited sections, leaving unclosed ones unchanged. Runs in linear time, because a missing terminator is
 * searched for only once.
 *
 * @param open - a global pattern that itself runs in linear time.
 * @param close - the terminator, in which `$1` is the first group of `open`. There must be few distinct ones.
 * @param replace - returns undefined to keep the text.
 */
export function replaceEnclosed(
  text: string,
  open: RegExp,
  close: string | ((opened: RegExpExecArray) => string),
  replace: (inner: string, opened: RegExpExecArray) => string | undefined,
): string {
  const opening = new RegExp(open)
  const unclosed = new Set<string>()
  const edits: Edit[] = []
  for (let found = opening.exec(text); found !== null; found = opening.exec(text)) {
    const end = typeof close === 'string' ? close.replace('$1', found[1] ?? '') : close(found)
    const to = unclosed.has(end) ? -1 : text.indexOf(end, opening.lastIndex)
    if (to === -1) {
      unclosed.add(end)
      continue
    }
    edits.push([found.index, to + end.length, replace(text.slice(opening.lastIndex, to), found)])
    opening.lastIndex = to + end.length
  }
  return applyEdits(text, edits)
}

export interface BlockTags {
  /** Both patterns are global. */
  readonly opens: RegExp
  readonly closes: RegExp
}

/**
 * Blocks without a closing tag stay. Runs in linear time.
 *
 * @param code - ranges of code, sorted and not overlapping: tags that open in them are ignored.
 */
export function replaceBlocks(
  text: string,
  { opens, closes }: BlockTags,
  code: readonly Range[],
  replace: (opening: RegExpExecArray, inner: string) => string,
): string {
  const closing = new RegExp(closes)
  const edits: Edit[] = []
  for (const opening of text.matchAll(opens)) {
    if (opening.index < closing.lastIndex || isInside(code, opening.index)) continue
    const start = opening.index + opening[0].length
    closing.lastIndex = start
    const closed = closing.exec(text)
    if (closed === null) break
    edits.push([
      opening.index,
      closing.lastIndex,
      replace(opening, text.slice(start, closed.index)),
    ])
  }
  return applyEdits(text, edits)
}
