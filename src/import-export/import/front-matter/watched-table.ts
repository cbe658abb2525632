/** Front matter that tells `SourceFields` which of its values are read. */

import type { SourceFields } from '../text/source-fields.ts'
import { isTable, type MetadataTable, type MetadataValue } from './parse-metadata.ts'

type Entries = Iterable<readonly [string, MetadataValue]>

class WatchedTable extends Map<string, MetadataValue> {
  readonly fields: SourceFields
  /** The names of the enclosing tables, each followed by a dot. */
  readonly prefix: string

  constructor(entries: Entries, fields: SourceFields, prefix: string) {
    const watch = (value: MetadataValue, name: string): MetadataValue => {
      if (typeof value === 'string' || value instanceof WatchedTable) return value
      if (isTable(value)) return new WatchedTable(value, fields, `${prefix}${name}.`)
      return value.map((item) => watch(item, name))
    }
    super(Array.from(entries, ([name, value]) => [name, watch(value, name)]))
    this.fields = fields
    this.prefix = prefix
  }

  override get(name: string): MetadataValue | undefined {
    if (this.has(name)) this.fields.use(this.prefix + name)
    return super.get(name)
  }
}

export const watchTable = (table: MetadataTable, fields: SourceFields): MetadataTable =>
  new WatchedTable(table, fields, '')

/** Reads a value without recording it. */
export const peek = (table: MetadataTable, name: string): MetadataValue | undefined =>
  Map.prototype.get.call(table, name) as MetadataValue | undefined

/** Builds a changed copy of `source`, whose reads count as those of `source`. */
export const deriveTable = (source: MetadataTable, entries: Entries): MetadataTable =>
  source instanceof WatchedTable
    ? new WatchedTable(entries, source.fields, source.prefix)
    : new Map(entries)
