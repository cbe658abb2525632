/**
 * Derives a post's slug and the old paths that redirect to it.
 *
 * The slug comes from `slug`, then the last segment of `permalink`, `url` or `path`, then the file name without its
 * date (`index.md` and `README.md` use their folder's name). Old paths come from `aliases`, `alias`, `redirect_from`,
 * `redirects`, an explicit URL with several segments, and `wordpress_id` (`/?p=42`).
 */

import { extractIdQuery, extractPath } from '../text/slugs.ts'
import { isTable, type MetadataTable, type MetadataValue } from './parse-metadata.ts'
import { nameFromPath, slugFromPath } from '../source/file-names.ts'
import { upperFirst } from '../../../common/encoding/text.ts'

export interface PostPaths {
  /** Empty if neither the front matter nor the file name provides one. The title is used in that case. */
  readonly slug: string
  /** Whether the front matter sets the slug. It still gets a numeric suffix on a collision. */
  readonly isExplicit: boolean
  /** Whether the front matter sets the full old URL. */
  readonly hasPermalink: boolean
  /** Old paths without a slash at either end, sorted, unique. */
  readonly aliases: readonly string[]
}

export function derivePostPaths(metadata: MetadataTable, path: string): PostPaths {
  const aliases = new Set<string>()
  for (const name of ['aliases', 'alias', 'redirect_from', 'redirectfrom', 'redirects']) {
    for (const text of readAliases(metadata.get(name))) addAlias(aliases, text)
  }
  const number = metadata.get('wordpress_id')
  // Sites converted from WordPress: old links and Disqus threads use its post numbers.
  if (typeof number === 'string' && /^\d{1,12}$/.test(number)) aliases.add(`?p=${number}`)
  let explicitSlug = ''
  let hasPermalink = false
  for (const name of ['slug', 'permalink', 'url', 'path']) {
    const value = metadata.get(name)
    // Skip patterns such as `/:year/:title/`, and `false`, which tells Eleventy not to generate a page.
    if (typeof value !== 'string' || /:[a-z_]+|[{}]|^false$/i.test(extractPath(value))) continue
    const parts = extractPath(value).split('/')
    hasPermalink ||= name !== 'slug'
    if (parts.length > 1 || extractIdQuery(value) !== undefined) addAlias(aliases, value)
    explicitSlug ||= slugFromPath(extractPath(value))
  }
  const slug = explicitSlug === '' ? slugFromFile(path) : explicitSlug
  return {
    slug,
    isExplicit: explicitSlug !== '',
    hasPermalink,
    aliases: [...aliases].sort(),
  }
}

/** Returns the full URL set in the front matter, or an empty string. */
export function readPermalink(metadata: MetadataTable): string {
  for (const name of ['permalink', 'url', 'path']) {
    const value = metadata.get(name)
    if (typeof value === 'string' && !/:[a-z_]+|[{}]/i.test(value)) return value
  }
  return ''
}

/** Hashnode names its files after an opaque id. */
const hashnodeId = /^c[a-z\d]{24}$/

/** `2013/03/11-Hello World.md` → `hello-world`. */
export function slugFromFile(path: string): string {
  const slug = slugFromPath(path, (name) => stripDate(name, path))
  return hashnodeId.test(slug) ? '' : slug
}

/** Whether a file name is an opaque id, or a time of day as Micro.blog uses for short posts. */
export const isOpaqueName = (name: string): boolean =>
  /^\d{5,}$/.test(name) || hashnodeId.test(name.toLowerCase())

/** `2013-03-11-first_steps.md` → `First steps`. A name that does not look like a slug is left unchanged. */
export function titleFromFile(path: string): string {
  const name = stripDate(nameFromPath(path), path)
  if (/\s/.test(name) || !/\p{L}/u.test(name)) return name.trim()
  const label = name.replace(/[-_]+/g, ' ').trim()
  return /\p{Lu}/u.test(label) ? label : upperFirst(label)
}

/** @param path - its folders may hold the year and month of the date. */
function stripDate(name: string, path: string): string {
  const parts = path.split('/').slice(0, -1)
  const undated = name
    .replace(/^\d{4}[-_.]?\d{2}[-_.]?\d{2}[-_. ]+(?=.)/, '')
    .replace(/^\d{4}-\d{1,2}-\d{1,2}-(?=.)/, '')
    .replace(/^\d{4}[-_]\d{2}[-_ ]+(?=\D)/, '')
  if (/^\d{4}$/.test(parts.at(-1) ?? '')) return undated.replace(/^\d{2}-\d{2}[-_ ]+/, '')
  return /^\d{4}$/.test(parts.at(-2) ?? '') ? undated.replace(/^\d{2}[-_ ]+/, '') : undated
}

function addAlias(aliases: Set<string>, text: string): void {
  const path = extractIdQuery(text) ?? extractPath(text)
  const isPath = path !== '' && !path.split('/').includes('..') && path.length <= 1_000
  if (isPath) aliases.add(path)
}

function readAliases(value: MetadataValue | undefined): readonly string[] {
  if (typeof value === 'string') return value.split(/[,\s]+/).filter((text) => text !== '')
  if (value === undefined || isTable(value)) return []
  const items = value.map((item) => (isTable(item) ? item.get('from') : item))
  return items.filter((item) => typeof item === 'string')
}
