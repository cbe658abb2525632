/** Reads a line's block format from the syntax tree, and says what must separate two blocks. */

import type { EditorState } from '@codemirror/state'

import { findNode, parseUpTo, textBlock, type TextRange } from './language.ts'

export type BlockFormat = 'paragraph' | 'heading' | 'list' | 'numbers' | 'quote'

export interface BlockStyle {
  readonly format: BlockFormat
  /** What precedes the block's first line, such as `> 1. `. */
  readonly marker: string
}

export interface Line extends TextRange, BlockStyle {
  /** Excludes the marker or indentation, and a hard break. */
  readonly content: TextRange
  readonly isEmpty: boolean
  /** Whether it continues the block of the line above. */
  readonly isContinuation: boolean
}

/** Unlike a backslash, two spaces are harmless if no text follows. */
export const hardBreak = '  \n'

export const endsWithBreak = (text: string): boolean =>
  /(?: {2}|\\)$/.test(text) && /[^\s>]/.test(text)

export const isList = ({ format }: BlockStyle): boolean => format === 'list' || format === 'numbers'

/** What precedes a block's other lines. */
export const toIndent = (marker: string): string => marker.replace(/[^>\t]/g, ' ')

function readMarker(state: EditorState, position: number): BlockStyle {
  const { from, to, text } = state.doc.lineAt(position)
  let format: BlockFormat = 'paragraph'
  let length = 0
  parseUpTo(state, to).iterate({
    from,
    to,
    enter(node) {
      if (!/^(?:Quote|List|Header)Mark$/.test(node.name) || node.from < from) return
      const [start, end] = [node.from - from, node.to - from]
      const hasSpace = /[ \t]/.test(text.charAt(end))
      if (text.slice(length, start).trim() !== '') return
      if (node.name === 'QuoteMark') format = 'quote'
      else if (!hasSpace) return
      else if (node.name === 'ListMark') format = end - start > 1 ? 'numbers' : 'list'
      else if (text[start] === '#') format = 'heading'
      else return
      length = end + Number(hasSpace)
    },
  })
  return { format, marker: text.slice(0, length) }
}

export function readLine(state: EditorState, position: number): Line {
  const { from, to, text } = state.doc.lineAt(position)
  const own = readMarker(state, from)
  const rest = text.slice(own.marker.length)
  const isEmpty = rest.trim() === ''
  const textStart = to - rest.trimStart().length
  const followsBreak =
    isEmpty && /^[\s>]*$/.test(text) && from > 0 && endsWithBreak(state.doc.lineAt(from - 1).text)
  const block = findNode(state, followsBreak ? from - 1 : textStart, textBlock)
  const isContinuation = block !== undefined && block.from < from
  const style = isContinuation ? readMarker(state, block.from) : own
  const isIndented = isContinuation || (own.marker === '' && block?.parent?.name === 'ListItem')
  // An emptied line keeps its break for the text that is typed next.
  const indent = isContinuation ? style.marker.length : own.marker.length
  const hasBreak = isEmpty
    ? text.slice(indent).endsWith('  ') && /[^\n]/.test(state.sliceDoc(to + 1, to + 2))
    : parseUpTo(state, to).resolveInner(to, 1).name === 'HardBreak'
  const end = hasBreak ? to - (text.endsWith('\\') ? 1 : 2) : to
  const start = isIndented ? Math.min(textStart, end) : from + own.marker.length
  const marker = isContinuation ? style.marker : state.sliceDoc(from, start)
  const content = { from: start, to: Math.max(start, end) }
  return { from, to, format: style.format, marker, content, isEmpty, isContinuation }
}

/** The line above (-1) or below (1). */
export function readAdjacent(state: EditorState, line: TextRange, step: -1 | 1): Line | undefined {
  const position = step < 0 ? line.from - 1 : line.to + 1
  return position < 0 || position > state.doc.length ? undefined : readLine(state, position)
}

/** Whether the line is empty, and is neither a list item nor a heading. */
export const isBlankLine = (line: Line): boolean =>
  line.isEmpty && (line.isContinuation || line.format === 'paragraph' || line.format === 'quote')

/** Like `readAdjacent`, but skips the blank line that separates two blocks. */
export function readNeighbour(state: EditorState, line: TextRange, step: -1 | 1): Line | undefined {
  const adjacent = readAdjacent(state, line, step)
  return adjacent && isBlankLine(adjacent)
    ? (readAdjacent(state, adjacent, step) ?? adjacent)
    : adjacent
}

/** The line breaks between two blocks. */
export function separate(above: BlockStyle, below: BlockStyle): string {
  const isNested = /^\s/.test(above.marker) || /^\s/.test(below.marker)
  if (isList(above) && isList(below) && (above.format === below.format || isNested)) return '\n'
  const [upper = '', lower = ''] = [above, below].map(({ marker }) => toIndent(marker).trimEnd())
  return `\n${upper.length < lower.length ? upper : lower}\n`
}
