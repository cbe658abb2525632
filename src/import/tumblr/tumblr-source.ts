/**
 * Reads a Tumblr export.
 *
 *     posts/posts.xml │ posts.xml │ posts.zip      all posts, including private ones
 *     media/107047312455_0.jpg                     a post's images in order; a single image has no suffix
 *
 * Source: tumblr.com/docs/en/api/v1; exports that people have published.
 */

import { existsSync } from 'node:fs'
import { stat } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { DomUtils } from 'htmlparser2'
import { SourceError, type ImportSource } from '../source/import-source.ts'
import type { FormatOptions } from '../source/resolve-files.ts'
import { openSourceFolder, type FoundFile } from '../source/source-folder.ts'
import { treesOf, type XmlFile } from '../source/xml-files.ts'
import { elementsIn, textIn, type XmlElement } from '../source/xml-records.ts'
import { openFolder, isZipName } from '../source/zip-folder.ts'
import { asWordPressHtml } from '../old-blog/old-post.ts'
import type { OldPost, OldRecord, OldStatus } from '../old-blog/old-post.ts'
import { openOldBlog, type Uploads, type ReadRecords } from '../old-blog/old-blog-source.ts'
import { contentTypeOf } from '../../../buckets/media/file-types.ts'
import { escapeAttribute, escapeText } from '../html/escape-html.ts'
import { pathOf } from '../text/slugs.ts'

const xml = { around: ['tumblr', 'posts'], records: ['post'] }

/** @param path - the export as a folder or zip, or its `posts.xml`. */
export async function openTumblr(path: string, options: FormatOptions): Promise<ImportSource> {
  const { folder, table } = await openExport(path)
  if (table === undefined) {
    await folder.close?.()
    throw new SourceError(
      `${path}: posts.xml is missing, so it is unknown which posts were public. Import the original .zip from Tumblr`,
    )
  }
  const read: ReadRecords = (_blog, listener) =>
    treesOf([fileOf(table)], xml, listener, (tree) => recordsOf(tree, folder))
  return openOldBlog(path, read, options, folder)
}

