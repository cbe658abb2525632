/**
 * Jekyll: `_posts`, `_drafts`, collections and pages, with the defaults of `_config.yml`. Hexo has the same folders in
 * `source/`, with other URLs.
 * Source: jekyllrb.com/docs (permalinks, configuration/front-matter-defaults, collections, pages);
 * hexo.io/docs/permalinks.
 */

import { extractPath } from '../text/slugs.ts'
import { posix } from 'node:path'
import {
  isTable,
  parseData,
  type MetadataTable,
  type MetadataValue,
} from '../front-matter/parse-metadata.ts'
import {
  readNames,
  isTrue,
  getList,
  withDefaults,
  getTable,
  getString,
  getStrings,
} from '../front-matter/accessors.ts'
import { markUnpublished } from '../front-matter/publication.ts'
import { listHexoUrls, listJekyllUrls, readCategories, type JekyllLocation } from './jekyll-urls.ts'
import {
  checkLanguage,
  isInFolders,
  mergeConfig,
  readConfig,
  normalizeFolder,
  inferContentType,
  skipReasons,
  relativeTo,
  type PermalinkValues,
  type ClassifiedFile,
  type Site,
  type SiteFolder,
  type SiteFile,
} from './site.ts'
import { hasOwnText, isTemplate, toListingDraft } from './theme-pages.ts'
import { findExclusion, matchesGlob, matchesWildcard } from './patterns.ts'
import { readHexoFeeds, readJekyllFeeds } from './jekyll-feeds.ts'

interface Jekyll {
  readonly config: MetadataTable
  /** Whether the site has a configuration file. */
  readonly isKnown: boolean
  readonly isHexo: boolean
  /** Set if the configuration may hide any page. */
  readonly hiddenReason: string | undefined
  /** Display names, keyed by the author keys used in front matter. */
  /** The content folder. Empty for the imported folder itself. */
  readonly source: string
}

/** @param requirement - if set, the folder layout alone is not enough to detect the site. */
export async function openJekyll(
  folder: SiteFolder,
  requirement?: 'with its configuration',
): Promise<Site | undefined> {
  const found = await readConfig(folder, ['_config.yml', '_config.yaml', '_config.toml'])
  // `_layouts` identifies a site that has pages but no posts.
  const folders =
    found === undefined ? /(?:^|\/)_(?:posts|drafts)\// : /(?:^|\/)_(?:posts|drafts|layouts)\//
  if (!folder.files.some(({ path }) => folders.test(path))) return undefined
  if (requirement !== undefined && found === undefined) return undefined
  // Only the build command says which further files apply, so go by their names.
  const others = [...folder.dataFiles]
    .filter((path) => /^_config[._-][^/]+\.\w+$/.test(path))
    .sort()
  const production = await readConfig(
    folder,
    others.filter((path) => /[._-](?:prod|production|deploy|live)\./.test(path)),
  )
  const unread = others.filter((path) => path !== production?.path)
  const config = mergeConfig(found?.table ?? new Map(), production?.table ?? new Map())
  const isHexo = await isHexoSite(folder, config)
  const named = getString(config, isHexo ? 'source_dir' : 'source') ?? (isHexo ? 'source' : '')
  const isKnown = found !== undefined
  const inSource = normalizeFolder(named)
  const hiddenReason = found?.hiddenReason ?? production?.hiddenReason
  const jekyll = { config, hiddenReason, isKnown, isHexo, source: inSource }
  const templateFolders = isHexo
    ? []
    : ['layouts', 'includes']
        .map((name) => normalizeFolder(getString(config, `${name}_dir`) ?? `_${name}`))
        .filter((name) => name !== '')
  const isPage = (path: string): boolean =>
    classifyPath(path, config)?.type === 'pages' &&
    !isExcluded(path, config) &&
    !isInFolders(templateFolders, path)
  const isKramdown = !isHexo && !/^(?:common|gfm)/i.test(getString(config, 'markdown') ?? '')
  return {
    detection: {
      origin: found?.path ?? '_posts',
      text:
        `detected a ${isHexo ? 'Hexo' : 'Jekyll'} site` +
        (found?.problem ?? ' without _config.yml: default permalinks are assumed') +
        (production === undefined
          ? ''
          : `; ${production.path} was applied too${production.problem}`) +
        (unread.length === 0 ? '' : `; not read: ${unread.join(', ')}`),
    },
    readsPermalinks: true,
    staticFolders: [[inSource, '']],
    zone: getString(config, 'timezone'),
    author: config.get('author'),
    isLiquid: !isHexo,
    hasTags: true,
    isRubyLiquid: !isHexo,
    values: isHexo ? config : new Map([...config, ['data', await readSiteData(folder, inSource)]]),
    dialect: {
      hasHardBreaks: isHexo && getString(getTable(config, 'marked'), 'breaks') !== 'false',
      hasBalancedHtmlBlocks: isKramdown,
      isKramdown,
    },
    url: joinSiteUrl(getString(config, 'url'), isHexo ? '' : getString(config, 'baseurl')),
    templateFolders: templateFolders.map((name) => posix.join(inSource, name)),
    ...(isHexo ? readHexoFeeds(config) : await readJekyllFeeds(folder, config, inSource, isPage)),
    classify: (text) => classifyFile(jekyll, text),
  }
}

