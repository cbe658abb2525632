/**
 * The XML of a Disqus export: threads first, then comments.
 *
 *     <disqus> <category/>… <thread dsq:id="2"> link, id, title </thread>…
 *              <post dsq:id="9"> message, createdAt, author, <thread dsq:id="2"/>, <parent dsq:id="8"/> </post>…
 *
 * What Disqus calls a post is a comment, a thread the page that it stands on. Disqus itself takes another form: a WordPress
 * export whose items have a `dsq:thread_identifier`. Other programs write their comments so.
 *
 * Source: help.disqus.com/en/articles/1717164-comments-export; disqus.com/api/schemas/1.0/disqus.xsd;
 * help.disqus.com/en/articles/1717222-custom-xml-import-format.
 */

import type { SourceListener, SourceComment } from '../source/import-source.ts'
import { partsOf, type XmlFile } from '../source/xml-files.ts'
import { XmlRecords, type XmlPart } from '../source/xml-records.ts'
import { field, WxrReader, type WxrItem } from '../wordpress/wxr-reader.ts'
import { decodeUri } from '../../kernel/text.ts'
import { derivedId } from '../../kernel/ulid.ts'
import type { Note } from '../text/notes.ts'
import { readDate } from '../text/dates.ts'
import { printable } from '../text/plain-text.ts'
import { autop } from '../html/autop.ts'
import { commentAuthor, commentBody } from '../html/post-html.ts'

/** A thread or comment of a Disqus export. */
const disqusRecordCharsMax = 4_194_304

export interface DisqusRecord {
  readonly kind: 'thread' | 'post'
  /** Texts by the names of their elements, `author/name` for one within another. */
  readonly texts: ReadonlyMap<string, string>
  /** Disqus's own numbers for the record (under ``), its `thread` and its `parent`. */
  readonly numbers: ReadonlyMap<string, string>
}

interface OpenRecord extends DisqusRecord {
  readonly texts: Map<string, string>
  readonly numbers: Map<string, string>
  /** Names of the elements that are open within it. */
  readonly path: string[]
}

/** An author's name stands in the record's second level; what is deeper says nothing. */
const pathLengthMax = 2

class DisqusReader extends XmlRecords<DisqusRecord> {
  #record: OpenRecord | undefined

  constructor() {
    const charsMax = disqusRecordCharsMax
    super({ around: ['disqus'], records: ['post', 'thread'], charsMax })
  }

