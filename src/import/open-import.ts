/** How the formats of `ringpost import` are told from one another, and what opens them. */

import { existsSync } from 'node:fs'
import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { ArchiveError } from '../export/archive.ts'
import { openZip } from '../export/zip-reader.ts'
import type { Downloads } from '../kernel/ports.ts'
import { importAll, type ImportOptions, type ImportReport } from './run/import-run.ts'
import { decoderOf, isEncoding } from './source/decode-text.ts'
import { fetchNothing, openFetchedMedia } from './source/fetched-media.ts'
import { SourceError, type ImportFormat, type ImportSource } from './source/import-source.ts'
import type { FormatOptions } from './source/resolve-files.ts'
import { isMarkdownName, isTextName } from './source/text-names.ts'
import { xmlFiles, firstBytes, beginningBytes } from './source/xml-files.ts'
import { systemCode } from '../kernel/errors.ts'
import { parseUrl } from '../kernel/text.ts'
import { contentTypeOf, realTypeOf } from '../../buckets/media/file-types.ts'
import { unpackedAlone, isZipName, openFolder } from './source/zip-folder.ts'

export interface SourceOptions extends Omit<FormatOptions, 'fetched'> {
  /** Undefined: told from what the path is. */
  readonly format: ImportFormat | undefined
  /** Files of the old site that are not there are fetched from it; `tell`: only named. Default: neither. */
  readonly fetchMedia?: Downloads | 'tell' | undefined
}

/** An import that is ready to begin. */
export interface OpenedImport {
  /** What the first pass counts. */
  readonly readsIn: ImportSource['readsIn']
  /** What is stored and counted. */
  readonly brings: 'posts' | 'comments'
  /** @throws ImportStoppedError, SourceError */
  run(options: ImportOptions): Promise<ImportReport>
  close(): Promise<void>
}

