/**
 * Reads a Disqus XML export, which lists threads first and then comments.
 *
 *     <disqus> <category/>… <thread dsq:id="2"> link, id, title </thread>…
 *              <post dsq:id="9"> message, createdAt, author, <thread dsq:id="2"/>, <parent dsq:id="8"/> </post>…
 *
 * In Disqus's terms, a post is a comment and a thread is the page it appears on. Disqus's import format, which other
 * tools generate, is also supported: WXR whose items have a `dsq:thread_identifier`.
 *
 * Source: help.disqus.com/en/articles/1717164-comments-export; disqus.com/api/schemas/1.0/disqus.xsd;
 * help.disqus.com/en/articles/1717222-custom-xml-import-format.
 */

import { SourceError, type SourceListener, type SourceComment } from '../source/import-source.ts'
import { streamXmlRecords, type XmlFile } from '../source/xml-files.ts'
import { childElements, fileFaults, type XmlPart, type XmlElement } from '../source/xml-records.ts'
import { decodeUri } from '../../../common/encoding/text.ts'
import { derivedId } from '../../../common/encoding/ids.ts'
import type { Note } from '../text/notes.ts'
import { readDate } from '../text/dates.ts'
import { sanitizeText, truncate } from '../text/plain-text.ts'
import { autop } from '../html/autop.ts'
import { commentAuthor, commentBody } from '../html/post-html.ts'
import { readWxr, type WxrItem } from '../wordpress/wxr-source.ts'
import type { OldComment } from '../old-blog/old-post.ts'
import { toOldComment } from '../wordpress/wordpress-post.ts'
import { DomUtils } from 'htmlparser2'
import { isText, htmlToLine } from '../html/html-tree.ts'
import { limits } from '../../../common/limits.ts'
import type { ThreadPage } from './thread-posts.ts'

/** The maximum size of one thread or comment. */
const disqusRecordCharsMax = 4_194_304

export interface DisqusThread {
  readonly kind: 'thread'
  /** The key that comments refer to: the Disqus id, or in third-party files `own:` followed by the site's id. */
  readonly number: string
  readonly identifier: string
  readonly link: string
  readonly title: string
  readonly createdAt: string
  readonly isDeleted: boolean
}

/** Deleted comments are not imported. The thread shows a placeholder for those that have replies. */
export interface DisqusComment extends OldComment {
  readonly kind: 'comment'
  readonly thread: string
  readonly username: string
}

type DisqusRecord = DisqusThread | DisqusComment

const disqus = { roots: ['disqus'], records: ['post', 'thread'], charsMax: disqusRecordCharsMax }

/** Yields every record of an export in either format. */
export async function* readDisqusRecords(
  files: readonly XmlFile[],
  listener?: SourceListener,
): AsyncGenerator<XmlPart<DisqusRecord>> {
  let isEmpty = true
  for await (const part of streamXmlRecords(files, disqus, listener, convertElement)) {
    isEmpty = false
    yield part
  }
  if (!isEmpty) return
  for await (const part of readWxr(files)) {
    if (part.kind === 'item') yield* convertWxrItem(part)
    else if (part.kind === 'broken' || part.kind === 'fault') yield part
  }
}

