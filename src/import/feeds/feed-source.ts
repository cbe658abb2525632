/**
 * Reads an RSS, Atom or JSON feed, the only export that many platforms offer.
 *
 * Many feeds contain only the newest posts, and some only excerpts. Truncated posts are imported as drafts.
 */

import { contentTypeOf } from '../../../buckets/media/file-types.ts'
import { escapeAttribute, escapeText, linkHtml } from '../html/escape-html.ts'
import { decoderOf, wholeText } from '../source/decode-text.ts'
import { SourceError, type ImportSource, type SourceListener } from '../source/import-source.ts'
import type { FormatOptions } from '../source/resolve-files.ts'
import { firstBytes, xmlFiles, treesOf, type XmlFile } from '../source/xml-files.ts'
import { elementsIn, textIn, type XmlPart, type XmlElement } from '../source/xml-records.ts'
import { readDate } from '../text/dates.ts'
import { pathOf } from '../text/slugs.ts'
import { asWordPressHtml, type OldPost, type OldRecord } from '../old-blog/old-post.ts'
import { openOldBlog, type ReadRecords } from '../old-blog/old-blog-source.ts'
import { DomUtils } from 'htmlparser2'
import { parsedJson } from '../../kernel/json.ts'
import { isElement, writeHtml } from '../html/html-tree.ts'
import { listOf, objectOf, stringOf, textsOfJson } from '../text/json-values.ts'
import { counted, parseUrl } from '../../kernel/text.ts'
import { mediaType, type Enclosure } from '../text/attachments.ts'
import { isPicture } from '../text/links.ts'

