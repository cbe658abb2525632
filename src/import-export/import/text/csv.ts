/** Typed rows, and a parser for comma-separated values and their variants. Source: RFC 4180. */

import { CsvError, parse, type Options } from 'csv-parse/sync'

/** The union of the names in a space-separated list. */
export type Column<List extends string> = List extends `${infer First} ${infer Rest}`
  ? First | Column<Rest>
  : List

/** A row with statically known columns. NULL and missing values are empty strings. */
export type Row<List extends string> = Readonly<Record<Column<List>, string>>

export function buildRow<List extends string>(
  columns: List,
  cell: (column: string) => string | undefined,
): Row<List> {
  const row: Record<string, string> = {}
  for (const column of columns.split(' ')) row[column] = cell(column) ?? ''
  return row as Row<List>
}

type Rows = readonly (readonly string[])[]

const commonOptions: Options = {
  bom: true,
  record_delimiter: ['\r\n', '\n', '\r'],
  relax_column_count: true,
  skip_empty_lines: true,
}

const isFilled = (row: readonly string[]): boolean => row.some((cell) => cell.trim() !== '')

/**
 * Parses a table, skipping blank rows. Hand-written tables have spaces around quoted cells, and TSV has quotes that are
 * ordinary text, so increasingly lenient dialects are tried. The last one accepts any input.
 */
export function parseCsv(text: string, separator = ',', quote = '"'): Rows {
  const parseAs = (dialect: Options): Rows =>
    parse(text, { ...commonOptions, delimiter: separator, ...dialect }).filter(isFilled)
  const canTrim = separator.trim() !== ''
  for (const dialect of [{ trim: canTrim }, { ltrim: canTrim, relax_quotes: true }]) {
    try {
      return parseAs({ quote, escape: quote, ...dialect })
    } catch (error) {
      if (!(error instanceof CsvError)) throw error
    }
  }
  return parseAs({ quote: false })
}

const sampleChars = 65_536
const sampleRows = 50

/**
 * Chooses the separator that gives the header the most columns. Spreadsheets use semicolons in locales with a decimal
 * comma.
 *
 * @param findHeader - finds the header among the first rows, which may begin with a caption.
 */
export function detectSeparator(
  text: string,
  findHeader: (rows: Rows) => readonly string[] | undefined = (rows) => rows[0],
): string {
  const separators = [',', ';', '\t', '|']
  const widths = separators.map((delimiter) => {
    const rows = parse(text.slice(0, sampleChars), {
      ...commonOptions,
      delimiter,
      ltrim: true,
      relax_quotes: true,
      // The separator may be wrong, or the sample may end within a cell.
      skip_records_with_error: true,
      to: sampleRows,
    })
    return (
      findHeader(rows.filter(isFilled).map((row) => row.map((cell) => cell.trim())))?.length ?? 0
    )
  })
  return separators[widths.indexOf(Math.max(...widths))] ?? ','
}
