/**
 * Finds the images of a Markdown file. Relative paths are resolved next to the file. Paths starting with `/` are
 * resolved in the imported folder and in the generators' static folders. Links to missing or unsupported files are left
 * unchanged.
 */

import { decodeUri } from '../../../common/encoding/text.ts'
import {
  contentTypeFromName,
  extensionForType,
  sniffContentType,
} from '../../../../buckets/media/file-types.ts'
import { limits } from '../../../common/limits.ts'
import { missingFiles, type ImportedFile } from '../source/import-source.ts'
import { importedFile, type FoundFile, type SourceFolder } from '../source/source-folder.ts'
import { stripExtension } from '../source/file-names.ts'
import type { Note } from '../text/notes.ts'
import type { SourceFields } from '../text/source-fields.ts'
import { findDestinations, isImagePath } from '../text/links.ts'
import { getList, getString, getTable } from '../front-matter/accessors.ts'
import { isTable, type MetadataTable } from '../front-matter/parse-metadata.ts'
import type { ClassifiedFile } from '../sites/site.ts'
import { normalizeKeys } from '../front-matter/publication.ts'
import { figureMarkdown } from '../html/figure-markdown.ts'

/** Published at `/` by Hugo and Zola, Astro and Gatsby, Hexo, Docusaurus, Pelican. */
export const rootFolders: readonly string[] = [
  'static/',
  'public/',
  'source/',
  'src/',
  'content/',
  'assets/',
]
/** Usual import aliases of Astro sites for `src/`. */
const importAlias = /^(?:[~@]\/|@(?=assets\/|images\/))/

/**
 * @param path - the Markdown file's path, relative to the folder.
 * @param isVault - Obsidian refers to an image by its name or by a partial path.
 * @returns undefined for external or missing files.
 */
