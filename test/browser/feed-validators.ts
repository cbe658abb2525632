/**
 * Validators for Atom (RFC 4287), RSS 2.0 with the RSS Board's profile, JSON Feed 1.1 and sitemaps. They check the
 * rules that affect feed readers and return a list of errors, which is empty for a valid document.
 *
 * Neither npm nor Debian has a maintained feed validator, so these follow the specifications directly.
 */

import { parseUrl } from '../../src/common/encoding/text.ts'
import { parseXml, type XmlElement } from '../support/xml.ts'

const rfc3339 = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$/
const rfc822 =
  /^(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun), \d\d (?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) \d{4} \d\d:\d\d:\d\d (?:GMT|[+-]\d{4})$/

const isAbsolute = (text: string): boolean =>
  /^https?:\/\/[^/\s]+/.test(text) && parseUrl(text) !== undefined && !/[\s<>"]/.test(text)
const isIri = (text: string): boolean => parseUrl(text) !== undefined

const findChildren = (element: XmlElement, name: string): readonly XmlElement[] =>
  element.children.filter((child) => child.name === name)
const childText = (element: XmlElement, name: string): string | undefined =>
  findChildren(element, name)[0]?.text.trim()
const attribute = (element: XmlElement | undefined, name: string): string =>
  element?.attributes.get(name) ?? ''

/** Collects validation errors. */
class ValidationErrors {
  readonly list: string[] = []

  check(condition: boolean, message: string): void {
    if (!condition) this.list.push(message)
  }

  /** Requires exactly one non-empty child element called `name`. */
  requireOne(element: XmlElement, name: string, where: string): void {
    const found = findChildren(element, name)
    this.check(found.length === 1, `${where}: ${found.length} <${name}> instead of one`)
    this.check((found[0]?.text.trim() ?? '') !== '', `${where}: an empty <${name}>`)
  }

  date(text: string | undefined, form: RegExp, where: string): void {
    const isDate = text !== undefined && form.test(text) && !Number.isNaN(Date.parse(text))
    this.check(isDate, `${where}: "${text}" is not a valid date`)
  }

  unique(values: readonly string[], what: string): void {
    const duplicates = values.filter((value, index) => values.indexOf(value) !== index)
    this.check(duplicates.length === 0, `${what} twice: ${[...new Set(duplicates)].join(', ')}`)
  }

  /** Requires HTML content to have only absolute URLs and no scripts or styles. */
  content(html: string, where: string): void {
    for (const [, name = '', url = ''] of html.matchAll(/\s(href|src)="([^"]*)"/g)) {
      const isAbsoluteUrl = isIri(url.replaceAll('&amp;', '&'))
      this.check(isAbsoluteUrl, `${where}: ${name}="${url}" is relative`)
    }
    this.check(
      !/<script|<style|\son\w+=/i.test(html),
      `${where}: contains a script, style or event handler`,
    )
  }
}

function parseRoot(
  xml: string,
  rootName: string,
  errors: ValidationErrors,
): XmlElement | undefined {
  try {
    const root = parseXml(xml)
    errors.check(root.name === rootName, `the root is <${root.name}>, not <${rootName}>`)
    return root
  } catch (error) {
    errors.list.push(error instanceof Error ? error.message : String(error))
    return undefined
  }
}

