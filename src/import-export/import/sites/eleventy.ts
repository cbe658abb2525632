/**
 * Reads an Eleventy site's input folder and its data cascade:
 *
 *     blog/blog.json < blog/2020/2020.json < blog/2020/hello.json < the front matter of blog/2020/hello.md
 *
 * Configuration and data in JavaScript are not run, only searched for folders, permalinks and drafts.
 *
 * Source: 11ty.dev/docs (data-cascade, data-template-dir, permalinks, dates, ignores).
 */

import { pluralise } from '../../../common/text.ts'
import {
  isTable,
  parseMetadata,
  type FrontMatter,
  type MetadataTable,
  type MetadataValue,
} from '../front-matter/parse-metadata.ts'
import { readNames, getString, getList, getTable, withDefaults } from '../front-matter/accessors.ts'
import { isInFolders, relativeTo, inferContentType, skipReasons } from './site.ts'
import type { ClassifiedFile, Site, SiteFolder, SiteFile } from './site.ts'
import { hasOwnText, isLayout, isTemplate, toListingDraft } from './theme-pages.ts'
import { matchesGlob, readListedStrings } from './patterns.ts'
import { markUnpublished } from '../front-matter/publication.ts'
import { readEleventyConfig, type EleventyConfig } from './eleventy-config.ts'
import { createUrlBuilder, type ListUrls } from './eleventy-urls.ts'
import {
  findFeedTemplates,
  guessFeedFormat,
  isUrlId,
  type FeedTemplate,
  type OldFeed,
} from './feeds.ts'
import { translatePermalink } from './script-permalinks.ts'
import {
  findExpressions,
  findString,
  findValues,
  parseLiteralScript,
  parseScriptData,
  readScript,
  stripComments,
} from './script-values.ts'
import { isHtmlName } from '../source/file-names.ts'

const dataExtensions = ['.json', '.11tydata.json', '.11tydata.js', '.11tydata.mjs', '.11tydata.cjs']
/** Tags that only define collections for templates. */
const collections = /^(?:all|nav|posts?|pages?)$/i
/** The permalink of a template that does not build a web page. */
const otherOutput =
  /\.(?:xml|xsl|json|txt|css|js|webmanifest|svg|csv|ics|opml|htaccess)$|\.well-known\/|\b_(?:redirects|headers)$/
const postTag = /^(?:posts?|blog|articles?)$/i

interface Eleventy extends EleventyConfig {
  readonly globalData: MetadataTable
  readonly dataFiles: ReadonlyMap<string, MetadataTable>
  readonly ignored: readonly string[]
  /** Globs from `.eleventyignore` and from `ignores.add()`, relative to the site's folder. They ignore case. */
  readonly excluded: readonly string[]
  readonly hasFolders: boolean
  readonly listUrls: ListUrls
}

