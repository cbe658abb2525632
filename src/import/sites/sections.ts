/**
 * Sites whose folders are sections (Hugo, Zola): `_index.md` is the page of a section, `index.md` makes its folder a
 * single page, and a language is a suffix of a file name or a folder.
 */

import { posix } from 'node:path'
import { readFrontMatter } from '../front-matter/front-matter.ts'
import type { HeadTable } from '../front-matter/head-values.ts'
import type { SourceFile } from '../source/text-names.ts'
import { kindOf, leftOut, readConfig, pathBelow } from './site.ts'
import type { AddressFacts, ClassifiedText, SeenSite, Site, SiteFolder, SiteText } from './site.ts'
import { slugOfFile } from '../front-matter/addresses.ts'
import { withDefaults, namesOf, isYes, listAt, tableAt, textAt } from '../front-matter/names.ts'
import { withReason } from '../front-matter/publication.ts'
import { slugOfName } from '../../../buckets/names.ts'
import { feedIdsBelow, fits } from './patterns.ts'

export interface TextRoot {
  /** Empty for the imported folder itself. */
  readonly folder: string
  /** The language of all its content. Undefined if it is set per file. */
  readonly language: string | undefined
  /** The mount target inside the content folder, if any. */
  readonly within?: string
}

/** `content/blog/2020/hello/index.md` is `hello` in the folders `blog`, `2020`. */
export interface SectionPlace {
  readonly folders: readonly string[]
  /** File name without its ending; for `index.md` that of the folder. */
  readonly name: string
  readonly language: string | undefined
}

export interface SectionOptions {
  readonly seen: SeenSite
  readonly zone?: string | undefined
  readonly author?: string | undefined
  readonly roots: readonly TextRoot[]
  readonly languages: Languages
  readonly postFolders?: ReadonlySet<string>
  readonly areAllPosts?: boolean
  /**
   * Front matter that a text inherits from its sections and the configuration.
   *
   * @param path - relative to the content folder. @param file - relative to the imported folder.
   */
  readonly inherited?: (path: string, language: string | undefined, file: string) => HeadTable
  /** The old address, without a slash at its beginning. */
  readonly address: (place: SectionPlace, facts: AddressFacts) => string | undefined
}

export function sectionSite(files: readonly SourceFile[], options: SectionOptions): Site {
  const found = files.flatMap(({ path }) => placeIn(path, options) ?? [])
  /** Leaf bundles: folders that form a single page, including any other files in them. */
  const leaves = new Set(
    found.flatMap(({ path }) =>
      /^index\.\w+$/i.test(posix.basename(path)) ? [folderOf(path)] : [],
    ),
  )
  const hasFolders = found.some(
    ({ path }) => !/^_?index\.\w+$/i.test(posix.basename(path)) && path.includes('/'),
  )

  const place = (text: SiteText): ClassifiedText | string => {
    const at = placeIn(text.path, options)
    if (at === undefined) return leftOut.outside
    const folders = at.path.split('/').slice(0, -1)
    const isIndex = /^index\.\w+$/i.test(posix.basename(at.path))
    const isSection = /^_index\.\w+$/i.test(posix.basename(at.path))
    if (isSection && text.body.trim() === '') return leftOut.lists
    const isPart = foldersAbove(at.path).some((folder) => folder !== '' && leaves.has(folder))
    if (isPart && !isIndex) return leftOut.parts
    const name = isIndex ? (folders.pop() ?? 'home') : posix.basename(at.path).replace(/\.\w+$/, '')
    const { language } = at
    const own: HeadTable = text.head ?? new Map()
    const head = withDefaults(own, options.inherited?.(at.path, language, text.path) ?? new Map())
    const usual =
      options.areAllPosts === true
        ? 'post'
        : kindOf(folders, at.path, head, { ...options, hasFolders })
    const kind = isSection ? 'page' : usual
    const isOfTemplate = own.has('layout') || own.has('template')
    if (kind === 'page' && isOfTemplate && text.body.trim() === '') return leftOut.templates
    return {
      head,
      kind,
      path: isSection && folders.length === 0 ? 'home.md' : at.path,
      language,
      address: (facts) =>
        isSection ? folders.join('/') : options.address({ folders, name, language }, facts),
    }
  }
  return { seen: options.seen, zone: options.zone, author: options.author, place }
}

/** The innermost of nested roots counts. */
function placeIn(path: string, { roots, languages }: SectionOptions): TextLanguage | undefined {
  const [root] = roots
    .filter(({ folder }) => pathBelow(folder, path) !== undefined)
    .sort((a, b) => b.folder.length - a.folder.length)
  if (root === undefined) return undefined
  const inner = [root.within, pathBelow(root.folder, path)].filter(Boolean).join('/')
  if (root.language === undefined) return languageOf(inner, languages)
  const language = root.language === languages.first ? undefined : root.language
  return { path: languageOf(inner, languages).path, language }
}

