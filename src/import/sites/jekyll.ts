/**
 * Jekyll: `_posts`, `_drafts`, collections and pages, with the defaults of `_config.yml`. Hexo has the same folders in
 * `source/`, with other addresses.
 * Source: jekyllrb.com/docs (permalinks, configuration/front-matter-defaults, collections, pages);
 * hexo.io/docs/permalinks.
 */

import { slugOfFile } from '../front-matter/addresses.ts'
import { isTable, type HeadTable } from '../front-matter/head-values.ts'
import {
  authorNames,
  namesOf,
  withAuthorNames,
  isYes,
  listAt,
  withDefaults,
  tableAt,
  textAt,
  textsAt,
} from '../front-matter/names.ts'
import { withReason } from '../front-matter/publication.ts'
import { withoutEnding } from '../source/text-names.ts'
import { readConfig, plainFolder, isTemplate, kindOf, leftOut, pathBelow } from './site.ts'
import type { AddressFacts, ClassifiedText, Site, SiteFolder, SiteText } from './site.ts'
import { datePart, fillPattern, feedIdsBelow, fits } from './patterns.ts'

interface Jekyll {
  readonly config: HeadTable
  /** Whether the site has a configuration file. */
  readonly isKnown: boolean
  readonly isHexo: boolean
  /** Display names, keyed by the author keys used in front matter. */
  readonly authors: ReadonlyMap<string, string>
  /** The content folder. Empty for the imported folder itself. */
  readonly source: string
}

interface JekyllPlace {
  /** `posts`, `drafts`, `pages`, or a collection's name. */
  readonly type: string
  /** Folders above `_posts`, which are categories. */
  readonly above: readonly string[]
  /** Relative to `_posts` or the collection's folder; for pages, to the source. */
  readonly inner: string
}

const styles: Readonly<Record<string, string>> = {
  date: '/:categories/:year/:month/:day/:title:output_ext',
  pretty: '/:categories/:year/:month/:day/:title/',
  ordinal: '/:categories/:year/:y_day/:title:output_ext',
  none: '/:categories/:title:output_ext',
}

/** @param requirement - if set, the folder layout alone is not enough to detect the site. */
export async function openJekyll(
  folder: SiteFolder,
  how?: 'with its configuration',
): Promise<Site | undefined> {
  const found = await readConfig(folder, ['_config.yml', '_config.yaml', '_config.toml'])
  // `_layouts` identifies a site that has pages but no posts.
  const folders =
    found === undefined ? /(?:^|\/)_(?:posts|drafts)\// : /(?:^|\/)_(?:posts|drafts|layouts)\//
  if (!folder.files.some(({ path }) => folders.test(path))) return undefined
  if (how !== undefined && found === undefined) return undefined
  const config: HeadTable = found?.table ?? new Map()
  const isHexo = await isOfHexo(folder, config)
  const named = textAt(config, isHexo ? 'source_dir' : 'source') ?? (isHexo ? 'source' : '')
  const isKnown = found !== undefined
  const inSource = plainFolder(named)
  const data = ['yml', 'yaml', 'json'].map((ending) => `_data/authors.${ending}`)
  const files = data.map((file) => (inSource === '' ? file : `${inSource}/${file}`))
  const authors = authorNames((await readConfig(folder, files))?.table)
  const jekyll = { config, isKnown, authors, isHexo, source: inSource }
  const isKramdown = !isHexo && !/^(?:common|gfm)/i.test(textAt(config, 'markdown') ?? '')
  return {
    seen: {
      origin: found?.path ?? '_posts',
      text:
        `detected a ${isHexo ? 'Hexo' : 'Jekyll'} site` +
        (found?.problem ?? ' without _config.yml: default permalinks are assumed'),
    },
    zone: textAt(config, 'timezone'),
    isLiquid: !isHexo,
    hasTags: true,
    values: config,
    dialect: {
      hasHardBreaks: isHexo && textAt(tableAt(config, 'marked'), 'breaks') !== 'false',
      hasWholeBlocks: isKramdown,
      isKramdown,
    },
    ...feedIdsBelow(
      (textAt(config, 'url') ?? '') + (isHexo ? '' : (textAt(config, 'baseurl') ?? '')),
      !isHexo,
    ),
    place: (text) => placeText(jekyll, text),
  }
}

const hexoSettings = [
  'source_dir',
  'new_post_name',
  'post_asset_folder',
  'skip_render',
  'filename_case',
]

