/** What the formatting buttons do in Markdown mode: they add or remove delimiters, without parsing. */

import type { TextRange, TextSelection } from '../editor/body-view.ts'
import { createFootnoteLabel } from '../shared/footnote-label.ts'
import { expandToLines, separateFrom } from '../shared/lines.ts'
import type { TextChange } from '../shared/text-change.ts'

export type MarkdownCommand = (
  text: string,
  selected: TextRange,
) => { readonly changes: readonly TextChange[]; readonly selection: TextSelection }

const linePrefix = /^(?:#{1,6} |[-*+] (?:\[[ xX]\] )?|\d+[.)] )?/

const quotePrefix = /^(?:> ?)?/

const insertAt = (offset: number, insert: string): TextChange => ({
  from: offset,
  to: offset,
  insert,
})
const selectFrom = (anchor: number, length = 0): TextSelection => ({
  anchor,
  head: anchor + length,
})

function surround({ from, to }: TextRange, open: string, close: string) {
  return {
    changes: [insertAt(from, open), insertAt(to, close)],
    selection: selectFrom(from + open.length, to - from),
  }
}

export function toggleDelimiter(delimiter: string): MarkdownCommand {
  return (text, range) => {
    // Emphasis cannot start or end with a space.
    const selected = text.slice(range.from, range.to)
    const from = range.to - selected.trimStart().length
    const to = from + selected.trim().length
    const { length } = delimiter
    const isInBold = delimiter === '*' && text.startsWith('**', to) && !text.startsWith('***', to)
    const isClosed = text.startsWith(delimiter, to) && !isInBold
    if (isClosed && text.endsWith(delimiter, from)) {
      const changes = [from - length, to].map((at) => ({ from: at, to: at + length, insert: '' }))
      return { changes, selection: selectFrom(from - length, to - from) }
    }
    if (isClosed && from === to) return { changes: [], selection: selectFrom(to + length) }
    return surround({ from, to }, delimiter, delimiter)
  }
}

/** Replaces the marker of each selected line, or removes it if they all have this one. */
export function togglePrefix(prefix: string): MarkdownCommand {
  return (text, range) => {
    const isQuote = prefix === '> '
    const last = range.to > range.from ? range.to - 1 : range.to
    const { from, to } = expandToLines(text, { from: range.from, to: last })
    const lines = [...text.slice(from, to).matchAll(/^.*$/gm)]
      .filter(([line]) => line !== '' || isQuote || from === to)
      .map(({ 0: line, index }) => {
        const indent = line.length - line.trimStart().length
        const [marker = ''] = (isQuote ? quotePrefix : linePrefix).exec(line.trimStart()) ?? []
        return { start: from + index + indent, marker }
      })
    const isPrefix = (marker: string): boolean => marker.replace(/\d+/, '1') === prefix
    const isSet = lines.every(({ marker }) => isPrefix(marker))
    const changes = lines.flatMap(({ start, marker }, index) => {
      if (!isSet && isPrefix(marker)) return []
      const insert = isSet ? '' : prefix.replace('1', String(index + 1))
      return { from: start, to: start + marker.length, insert }
    })
    const mapOffset = (offset: number): number =>
      changes
        .filter((change) => change.from <= offset)
        .reduce(
          (sum, change) => sum + change.insert.length - (Math.min(change.to, offset) - change.from),
          offset,
        )
    return { changes, selection: { anchor: mapOffset(range.from), head: mapOffset(range.to) } }
  }
}

/** Puts the selection in a block of its own. */
export function wrapInBlock(open: string, close: string): MarkdownCommand {
  return (text, range) => {
    const following = text.slice(range.to, range.to + 2)
    const [newlines = ''] = /^\n*/.exec(following) ?? []
    const after = following === '' ? '' : '\n\n'.slice(newlines.length)
    return surround(range, separateFrom(text.slice(0, range.from)) + open, close + after)
  }
}

export const insertCallout =
  (type: string): MarkdownCommand =>
  (text, range) => {
    const { changes, selection } = wrapInBlock(`> [!${type.toUpperCase()}]\n> `, '')(text, range)
    const prefixes = Array.from(text.slice(range.from, range.to).matchAll(/\n/g), ({ index }) =>
      insertAt(range.from + index + 1, '> '),
    )
    return {
      changes: changes.toSpliced(1, 0, ...prefixes),
      selection: { ...selection, head: selection.head + 2 * prefixes.length },
    }
  }

export const toggleCode: MarkdownCommand = (text, range) => {
  const { from, to } = expandToLines(text, range)
  const isBlock = from === to || text.slice(from, to).includes('\n')
  return (isBlock ? wrapInBlock('```\n', '\n```') : toggleDelimiter('`'))(text, range)
}

export const insertFootnote: MarkdownCommand = (text, { to }) => {
  const reference = `[^${createFootnoteLabel()}]`
  const definition = `${separateFrom(reference + text.slice(to))}${reference}: `
  return {
    changes: [insertAt(to, reference), insertAt(text.length, definition)],
    selection: selectFrom(text.length + reference.length + definition.length),
  }
}
