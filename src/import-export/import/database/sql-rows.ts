/**
 * A streaming parser for the rows in a dump written by mysqldump, mariadb-dump or phpMyAdmin:
 *
 *     CREATE TABLE `wp_posts` (          INSERT INTO `wp_posts` VALUES (1,'It\'s late',NULL),
 *       `ID` bigint(20) NOT NULL,                                      (2,'One\nTwo',0x416e6e);
 *
 * Runs in linear time: an incomplete statement at the end of a chunk is parsed again only once the buffer has doubled.
 */

import { limits } from '../../../common/limits.ts'
import { SourceError } from '../source/import-source.ts'

/** Values as strings, keyed by column. NULL values are omitted. */
export type SqlRow = ReadonlyMap<string, string>

export interface TableRow {
  readonly table: string
  readonly row: SqlRow
  /** The line of the file on which the row starts. */
  readonly line: number
}

/** Converts the bytes of a hexadecimal literal to a string like the text around it. */
type DecodeHex = (bytes: Uint8Array) => string

interface Insertion {
  readonly table: string
  readonly columns: readonly string[]
  readonly selectedColumns: ReadonlySet<string> | undefined
}

/** A parsed value and its end offset. */
interface Parsed<T> {
  readonly value: T
  readonly end: number
}

const ignorable = /(?:\s+|(?:--|#)[^\r\n]*[\r\n]|\/\*[^]*?\*\/;?)*/y
const comment = /--|#|\/\*/y
const insertion =
  /(?:INSERT|REPLACE)\s+(?:(?:IGNORE|DELAYED|LOW_PRIORITY)\s+)*INTO\s+[`"]?([^`"\s(]+)[`"]?\s*(?:\(([^()]*)\))?\s*VALUES\s*/iy
const creation = /CREATE\s+TABLE\s+(?:IF\s+NOT\s+EXISTS\s+)?[`"]?([^`"\s(]+)[`"]?\s*\(/iy
/** A column name is either quoted, or any word except the keywords that start an index or constraint. */
const columnLine =
  /^\s*(?:[`"]([^`"]+)[`"]|(?!(?:PRIMARY|UNIQUE|KEY|INDEX|FULLTEXT|SPATIAL|FOREIGN|CONSTRAINT|CHECK)\b)(\w+))\s+\w/gim

export class SqlRowParser {
  readonly #selectColumns: (table: string) => ReadonlySet<string> | undefined
  readonly #columns: Map<string, readonly string[]>
  readonly #decodeHex: DecodeHex
  #text = ''
  #line = 1
  #retryLength = 0
  #currentInsert: Insertion | undefined
  /** Whether a row was seen for a table whose column names are unknown. */
  hasUnnamedColumns = false

  /**
   * @param selectedColumns - returns the columns to read from a table, or undefined to skip its values.
   * @param columns - the column names of tables created in earlier files. This file's tables are added to it.
   */
  constructor(
    selectedColumns: (table: string) => ReadonlySet<string> | undefined,
    columns: Map<string, readonly string[]>,
    decodeHex: DecodeHex,
  ) {
    this.#decodeHex = decodeHex
    this.#selectColumns = selectedColumns
    this.#columns = columns
  }

  /** @throws SourceError if a row exceeds the maximum post size. */
  *write(chunk: string): Generator<TableRow> {
    this.#text += chunk
    if (this.#text.length < this.#retryLength) return
    yield* this.#read()
    if (this.#text.length > limits.wxrItemCharsMax)
      throw new SourceError('the dump contains a row larger than any post can be')
    this.#retryLength = 2 * this.#text.length
  }

  /** Yields the remaining rows. */
  *end(): Generator<TableRow> {
    this.#text += '\n'
    yield* this.#read()
  }

  /** Whether the file ended cleanly. Valid after `end`. */
  get isComplete(): boolean {
    return this.#currentInsert === undefined && this.#text.trim() === ''
  }

  *#read(): Generator<TableRow> {
    let at = skipPattern(ignorable, this.#text, 0)
    let newline = this.#text.indexOf('\n')
    const countLines = (): number => {
      for (; newline >= 0 && newline < at; newline = this.#text.indexOf('\n', newline + 1))
        this.#line += 1
      return this.#line
    }
    for (;;) {
      if (this.#currentInsert === undefined) {
        const end = this.#parseStatement(at)
        if (end === undefined) break
        at = end
      } else {
        if (this.#text[at] === ',') at = skipPattern(ignorable, this.#text, at + 1)
        const found = this.#parseRow(this.#currentInsert, at)
        if (found === undefined) break
        if (found.value !== undefined)
          yield { table: this.#currentInsert.table, row: found.value, line: countLines() }
        else this.#currentInsert = undefined
        at = found.end
      }
      at = skipPattern(ignorable, this.#text, at)
    }
    countLines()
    this.#text = this.#text.slice(at)
  }

  /** @returns the offset of the next statement, or of the values of an INSERT; undefined if more input is needed. */
  #parseStatement(at: number): number | undefined {
    if (skipPattern(comment, this.#text, at) > at) return undefined
    insertion.lastIndex = at
    const [head, table = '', names] = insertion.exec(this.#text) ?? []
    if (head !== undefined) {
      const columns =
        names?.split(',').map((name) => name.replace(/[`"\s]/g, '')) ?? this.#columns.get(table)
      this.hasUnnamedColumns ||= columns === undefined
      this.#currentInsert = {
        table,
        columns: columns ?? [],
        selectedColumns: this.#selectColumns(table),
      }
      return at + head.length
    }
    const end = endOfStatement(this.#text, at)
    if (end === undefined) return undefined
    creation.lastIndex = at
    const [, created] = creation.exec(this.#text) ?? []
    if (created === undefined) return end
    const lines = this.#text.slice(creation.lastIndex, end).matchAll(columnLine)
    const columns = Array.from(lines, ([, name, bare = '']) => name ?? bare)
    this.#columns.set(created, columns)
    return end
  }

  /** Parses the next tuple. `value` is undefined at the end of the statement. */
  #parseRow(
    { columns, selectedColumns }: Insertion,
    at: number,
  ): Parsed<SqlRow | undefined> | undefined {
    const char = this.#text[at]
    if (char === undefined) return undefined
    if (char !== '(') {
      const end = endOfStatement(this.#text, at)
      return end === undefined ? undefined : { value: undefined, end }
    }
    const row = new Map<string, string>()
    let position = at
    for (let column = 0; ; column += 1) {
      const name = columns[column] ?? ''
      const isWanted = selectedColumns?.has(name) === true
      const found = parseValue(this.#text, position + 1, isWanted, this.#decodeHex)
      if (found === undefined) return undefined
      if (isWanted && found.value !== undefined) row.set(name, found.value)
      position = found.end
      if (this.#text[position] !== ',') return { value: row, end: position + 1 }
    }
  }
}

function skipPattern(pattern: RegExp, text: string, at: number): number {
  pattern.lastIndex = at
  return pattern.test(text) ? pattern.lastIndex : at
}

const introducer = /\s*(?:_\w+\s*)?/y
const bare = /[^,)]*/y

/** @returns undefined if more input is needed. `value` is undefined for NULL and for unwanted columns. */
function parseValue(
  text: string,
  from: number,
  isWanted: boolean,
  decodeHex: DecodeHex,
): Parsed<string | undefined> | undefined {
  const at = skipPattern(introducer, text, from)
  const isQuoted = text[at] === "'" || text[at] === '"'
  const closed = isQuoted ? endOfQuote(text, at) : skipPattern(bare, text, from)
  if (closed === undefined) return undefined
  const end = skipPattern(ignorable, text, closed)
  if (end >= text.length) return undefined
  if (!isWanted) return { value: undefined, end }
  return {
    value: isQuoted
      ? parseQuoted(text.slice(at, closed))
      : parseLiteral(text.slice(from, end).trim(), decodeHex),
    end,
  }
}

function parseLiteral(word: string, decodeHex: DecodeHex): string | undefined {
  if (/^0x/i.test(word)) return decodeHex(Buffer.from(word.slice(2), 'hex'))
  return /^NULL$/i.test(word) ? undefined : word
}

/**
 * @param at - the offset of the opening quote.
 * @returns the offset after the closing quote.
 */
function endOfQuote(text: string, at: number): number | undefined {
  const quote = text[at] ?? ''
  const delimiter = quote === '`' ? /`/g : quote === '"' ? /["\\]/g : /['\\]/g
  delimiter.lastIndex = at + 1
  for (let found = delimiter.exec(text); found !== null; found = delimiter.exec(text)) {
    const next = text[found.index + 1]
    if (next === undefined) return undefined
    if (found[0] === quote && next !== quote) return found.index + 1
    delimiter.lastIndex = found.index + 2
  }
  return undefined
}

function endOfStatement(text: string, at: number): number | undefined {
  const delimiter = /[;'"`]/g
  delimiter.lastIndex = at
  for (let found = delimiter.exec(text); found !== null; found = delimiter.exec(text)) {
    if (found[0] === ';') return found.index + 1
    const end = endOfQuote(text, found.index)
    if (end === undefined) return undefined
    delimiter.lastIndex = end
  }
  return undefined
}

const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  '0': '',
  Z: '',
  b: '',
}

/**
 * Returns a copy, because a substring would keep the entire buffer in memory.
 * @param value - includes its quotes.
 */
function parseQuoted(value: string): string {
  const escapePattern = value.startsWith('"') ? /\\([^])|""/g : /\\([^])|''/g
  const unescape = (fullMatch: string, char?: string): string =>
    char === undefined ? fullMatch.slice(1) : (escapes[char] ?? char)
  return Buffer.from(value.slice(1, -1).replace(escapePattern, unescape)).toString()
}
