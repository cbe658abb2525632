/**
 * Hugo: `content/`, its sections and languages, and permalinks as the configuration has them.
 * Source: gohugo.io/configuration (permalinks, languages, ugly-urls), gohugo.io/content-management (page-bundles,
 * multilingual, urls), gohugoio/hugo tpl/tplimpl/embedded/templates/_default/rss.xml.
 */

import { runInNewContext } from 'node:vm'
import { isTable, type MetadataTable, type MetadataValue } from '../front-matter/parse-metadata.ts'
import {
  readNames,
  isTrue,
  getList,
  getTable,
  getString,
  withDefaults,
  getStrings,
} from '../front-matter/accessors.ts'
import { markUnpublished } from '../front-matter/publication.ts'
import { stripExtension } from '../source/file-names.ts'
import { slugFromImportedName } from '../../../buckets/names.ts'
import {
  listAncestors,
  readSectionMetadata,
  sectionSite,
  type SectionLocation,
  type ContentRoot,
} from './sections.ts'
import {
  readConfig,
  normalizeFolder,
  type PermalinkValues,
  type Site,
  type SiteFolder,
} from './site.ts'
import { datePart, fillPattern, createFeedIds, matchesGlob } from './patterns.ts'

/** The timeout for matching all `ignoreFiles` patterns. 10,000 paths take a few milliseconds. */
const ignoredFilesMs = 1_000

const extensions = ['toml', 'yaml', 'yml', 'json']
const filesNamed = (name: string): readonly string[] =>
  extensions.map((extension) => `${name}.${extension}`)
const configFiles = ['hugo', 'config', 'config/_default/hugo', 'config/_default/config'].flatMap(
  filesNamed,
)

export async function openHugo(folder: SiteFolder): Promise<Site | undefined> {
  const config = await readConfig(folder, configFiles)
  // Zola's configuration has the same name, with `base_url` for `baseURL`.
  if (config === undefined || config.table.has('base_url')) return undefined
  const { table } = config
  const readSection = async (name: string): Promise<MetadataTable | undefined> =>
    getTable(table, name) ??
    (await readConfig(folder, filesNamed(`config/_default/${name}`)))?.table
  const languages = await readSection('languages')
  const permalinks = await readSection('permalinks')
  const first = (getString(table, 'defaultcontentlanguage') ?? 'en').toLowerCase()
  const known = new Set([...(languages?.keys() ?? []), first])
  const content = getString(table, 'contentdir') ?? 'content'
  const languageRoots = [...known].flatMap((language) => {
    const contentDir = getString(getTable(languages, language), 'contentdir')
    return contentDir === undefined ? [] : [{ folder: normalizeFolder(contentDir), language }]
  })
  const isUgly = table.get('uglyurls')
  const isDefaultInSubdir = isTrue(table.get('defaultcontentlanguageinsubdir'))
  const sections = [table, getTable(table, 'params')].flatMap((item) =>
    getStrings(item, 'mainsections'),
  )
  const mounted = contentMounts(await readSection('module'))
  const paths = folder.files.map(({ path }) => path)
  const ignored = ignoredFiles(paths, table, mounted)
  const sectionMetadata = await readSectionMetadata(folder, normalizeFolder(content))
  const disabled = getList(table, 'disablelanguages')
    .flatMap(readNames)
    .map((name) => name.toLowerCase())
  const site = sectionSite(folder.files, {
    inherited: (path, language, file) => {
      const isHidden =
        disabled.includes(language ?? first) ||
        isTrue(getTable(languages, language ?? first)?.get('disabled'))
      const reason = ignored(file) ?? (isHidden ? 'its language is disabled' : undefined)
      // `cascade` supplies front matter from the configuration and from every parent section.
      const cascades = [table, ...listAncestors(path).map((above) => sectionMetadata.get(above))]
      const entries = cascades.flatMap((item) => [...cascadeFor(path, item?.get('cascade'))])
      return markUnpublished(new Map(entries), reason)
    },
    detection: {
      origin: config.path,
      text: `detected a Hugo site; old URLs follow ${permalinks === undefined ? 'its folder structure' : 'its permalink settings'}${config.problem}`,
    },
    zone: getString(table, 'timezone'),
    // Matches Hugo's feed template. Older versions had `author` outside `params`.
    author: [getTable(table, 'params'), table].flatMap((item) => readNames(item?.get('author')))[0],
    roots: [
      { folder: normalizeFolder(content), language: undefined },
      ...languageRoots,
      ...mounted,
    ],
    languages: { known, first },
    postFolders: new Set(sections.map((name) => name.toLowerCase())),
    buildUrl: (location, permalinkValues) => {
      const path = buildPermalink(location, permalinkValues, permalinks)
      if (path === undefined) return undefined
      const isFile = isTrue(
        isTable(isUgly) ? isUgly.get(location.folders[0]?.toLowerCase() ?? '') : isUgly,
      )
      const language = location.language ?? (isDefaultInSubdir ? first : '')
      return `${language}/${path.replace(/\/$/, '')}${isFile ? '.html' : ''}`
    },
  })
  return { ...site, ...createFeedIds(getString(table, 'baseurl')) }
}

