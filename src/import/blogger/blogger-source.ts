/**
 * Reads a Blogger export, which is an Atom feed.
 *
 *     <entry> POST │ PAGE ─────────────────────▶ post
 *     <entry> COMMENT ─ by its post, in memory ──┘
 *
 * Supports both Google Takeout's `feed.atom` and Blogger's legacy `.xml` export.
 *
 * Source: schemas.google.com/blogger/2018 and 2008, as in exports that people have published; RFC 4287, RFC 4685.
 */

import type { ImportSource } from '../source/import-source.ts'
import type { FormatOptions } from '../source/resolve-files.ts'
import { xmlFiles, treesOf, type XmlFile } from '../source/xml-files.ts'
import { elementsIn, textIn, type XmlElement } from '../source/xml-records.ts'
import { openOldBlog, type ReadRecords } from '../old-blog/old-blog-source.ts'
import { asWordPressHtml, withWordPressBreaks } from '../old-blog/old-post.ts'
import type { OldComment, OldPost, OldRecord, OldStatus } from '../old-blog/old-post.ts'
import { groupBy } from '../../kernel/group-by.ts'

const atom = { around: ['feed'], records: ['entry'] }

interface BloggerComment {
  readonly kind: 'comment'
  /** The numeric id of the post. */
  readonly post: string
  readonly comment: OldComment
}

export async function openBlogger(path: string, options: FormatOptions): Promise<ImportSource> {
  return openOldBlog(path, postsOf(await xmlFiles(path, /\.(?:atom|xml)$/i)), options)
}

function postsOf(files: readonly XmlFile[]): ReadRecords {
  const readComments = async (): Promise<ReadonlyMap<string, BloggerComment[]>> => {
    const found: BloggerComment[] = []
    for await (const part of treesOf(files, atom, undefined, recordOf))
      if (part.kind === 'comment') found.push(part)
    return groupBy(found, ({ post }) => post)
  }
  let reading: ReturnType<typeof readComments> | undefined
  return async function* (_blog, listener) {
    const comments = await (reading ??= readComments())
    for await (const part of treesOf(files, atom, listener, recordOf)) {
      if (part.kind === 'post') {
        const own = comments.get(part.post.number ?? '')?.map(({ comment }) => comment) ?? []
        yield { kind: 'post', post: { ...part.post, comments: own } }
      } else if (part.kind !== 'comment') yield part
    }
  }
}

const statuses: Readonly<Record<string, OldStatus>> = {
  LIVE: 'published',
  DRAFT: 'draft',
  SCHEDULED: 'scheduled',
  SOFT_TRASHED: 'in the trash',
}

/** The legacy export contains only live comments and omits their status. */
const moderated: Readonly<Record<string, OldComment['status']>> = {
  '': 'approved',
  LIVE: 'approved',
  SPAM_COMMENT: 'spam',
}

/** `tag:blogger.com,1999:blog-1.post-23` → `23`. */
const numberOf = (id: string): string => /(\d+)\s*$/.exec(id)?.[1] ?? ''

const isTrashed = (entry: XmlElement): boolean => textIn(entry, 'blogger:trashed') !== ''

function dateOf(entry: XmlElement, name: string = 'published'): string {
  const written = Date.parse(textIn(entry, name))
  return Number.isNaN(written) ? '' : new Date(written).toISOString().slice(0, 19)
}

/** @returns no records for templates and settings. */
function recordOf(entry: XmlElement): readonly (OldRecord | BloggerComment)[] {
  const { rel, href = '' } = entry.attribs
  if (entry.name !== 'entry') return rel === 'alternate' ? [{ kind: 'site', address: href }] : []
  const terms = elementsIn(entry, 'category').map(({ attribs }) => attribs)
  const kind = terms.find(({ scheme = '' }) => scheme.endsWith('#kind'))
  const named = (kind?.['term'] ?? '').replace(/^.*#/, '').toUpperCase()
  const type = textIn(entry, 'blogger:type') || named
  if (type === 'COMMENT') return [commentOf(entry)]
  if (type !== 'POST' && type !== 'PAGE') return []
  const tags = terms.flatMap((each) => (each === kind ? [] : (each['term'] ?? [])))
  return [{ kind: 'post', post: postOf(entry, type === 'PAGE' ? 'page' : 'post', tags) }]
}

function commentOf(entry: XmlElement): BloggerComment {
  const stated = (...names: readonly string[]): string => textIn(entry, ...names)
  const comment: OldComment = {
    id: numberOf(stated('id')),
    parent: numberOf(stated('blogger:inReplyTo')),
    author: stated('author', 'name'),
    website: stated('author', 'uri'),
    date: { utc: dateOf(entry) },
    text: withWordPressBreaks(stated('content')),
    status: moderated[stated('blogger:status')] ?? 'pending',
    isInTrash: isTrashed(entry),
  }
  const [above] = elementsIn(entry, 'thr:in-reply-to')
  const post = numberOf(stated('blogger:parent') || (above?.attribs['ref'] ?? ''))
  return { kind: 'comment', post, comment }
}

function postOf(entry: XmlElement, type: 'post' | 'page', tags: readonly string[]): OldPost {
  const stated = (...names: readonly string[]): string => textIn(entry, ...names)
  const published = stated('published')
  const isDraft = stated('app:control', 'app:draft') === 'yes'
  const status = isDraft ? 'draft' : (statuses[stated('blogger:status')] ?? 'published')
  const path = stated('blogger:filename')
  // Takeout does not include the blog's host name.
  const link = elementsIn(entry, 'link').find(({ attribs }) => attribs['rel'] === 'alternate')
  const address = link?.attribs['href'] ?? (path && `https://www.blogger.com${path}`)
  return {
    guid: stated('id'),
    number: numberOf(stated('id')),
    address,
    slug: /([^/]+)\.html$/.exec(address)?.[1] ?? '',
    type,
    status: isTrashed(entry) ? 'in the trash' : status,
    title: stated('title'),
    text: asWordPressHtml(stated('content')),
    excerpt: stated('blogger:metaDescription'),
    author: stated('author', 'name'),
    published: {
      utc: dateOf(entry),
      // A UTC offset helps to infer the blog's time zone.
      local: /[+-]\d\d:\d\d$/.test(published) ? published.slice(0, 19) : '',
    },
    changed: { utc: dateOf(entry, 'updated') },
    terms: tags.map((name) => ({ name })),
  }
}
