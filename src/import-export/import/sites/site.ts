/**
 * The interface to a site generator's rules: whether a file is a post, a page or neither, its front matter defaults,
 * and its old URL.
 *
 *     hugo.toml, _config.yml, posts/posts.json … ──open──▶ Site ──classify(file)──▶ ClassifiedFile
 *
 * Invariants: a site's code is never executed. A setting has a value, is unset or is unknown, and a page that an
 * unknown setting may hide is a draft when it is first imported.
 */

import type { PostKind } from '../../../../buckets/posts/fields/post-fields.ts'
import {
  isTable,
  parseMetadata,
  type FrontMatter,
  type MetadataTable,
  type MetadataValue,
} from '../front-matter/parse-metadata.ts'
import type { Dialect } from '../text/dialects.ts'
import type { SourceFolder } from '../source/source-folder.ts'
import { dateFromLocation, findDateField, resolvePostDate } from '../front-matter/post-date.ts'
import { mayExclude } from '../front-matter/publication.ts'
import type { OldFeed } from './feeds.ts'

/** A parsed content file. */
export interface SiteFile {
  /** Relative to the imported folder. */
  readonly path: string
  /** Undefined if the file has no front matter. */
  readonly metadata: MetadataTable | undefined
  /** The source of `metadata`. */
  readonly frontMatter?: string
  readonly body: string
  /** The time of the import, for rules that hide future or expired posts. */
  readonly nowMs?: number
}

export interface ClassifiedFile {
  /** The front matter, merged with the site's defaults. */
  readonly metadata: MetadataTable
  readonly kind: PostKind
  /** The path from which the name and date are derived. It excludes the generator's folders and any language suffix. */
  readonly path: string
  /** Set if it is not the site's default language. */
  readonly language?: string | undefined
  /** The image that the generator uses for link previews if the front matter names none. */
  readonly previewImage?: string | undefined
  /** The URL to which the old one redirected. */
  readonly redirectTo?: string | undefined
  /** The old URL; absent or undefined if it cannot be derived. */
  buildUrl?(permalinkValues: PermalinkValues): string | undefined
  /** Further URLs that led to the post, or may have, depending on how the site was built. */
  listOtherUrls?(permalinkValues: PermalinkValues): readonly string[]
}

/** The values that permalink patterns can use. */
export interface PermalinkValues {
  readonly title: string
  /** The slug that front matter gives; may be empty. */
  readonly slug: string
  /** The local time in ISO 8601 without a zone. Undefined if the post has no date. */
  readonly localTime: string | undefined
}

export interface SiteDetection {
  /** The file that identified the generator. */
  readonly origin: string
  readonly text: string
}

export interface Site {
  /** Which generator was recognised, for the report. */
  readonly detection: SiteDetection
  /** Liquid tags are processed before Markdown, also within code. */
  readonly isLiquid?: boolean
  /** The shortcodes of Hugo and Zola are processed before Markdown, also within code. */
  readonly hasShortcodes?: boolean
  /** Jekyll's Liquid has integer arithmetic, and its YAML reads `yes` and `no` as booleans. */
  readonly isRubyLiquid?: boolean
  /** The configuration values available to templates, as in `{{ site.email }}`. */
  readonly values?: MetadataTable
  /** Further template variables. Values that a script computes are missing. */
  readonly globals?: MetadataTable
  /** Whether the generator processes `{% … %}` in content. */
  readonly hasTags?: boolean
  /** Paired shortcodes that never print their content. */
  readonly hidingTags?: readonly string[]
  /** How the site's Markdown differs from CommonMark. */
  readonly dialect?: Dialect
  /** Whether the site uses pandoc's Markdown. */
  readonly isPandoc?: boolean
  /** Whether `[[name]]` is a link. */
  readonly hasWikiLinks?: boolean
  /** An Obsidian vault: notes link to each other by name. */
  readonly isVault?: boolean
  /**
   * Parses a custom front matter format.
   * @returns undefined to use the standard parser.
   */
  readonly readMetadata?: (text: string, path: string, basePath?: string) => FrontMatter | undefined
  /** IANA name of the zone for times without one. */
  readonly zone?: string | undefined
  /** The default language of posts. */
  readonly language?: string | undefined
  /** The default author. */
  readonly author?: MetadataValue | undefined
  /** The old site's URL, which may have a path. */
  readonly url?: string | undefined
  /** Whether the generator put the base path before links that start with a slash. */
  readonly addsBasePath?: boolean
  /** Whether `buildUrl` interprets front matter itself. Otherwise `permalink`, `url` or `path` replaces its result. */
  readonly readsPermalinks?: boolean
  /** Configured folders whose files were published unchanged, each with the path at which it was served. */
  readonly staticFolders?: readonly (readonly [folder: string, path: string])[]
  /** The paths that translations of a file would have, if they share the files beside them with it. */
  readonly listTranslationPaths?: (path: string) => readonly string[]
  /** Configured folders of layouts and partials, whose files are not pages. */
  readonly templateFolders?: readonly string[]
  readonly feeds?: readonly OldFeed[]
  /**
   * Derives a post's id in the old feeds from its old URL.
   * @param day - the local date, such as `2013-03-11`.
   */
  readonly buildFeedId?: (url: URL, day: string) => string
  /** @returns a skip reason if the file is neither a post nor a page. */
  classify(text: SiteFile): ClassifiedFile | string
}

