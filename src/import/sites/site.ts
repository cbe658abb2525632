/**
 * What a site generator knows of a text beyond the text itself: whether it is a post, a page or neither, defaults for
 * its front matter, and its old address.
 *
 *     hugo.toml, _config.yml, posts/posts.json … ──open──▶ Site ──place(text)──▶ ClassifiedText
 *
 * Invariant: no code of a site is run. Configurations in JavaScript or Python are searched for plain values.
 */

import type { PostKind } from '../../../buckets/post-fields.ts'
import { readHead, type FrontMatter, type HeadTable } from '../front-matter/head-values.ts'
import type { Dialect } from '../text/dialects.ts'
import type { SourceFolder } from '../source/source-folder.ts'
import { dateOfPlace, statedDate } from '../front-matter/text-date.ts'
import { isHtmlName } from '../source/text-names.ts'

/** A text of a site, as read from its file. */
export interface SiteText {
  /** Relative to the imported folder. */
  readonly path: string
  /** Its front matter; undefined: it has none. */
  readonly head: HeadTable | undefined
  readonly body: string
}

export interface ClassifiedText {
  /** Its front matter, with the site's defaults for what it does not say. */
  readonly head: HeadTable
  readonly kind: PostKind
  /** The path for reading name and date: without the generator's folders and a language suffix. */
  readonly path: string
  /** Set where it is not the site's default language. */
  readonly language?: string | undefined
  /** The old address; absent or undefined where it cannot be derived. */
  address?(facts: AddressFacts): string | undefined
}

/** What an old address is made of. */
export interface AddressFacts {
  readonly title: string
  /** The slug that front matter gives; may be empty. */
  readonly slug: string
  /** Local date and time, ISO 8601 without a zone; undefined: no date. */
  readonly written: string | undefined
}

export interface SeenSite {
  /** The file by which it was recognised. */
  readonly origin: string
  readonly text: string
}

export interface Site {
  /** Which generator was recognised, for the report. */
  readonly seen: SeenSite
  /** Liquid tags are processed before Markdown, also within code. */
  readonly isLiquid?: boolean
  /** Its configuration, as far as texts show it: `{{ site.email }}`. */
  readonly values?: HeadTable
  /** Its program processes `{% … %}` in texts. */
  readonly hasTags?: boolean
  /** How its Markdown differs. */
  readonly dialect?: Dialect
  /** Its Markdown is pandoc's. */
  readonly isPandoc?: boolean
  /** Brackets around a name are a link, as in a vault. */
  readonly hasWikiLinks?: boolean
  /** An Obsidian vault: notes link to each other by name. */
  readonly isVault?: boolean
  /** Reads front matter of another kind. @returns undefined for one with the usual kind, or none. */
  readonly readHead?: (text: string, path: string) => FrontMatter | undefined
  /** IANA name of the zone for times without one. */
  readonly zone?: string | undefined
  /** Who wrote the posts that name no author. */
  readonly author?: string | undefined
  /** What its feeds called the post at an old address. Absent: not known. @param day - `2013-03-11`, local. */
  readonly feedIdAt?: (address: string, day: string) => string | undefined
  /** @returns a text where the file is neither post nor page: what it is instead, in the plural. */
  place(text: SiteText): ClassifiedText | string
}

/** The folder's files, as far as a site needs them. */
export type SiteFolder = Pick<SourceFolder, 'files' | 'dataFiles' | 'readData' | 'readText'>

/** Returns undefined for the folder of another program. */
export type OpenSite = (folder: SiteFolder) => Promise<Site | undefined> | Site | undefined

/** Folders in which blogs keep their posts. */
const blogFolder =
  /^_?(?:blogs?|posts?|articles?|news|notes?|journal|diary|weblog|entries|essays|writings?|stories|til)$/i

export const isBlogFolder = (name: string): boolean => blogFolder.test(name)