  protected onOpen(name: string, attributes: Readonly<Record<string, string>>): void {
    const number = attributes['dsq:id']?.trim() ?? ''
    if (name === 'post' || (name === 'thread' && this.#record === undefined)) {
      this.breakOff('it has no end')
      this.#record = { kind: name, texts: new Map(), numbers: new Map([['', number]]), path: [] }
      return
    }
    this.#record?.path.push(name)
    if (this.#record?.path.length === 1 && number !== '') this.#record.numbers.set(name, number)
  }

  protected onText(text: string): void {
    const { path = [], texts } = this.#record ?? {}
    if (path.length === 0 || path.length > pathLengthMax) return
    const name = path.join('/')
    texts?.set(name, (texts.get(name) ?? '') + text)
  }

  protected onClose(): void {
    if (this.#record === undefined || this.#record.path.pop() !== undefined) return
    const { kind, texts, numbers } = this.#record
    this.emit({ kind, texts, numbers })
    this.#record = undefined
  }

  protected discard(): string | undefined {
    const number = this.#record?.numbers.get('')
    this.#record = undefined
    return number
  }
}

/** Everything in the files of an export, of either form. */
export async function* recordsOf(
  files: readonly XmlFile[],
  listener?: SourceListener,
): AsyncGenerator<XmlPart<DisqusRecord>> {
  let isEmpty = true
  for await (const part of partsOf(files, () => new DisqusReader(), listener)) {
    isEmpty = false
    yield part
  }
  if (!isEmpty) return
  for await (const part of partsOf(files, () => new WxrReader())) {
    if (part.kind === 'item') yield* recordsOfItem(part.item)
    else if (part.kind !== 'author' && part.kind !== 'channel') yield part
  }
}

function recordsOfItem(item: WxrItem): readonly DisqusRecord[] {
  const texts = {
    title: field(item, 'title'),
    link: field(item, 'link'),
    id: field(item, 'dsq:thread_identifier'),
    createdAt: `${field(item, 'wp:post_date_gmt')}Z`,
  }
  const thread = texts.id || texts.link
  const comments = item.comments.map((fields): DisqusRecord => {
    const stated = (name: string): string => fields.get(`wp:comment_${name}`)?.trim() ?? ''
    return {
      kind: 'post',
      texts: new Map([
        ['message', stated('content')],
        ['createdAt', `${stated('date_gmt')}Z`],
        ['author/name', stated('author')],
        ['author/email', stated('author_email')],
        ['author/url', stated('author_url')],
        ['isApproved', stated('approved')],
        ['isSpam', String(stated('approved') === 'spam')],
      ]),
      numbers: new Map([
        ['', stated('id')],
        ['thread', thread],
        ['parent', stated('parent').replace(/^0$/, '')],
      ]),
    }
  })
  return [
    { kind: 'thread', texts: new Map(Object.entries(texts)), numbers: new Map([['', thread]]) },
    ...comments,
  ]
}

/* Converts a comment of a Disqus export. IP addresses of visitors are not imported. */

export interface CommentContext {
  readonly postId: string
  /** User names in mentions → names that readers see. */
  readonly names: ReadonlyMap<string, string>
  /** ISO 8601 UTC, for a comment without a date. */
  readonly threadDate: string
}

/** Disqus's number of a record, or of the thread or parent that it refers to; else the site's own id. */
export function numberOf(record: DisqusRecord, reference: '' | 'thread' | 'parent' = ''): string {
  const number = record.numbers.get(reference) ?? ''
  if (number !== '') return number
  const own = elementText(record, reference === '' ? 'id' : reference)
  return own === '' ? '' : `own:${own}`
}

export function elementText({ texts }: DisqusRecord, name: string): string {
  return (texts.get(name) ?? '').trim()
}

const isYes = (record: DisqusRecord, name: string): boolean =>
  /^(?:true|1)$/i.test(elementText(record, name))

/** Not imported; threads mark its place where it has answers. */
export function isDeleted(record: DisqusRecord): boolean {
  return isYes(record, 'isDeleted')
}

/** @returns undefined for a comment without words. @param note - receives what was left out or changed. */
export function readComment(
  record: DisqusRecord,
  { postId, names, threadDate }: CommentContext,
  note: (note: Note) => void,
): SourceComment | undefined {
  const notes: Note[] = []
  const html = printable(elementText(record, 'message'), notes)
  const body = commentBody(autop(withNames(withoutDetours(html), names)), note)
  notes.forEach(note)
  if (body.trim() === '') return undefined
  const name = elementText(record, 'author/name') || elementText(record, 'author/username')
  const parent = numberOf(record, 'parent')
  return {
    id: commentId(postId, numberOf(record) || JSON.stringify([name, html])),
    parent: parent === '' ? null : commentId(postId, parent),
    ...commentAuthor(name, elementText(record, 'author/email'), elementText(record, 'author/url')),
    body,
    status: isYes(record, 'isSpam')
      ? 'spam'
      : /^(?:false|0)$/i.test(elementText(record, 'isApproved'))
        ? 'pending'
        : 'approved',
    createdAt: readDate(elementText(record, 'createdAt'))?.iso ?? threadDate,
  }
}

function commentId(postId: string, number: string): string {
  return derivedId('import', 'disqus-comment', postId, number)
}

const link = /<a\b[^<>]{0,4000}?\bhref="([^"<>]{1,4000})"[^<>]{0,4000}>([^<]{0,4000})<\/a>/gi

/**
 * Disqus redirects links over its own server, and shortens their text: restores both.
 *
 *     <a href="http://disq.us/url?url=http%3A%2F%2Fa.example%2Fb%3AhashOf27Signs&amp;cuid=1">http://a.ex...</a>
 */
function withoutDetours(html: string): string {
  if (!html.includes('disq.us/')) return html
  return html.replace(link, (whole, href: string, words: string) => {
    const [, packed] =
      /^https?:\/\/disq\.us\/url\?(?:[^"]*?&(?:amp;)?)?url=([^&"]+)/i.exec(href) ?? []
    const address = packed && decodeUri(packed).replace(/:[\w-]{20,40}$/, '')
    if (address === undefined || !/^https?:\/\//i.test(address)) return whole
    const target = address.replace(/[&"<>]/g, inHtml)
    const isCut = words.endsWith('...') && target.startsWith(words.slice(0, -3))
    return `<a href="${target}">${isCut ? target : words}</a>`
  })
}

const inHtml = (sign: string): string => `&#${sign.charCodeAt(0)};`

/** `@ann_b:disqus` → `@Ann Bee`. */
function withNames(html: string, names: ReadonlyMap<string, string>): string {
  return html.replace(
    /@([\w.-]{1,100}):(?:disqus|twitter|facebook|google)\b/g,
    (_, name: string) => `@${(names.get(name) ?? name).replace(/[&<>]/g, inHtml)}`,
  )
}
