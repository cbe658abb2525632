/**
 * A streaming parser for the rows in a dump written by mysqldump, mariadb-dump or phpMyAdmin:
 *
 *     CREATE TABLE `wp_posts` (          INSERT INTO `wp_posts` VALUES (1,'It\'s late',NULL),
 *       `ID` bigint(20) NOT NULL,                                      (2,'One\nTwo',0x416e6e);
 *
 * Runs in linear time: an incomplete statement at the end of a chunk is parsed again only once the buffer has doubled.
 */

import { limits } from '../../kernel/limits.ts'
import { SourceError } from '../source/import-source.ts'

/** Values as strings, keyed by column. NULL values are omitted. */
export type SqlRow = ReadonlyMap<string, string>

export interface RowOfTable {
  readonly table: string
  readonly row: SqlRow
}

interface Insertion {
  readonly table: string
  readonly columns: readonly string[]
  readonly wanted: ReadonlySet<string> | undefined
}

/** A parsed value and its end offset. */
interface Parsed<T> {
  readonly value: T
  readonly end: number
}

const blank = /(?:\s+|--[^\n]*\n|#[^\n]*\n|\/\*[^]*?\*\/;?)*/y
const comment = /--|#|\/\*/y
const insertion =
  /(?:INSERT|REPLACE)\s+(?:(?:IGNORE|DELAYED|LOW_PRIORITY)\s+)*INTO\s+[`"]?([^`"\s(]+)[`"]?\s*(?:\(([^()]*)\))?\s*VALUES\s*/iy
const creation = /CREATE\s+TABLE\s+(?:IF\s+NOT\s+EXISTS\s+)?[`"]?([^`"\s(]+)[`"]?\s*\(/iy
/** A column name is either quoted, or any word except the keywords that start an index or constraint. */
const columnLine =
  /^\s*(?:[`"]([^`"]+)[`"]|(?!(?:PRIMARY|UNIQUE|KEY|INDEX|FULLTEXT|SPATIAL|FOREIGN|CONSTRAINT|CHECK)\b)(\w+))\s+\w/gim

export class SqlRows {
  readonly #wanted: (table: string) => ReadonlySet<string> | undefined
  readonly #columns: Map<string, readonly string[]>
  #text = ''
  #enough = 0
  #into: Insertion | undefined
  /** Whether a row was seen for a table whose column names are unknown. */
  isNameless = false

  /**
   * @param wanted - returns the columns to read from a table, or undefined to skip its values.
   * @param columns - the column names of tables created in earlier files. This file's tables are added to it.
   */
  constructor(
    wanted: (table: string) => ReadonlySet<string> | undefined,
    columns: Map<string, readonly string[]>,
  ) {
    this.#wanted = wanted
    this.#columns = columns
  }

  /** @throws SourceError if a row exceeds the maximum post size. */
  *write(chunk: string): Generator<RowOfTable> {
    this.#text += chunk
    if (this.#text.length < this.#enough) return
    yield* this.#read()
    if (this.#text.length > limits.wxrItemCharsMax)
      throw new SourceError('the dump contains a row larger than any post can be')
    this.#enough = 2 * this.#text.length
  }

  /** Yields the remaining rows. */
  *end(): Generator<RowOfTable> {
    this.#text += '\n'
    yield* this.#read()
  }

  /** Whether the file ended cleanly. Valid after `end`. */
  get isWhole(): boolean {
    return this.#into === undefined && this.#text.trim() === ''
  }

  *#read(): Generator<RowOfTable> {
    let at = after(blank, this.#text, 0)
    for (;;) {
      if (this.#into === undefined) {
        const end = this.#statement(at)
        if (end === undefined) break
        at = end
      } else {
        const found = this.#row(this.#into, at)
        if (found === undefined) break
        if (found.value !== undefined) yield { table: this.#into.table, row: found.value }
        else this.#into = undefined
        at = found.end
      }
      at = after(blank, this.#text, at)
    }
    this.#text = this.#text.slice(at)
  }

  /** @returns the offset of the next statement, or of the values of an INSERT; undefined if more input is needed. */
  #statement(at: number): number | undefined {
    if (after(comment, this.#text, at) > at) return undefined
    insertion.lastIndex = at
    const [head, table = '', names] = insertion.exec(this.#text) ?? []
    if (head !== undefined) {
      const columns =
        names?.split(',').map((name) => name.replace(/[`"\s]/g, '')) ?? this.#columns.get(table)
      this.isNameless ||= columns === undefined
      this.#into = { table, columns: columns ?? [], wanted: this.#wanted(table) }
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
  #row({ columns, wanted }: Insertion, from: number): Parsed<SqlRow | undefined> | undefined {
    const at = this.#text[from] === ',' ? after(blank, this.#text, from + 1) : from
    const sign = this.#text[at]
    if (sign === undefined) return undefined
    if (sign !== '(') {
      const end = endOfStatement(this.#text, at)
      return end === undefined ? undefined : { value: undefined, end }
    }
    const row = new Map<string, string>()
    let place = at
    for (let column = 0; ; column += 1) {
      const name = columns[column] ?? ''
      const isWanted = wanted?.has(name) === true
      const found = valueAt(this.#text, place + 1, isWanted)
      if (found === undefined) return undefined
      if (isWanted && found.value !== undefined) row.set(name, found.value)
      place = found.end
      if (this.#text[place] !== ',') return { value: row, end: place + 1 }
    }
  }
}

function after(pattern: RegExp, text: string, at: number): number {
  pattern.lastIndex = at
  return pattern.test(text) ? pattern.lastIndex : at
}

const introducer = /\s*(?:_\w+\s*)?/y
const bare = /[^,)]*/y

/** @returns undefined if more input is needed. `value` is undefined for NULL and for unwanted columns. */
function valueAt(
  text: string,
  from: number,
  isWanted: boolean,
): Parsed<string | undefined> | undefined {
  const at = after(introducer, text, from)
  const isQuoted = text[at] === "'" || text[at] === '"'
  const closed = isQuoted ? endOfQuote(text, at) : after(bare, text, from)
  if (closed === undefined) return undefined
  const end = after(blank, text, closed)
  if (end >= text.length) return undefined
  if (!isWanted) return { value: undefined, end }
  return { value: isQuoted ? quoted(text.slice(at, closed)) : plain(text, from, end), end }
}

function plain(text: string, from: number, end: number): string | undefined {
  const word = text.slice(from, end).trim()
  if (/^0x/i.test(word)) return Buffer.from(word.slice(2), 'hex').toString()
  return /^NULL$/i.test(word) ? undefined : word
}

/** @param at - the offset of the opening quote. @returns the offset after the closing quote. */
function endOfQuote(text: string, at: number): number | undefined {
  const quote = text[at] ?? ''
  const sign = quote === '`' ? /`/g : quote === '"' ? /["\\]/g : /['\\]/g
  sign.lastIndex = at + 1
  for (let found = sign.exec(text); found !== null; found = sign.exec(text)) {
    const next = text[found.index + 1]
    if (next === undefined) return undefined
    if (found[0] === quote && next !== quote) return found.index + 1
    sign.lastIndex = found.index + 2
  }
  return undefined
}

function endOfStatement(text: string, at: number): number | undefined {
  const sign = /[;'"`]/g
  sign.lastIndex = at
  for (let found = sign.exec(text); found !== null; found = sign.exec(text)) {
    if (found[0] === ';') return found.index + 1
    const end = endOfQuote(text, found.index)
    if (end === undefined) return undefined
    sign.lastIndex = end
  }
  return undefined
}

const signs: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', '0': '', Z: '', b: '' }

/** Returns a copy, because a substring would keep the entire buffer in memory. @param value - includes its quotes. */
function quoted(value: string): string {
  const signsIn = value.startsWith('"') ? /\\([^])|""/g : /\\([^])|''/g
  const plain = (whole: string, sign?: string): string =>
    sign === undefined ? whole.slice(1) : (signs[sign] ?? sign)
  return Buffer.from(value.slice(1, -1).replace(signsIn, plain)).toString()
}
