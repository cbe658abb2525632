/** Pure functions on Markdown source. */

export const isUrl = (text: string): boolean => /^(?:https?:\/\/|mailto:|www\.)\S+$/.test(text)

/** Whether the editor can display an image. A relative URL would resolve against the editor's page. */
export const hasPreview = (url: string): boolean => /^(?:https?:\/)?\//.test(url)

export const escapeLabel = (text: string): string => text.replace(/[[\]\\]/g, '\\$&')

export const unescapeText = (text: string): string => text.replace(/\\([!-/:-@[-`{-~])/g, '$1')

export const parseDestination = (source: string): string =>
  unescapeText(source.replace(/^<(.*)>$/, '$1'))

export const formatDestination = (url: string): string =>
  url
    .replace(/[\s<>\\"`|]/g, encodeURIComponent)
    .replaceAll('(', '%28')
    .replaceAll(')', '%29')

/** Completes what a user enters as a link, such as `www.example.org`. @returns undefined if it is not a URL. */
export function completeUrl(input: string): string | undefined {
  const text = input.trim().replace(/^https?:\/\/(?=https?:\/\/)/i, '')
  if (/^(?:https?:\/\/[^\s/]+(?:\/|$)|(?:mailto|tel):\S|\.{0,2}\/|#\S)/i.test(text)) return text
  if (/^[^\s@/:]+@[^\s@/]+\.\p{L}{2,}$/u.test(text)) return `mailto:${text}`
  const isHost = /^(?:[\p{L}\p{N}-]+\.)+\p{L}{2,}(?::\d+)?(?:[/?#]\S*)?$/u.test(text)
  return isHost ? `https://${text}` : undefined
}

/** Each Chinese or Japanese character counts as a word. Images and the URLs of links do not count. */
export function countWords(text: string): number {
  const words =
    /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}]|[\p{L}\p{N}]+(?:['’\-.][\p{L}\p{N}]+)*/gu
  return (
    text
      .replace(
        /!\[[^\]\n]{0,500}(?=\]\()|\]\([^)\n]{0,2000}\)|<\/?(?:strong|em|del|u|su[bp])>/g,
        '',
      )
      .match(words)?.length ?? 0
  )
}

/** An empty list item at the end of the text. An inserted block replaces it. */
export const trailingEmptyItem = /(?<![^\n])[ \t]*(?:[-*+]|\d{1,3}[.)])[ \t]+$/

/** Returns the line breaks that are needed to start a new block after `text`. */
export function blockSeparator(text: string): string {
  if (text === '' || text.endsWith('\n\n')) return ''
  return text.endsWith('\n') ? '\n' : '\n\n'
}

/** Whether the text ends in a URL, or in unclosed code, math or HTML, where a backslash would not be an escape. */
export function endsInLiteral(text: string): boolean {
  const open = text.replace(/\\[`$]|(`+)[^`]+\1|\$[\d.,]+(?=\*?\s+\p{L}{2})/gu, '')
  return /[`$]|\\[([]|\\begin|<\w[^>]*$|(?:\]\(|:\/\/|www\.)\S*$/.test(open)
}

export const isTableRow = (line: string): boolean => /^\s*\|.*\|\s*$/.test(line)

/**
 * Returns the marker that continues a list, quote or table on the next line: an empty string if the item is empty, and
 * undefined for any other line.
 */
export function nextMarker(line: string): string | undefined {
  if (isTableRow(line)) {
    return /^[\s|]*$/.test(line) ? '' : `|${'  |'.repeat(findCells(line).length)}`
  }
  const [marker, indent = '', bullet, number, delimiter = '', checkbox] =
    /^(\s*)(?:([-*+]|> ?)|(\d+)([.)])) ?(\[[ xX]\] )?/.exec(line) ?? []
  if (marker === undefined || !/[\s>]$/.test(marker)) return undefined
  if (line.trim() === marker.trim()) return ''
  const next = bullet?.trim() ?? `${Number(number) + 1}${delimiter}`
  return `${indent}${next} ${checkbox === undefined ? '' : '[ ] '}`
}

type Range = [from: number, to: number]

/** Returns the range of each cell's trimmed content. */
function findCells(row: string): Range[] {
  const pipes = Array.from(row.matchAll(/(?<!\\)\|/g), ({ index }) => index)
  return pipes.slice(0, -1).map((pipe, column) => {
    const cell = row.slice(pipe + 1, pipes[column + 1])
    const from = pipe + 1 + (cell.trim() === '' ? Math.min(1, cell.length) : cell.search(/\S/))
    return [from, from + cell.trim().length]
  })
}

/** Returns the next (`step` 1) or previous (-1) table cell, or undefined outside a table and at either end of it. */
export function nextCell(text: string, position: number, step: number): Range | undefined {
  const cells: Range[] = []
  let current: number | undefined
  let start = 0
  for (const line of text.split('\n')) {
    const isCurrentLine = start <= position && position <= start + line.length
    if (!isTableRow(line)) {
      if (current !== undefined || isCurrentLine) break
      cells.length = 0
    } else if (!/^[\s|:-]*-[\s|:-]*$/.test(line)) {
      for (const [from, to] of findCells(line)) {
        if (isCurrentLine && (current === undefined || start + from <= position))
          current = cells.length
        cells.push([start + from, start + to])
      }
    }
    start += line.length + 1
  }
  return current === undefined ? undefined : cells[current + step]
}