/** Octopress also has its folders in `source/`, but names that in its configuration. */
async function isOfHexo({ files, readData }: SiteFolder, config: HeadTable): Promise<boolean> {
  if (files.some(({ path }) => path.startsWith('scaffolds/'))) return true
  if (hexoSettings.some((name) => config.has(name))) return true
  if (/"hexo"\s*:/.test((await readData('package.json')) ?? '')) return true
  return !config.has('source') && files.some(({ path }) => path.startsWith('source/_posts/'))
}

function placeText(jekyll: Jekyll, text: SiteText): ClassifiedText | string {
  const { config, source } = jekyll
  const path = pathBelow(source, text.path)
  if (path === undefined) return leftOut.outside
  const place = classifyPath(path, config)
  if (place === undefined || isExcluded(path, config)) return leftOut.outside
  const isPage = place.type === 'pages'
  // Jekyll copies files without front matter unchanged (a README). Plain text files such as robots.txt are not pages.
  if (isPage && (text.head === undefined || /\.txt$/i.test(path))) return leftOut.outside
  if (isPage && /^404\.\w+$/.test(path)) return leftOut.errors
  if (isPage && isList(text.body)) return leftOut.lists
  if (isPage && isTemplate(path, text.body)) return leftOut.templates
  const stated = withDefaults(text.head ?? new Map(), defaultsFor(path, place.type, config))
  const authored = withAuthorNames(stated, jekyll.authors)
  const named = withCategories(jekyll.isHexo ? authored : withSpacedTags(authored), place, jekyll)
  const reason = whyNotPublic(place, jekyll)
  const head = withReason(named, reason)
  const isOfBlog = place.type === 'posts' || place.type === 'drafts'
  return {
    head: place.type === 'drafts' ? new Map([...head, ['draft', 'true']]) : head,
    kind: isPage ? 'page' : isOfBlog ? 'post' : kindOf([place.type], place.inner, head),
    path: place.inner,
    address: (facts) => addressOf(place, head, facts, jekyll),
  }
}

/** @returns undefined if the site published the post. */
function whyNotPublic(
  { type, inner }: JekyllPlace,
  { config, isKnown, isHexo }: Jekyll,
): string | undefined {
  const name = inner.slice(inner.lastIndexOf('/') + 1)
  if (isHexo) return /(?:^|\/)_/.test(inner) ? 'Hexo ignores names that start with _' : undefined
  if (type === 'posts') {
    const isPost = !isKnown || /^\d{2,4}-\d{1,2}-\d{1,2}-/.test(name)
    return isPost ? undefined : 'Jekyll ignores posts whose file name does not start with a date'
  }
  if (type === 'pages' || type === 'drafts') return undefined
  const isPublic = isYes(tableAt(tableAt(config, 'collections'), type)?.get('output'))
  return isPublic ? undefined : `output is not true for the collection ${type}`
}

