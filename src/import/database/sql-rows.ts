/**
 * Reads the rows of a database from the file that mysqldump, mariadb-dump or phpMyAdmin made of it:
 *
 *     CREATE TABLE `wp_posts` (          INSERT INTO `wp_posts` VALUES (1,'It\'s late',NULL),
 *       `ID` bigint(20) NOT NULL,                                      (2,'One\nTwo',0x416e6e);
 *
 * Linear in the length of the file: what is cut off at the end of a chunk is read again once the text is twice as long.
 */

import { limits } from '../../kernel/limits.ts'
import { SourceError } from '../source/import-source.ts'

/** Columns → values, as text; without those that are NULL. */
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

/** What was read, and where it ended. */
interface Parsed<T> {
  readonly value: T
  readonly end: number
}

const blank = /(?:\s+|--[^\n]*\n|#[^\n]*\n|\/\*[^]*?\*\/;?)*/y
const comment = /--|#|\/\*/y
const insertion =
  /(?:INSERT|REPLACE)\s+(?:(?:IGNORE|DELAYED|LOW_PRIORITY)\s+)*INTO\s+[`"]?([^`"\s(]+)[`"]?\s*(?:\(([^()]*)\))?\s*VALUES\s*/iy
const creation = /CREATE\s+TABLE\s+(?:IF\s+NOT\s+EXISTS\s+)?[`"]?([^`"\s(]+)[`"]?\s*\(/iy
/** Names have quotes, or are none of the words that begin the line of a key. */
const columnLine =
  /^\s*(?:[`"]([^`"]+)[`"]|(?!(?:PRIMARY|UNIQUE|KEY|INDEX|FULLTEXT|SPATIAL|FOREIGN|CONSTRAINT|CHECK)\b)(\w+))\s+\w/gim

export class SqlRows {
  readonly #wanted: (table: string) => ReadonlySet<string> | undefined
  readonly #columns: Map<string, readonly string[]>
  #text = ''
  #enough = 0
  #into: Insertion | undefined
  /** Whether it has met rows whose columns have no names. */
  isNameless = false

  /**
   * @param wanted - the columns of a table that are needed; undefined: its rows are passed over.
   * @param columns - the columns of tables that another file has created. Those of this file are added.
   */
  constructor(
    wanted: (table: string) => ReadonlySet<string> | undefined,
    columns: Map<string, readonly string[]>,
  ) {
    this.#wanted = wanted
    this.#columns = columns
  }

  /** @throws SourceError for a row that no post could be. */
  *write(chunk: string): Generator<RowOfTable> {
    this.#text += chunk
    if (this.#text.length < this.#enough) return
    yield* this.#read()
    if (this.#text.length > limits.wxrItemCharsMax)
      throw new SourceError('it has a row that is larger than any post')
    this.#enough = 2 * this.#text.length
  }

  /** The last rows of the file. */
  *end(): Generator<RowOfTable> {
    this.#text += '\n'
    yield* this.#read()
  }

  /** After the end: whether the file was not cut off. */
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

  /** @returns where the next one begins, or the values of this; undefined: it is not complete yet. */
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

  /** The values in the next brackets; undefined as its value: there are no more. */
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

/** @returns the value, or undefined for NULL and where it is not wanted; nothing where it is not complete yet. */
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

/** @param at - the opening quote. @returns the place behind the closing one. */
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

/** A copy: a part of a string keeps all of it in memory. @param value - with its quotes. */
function quoted(value: string): string {
  const signsIn = value.startsWith('"') ? /\\([^])|""/g : /\\([^])|''/g
  const plain = (whole: string, sign?: string): string =>
    sign === undefined ? whole.slice(1) : (signs[sign] ?? sign)
  return Buffer.from(value.slice(1, -1).replace(signsIn, plain)).toString()
}