/** @returns the files of the old site, and the file with all posts. */
async function openExport(
  path: string,
): Promise<{ folder: Uploads; table: FoundFile | undefined }> {
  const tableIn = async (folder: Uploads): Promise<FoundFile | undefined> =>
    (await folder.find('posts/posts.xml')) ?? folder.find('posts.xml')
  const folder = await openFolder(path)
  if (!isZipName(path) && !(await stat(path)).isDirectory()) {
    // Open only the media folder, not everything next to the file.
    const media = [join(path, '../media'), join(path, '../../media')].find((each) =>
      existsSync(each),
    )
    const files = media === undefined ? undefined : await openSourceFolder(media)
    const find: Uploads['find'] = async (name) => files?.find(name.replace(/^media\//, ''))
    return { folder: { find }, table: await folder.find(basename(path)) }
  }
  const table = await tableIn(folder)
  if (table !== undefined || !existsSync(join(path, 'posts.zip'))) return { folder, table }
  const zip = await openFolder(join(path, 'posts.zip'))
  return { folder: { ...zip, find: (name) => folder.find(name) }, table: await tableIn(zip) }
}

const pieceBytes = 262_144

function fileOf(found: FoundFile): XmlFile {
  const chunks = async function* (): AsyncGenerator<Uint8Array> {
    const bytes = await found.bytes()
    for (let at = 0; at < bytes.length; at += pieceBytes) yield bytes.subarray(at, at + pieceBytes)
  }
  return { byteLength: found.byteLength, chunks }
}

async function* recordsOf(post: XmlElement, folder: Uploads): AsyncGenerator<OldRecord> {
  if (post.name !== 'post') return
  yield { kind: 'site', address: post.attribs['url'] ?? '' }
  yield postOf(post, await withOwnFiles(htmlOfPost(post), post.attribs['id'] ?? '', folder))
}

const states: Readonly<Record<string, OldStatus>> = {
  published: 'published',
  draft: 'draft',
  queued: 'scheduled',
  private: 'private',
}

function postOf(element: XmlElement, html: string): OldRecord {
  const { attribs } = element
  const post: OldPost = {
    guid: attribs['url'] ?? '',
    address: attribs['url-with-slug'] ?? '',
    title: titles.map((name) => textIn(element, name)).find((title) => title !== '') ?? '',
    text: asWordPressHtml(html),
    slug: attribs['slug'] ?? '',
    published: {
      utc: (attribs['date-gmt'] ?? '').replace(/ GMT$/, ''),
      local: (attribs['date'] ?? '').replace(/^\w+, /, ''),
    },
    // Any other state is an unpublished reader submission.
    status: states[attribs['state'] ?? 'published'] ?? 'waiting for review',
    terms: elementsIn(element, 'tag').map((tag) => ({ name: DomUtils.textContent(tag).trim() })),
  }
  return { kind: 'post', post }
}

const titles = ['regular-title', 'link-text', 'conversation-title']

/** Renders each of Tumblr's post types as HTML: text, photo, quote, link, chat, audio, video and answer. */
function htmlOfPost(post: XmlElement): string {
  const stated = (name: string): string => textIn(post, name)
  switch ((post.attribs['type'] ?? '').toLowerCase()) {
    case 'photo':
      return photosOf(post) + stated('photo-caption')
    case 'quote':
      return `<blockquote>${stated('quote-text')}</blockquote>\n<p>${stated('quote-source')}</p>`
    case 'link': {
      const url = escapeAttribute(stated('link-url'))
      return `<p><a href="${url}">${stated('link-text') || url}</a></p>\n${stated('link-description')}`
    }
    case 'conversation':
      return linesOf(post) || escapeText(stated('conversation-text')).replace(/\n/g, '<br />')
    case 'audio':
      return `${stated('audio-embed') || stated('audio-player')}\n${stated('audio-caption')}`
    case 'video':
      return `${filmOf(post)}\n${stated('video-caption')}`
    case 'answer':
      return `<blockquote>${stated('question')}</blockquote>\n${stated('answer')}`
    default:
      return stated('regular-body')
  }
}

function photosOf(post: XmlElement): string {
  const set = elementsIn(post, 'photoset').flatMap((photos) => elementsIn(photos, 'photo'))
  return (set.length === 0 ? [post] : set)
    .map((photo) => {
      // The first one is the largest.
      const picture = `<img src="${escapeAttribute(textIn(photo, 'photo-url'))}" />`
      const link = photo === post ? textIn(photo, 'photo-link-url') : ''
      const caption = photo.attribs['caption'] ?? ''
      const shown = link === '' ? picture : `<a href="${escapeAttribute(link)}">${picture}</a>`
      return `<p>${shown}</p>\n${caption === '' ? '' : `<p>${escapeText(caption)}</p>\n`}`
    })
    .join('')
}

function linesOf(post: XmlElement): string {
  return elementsIn(post, 'conversation')
    .flatMap((lines) => elementsIn(lines, 'line'))
    .map((line) => {
      const who = escapeText(line.attribs['label'] ?? '')
      return `<p><b>${who}</b> ${escapeText(DomUtils.textContent(line))}</p>`
    })
    .join('\n')
}

/** Renders an external video as its URL, and a Tumblr-hosted one as a player. */
function filmOf(post: XmlElement): string {
  const source = textIn(post, 'video-source')
  if (/^https?:\S+$/.test(source)) return `<p>${escapeText(source)}</p>`
  const player = textIn(post, 'video-player')
  const [, file] = /<source\s[^<>]*\bsrc="([^"]*)"/.exec(player) ?? []
  return file === undefined ? player : `<video src="${file}" controls></video>`
}

const shownFile = /(?<=<(?:img|video)\b[^<>]*\ssrc=")(https?:\/\/[\w.-]+\.tumblr\.com\/[^"]*)/

/** Shows the files that came with the export instead of those on Tumblr's servers. */
async function withOwnFiles(html: string, id: string, folder: Uploads): Promise<string> {
  const parts = html.split(shownFile)
  for (let at = 1; at < parts.length; at += 2) {
    const address = parts[at] ?? ''
    const ending =
      contentTypeOf(address) === undefined ? 'mp4' : pathOf(address).replace(/^.*\./s, '')
    for (const suffix of at === 1 ? ['_0', ''] : [`_${(at - 1) / 2}`]) {
      const name = `media/${id}${suffix}.${ending}`
      if ((await folder.find(name)) !== undefined) parts[at] = `/${name}`
    }
  }
  return parts.join('')
}