function convertElement(tree: XmlElement): readonly DisqusRecord[] {
  // Ignore child elements: after a missing closing tag they would include private data such as the author's email.
  const text = (...path: readonly string[]): string => {
    const found = path.reduce(
      (parents, name) => parents.flatMap((item) => childElements(item, name)),
      [tree],
    )
    return DomUtils.textContent(found.flatMap(({ children }) => children.filter(isText))).trim()
  }
  const isYes = (name: string): boolean => /^(?:true|1)$/i.test(text(name))
  const readId = (element: XmlElement | undefined, siteId: string): string =>
    element?.attribs['dsq:id']?.trim() || (siteId && `own:${siteId}`)
  const reference = (name: string): string => readId(childElements(tree, name)[0], text(name))
  const number = readId(tree, text('id'))
  if (tree.name === 'thread') {
    const page = { identifier: text('id'), link: text('link'), title: text('title') }
    return [
      {
        kind: 'thread',
        number,
        ...page,
        createdAt: text('createdAt'),
        isDeleted: isYes('isDeleted'),
      },
    ]
  }
  const comment: DisqusComment = {
    kind: 'comment',
    id: number,
    thread: reference('thread'),
    parent: reference('parent'),
    author: text('author', 'name'),
    username: text('author', 'username'),
    email: text('author', 'email'),
    website: text('author', 'url'),
    date: { zoned: text('createdAt') },
    text: text('message'),
    status: isYes('isSpam') ? 'spam' : resolveStatus(text('isApproved')),
    isInTrash: isYes('isDeleted'),
  }
  return tree.name === 'post' ? [comment] : []
}

const resolveStatus = (approved: string): OldComment['status'] =>
  /^(?:false|0)$/i.test(approved) ? 'pending' : 'approved'

function* convertWxrItem({
  row,
  link,
  disqusId: identifier,
  comments,
}: WxrItem): Generator<DisqusRecord> {
  const number = identifier || link
  const createdAt = `${row.post_date_gmt.trim()}Z`
  yield {
    kind: 'thread',
    number,
    identifier,
    link,
    title: row.post_title,
    createdAt,
    isDeleted: false,
  }
  for (const item of comments) {
    const { parent = '', date, status, ...comment } = toOldComment(item)
    yield {
      ...comment,
      kind: 'comment',
      thread: number,
      username: '',
      parent: parent.replace(/^0$/, ''),
      date: { zoned: `${date?.utc ?? ''}Z` },
      status: status === 'spam' ? status : resolveStatus(item.comment_approved.trim()),
      isInTrash: false,
    }
  }
}

/* Converts a comment of a Disqus export. IP addresses of visitors are not imported. */

/**
 * @param threadDate - the fallback for a comment without a date.
 * @param note - called for anything skipped or changed.
 * @returns undefined for an empty comment.
 */
export function readComment(
  { id = '', parent = '', email = '', website = '', ...record }: DisqusComment,
  { postId, threadDate }: Record<'postId' | 'threadDate', string>,
  names: ExportScan['names'],
  note: (note: Note) => void,
): SourceComment | undefined {
  const notes: Note[] = []
  const html = sanitizeText(record.text, notes)
  const body = commentBody(autop(resolveMentions(unwrapRedirects(html), names)), note)
  notes.forEach(note)
  if (body.trim() === '') return undefined
  const name = record.author || record.username
  return {
    id: commentId(postId, id || JSON.stringify([name, html])),
    parent: parent === '' ? null : commentId(postId, parent),
    ...commentAuthor(name, email, website),
    body,
    status: record.status,
    createdAt: readDate(record.date?.zoned ?? '')?.iso ?? threadDate,
  }
}

function commentId(postId: string, number: string): string {
  return derivedId('import', 'disqus-comment', postId, number)
}

const link = /<a\b[^<>]{0,4000}?\bhref="([^"<>]{1,4000})"[^<>]{0,4000}>([^<]{0,4000})<\/a>/gi

/**
 * Disqus routes links through its own server and truncates their text. This restores both.
 *
 *     <a href="http://disq.us/url?url=http%3A%2F%2Fa.example%2Fb%3AhashOf27Signs&amp;cuid=1">http://a.ex...</a>
 */