/** Jekyll splits `tags` at whitespace. A value with commas was meant as a comma-separated list. */
function withSpacedTags(head: HeadTable): HeadTable {
  const split = ['tags', 'categories'].flatMap((name) => {
    const text = head.get(name)
    if (typeof text !== 'string' || /[,#]/.test(text)) return []
    return [[name, text.split(/\s+/).filter((tag) => tag !== '')] as const]
  })
  return split.length === 0 ? head : new Map([...head, ...split])
}

/** @returns undefined for templates, data and output. */
function classifyPath(path: string, config: HeadTable): JekyllPlace | undefined {
  const parts = path.split('/')
  const at = parts.findIndex((part) => part === '_posts' || part === '_drafts')
  if (at >= 0) {
    const inner = parts.slice(at + 1).join('/')
    return { type: (parts[at] ?? '').slice(1), above: parts.slice(0, at), inner }
  }
  const collectionsFolder = textAt(config, 'collections_dir') ?? ''
  const [first = '', second = ''] = parts
  const collection = collectionsFolder !== '' && first === collectionsFolder ? second : first
  const included = new Set(
    textsAt(config, 'include').map((each) => each.replace(/^.*\/(?=.)|\/$/g, '')),
  )
  const isPlain = parts.every((part) => !part.startsWith('_') || included.has(part))
  if (isPlain) return { type: 'pages', above: [], inner: path }
  const name = collection.slice(1).toLowerCase()
  const isKnown =
    tableAt(config, 'collections')?.has(name) === true ||
    textsAt(config, 'collections').includes(name)
  if (!collection.startsWith('_') || !isKnown) return undefined
  return { type: name, above: [], inner: parts.slice(parts.indexOf(collection) + 1).join('/') }
}

function isExcluded(path: string, config: HeadTable): boolean {
  return ['vendor', ...textsAt(config, 'exclude')].some((each) => {
    const excluded = each.replace(/^\.?\/+|\/?\**$/g, '')
    return (
      excluded !== '' &&
      (path === excluded || path.startsWith(`${excluded}/`) || fits(excluded, path))
    )
  })
}

/** A page that lists posts, or has no text of its own. */
function isList(body: string): boolean {
  const lists =
    /\{%-?\s*(?:for\s+\w+\s+in\s+(?:site|paginator|collections)\b|assign\s+\w+\s*=\s*site\.(?:posts|categories|tags)\b[^{}]*%\}[^]*\{%-?\s*for\s)/
  return body.trim() === '' || lists.test(body)
}

/** `defaults:` of the configuration: a longer path wins, then the later entry. */
function defaultsFor(path: string, type: string, config: HeadTable): HeadTable {
  const fitting = listAt(config, 'defaults').flatMap((each) => {
    if (!isTable(each)) return []
    const scope = tableAt(each, 'scope')
    const within = (textAt(scope, 'path') ?? '').replace(/^\/+|\/+$/g, '')
    const scopeType = textAt(scope, 'type') ?? type
    const isFitting =
      (scopeType === type || `${scopeType}s` === type) &&
      (within === '' || path === within || patternOf(within).test(path))
    return isFitting ? [{ within, values: tableAt(each, 'values') ?? new Map() }] : []
  })
  return fitting
    .sort((a, b) => a.within.length - b.within.length)
    .reduce<HeadTable>((all, { values }) => withDefaults(values, all), new Map())
}

/** `section/*` matches every file below. */
function patternOf(within: string): RegExp {
  const source = within.split('*').map((part) => part.replace(/[\\^$+?.()|[\]{}]/g, '\\$&'))
  return new RegExp(`^${source.join('[^/]{0,200}')}(?:/|$)`)
}

/** Folders above `_posts` are categories, in addition to those of front matter. */
function withCategories(
  head: HeadTable,
  { above: folders }: JekyllPlace,
  { isKnown }: Jekyll,
): HeadTable {
  // Without a configuration these may be folders above the site.
  const above = isKnown
    ? folders
    : folders.filter((name) => !/^(?:source|src|docs|site|blog|content)$/i.test(name))
  if (above.length === 0) return head
  const own = [...namesOf(head.get('categories')), ...namesOf(head.get('category'))]
  return new Map([...head, ['categories', [...above, ...own]]])
}

function addressOf(
  { type, inner }: JekyllPlace,
  head: HeadTable,
  { slug, written }: AddressFacts,
  { config, isHexo }: Jekyll,
): string | undefined {
  if (type === 'drafts') return undefined
  const own = textAt(tableAt(tableAt(config, 'collections'), type), 'permalink')
  const sitePattern = textAt(config, 'permalink') ?? (isHexo ? ':year/:month/:day/:title/' : 'date')
  const isOfPosts = type === 'posts'
  const stated = textAt(head, 'permalink') ?? own ?? (isOfPosts ? sitePattern : undefined)
  const isPretty = sitePattern === 'pretty' || sitePattern.endsWith('/')
  const path = withoutEnding(inner)
  if (stated === undefined) {
    const folder = type === 'pages' ? '' : `/${type}`
    return `${folder}/${path}${isPretty ? '/' : '.html'}`
  }
  const name = path.slice(path.lastIndexOf('/') + 1)
  const undated = isOfPosts && !isHexo ? name.replace(/^\d{4}-\d{1,2}-\d{1,2}-/, '') : name
  const categories = namesOf(head.get('categories')).flatMap((each) => each.split(/\s+/))
  const values = new Map([
    ['title', isHexo ? path : slug || undated],
    ['slug', slug || slugOfFile(`${undated}.md`)],
    ['name', name],
    ['path', path],
    ['collection', type],
    ['output_ext', '.html'],
  ])
  return fillPattern(styles[stated] ?? stated, (token) => {
    if (/^(?:category|(?:slugified_)?categories)$/.test(token))
      return [...new Set(categories)].join('/').toLowerCase()
    return (
      values.get(token) ?? datePart(token, written) ?? (isHexo ? textAt(head, token) : undefined)
    )
  })
}
