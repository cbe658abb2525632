/**
 * Sites whose folders are sections (Hugo, Zola): `_index.md` is the page of a section, `index.md` makes its folder a
 * single page, and a language is a suffix of a file name or a folder.
 */

import { posix } from 'node:path'
import { isLanguage } from '../../../common/validation/languages.ts'
import { readFrontMatter } from '../front-matter/front-matter.ts'
import { isTable, type MetadataTable } from '../front-matter/parse-metadata.ts'
import type { SourceFile } from '../source/file-names.ts'
import {
  describeUnreadable,
  inferContentType,
  isBlogFolder,
  skipReasons,
  readConfig,
  relativeTo,
  type PermalinkValues,
  type ClassifiedFile,
  type Site,
  type SiteFolder,
  type SiteFile,
} from './site.ts'
import { slugFromFile } from '../front-matter/post-paths.ts'
import {
  withDefaults,
  readNames,
  isTrue,
  getList,
  getTable,
  getString,
  getStrings,
  tagKeys,
} from '../front-matter/accessors.ts'
import { markUnpublished } from '../front-matter/publication.ts'
import { slugFromImportedName } from '../../../../buckets/names.ts'
import { matchesGlob } from './patterns.ts'
import { toListingDraft } from './theme-pages.ts'
import { feedAt, urlAsFeedId, type OldFeed } from './feeds.ts'

export interface ContentRoot {
  /** Empty for the imported folder itself. */
  readonly folder: string
  /** The language of all its content. Undefined if it is set per file. */
  readonly language: string | undefined
  /** The mount target inside the content folder, if any. */
  readonly within?: string
}

/** `content/blog/2020/hello/index.md` is `hello` in the folders `blog`, `2020`. */
export interface SectionLocation {
  readonly folders: readonly string[]
  /** File name without its extension; for `index.md` that of the folder. */
  readonly name: string
  readonly language: string | undefined
  /** The top-level folder that named the language, if any. It is not among `folders`. */
  readonly languageFolder: string | undefined
  /** Whether the file is the `_index.md` of its folder. */
  readonly isSection: boolean
  readonly metadata: MetadataTable
}

export interface SectionOptions extends Pick<Site, 'detection' | 'zone' | 'author'> {
  readonly roots: readonly ContentRoot[]
  readonly languages: Languages
  readonly postFolders?: ReadonlySet<string>
  /** Folders whose sections describe tags. */
  readonly taxonomies?: readonly string[]
  /** Whether an `index.md` below another one is only a resource of that page. */
  readonly hasOpaqueBundles?: boolean
  readonly areAllPosts?: boolean
  /**
   * Front matter that a file inherits from its sections and the configuration.
   *
   * @param path - relative to the content folder.
   * @param file - relative to the imported folder.
   */
  readonly inherited?: (path: string, language: string | undefined, file: string) => MetadataTable
  /** The old URL, without a slash at its beginning. */
  readonly buildUrl?: (
    location: SectionLocation,
    permalinkValues: PermalinkValues,
  ) => string | undefined
  readonly listOtherUrls?: (location: SectionLocation, values: PermalinkValues) => readonly string[]
}

type ContentLayout = Pick<SectionOptions, 'roots' | 'languages'>

