/** Converts text to nodes without interpreting any of its characters. */

import type { Mark, Node } from 'prosemirror-model'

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
