/** Converts text to nodes without interpreting any of its characters. */

import type { Mark, Node } from 'prosemirror-model'

import { unescapeHtml } from '../../../../common/encoding/text.ts'
import { inline } from '../../../../content/syntax/html-elements.ts'
import { nodes, schema } from '../schema.ts'

export const expandTabs = (text: string): string => text.replaceAll('\t', '    ')

export const createLine = (text: string, marks?: readonly Mark[]): Node[] =>
  text === '' ? [] : [schema.text(expandTabs(text), marks)]

export const joinLines = (lines: readonly (readonly Node[])[]): Node[] =>
  lines.flatMap((line, index) => (index === 0 ? line : [nodes.lineBreak.create(), ...line]))

const createLines = (text: string): Node[] =>
  joinLines(text.split('\n').map((line) => createLine(line)))

/** Splits at blank lines, and keeps indentation. */
export function splitParagraphs(text: string): string[] {
  const lines = text.split('\n')
  if (lines.length === 1) return text === '' ? [] : lines
  const trimmed = lines.map((line) => line.trimEnd()).join('\n')
  return trimmed.match(/[^\n]+(?:\n[^\n]+)*/g) ?? []
}

export const parsePlainText = (text: string): Node[] =>
  splitParagraphs(text).map((each) => nodes.paragraph.create(null, createLines(each)))

export const isUnformatted = ({ type, children }: Node): boolean =>
  type === nodes.paragraph &&
  children.every(
    (child) => child.marks.length === 0 && (child.isText || child.type === nodes.lineBreak),
  )

/** Spreadsheets separate cells with tabs, and quote a cell that has several lines. */
export function parseCells(text: string): Node {
  const rows: string[][] = [[]]
  const cells = /(?:"((?:[^"\t]|"")*)"|[^\t\n]*)([\t\n])/g
  for (const [source, quoted, end] of text.replace(/\n?$/, '\n').matchAll(cells)) {
    rows.at(-1)?.push(quoted?.includes('\n') ? quoted.replaceAll('""', '"') : source.trim())
    if (end === '\n') rows.push([])
  }
  rows.pop()
  const length = Math.max(...rows.map((row) => row.length))
  const createRow = (row: readonly string[]): Node =>
    nodes.row.create(
      null,
      Array.from({ length }, (_, column) =>
        nodes.cell.create(null, createLines(row[column] ?? '')),
      ),
    )
  return nodes.table.create(null, rows.map(createRow))
}

const inlineNames = [...inline, ...'font ruby rb rt rp big tt strike nobr label data'.split(' ')]

/** The text of HTML, with a line for each block. */
export function stripTags(html: string): string {
  const tags =
    /<!--[^]*?(?:-->|$)|<(style|script|title)\b[^]*?(?:<\/\1>|$)|<![^<>]*>|<\/?([a-z][\w:-]*)(?:\s[^<>]*)?\/?>/gi
  const collapsed = html.replace(
    /(<pre\b[^]*?(?:<\/pre>|$))|\s+/gi,
    (_, code: string = ' ') => code,
  )
  const text = collapsed.replace(tags, (tag, _, name: string = 'span') => {
    const isInline = inlineNames.includes(name.toLowerCase()) && !/^<br|display: ?block/i.test(tag)
    return isInline ? '' : '\n'
  })
  return unescapeHtml(text.replace(/ ?\n(?: ?\n)*(?: (?! ))?/g, '\n'))
}

/** Word processors put a tab after a list marker, such as `•`, `o`, `2.`, `1.2.` or `(a)`. */
const markerWithTab = /^\s*(?:[^\p{L}\p{N}\s#]|o|\(?(?:[\d.]+|[a-z]|[ivx]+)[.)])\t[^\t]*$/iu

/** Whether the clipboard holds a rectangle of cells and nothing else. */
export function isCellRange(text: string, html = ''): boolean {
  const rows = text
    .replace(/(?<![^\t\n])"(?:[^"\t]|"")*"(?![^\t\n])/g, 'cell')
    .replace(/\n$/, '')
    .split('\n')
  if (html !== '') {
    const outside = html.replace(/<tr\b[^]*(?:<\/table>|<\/tr>)/i, '')
    const count = (tags: RegExp): number => html.match(tags)?.length ?? 0
    return (
      count(/<t[dh]\b/gi) > 1 &&
      rows.filter(Boolean).length <= count(/<tr\b/gi) &&
      stripTags(outside).trim() === ''
    )
  }
  const widths = new Set(rows.map((row) => row.split('\t').length))
  return widths.size === 1 && /\S\t+\S/.test(text) && !rows.every((row) => markerWithTab.test(row))
}
