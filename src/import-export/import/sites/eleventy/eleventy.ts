/**
 * Reads an Eleventy site's input folder and its data cascade:
 *
 *     blog/blog.json < blog/2020/2020.json < blog/2020/hello.json < the front matter of blog/2020/hello.md
 *
 * Configuration and data in JavaScript are not run, only analysed for folders, permalinks and drafts.
 *
 * Source: 11ty.dev/docs (data-cascade, data-template-dir, permalinks, dates, ignores).
 */

import { pluralise } from '../../../../common/encoding/text.ts'
import { isTable, type FrontMatter, type MetadataTable } from '../../front-matter/parse-metadata.ts'
import {
  readNames,
  getString,
  getList,
  getTable,
  withDefaults,
} from '../../front-matter/accessors.ts'
import { listHidingShortcodes, readEleventyConfig, type EleventyConfig } from './eleventy-config.ts'
import {
  extractPermalink,
  parseTemplateData,
  readEleventyData,
  scriptFrontMatter,
  type EleventyData,
} from './eleventy-data.ts'
import { createUrlBuilder, type ListUrls } from './eleventy-urls.ts'
import { checkEleventyPage } from './eleventy-visibility.ts'
import { Resolver } from '../scripts/script-resolver.ts'
import {
  findCalls,
  getSource,
  readDeclarations,
  resolveDefault,
  toMetadata,
} from '../scripts/script-settings.ts'
import { getName } from '../scripts/script-syntax.ts'
import { asString, fromPrimitive, getProperty } from '../scripts/script-values.ts'
import {
  inferContentType,
  isInFolders,
  relativeTo,
  skipReasons,
  type ClassifiedFile,
  type Site,
  type SiteFile,
  type SiteFolder,
} from '../site.ts'
import { hasOwnText, isLayout, isTemplate, toListingDraft } from '../theme-pages.ts'
import { markUnpublished } from '../../front-matter/publication.ts'
import {
  findFeedTemplates,
  guessFeedFormat,
  isUrlId,
  type FeedTemplate,
  type OldFeed,
} from '../feeds.ts'
import { isHtmlName } from '../../source/file-names.ts'

/** Tags that only define collections for templates. */
const collections = /^(?:all|nav|posts?|pages?)$/i
/** The permalink of a template that does not build a web page. */
const otherOutput =
  /\.(?:xml|xsl|json|txt|css|js|webmanifest|svg|csv|ics|opml|htaccess)$|\.well-known\/|\b_(?:redirects|headers)$/
const postTag = /^(?:posts?|blog|articles?)$/i

interface Eleventy extends EleventyConfig {
  readonly globalData: MetadataTable
  readonly sources: EleventyData
  readonly ignored: readonly string[]
  readonly hasFolders: boolean
  readonly listUrls: ListUrls
}

export async function openEleventy(folder: SiteFolder): Promise<Site | undefined> {
  const config = await readEleventyConfig(folder)
  if (config === undefined) return undefined
  const { origin, script, input, templateFolders, staticFolders } = config
  const sources = await readEleventyData(folder, config)
  const ignored = (await folder.readData('.eleventyignore')) ?? ''
  const eleventy: Eleventy = {
    ...config,
    globalData: new Map(sources.globals.flatMap(({ metadata }) => [...metadata])),
    sources,
    ignored: ignored.split('\n').map((line) => line.trim().replace(/^\.?\/+|\/?\**$/g, '')),
    hasFolders: folder.files.some(({ path }) => path.slice(input.length + 1).includes('/')),
    listUrls: createUrlBuilder(script),
  }
  const templates = await findFeedTemplates(
    folder,
    (path) =>
      toInputPath(eleventy, path) !== undefined &&
      !/(?<!\.11ty)\.(?:[cm]?[jt]s|json|xml)$/.test(path),
  )
  const plugins = findCalls(script, /\baddPlugin$/).flatMap(({ arguments: [plugin, options] }) =>
    getName(plugin) === 'feedPlugin' && options ? [options] : [],
  )
  const siteFiles = sources.globals.filter(({ key = '' }) =>
    /site|meta|config|global|settings/i.test(key),
  )
  return {
    detection: {
      origin,
      text: `detected an Eleventy site with ${pluralise(sources.fileCount, 'data file')}; JavaScript is not evaluated`,
    },
    isLiquid: true,
    hidingTags: listHidingShortcodes(script),
    globals: eleventy.globalData,
    values: getTable(eleventy.globalData, 'site') ?? new Map(),
    readsPermalinks: true,
    readMetadata: readScriptFrontMatter,
    templateFolders,
    staticFolders,
    addsBasePath: script.text.includes('HtmlBasePlugin'),
    url: findSiteUrl(
      [
        ...plugins.map((options) => getSource(script, options)),
        ...siteFiles.map(({ text }) => text),
        ...templates.map(({ text }) => text),
      ],
      config,
    ),
    feeds: [
      ...templates.map((template) => toFeed(eleventy, template)),
      ...plugins.map(resolveDefault).map((options) => ({
        path: asString(getProperty(options, 'outputPath', () => fromPrimitive('feed.xml'))),
        format: guessFeedFormat(asString(getProperty(options, 'type')) ?? 'atom'),
      })),
    ],
    buildFeedId: ({ href }) => href,
    classify: (text) =>
      templates.some((feed) => feed.origin === text.path)
        ? skipReasons.templates
        : classifyFile(eleventy, text),
  }
}

/** Reads `---js` front matter if all of its values are known. */
function readScriptFrontMatter(text: string): FrontMatter | undefined {
  const [head, code = ''] = scriptFrontMatter.exec(text) ?? []
  if (head === undefined) return undefined
  const { metadata, isComplete } = toMetadata(readDeclarations(code))
  return isComplete ? { kind: 'metadata', metadata, body: text.slice(head.length) } : undefined
}

/** @returns the path in the input folder, or undefined if Eleventy does not render the file. */
function toInputPath(
  { input, data, output, templateFolders, ignored }: Eleventy,
  path: string,
): string | undefined {
  const folders = [data, output, ...templateFolders, ...ignored].filter((name) => name !== input)
  return isInFolders(folders, `${path}/`) ? undefined : relativeTo(input, path)
}

const siteDataCharsMax = 20_000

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
  const code = /\.[cm]?[jt]s$/.test(origin) ? text : scriptFrontMatter.exec(text)?.[1]
  const declared =
    code === undefined
      ? metadata
      : extractPermalink(parseTemplateData(origin, code)(new Resolver()))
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

function applyCascade(
  { sources }: Eleventy,
  path: string,
  declared: MetadataTable = new Map(),
): MetadataTable {
  const cascade = [...sources.listFiles(path).map(({ metadata }) => metadata), declared]
  return cascade.reduce((base, override) => deepMerge(base, override))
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
  // Such fields get a more specific note.
  const isMarked =
    getString(all, 'permalink') === 'false' ||
    getString(all, 'eleventyexcludefromcollections') === 'true'
  // The date of a page in the menu does not make it a post.
  const hints: MetadataTable = metadata.has('eleventynavigation') ? new Map() : metadata
  const kind = hasPostTag ? 'post' : inferContentType(folders, path, hints, { hasFolders })
  const isThemePage = kind === 'page' && isHtmlName(path) && /\{[{%]/.test(text.body)
  const isSearch = isThemePage && /search/i.test(path) && /<input\b/.test(text.body)
  if (isSearch) return skipReasons.templates
  const file: ClassifiedFile = {
    metadata: markUnpublished(
      metadata,
      isMarked ? undefined : checkEleventyPage(eleventy, eleventy.sources, text),
    ),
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