export function sectionSite(files: readonly SourceFile[], options: SectionOptions): Site {
  const found = files.flatMap(({ path }) => locateInRoots(path, options) ?? [])
  /** Leaf bundles: folders that form a single page, including any other files in them. */
  const leaves = new Set(
    found.flatMap(({ path }) =>
      /^index\.\w+$/i.test(posix.basename(path)) ? [parentFolder(path)] : [],
    ),
  )
  const hasFolders = found.some(
    ({ path }) => !/^_?index\.\w+$/i.test(posix.basename(path)) && path.includes('/'),
  )

  /** Whether a section's page is a paginated list of posts. */
  const isListing = ({ folders, metadata }: SectionLocation): boolean => {
    const top = folders[0]?.toLowerCase() ?? ''
    if (metadata.has('paginate_by') || options.taxonomies?.includes(top) === true) return true
    const hasPosts = isBlogFolder(top) || options.postFolders?.has(top) === true
    const start = `${folders.join('/')}/`
    return (
      hasPosts && found.some(({ path }) => path.startsWith(start) && !path.includes('/_index.'))
    )
  }

  const classify = (text: SiteFile): ClassifiedFile | string => {
    const at = locateInRoots(text.path, options)
    if (at === undefined) return skipReasons.outside
    const folders = at.path.split('/').slice(0, -1)
    const isIndex = /^index\.\w+$/i.test(posix.basename(at.path))
    const isSection = /^_index\.\w+$/i.test(posix.basename(at.path))
    if (isSection && text.body.trim() === '') return skipReasons.lists
    const ancestors = listAncestors(at.path).slice(1, isIndex ? -1 : undefined)
    if (
      ancestors.some((folder) => leaves.has(folder)) &&
      (!isIndex || options.hasOpaqueBundles === true)
    )
      return skipReasons.parts
    const name = isIndex ? (folders.pop() ?? 'home') : posix.basename(at.path).replace(/\.\w+$/, '')
    const { language } = at
    const declared: MetadataTable = text.metadata ?? new Map()
    const metadata = withDefaults(
      declared,
      options.inherited?.(at.path, language, text.path) ?? new Map(),
    )
    const defaultKind =
      options.areAllPosts === true
        ? 'post'
        : inferContentType(folders, at.path, metadata, { ...options, hasFolders })
    const kind =
      isSection || (/^404\.\w+$/.test(at.path) && options.areAllPosts !== true)
        ? 'page'
        : defaultKind
    const hasTemplate = declared.has('layout') || declared.has('template')
    if (kind === 'page' && hasTemplate && text.body.trim() === '') return skipReasons.templates
    if (language !== undefined && text.body.trim() === '' && !declared.has('title')) {
      // Without a stored redirect, its URL leads temporarily to the original.
      const stub = markUnpublished(metadata, 'it is a translation without a title or body')
      return { metadata: stub, kind, path: at.path, language }
    }
    const location = { folders, name, language, languageFolder: at.folder, isSection, metadata }
    const { buildUrl, listOtherUrls } = options
    const file: ClassifiedFile = {
      metadata,
      kind,
      path: isSection && folders.length === 0 ? 'home.md' : at.path,
      language,
      ...(buildUrl && { buildUrl: (values) => buildUrl(location, values) }),
      ...(listOtherUrls && { listOtherUrls: (values) => listOtherUrls(location, values) }),
    }
    return isSection && isListing(location) ? toListingDraft(file) : file
  }
  const { detection, zone, author, languages } = options
  // Generators default to English, whatever language a single-language site is written in.
  const isLanguageSet = languages.known.size > 1 || languages.first !== 'en'
  return {
    detection,
    zone,
    author,
    language: isLanguageSet ? languages.first : undefined,
    classify,
  }
}

/** If roots are nested, the innermost one is used. */
export function findRoot(path: string, roots: readonly ContentRoot[]): ContentRoot | undefined {
  return roots
    .filter(({ folder }) => relativeTo(folder, path) !== undefined)
    .sort((a, b) => b.folder.length - a.folder.length)[0]
}

function locateInRoots(
  path: string,
  { roots, languages }: ContentLayout,
): LocalizedPath | undefined {
  const root = findRoot(path, roots)
  if (root === undefined) return undefined
  const inner = [root.within, relativeTo(root.folder, path)].filter(Boolean).join('/')
  if (root.language === undefined) return splitLanguage(inner, languages)
  // A suffix overrides the language of the root.
  const named = splitLanguage(posix.basename(inner), languages)
  if (named.path !== posix.basename(inner))
    return { ...named, path: posix.join(parentFolder(inner), named.path) }
  return { path: inner, language: root.language === languages.first ? undefined : root.language }
}