/** The subset of `SourceFolder` that site detection needs. */
export type SiteFolder = Pick<
  SourceFolder,
  'paths' | 'files' | 'dataFiles' | 'readData' | 'find' | 'isLink'
>

/** Returns undefined if the folder does not belong to this generator. */
export type OpenSite = (folder: SiteFolder) => Promise<Site | undefined> | Site | undefined

/** Folders in which blogs keep their posts. */
const blogFolder =
  /^_?(?:blogs?|posts?|articles?|news|notes?|journal|diary|weblog|entries|essays|writings?|stories|til)$/i

export const isBlogFolder = (name: string): boolean => blogFolder.test(name)

/**
 * Decides between post and page. A top-level file is a post if its URL has a date, or if it is dated and the site has
 * no subfolders. Any other file is a post if it is dated or inside a blog folder.
 *
 * @param folders - the file's ancestors. Like `path`, they are relative to the content folder.
 * @param site.postFolders - the configured post folders, in lower case.
 */
export function inferContentType(
  folders: readonly string[],
  path: string,
  metadata: MetadataTable,
  site: { readonly hasFolders: boolean; readonly postFolders?: ReadonlySet<string> } = {
    hasFolders: true,
  },
): PostKind {
  const hasDateInPath = dateFromLocation(metadata, path) !== undefined
  const isDated = hasDateInPath || findDateField(metadata) !== undefined
  if (folders.length === 0) return hasDateInPath || (isDated && !site.hasFolders) ? 'post' : 'page'
  const isInBlogFolder = folders.some(
    (folder) => blogFolder.test(folder) || site.postFolders?.has(folder.toLowerCase()) === true,
  )
  return isInBlogFolder || isDated ? 'post' : 'page'
}

/** Reasons for not importing a file, as counted in the report. */
export const skipReasons = {
  noFrontMatter: 'HTML or plain text files without front matter',
  copies: 'duplicates whose names differ only in Unicode normalisation',
  sources: 'source files whose rendered output is imported instead',
  outside: 'files outside the site content',
  languages: 'files that are not in the contentDir of any language',
  lists: 'listing pages, which Ringpost generates',
  contents: 'tables of contents',
  redirects: 'pages that only redirect to another URL',
  errors: 'error pages',
  parts: 'partials of other pages',
  layouts: 'layouts and other templates',
  templates: 'template-generated pages',
  forms: 'templates for new notes',
  drawings: 'plugin drawings, boards and tables',
} as const

