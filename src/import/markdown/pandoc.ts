/**
 * Converts the extensions of pandoc's Markdown, which Quarto and R Markdown use:
 *
 *     x^2^, H~2~O, [words]{.mark}     ──▶  x<sup>2</sup>, H<sub>2</sub>O, <mark>words</mark>
 *     ![A boat](a.png){fig-alt="B"}   ──▶  ![B](a.png "A boat"), where it stands alone: its words are a caption
 *     : Prices {#tbl-prices}          ──▶  *Prices*
 *     | Roses                         ──▶  lines
 *     +---+ and --- ---               ──▶  tables
 *     (@) One                         ──▶  1. One
 *
 * Source: pandoc.org/MANUAL.html#pandocs-markdown
 */

import { drawnTable, type DrawnTable } from '../rest/rest-tables.ts'
import { fencedRanges, isInside, replaceOutside, codeRanges, type Range } from '../text/fences.ts'

/** Formulas are matched first, because they use the same characters. */
const marks =
  /(\$\$[^$]*\$\$)(?:[ \t]*\{#[^{}\n]*\})?|\$(?=\S)[^$\n]*\$|(?<![!\]\\])\[([^[\]\n]{1,500})\]\{([^{}\n]{1,200})\}|(?<=[^\s^\\[])\^([^\s^[\]]{1,100})\^|(?<=[^\s~\\])~([^\s~]{1,100})~(?!~)/g
const picture =
  /^( {0,3})!\[([^[\]\n]+)\]\(([^\s()]+)\)(?:\{([^{}\n]*)\})?[ \t]*(?=\n[ \t]*(?:\n|$)|$(?![^]))/gm
export function fromPandoc(text: string): string {
  const tabled = withTables(text.split('\n'), fencedRanges(text))
  const fences = fencedRanges(tabled)
  const shown = replaceOutside(
    tabled,
    fences,
    picture,
    ([, indent = '', words = '', to = '', info = '']) => {
      const [, alt = words] = /\bfig-alt="([^"]*)"/.exec(info) ?? []
      return `${indent}![${alt}](${to} "${words.replace(/["\\]/g, '\\$&')}")`
    },
  )
  return replaceOutside(
    shown,
    codeRanges(shown),
    marks,
    ([, formula, words, info = '', above, below]) => {
      if (formula !== undefined) return formula
      if (above !== undefined) return `<sup>${above.replace(/\\ /g, ' ')}</sup>`
      if (below !== undefined) return `<sub>${below.replace(/\\ /g, ' ')}</sub>`
      const [, name] = /\.(mark|underline)\b/.exec(info) ?? []
      const tag = name === 'underline' ? 'u' : name
      return tag === undefined ? words : `<${tag}>${words ?? ''}</${tag}>`
    },
  )
}

const dashes = /^ *-{3,}(?: +-{3,})+ *$/
const caption = /^(?:Table)?:[ \t]+(\S.*?)(?:[ \t]*\{[^{}]*\})?[ \t]*$/
const verse = /^\|(?: +(.*[^|\s]))?[ \t]*$/
const counted = /^( *)(?:\(@[\w-]*\)|#\.)(?=[ \t])/

/** The maximum number of lines in a table. */
const linesMax = 1_000

function withTables(lines: readonly string[], code: readonly Range[]): string {
  const made: string[] = []
  let isBelowTable = false
  let offset = 0
  for (let at = 0; at < lines.length;) {
    const line = lines[at] ?? ''
    const isCode = isInside(code, offset)
    const table = isCode ? undefined : tableAt(lines, at)
    if (table !== undefined && dashes.test(line)) made.pop()
    const isLine = isCode || line.trim() === ''
    const next = lines[at + 1] ?? ''
    made.push(table?.text ?? (isLine ? line : plainLine(line, next, isBelowTable)))
    if (line.trim() !== '') isBelowTable = table !== undefined || /^\|.*\|\s*$/.test(line)
    for (const end = table?.end ?? at + 1; at < end; at += 1) offset += (lines[at]?.length ?? 0) + 1
  }
  return made.join('\n')
}

function plainLine(line: string, next: string, isBelowTable: boolean): string {
  const [, title] = isBelowTable ? (caption.exec(line) ?? []) : []
  if (title !== undefined) return `\n*${title}*`
  if (verse.test(line)) return line.replace(verse, '$1') + (verse.test(next) ? '\\' : '')
  return line.replace(counted, '$11.')
}

function tableAt(
  lines: readonly string[],
  at: number,
): { readonly text: string; readonly end: number } | undefined {
  const line = lines[at] ?? ''
  const isSimple = dashes.test(line)
  if (!isSimple && !line.startsWith('+--')) return undefined
  const below = lines.slice(at, at + linesMax)
  if (!isSimple) {
    const table = drawnTable(below, 0)
    return table && { text: pipes(table), end: at + table.end }
  }
  // Add top and bottom borders, so that the reStructuredText parser can read the table.
  const border = line.replaceAll('-', '=')
  const length = below.findIndex(
    (each, row) => row > 0 && (each.trim() === '' || dashes.test(each)),
  )
  const rows = below.slice(1, length < 0 ? undefined : length)
  const head = lines[at - 1] ?? ''
  const headed = head.trim() === '' ? [] : [head, border]
  const table = drawnTable([border, ...headed, ...rows, border], 0)
  const end = at + 1 + rows.length
  return table && { text: pipes(table), end: dashes.test(lines[end] ?? '') ? end + 1 : end }
}

function pipes({ rows, headRows }: DrawnTable): string {
  const row = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.trim().replace(/\s*\n\s*/g, '<br>')).join(' | ')} |`
  const [first = []] = rows
  const head = headRows === 0 ? first.map(() => '') : first
  const body = rows.slice(headRows === 0 ? 0 : 1)
  return ['', ...[head, head.map(() => '---'), ...body].map(row), ''].join('\n')
}