const unreadableSection: MetadataTable = new Map()

/** @returns the reason if a section above the file has unreadable front matter, which may have hidden its pages. */
export function checkSections(
  path: string,
  getSection: (folder: string) => MetadataTable | undefined,
): string | undefined {
  const section = listAncestors(path).find((above) => getSection(above) === unreadableSection)
  return section === undefined ? undefined : describeUnreadable(posix.join(section, '_index.md'))
}

/** @returns a function that gives the front matter of a folder's `_index.md` in one language. */
export async function readSectionMetadata(
  { files, readData }: SiteFolder,
  layout: ContentLayout,
): Promise<(folder: string, language: string | undefined) => MetadataTable | undefined> {
  const sections = new Map<string, MetadataTable>()
  for (const { path } of files) {
    const at = locateInRoots(path, layout)
    if (at === undefined || !/^_index\.\w+$/i.test(posix.basename(at.path))) continue
    const text = await readData(path)
    const read = readFrontMatter(text?.replaceAll('\r\n', '\n') ?? '')
    sections.set(
      `${at.language ?? ''}:${parentFolder(at.path)}`,
      read.kind === 'metadata'
        ? read.metadata
        : read.kind === 'broken' || text === undefined
          ? unreadableSection
          : new Map(),
    )
  }
  return (folder, language = '') => sections.get(`${language}:${folder}`)
}

/** The folders that have content in a language, relative to the content folder. */
export function listContentFolders(
  { files }: SiteFolder,
  layout: ContentLayout,
  language: string | undefined,
): readonly string[] {
  const found = files.flatMap(({ path }) => locateInRoots(path, layout) ?? [])
  // The folder of an `index.md` is a page.
  const paths = found
    .filter((at) => at.language === language)
    .map(({ path }) => path.replace(/\/index\.\w+$/, ''))
  return [...new Set(paths.flatMap((path) => listAncestors(path).slice(1)))]
}

/** Lists a file's ancestor folders, starting with the root (`""`). */
export function listAncestors(path: string): readonly string[] {
  const parts = path.split('/').slice(0, -1)
  return ['', ...parts.map((_, depth) => parts.slice(0, depth + 1).join('/'))]
}

function parentFolder(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')))
}

/* Translations are marked by a suffix (`hello.de.md`) or a folder (`de/hello.md`). */

/** Codes may be long: `es-419`, `zh-hant-tw`, `english`. */
const languageSuffix = /^(.+)\.([^./]{1,35})(\.\w{1,12})$/

export interface Languages {
  /** In lower case. */
  readonly known: ReadonlySet<string>
  /** The default language. */
  readonly first: string
}

/** A path without its language suffix or folder. `language` is undefined for the default language. */
export interface LocalizedPath {
  readonly path: string
  readonly language: string | undefined
  /** The folder that was removed. */
  readonly folder?: string
}

/** @param path - relative to the content folder. */
export function splitLanguage(path: string, { known, first }: Languages): LocalizedPath {
  const [, name = '', suffix = '', extension = ''] = languageSuffix.exec(path) ?? []
  const [, folder = '', rest = ''] = /^([^/]*)\/(.*)$/s.exec(path) ?? []
  const isSuffix = known.has(suffix.toLowerCase())
  const code = (isSuffix ? suffix : folder).toLowerCase()
  if (!known.has(code)) return { path, language: undefined }
  const language = code === first ? undefined : code
  return isSuffix ? { path: name + extension, language } : { path: rest, language, folder }
}

/** Infers languages from the suffixes of files that also exist without a suffix. */
export function inferLanguages(paths: readonly string[]): ReadonlySet<string> {
  const all = new Set(paths)
  const seen = new Set<string>()
  for (const path of paths) {
    const [, name = '', code = '', extension = ''] = languageSuffix.exec(path) ?? []
    if (all.has(name + extension) && isLanguage(code)) seen.add(code.toLowerCase())
  }
  return seen
}