function validateAtomEntry(
  errors: ValidationErrors,
  entry: XmlElement,
  feedHasAuthor: boolean,
): void {
  const where = `entry ${childText(entry, 'title')}`
  for (const name of ['id', 'title', 'updated']) errors.requireOne(entry, name, where)
  errors.check(isIri(childText(entry, 'id') ?? ''), `${where}: the id is not an IRI`)
  errors.date(childText(entry, 'updated'), rfc3339, where)
  const published = childText(entry, 'published')
  if (published !== undefined) errors.date(published, rfc3339, where)
  const authors = findChildren(entry, 'author')
  errors.check(authors.length > 0 || feedHasAuthor, `${where}: no author`)
  for (const author of authors) errors.requireOne(author, 'name', `${where}, author`)
  const alternates = findChildren(entry, 'link').filter(
    (link) => attribute(link, 'rel') === 'alternate',
  )
  errors.check(alternates.length === 1, `${where}: ${alternates.length} alternate links`)
  for (const link of findChildren(entry, 'link')) {
    errors.check(isAbsolute(attribute(link, 'href')), `${where}: a link that is not absolute`)
  }
  for (const category of findChildren(entry, 'category')) {
    errors.check(attribute(category, 'term') !== '', `${where}: a category without a term`)
  }
  const content = findChildren(entry, 'content')[0]
  const hasText = content !== undefined || (childText(entry, 'summary') ?? '') !== ''
  errors.check(hasText, `${where}: neither content nor summary`)
  if (content === undefined) return
  errors.check(attribute(content, 'type') === 'html', `${where}: the content type is not html`)
  errors.content(content.text, where)
}

/** @param self - the URL of the feed. */
export function validateAtom(xml: string, self: string): readonly string[] {
  const errors = new ValidationErrors()
  const feed = parseRoot(xml, 'feed', errors)
  if (feed === undefined) return errors.list
  const isAtom = attribute(feed, 'xmlns') === 'http://www.w3.org/2005/Atom'
  errors.check(isAtom, 'wrong namespace')
  errors.check(attribute(feed, 'xml:lang') !== '', 'no language')
  for (const name of ['id', 'title', 'updated']) errors.requireOne(feed, name, 'feed')
  errors.check(isIri(childText(feed, 'id') ?? ''), 'the id is not an IRI')
  errors.date(childText(feed, 'updated'), rfc3339, 'feed')
  const selfLinks = findChildren(feed, 'link').filter((link) => attribute(link, 'rel') === 'self')
  errors.check(selfLinks.length === 1, `${selfLinks.length} self links instead of one`)
  errors.check(
    attribute(selfLinks[0], 'href') === self,
    'the self link does not match the feed URL',
  )
  const entries = findChildren(feed, 'entry')
  const hasAuthor = findChildren(feed, 'author').length > 0
  for (const entry of entries) validateAtomEntry(errors, entry, hasAuthor)
  errors.unique(
    entries.map((entry) => childText(entry, 'id') ?? ''),
    'an entry id',
  )
  const newest = Math.max(
    0,
    ...entries.map((entry) => Date.parse(childText(entry, 'updated') ?? '')),
  )
  const updated = Date.parse(childText(feed, 'updated') ?? '')
  errors.check(updated >= newest, 'the feed is older than an entry')
  return errors.list
}

/** @param self - the URL of the feed. */
export function validateRss(xml: string, self: string): readonly string[] {
  const errors = new ValidationErrors()
  const rss = parseRoot(xml, 'rss', errors)
  if (rss === undefined) return errors.list
  errors.check(attribute(rss, 'version') === '2.0', 'not version 2.0')
  const channels = findChildren(rss, 'channel')
  const [channel] = channels
  errors.check(channels.length === 1, `${channels.length} channels`)
  if (channel === undefined) return errors.list
  for (const name of ['title', 'link', 'description', 'language']) {
    errors.requireOne(channel, name, 'channel')
  }
  errors.check(isAbsolute(childText(channel, 'link') ?? ''), 'the link is not absolute')
  errors.date(childText(channel, 'lastBuildDate'), rfc822, 'channel')
  const atom = findChildren(channel, 'atom:link').filter(
    (link) => attribute(link, 'rel') === 'self',
  )
  errors.check(attribute(atom[0], 'href') === self, 'the self link does not match the feed URL')
  const items = findChildren(channel, 'item')
  for (const item of items) {
    const where = `item ${childText(item, 'title')}`
    for (const name of ['title', 'link', 'guid', 'pubDate']) errors.requireOne(item, name, where)
    const content = childText(item, 'content:encoded')
    const description = childText(item, 'description')
    errors.check((content ?? description ?? '') !== '', `${where}: no content or description`)
    errors.check(isAbsolute(childText(item, 'link') ?? ''), `${where}: link is not absolute`)
    errors.date(childText(item, 'pubDate'), rfc822, where)
    const guid = findChildren(item, 'guid')[0]
    const isLink = attribute(guid, 'isPermaLink') !== 'false'
    errors.check(!isLink || isAbsolute(guid?.text ?? ''), `${where}: the guid is not a URL`)
    // `author` must be an email address. Names belong in `dc:creator`.
    errors.check(
      findChildren(item, 'author').length === 0,
      `${where}: uses <author> instead of <dc:creator>`,
    )
    errors.content(content ?? description ?? '', where)
  }
  errors.unique(
    items.map((item) => childText(item, 'guid') ?? ''),
    'a guid',
  )
  return errors.list
}