/** RSS, Atom or JSON Feed, behind what may stand above the first element. */
const feed =
  /^\uFEFF?(?:\s|<\?[^>]*>|<!--(?:(?!-->)[^])*-->|<!DOCTYPE[^>]*>)*(?:<(?:rss|rdf:RDF|feed)[\s>]|\{[^]*jsonfeed\.org\/version)/i

/** A copy of MySQL or MariaDB says so, or has the quotes that no other has. */
const databaseCopy =
  /^\uFEFF?(?:\/\*[^\n]*\n)?-- (?:MySQL|MariaDB) dump\b|^\uFEFF?\s*(?:--|#|\/\*|SET |CREATE |DROP |INSERT |START )[^]*(?:CREATE TABLE|INSERT INTO)[^\n(]*`/i

/** An export of Movable Type begins with names and values, a line, and a part. */
const movableType = /^\s*(?:[A-Z][A-Z ]*:[^\n]*\n)+-----[ \t]*\n(?:BODY|EXTENDED BODY|EXCERPT):/

/** @throws SourceError where the path is nothing to import. */
export async function openImport(path: string, options: SourceOptions): Promise<OpenedImport> {
  const opened: (Pick<ImportSource, 'close'> | undefined)[] = []
  const close = async (): Promise<void> => {
    for (const each of opened.toReversed()) await each?.close?.()
  }
  try {
    const alone = isZipName(path) ? await unpackedAlone(path) : undefined
    opened.push(alone)
    const file = alone?.path ?? path
    const format = options.format ?? (await formatOf(file))
    if (format === 'disqus') {
      const { importDisqus } = await import('./disqus/disqus-run.ts')
      const files = await xmlFiles(file)
      return {
        readsIn: 'bytes',
        brings: 'comments',
        run: (run) => importDisqus(file, files, run),
        close,
      }
    }
    const { fetchMedia } = options
    const fetched =
      fetchMedia === 'tell' ? fetchNothing : fetchMedia && (await openFetchedMedia(fetchMedia))
    opened.push(fetched)
    const open = await formats[format]()
    const source = await open(file, { ...options, fetched, oldSite: siteAddress(options.oldSite) })
    opened.push(source)
    return { readsIn: source.readsIn, brings: 'posts', run: (run) => importAll(source, run), close }
  } catch (error) {
    await close()
    if (error instanceof SourceError) throw error
    if (error instanceof ArchiveError) {
      throw new SourceError(`cannot import ${path}: ${error.message}`, { cause: error })
    }
    const code = systemCode(error) ?? String(error)
    const why =
      code === 'ENOENT' ? 'there is no such file or folder' : `it cannot be read (${code})`
    throw new SourceError(`cannot import ${path}: ${why}`, { cause: error })
  }
}

type Open = (path: string, options: FormatOptions) => Promise<ImportSource>

/** Each is loaded only where it is needed. */
const formats: Readonly<Record<Exclude<ImportFormat, 'disqus'>, () => Promise<Open>>> = {
  markdown: () => Promise.resolve(openMarkdown),
  wxr: async () => (await import('./wordpress/wxr-source.ts')).openWxr,
  blogger: async () => (await import('./blogger/blogger-source.ts')).openBlogger,
  movabletype: async () => (await import('./movable-type/movable-type-source.ts')).openMovableType,
  ghost: async () => (await import('./ghost/ghost-source.ts')).openGhost,
  tumblr: async () => (await import('./tumblr/tumblr-source.ts')).openTumblr,
  livejournal: async () => (await import('./livejournal/livejournal-source.ts')).openLiveJournal,
  writefreely: async () => (await import('./markdown/writefreely-source.ts')).openWriteFreely,
  dotclear: async () => (await import('./database/dotclear.ts')).openDotclear,
  feed: async () => (await import('./feeds/feed-source.ts')).openFeed,
  csv: async () => (await import('./csv/csv-source.ts')).openCsv,
  database: async () => (await import('./database/database-source.ts')).openDatabase,
}

function siteAddress(text: string | undefined): string | undefined {
  if (text === undefined) return undefined
  const address = parseUrl(/^https?:\/\//i.test(text) ? text : `https://${text}`)
  if (address !== undefined) return address.href
  throw new SourceError(`"${text.slice(0, 200)}" is no address of a site, such as blog.example`)
}

async function openMarkdown(path: string, { encoding }: FormatOptions): Promise<ImportSource> {
  const facts = await stat(path)
  if (encoding !== undefined && !isEncoding(encoding)) {
    throw new SourceError(
      `--encoding ${encoding} is not known: windows-1252, windows-1251, gb18030 and shift_jis are, among others`,
    )
  }
  if (facts.isFile() && !isTextName(path) && !isZipName(path)) {
    throw new SourceError(`${path} is no Markdown file (.md, .mdx), and no folder or .zip of them`)
  }
  const { markdownSource } = await import('./markdown/markdown-source.ts')
  return markdownSource(await openFolder(path, encoding))
}

async function formatOf(path: string): Promise<ImportFormat> {
  const facts = await stat(path)
  if (facts.isDirectory()) {
    const names = (await readdir(path)).filter((name) => !name.startsWith('.'))
    if (names.some((name) => ghostName.test(name))) return 'ghost'
    if (await isTumblrFolder(path)) return 'tumblr'
    if (names.some((name) => wordPressFile.test(name))) {
      const { copyNamesIn } = await import('./database/database-source.ts')
      return databaseIn(path, (await copyNamesIn(path)).length > 0)
    }
    // mydumper writes two files for each table.
    if (names.length > 0 && names.every((name) => /\.sql(?:\.gz)?$|^metadata$/i.test(name)))
      return 'database'
    const isOfXml = names.length > 0 && names.every((name) => /\.xml$/i.test(name))
    return isOfXml ? formatOfText(path, await unpackedBeginning(path), true) : 'markdown'
  }
  if (!facts.isFile() || isMarkdownName(path)) return 'markdown'
  const packed = isZipName(path) ? await formatOfZip(path) : undefined
  if (packed !== undefined) return packed
  const bytes = await firstBytes(path)
  if (bytes.length === 0) throw new SourceError(`${path} is empty: there is nothing to import`)
  // A zip that is here is none of our own exports; gzip packs one file alone.
  const isPacked = /^(?:504b0304|1f8b)/.test(bytes.toString('hex', 0, 4))
  return formatOfText(path, isPacked ? await unpackedBeginning(path) : bytes, isPacked)
}

/** The files of a whole site, as backup programs pack them. Its plugins have Markdown files. */
const wordPressFile = /(?:^|\/)wp-(?:config\.php$|includes(?:\/|$)|content\/(?:plugins|themes)\/)/

function databaseIn(path: string, isThere: boolean): 'database' {
  if (isThere) return 'database'
  throw new SourceError(
    `${path} has the files of a WordPress site without its posts, which are in its database: put a copy of that (.sql) among them, or import the file of Tools → Export`,
  )
}

/** @param isPart - the bytes are from a zip, or from a folder of XML files. */
function formatOfText(path: string, bytes: Uint8Array, isPart: boolean): ImportFormat {
  const beginning = decoderOf(bytes).decode(bytes)
  if (/<disqus[\s>]/i.test(beginning)) return 'disqus'
  // Written for Disqus to take: comments alone.
  if (/<dsq:thread_identifier>/.test(beginning) && !beginning.includes('<wp:post_type>'))
    return 'disqus'
  // The feed of such a blog names them, too.
  if (beginning.includes('schemas.google.com/blogger') && /<blogger:type>|kind#/.test(beginning))
    return 'blogger'
  if (/<tumblr\s/.test(beginning)) return 'tumblr'
  if (/<livejournal>/.test(beginning)) return 'livejournal'
  if (databaseCopy.test(beginning)) return 'database'
  const way = adviceFor(beginning)
  if (way !== undefined) throw new SourceError(`${path} cannot be imported: ${way}`)
  if (isPart || /xmlns:wp=|<wp:wxr_version>|wordpress\.org\/export\//.test(beginning)) return 'wxr'
  if (/^\uFEFF?\s*\{\s*"(?:db|meta|data)"\s*:/.test(beginning)) return 'ghost'
  if (/^\uFEFF?\s*\{\s*"username"\s*:/.test(beginning)) return 'writefreely'
  if (feed.test(beginning)) return 'feed'
  if (/^\uFEFF?\/\/\/DOTCLEAR\|[2-9]/.test(beginning)) return 'dotclear'
  if (/^\uFEFF?\s*<(?:\?xml|!DOCTYPE (?!html))/i.test(beginning)) {
    throw new SourceError(
      `${path} is XML, but neither a feed nor an export of WordPress (WXR), Blogger, Tumblr, LiveJournal or Disqus`,
    )
  }
  if (movableType.test(beginning.replace(/\r\n?/g, '\n'))) return 'movabletype'
  if (/\.(?:csv|tsv)$/i.test(path)) return 'csv'
  // For example HTML files that Jekyll made from a WordPress blog.
  if (isTextName(path)) return 'markdown'
  const kind = otherKind(path, bytes)
  throw kind === undefined ? unknown(path) : new SourceError(`${path} is ${kind}`)
}

function unknown(path: string): SourceError {
  return new SourceError(
    `${path} is nothing that is known here: give a folder or .zip of Markdown files, one of them, what another blog program ` +
      'has exported, a copy of its database (.sql), a table (.csv), a saved feed, or an export of Ringpost. docs/import.md lists them',
  )
}

const ghostName = /(?:^|\/)[^/]*\.ghost\.[^/]*\.json$/i

/** A page for each post, and in newer ones a zip of them. */
const tumblrFile = /^(?:[^/]+\/)?posts(?:\/html\/\d+\.html|\.zip)$/

async function isTumblrFolder(path: string): Promise<boolean> {
  const pages = await readdir(join(path, 'posts/html')).catch(() => [])
  return (
    pages.some((name) => tumblrFile.test(`posts/html/${name}`)) ||
    ['posts.zip', 'media'].every((name) => existsSync(join(path, name)))
  )
}

/** @returns undefined for one with XML files, which tell their format. @throws SourceError */
async function formatOfZip(path: string): Promise<ImportFormat | undefined> {
  const zip = await openZip(path).catch(() => undefined)
  await zip?.close()
  const names = zip?.files.map(({ name }) => name) ?? []
  const has = (ending: RegExp): boolean => names.some((name) => ending.test(name))
  if (has(ghostName)) return 'ghost'
  if (has(wordPressFile)) return databaseIn(path, has(/\.sql(?:\.gz)?$/i))
  if (has(/(?:^|\/)feed\.atom$/i)) return 'blogger'
  // Sites have XML files, too: their feeds.
  if (names.some(isMarkdownName)) return 'markdown'
  if (names.some((name) => tumblrFile.test(name))) return 'tumblr'
  if (has(/\.sql$/i)) return 'database'
  if (has(/\.xml$/i)) return undefined
  if (has(/\.json$/i)) return 'ghost'
  if (names.some(isTextName) || has(/\.zip$/i)) return 'markdown'
  throw unknown(path)
}

/** The beginning of the first XML file in a zip; empty if it is damaged: the import of its format reports that. */
async function unpackedBeginning(path: string): Promise<Uint8Array> {
  try {
    const [file] = await xmlFiles(path)
    for await (const chunk of file?.chunks() ?? []) return chunk.subarray(0, beginningBytes)
  } catch (error) {
    if (!(error instanceof SourceError)) throw error
  }
  return new Uint8Array()
}

/* Files in which people have their blogs, and which are not read: what each is, and what to do instead. */

const unread: readonly (readonly [beginning: RegExp, text: string])[] = [
  [
    /^(?:--|\/\*|SET |BEGIN|PRAGMA |DROP |CREATE |INSERT )[^]*(?:CREATE TABLE|INSERT INTO)|^SQLite format/i,
    'it is a database of which only copies by MySQL and MariaDB are read: export the blog with its own program (in WordPress: Tools → Export), or save its feed and import that',
  ],
  [
    /^\/\/\/DOTCLEAR\|[01]/,
    'it is a backup of Dotclear 1: Dotclear 2 reads it, and makes one that can be imported',
  ],
  [
    // 7z and rar, bzip2, xz, zstd, tar.
    /^(?:Rar!|7z\W|BZh\d|\uFFFD7zXZ|\(\uFFFD\/\uFFFD)|^[^]{257}ustar/,
    'it is packed in a way that is not read here: unpack it, and import what was in it',
  ],
  [
    /xmlns:b=["']http:\/\/www\.google\.com\/2005\/gml\/b/,
    'it is the theme of a blog at Blogger, without its posts: there, Settings → Back up content gives them',
  ],
  [/<(?:mysqldump|pma_xml_export)\b/, 'it is a copy of a database as XML: make one as SQL'],
  [
    /schemas\.openxmlformats\.org\/package|urn:oasis:names:tc:opendocument/,
    'it is a file of an office program: save a table of posts as CSV there, and a text as Markdown with pandoc',
  ],
  [
    /<en-export\b/,
    'it is an export of Evernote: the importers of Obsidian and Joplin make Markdown of it, which can be imported',
  ],
  [
    /^\s*\[\s*\{[^]*"(?:create-time|edit-time|:block\/uid)"/,
    'it is an export of Roam as JSON: export it as Markdown',
  ],
  [
    /^package\.json\0/,
    'it is a backup of All-in-One WP Migration: in WordPress, use Tools → Export instead',
  ],
]

/** @param beginning - the first text of a file that is none of the formats that are read. */
function adviceFor(beginning: string): string | undefined {
  return unread.find(([pattern]) => pattern.test(beginning.replace(/^\uFEFF/, '')))?.[1]
}

const media: readonly (readonly [type: string, name: string])[] = [
  ['image/', 'a picture'],
  ['video/', 'a film'],
  ['audio/', 'a sound'],
  ['application/pdf', 'a PDF'],
]
/** Programs of Linux, Windows and macOS. */
const program = /^(?:\x7fELF|MZ[^]{6}|\xcf\xfa\xed\xfe|\xca\xfe\xba\xbe)/

/** What a file without texts is; undefined for one that may be anything. */
function otherKind(path: string, beginning: Uint8Array): string | undefined {
  const type = realTypeOf(beginning) ?? contentTypeOf(path) ?? ''
  const found = media.find(([start]) => type.startsWith(start))
  if (found !== undefined) return `${found[1]}, and no blog: upload it at /admin/media`
  const isProgram = program.test(Buffer.from(beginning.subarray(0, 8)).toString('latin1'))
  return isProgram ? 'a program, and no blog' : undefined
}