/** Front matter of each `_index.md`, by the folder's path in `root`. */
export async function sectionHeads(
  { files, readData }: SiteFolder,
  root: string,
): Promise<ReadonlyMap<string, HeadTable>> {
  const heads = new Map<string, HeadTable>()
  const start = root === '' ? '' : `${root}/`
  for (const { path } of files) {
    if (!path.startsWith(start) || !/^_index(?:\.[\w-]+)?\.\w+$/i.test(posix.basename(path)))
      continue
    const read = readFrontMatter((await readData(path)) ?? '')
    const folder = folderOf(path.slice(start.length))
    if (read.kind === 'head')
      heads.set(folder, withDefaults(heads.get(folder) ?? new Map(), read.head))
  }
  return heads
}

/** Lists a file's ancestor folders, starting with the root (`""`). */
export function foldersAbove(path: string): readonly string[] {
  const parts = path.split('/').slice(0, -1)
  return ['', ...parts.map((_, depth) => parts.slice(0, depth + 1).join('/'))]
}

function folderOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')))
}

/* Translations are marked by a suffix (`hello.de.md`) or a folder (`de/hello.md`). */

/** Codes may be long: `es-419`, `zh-hant-tw`, `english`. */
const marked = /^(.+)\.([^./]{1,35})(\.\w{1,12})$/

export interface Languages {
  /** In lower case. */
  readonly known: ReadonlySet<string>
  /** The default language. */
  readonly first: string
}

/** A path without its language suffix or folder. `language` is undefined for the default language. */
export type TextLanguage = { readonly path: string; readonly language: string | undefined }

/** @param path - relative to the content folder. */
export function languageOf(path: string, { known, first }: Languages): TextLanguage {
  const [, name = '', suffix = '', ending = ''] = marked.exec(path) ?? []
  const [, folder = '', rest = ''] = /^([^/]*)\/(.*)$/s.exec(path) ?? []
  const isSuffix = known.has(suffix.toLowerCase())
  const code = (isSuffix ? suffix : folder).toLowerCase()
  if (!known.has(code)) return { path, language: undefined }
  return { path: isSuffix ? name + ending : rest, language: code === first ? undefined : code }
}

/** Infers languages from the suffixes of files that also exist without a suffix. */
export function languagesSeen(paths: readonly string[]): ReadonlySet<string> {
  const all = new Set(paths)
  const seen = new Set<string>()
  for (const path of paths) {
    const [, name = '', code = '', ending = ''] = marked.exec(path) ?? []
    if (all.has(name + ending) && isLanguage(code)) seen.add(code.toLowerCase())
  }
  return seen
}

const names = new Intl.DisplayNames(['en'], { type: 'language', fallback: 'none' })

function isLanguage(code: string): boolean {
  try {
    return code !== '' && names.of(code) !== undefined
  } catch {
    return false
  }
}

/*
 * Zola: `content/`, its sections and languages. Transparent sections need nothing, as here one list shows all posts.
 * Source: getzola.org/documentation/content (section, page, multilingual), getzola.org/documentation/templates/feeds.
 */

export async function openZola(folder: SiteFolder): Promise<Site | undefined> {
  const config = await readConfig(folder, ['zola.toml', 'config.toml'])
  if (config?.table.has('base_url') !== true) return undefined
  const first = (textAt(config.table, 'default_language') ?? 'en').toLowerCase()
  const known = new Set([...(tableAt(config.table, 'languages')?.keys() ?? []), first])
  const sections = await sectionHeads(folder, 'content')
  const ignored = listAt(config.table, 'ignored_content').flatMap(namesOf)
  const isHidden = (path: string): string | undefined => {
    const draft = foldersAbove(path).find((each) => isYes(sections.get(each)?.get('draft')))
    if (draft !== undefined) return `its section ${draft} is a draft`
    const pattern = ignored.find((each) => fits(each, path) || fits(`**/${each}`, path))
    return pattern === undefined ? undefined : `it matches ignored_content: ${pattern}`
  }
  const site = sectionSite(folder.files, {
    inherited: (path) => withReason(new Map(), isHidden(path)),
    seen: { origin: config.path, text: `detected a Zola site${config.problem}` },
    author: nameIn(textAt(config.table, 'author') ?? ''),
    roots: [{ folder: 'content', language: undefined }],
    languages: { known, first },
    address: ({ folders, name, language }, { slug }) =>
      [language ?? '', ...folders.map(slugOfName), slug || slugOfFile(`${name}.md`)].join('/'),
  })
  return { ...site, hasTags: true, ...feedIdsBelow(textAt(config.table, 'base_url')) }
}

/** Extracts the name from RSS's author format: `ann@example.org (Ann Bee)`. */
function nameIn(author: string): string {
  const [, name = author] = /^\S+@\S+\s+\((.+)\)$/.exec(author) ?? []
  return /^\S+@\S+$/.test(name) ? '' : name
}
