/** Accessors for front matter and configuration values: strings, lists, and the many forms of authors and tags. */

import { isTable, type MetadataTable, type MetadataValue } from './parse-metadata.ts'
import { unique } from '../../../common/encoding/text.ts'
import type { SourceField } from '../text/source-fields.ts'
import type { Note } from '../text/notes.ts'
import { formatAuthors, formatByline } from '../text/plain-text.ts'
import { deriveTable } from './watched-table.ts'
import { stripInlineHtml } from '../html/html-tree.ts'

/** The tables in which generators and themes keep a post's fields, starting with the front matter itself. */
export const listTables = (metadata: MetadataTable): readonly MetadataTable[] => [
  metadata,
  ...['taxonomies', 'params', 'extra'].flatMap((name) => getTable(metadata, name) ?? []),
]

/** Finds the field that names the authors: a string, a list, or tables with a name. */
export function findAuthors(metadata: MetadataTable): MetadataValue | undefined {
  return listTables(metadata)
    .values()
    .flatMap((table) =>
      ['author', 'authors', 'byline', 'creator'].values().map((key) => table.get(key)),
    )
    // Some themes have `author: true` to show the site's author.
    .find((value) => readNames(value).some((name) => !/^(?:true|false|)$/.test(name)))
}

/**
 * A string is free text, which may name several people. An item of a list, a table and a known key each name one.
 * @param findName - looks a key up in the site's file of authors.
 */
export function toByline(
  value: MetadataValue | undefined,
  notes: Note[],
  findName?: (key: string) => string | undefined,
): string {
  if (typeof value === 'string' && findName?.(value) === undefined)
    return formatByline(stripInlineHtml(value), notes)
  return formatAuthors(
    readNames(value).map((key) => stripInlineHtml(findName?.(key) ?? key)),
    notes,
  )
}

/** Commas of any script (as in the editor), Pelican's semicolons (except in `&amp;`) and the `|` of CSV exports. */
const tagSeparator = /[,،、，|]|(?<!&#?\w{1,8});/

/** The taxonomies whose terms become tags. */
export const tagKeys: readonly string[] = [
  'tags',
  'tag',
  'categories',
  'category',
  'topics',
  'topic',
]

/** Reads tags and categories, including Zola's `[taxonomies]`. A string is split at separators or between hashtags. */
export function readTags(
  metadata: MetadataTable,
  keys: readonly string[] = tagKeys,
): readonly string[] {
  const taxonomies = metadata.get('taxonomies')
  const tables = isTable(taxonomies) ? [metadata, taxonomies] : [metadata]
  const texts = tables.flatMap((table) => keys.flatMap((key) => readNames(table.get(key))))
  const split = texts.flatMap((text) =>
    /^#\S+(?:\s+#\S+)+$/.test(text.trim()) ? text.trim().split(/\s+/) : text.split(tagSeparator),
  )
  // Strip the `#` from `#notes`, but not from `#1`.
  return unique(split.map((text) => stripInlineHtml(text).replace(/^#+(?=\p{L})/u, '')))
}

/** Collects strings, and the names in tables such as `{name: …}` or `{title: …}`. */
export function readNames(value: MetadataValue | undefined): readonly string[] {
  if (value === undefined) return []
  if (typeof value === 'string') return [value]
  if (isTable(value)) {
    const name = ['name', 'title', 'display_name', 'login', 'id', 'slug']
      .values()
      .map((key) => value.get(key))
      .find((text) => typeof text === 'string')
    return typeof name === 'string' ? [name] : []
  }
  return value.flatMap(readNames)
}

/** Builds front matter from an object, omitting empty values. */
export function createMetadata(entry: Readonly<Record<string, MetadataValue>>): MetadataTable {
  return new Map(Object.entries(entry).filter(([, value]) => value !== ''))
}

export function getString(table: MetadataTable | undefined, name: string): string | undefined {
  const value = table?.get(name)
  return typeof value === 'string' ? value.trim() : undefined
}

export function getTable(
  table: MetadataTable | undefined,
  name: string,
): MetadataTable | undefined {
  const value = table?.get(name)
  return isTable(value) ? value : undefined
}

export function getList(table: MetadataTable | undefined, name: string): readonly MetadataValue[] {
  const value = table?.get(name)
  if (value === undefined || isTable(value)) return []
  return typeof value === 'string' ? [value] : value
}

export const getStrings = (table: MetadataTable | undefined, name: string): readonly string[] =>
  getList(table, name).filter((item) => typeof item === 'string')

export function isTrue(value: MetadataValue | undefined): boolean {
  return typeof value === 'string' && /^(?:true|yes|on)$/i.test(value.trim())
}

/** Adds defaults for names that the front matter does not have. */
export function withDefaults(metadata: MetadataTable, defaults: MetadataTable): MetadataTable {
  return defaults.size === 0 ? metadata : deriveTable(metadata, [...defaults, ...metadata])
}

/** Every string in front matter, with the path of its field. */
export function flattenFields(value: MetadataValue, path = ''): readonly SourceField[] {
  if (typeof value === 'string') return [[path, value]]
  if (!isTable(value)) return value.flatMap((item) => flattenFields(item, path))
  return [...value].flatMap(([name, item]) =>
    flattenFields(item, path === '' ? name : `${path}.${name}`),
  )
}
