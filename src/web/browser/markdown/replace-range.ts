/** Replaces or deletes text so that the blocks around it stay as they are displayed. */

import type { EditorState } from '@codemirror/state'

import { isImageLine } from './images.ts'
import { replaceCharacters, type Edit, type Replacement } from './inline-edits.ts'
import { createStructure, readSelected, type Character } from './inline-model.ts'
import { isInSourceBlock, type TextRange } from './language.ts'
import {
  hardBreak,
  isBlankLine,
  readAdjacent,
  readLine,
  readNeighbour,
  separate,
  toIndent,
  type Line,
} from './lines.ts'

export const replaceWithStructure = (from: number, to: number, text: string): Replacement => ({
  from,
  to,
  insert: createStructure(text),
})

export const hasText = (state: EditorState, from: number, to: number): boolean =>
  from < to && readSelected(state, { from, to }).some(({ role }) => role === 'text')

export const clampToContent = ({ content }: Line, position: number): number =>
  Math.max(content.from, Math.min(position, content.to))

/** The line breaks that keep text that is inserted at `position` apart from the blocks above and below. */
export function findPadding(state: EditorState, position: number): readonly [string, string] {
  const line = readLine(state, position)
  // A space after an image was typed as Markdown, to continue its line.
  if (isImageLine(state, line) && state.sliceDoc(position - 1, position) !== ' ')
    return [
      hasText(state, line.from, position) ? '\n\n' : '',
      hasText(state, position, line.to) ? '\n\n' : '',
    ]
  if (!isBlankLine(line)) return ['', '']
  const indent = toIndent(line.marker)
  const [above, below] = [readAdjacent(state, line, -1), readAdjacent(state, line, 1)]
  const joinsAbove =
    above && !isBlankLine(above) && !line.isContinuation && !isInSourceBlock(state, above.to)
  const joinsBelow =
    below &&
    !isBlankLine(below) &&
    line.content.to === line.to &&
    (below.format === 'paragraph' || !line.isContinuation)
  return [joinsAbove ? `\n${indent}` : '', joinsBelow ? `\n${indent.trimEnd()}` : '']
}

/** When `last` joins `first`, the lines that continue it and the next block need other separators. */
function repairBelow(state: EditorState, first: Line, last: Line): Replacement[] {
  const repairs: Replacement[] = []
  if (first.marker === last.marker) return repairs
  for (
    let line = last, next;
    (next = readNeighbour(state, line, 1)) && !isBlankLine(next);
    line = next
  ) {
    if (!next.isContinuation)
      return [...repairs, replaceWithStructure(line.to, next.from, separate(first, next))]
    const lineBreak = line.content.to < line.to ? hardBreak : '\n'
    const gap = first.format === 'heading' ? ' ' : lineBreak + toIndent(first.marker)
    repairs.push(replaceWithStructure(line.content.to, next.content.from, gap))
  }
  return repairs
}

export function replaceRange(
  state: EditorState,
  range: TextRange,
  insert: readonly Character[],
): Edit {
  const [first, last] = [readLine(state, range.from), readLine(state, range.to)]
  const [from, to] = [clampToContent(first, range.from), clampToContent(last, range.to)]
  if (from === to && insert.length > 0) {
    const [before, after] = findPadding(state, from)
    return replaceCharacters(state, [
      { from, to, insert: [...createStructure(before), ...insert] },
      replaceWithStructure(to, to, after),
    ])
  }
  return replaceCharacters(state, [{ from, to, insert }, ...repairBelow(state, first, last)])
}

/** Excludes the line break that a triple click selects, and a blank line at which a selection starts. */
export function trimSelection(state: EditorState, { from, to }: TextRange): TextRange {
  const [first, last] = [readLine(state, from), readLine(state, to)]
  if (first.from === last.from) return { from, to }
  const [above, below] = [readAdjacent(state, last, -1), readAdjacent(state, first, 1)]
  const endsEarly =
    above && !above.isEmpty && (isBlankLine(last) || (to === last.from && from === first.from))
  const startsLate = below && !below.isEmpty && first.from > 0 && isBlankLine(first)
  const start = startsLate ? below.content.from : from
  return { from: start, to: Math.max(start, endsEarly ? above.content.to : to) }
}