function cascadeFor(path: string, cascade: MetadataValue | undefined): MetadataTable {
  const entries = isTable(cascade) ? [cascade] : typeof cascade === 'object' ? cascade : []
  return entries.filter(isTable).reduce<MetadataTable>((all, settings) => {
    const target = getTable(settings, 'target') ?? getTable(settings, '_target')
    const within = getString(target, 'path')?.replace(/^\/+/, '')
    const kind = getString(target, 'kind') ?? 'page'
    const stem = stripExtension(path).replace(/\/index$/, '')
    const isTargeted = kind.includes('page') && (within === undefined || matchesGlob(within, stem))
    // A page's own `params` must not replace the inherited ones as a whole.
    const fields = [...settings, ...(getTable(settings, 'params') ?? [])]
    return isTargeted
      ? withDefaults(new Map(fields.filter(([name]) => name !== 'params')), all)
      : all
  }, new Map())
}

/** Since version 0.131, `permalinks` has one table per page kind. */
function buildPermalink(
  location: SectionLocation,
  permalinkValues: PermalinkValues,
  permalinks: MetadataTable | undefined,
): string | undefined {
  const section = location.folders[0]?.toLowerCase() ?? '/'
  const pattern = getString(getTable(permalinks, 'page'), section) ?? getString(permalinks, section)
  const folders = location.folders.map(slugFromImportedName)
  if (pattern === undefined)
    return [...folders, permalinkValues.slug || slugFromImportedName(location.name)].join('/')
  const [title, name] = [
    slugFromImportedName(permalinkValues.title),
    slugFromImportedName(location.name),
  ]
  const values = new Map([
    ['section', folders[0] ?? ''],
    ['title', title],
    ['slug', permalinkValues.slug || title],
    ['filename', name],
    ['slugorfilename', permalinkValues.slug || name],
  ])
  return fillPattern(pattern, (token, slice) => {
    if (token === 'sections') return applySlice(folders, slice).join('/')
    return (
      values.get(token.replace('contentbasename', 'filename')) ??
      datePart(token, permalinkValues.localTime)?.toLowerCase()
    )
  })
}

/** Hugo's slices: `[1:]`, `[:2]`, `[0]`, `[last]`. */
function applySlice(folders: readonly string[], slice: string | undefined): readonly string[] {
  if (slice === undefined) return folders
  const at = (text: string): number => (text === 'last' ? folders.length - 1 : Number(text))
  const [from = '', to] = slice.split(':')
  if (to === undefined) return folders.slice(at(from), at(from) + 1)
  return folders.slice(from === '' ? 0 : at(from), to === '' ? undefined : at(to))
}

/** A folder that is mounted below `content`. */
interface Mount extends ContentRoot {
  /** @param path - relative to the mounted folder. */
  readonly isIn: (path: string) => boolean
}

/** The `[[module.mounts]]` below `content`. If any exist, `content` itself is read only if it is mounted too. */
function contentMounts(module: MetadataTable | undefined): readonly Mount[] {
  return getList(module, 'mounts').flatMap((mount) => {
    const table = isTable(mount) ? mount : undefined
    const folder = normalizeFolder(getString(table, 'source'))
    const target = normalizeFolder(getString(table, 'target'))
    if (folder === '' || !/^content(?:\/|$)/.test(target)) return []
    const language = getString(table, 'lang')?.toLowerCase()
    return [
      { folder, language, within: target.slice('content/'.length), isIn: createMountFilter(table) },
    ]
  })
}