export async function findImage(
  folder: SourceFolder,
  path: string,
  rawTarget: string,
  notes: Note[],
  isVault = false,
): Promise<ImportedFile | undefined> {
  if (/^[a-z][a-z\d+.-]*:|^\/\/|^#/i.test(rawTarget.trim())) return undefined
  const target = rawTarget.replace(importAlias, '/src/')
  const inside = resolveInFolder(path, target)
  const contentType = contentTypeFromName(inside ?? target)
  if (contentType === undefined) return findExtensionless(folder, inside)
  const file = await locateFile(folder, path, target, inside ?? '', isVault)
  if (file === undefined) {
    // A path from the root is usually a URL of the old site, not a file.
    if (target.startsWith('/')) return undefined
    if (inside === undefined) {
      const text = `${target} is outside the folder`
      notes.push({ kind: missingFiles.outside, text })
    } else notes.push({ kind: missingFiles.absent, text: `${target} is missing` })
    return undefined
  }
  if (file.byteLength > limits.mediaBytesMax) {
    const text = `${target} is larger than ${limits.mediaBytesMax} bytes`
    notes.push({ kind: missingFiles.largeImages, text })
    return undefined
  }
  return importedFile(file, contentType)
}

/**
 * Tries the locations that site generators use, most likely first.
 * @param inside - the target's path from the root.
 */
export async function locateFile(
  folder: SourceFolder,
  path: string,
  target: string,
  inside: string,
  isVault: boolean,
): Promise<FoundFile | undefined> {
  const published = (file: string | undefined, site = ''): readonly string[] =>
    file === undefined ? [] : ['', ...rootFolders].map((root) => site + root + file)
  const isRooted = target.startsWith('/')
  const candidates: (string | undefined)[] = isRooted
    ? // The site may be in a subfolder.
      [...published(inside), ...published(inside, /^[^/]+\//.exec(path)?.[0])]
    : // Hexo keeps the files of `trip.md` in `trip/`, and publishes them beside it.
      [inside, assetFolderPath(path, target), staticPath(path, target)]
  if (isVault) candidates.push(byName(folder, target))
  // The post was served at a URL like `/2021/porto/`, where `../../images/a.png` means `/images/a.png`.
  else if (!isRooted)
    candidates.push(...published(resolveInFolder('', target.replace(/^(?:\.\.?\/)*/, '/'))))
  for (const candidate of new Set(candidates)) {
    const file = candidate === undefined ? undefined : await folder.find(candidate)
    if (file !== undefined) return file
  }
  return undefined
}

/** Hugo and Zola publish `static/blog/trip/a.png` beside `content/blog/trip.md`. */
function staticPath(path: string, target: string): string | undefined {
  const url = path.replace(/^((?:[^/]+\/)?)content\//, '$1static/')
  if (url === path) return undefined
  return /\/index\.\w+$/i.test(url) ? resolveInFolder(url, target) : assetFolderPath(url, target)
}

/** An image without an extension (`![Map](map)`) is recognised by its bytes. */
async function findExtensionless(
  folder: SourceFolder,
  inside: string | undefined,
): Promise<ImportedFile | undefined> {
  if (inside === undefined || !/(?:^|\/)[^/.]+$/.test(inside)) return undefined
  const file = await folder.find(inside)
  if (file === undefined || file.byteLength > limits.mediaBytesMax) return undefined
  const contentType = sniffContentType(await file.bytes())
  if (contentType?.startsWith('image/') !== true) return undefined
  return importedFile(file, contentType, `${file.name}.${extensionForType(contentType) ?? ''}`)
}

function byName({ images }: SourceFolder, target: string): string | undefined {
  const name = resolveInFolder('', target) ?? ''
  const path = images.get(name.replace(/^.*\//, ''))
  return path?.endsWith(`/${name}`) === true ? path : undefined
}

function assetFolderPath(path: string, target: string): string | undefined {
  return resolveInFolder(`${stripExtension(path)}/any`, target)
}

/** @returns the target's path in the folder, or undefined if it escapes the folder. */
export function resolveInFolder(path: string, target: string): string | undefined {
  const plain = target.replace(/[?#].*$/s, '').replace(/\\([^\w\s])/g, '$1')
  const decoded = decodeUri(plain)
  const parts = decoded.startsWith('/') ? [] : path.split('/').slice(0, -1)
  for (const part of decoded.split('/')) {
    if (part === '' || part === '.') continue
    // defence: import-path-traversal
    if (part === '..' && parts.length === 0) return undefined
    if (part === '..') parts.pop()
    else parts.push(part)
  }
  return parts.join('/')
}

/** A cover or preview image that is named in the front matter. */
export interface LeadImage {
  readonly target: string
  readonly alt: string
  /** Markdown. */
  readonly caption: string
}

/** Keys are compared without `-` and `_`. */
const coverKeys = [
  ...['heroimage', 'hero', 'coverimage', 'coverimg', 'cover', 'featuredimage', 'featureimage'],
  ...['banner', 'header', 'headerimg', 'headerimage'],
]
const previewKey =
  /^(?:(?:og:?|opengraph|social(?:media)?|share|seo|meta|twitter:?|preview|card|post|main|index|thumbnail)?(?:images?|img)(?:url|src|path)?|socialmediacard|thumb(?:nail)?|teaser|photos?)$/
/** Tables in which generators and plugins expect these keys. */
const settingTables = [
  'params',
  'extra',
  'seo',
  'meta',
  'og',
  'opengraph',
  'social',
  'twitter',
  'header',
]
const sourceNames = ['src', 'url', 'image', 'path', 'feature', 'overlay_image', 'filename']

/**
 * Lists the cover images, and then the images for link previews, which in Ringpost show a post's first image.
 *
 * @param declared - the file's own front matter. A site's default preview, such as its logo, belongs in no post.
 */
export function listLeadImages(
  { metadata, previewImage }: ClassifiedFile,
  declared: MetadataTable,
): readonly LeadImage[] {
  // Hugo themes look for a page resource with this name.
  const resources = getList(metadata, 'resources').filter(
    (item) => isTable(item) && item.get('name') === 'featured-image',
  )
  const fields = new Map([...normalizeKeys(metadata), ['resources', resources]])
  return [
    ...readImages(fields, [
      ...coverKeys,
      'resources',
      ...(isTable(fields.get('image')) ? ['image'] : []),
    ]),
    // In Ringpost's own export, the image for previews is never a cover.
    ...(declared.has('ringpost') ? [] : listImageTables(declared)).flatMap((table) =>
      readImages(table, [...coverKeys, ...[...table.keys()].filter((key) => previewKey.test(key))]),
    ),
    ...(previewImage === undefined ? [] : [{ target: previewImage, alt: '', caption: '' }]),
  ]
}

function listImageTables(declared: MetadataTable, names = settingTables): readonly MetadataTable[] {
  const own = normalizeKeys(declared)
  return [own, ...names.flatMap((name) => getTable(own, name) ?? []).map(normalizeKeys)]
}

/** The image for link previews: one that is named so, or else Hugo's `images` or Jekyll's `image`. */
export function findSocialImage(declared: MetadataTable): string {
  const tables = listImageTables(
    declared,
    settingTables.filter((name) => name !== 'header'),
  ).toReversed()
  const found = [/^(?:og|opengraph|social|share|seo|meta)/, /^images?$/, /^twitter/].flatMap(
    (pattern) =>
      tables.flatMap((table) =>
        readImages(
          table,
          [...table.keys()].filter((key) => pattern.test(key) && previewKey.test(key)),
        ),
      ),
  )
  return found[0]?.target ?? ''
}

/** A value is a path or a table, or a list of these. */
function readImages(fields: MetadataTable, keys: readonly string[]): readonly LeadImage[] {
  return keys.flatMap((key) => {
    const value = getTable(fields, key) ?? getList(fields, key)[0]
    const table = isTable(value) ? value : undefined
    const target =
      table === undefined ? value : sourceNames.map((name) => table.get(name)).find(Boolean)
    if (typeof target !== 'string' || !mayBeImage(target)) return []
    const read = (name: string): string =>
      getString(table, name) ?? getString(fields, key + name) ?? ''
    const caption = ['caption', 'credit'].map(read).filter(Boolean).join(' – ')
    return [{ target: target.trim(), alt: read('alt'), caption }]
  })
}

/** URLs of image services have no extension. */
function mayBeImage(target: string): boolean {
  const path = target.replace(/[?#].*$/s, '')
  return /^https?:\/\/[^/\s]+\/(?:[^\s]*\/)?[^\s/.]+$/i.test(path) || isImagePath(path)
}

/** Puts the first image that exists above the text, unless the body already contains it. */
export async function withLeadImage(
  body: string,
  images: readonly LeadImage[],
  find: (target: string) => Promise<ImportedFile | undefined>,
  used?: SourceFields,
): Promise<string> {
  for (const { target, alt, caption } of images) {
    const file = target.slice(target.lastIndexOf('/') + 1)
    if (findDestinations(body).some((link) => link.target.includes(file))) {
      used?.keep(target)
      return body
    }
    // Some themes resolve the path from the site's root even without a slash.
    for (const item of [target, `/${target}`]) {
      const exists = /^https?:/i.test(item) || (await find(item)) !== undefined
      if (!exists) continue
      used?.keep(target, alt, caption, ...caption.split(' – '))
      return `${figureMarkdown({ source: item, alt, caption })}\n\n${body}`
    }
  }
  return body
}
