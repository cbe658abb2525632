/**
 * Validators for Atom (RFC 4287), RSS 2.0 with the RSS Board's profile, JSON Feed 1.1 and sitemaps. They check the
 * rules that affect feed readers and return a list of errors, which is empty for a valid document.
 *
 * Neither npm nor Debian has a maintained feed validator, so these follow the specifications directly.
 */

import { parseUrl } from '../../src/kernel/text.ts'
import { parseXml, type XmlElement } from '../support/xml.ts'

const rfc3339 = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$/
const rfc822 =
  /^(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun), \d\d (?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) \d{4} \d\d:\d\d:\d\d (?:GMT|[+-]\d{4})$/

const isAbsolute = (text: string): boolean =>
  /^https?:\/\/[^/\s]+/.test(text) && parseUrl(text) !== undefined && !/[\s<>"]/.test(text)
const isIri = (text: string): boolean => parseUrl(text) !== undefined

const named = (element: XmlElement, name: string): readonly XmlElement[] =>
  element.children.filter((child) => child.name === name)
const textOf = (element: XmlElement, name: string): string | undefined =>
  named(element, name)[0]?.text.trim()
const attribute = (element: XmlElement | undefined, name: string): string =>
  element?.attributes.get(name) ?? ''

/** Collects validation errors. */
class Complaints {
  readonly list: string[] = []

  demand(holds: boolean, complaint: string): void {
    if (!holds) this.list.push(complaint)
  }

  /** Requires exactly one non-empty child element called `name`. */
  one(element: XmlElement, name: string, where: string): void {
    const found = named(element, name)
    this.demand(found.length === 1, `${where}: ${found.length} <${name}> instead of one`)
    this.demand((found[0]?.text.trim() ?? '') !== '', `${where}: an empty <${name}>`)
  }

  date(text: string | undefined, form: RegExp, where: string): void {
    const isDate = text !== undefined && form.test(text) && !Number.isNaN(Date.parse(text))
    this.demand(isDate, `${where}: "${text}" is not a valid date`)
  }

  unique(values: readonly string[], what: string): void {
    const twice = values.filter((value, at) => values.indexOf(value) !== at)
    this.demand(twice.length === 0, `${what} twice: ${[...new Set(twice)].join(', ')}`)
  }

  /** Requires HTML content to have only absolute URLs and no scripts or styles. */
  content(html: string, where: string): void {
    for (const [, name = '', address = ''] of html.matchAll(/\s(href|src)="([^"]*)"/g)) {
      const isWhole = isIri(address.replaceAll('&amp;', '&'))
      this.demand(isWhole, `${where}: ${name}="${address}" is relative`)
    }
    this.demand(
      !/<script|<style|\son\w+=/i.test(html),
      `${where}: contains a script, style or event handler`,
    )
  }
}

function read(xml: string, rootName: string, errors: Complaints): XmlElement | undefined {
  try {
    const root = parseXml(xml)
    errors.demand(root.name === rootName, `the root is <${root.name}>, not <${rootName}>`)
    return root
  } catch (error) {
    errors.list.push(error instanceof Error ? error.message : String(error))
    return undefined
  }
}

function judgeAtomEntry(errors: Complaints, entry: XmlElement, feedHasAuthor: boolean): void {
  const where = `entry ${textOf(entry, 'title')}`
  for (const name of ['id', 'title', 'updated']) errors.one(entry, name, where)
  errors.demand(isIri(textOf(entry, 'id') ?? ''), `${where}: the id is not an IRI`)
  errors.date(textOf(entry, 'updated'), rfc3339, where)
  const published = textOf(entry, 'published')
  if (published !== undefined) errors.date(published, rfc3339, where)
  const authors = named(entry, 'author')
  errors.demand(authors.length > 0 || feedHasAuthor, `${where}: no author`)
  for (const author of authors) errors.one(author, 'name', `${where}, author`)
  const alternates = named(entry, 'link').filter((link) => attribute(link, 'rel') === 'alternate')
  errors.demand(alternates.length === 1, `${where}: ${alternates.length} alternate links`)
  for (const link of named(entry, 'link')) {
    errors.demand(isAbsolute(attribute(link, 'href')), `${where}: a link that is not absolute`)
  }
  for (const category of named(entry, 'category')) {
    errors.demand(attribute(category, 'term') !== '', `${where}: a category without a term`)
  }
  const content = named(entry, 'content')[0]
  const hasText = content !== undefined || (textOf(entry, 'summary') ?? '') !== ''
  errors.demand(hasText, `${where}: neither content nor summary`)
  if (content === undefined) return
  errors.demand(attribute(content, 'type') === 'html', `${where}: the content type is not html`)
  errors.content(content.text, where)
}

/** @param self - the URL of the feed. */
export function judgeAtom(xml: string, self: string): readonly string[] {
  const errors = new Complaints()
  const feed = read(xml, 'feed', errors)
  if (feed === undefined) return errors.list
  const isAtom = attribute(feed, 'xmlns') === 'http://www.w3.org/2005/Atom'
  errors.demand(isAtom, 'wrong namespace')
  errors.demand(attribute(feed, 'xml:lang') !== '', 'no language')
  for (const name of ['id', 'title', 'updated']) errors.one(feed, name, 'feed')
  errors.demand(isIri(textOf(feed, 'id') ?? ''), 'the id is not an IRI')
  errors.date(textOf(feed, 'updated'), rfc3339, 'feed')
  const selves = named(feed, 'link').filter((link) => attribute(link, 'rel') === 'self')
  errors.demand(selves.length === 1, `${selves.length} self links instead of one`)
  errors.demand(attribute(selves[0], 'href') === self, 'the self link does not match the feed URL')
  const entries = named(feed, 'entry')
  const hasAuthor = named(feed, 'author').length > 0
  for (const entry of entries) judgeAtomEntry(errors, entry, hasAuthor)
  errors.unique(
    entries.map((entry) => textOf(entry, 'id') ?? ''),
    'an entry id',
  )
  const newest = Math.max(0, ...entries.map((entry) => Date.parse(textOf(entry, 'updated') ?? '')))
  const updated = Date.parse(textOf(feed, 'updated') ?? '')
  errors.demand(updated >= newest, 'the feed is older than an entry')
  return errors.list
}