/** Newer versions use `files` for both includes and excludes: `! drafts/**` excludes. */
function createMountFilter(mount: MetadataTable | undefined): (path: string) => boolean {
  const files = getStrings(mount, 'files').map((item) => item.trim())
  const not = files.filter((item) => item.startsWith('!')).map((item) => item.slice(1).trim())
  const included = [
    ...getStrings(mount, 'includefiles'),
    ...files.filter((item) => !/^!/.test(item)),
  ]
  const excluded = getStrings(mount, 'excludefiles')
  const isOneOf = (patterns: readonly string[], path: string): boolean =>
    withFolders(path).some((item) => patterns.some((pattern) => matchesHugoGlob(pattern, item)))
  return (path) =>
    !isOneOf(not, path) &&
    (isOneOf(included, path) || (included.length === 0 && !isOneOf(excluded, path)))
}

/** Hugo allows `**` beside other characters: `**.md`. */
function matchesHugoGlob(pattern: string, path: string): boolean {
  const parted = pattern
    .toLowerCase()
    .replace(/^\/+|\/+$/g, '')
    .replace(/([^/*])\*\*(?!\*)/g, '$1*/**')
    .replace(/\*\*(?=[^/*])/g, '**/*')
  return matchesGlob(parted, path.toLowerCase())
}

/**
 * Which files a Hugo site ignores: by `ignoreFiles`, and by the filters of its mounts.
 *
 * Invariant: if the patterns take too long, all files count as ignored, so that nothing becomes public by mistake.
 *
 * Source: gohugoio/hugo source/sourceSpec.go, modules/config.go, hugofs/glob/filename_filter.go.
 *
 * @returns a function that gives the reason a file is ignored, or undefined if it is not.
 */
function ignoredFiles(
  paths: readonly string[],
  config: MetadataTable,
  mounts: readonly Mount[],
): (path: string) => string | undefined {
  const byName = ignoredByName(paths, getStrings(config, 'ignorefiles'))
  return (path) => {
    if (byName(path)) return 'it matches ignoreFiles'
    const enclosing = mounts.filter(({ folder }) => path.startsWith(`${folder}/`))
    const isMounted = enclosing.some(({ folder, isIn }) => isIn(path.slice(folder.length + 1)))
    if (mounts.length === 0 || isMounted) return undefined
    return enclosing.length === 0 ? 'its folder is not mounted' : 'its mount excludes it'
  }
}

function ignoredByName(
  paths: readonly string[],
  patterns: readonly string[],
): (path: string) => boolean {
  if (patterns.length === 0) return () => false
  const tests = patterns.map(compilePattern)
  const isIgnored = (path: string): boolean =>
    withFolders(path).some((item) => tests.some((test) => test(item)))
  try {
    // The `vm` timeout can interrupt a regular expression. No code from the site is executed.
    const work = (): Set<string> => new Set(paths.filter(isIgnored))
    const timeout = ignoredFilesMs
    const found = runInNewContext('work()', { work }, { timeout }) as ReadonlySet<string>
    return (path) => found.has(path)
  } catch {
    return () => true
  }
}

/** Compiles a Go regular expression, falling back to a glob, which people often write instead: `*.bak`. */
function compilePattern(pattern: string): (path: string) => boolean {
  const [, flags = '', rest = ''] = /^(?:\(\?([ims]+)\))?([^]*)$/.exec(pattern) ?? []
  const source = rest
    .replace(/\(\?P</g, '(?<')
    .replace(/\\A/g, '^')
    .replace(/\\z/g, '$')
  try {
    const expression = new RegExp(source, [...new Set(flags)].join(''))
    // Hugo matches the absolute path.
    return (path) => expression.test(`/${path}`)
  } catch {
    return (path) => matchesHugoGlob(pattern, path) || matchesHugoGlob(`**/${pattern}`, path)
  }
}

/** A path and all folders above it: an ignored folder hides what is in it. */
function withFolders(path: string): readonly string[] {
  return [...listAncestors(path).slice(1), path]
}