export async function openFeed(path: string, options: FormatOptions): Promise<ImportSource> {
  const files = await xmlFiles(path)
  const bytes = await firstBytes(path)
  const beginning = decoderOf(bytes).decode(bytes)
  const isJson = /^\uFEFF?\s*\{/.test(beginning)
  const read: ReadRecords = async function* (_blog, listener) {
    let count = 0
    let site: URL | undefined
    for await (const part of isJson
      ? entriesOfJson(await wholeText(path), path)
      : entriesOfXml(files, beginning, listener)) {
      if (part.kind === 'site') site ??= parseUrl(part.address)
      if (part.kind === 'entry') {
        count += 1
        yield postOf(part, site)
      } else if (part.kind !== 'older') yield part
      else {
        const text = `save ${part.address.slice(0, 200)} too, and import it after this file`
        listener?.noted(path, { kind: 'feeds that continue in another file', text })
      }
    }
    const text = `found ${counted(count, 'entry', 'entries')}: compare this with the old blog`
    listener?.noted(path, { kind: 'feeds that may contain only the newest posts', text })
  }
  return openOldBlog(path, read, options)
}

/**
 * Whether a summary is truncated: it has `[…]`, or ends with an ellipsis in plain text or before a "read more" link.
 */
function isBeginning(summary: string): boolean {
  const dots = '(?:…|\\.{3}|&hellip;|&#8230;)'
  return (
    new RegExp(`\\[${dots}\\]|${dots}\\s*<a\\b[^<>]*>[^]{0,200}</a>[^]{0,20}$`).test(summary) ||
    (!/<\w/.test(summary) && new RegExp(`^$|${dots}$`).test(summary))
  )
}

/** Matches URLs that are not absolute, root-relative or a fragment. */
const relativeTarget = /(\s(?:src|href)=["'])(?![a-z][a-z\d+.-]*:|[/#\s])([^"'<>]+)/gi

/** Hugo and others leave URLs relative to the entry's original page, so they must be resolved against it. */
const withWholeAddresses = (html: string, page: URL | undefined): string =>
  html.replace(/<[a-z][^<>]*>/gi, (tag) =>
    tag.replace(
      relativeTarget,
      (_, name: string, to: string) => name + (parseUrl(to, page)?.href ?? to),
    ),
  )

/** The maximum number of attachments added to one post. */
const filesMax = 50

function postOf(entry: FeedEntry, site: URL | undefined): OldRecord {
  const { address, summary, text } = entry
  const enclosure = entry.files.find((file) => file.url !== '' && mediaType(file) !== undefined)
  const otherFiles = entry.files.filter((file) => file !== enclosure).map(({ url }) => url)
  // An episode is complete without show notes.
  const isCut = text === '' && enclosure === undefined && isBeginning(summary)
  const page = parseUrl(entry.base ?? '', parseUrl(address, site))
  const html =
    otherFiles
      .slice(0, filesMax)
      .reduce(withFile, withWholeAddresses(withoutAdditions(text || summary, address), page)) +
    (isCut && address !== '' ? `<p>${linkHtml(address)}</p>` : '')
  const date = readDate(entry.date)
  // A date in UTC does not reveal the blog's time zone.
  const isZoned = date !== undefined && !date.isLocal && !date.iso.startsWith(date.written)
  const post: OldPost = {
    guid: entry.id,
    feedId: entry.id,
    address,
    title: entry.title,
    text: asWordPressHtml(html),
    excerpt: text === '' || isCut ? '' : excerptOf(summary, address),
    author: entry.author,
    slug: nameIn(address),
    published: { utc: date?.iso.slice(0, 19) ?? '', local: isZoned ? date.written : '' },
    changed: { utc: readDate(entry.changed)?.iso.slice(0, 19) ?? '' },
    status: isCut ? 'cut off' : 'published',
    enclosure,
    terms: entry.tags.map((name) => ({ name })),
  }
  return { kind: 'post', post }
}

/** Removes the "read more" link and the brackets of `[…]`. */
function excerptOf(summary: string, address: string): string {
  const own = withoutAdditions(summary, address)
  const last =
    /<a\b[^<>]*\shref="([^"]*)"[^<>]*>(?:(?!<a\b)[^]){0,400}<\/a>\s*(?:<\/p>\s*)?$/i.exec(own)
  const isToAll = last !== null && last[1]?.replace(/#.*$/, '') === address
  return (isToAll ? own.slice(0, last.index) : own).replace(/\[(…|\.{3}|&hellip;|&#8230;)\]/g, '$1')
}

const counting = /<img\b(?=[^<>]*\swidth="?[01]\b)(?=[^<>]*\sheight="?[01]\b)[^<>]*>/gi
const lastParagraph = /<p\b[^<>]*>(?:(?!<\/?p\b)[^])*<\/p>\s*$/i

/** Removes tracking pixels and WordPress's footer, "The post … appeared first on …". */
function withoutAdditions(html: string, address: string): string {
  const own = html
    .replace(counting, '')
    .replace(
      /<a\b[^<>]*\shref="https?:\/\/feeds\.wordpress\.com\/[^<>]*>(?:(?!<a\b)[^])*?<\/a>/gi,
      '',
    )
  const last = lastParagraph.exec(own)
  const [post, site, other] = last?.[0].match(/(?<=\shref=")[^"]*(?=")/g) ?? []
  const isAdded =
    post?.replace(/[?#].*$/, '') === address.replace(/[?#].*$/, '') &&
    site !== undefined &&
    address.startsWith(site) &&
    !other
  return isAdded ? own.slice(0, last?.index) : own
}

/** Adds an image above a body that has none, or a link to another file that the body does not mention. */
function withFile(html: string, file: string): string {
  const isImage = isPicture(pathOf(file))
  if (file === '' || html.includes(file) || (isImage && /<img\b/i.test(html))) return html
  const address = escapeAttribute(file)
  return `<p>${isImage ? `<img src="${address}" />` : address}</p>\n${html}`
}

/**
 * `https://blog.example/2020/to-porto.html` → `to-porto`. Returns an empty string if the last segment is not a slug.
 */
function nameIn(address: string): string {
  const path = pathOf(address)
    .replace(/(?:^|\/)index\.\w+$/, '')
    .replace(/\.(?:html?|php|aspx?)$/, '')
  const name = path.split('/').at(-1) ?? ''
  // Podcast entries may link directly to an audio file.
  const isName = /\p{L}/u.test(name) && !/[?#]/.test(address) && contentTypeOf(name) === undefined
  return isName ? name : ''
}

/*
 * The entries of a feed.
 * Source: rssboard.org/rss-specification, web.resource.org/rss/1.0, RFC 4287, jsonfeed.org/version/1.1; feeds of Wix,
 * Blogger, Jekyll and others that people have saved.
 */

export interface FeedEntry {
  readonly kind: 'entry'
  readonly id: string
  readonly address: string
  /** The base for relative URLs in the body, if it differs from the entry's URL. */
  readonly base?: string | undefined
  /** `title`, `text` and `summary` are HTML. */
  readonly title: string
  /** Empty if the feed has only a summary. */
  readonly text: string
  readonly summary: string
  readonly author: string
  readonly date: string
  /** The modification date. */
  readonly changed: string
  readonly tags: readonly string[]
  /** Attached images, audio, video and documents. */
  readonly files: readonly Enclosure[]
}

/** Besides entries, a feed contains the URL of its site and of its next page. */
type FeedPart =
  | FeedEntry
  | { readonly kind: 'site'; readonly address: string }
  | { readonly kind: 'older'; readonly address: string }

const formats = {
  rss: { around: ['rss', 'channel'], records: ['item'] },
  'rdf:RDF': { around: ['rdf:RDF'], records: ['item'] },
  feed: { around: ['feed'], records: ['entry'] },
} as const

/** @param beginning - the start of the file. */
function entriesOfXml(
  files: readonly XmlFile[],
  beginning: string,
  listener?: SourceListener,
): AsyncGenerator<XmlPart<FeedPart>> {
  const name = (/<(rss|rdf:RDF|feed)[\s>]/.exec(beginning)?.[1] ?? 'rss') as keyof typeof formats
  let author = ''
  return treesOf(files, formats[name], listener, function* (tree): Generator<FeedPart> {
    if (tree.name === 'item') yield rssEntry(tree)
    else if (tree.name === 'entry') yield atomEntry(tree, author)
    else if (tree.name === 'author') author = textIn(tree, 'name')
    else if (/^(?:atom:)?link$/.test(tree.name)) {
      const { rel = 'alternate', href } = tree.attribs
      const address = href ?? DomUtils.textContent(tree)
      if (rel === 'alternate') yield { kind: 'site', address }
      if (rel === 'next' || rel === 'prev-archive') yield { kind: 'older', address }
    }
  })
}

function rssEntry(item: XmlElement): FeedEntry {
  const stated = (name: string): string => textIn(item, name)
  const guid = stated('guid')
  const address =
    stated('feedburner:origLink') || stated('link') || (/^https?:/.test(guid) ? guid : '')
  const files = (name: string): readonly Enclosure[] =>
    elementsIn(item, name).map(({ attribs: { url = '', type, length, fileSize } }) => ({
      url,
      type,
      bytes: length ?? fileSize,
    }))
  const enclosures = files('enclosure')
  return {
    kind: 'entry',
    id: guid || address,
    address,
    title: stated('title'),
    text: stated('content:encoded'),
    summary: stated('description') || stated('itunes:summary'),
    // `ann@example.org (Ann)`
    author: stated('dc:creator') || stated('author').replace(/^\S+@\S+\s*\((.*)\)$/, '$1'),
    date: stated('pubDate') || stated('dc:date'),
    changed: stated('atom:updated') || stated('dcterms:modified'),
    tags: ['category', 'dc:subject']
      .flatMap((name) => elementsIn(item, name))
      .map(DomUtils.textContent),
    files:
      enclosures.length > 0
        ? enclosures
        : files('media:content').filter((file) => mediaType(file) !== undefined),
  }
}

function atomEntry(entry: XmlElement, author: string): FeedEntry {
  const links = elementsIn(entry, 'link').map(({ attribs }) => attribs)
  const leads = (to: string): string =>
    links.find(({ rel = 'alternate' }) => rel === to)?.['href'] ?? ''
  const stated = (name: string): string => textIn(entry, name)
  const changed = stated('updated') || stated('modified')
  const address = stated('feedburner:origLink') || leads('alternate')
  return {
    kind: 'entry',
    id: textIn(entry, 'id') || address,
    address,
    base: elementsIn(entry, 'content')[0]?.attribs['xml:base'] ?? entry.attribs['xml:base'],
    title: htmlIn(entry, 'title'),
    text: htmlIn(entry, 'content'),
    summary: htmlIn(entry, 'summary'),
    author: textIn(entry, 'author', 'name') || author,
    date: stated('published') || stated('issued') || changed,
    changed,
    tags: elementsIn(entry, 'category').map(
      ({ attribs: { label = '', term = '' } }) => label || term,
    ),
    files: links
      .filter(({ rel }) => rel === 'enclosure')
      .map(({ href = '', type, length }) => ({ url: href, type, bytes: length })),
  }
}

/** Converts an Atom text construct (plain text, escaped HTML or XHTML) to HTML. */
function htmlIn(entry: XmlElement, name: string): string {
  const [element] = elementsIn(entry, name)
  if (element === undefined) return ''
  const { type = 'text', mode } = element.attribs
  if (element.children.some(isElement)) return writeHtml(element.children)
  const text = DomUtils.textContent(element).trim()
  return /html/.test(type) || mode === 'escaped' ? text : escapeText(text)
}

/** @throws SourceError if the JSON is not a JSON Feed. */
function entriesOfJson(json: string, path: string): readonly FeedPart[] {
  const feed = objectOf(parsedJson(json))
  if (!Array.isArray(feed['items']))
    throw new SourceError(`${path} is not a JSON Feed: "items" is missing`)
  const authorOf = (holder: typeof feed): string =>
    stringOf(objectOf(listOf(holder['authors'])[0] ?? holder['author'])['name'])
  const site: FeedPart = { kind: 'site', address: stringOf(feed['home_page_url']) }
  const older = stringOf(feed['next_url'])
  const entries = feed['items'].map((each): FeedEntry => {
    const item = objectOf(each)
    const stated = textsOfJson(item)
    const plain = (name: string): string => escapeText(stated(name))
    return {
      kind: 'entry',
      id: stated('id') || stated('url'),
      address: stated('url'),
      title: plain('title'),
      text: stated('content_html') || plain('content_text').replace(/\n/g, '<br />'),
      summary: plain('summary'),
      author: authorOf(item) || authorOf(feed),
      date: stated('date_published') || stated('date_modified'),
      changed: stated('date_modified'),
      tags: listOf(item['tags']).map(stringOf),
      files: [
        { url: stated('image') || stated('banner_image') },
        ...listOf(item['attachments'])
          .map(textsOfJson)
          .map((field) => ({
            url: field('url'),
            type: field('mime_type'),
            bytes: field('size_in_bytes'),
          })),
      ],
    }
  })
  return [site, ...(older === '' ? [] : [{ kind: 'older', address: older } as const]), ...entries]
}
