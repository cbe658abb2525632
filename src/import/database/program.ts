/** What the programs whose databases are read have in common: their tables, and the terms of a post. */

import { escapeText } from '../html/escape-html.ts'
import { groupBy } from '../../kernel/group-by.ts'
import type { OldRecord, OldTerm } from '../old-blog/old-post.ts'
import type { SqlRow } from './sql-rows.ts'
import { rowOf, type Row, type Column } from '../text/csv.ts'

/** The columns that are read of each table, with blanks between them. Tables are named without the prefix that people choose. */
type Schema = Readonly<Record<string, string>>

export interface Program {
  readonly name: string
  /** Its table of texts, and a column that only this program has. */
  readonly texts: readonly [table: string, column: string]
  readonly schema: Schema
  /** Tables such as that of revisions may be much larger than the blog. Other programs' tables have the same names. */
  readonly isNeeded?: (table: string, row: SqlRow) => boolean
  /** @param nowMs - for texts that were shown until a day. */
  readonly records: (
    rows: (table: string) => readonly SqlRow[],
    nowMs: number,
  ) => Iterable<OldRecord>
}

export type Lookup<List extends string> = (key: string) => Row<List>

/** The rows of a database, by the names in its schema. */
export class Tables<S extends Schema> {
  readonly #schema: S
  readonly #rows: (table: keyof S & string) => readonly SqlRow[]

  constructor(schema: S, rows: (table: keyof S & string) => readonly SqlRow[]) {
    this.#schema = schema
    this.#rows = rows
  }

  rows<T extends keyof S & string>(table: T): readonly Row<S[T]>[] {
    return this.#rows(table).map((row) =>
      rowOf(this.#schema[table] as S[T], (column) => row.get(column)),
    )
  }

  /** Finds the last row with a value in a column; where there is none, an empty one. */
  by<T extends keyof S & string>(
    table: T,
    column: Column<S[T]>,
    where: (row: Row<S[T]>) => boolean = () => true,
  ): Lookup<S[T]> {
    const found = this.all(table, column, where)
    const empty = rowOf(this.#schema[table] as S[T], () => '')
    return (key) => found(key).at(-1) ?? empty
  }

  /** Finds all rows with a value in a column. */
  all<T extends keyof S & string>(
    table: T,
    column: Column<S[T]>,
    where: (row: Row<S[T]>) => boolean = () => true,
  ): (key: string) => readonly Row<S[T]>[] {
    const groups = groupBy(this.rows(table).filter(where), (row): string => row[column])
    return (key) => groups.get(key) ?? []
  }
}

/** @param names - plain words, with the last part of its address where a tag has one of its own. */
export const termsOf = (
  names: readonly (string | readonly [name: string, slug: string])[],
): readonly OldTerm[] =>
  names
    .map((each) => (typeof each === 'string' ? ([each, ''] as const) : each))
    .filter(([name]) => name !== '')
    .map(([name, slug]) => ({ name: escapeText(name), slug }))
