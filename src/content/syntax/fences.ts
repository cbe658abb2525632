/** Single-pass replacements in Markdown, outside code or between delimiters such as `<!--` and `-->`. */

import type { MarkdownDialect } from './markdown-blocks.ts'
import { codeRanges, isInside, type Range } from './markdown-code.ts'

/** A range and its replacement. An undefined replacement leaves the range unchanged. */
export type Edit = readonly [start: number, end: number, replacement: string | undefined]

/** Applies edits in text order. One that begins within an earlier one is skipped. */
export function applyEdits(text: string, edits: readonly Edit[]): string {
  const parts: string[] = []
  let at = 0
  for (const [start, end, replacement] of edits.toSorted(([a], [b]) => a - b)) {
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

/**
 * Replaces the matches of a global pattern outside `code`.
 * @param replace - returns undefined to keep a match.
 */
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

/** As `replaceOutside`, for HTML or for text whose code is masked (`src/import-export/import/text/literals.ts`). */
export function replaceMatches(
  text: string,
  pattern: RegExp,
  replace: (found: RegExpExecArray) => string | undefined,
): string {
  return replaceOutside(text, [], pattern, replace)
}

/** Returns the matches of a global pattern that are outside code. */
export function matchesOutsideCode(
  text: string,
  pattern: RegExp,
  dialect: MarkdownDialect,
): readonly RegExpExecArray[] {
  const matches = [...text.matchAll(pattern)]
  const code = matches.length === 0 ? [] : codeRanges(text, dialect)
  return matches.filter(({ index }) => !isInside(code, index))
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
 * Replaces delimited blocks, leaving unclosed ones unchanged. Runs in linear time.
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
