/**
 * Converts the extensions of kramdown, Jekyll's Markdown, in masked text (`literals.ts`):
 *
 *     | a | b |                   a table without a header, or with extra separator rows
 *     One\\                       a line break
 *     <<Yes>>                     «Yes»
 *     {::options …/}, ^           invisible markers
 *
 * Source: kramdown.gettalong.org/syntax.html
 */

import { replaceMatches } from '../../../content/syntax/fences.ts'
import { placeholderSource, type Literals } from './literals.ts'

const tableRows = /(?:^ {0,3}\|[^\n]*(?:\n|$))+/gm
const tableBorder = /^(?=[^\n]*[-=]{2})[-=:+| ]+$/
const blockBoundary = new RegExp(`^\\s*(?:$|[#<^]|\\{:|${placeholderSource('fenced', 'display')})`)
const codeSpan = new RegExp(placeholderSource('code', 'raw'), 'g')
const markers =
  /\\\\[ \t]*(?=\n[ \t]*\S)|\{::(?:options|nomarkdown)\b[^{}]{0,500}\}|\{:\/(?:nomarkdown)?\}|^\^[ \t]*$|<<(?=[^\s<])((?:[^<>\n]|\n(?![ \t]*\n)){1,500})>>/gm

export function fromKramdown(text: string, literals: Literals): string {
  const tabled = replaceMatches(text, tableRows, (found) =>
    isTable(found) ? escapePipesInCode(addTableHeader(found[0]), literals) : undefined,
  )
  return replaceMatches(tabled, markers, ([marker, quoted]) => {
    if (quoted !== undefined) return `«${quoted}»`
    return marker.startsWith('\\') ? '\\' : ''
  })
}

/** A line of a wrapped paragraph may also start with a vertical bar. */
function isTable({ 0: rows, index, input }: RegExpExecArray): boolean {
  if (rows.split('\n').some((line) => tableBorder.test(line))) return true
  const above = input.slice(input.lastIndexOf('\n', index - 2) + 1, index)
  const [below = ''] = input.slice(index + rows.length).split('\n', 1)
  return blockBoundary.test(above) && (blockBoundary.test(below) || below.includes('|'))
}

/** Unlike kramdown, GFM ends a cell at a vertical bar in code. It does not show the backslash. */
function escapePipesInCode(table: string, literals: Literals): string {
  return table.replace(codeSpan, (placeholder) =>
    literals.restore(placeholder).includes('|')
      ? literals.edit(placeholder, (code) => code.replace(/(?<!\\)\|/g, '\\|'))
      : placeholder,
  )
}

const countCells = (row: string): number =>
  row
    .trim()
    .replace(/\\.|\|$/g, '')
    .split('|').length

/** Other renderers allow such bars too. That shows in a row whose cells match the header only if its code is not split. */
export function keepCodeInCells(text: string, literals: Literals): string {
  return text.replace(tableRows, (table) => {
    const rows = table.split('\n')
    const [, border = ''] = rows
    if (!tableBorder.test(border)) return table
    const width = countCells(border)
    return rows
      .map((row) => (countCells(row) === width ? escapePipesInCode(row, literals) : row))
      .join('\n')
  })
}

const attributeList = /\{:(?![:/])([^{}]{1,500})\}/g
const attribute = /(?<![\w-])[\w-]+=(?:"[^"]*"|'[^']*')|[.#][\w:-]+/g

/** kramdown allows line breaks in an attribute list, which the renderer hides only if it is on one line. */
export function unwrapAttributeLists(text: string): string {
  return replaceMatches(text, attributeList, ([, list = '']) => {
    if (!list.includes('\n') || /\n[ \t>]*\n/.test(list)) return undefined
    const line = list.replace(/\n[ \t>]*/g, ' ')
    // Other words define or refer to named lists.
    const rest = line.replace(attribute, '')
    return rest !== line && /^[\s\w:-]*$/.test(rest) ? `{:${line}}` : undefined
  })
}

/** A GFM table needs exactly one header row and one separator row. */
function addTableHeader(table: string): string {
  const lines = table.trimEnd().split('\n')
  const rows = lines.filter((line) => !tableBorder.test(line))
  const first = lines.findIndex((line) => !tableBorder.test(line))
  const [head = ''] = rows
  const below = lines[first + 1] ?? ''
  const columns = head
    .trim()
    .replace(/^\||\|$/g, '')
    .split(/(?<!\\)\|/).length
  const plain = `|${' --- |'.repeat(columns)}`
  const isHeaded = rows.length > 1 && tableBorder.test(below)
  const output = isHeaded
    ? [head, /[:]/.test(below) ? below.replace(/\+/g, '|') : plain, ...rows.slice(1)]
    : [`|${'  |'.repeat(columns)}`, plain, ...rows]
  return rows.length === 0 ? table : `${output.join('\n')}\n`
}
