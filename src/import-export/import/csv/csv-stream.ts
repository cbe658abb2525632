/** Parses CSV in small chunks, so that a large file neither blocks the event loop nor fills the heap. */

import { pipeline } from 'node:stream'
import { CsvError, parse } from 'csv-parse'

import { nextTurn } from '../../../common/concurrency/async.ts'
import type { Clock } from '../../../common/ports.ts'
import { SourceError } from '../source/import-source.ts'

const chunkBytes = 4_096
const rowBytesMax = 262_144

/**
 * Yields the trimmed cells of each row that is not blank.
 * @throws SourceError
 */
export async function* streamCsv(
  utf8: Uint8Array,
  delimiter: string,
  clock: Pick<Clock, 'afterTurn'>,
): AsyncGenerator<readonly string[]> {
  const parser = parse({
    delimiter,
    record_delimiter: ['\r\n', '\n', '\r'],
    ltrim: true,
    relax_quotes: true,
    relax_column_count: true,
    skip_empty_lines: true,
  })
  const countRows = (): number => parser.info.records + parser.info.empty_lines
  const malformedRow = (): SourceError =>
    new SourceError(
      `Row ${countRows() + 1} has an unclosed quotation mark or is larger than ${rowBytesMax / 1_024} KiB. Correct that row.`,
    )

  async function* chunks(): AsyncGenerator<Uint8Array> {
    let rowBytes = 0
    for (let offset = 0; offset < utf8.length; offset += chunkBytes) {
      const rowsBefore = countRows()
      yield utf8.subarray(offset, offset + chunkBytes)
      await nextTurn(clock)
      // The parser's own limit does not count empty cells.
      rowBytes = countRows() === rowsBefore ? rowBytes + chunkBytes : 0
      if (rowBytes > rowBytesMax) throw malformedRow()
    }
  }

  try {
    // An error destroys the parser, so this loop throws it.
    const rows: AsyncIterable<string[]> = pipeline(chunks(), parser, () => undefined)
    for await (const row of rows) {
      const cells = row.map((cell) => cell.trim())
      if (cells.some((cell) => cell !== '')) yield cells
    }
  } catch (error) {
    throw error instanceof CsvError ? malformedRow() : error
  }
}
