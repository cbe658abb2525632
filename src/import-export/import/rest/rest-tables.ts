/** Parses grid tables and simple tables into rows of cells. */

export interface TextTable {
  readonly rows: readonly (readonly string[])[]
  readonly headRows: number
  /** The index of the line after the table. */
  readonly end: number
}

/**
 *     +------+------+          =====  =====
 *     | Name | Sum  |          Name   Sum
 *     +======+======+          =====  =====
 *     | Salt | 3    |          Salt   3
 *     +------+------+          =====  =====
 *
 * @returns undefined for other lines, and for a table with joined cells.
 */
export function parseTextTable(lines: readonly string[], from: number): TextTable | undefined {
  const first = lines[from]?.trimEnd() ?? ''
  if (/^\+(?:-+\+)+$/.test(first)) return gridTable(lines, from, first)
  return /^=+(?: +=+)+$/.test(first) ? simpleTable(lines, from, first) : undefined
}

function gridTable(lines: readonly string[], from: number, first: string): TextTable | undefined {
  const borders = [...first.matchAll(/\+/g)].map(({ index }) => index)
  const rows: string[][] = []
  let open: string[] = []
  let headRows = 0
  let at = from + 1
  for (; /^[+|]/.test(lines[at] ?? ''); at += 1) {
    const line = lines[at]?.trimEnd() ?? ''
    if (/^\+(?:[-=]+\+)+$/.test(line)) {
      rows.push(open)
      open = []
      if (line.includes('=')) headRows = rows.length
    } else {
      if (borders.some((border) => line[border] !== '|')) return undefined
      for (const [column, border] of borders.slice(0, -1).entries()) {
        const cell = line.slice(border + 1, borders[column + 1]).trimEnd()
        open[column] = open[column] === undefined ? cell : `${open[column]}\n${cell}`
      }
    }
  }
  return open.length > 0 ? undefined : { rows, headRows, end: at }
}

function simpleTable(lines: readonly string[], from: number, first: string): TextTable | undefined {
  const starts = [...first.matchAll(/=+/g)].map(({ index }) => index)
  const rows: string[][] = []
  let headRows = 0
  let closed = 0
  let at = from + 1
  for (; at < lines.length; at += 1) {
    const line = lines[at]?.trimEnd() ?? ''
    if (/^=+(?: +=+)*$/.test(line)) {
      const isEnd = closed > 0 || (lines[at + 1] ?? '').trim() === ''
      if (isEnd) return { rows, headRows, end: at + 1 }
      closed += 1
      headRows = rows.length
      continue
    }
    if (line === '' || /^-+(?: +-+)*$/.test(line)) continue
    const cells = starts.map((start, column) => line.slice(start, starts[column + 1]).trim())
    const last = rows.at(-1)
    // Without a first cell the line continues the row above.
    if (cells[0] === '' && last !== undefined && rows.length > headRows) {
      for (const [column, cell] of cells.entries()) {
        if (cell !== '') last[column] = `${last[column] ?? ''} ${cell}`.trim()
      }
    } else rows.push(cells)
  }
  return undefined
}