/** Whether a file is a GitBook or mdBook table of contents, or a Docsify or wiki navigation file. */
export function isNavigationFile(path: string, body: string): boolean {
  return (
    /(?:^|\/)_(?:sidebar|navbar|coverpage|footer)\.md$/i.test(path) ||
    (/(?:^|\/)SUMMARY\.md$/.test(path) &&
      /\]\([^)]*\.md\b/.test(body) &&
      !/^\s*[^\s#*+[-]/m.test(body))
  )
}

/**
 * @param built - the site's languages; empty if they are unknown.
 * @returns the reason if the language was not built.
 */
export function checkLanguage(
  language: string | undefined,
  built: readonly string[],
): string | undefined {
  if (language === undefined || built.length === 0) return undefined
  const isBuilt = built.some((name) => name.toLowerCase() === language.toLowerCase())
  return isBuilt ? undefined : `the site does not build the language ${language}`
}

export const describeUnknown = (setting: string): string =>
  `${setting} is computed${mayExclude}replace the setting with a literal value, and import again`

export const describeUnreadable = (path: string): string =>
  `${path} is unreadable${mayExclude}correct the error, and import again`

/** A future post is imported as scheduled, so what counts is whether a build just after its date includes it. */
export function findBuildTimes({ metadata = new Map(), path, nowMs }: SiteFile): {
  readonly dateMs?: number
  readonly nowMs?: number
} {
  if (nowMs === undefined) return {}
  const { publishedAt } = resolvePostDate(
    metadata,
    path,
    'published',
    { nowMs, changedAtMs: nowMs },
    [],
  )
  const dateMs = publishedAt === null ? nowMs : Date.parse(publishedAt)
  return { dateMs, nowMs: Math.max(nowMs, dateMs + 1) }
}

/** A line of a YAML configuration whose setting can keep a page from being built. */
const hidingSetting =
  /^(?:(?:exclude|ignore|draft|disable)\w*|defaults|skip_render|cascade|module|languages|project|website):/

export interface SiteConfig {
  readonly path: string
  readonly table: MetadataTable
  /** A clause to append to the report if the file is unreadable, or an empty string. */
  readonly problem: string
  /** The file has no key-value pairs. */
  readonly isProse?: boolean
  /** Set if an unreadable part may hide pages. */
  readonly hiddenReason: string | undefined
}

/** Reads the first of these files that exists. */
export async function readConfig(
  folder: SiteFolder,
  paths: readonly string[],
): Promise<SiteConfig | undefined> {
  const found = await readConfigFile(folder, paths)
  if (found === undefined) return undefined
  const { path, text } = found
  if (found.hiddenReason !== undefined) {
    const problem =
      '; the configuration is unreadable and was ignored (check its encoding and size)'
    return { path, table: new Map(), problem, hiddenReason: found.hiddenReason }
  }
  const language = /\.toml$/i.test(path) ? 'TOML' : /\.json$/i.test(path) ? 'JSON' : 'YAML'
  const read = parseMetadata(text, language)
  if (read.kind === 'metadata') {
    const [invalidLine] = read.invalidLines ?? []
    const problem =
      invalidLine === undefined ? '' : `; some lines are not valid YAML (${invalidLine})`
    const mayHide = read.invalidLines?.some((line) => hidingSetting.test(line))
    return {
      path,
      table: read.metadata,
      problem,
      hiddenReason: mayHide ? describeUnreadable(path) : undefined,
    }
  }
  const reason = read.kind === 'prose' ? 'it contains no key-value pairs' : read.reason
  return {
    path,
    table: new Map(),
    problem: `; the configuration is unreadable and was ignored (${reason})`,
    isProse: read.kind === 'prose',
    hiddenReason:
      read.kind === 'broken' && text.trim() !== '' ? describeUnreadable(path) : undefined,
  }
}

/** Merges nested tables. Any other value of `override` replaces that of `base`. */
export function mergeConfig(base: MetadataTable, override: MetadataTable): MetadataTable {
  const merged = new Map(base)
  for (const [name, value] of override) {
    const old = base.get(name)
    merged.set(name, isTable(old) && isTable(value) ? mergeConfig(old, value) : value)
  }
  return merged
}

export interface DataFile {
  readonly path: string
  readonly text: string
  /** Set if the file cannot be decoded, is too large or is outside the folder. `text` is then empty. */
  readonly hiddenReason?: string | undefined
}

/** The first of these files that exists, even if it is unreadable. Use it for any file that can hide pages. */
export async function readConfigFile(
  folder: SiteFolder,
  paths: readonly string[],
): Promise<DataFile | undefined> {
  for (const path of paths) {
    const text = await folder.readData(path)
    if (text !== undefined) return { path, text: text.replaceAll('\r\n', '\n') }
    if ((await folder.find(path)) || folder.isLink?.(path))
      return { path, text: '', hiddenReason: describeUnreadable(path) }
  }
  return undefined
}

/** The first of these files that is readable. */
export async function readFirstFile(
  folder: SiteFolder,
  paths: readonly string[],
): Promise<DataFile | undefined> {
  for (const path of paths) {
    const text = await folder.readData(path)
    if (text !== undefined) return { path, text }
  }
  return undefined
}

/** `./content/` is `content`, and `.` is empty. */
export const normalizeFolder = (folder: string = ''): string =>
  folder.replace(/^(?:\.?\/)+|^\.$|\/+$/g, '')

/** Returns the path relative to `folder`, or undefined if it is outside. An empty `folder` is the root. */
export function relativeTo(folder: string, path: string): string | undefined {
  if (folder === '') return path
  return path.startsWith(`${folder}/`) ? path.slice(folder.length + 1) : undefined
}

/** Whether one of the folders contains the path. An empty name matches nothing. */
export const isInFolders = (folders: readonly string[], path: string): boolean =>
  folders.some((folder) => path.startsWith(`${folder}/`))

/** The names that a configuration in JavaScript may have. */
export const scriptNames = (name: string): readonly string[] =>
  ['js', 'ts', 'mjs', 'mts', 'cjs'].map((extension) => `${name}.${extension}`)
