/** Accessors for front matter and configuration values: strings, lists, and the many forms of authors and tags. */

import { isTable, type HeadTable, type HeadValue } from './head-values.ts'
import { unique } from '../../kernel/text.ts'
import type { SourceField } from '../text/attachments.ts'
import { plainWords } from '../html/html-tree.ts'

/** Joins all authors into one byline. The field may be a string, a list, or tables with a name. */
export function authorOf(head: HeadTable): string {
  for (const key of ['author', 'authors', 'byline', 'creator']) {
    const names = unique(namesOf(head.get(key)).map(plainWords))
    if (names.length > 0) return names.join(', ')
  }
  return ''
}

/** Commas of any script (as in the editor), Pelican's semicolons (except in `&amp;`) and the `|` of CSV exports. */
const betweenTags = /[,،、，|]|(?<!&#?\w{1,8});/

/** Reads tags and categories, including Zola's `[taxonomies]`. A string is split at separators or between hashtags. */
export function tagsOf(head: HeadTable): readonly string[] {
  const taxonomies = head.get('taxonomies')
  const tables = isTable(taxonomies) ? [head, taxonomies] : [head]
  const keys = ['tags', 'tag', 'categories', 'category', 'topics', 'topic']
  const texts = tables.flatMap((table) => keys.flatMap((key) => namesOf(table.get(key))))
  const split = texts.flatMap((text) =>
    /^#\S+(?:\s+#\S+)+$/.test(text.trim()) ? text.trim().split(/\s+/) : text.split(betweenTags),
  )
  // Strip the `#` from `#notes`, but not from `#1`.
  return unique(split.map((text) => plainWords(text).replace(/^#+(?=\p{L})/u, '')))
}

/** Collects strings, and the names in tables such as `{name: …}` or `{title: …}`. */
export function namesOf(value: HeadValue | undefined): readonly string[] {
  if (value === undefined) return []
  if (typeof value === 'string') return [value]
  if (isTable(value)) {
    const name = ['name', 'title', 'display_name', 'login', 'id', 'slug']
      .map((key) => value.get(key))
      .find((text) => typeof text === 'string')
    return typeof name === 'string' ? [name] : []
  }
  return value.flatMap(namesOf)
}

/** Maps the keys of an authors file to display names: `ann: {name: Ann Bee}` gives `ann` → `Ann Bee`. */
export function authorNames(table: HeadTable | undefined): ReadonlyMap<string, string> {
  return new Map(
    [...(table ?? [])].flatMap(([key, entry]) => {
      const [name] = isTable(entry) ? namesOf(entry.get('name')) : []
      return name === undefined ? [] : [[key, name] as const]
    }),
  )
}

/** Replaces author keys with display names. */
export function withAuthorNames(head: HeadTable, names: ReadonlyMap<string, string>): HeadTable {
  if (names.size === 0) return head
  const named = ['author', 'authors'].flatMap((key) => {
    const known = namesOf(head.get(key)).map((name) => names.get(name.trim().toLowerCase()) ?? name)
    return known.length === 0 ? [] : [[key, known] as const]
  })
  return new Map([...head, ...named])
}

/** Builds front matter from an object, omitting empty values. */
export function headWith(entry: Readonly<Record<string, HeadValue>>): HeadTable {
  return new Map(Object.entries(entry).filter(([, value]) => value !== ''))
}

export function textAt(table: HeadTable | undefined, name: string): string | undefined {
  const value = table?.get(name)
  return typeof value === 'string' ? value.trim() : undefined
}

export function tableAt(table: HeadTable | undefined, name: string): HeadTable | undefined {
  const value = table?.get(name)
  return isTable(value) ? value : undefined
}

export function listAt(table: HeadTable | undefined, name: string): readonly HeadValue[] {
  const value = table?.get(name)
  if (value === undefined || isTable(value)) return []
  return typeof value === 'string' ? [value] : value
}

export const textsAt = (table: HeadTable | undefined, name: string): readonly string[] =>
  listAt(table, name).filter((each) => typeof each === 'string')

export function isYes(value: HeadValue | undefined): boolean {
  return typeof value === 'string' && /^(?:true|yes|on)$/i.test(value.trim())
}

/** Adds defaults for names that the front matter does not have. */
export function withDefaults(head: HeadTable, defaults: HeadTable): HeadTable {
  return defaults.size === 0 ? head : new Map([...defaults, ...head])
}

/** Every string in front matter, with the path of its field. */
export function flattenFields(value: HeadValue, path = ''): readonly SourceField[] {
  if (typeof value === 'string') return [[path, value]]
  if (!isTable(value)) return value.flatMap((item) => flattenFields(item, path))
  return [...value].flatMap(([name, item]) =>
    flattenFields(item, path === '' ? name : `${path}.${name}`),
  )
}
