/** Finds fenced code and code spans in Markdown. */

import { groupBy } from '../../common/group-by.ts'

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
  let open: { readonly mark: string; readonly start: number } | undefined
  for (const line of text.matchAll(where === 'plain' ? plainFence : indentedFence)) {
    const [fullMatch, mark = '', info = ''] = line
    if (open === undefined) {
      open = { mark, start: line.index }
    } else if (mark.startsWith(open.mark) && info.trim() === '') {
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
      for (const span of codeSpans(text, at + from, at + to)) ranges.push(span)
      from = between.indexOf('`', to)
    }
    at = end
  }
  return ranges.sort((a, b) => a[0] - b[0])
}

/** Within one paragraph, a run of backticks opens a span, and the next run of the same length closes it. */
export function codeSpans(text: string, offset: number, end: number): readonly Range[] {
  const paragraph = text.slice(offset, end)
  const runs: { readonly index: number; readonly length: number }[] = []
  for (let index = paragraph.indexOf('`'); index >= 0;) {
    let length = 1
    while (paragraph[index + length] === '`') length++
    runs.push({ index, length })
    index = paragraph.indexOf('`', index + length)
  }
  if (runs.length < 2) return []
  /** The remaining runs of each length, in reverse order. */
  const later = groupBy(runs.toReversed(), ({ length }) => length)
  const spans: Range[] = []
  let reached = 0
  for (const { length, index } of runs) {
    const same = later.get(length) ?? []
    same.pop()
    const closing = same.at(-1)
    if (index < reached || closing === undefined) continue
    const isEscaped = text[offset + index - 1] === '\\' && text[offset + index - 2] !== '\\'
    if (isEscaped && length === 1) continue
    reached = closing.index + length
    spans.push([offset + index, offset + reached])
  }
  return spans
}
