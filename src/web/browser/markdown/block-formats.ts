/** Turns the selected lines into headings, list items, quotes or paragraphs. */

import { EditorSelection, type EditorState, type StateCommand } from '@codemirror/state'

import { applyFormat } from './editing-state.ts'
import { replaceCharacters, type Edit, type Replacement } from './inline-edits.ts'
import { isInSourceBlock } from './language.ts'
import {
  hardBreak,
  isBlankLine,
  readAdjacent,
  readLine,
  readNeighbour,
  separate,
  toIndent,
  type BlockFormat,
  type BlockStyle,
  type Line,
} from './lines.ts'
import { clampToContent, replaceWithStructure, trimSelection } from './replace-range.ts'

/** Whether the page shows this line as part of the one above. */
function isWrapped(state: EditorState, line: Line | undefined): boolean {
  const above = line?.isContinuation && !line.isEmpty ? readAdjacent(state, line, -1) : undefined
  return above !== undefined && above.content.to === above.to
}

function readSelectedLines(state: EditorState): Line[] {
  const { from, to } = trimSelection(state, state.selection.main)
  let first = readLine(state, from)
  while (isWrapped(state, first)) first = readLine(state, first.from - 1)
  const lines: Line[] = []
  let line: Line | undefined = first
  for (; line && (line.from <= to || isWrapped(state, line)); line = readAdjacent(state, line, 1)) {
    if ((from === to || !isBlankLine(line)) && !isInSourceBlock(state, line.to)) lines.push(line)
  }
  return lines
}

/** What goes between two lines that both get the style. */
function joinLines(state: EditorState, above: Line, line: Line, style: BlockStyle): string {
  const { format, marker } = style
  if (isWrapped(state, line)) return format === 'heading' ? ' ' : `\n${toIndent(marker)}`
  const keepsBreak = above.content.to < above.to && (format === 'quote' || format === 'paragraph')
  return (keepsBreak ? hardBreak : separate(style, style)) + marker
}

const markers = { paragraph: '', heading: '## ', list: '- ', numbers: '1. ', quote: '> ' }

export function setBlockFormat(
  state: EditorState,
  format: BlockFormat,
  marker = markers[format],
): Edit {
  const lines = readSelectedLines(state)
  const replacements: Replacement[] = []
  const replace = (from: number, to: number, text: string): void =>
    void replacements.push(replaceWithStructure(from, to, text))
  let number = 0
  for (const [at, line] of lines.entries()) {
    const [above, below] = [readNeighbour(state, line, -1), readNeighbour(state, line, 1)]
    if (at === 0 && above?.format === 'numbers') number = parseInt(above.marker) || 0
    if (!isWrapped(state, line)) number++
    const style = { format, marker: format === 'numbers' ? `${number}. ` : marker }
    if (!above || isBlankLine(above)) replace(line.from, line.content.from, style.marker)
    else if (above.from === lines[at - 1]?.from)
      replace(above.content.to, line.content.from, joinLines(state, above, line, style))
    else replace(above.content.to, line.content.from, separate(above, style) + style.marker)
    if (below && !isBlankLine(below) && below.from !== lines[at + 1]?.from)
      replace(line.content.to, below.content.from, separate(style, below) + below.marker)
  }
  const edit = replaceCharacters(state, replacements)
  const { main } = state.selection
  if (lines.length === 0) return { changes: state.changes(), selection: state.selection }
  if (main.empty && lines[0]?.isEmpty) return edit
  const map = (position: number): number => {
    const line = readLine(state, position)
    const clamped = clampToContent(line, position)
    return edit.changes.mapPos(clamped, clamped === line.content.from ? 1 : -1)
  }
  const { from, to } = trimSelection(state, main)
  return { changes: edit.changes, selection: EditorSelection.single(map(from), map(to)) }
}

/** Removes the format if all selected lines have it. Headings cycle through levels 2 and 3. */
export function toggleBlockFormat(format: BlockFormat): StateCommand {
  return (target) => {
    const { state } = target
    const lines = readSelectedLines(state)
    const level = lines[0]?.marker.trim()
    if (lines.some((line) => line.format !== format))
      return applyFormat(target, setBlockFormat(state, format))
    if (level === '#' || level === '##')
      return applyFormat(target, setBlockFormat(state, format, `${level}# `))
    return applyFormat(target, setBlockFormat(state, 'paragraph'))
  }
}
