/** Formats a table as in a phpMyAdmin SQL dump. */

export type Row = Readonly<Record<string, string | number>>

export function table(name: string, ...rows: readonly Row[]): string {
  const columns = Object.keys(rows[0] ?? {})
  const values = rows.map((row) => {
    const texts = columns.map(
      (column) => `'${String(row[column]).replace(/['\\]/g, '\\$&').replace(/\n/g, '\\n')}'`,
    )
    return `(${texts.join(',')})`
  })
  const names = columns.map((column) => `\`${column}\``).join(', ')
  return `INSERT INTO \`${name}\` (${names}) VALUES\n${values.join(',\n')};\n`
}