interface JsonItem {
  readonly [name: string]: unknown
}

/** @param self - the URL of the feed. */
export function validateJsonFeed(text: string, self: string): readonly string[] {
  const errors = new ValidationErrors()
  const feed = JSON.parse(text) as JsonItem
  errors.check(feed['version'] === 'https://jsonfeed.org/version/1.1', 'wrong version')
  errors.check(typeof feed['title'] === 'string' && feed['title'] !== '', 'no title')
  errors.check(feed['feed_url'] === self, 'feed_url does not match the feed URL')
  for (const name of ['home_page_url', 'feed_url', 'icon']) {
    errors.check(isAbsolute(String(feed[name])), `${name} is not absolute`)
  }
  errors.check(typeof feed['language'] === 'string', 'no language')
  const items = feed['items']
  if (!Array.isArray(items)) return [...errors.list, 'items is not an array']
  for (const item of items as JsonItem[]) {
    const where = `item ${String(item['title'])}`
    errors.check(typeof item['id'] === 'string' && item['id'] !== '', `${where}: no id`)
    errors.check(isAbsolute(String(item['url'])), `${where}: url is not absolute`)
    const bodies = [item['content_html'], item['content_text']].filter((each) => each !== undefined)
    errors.check(bodies.length > 0, `${where}: no content`)
    for (const name of ['date_published', 'date_modified']) {
      errors.date(String(item[name]), rfc3339, where)
    }
    errors.check(Array.isArray(item['tags']), `${where}: tags is not an array`)
    if (typeof item['content_html'] === 'string') errors.content(item['content_html'], where)
  }
  errors.unique(
    (items as JsonItem[]).map((item) => String(item['id'])),
    'an id',
  )
  return errors.list
}

const sitemapNamespace = 'http://www.sitemaps.org/schemas/sitemap/0.9'

/** @returns the validation errors and the URLs in the sitemap. */
export function validateSitemap(
  xml: string,
  kind: 'sitemapindex' | 'urlset',
  origin: string,
): { readonly errors: readonly string[]; readonly urls: readonly string[] } {
  const errors = new ValidationErrors()
  const root = parseRoot(xml, kind, errors)
  if (root === undefined) return { errors: errors.list, urls: [] }
  errors.check(attribute(root, 'xmlns') === sitemapNamespace, 'wrong namespace')
  const entries = findChildren(root, kind === 'urlset' ? 'url' : 'sitemap')
  errors.check(entries.length === root.children.length, 'unknown elements')
  errors.check(entries.length > 0 && entries.length <= 50_000, `${entries.length} entries`)
  errors.check(Buffer.byteLength(xml) <= 50 * 1_048_576, 'more than 50 MiB')
  const urls = entries.map((entry) => childText(entry, 'loc') ?? '')
  for (const [index, entry] of entries.entries()) {
    const url = urls[index] ?? ''
    errors.requireOne(entry, 'loc', url)
    const isOurs = isAbsolute(url) && url.startsWith(`${origin}/`) && url.length < 2_048
    errors.check(isOurs, `${url} is not a valid URL under ${origin}`)
    const changed = childText(entry, 'lastmod')
    if (changed !== undefined) errors.date(changed, rfc3339, url)
  }
  errors.unique(urls, 'a URL')
  return { errors: errors.list, urls }
}
