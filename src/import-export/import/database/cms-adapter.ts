/** The interface that each CMS adapter implements, and typed access to the tables of a dump. */

import { escapeText } from '../html/escape-html.ts'
import type { OldRecord, OldTerm } from '../old-blog/old-post.ts'
import type { SqlRow } from './sql-rows.ts'
import { buildRow, type Row, type Column } from '../text/csv.ts'

/** Space-separated column names, keyed by table name without the installation's prefix. */
type Schema = Readonly<Record<string, string>>

export interface CmsAdapter {
  readonly name: string
  /** The posts table, and a column in it that identifies this CMS. */
  readonly signature: readonly [table: string, column: string]
  readonly schema: Schema
  /** Filters out bulky rows such as revisions. It also receives rows of other CMSs that use the same table names. */
  readonly isNeeded?: (table: string, row: SqlRow) => boolean
  /** Replaces bulky values in the rows that are needed. */
  readonly shorten?: (table: string, row: SqlRow) => SqlRow
  /** @param nowMs - used to detect expired posts. */
  readonly records: (
    rows: (table: string) => readonly SqlRow[],
    nowMs: number,
  ) => Iterable<OldRecord>
}

export type Lookup<List extends string> = (key: string) => Row<List>

type TableName<S> = keyof S & string

/** The rows of a database, typed by its schema. */
export class Tables<S extends Schema> {
  readonly #schema: S
  readonly #rows: (table: TableName<S>) => readonly SqlRow[]

  constructor(schema: S, rows: (table: TableName<S>) => readonly SqlRow[]) {
    this.#schema = schema
    this.#rows = rows
  }

  rows<T extends TableName<S>>(table: T): readonly Row<S[T]>[] {
    return this.#rows(table).map((row) =>
      buildRow(this.#schema[table] as S[T], (column) => row.get(column)),
    )
  }

  /** Returns a lookup for the last row with a given value in `column`. It yields an empty row if none matches. */
  indexBy<T extends TableName<S>>(
    table: T,
    column: Column<S[T]>,
    where: (row: Row<S[T]>) => boolean = () => true,
  ): Lookup<S[T]> {
    const findAll = this.groupBy(table, column, where)
    const empty = buildRow(this.#schema[table] as S[T], () => '')
    return (key) => findAll(key).at(-1) ?? empty
  }

  /** Returns a lookup for all rows with a given value in `column`. */
  groupBy<T extends TableName<S>>(
    table: T,
    column: Column<S[T]>,
    where: (row: Row<S[T]>) => boolean = () => true,
  ): (key: string) => readonly Row<S[T]>[] {
    const groups = Map.groupBy(this.rows(table).filter(where), (row): string => row[column])
    return (key) => groups.get(key) ?? []
  }
}

/** @param names - plain-text names, each optionally paired with a slug. */
export const toTerms = (
  names: readonly (string | readonly [name: string, slug: string])[],
): readonly OldTerm[] =>
  names
    .map((item) => (typeof item === 'string' ? ([item, ''] as const) : item))
    .filter(([name]) => name !== '')
    .map(([name, slug]) => ({ name: escapeText(name), slug }))
