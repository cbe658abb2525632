/** Replaces what stands between two marks, such as `<!--` and `-->`, in one pass. */

import { isInside, edited, type Range, type Edit } from './fences.ts'

/**
 * Linear in the length of the text: an end that does not follow is searched for once only, and openings without an
 * end stay as they are.
 *
 * @param open - a global pattern that is linear itself.
 * @param close - the closing mark, where `$1` is the first group of `open`; there must be few different ones.
 * @param replace - returns undefined to keep the text.
 */
export function replaceEnclosed(
  text: string,
  open: RegExp,
  close: string | ((opened: RegExpExecArray) => string),
  replace: (inner: string, opened: RegExpExecArray) => string | undefined,
): string {
  const opening = new RegExp(open)
  const endless = new Set<string>()
  const edits: Edit[] = []
  for (let found = opening.exec(text); found !== null; found = opening.exec(text)) {
    const end = typeof close === 'string' ? close.replace('$1', found[1] ?? '') : close(found)
    const to = endless.has(end) ? -1 : text.indexOf(end, opening.lastIndex)
    if (to === -1) {
      endless.add(end)
      continue
    }
    edits.push([found.index, to + end.length, replace(text.slice(opening.lastIndex, to), found)])
    opening.lastIndex = to + end.length
  }
  return edited(text, edits)
}

export interface BlockTags {
  /** Both patterns are global. */
  readonly opens: RegExp
  readonly closes: RegExp
}

/**
 * Blocks without a closing tag stay. Linear in the length of the text.
 *
 * @param code - ranges of code, sorted and not overlapping: tags that open in them are ignored.
 */
export function replaceBlocks(
  text: string,
  { opens, closes }: BlockTags,
  code: readonly Range[],
  made: (opening: RegExpExecArray, inner: string) => string,
): string {
  const closing = new RegExp(closes)
  const edits: Edit[] = []
  for (const opening of text.matchAll(opens)) {
    if (opening.index < closing.lastIndex || isInside(code, opening.index)) continue
    const start = opening.index + opening[0].length
    closing.lastIndex = start
    const closed = closing.exec(text)
    if (closed === null) break
    edits.push([opening.index, closing.lastIndex, made(opening, text.slice(start, closed.index))])
  }
  return edited(text, edits)
}