/*
 * Zola: `content/`, its sections and languages. Transparent sections need no special handling, because Ringpost shows
 * all posts in one list.
 * Source: getzola.org/documentation/content (section, page, multilingual), getzola.org/documentation/templates/feeds.
 */

export async function openZola(folder: SiteFolder): Promise<Site | undefined> {
  const config = await readConfig(folder, ['zola.toml', 'config.toml'])
  if (config?.table.has('base_url') !== true) return undefined
  const first = (getString(config.table, 'default_language') ?? 'en').toLowerCase()
  const known = new Set([...(getTable(config.table, 'languages')?.keys() ?? []), first])
  const layout = {
    roots: [{ folder: 'content', language: undefined }],
    languages: { known, first },
  }
  const getSection = await readSectionMetadata(folder, layout)
  const ignored = getList(config.table, 'ignored_content').flatMap(readNames)
  const isHidden = (path: string, language: string | undefined): string | undefined => {
    const draft = listAncestors(path).find((item) =>
      isTrue((getSection(item, language) ?? getSection(item, undefined))?.get('draft')),
    )
    if (draft !== undefined) return `its section ${draft} is a draft`
    const pattern = ignored.find(
      (item) => matchesGlob(item, path) || matchesGlob(`**/${item}`, path),
    )
    return pattern === undefined
      ? checkSections(path, (above) => getSection(above, language))
      : `it matches ignored_content: ${pattern}`
  }
  const site = sectionSite(folder.files, {
    inherited: (path, language) => markUnpublished(new Map(), isHidden(path, language)),
    detection: { origin: config.path, text: `detected a Zola site${config.problem}` },
    author: parseAuthorName(getString(config.table, 'author') ?? ''),
    ...layout,
    buildUrl: ({ folders, name, language, isSection }, { slug }) =>
      [
        language ?? '',
        ...folders.map(slugFromImportedName),
        isSection ? '' : slug || slugFromFile(`${name}.md`),
      ].join('/'),
  })
  const feeds = [...known].flatMap((code) => {
    const language = code === first ? undefined : code
    const sections = listContentFolders(folder, layout, language).filter((name) =>
      hasZolaFeed(getSection(name, language)),
    )
    const own: MetadataTable = getTable(getTable(config.table, 'languages'), code) ?? new Map()
    return listZolaFeeds(withDefaults(own, config.table), sections, language)
  })
  return {
    ...site,
    hasTags: true,
    hasShortcodes: true,
    url: getString(config.table, 'base_url'),
    feeds,
    buildFeedId: urlAsFeedId,
  }
}

const hasZolaFeed = (settings: MetadataTable | undefined): boolean =>
  ['generate_feeds', 'generate_feed', 'feed'].some((name) => isTrue(settings?.get(name)))

function listZolaFeeds(
  config: MetadataTable,
  sections: readonly string[],
  language = '',
): readonly OldFeed[] {
  const names = ['feed_filenames', 'feed_filename'].flatMap((name) => getStrings(config, name))
  const taxonomies = readNames(getList(config, 'taxonomies').filter(isTable).filter(hasZolaFeed))
  return (names.length > 0 ? names : ['atom.xml']).flatMap((name) => [
    ...[...(hasZolaFeed(config) ? [''] : []), ...sections].map((section) =>
      feedAt(`${language}/${section}/${name}`, language),
    ),
    ...taxonomies.map((taxonomy) =>
      feedAt(`${language}/${taxonomy}/*/${name}`, tagKeys.includes(taxonomy) ? '*' : language),
    ),
  ])
}

/** Extracts the name from RSS's author format: `ann@example.org (Ann Bee)`. */
function parseAuthorName(author: string): string {
  const [, name = author] = /^\S+@\S+\s+\((.+)\)$/.exec(author) ?? []
  return /^\S+@\S+$/.test(name) ? '' : name
}