/** @param self - the URL of the feed. */
export function judgeRss(xml: string, self: string): readonly string[] {
  const errors = new Complaints()
  const rss = read(xml, 'rss', errors)
  if (rss === undefined) return errors.list
  errors.demand(attribute(rss, 'version') === '2.0', 'not version 2.0')
  const channels = named(rss, 'channel')
  const [channel] = channels
  errors.demand(channels.length === 1, `${channels.length} channels`)
  if (channel === undefined) return errors.list
  for (const name of ['title', 'link', 'description', 'language']) {
    errors.one(channel, name, 'channel')
  }
  errors.demand(isAbsolute(textOf(channel, 'link') ?? ''), 'the link is not absolute')
  errors.date(textOf(channel, 'lastBuildDate'), rfc822, 'channel')
  const atom = named(channel, 'atom:link').filter((link) => attribute(link, 'rel') === 'self')
  errors.demand(attribute(atom[0], 'href') === self, 'the self link does not match the feed URL')
  const items = named(channel, 'item')
  for (const item of items) {
    const where = `item ${textOf(item, 'title')}`
    for (const name of ['title', 'link', 'guid', 'pubDate']) errors.one(item, name, where)
    const whole = textOf(item, 'content:encoded')
    const brief = textOf(item, 'description')
    errors.demand((whole ?? brief ?? '') !== '', `${where}: no content or description`)
    errors.demand(isAbsolute(textOf(item, 'link') ?? ''), `${where}: link is not absolute`)
    errors.date(textOf(item, 'pubDate'), rfc822, where)
    const guid = named(item, 'guid')[0]
    const isLink = attribute(guid, 'isPermaLink') !== 'false'
    errors.demand(!isLink || isAbsolute(guid?.text ?? ''), `${where}: the guid is not a URL`)
    // `author` must be an email address. Names belong in `dc:creator`.
    errors.demand(
      named(item, 'author').length === 0,
      `${where}: uses <author> instead of <dc:creator>`,
    )
    errors.content(whole ?? brief ?? '', where)
  }
  errors.unique(
    items.map((item) => textOf(item, 'guid') ?? ''),
    'a guid',
  )
  return errors.list
}

interface JsonItem {
  readonly [name: string]: unknown
}

/** @param self - the URL of the feed. */
export function judgeJsonFeed(text: string, self: string): readonly string[] {
  const errors = new Complaints()
  const feed = JSON.parse(text) as JsonItem
  errors.demand(feed['version'] === 'https://jsonfeed.org/version/1.1', 'wrong version')
  errors.demand(typeof feed['title'] === 'string' && feed['title'] !== '', 'no title')
  errors.demand(feed['feed_url'] === self, 'feed_url does not match the feed URL')
  for (const name of ['home_page_url', 'feed_url', 'icon']) {
    errors.demand(isAbsolute(String(feed[name])), `${name} is not absolute`)
  }
  errors.demand(typeof feed['language'] === 'string', 'no language')
  const items = feed['items']
  if (!Array.isArray(items)) return [...errors.list, 'items is not an array']
  for (const item of items as JsonItem[]) {
    const where = `item ${String(item['title'])}`
    errors.demand(typeof item['id'] === 'string' && item['id'] !== '', `${where}: no id`)
    errors.demand(isAbsolute(String(item['url'])), `${where}: url is not absolute`)
    const bodies = [item['content_html'], item['content_text']].filter((each) => each !== undefined)
    errors.demand(bodies.length > 0, `${where}: no content`)
    for (const name of ['date_published', 'date_modified']) {
      errors.date(String(item[name]), rfc3339, where)
    }
    errors.demand(Array.isArray(item['tags']), `${where}: tags is not an array`)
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
export function judgeSitemap(
  xml: string,
  kind: 'sitemapindex' | 'urlset',
  origin: string,
): { readonly errors: readonly string[]; readonly urls: readonly string[] } {
  const errors = new Complaints()
  const root = read(xml, kind, errors)
  if (root === undefined) return { errors: errors.list, urls: [] }
  errors.demand(attribute(root, 'xmlns') === sitemapNamespace, 'wrong namespace')
  const entries = named(root, kind === 'urlset' ? 'url' : 'sitemap')
  errors.demand(entries.length === root.children.length, 'unknown elements')
  errors.demand(entries.length > 0 && entries.length <= 50_000, `${entries.length} entries`)
  errors.demand(Buffer.byteLength(xml) <= 50 * 1_048_576, 'more than 50 MiB')
  const urls = entries.map((entry) => textOf(entry, 'loc') ?? '')
  for (const [at, entry] of entries.entries()) {
    const address = urls[at] ?? ''
    errors.one(entry, 'loc', address)
    const isOurs = isAbsolute(address) && address.startsWith(`${origin}/`) && address.length < 2_048
    errors.demand(isOurs, `${address} is not a valid URL under ${origin}`)
    const changed = textOf(entry, 'lastmod')
    if (changed !== undefined) errors.date(changed, rfc3339, address)
  }
  errors.unique(urls, 'a URL')
  return { errors: errors.list, urls }
}