/**
 * A text is a page if it is on the first level, has no date in its address, and other posts have folders; or if it has
 * no date at all, and no folder above it has the name of a blog.
 *
 * @param folders - those above the text, and `path`: both relative to the content folder.
 * @param site.postFolders - in lower case: folders that the site's configuration names.
 */
export function kindOf(
  folders: readonly string[],
  path: string,
  head: HeadTable,
  site: { readonly hasFolders: boolean; readonly postFolders?: ReadonlySet<string> } = {
    hasFolders: true,
  },
): PostKind {
  const isOfDay = dateOfPlace(head, path) !== undefined
  const isDated = isOfDay || statedDate(head) !== undefined
  if (folders.length === 0) return isOfDay || (isDated && !site.hasFolders) ? 'post' : 'page'
  const isOfBlog = folders.some(
    (folder) => blogFolder.test(folder) || site.postFolders?.has(folder.toLowerCase()) === true,
  )
  return isOfBlog || isDated ? 'post' : 'page'
}

/** Reasons for not importing a file, as counted in the report. */
export const leftOut = {
  headless: 'files of HTML or plain text that have no front matter',
  copies: 'copies, whose names differ only in how accents are stored',
  sources: 'sources of texts that lie beside them',
  outside: 'files that are no texts of the site',
  lists: 'lists of posts, which this blog makes itself',
  contents: 'tables of contents',
  errors: 'pages for errors',
  parts: 'texts that are parts of other pages',
  templates: 'pages that templates make',
  forms: 'templates for new notes',
  drawings: 'drawings, boards and tables that a plugin shows',
} as const

/** A table of contents of GitBook or mdBook, or what Docsify and wikis show beside all pages. */
export function isContents(path: string, body: string): boolean {
  return (
    /(?:^|\/)_(?:sidebar|navbar|coverpage|footer)\.md$/i.test(path) ||
    (/(?:^|\/)SUMMARY\.md$/.test(path) &&
      /\]\([^)]*\.md\b/.test(body) &&
      !/^\s*[^\s#*+[-]/m.test(body))
  )
}

/** Whether an HTML page contains template code beyond its own text. */
export function isTemplate(path: string, body: string): boolean {
  return (
    isHtmlName(path) &&
    /\{%-?\s*(?:for|include\w*|assign|capture|paginate|layout|render|block|extends|if)\b/.test(body)
  )
}

export interface SiteConfig {
  readonly path: string
  readonly table: HeadTable
  /** Why it cannot be read, as the end of a sentence; else empty. */
  readonly problem: string
}

/** Reads the first of these files that exists. */
export async function readConfig(
  folder: SiteFolder,
  paths: readonly string[],
): Promise<SiteConfig | undefined> {
  const found = await firstOf(folder, paths)
  if (found === undefined) return undefined
  const { path, text } = found
  const language = /\.toml$/i.test(path) ? 'TOML' : /\.json$/i.test(path) ? 'JSON' : 'YAML'
  const read = readHead(text, language)
  if (read.kind === 'head') {
    const [odd] = read.odd ?? []
    const problem = odd === undefined ? '' : `; lines of it cannot be read as YAML (${odd})`
    return { path, table: read.head, problem }
  }
  const why = read.kind === 'prose' ? 'it holds no names with values' : read.reason
  return { path, table: new Map(), problem: `; it cannot be read, and was not used (${why})` }
}

export interface DataFile {
  readonly path: string
  readonly text: string
}

/** The first of these files that exists. */
export async function firstOf(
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
export const plainFolder = (folder: string = ''): string =>
  folder.replace(/^(?:\.?\/)+|^\.$|\/+$/g, '')

/** The path relative to a folder; undefined for one outside of it. @param folder - empty: the imported one. */
export function pathBelow(folder: string, path: string): string | undefined {
  if (folder === '') return path
  return path.startsWith(`${folder}/`) ? path.slice(folder.length + 1) : undefined
}

/** The names that a configuration in JavaScript may have. */
export const scriptNames = (name: string): readonly string[] =>
  ['js', 'ts', 'mjs', 'mts', 'cjs'].map((ending) => `${name}.${ending}`)
