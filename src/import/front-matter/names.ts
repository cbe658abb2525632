/** Reads the values of front matter and configurations: texts, lists, and authors and tags in all their forms. */

import { isTable, type HeadTable, type HeadValue } from './head-values.ts'
import { unique } from '../../kernel/text.ts'
import type { SourceField } from '../text/attachments.ts'
import { plainWords } from '../html/html-tree.ts'

/** All authors as one byline. `author` or `authors` may be a text, a list, or tables with a name. */
export function authorOf(head: HeadTable): string {
  for (const key of ['author', 'authors', 'byline', 'creator']) {
    const names = unique(namesOf(head.get(key)).map(plainWords))
    if (names.length > 0) return names.join(', ')
  }
  return ''
}

/** Commas of all scripts, as in the editor; Pelican's semicolons, but not that of `&amp;`; `|` of tables. */
const betweenTags = /[,،、，|]|(?<!&#?\w{1,8});/

/** Tags and categories, also those of Zola's `[taxonomies]`. A text is split at commas, or at blanks before `#`. */
export function tagsOf(head: HeadTable): readonly string[] {
  const taxonomies = head.get('taxonomies')
  const tables = isTable(taxonomies) ? [head, taxonomies] : [head]
  const keys = ['tags', 'tag', 'categories', 'category', 'topics', 'topic']
  const texts = tables.flatMap((table) => keys.flatMap((key) => namesOf(table.get(key))))
  const split = texts.flatMap((text) =>
    /^#\S+(?:\s+#\S+)+$/.test(text.trim()) ? text.trim().split(/\s+/) : text.split(betweenTags),
  )
  // The `#` of `#notes` marks a tag; that of `#1` is a part of it.
  return unique(split.map((text) => plainWords(text).replace(/^#+(?=\p{L})/u, '')))
}

/** Texts, or the names in tables: `{name: …}`, `{title: …}`. */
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

/** Reads a file of authors: `ann: {name: Ann Bee}` gives `ann` → `Ann Bee`. */
export function authorNames(table: HeadTable | undefined): ReadonlyMap<string, string> {
  return new Map(
    [...(table ?? [])].flatMap(([key, entry]) => {
      const [name] = isTable(entry) ? namesOf(entry.get('name')) : []
      return name === undefined ? [] : [[key, name] as const]
    }),
  )
}

/** Replaces the keys of authors by the names that readers saw. */
export function withAuthorNames(head: HeadTable, names: ReadonlyMap<string, string>): HeadTable {
  if (names.size === 0) return head
  const named = ['author', 'authors'].flatMap((key) => {
    const known = namesOf(head.get(key)).map((name) => names.get(name.trim().toLowerCase()) ?? name)
    return known.length === 0 ? [] : [[key, known] as const]
  })
  return new Map([...head, ...named])
}

/** Front matter, of which empty values are no part. */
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