/** Many sites repeat `baseurl` at the end of `url`. */
function joinSiteUrl(url = '', baseurl = ''): string {
  const path = extractPath(baseurl)
  if (url === '' && /^(?:https?:)?\/\//.test(baseurl)) return baseurl
  return path === '' || extractPath(url) === path ? url : `${url.replace(/\/$/, '')}/${path}`
}

/** Sites keep a few short lists there. */
const dataFilesMax = 100

/** Reads the YAML and JSON files directly in `_data`, which posts see as `site.data`. */
async function readSiteData(folder: SiteFolder, source: string): Promise<MetadataTable> {
  const data = new Map<string, MetadataValue>()
  for (const path of folder.dataFiles) {
    const [, name] = /^_data\/([^/]+)\.(?:ya?ml|json)$/.exec(relativeTo(source, path) ?? '') ?? []
    if (name === undefined || data.size >= dataFilesMax) continue
    const value = parseData((await folder.readData(path)) ?? '', 'yml')
    if (value !== undefined) data.set(name.toLowerCase(), value)
  }
  return data
}

const hexoSettings = [
  'source_dir',
  'new_post_name',
  'post_asset_folder',
  'skip_render',
  'filename_case',
]

/** Octopress also has its folders in `source/`, but names that in its configuration. */
async function isHexoSite(
  { files, readData }: SiteFolder,
  config: MetadataTable,
): Promise<boolean> {
  if (files.some(({ path }) => path.startsWith('scaffolds/'))) return true
  if (hexoSettings.some((name) => config.has(name))) return true
  if (/"hexo"\s*:/.test((await readData('package.json')) ?? '')) return true
  return !config.has('source') && files.some(({ path }) => path.startsWith('source/_posts/'))
}

function classifyFile(jekyll: Jekyll, text: SiteFile): ClassifiedFile | string {
  const { config, source } = jekyll
  const path = relativeTo(source, text.path)
  if (path === undefined) return skipReasons.outside
  const location = classifyPath(path, config)
  if (location === undefined || isExcluded(path, config)) return skipReasons.outside
  const isPage = location.type === 'pages'
  // Jekyll copies files without front matter unchanged (a README). Plain text files such as robots.txt are not pages.
  if (isPage && (text.metadata === undefined || /\.txt$/i.test(path))) return skipReasons.outside
  if (isPage && /^(?:_pages\/)?404\.\w+$/.test(path)) return skipReasons.errors
  const [redirectTo] = getStrings(text.metadata, 'redirect_to')
  const isOnlyRedirect = redirectTo !== undefined && text.body.trim() === ''
  if (isPage && !isOnlyRedirect && isList(text.body)) return skipReasons.lists
  if (isPage && !isOnlyRedirect && isTemplate(path, text.body)) return skipReasons.templates
  const defaults = defaultsFor(path, location.type, config)
  const defaulted = withDefaults(text.metadata ?? new Map(), defaults)
  const named = withCategories(
    jekyll.isHexo ? defaulted : withSpacedTags(defaulted),
    location,
    jekyll,
  )
  const language = readLanguage(path, defaulted, config)
  const reason =
    findExcludingPattern(path, jekyll) ??
    getHiddenReason(location, jekyll) ??
    language.reason ??
    jekyll.hiddenReason
  const metadata = markUnpublished(named, reason)
  const isBlogPost = location.type === 'posts' || location.type === 'drafts'
  const listUrls = (values: PermalinkValues): readonly string[] => {
    const list = jekyll.isHexo ? listHexoUrls : listJekyllUrls
    const file = {
      ...location,
      above: [...listCategoryFolders(location, jekyll), ...readCategories(defaults)],
      metadata: defaulted,
      config,
    }
    const { collection } = location
    const versions =
      collection === undefined
        ? [file]
        : [
            {
              ...file,
              type: collection.slice(1),
              inner: path.slice(path.indexOf(collection) + collection.length + 1),
            },
            file,
          ]
    const urls =
      location.type === 'drafts' ? [] : versions.flatMap((version) => list(version, values))
    return urls.map((url) =>
      language.prefix === undefined || url.startsWith(`/${language.prefix}/`)
        ? url
        : `/${language.prefix}/${url.replace(/^\//, '')}`,
    )
  }
  const file: ClassifiedFile = {
    metadata: location.type === 'drafts' ? new Map([...metadata, ['draft', 'true']]) : metadata,
    kind: isPage
      ? 'page'
      : isBlogPost
        ? 'post'
        : inferContentType([location.type], location.inner, metadata),
    path: location.inner,
    language: language.prefix?.toLowerCase(),
    redirectTo,
    buildUrl: (values) => listUrls(values)[0],
    listOtherUrls: (values) => listUrls(values).slice(1),
  }
  return !isBlogPost && isPaginated(path, defaulted, text.body, config)
    ? toListingDraft(file)
    : file
}

/** jekyll-paginate applies to an `index.html`, and its successor to pages that enable it. The loop may be in a layout. */
function isPaginated(
  path: string,
  metadata: MetadataTable,
  body: string,
  config: MetadataTable,
): boolean {
  if (isTrue(getTable(metadata, 'pagination')?.get('enabled'))) return true
  if (!/(?:^|\/)index\.\w+$/.test(path) && !metadata.has('permalink')) return false
  if (/\{%[^{}]{0,200}\bpaginator\.posts\b/.test(body.replace(/\{%-?\s*raw\b[^]*/, ''))) return true
  const folder = (getString(config, 'paginate_path') ?? '').replace(/(?:page\/)?[^/]*:num.*/, '')
  return config.has('paginate') && path === normalizeFolder(`${folder}index.html`)
}

/**
 * Polyglot reads `lang`, and jekyll-multiple-languages-plugin the folder in `_i18n`. Both build only the configured
 * `languages`, and prefix the URLs of all but the default one.
 */
function readLanguage(
  path: string,
  metadata: MetadataTable,
  config: MetadataTable,
): { readonly prefix: string | undefined; readonly reason: string | undefined } {
  const built = getStrings(config, 'languages')
  const isPolyglot =
    getStrings(config, 'plugins').includes('jekyll-polyglot') ||
    config.has('exclude_from_localization')
  const language =
    /^_i18n\/([^/]+)\//.exec(path)?.[1] ?? (isPolyglot ? getString(metadata, 'lang') : undefined)
  const first = getString(config, 'default_lang') ?? built[0]
  return {
    prefix: language === first ? undefined : language,
    reason: checkLanguage(language, built),
  }
}

/** @returns undefined if the site published the post. */
function getHiddenReason(
  { type, above, inner }: JekyllLocation,
  { config, isKnown, isHexo }: Jekyll,
): string | undefined {
  const name = inner.slice(inner.lastIndexOf('/') + 1)
  if (isHexo) return /(?:^|\/)_/.test(inner) ? 'Hexo ignores names that start with _' : undefined
  // Within a collection, Jekyll checks only the first folder and the file.
  const parts = inner.split('/')
  const ignored = [...above, ...(type === 'pages' ? parts : [parts[0] ?? '', name])].find(
    (part) => /^[_#~]/.test(part) && !listIncludedNames(config).has(part),
  )
  if (isKnown && ignored !== undefined) return `Jekyll ignores the name ${ignored}`
  if (type === 'posts') {
    const isPost = !isKnown || /^\d{2,4}-\d{1,2}-\d{1,2}-/.test(name)
    return isPost ? undefined : 'Jekyll ignores posts whose file name does not start with a date'
  }
  if (type === 'pages' || type === 'drafts') return undefined
  const isPublic = isTrue(getTable(getTable(config, 'collections'), type)?.get('output'))
  return isPublic ? undefined : `output is not true for the collection ${type}`
}

/** Jekyll splits `tags` at whitespace. A value with commas was meant as a comma-separated list. */
function withSpacedTags(metadata: MetadataTable): MetadataTable {
  const split = ['tags', 'categories'].flatMap((name) => {
    const text = metadata.get(name)
    if (typeof text !== 'string' || /[,#]/.test(text)) return []
    return [[name, text.split(/\s+/).filter((tag) => tag !== '')] as const]
  })
  return split.length === 0 ? metadata : new Map([...metadata, ...split])
}

const listIncludedNames = (config: MetadataTable): ReadonlySet<string> =>
  new Set(getStrings(config, 'include').map((item) => item.replace(/^.*\/(?=.)|\/$/g, '')))

/** @returns undefined for templates, data and output. */
function classifyPath(path: string, config: MetadataTable): JekyllLocation | undefined {
  const parts = path.split('/')
  const collectionsFolder = normalizeFolder(getString(config, 'collections_dir'))
  const at = parts.findIndex((part) => part === '_posts' || part === '_drafts')
  if (at >= 0) {
    const inner = parts.slice(at + 1).join('/')
    const start = parts[0] === '_i18n' ? 2 : parts[0] === collectionsFolder ? 1 : 0
    return { type: (parts[at] ?? '').slice(1), above: parts.slice(start, at), inner }
  }
  const [first = '', second = ''] = parts
  const collection = collectionsFolder !== '' && first === collectionsFolder ? second : first
  const included = listIncludedNames(config)
  const isPlain = parts.every((part) => !part.startsWith('_') || included.has(part))
  const hasOutput = isTrue(
    getTable(getTable(config, 'collections'), collection.replace(/^[^_].*|^_/, ''))?.get('output'),
  )
  if (isPlain) return { type: 'pages', above: [], inner: path, ...(hasOutput && { collection }) }
  const name = collection.slice(1).toLowerCase()
  const isKnown =
    getTable(config, 'collections')?.has(name) === true ||
    getStrings(config, 'collections').includes(name)
  if (!collection.startsWith('_') || !isKnown) return undefined
  return { type: name, above: [], inner: parts.slice(parts.indexOf(collection) + 1).join('/') }
}

function isExcluded(path: string, config: MetadataTable): boolean {
  return ['vendor', ...getStrings(config, 'exclude')].some((item) => {
    const excluded = item.replace(/^\.?\/+|\/?\**$/g, '')
    return (
      excluded !== '' &&
      (path === excluded || path.startsWith(`${excluded}/`) || matchesGlob(excluded, path))
    )
  })
}

/**
 * Covers the patterns that `isExcluded` does not.
 * @returns the reason why the file was not published.
 */
function findExcludingPattern(path: string, { config, isHexo }: Jekyll): string | undefined {
  if (isHexo) {
    const skipped = getStrings(config, 'skip_render').some((pattern) => matchesGlob(pattern, path))
    if (skipped) return 'it matches skip_render'
    return findExclusion(getStrings(config, 'ignore'), `source/${path}`)
  }
  const included = getStrings(config, 'include')
  const matched = getStrings(config, 'exclude').find(
    (pattern) =>
      !included.includes(pattern) &&
      (matchesWildcard(pattern, path) || (pattern !== '' && path.startsWith(pattern))),
  )
  return matched && `the site excludes ${matched}`
}

/** A page that is empty or only lists posts. */
function isList(body: string): boolean {
  const lists =
    /\bpaginator\.\w|\{%-?\s*for\s+\w+\s+in\s+(?:site(?!\.data\b)|paginator|collections)\b/
  const assignedAt = body.search(
    /\{%-?\s*assign\s+\w+\s*=\s*site\.(?:posts|categories|tags)\b[^{}]*%\}/,
  )
  const hasLoop = assignedAt >= 0 && /\{%-?\s*for\s/.test(body.slice(assignedAt))
  return body.trim() === '' || ((hasLoop || lists.test(body)) && !hasOwnText(body))
}

/** Applies the configuration's `defaults:`. The longest path wins, and ties go to the later entry. */
export function defaultsFor(path: string, type: string, config: MetadataTable): MetadataTable {
  const matching = getList(config, 'defaults').flatMap((item) => {
    if (!isTable(item)) return []
    const scope = getTable(item, 'scope')
    const within = (getString(scope, 'path') ?? '').replace(/^\/+|\/+$/g, '')
    const scopeType = getString(scope, 'type') ?? getString(scope, 'collection') ?? type
    const isMatch =
      (scopeType === type || `${scopeType}s` === type) &&
      (within === '' || path === within || compileScope(within).test(path))
    return isMatch ? [{ within, values: getTable(item, 'values') ?? new Map() }] : []
  })
  return matching
    .sort((a, b) => a.within.length - b.within.length)
    .reduce<MetadataTable>((all, { values }) => withDefaults(values, all), new Map())
}

/** `section/*` matches every file below. */
function compileScope(within: string): RegExp {
  const source = within.split('*').map((text) => RegExp.escape(text))
  return new RegExp(`^${source.join('[^/]{0,200}')}(?:/|$)`)
}

/** Without a configuration, the folders above `_posts` may also be folders above the site. */
function listCategoryFolders({ above }: JekyllLocation, { isKnown }: Jekyll): readonly string[] {
  return above.filter((name) => isKnown || !/^(?:source|src|docs|site|blog|content)$/i.test(name))
}

/** Folders above `_posts` are categories, in addition to those of front matter. */
function withCategories(
  metadata: MetadataTable,
  location: JekyllLocation,
  jekyll: Jekyll,
): MetadataTable {
  const above = listCategoryFolders(location, jekyll)
  if (above.length === 0) return metadata
  const declared = [
    ...readNames(metadata.get('categories')),
    ...readNames(metadata.get('category')),
  ]
  return new Map([...metadata, ['categories', [...above, ...declared]]])
}
