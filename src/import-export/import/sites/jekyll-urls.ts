/**
 * The URLs that Jekyll and Hexo give to posts, pages and collection documents.
 * Source: jekyll/jekyll lib/jekyll (drops/url_drop.rb, document.rb, page.rb, utils.rb), hexo.io/docs/permalinks.
 */

import { unique } from '../../../common/encoding/text.ts'
import { wallMs } from '../../../common/time/time-zone.ts'
import { getString, getTable, readNames } from '../front-matter/accessors.ts'
import type { MetadataTable } from '../front-matter/parse-metadata.ts'
import { stripExtension } from '../source/file-names.ts'
import { dateFromPath, readDate } from '../text/dates.ts'
import { datePart, fillPattern } from './patterns.ts'
import type { PermalinkValues } from './site.ts'

export interface JekyllLocation {
  /** `posts`, `drafts`, `pages`, or a collection's name. */
  readonly type: string
  /** Folders above `_posts`, which are categories. */
  readonly above: readonly string[]
  /** Relative to `_posts` or the collection's folder; for pages, to the source. */
  readonly inner: string
  /** The folder of a collection that `include` also names, so that its files are built as pages too. */
  readonly collection?: string
}

export interface JekyllFile extends JekyllLocation {
  readonly config: MetadataTable
  /** Includes the defaults. */
  readonly metadata: MetadataTable
}

const styles: ReadonlyMap<string, string> = new Map([
  ['date', '/:categories/:year/:month/:day/:title:output_ext'],
  ['pretty', '/:categories/:year/:month/:day/:title/'],
  ['ordinal', '/:categories/:year/:y_day/:title:output_ext'],
  ['weekdate', '/:categories/:year/W:week/:short_day/:title:output_ext'],
  ['none', '/:categories/:title:output_ext'],
])

const hyphenate = (text: string, separators: RegExp): string =>
  text.replace(separators, '-').replace(/^-|-$/g, '')
const slugify = (text: string): string => hyphenate(text, /[^\p{L}\p{M}\p{Nd}]+/gu).toLowerCase()

/**
 * Jekyll converts a post's time to the site's zone, which defaults to that of the machine: usually the author's or UTC.
 *
 * @returns the possible URLs, most likely first.
 */
export function listJekyllUrls(
  file: JekyllFile,
  { localTime }: PermalinkValues,
): readonly string[] {
  const zone = getString(file.config, 'timezone')
  const date = readDate(getString(file.metadata, 'date') ?? '')
  const written = date?.localTime ?? dateFromPath(file.inner) ?? localTime
  const times = [written]
  if (date !== undefined && /\d:\d/.test(getString(file.metadata, 'date') ?? '')) {
    // YAML reads a time without an offset as UTC, unless it is quoted.
    const converted = new Date(wallMs(Date.parse(date.iso), zone ?? 'UTC')).toISOString()
    times.splice(zone === undefined || date.isLocal ? 1 : 0, 0, converted)
  }
  return unique(times.flatMap((time) => buildJekyllUrl(file, time) ?? []))
}

/** A string is split at spaces, unlike a list item or the value of `category`. */
export const readCategories = (metadata: MetadataTable): readonly string[] =>
  getString(metadata, 'categories')?.split(/\s+/) ?? readNames(metadata.get('categories'))

function choosePattern({ type, inner, metadata, config }: JekyllFile): string {
  const style = getString(config, 'permalink') ?? 'date'
  const sitePattern = styles.get(style) ?? style
  const own =
    getString(metadata, 'permalink') ??
    getString(getTable(getTable(config, 'collections'), type), 'permalink')
  if (own !== undefined) return own
  if (type === 'posts') return sitePattern
  const suffix = sitePattern.endsWith('/') ? '/' : ':output_ext'
  if (type !== 'pages') return `/:collection/:path${suffix}`
  return /(?:^|\/)index\.\w+$/.test(inner) ? '/:path/' : `/:path/:basename${suffix}`
}

function buildJekyllUrl(file: JekyllFile, localTime: string | undefined): string | undefined {
  const { type, above, inner, metadata } = file
  const path = inner.replace(/\.\w+$/, '')
  const name = path.slice(path.lastIndexOf('/') + 1)
  const slug = getString(metadata, 'slug') ?? name.replace(/^\d{2,4}-\d\d?-\d\d?-|\.+$/g, '')
  const categories = [...above, ...readCategories(metadata), ...readNames(metadata.get('category'))]
  const values = new Map([
    ['title', hyphenate(slug, /[^\p{L}\p{M}\p{Nd}._~!$&'()+,;=@]+/gu)],
    ['slug', slugify(slug)],
    ['name', slugify(name)],
    ['basename', name],
    ['path', type === 'pages' ? path.slice(0, -name.length) : path],
    ['collection', type],
    ['output_ext', '.html'],
    ['categories', unique(categories.map((item) => item.toLowerCase())).join('/')],
    ['slugified_categories', unique(categories.map(slugify)).join('/')],
  ])
  return fillPattern(choosePattern(file), (token) =>
    // A category such as `C#` is part of the path.
    (values.get(token) ?? datePart(token, localTime))?.replace(/[%?#]/g, encodeURIComponent),
  )
}

export function listHexoUrls(
  { type, inner, metadata, config }: JekyllFile,
  { title, localTime }: PermalinkValues,
): readonly string[] {
  const path = stripExtension(inner)
  const own = getString(metadata, 'permalink')
  if (type !== 'posts') return [own ?? `/${path}.html`]
  const toSlug = (text: string): string => {
    const slug = hyphenate(text, /[\s!-/:-@[-`{-~]+/g)
    return getString(config, 'filename_case') === '1' ? slug.toLowerCase() : slug
  }
  const categories = readNames(metadata.get('categories') ?? metadata.get('category')).map((name) =>
    toSlug(getString(getTable(config, 'category_map'), name.toLowerCase()) ?? name),
  )
  const isDated = getString(config, 'new_post_name')?.startsWith(':year') === true
  const slug = isDated ? path.replace(/^\d{4}(?:[-/]\d\d?){0,2}[-/]/, '') : path
  const values = new Map([
    ['title', slug],
    ['name', slug.slice(slug.lastIndexOf('/') + 1)],
    ['post_title', toSlug(title).toLowerCase()],
    [
      'category',
      categories.join('/') || (getString(config, 'default_category') ?? 'uncategorized'),
    ],
  ])
  const url = fillPattern(
    own ?? getString(config, 'permalink') ?? ':year/:month/:day/:title/',
    (token) =>
      values.get(token) ??
      datePart(token, localTime) ??
      getString(metadata, token) ??
      getString(getTable(config, 'permalink_defaults'), token),
  )
  return url === undefined ? [] : [url]
}
