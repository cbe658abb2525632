/**
 * Sites whose folders are sections (Hugo, Zola): `_index.md` is the page of a section, `index.md` makes its folder a
 * single page, and a language is a suffix of a file name or a folder.
 */

import { posix } from 'node:path'
import { isLanguage } from '../../kernel/languages.ts'
import { readFrontMatter } from '../front-matter/front-matter.ts'
import type { MetadataTable } from '../front-matter/parse-metadata.ts'
import type { SourceFile } from '../source/file-names.ts'
import { inferContentType, skipReasons, readConfig, relativeTo } from './site.ts'
import type {
  PermalinkValues,
  ClassifiedFile,
  SiteDetection,
  Site,
  SiteFolder,
  SiteFile,
} from './site.ts'
import { slugFromFile } from '../front-matter/post-paths.ts'
import {
  withDefaults,
  readNames,
  isTrue,
  getList,
  getTable,
  getString,
} from '../front-matter/accessors.ts'
import { markUnpublished } from '../front-matter/publication.ts'
import { slugFromImportedName } from '../../../buckets/names.ts'
import { createFeedIds, matchesGlob } from './patterns.ts'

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
}

export interface SectionOptions {
  readonly detection: SiteDetection
  readonly zone?: string | undefined
  readonly author?: string | undefined
  readonly roots: readonly ContentRoot[]
  readonly languages: Languages
  readonly postFolders?: ReadonlySet<string>
  readonly areAllPosts?: boolean
  /**
   * Front matter that a file inherits from its sections and the configuration.
   *
   * @param path - relative to the content folder. @param file - relative to the imported folder.
   */
  readonly inherited?: (path: string, language: string | undefined, file: string) => MetadataTable
  /** The old URL, without a slash at its beginning. */
  readonly buildUrl: (
    location: SectionLocation,
    permalinkValues: PermalinkValues,
  ) => string | undefined
}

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

  const classify = (text: SiteFile): ClassifiedFile | string => {
    const at = locateInRoots(text.path, options)
    if (at === undefined) return skipReasons.outside
    const folders = at.path.split('/').slice(0, -1)
    const isIndex = /^index\.\w+$/i.test(posix.basename(at.path))
    const isSection = /^_index\.\w+$/i.test(posix.basename(at.path))
    if (isSection && text.body.trim() === '') return skipReasons.lists
    const isPart = listAncestors(at.path).some((folder) => folder !== '' && leaves.has(folder))
    if (isPart && !isIndex) return skipReasons.parts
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
    const kind = isSection ? 'page' : defaultKind
    const hasTemplate = declared.has('layout') || declared.has('template')
    if (kind === 'page' && hasTemplate && text.body.trim() === '') return skipReasons.templates
    return {
      metadata,
      kind,
      path: isSection && folders.length === 0 ? 'home.md' : at.path,
      language,
      buildUrl: (permalinkValues) =>
        isSection
          ? folders.join('/')
          : options.buildUrl({ folders, name, language }, permalinkValues),
    }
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
function locateInRoots(
  path: string,
  { roots, languages }: SectionOptions,
): LocalizedPath | undefined {
  const [root] = roots
    .filter(({ folder }) => relativeTo(folder, path) !== undefined)
    .sort((a, b) => b.folder.length - a.folder.length)
  if (root === undefined) return undefined
  const inner = [root.within, relativeTo(root.folder, path)].filter(Boolean).join('/')
  if (root.language === undefined) return splitLanguage(inner, languages)
  const language = root.language === languages.first ? undefined : root.language
  return { path: splitLanguage(inner, languages).path, language }
}

/** Front matter of each `_index.md`, by the folder's path in `root`. */
export async function readSectionMetadata(
  { files, readData }: SiteFolder,
  root: string,
): Promise<ReadonlyMap<string, MetadataTable>> {
  const sectionMetadata = new Map<string, MetadataTable>()
  const start = root === '' ? '' : `${root}/`
  for (const { path } of files) {
    if (!path.startsWith(start) || !/^_index(?:\.[\w-]+)?\.\w+$/i.test(posix.basename(path)))
      continue
    const read = readFrontMatter((await readData(path)) ?? '')
    const folder = parentFolder(path.slice(start.length))
    if (read.kind === 'metadata')
      sectionMetadata.set(
        folder,
        withDefaults(sectionMetadata.get(folder) ?? new Map(), read.metadata),
      )
  }
  return sectionMetadata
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
export type LocalizedPath = { readonly path: string; readonly language: string | undefined }

/** @param path - relative to the content folder. */
export function splitLanguage(path: string, { known, first }: Languages): LocalizedPath {
  const [, name = '', suffix = '', extension = ''] = languageSuffix.exec(path) ?? []
  const [, folder = '', rest = ''] = /^([^/]*)\/(.*)$/s.exec(path) ?? []
  const isSuffix = known.has(suffix.toLowerCase())
  const code = (isSuffix ? suffix : folder).toLowerCase()
  if (!known.has(code)) return { path, language: undefined }
  return { path: isSuffix ? name + extension : rest, language: code === first ? undefined : code }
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
  const sections = await readSectionMetadata(folder, 'content')
  const ignored = getList(config.table, 'ignored_content').flatMap(readNames)
  const isHidden = (path: string): string | undefined => {
    const draft = listAncestors(path).find((item) => isTrue(sections.get(item)?.get('draft')))
    if (draft !== undefined) return `its section ${draft} is a draft`
    const pattern = ignored.find(
      (item) => matchesGlob(item, path) || matchesGlob(`**/${item}`, path),
    )
    return pattern === undefined ? undefined : `it matches ignored_content: ${pattern}`
  }
  const site = sectionSite(folder.files, {
    inherited: (path) => markUnpublished(new Map(), isHidden(path)),
    detection: { origin: config.path, text: `detected a Zola site${config.problem}` },
    author: parseAuthorName(getString(config.table, 'author') ?? ''),
    roots: [{ folder: 'content', language: undefined }],
    languages: { known, first },
    buildUrl: ({ folders, name, language }, { slug }) =>
      [
        language ?? '',
        ...folders.map(slugFromImportedName),
        slug || slugFromFile(`${name}.md`),
      ].join('/'),
  })
  return { ...site, hasTags: true, ...createFeedIds(getString(config.table, 'base_url')) }
}

/** Extracts the name from RSS's author format: `ann@example.org (Ann Bee)`. */
function parseAuthorName(author: string): string {
  const [, name = author] = /^\S+@\S+\s+\((.+)\)$/.exec(author) ?? []
  return /^\S+@\S+$/.test(name) ? '' : name
}
