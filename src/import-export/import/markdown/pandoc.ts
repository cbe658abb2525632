/**
 * Converts the extensions of pandoc's Markdown, which Quarto and R Markdown use:
 *
 *     x^2^, H~2~O, [words]{.mark}     ──▶  x<sup>2</sup>, H<sub>2</sub>O, <mark>words</mark>
 *     ![A boat](a.png){fig-alt="B"}   ──▶  ![B](a.png "A boat"), if it is alone in its paragraph
 *     : Prices {#tbl-prices}          ──▶  *Prices*
 *     | Roses                         ──▶  lines
 *     +---+ and --- ---               ──▶  tables
 *     (@) One                         ──▶  1. One
 *
 * Source: pandoc.org/MANUAL.html#pandocs-markdown
 */

import { parseTextTable, type TextTable } from '../rest/rest-tables.ts'
import { replaceMatches } from '../../../content/syntax/fences.ts'
import { placeholderSource, type Literals } from '../text/literals.ts'

const equationId = new RegExp(
  String.raw`(${placeholderSource('display')}|${placeholderSource('math')}(?=[ \t]*\{#eq))[ \t]*\{#[^{}\n]*\}`,
  'g',
)
const inlineSyntax =
  /(?<![!\]\\])\[([^[\]\n]{1,500})\]\{([^{}\n]{1,200})\}|(?<=[^\s^\\[])\^([^\s^[\]]{1,100})\^|(?<=[^\s~\\])~([^\s~]{1,100})~(?!~)/g
const image =
  /^( {0,3})!\[([^[\]\n]+)\]\(([^\s()]+)\)(?:\{([^{}\n]*)\})?[ \t]*(?=\n[ \t]*(?:\n|$)|$(?![^]))/gm

/** @param text - masked (`literals.ts`). */
export function fromPandoc(text: string, literals: Literals): string {
  const tabled = withTables(text.split('\n'), literals)
  const rendered = replaceMatches(
    tabled,
    image,
    ([, indent = '', label = '', to = '', info = '']) => {
      const [, alt = label] = /\bfig-alt="([^"]*)"/.exec(info) ?? []
      const title = literals.edit(label.replaceAll('\\', '\\\\'), (source) =>
        source.replaceAll('"', '\\"'),
      )
      return `${indent}![${alt}](${to} "${title}")`
    },
  )
  return replaceMatches(
    rendered.replace(equationId, '$1'),
    inlineSyntax,
    ([, label, info = '', superscript, below]) => {
      if (superscript !== undefined) return `<sup>${superscript.replace(/\\ /g, ' ')}</sup>`
      if (below !== undefined) return `<sub>${below.replace(/\\ /g, ' ')}</sub>`
      const [, name] = /\.(mark|underline)\b/.exec(info) ?? []
      const tag = name === 'underline' ? 'u' : name
      return tag === undefined ? label : `<${tag}>${label ?? ''}</${tag}>`
    },
  )
}

const dashes = /^ *-{3,}(?: +-{3,})+ *$/
const caption = /^(?:Table)?:[ \t]+(\S.*?)(?<![ \t])(?:[ \t]*\{[^{}]*\})?[ \t]*$/
const lineBlock = /^\|(?: +(?! )(.*[^|\s]))?[ \t]*$/
const autoNumber = /^( *)(?:\(@[\w-]*\)|#\.)(?=[ \t])/

/** The maximum number of lines in a table. */
const linesMax = 1_000

function withTables(lines: readonly string[], literals: Literals): string {
  const output: string[] = []
  let isBelowTable = false
  // Columns are aligned with the source, not with the placeholders.
  const source = lines.map((line) => literals.restore(line))
  for (let at = 0; at < lines.length;) {
    const line = lines[at] ?? ''
    const table = /^ *[-+]/.test(line) ? parseTable(source, at) : undefined
    if (table !== undefined && dashes.test(line)) output.pop()
    const next = lines[at + 1] ?? ''
    output.push(table ? literals.mask(table.text) : convertLine(line, next, isBelowTable))
    if (line.trim() !== '') isBelowTable = table !== undefined || /^\|.*\|\s*$/.test(line)
    at = table?.end ?? at + 1
  }
  return output.join('\n')
}

function convertLine(line: string, next: string, isBelowTable: boolean): string {
  const [, title] = isBelowTable ? (caption.exec(line) ?? []) : []
  if (title !== undefined) return `\n*${title}*`
  if (lineBlock.test(line))
    return line.replace(lineBlock, '$1') + (lineBlock.test(next) ? '\\' : '')
  return line.replace(autoNumber, '$11.')
}

function parseTable(
  lines: readonly string[],
  at: number,
): { readonly text: string; readonly end: number } | undefined {
  const line = lines[at] ?? ''
  const isSimple = dashes.test(line)
  if (!isSimple && !line.startsWith('+--')) return undefined
  const below = lines.slice(at, at + linesMax)
  if (!isSimple) {
    const table = parseTextTable(below, 0)
    return table && { text: toPipeTable(table), end: at + table.end }
  }
  // Add top and bottom borders, so that the reStructuredText parser can read the table.
  const border = line.replaceAll('-', '=')
  const length = below.findIndex(
    (item, row) => row > 0 && (item.trim() === '' || dashes.test(item)),
  )
  const rows = below.slice(1, length < 0 ? undefined : length)
  const head = lines[at - 1] ?? ''
  const headed = head.trim() === '' ? [] : [head, border]
  const table = parseTextTable([border, ...headed, ...rows, border], 0)
  const end = at + 1 + rows.length
  return table && { text: toPipeTable(table), end: dashes.test(lines[end] ?? '') ? end + 1 : end }
}

function toPipeTable({ rows, headRows }: TextTable): string {
  const row = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.trim().replace(/(?<!\s)\s*\n\s*/g, '<br>')).join(' | ')} |`
  const [first = []] = rows
  const head = headRows === 0 ? first.map(() => '') : first
  const body = rows.slice(headRows === 0 ? 0 : 1)
  return ['', ...[head, head.map(() => '---'), ...body].map(row), ''].join('\n')
}
