/**
 * The URLs that Hugo gives to pages.
 * Source: gohugo.io/configuration (permalinks, ugly-urls, front-matter), gohugo.io/content-management/urls.
 */

import { posix } from 'node:path'
import { getString, getStrings, getTable, isTrue } from '../front-matter/accessors.ts'
import { isTable, type MetadataTable } from '../front-matter/parse-metadata.ts'
import { datePart, fillPattern } from './patterns.ts'
import type { SectionLocation } from './sections.ts'
import type { PermalinkValues } from './site.ts'

export interface HugoPage extends SectionLocation {
  /** The site's configuration, merged with that of the page's language. */
  readonly config: MetadataTable
  /** The language's folder in URLs; may be empty. */
  readonly prefix: string
  /** The folders up to the innermost one that is a section. */
  readonly sections: readonly string[]
}

/** Patterns may also use the parts of Go's reference time. */
const goDateParts: ReadonlyMap<string, string> = new Map(
  Object.entries({
    '2006': 'year',
    '06': 'short_year',
    '01': 'month',
    '1': 'i_month',
    '02': 'day',
    '2': 'i_day',
    '15': 'hour',
    '04': 'minute',
    '05': 'second',
    Jan: 'short_month',
    January: 'long_month',
  }),
)

export function buildHugoUrl(page: HugoPage, values: PermalinkValues): string | undefined {
  const { config, metadata, prefix, folders, isSection } = page
  const url = getString(metadata, 'url')
  if (url) {
    const path = expandPattern(url, page, values)
    return path === undefined || url.startsWith('/') ? path : `${prefix}/${path}`
  }
  const permalinks = getTable(config, 'permalinks')
  // A list of rules with targets is not evaluated.
  if (Array.isArray(config.get('permalinks'))) return undefined
  const section = folders[0]?.toLowerCase() ?? '/'
  const pattern = isSection
    ? getString(getTable(permalinks, 'section'), section)
    : (getString(getTable(permalinks, 'page'), section) ?? getString(permalinks, section))
  const path =
    pattern === undefined
      ? sanitizePath([...folders, isSection ? '' : (readSlug(page) ?? page.name)].join('/'), config)
      : expandPattern(pattern, page, values)
  const ugly = config.get('uglyurls')
  const isFile = !isSection && isTrue(isTable(ugly) ? ugly.get(section) : ugly)
  return path === undefined
    ? undefined
    : `${prefix}/${path.replace(/\/$/, '')}${isFile && !path.endsWith('.html') ? '.html' : ''}`
}

/** The URL of a taxonomy's terms, with `*` for the term. */
export function buildTermPattern({ config, prefix, name }: HugoPage): string {
  const permalinks = getTable(config, 'permalinks')
  const pattern =
    getString(getTable(permalinks, 'term'), name) ?? getString(permalinks, name) ?? ':section/:slug'
  return `${prefix}/${fillPattern(pattern, (token) => (token === 'section' ? name : '*'))}`
}

/** An alias without a leading slash is relative to the page's parent. Newer versions add the language to the others. */
export function listOtherHugoUrls(page: HugoPage, values: PermalinkValues): readonly string[] {
  const parent = posix.dirname(`/${buildHugoUrl(page, values) ?? ''}`)
  const aliases = getStrings(page.metadata, 'aliases')
    .filter((alias) => !alias.includes('://') && !alias.startsWith(`/${page.prefix}/`))
    .map((alias) => posix.join(alias.startsWith('/') ? page.prefix : parent, alias))
  // Newer versions replace every space in a file's path first: `a & b.md` is at `a--b` instead of `a-b`.
  const hyphenate = (name: string): string => name.replaceAll(' ', '-')
  const names = {
    name: hyphenate(page.name),
    folders: page.folders.map(hyphenate),
    sections: page.sections.map(hyphenate),
  }
  return [...aliases, buildHugoUrl({ ...page, ...names }, values) ?? '']
}

/** If the date is read from the file name, the rest of the name is the default slug. */
function readSlug({ metadata, config, name }: HugoPage): string | undefined {
  const sources = getStrings(getTable(config, 'frontmatter'), 'date')
  const at = sources.indexOf(':filename')
  const usesName = at === 0 || (at > 0 && !metadata.has('date'))
  return (
    getString(metadata, 'slug') ||
    (usesName ? /^\d{4}-\d\d-\d\d[-_ ]*(.+)/.exec(name)?.[1] : undefined)
  )
}

function expandPattern(
  pattern: string,
  page: HugoPage,
  { localTime }: PermalinkValues,
): string | undefined {
  const { name, folders, sections, metadata, config } = page
  const slug = readSlug(page)
  const title = getString(metadata, 'title') ?? ''
  const values = new Map([
    ['section', folders[0] ?? ''],
    ['title', title],
    ['slug', slug ?? title],
    ['filename', name],
    ['slugorfilename', slug ?? name],
  ])
  return fillPattern(pattern, (token, slice) => {
    const value =
      token === 'sections'
        ? applySlice(sections, slice).join('/')
        : (values.get(token.replace('contentbasename', 'filename')) ??
          datePart(goDateParts.get(token) ?? token, localTime))
    // Hugo decodes an expanded pattern like a query string.
    return value && sanitizePath(value.replaceAll('+', ' '), config)
  })
}

/** Hugo removes most punctuation, and replaces spaces with a hyphen unless there is one beside them. */
function sanitizePath(path: string, config: MetadataTable): string {
  const text = isTrue(config.get('removepathaccents'))
    ? path.normalize('NFD').replace(/\p{Mn}/gu, '')
    : path
  const plain = text
    .replace(/%(?![\da-f]{2})|[^\p{L}\p{M}\p{Nd}\s%./_#+~@-]/giu, '')
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/ ?- ?| /g, '-')
    .replaceAll('#', '%23')
  return isTrue(config.get('disablepathtolower')) ? plain : plain.toLowerCase()
}

/** Hugo's slices: `[1:]`, `[:2]`, `[0]`, `[last]`. */
function applySlice(folders: readonly string[], slice: string | undefined): readonly string[] {
  if (slice === undefined) return folders
  const at = (text: string): number => (text === 'last' ? folders.length - 1 : Number(text))
  const [from = '', to] = slice.split(':')
  if (to === undefined) return folders.slice(at(from), at(from) + 1)
  return folders.slice(from === '' ? 0 : at(from), to === '' ? undefined : at(to))
}
