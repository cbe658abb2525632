/** Typed rows, and a parser for comma-, semicolon- or tab-separated values. Source: RFC 4180. */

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

/**
 * Parses a table, skipping blank rows. Hand-written tables have spaces around quoted cells, and TSV has quotes that are
 * ordinary text, so increasingly lenient dialects are tried. The last one accepts any input.
 */
export function parseCsv(
  text: string,
  separator = ',',
  quote = '"',
): readonly (readonly string[])[] {
  const parseAs = (dialect: Options): readonly (readonly string[])[] =>
    parse(text, {
      bom: true,
      delimiter: separator,
      record_delimiter: ['\r\n', '\n', '\r'],
      relax_column_count: true,
      skip_empty_lines: true,
      ...dialect,
    }).filter((row) => row.some((cell) => cell.trim() !== ''))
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

/** Detects the separator. Spreadsheets use semicolons in locales with a decimal comma. */
export function detectSeparator(text: string): string {
  const [line = ''] = text.replace(/"[^"]*"/g, '').split(/[\r\n]/, 1)
  const count = (char: string): number => line.split(char).length
  return [',', ';', '\t'].reduce((best, char) => (count(char) > count(best) ? char : best))
}
