/** Classifies the files of a folder or zip by name: content, data or images. */

import { compareText } from '../../../common/encoding/text.ts'
import { isImagePath } from '../text/links.ts'
import { slugFromImportedName } from '../../../../buckets/names.ts'

/**
 * The Markdown extensions of Jekyll, Hugo, Hexo and Pelican, plus reStructuredText and notebooks, which are converted.
 */
const markdownExtension =
  'mdx?|markdown|markdn|mkdn?|mkdown|mdown|mdwn|mdtxt|mdtext|mdn|text|rmd|rmarkdown|qmd|re?st|ipynb'
/** These files are posts only if they have front matter. `lr` is Lektor's extension. */
const otherExtension = 'html?|xhtml|njk|liquid|txt|lr'

/** Some sites write `hello.html.md`. */
const anyExtension = new RegExp(`(?:\\.html?)?\\.(?:${markdownExtension}|${otherExtension})$`, 'i')
/** Templates for non-HTML output, such as `feed.xml.njk`. */
const nonHtmlTemplate = /\.(?:css|js|json|xml|svg|webmanifest)\.(?:njk|liquid)$/i
const markdown = new RegExp(`\\.(?:${markdownExtension})$`, 'i')
const mentioned = new RegExp(`\\.(?:${markdownExtension})(?![a-z])`, 'i')
const html = /\.(?:html?|xhtml|njk|liquid)$/i
export const database = 'a database'
export const drawing = 'a drawing'
/** Authoring formats that cannot be imported. */
const unsupportedFormats: readonly (readonly [pattern: RegExp, name: string])[] = [
  [/\.org$/i, 'Org mode'],
  [/\.(?:adoc|asciidoc|asc)$/i, 'AsciiDoc'],
  [/\.textile$/i, 'Textile'],
  [/\.(?:wiki|mediawiki|creole)$/i, 'wiki markup'],
  [/\.(?:docx?|odt|rtf|pages)$/i, 'a document'],
  [/\.(?:tex|typ|pdc|pandoc)$/i, 'TeX, Typst or pandoc markup'],
  [/\.(?:canvas|excalidraw)$/i, drawing],
  // Publii stores its posts in SQLite.
  [/\.sqlite3?$/i, database],
]

export function isMarkdownName(path: string): boolean {
  return markdown.test(path)
}

/** Whether the text may contain a link to a Markdown file. */
export function mentionsMarkdown(text: string): boolean {
  return mentioned.test(text)
}

export function isHtmlName(path: string): boolean {
  return html.test(path)
}

export function isCsvName(path: string): boolean {
  return /\.[ct]sv$/i.test(path)
}

export function isTextName(path: string): boolean {
  return anyExtension.test(path) && !nonHtmlTemplate.test(path)
}

export function stripExtension(path: string): string {
  return path.replace(anyExtension, '')
}

/** The last segment of a file or URL path, without its extension. An index file has the name of its folder. */
export function nameFromPath(path: string): string {
  const [file = '', folder] = path.split('/').reverse()
  const name = stripExtension(file.replace(/\.(?:php|aspx?)$/i, ''))
  return folder && indexName.test(file) ? folder : name
}

/** An index file may have a date or a language. SvelteKit and Next.js call it `page`. */
const indexName =
  /^(?:(?:\d{4}-\d\d-\d\d-|_)?index(?:\.(?![jt]s)[a-z]{2}(?:-[a-z]{2,4})?)?(?:\.html)?\.\w+|(?:readme|\+page)\.(?!html)\w+|page\.mdx)$/i

/**
 * `blog/Hello/index.html` → `hello`.
 * @param trim - removes anything else that is not part of the slug.
 */
export const slugFromPath = (path: string, trim = (name: string): string => name): string =>
  slugFromImportedName(trim(nameFromPath(path)))

export interface SourceFile {
  /** Relative to the folder, `/` between its parts. */
  readonly path: string
  /** Why the file cannot be read, for example because it is a folder, a pipe or a link out of the folder. */
  readonly problem?: string
  /** Path of another file whose name differs only in Unicode normalisation. */
  readonly duplicateOf?: string
}

export interface FolderListing {
  /** All regular files, sorted, followed by symbolic links to scripts and data files. */
  readonly paths: readonly string[]
  /** Sorted by path. */
  readonly files: readonly SourceFile[]
  /** Format names of unsupported files, keyed by path. */
  readonly unsupported: ReadonlyMap<string, string>
  /** Paths of data files: some generators read front matter from them. */
  readonly dataFiles: ReadonlySet<string>
  /** Image paths, keyed by file name. The path is empty if the name is ambiguous. */
  readonly images: ReadonlyMap<string, string>
}

/** Whether the file is among the uploads, plugins or themes that accompany a CMS's export. */
export const isInCmsFolder = (path: string): boolean =>
  /(?:^|\/)(?:wp-(?:content|includes|admin)|uploads|content\/(?:images|media|files|themes))\//.test(
    path,
  )

/** Whether the file may be a post of its own, if an export is beside it. */
export const mayBePost = (path: string): boolean =>
  isTextName(path) && !isInCmsFolder(path) && !/^(?:readme|licen[cs]e)\.\w+$/i.test(path)

/** @param name - a file's or folder's name, without its path. */
export function isIgnoredName(name: string): boolean {
  // `_site` is the build output of Jekyll, Eleventy and Quarto.
  return name.startsWith('.') || name === 'node_modules' || name === '_site'
}

/**
 * @param names - paths of regular files.
 * @param unreadable - further files, which are reported.
 */
export function classifyFiles(
  names: Iterable<string>,
  unreadable: readonly SourceFile[] = [],
): FolderListing {
  const files = [...unreadable]
  const unsupported = new Map<string, string>()
  const dataFiles = new Set<string>()
  const images = new Map<string, string>()
  const paths = [...names].sort(compareText)
  for (const path of paths) {
    const [, format] = unsupportedFormats.find(([pattern]) => pattern.test(path)) ?? []
    if (isTextName(path)) files.push({ path })
    else if (
      isCsvName(path) ||
      /(?:^|\/)_?config\b.*\.(?:toml|ya?ml)$|(?:^|\/)_config_[^/]*\.ya?ml$/.test(path) ||
      /\.json$|\.11tydata\.[cm]?js$|(?:^|\/)_data\/[^/]+\.ya?ml$/.test(path)
    )
      dataFiles.add(path)
    else if (format !== undefined) unsupported.set(path, format)
    else if (isImagePath(path)) {
      const name = path.replace(/^.*\//, '')
      images.set(name, images.has(name) ? '' : path)
    }
  }
  files.sort((a, b) => compareText(a.path, b.path))
  return { paths, files: flagDuplicates(files), unsupported, dataFiles, images }
}

/**
 * Two names that differ only in Unicode normalisation have the same post id. A Git repository can contain both if one
 * was created on macOS.
 */
function flagDuplicates(files: readonly SourceFile[]): readonly SourceFile[] {
  const known = new Map<string, string>()
  const problem = "another file's name differs only in Unicode normalisation: rename one of them"
  return files.map((file) => {
    const name = file.path.normalize('NFC')
    const duplicateOf = file.problem === undefined ? known.get(name) : undefined
    if (duplicateOf === undefined) known.set(name, file.path)
    return duplicateOf === undefined ? file : { path: file.path, problem, duplicateOf }
  })
}

/** An export from Ghost's admin, or from `ghost backup`. */
export const ghostName: RegExp = /(?:\.ghost\.|(?:^|\/)content-from-v\d)[^/]*\.json$/i
