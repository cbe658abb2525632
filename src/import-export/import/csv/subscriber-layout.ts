/** Finds the delimiter, the header and the email column of a subscriber file from its first rows. */

import type { Clock } from '../../../common/ports.ts'
import { isPlainEmailAddress } from '../../../common/encoding/text.ts'
import { SourceError } from '../source/import-source.ts'
import { detectSeparator } from '../text/csv.ts'
import { streamCsv } from './csv-stream.ts'
import { normalizeLabel } from './subscriber-status.ts'

const sampleRows = 50
const sampleBytes = 524_288
const columnsMax = 1_000

const emailColumnName =
  /^(?:(?:subscriber |user |primary )?e ?mail(?: ?addresse?| ?adresse)?(?: ?1)?|adresse e ?mail)$/

/** Spreadsheets evaluate a cell that starts like this, unless it has an apostrophe in front. */
export const formula: RegExp = /^'*[=+\-@]/

type Row = readonly string[]

export interface Layout {
  /** Cells of the rows above the header. */
  readonly titles: Row
  /** Empty strings if the file has no header. */
  readonly header: Row
  /** Number of rows before the first subscriber. */
  readonly skip: number
  readonly emailColumn: number
}

/** Also reads `Ana <ana@example.org>` and `mailto:ana@example.org`. */
export function parseEmail(cell = ''): string | undefined {
  const bare = (/^[^@]*<([^<>]+)>$/.exec(cell)?.[1] ?? cell).trim().replace(/^mailto:/i, '')
  const email = formula.test(bare) ? bare.replace(/^'/, '') : bare
  return isPlainEmailAddress(email) ? email : undefined
}

const countFilled = (row: Row): number => row.filter((cell) => cell !== '').length
const isEmailColumnName = (cell = ''): boolean => emailColumnName.test(normalizeLabel(cell))

/** @returns -1 if there is none. */
function findHeader(rows: readonly Row[]): number {
  const hasNoEmail = (row: Row): boolean => !row.some((cell) => cell.includes('@'))
  const firstEmail = rows.findIndex((row) => row.some((cell) => parseEmail(cell) !== undefined))
  const above = rows.slice(0, firstEmail < 0 ? undefined : firstEmail).filter(hasNoEmail)
  const named = above.filter((row) => row.some(isEmailColumnName))
  // A title has fewer cells than the header below it.
  const [header] = (named.length > 0 ? named : above).toSorted(
    (a, b) => countFilled(b) - countFilled(a),
  )
  return header === undefined ? -1 : rows.indexOf(header)
}

function findLayout(sample: readonly Row[]): Layout | undefined {
  const rows = sample.map((row) => row.slice(0, columnsMax))
  const headerAt = findHeader(rows)
  const body = rows.slice(headerAt + 1)
  const header =
    rows[headerAt] ?? Array<string>(Math.max(0, ...body.map(({ length }) => length))).fill('')
  const columns = [...header.keys()]
  const withEmails = columns.filter((at) => body.some((row) => parseEmail(row[at]) !== undefined))
  const emailColumn =
    withEmails.length === 1 ? withEmails[0] : columns.find((at) => isEmailColumnName(header[at]))
  if (emailColumn === undefined) return undefined
  const titles = rows.slice(0, Math.max(0, headerAt)).flat()
  return { titles, header, skip: headerAt + 1, emailColumn }
}

/** @throws SourceError */
export async function detectLayout(
  utf8: Uint8Array,
  clock: Pick<Clock, 'afterTurn'>,
): Promise<Layout & { readonly delimiter: string }> {
  const sample = utf8.subarray(0, sampleBytes)
  const delimiter = detectSeparator(
    Buffer.from(sample).toString(),
    (rows) => findLayout(rows)?.header,
  )
  const rows: Row[] = []
  try {
    for await (const row of streamCsv(sample, delimiter, clock))
      if (rows.push(row) === sampleRows) break
  } catch (error) {
    // The sample may end within a cell. Reading the file reports a real error.
    if (!(error instanceof SourceError)) throw error
  }
  const layout = findLayout(rows)
  if (layout !== undefined) return { ...layout, delimiter }
  throw new SourceError(
    'No single column of email addresses was found. Name that column “email” and save the file as CSV in UTF-8. Unpack a .zip file first.',
  )
}
