/** Rows with named columns, and tables as text: CSV, with commas, semicolons or tabs between the cells. Source: RFC 4180. */

/** The names in a list with blanks between them. */
export type Column<List extends string> = List extends `${infer First} ${infer Rest}`
  ? First | Column<Rest>
  : List

/** A row whose columns the compiler knows. What is NULL or missing is empty. */
export type Row<List extends string> = Readonly<Record<Column<List>, string>>

export function rowOf<List extends string>(
  columns: List,
  cell: (column: string) => string | undefined,
): Row<List> {
  const row: Record<string, string> = {}
  for (const column of columns.split(' ')) row[column] = cell(column) ?? ''
  return row as Row<List>
}

/** @returns the cells of each row; quotes around them are gone. */
export function csvRows(text: string, separator = ','): readonly (readonly string[])[] {
  const cell = new RegExp(
    `(?:"([^"]*(?:""[^"]*)*)"|([^"${separator}\\r\\n][^${separator}\\r\\n]*)?)(${separator}|\\r?\\n|\\r|$)`,
    'g',
  )
  const rows: string[][] = [[]]
  for (const [, quoted, plain = '', end] of text.matchAll(cell)) {
    rows.at(-1)?.push(quoted?.replaceAll('""', '"') ?? plain)
    if (end !== separator) rows.push([])
  }
  return rows.filter((row) => row.some((value) => value.trim() !== ''))
}

/** Where a comma stands within numbers, spreadsheets write semicolons between cells. */
export function separatorOf(text: string): string {
  const [line = ''] = text.replace(/"[^"]*"/g, '').split(/[\r\n]/, 1)
  const count = (sign: string): number => line.split(sign).length
  return [',', ';', '\t'].reduce((best, sign) => (count(sign) > count(best) ? sign : best))
}