function unwrapRedirects(html: string): string {
  if (!html.includes('disq.us/')) return html
  return html.replace(link, (fullMatch, href: string, label: string) => {
    const [, encodedUrl] =
      /^https?:\/\/disq\.us\/url\?(?:[^"]*?&(?:amp;)?)?url=([^&"]+)/i.exec(href) ?? []
    const url = encodedUrl && decodeUri(encodedUrl).replace(/:[\w-]{20,40}$/, '')
    if (url === undefined || !/^https?:\/\//i.test(url)) return fullMatch
    const target = url.replace(/[&"<>]/g, toEntity)
    const isTruncated = label.endsWith('...') && target.startsWith(label.slice(0, -3))
    return `<a href="${target}">${isTruncated ? target : label}</a>`
  })
}

const toEntity = (char: string): string => `&#${char.charCodeAt(0)};`

/** `@ann_b:disqus` → `@Ann Bee`. */
function resolveMentions(html: string, names: ReadonlyMap<string, string>): string {
  return html.replace(
    /@([\w.-]{1,100}):(?:disqus|twitter|facebook|google)\b/g,
    (_, name: string) => `@${(names.get(name) ?? name).replace(/[&<>]/g, toEntity)}`,
  )
}

/* The first pass over a Disqus export collects threads, their comment counts and user names. */

/** The maximum number of user names remembered for resolving mentions. */
const disqusNamesMax = 100_000

export interface ScannedThread extends ThreadPage {
  readonly title: string
  /** ISO 8601 UTC. */
  readonly date: string
  /** The thread was deleted at Disqus. */
  readonly isDeleted: boolean
  /** Number of comments to import. */
  comments: number
}

export interface ExportScan {
  /** Keyed by each id under which comments refer to them. */
  readonly threads: ReadonlyMap<string, ScannedThread>
  /** Display names, keyed by user name. */
  readonly names: ReadonlyMap<string, string>
  readonly comments: number
}

/** @throws SourceError if the file contains no Disqus records. */
export async function scanExport(
  path: string,
  files: readonly XmlFile[],
  listener: SourceListener,
): Promise<ExportScan> {
  const threads = new Map<string, ScannedThread>()
  const names = new Map<string, string>()
  let records = 0
  let comments = 0
  for await (const part of readDisqusRecords(files, listener)) {
    if (part.kind === 'fault') {
      listener.noted(path, fileFaults[part.fault])
      continue
    }
    records += 1
    if (part.kind === 'broken') {
      listener.failed(part.name === '' ? 'a comment' : `comment ${part.name}`, part.reason)
    } else if (part.kind === 'thread') {
      const thread = summarizeThread(part)
      // Third-party files refer to a thread by the site's own id.
      const ids = part.identifier === '' ? [part.number] : [part.number, `own:${part.identifier}`]
      for (const name of ids) threads.getOrInsert(name, thread)
    } else if (part.isInTrash === true) {
      listener.noted(commentName(part), deleted)
    } else {
      const thread = threads.get(part.thread)
      if (thread === undefined)
        listener.failed(commentName(part), 'its thread is missing from the export')
      else if (thread.isDeleted) listener.noted(commentName(part), inDeletedThread)
      else {
        thread.comments += 1
        comments += 1
        if (part.username === '' || names.size >= disqusNamesMax) continue
        names.set(copyString(part.username), copyString(htmlToLine(part.author) || part.username))
      }
    }
  }
  if (records === 0)
    throw new SourceError(`${path} is not a Disqus export: no threads or comments found`)
  return { threads, names, comments }
}

const deleted = { kind: 'skipped: comments deleted in Disqus', text: 'not imported' }

const inDeletedThread = {
  kind: 'skipped: comments in threads deleted in Disqus',
  text: 'not imported',
}

export const commentName = ({ id = '' }: DisqusComment): string => `comment ${id}`

function summarizeThread(record: DisqusThread): ScannedThread {
  return {
    title: truncate(htmlToLine(record.title), 100),
    link: copyString(record.link),
    identifier: copyString(record.identifier),
    date: readDate(record.createdAt)?.iso ?? new Date(0).toISOString(),
    isDeleted: record.isDeleted,
    comments: 0,
  }
}

/** Copies the text: in V8 a substring keeps the whole text in memory. */
function copyString(text: string): string {
  return Buffer.from(text.slice(0, limits.urlCharsMax)).toString()
}