export async function openEleventy(folder: SiteFolder): Promise<Site | undefined> {
  const config = await readEleventyConfig(folder)
  if (config === undefined) return undefined
  const { origin, script, input, templateFolders, staticFolders } = config
  const dataFiles = await readDataFiles(folder)
  const globalFiles = await readGlobalFiles(folder, config)
  const ignored = (await folder.readData('.eleventyignore')) ?? ''
  const eleventy: Eleventy = {
    ...config,
    globalData: parseGlobalData(globalFiles, script),
    dataFiles,
    ignored: ignored.split('\n').map((line) => line.trim().replace(/^\.?\/+|\/?\**$/g, '')),
    excluded: [
      ...ignored.split('\n'),
      ...readListedStrings(script, /\bignores\.add\(([^()]{0,500})\)/g),
    ].map((pattern) => pattern.trim().replace(/^\.?\/+/, '')),
    hasFolders: folder.files.some(({ path }) => path.slice(input.length + 1).includes('/')),
    listUrls: createUrlBuilder(script),
  }
  const templates = await findFeedTemplates(
    folder,
    (path) =>
      toInputPath(eleventy, path) !== undefined &&
      !/(?<!\.11ty)\.(?:[cm]?[jt]s|json|xml)$/.test(path),
  )
  const plugins = findExpressions(script, 'addPlugin\\(\\s*(?:\\w+\\.)?feedPlugin\\s*,')
  const siteFiles = [...globalFiles].filter(([name]) =>
    /site|meta|config|global|settings/i.test(name),
  )
  return {
    detection: {
      origin,
      text: `detected an Eleventy site with ${pluralise(dataFiles.size, 'data file')}; JavaScript is not evaluated`,
    },
    isLiquid: true,
    globals: eleventy.globalData,
    values: getTable(eleventy.globalData, 'site') ?? new Map(),
    readsPermalinks: true,
    readMetadata: readScriptFrontMatter,
    templateFolders,
    staticFolders,
    url: findSiteUrl(
      [...plugins, ...siteFiles.map(([, text]) => text), ...templates.map(({ text }) => text)],
      config,
    ),
    feeds: [
      ...templates.map((template) => toFeed(eleventy, template)),
      ...plugins.map((options) => ({
        path: /^\{(?![^]*outputPath)/.test(options)
          ? 'feed.xml'
          : findString(script, 'outputPath', options),
        format: guessFeedFormat(findString(script, 'type', options) ?? 'atom'),
      })),
    ],
    buildFeedId: ({ href }) => href,
    classify: (text) =>
      templates.some((feed) => feed.origin === text.path)
        ? skipReasons.templates
        : classifyFile(eleventy, text),
  }
}

/** Reads `---js` front matter if it consists of literals. */
function readScriptFrontMatter(text: string): FrontMatter | undefined {
  const [head, code = ''] = /^---js\n([^]*?)\n---\n+/.exec(text) ?? []
  const metadata = head === undefined ? undefined : parseLiteralScript(code)
  return metadata && { kind: 'metadata', metadata, body: text.slice(head?.length) }
}

/** @returns the path in the input folder, or undefined if Eleventy does not render the file. */
function toInputPath(
  { input, data, output, templateFolders, ignored }: Eleventy,
  path: string,
): string | undefined {
  const folders = [data, output, ...templateFolders, ...ignored].filter((name) => name !== input)
  return isInFolders(folders, `${path}/`) ? undefined : relativeTo(input, path)
}

/** Eleventy has no such setting, so feeds and site data hold it. The URLs of authors and menus are nested deeper. */
function findSiteUrl(texts: readonly string[], { pathPrefix }: EleventyConfig): string {
  const setting =
    /^([ \t]{0,20})(?:.{0,200}?[^\w\n])??(?:(?:site|base)_?url|url|base|domain|origin)["']? ?[:=][^,\n]{0,100}?(https?:\/\/[^\s"'`,]+)/gim
  const urls = texts.flatMap(
    (text) =>
      [...text.slice(0, siteDataCharsMax).matchAll(setting)].sort(
        ([, a = ''], [, b = '']) => a.length - b.length,
      )[0]?.[2] ?? [],
  )
  const url = urls.find((item) => !item.includes('//localhost')) ?? ''
  return pathPrefix === '' ? url : `${/^https?:\/\/[^/]+/.exec(url)?.[0] ?? ''}/${pathPrefix}`
}

function toFeed(
  eleventy: Eleventy,
  { origin, metadata, text, format, entryId }: FeedTemplate,
): OldFeed {
  const declared = metadata.size > 0 ? metadata : extractLiterals(text)
  const data = withDefaults(applyCascade(eleventy, origin, declared), eleventy.globalData)
  // A paginated template builds one feed for each item, such as a tag.
  const alias = getString(getTable(data, 'pagination'), 'alias')?.toLowerCase() ?? ''
  const item = 'paginationitem'
  const [url] = eleventy.listUrls({
    path: relativeTo(eleventy.input, origin) ?? '',
    data: new Map([...data, [alias, item]]),
  })
  const tag = /tag|categor|topic/.test(alias) ? '*' : undefined
  return { origin, path: url?.replaceAll(item, '*'), format, tag, hasCustomIds: !isUrlId(entryId) }
}

/** Sites keep a few short files of settings in the data folder. */
const globalFilesMax = 100
const siteDataCharsMax = 20_000

/** @returns the texts by file name. */
async function readGlobalFiles(
  folder: SiteFolder,
  { data }: EleventyConfig,
): Promise<ReadonlyMap<string, string>> {
  const texts = new Map<string, string>()
  for (const path of folder.paths) {
    const name = relativeTo(data, path) ?? ''
    if (!/^[^/]+\.(?:json|ya?ml|[cm]?js)$/.test(name) || texts.size >= globalFilesMax) continue
    const text = await (name.endsWith('js') ? readScript(folder, path) : folder.readData(path))
    texts.set(name, text ?? '')
  }
  return texts
}

/** The literals in the global data, and a site-wide permalink. */
function parseGlobalData(files: ReadonlyMap<string, string>, script: string): MetadataTable {
  const data = new Map<string, MetadataValue>()
  let [permalink] = findExpressions(script, `addGlobalData\\(\\s*["']permalink["']\\s*,`)
  for (const [file, text] of files) {
    const name = file.replace(/\.\w+$/, '').toLowerCase()
    if (name === 'permalink')
      permalink = findExpressions(text, 'exports\\s*=|export default')[0] ?? text
    else if (name === 'eleventycomputed')
      for (const [key, value] of extractPermalink(`eleventyComputed: {${text}}`))
        data.set(key, value)
    else if (file.endsWith('js')) data.set(name, parseScriptData(text))
    else {
      const read = parseMetadata(text, file.endsWith('.json') ? 'JSON' : 'YAML')
      if (read.kind === 'metadata') data.set(name, read.metadata)
    }
  }
  return withDefaults(data, extractPermalink(`permalink: ${permalink}`))
}

/** Reads the data files that apply to existing content, skipping invalid ones. */
async function readDataFiles(folder: SiteFolder): Promise<ReadonlyMap<string, MetadataTable>> {
  const data = new Map<string, MetadataTable>()
  const wanted = new Set(folder.files.flatMap(({ path }) => listDataPaths(path)))
  for (const path of wanted) {
    if (!folder.dataFiles.has(path)) continue
    const text = (await folder.readData(path)) ?? ''
    const read = path.endsWith('.json') ? parseMetadata(text, 'JSON') : undefined
    if (read === undefined || read.kind === 'metadata')
      data.set(path, read?.metadata ?? extractLiterals(text))
  }
  return data
}

/** Extracts the permalink and the literal visibility settings from a JavaScript data file. */
function extractLiterals(text: string): MetadataTable {
  const script = stripComments(text)
  const setting =
    /(?<![\w.])(draft|published|permalink|eleventyExcludeFromCollections)["']?\s*:\s*["']?(true|false)\b/g
  const flags = new Map(
    [...script.matchAll(setting)].map(([, name = '', value = '']) => [name.toLowerCase(), value]),
  )
  return withDefaults(flags, extractPermalink(script))
}

function extractPermalink(script: string): MetadataTable {
  const [value = ''] = findExpressions(script, `(?<!\\.)permalink(?:["']?\\s*:|(?= ?\\())`)
  const declaration = `(?:const ${value} ?=|function ${value}\\b)`
  const [code = value] = /^\w+$/.test(value) ? findExpressions(script, declaration) : []
  const permalink = translatePermalink(code)
  if (permalink === undefined) return new Map()
  const data = new Map([['permalink', permalink]])
  // A computed permalink overrides front matter, unless its function reads it.
  const overrides =
    findValues(script, 'eleventyComputed')[0]?.includes(value) === true &&
    !/\bpermalink\b/.test(code)
  return overrides ? new Map([['eleventycomputed', data]]) : data
}

function applyCascade(
  { dataFiles }: Eleventy,
  path: string,
  declared: MetadataTable = new Map(),
): MetadataTable {
  const cascade = [...listDataPaths(path).flatMap((item) => dataFiles.get(item) ?? []), declared]
  return cascade.reduce((base, override) => deepMerge(base, override))
}

/** Lists a post's data files, outermost first. Later ones override earlier ones. */
function listDataPaths(path: string): readonly string[] {
  const parts = path.split('/').slice(0, -1)
  const stems = parts.map((name, depth) => `${parts.slice(0, depth + 1).join('/')}/${name}`)
  return [...stems, path.replace(/\.\w+$/, '')].flatMap((stem) =>
    dataExtensions.map((extension) => stem + extension),
  )
}

function classifyFile(eleventy: Eleventy, text: SiteFile): ClassifiedFile | string {
  const { input, globalData, hasFolders, listUrls } = eleventy
  const path = toInputPath(eleventy, text.path)
  if (path === undefined) return skipReasons.outside
  const folders = path.split('/').slice(0, -1)
  // A file without front matter in the repository's root is probably a README.
  if (
    folders.length === 0 &&
    text.metadata === undefined &&
    (input === '' || /^readme\./i.test(path))
  )
    return skipReasons.outside
  if (/^404\.\w+$/.test(path)) return skipReasons.errors
  if (isLayout(path, text.body)) return skipReasons.layouts
  const all = applyCascade(eleventy, text.path, text.metadata)
  const data = withDefaults(all, globalData)
  // An article may be named after a file, as in `/blog/node.js`.
  if (
    otherOutput.test(getString(all, 'permalink') ?? '') &&
    (isHtmlName(path) || !hasOwnText(text.body))
  )
    return skipReasons.templates
  const tags = readNames(all.get('tags')).flatMap((tag) => tag.split(','))
  const metadata = new Map([...all, ['tags', tags.filter((tag) => !collections.test(tag.trim()))]])
  if (isTemplate(path, text.body)) return skipReasons.templates
  const isList =
    (metadata.has('pagination') && /\{%-?\s*for\s/.test(text.body)) ||
    /\{%-?\s*for\s+\w+\s+in\s+(?:collections|pagination)\b/.test(text.body)
  if ((isList && !hasOwnText(text.body)) || text.body.trim() === '') return skipReasons.lists
  const hasPostTag = tags.some((tag) => postTag.test(tag.trim()))
  const pattern = eleventy.excluded.find(
    (glob) =>
      glob !== '' &&
      matchesGlob(`${glob.toLowerCase().replace(/\/$/, '')}/**`, text.path.toLowerCase()),
  )
  // The date of a page in the menu does not make it a post.
  const hints: MetadataTable = metadata.has('eleventynavigation') ? new Map() : metadata
  const kind = hasPostTag ? 'post' : inferContentType(folders, path, hints, { hasFolders })
  const isThemePage = kind === 'page' && isHtmlName(path) && /\{[{%]/.test(text.body)
  const isSearch = isThemePage && /search/i.test(path) && /<input\b/.test(text.body)
  if (isSearch) return skipReasons.templates
  const file: ClassifiedFile = {
    metadata: markUnpublished(metadata, pattern && `the site excludes ${pattern}`),
    kind,
    path,
    buildUrl: ({ localTime }) => listUrls({ path, data, localTime })[0],
    listOtherUrls: ({ localTime }) => {
      const urls = listUrls({ path, data, localTime })
      // A function that cannot be evaluated often leaves the URL as it is.
      return urls.length > 0
        ? urls.slice(1)
        : listUrls({ path, data: text.metadata ?? new Map(), localTime })
    },
  }
  const isHomeListing =
    /^index\.\w+$/.test(path) && /\{%[^{}]{0,200}\bcollections\./.test(text.body)
  return isHomeListing || isTable(metadata.get('pagination')) ? toListingDraft(file) : file
}

/** Concatenates lists and merges tables recursively. */
function deepMerge(base: MetadataTable, override: MetadataTable): MetadataTable {
  const all = new Map(base)
  for (const [name, value] of override) {
    const old = base.get(name)
    if (isTable(old) && isTable(value)) all.set(name, deepMerge(old, value))
    else
      all.set(
        name,
        Array.isArray(old) && Array.isArray(value)
          ? [...getList(base, name), ...getList(override, name)]
          : value,
      )
  }
  return all
}
