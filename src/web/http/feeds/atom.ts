/** Atom feeds (RFC 4287) for the blog, a tag, or a post's threaded comments (RFC 4685). */

import { limits } from '../../../common/limits.ts'
import type { CommentView, PostView } from '../../../store/blog/blog.ts'
import type { Page } from '../cache/cached-page.ts'
import { isoSeconds } from '../i18n/locale.ts'
import { commentAnchor, commentPath, postPath } from '../urls/links.ts'
import { rebase } from '../../../content/markdown/html-fragments.ts'
import { renderCommentMarkdown } from '../../../content/markdown/markdown.ts'
import type { AppContext } from '../context/app-context.ts'
import { commenterName } from '../comments/comment-list.tsx'
import { fill, type Messages } from '../i18n/messages.ts'
import {
  getAtomEntryId,
  latestTimestamp,
  toUrn,
  xmlText,
  type Feed,
  type FeedEntry,
} from './feed-source.ts'

/** @param isEmpty - an empty feed is cached only briefly, because its entries may just be unreadable. */
export function feedHeaders(contentType: string, isEmpty: boolean = false): Record<string, string> {
  return {
    'content-type': contentType,
    // Allow browser-based feed readers and widgets.
    'access-control-allow-origin': '*',
    'cache-control': isEmpty
      ? 'public, max-age=1, must-revalidate, stale-if-error=0'
      : 'public, max-age=300, stale-while-revalidate=300, stale-if-error=86400',
  }
}

export function feedPage(feed: Feed, contentType: string, body: string): Page {
  const isMissing = feed.entries.length === 0
  return {
    status: 200,
    headers: feedHeaders(`${contentType}; charset=utf-8`, isMissing),
    isMissing,
    body,
    dependsOn: feed.dependsOn,
    expiresAtMs: feed.expiresAtMs,
    freshMs: feed.freshMs,
  }
}

const x = xmlText

function person(name: string, uri?: string): string {
  const uriElement = uri === undefined ? '' : `<uri>${x(uri)}</uri>`
  return `<author><name>${x(name)}</name>${uriElement}</author>`
}

function entryXml(entry: FeedEntry): string {
  const { episode } = entry
  return [
    entry.language === undefined ? '<entry>' : `<entry xml:lang="${x(entry.language)}">`,
    `<id>${x(entry.atomId)}</id>`,
    `<title>${x(entry.title)}</title>`,
    `<link rel="alternate" type="text/html" href="${x(entry.url)}"/>`,
    ...(entry.home === undefined
      ? []
      : [`<link rel="via" type="text/html" href="${x(entry.home.url)}"/>`]),
    ...(episode === undefined
      ? []
      : [
          `<link rel="enclosure" type="${x(episode.type)}" length="${episode.bytes}" href="${x(episode.url)}"/>`,
        ]),
    `<link rel="replies" type="application/atom+xml" href="${x(entry.url)}/comments.atom"/>`,
    `<published>${isoSeconds(entry.publishedAt)}</published>`,
    `<updated>${isoSeconds(entry.updatedAt)}</updated>`,
    ...entry.authors.map((name) => person(name)),
    ...entry.tags.map(({ key, name }) =>
      key === name
        ? `<category term="${x(key)}"/>`
        : `<category term="${x(key)}" label="${x(name)}"/>`,
    ),
    ...(entry.summary === '' ? [] : [`<summary>${x(entry.summary)}</summary>`]),
    ...(entry.html === undefined ? [] : [`<content type="html">${x(entry.html)}</content>`]),
    '</entry>',
  ].join('\n')
}

interface Envelope extends Omit<Feed, 'entries' | 'dependsOn' | 'expiresAtMs' | 'freshMs'> {
  readonly entries: readonly string[]
}

function envelope(web: AppContext, feed: Envelope): string {
  const site = web.layoutCache.cached().settings.title
  return [
    '<?xml version="1.0" encoding="utf-8"?>',
    '<feed xmlns="http://www.w3.org/2005/Atom" xmlns:thr="http://purl.org/syndication/thread/1.0" ' +
      `xml:lang="${x(feed.language)}">`,
    `<id>${x(feed.id)}</id>`,
    `<title>${x(feed.title)}</title>`,
    ...(feed.subtitle === '' ? [] : [`<subtitle>${x(feed.subtitle)}</subtitle>`]),
    `<link rel="self" type="application/atom+xml" href="${x(feed.selfUrl)}"/>`,
    `<link rel="alternate" type="text/html" href="${x(feed.url)}"/>`,
    `<updated>${isoSeconds(feed.updatedAt)}</updated>`,
    // Atom requires an author. Entries without a byline inherit this one.
    person(site, feed.url),
    `<icon>${x(web.links.absolute(web.assets.icon.path))}</icon>`,
    '<generator>Ringpost</generator>',
    ...feed.entries,
    '</feed>',
    '',
  ].join('\n')
}

export function atomFeed(web: AppContext, feed: Feed): Page {
  const body = envelope(web, { ...feed, entries: feed.entries.map(entryXml) })
  return feedPage(feed, 'application/atom+xml', body)
}

function commentXml(
  comment: CommentView,
  post: { readonly url: string; readonly ref: string },
  permalink: string,
  messages: Messages,
): string {
  const name = commenterName(comment, messages)
  const parentRef = comment.parent === null ? post.ref : toUrn(comment.parent)
  return [
    '<entry>',
    `<id>${x(toUrn(comment.id))}</id>`,
    `<title>${x(fill(messages.comments.feedEntry, { name }))}</title>`,
    `<link rel="alternate" type="text/html" href="${x(permalink)}"/>`,
    `<thr:in-reply-to ref="${x(parentRef)}" type="text/html" href="${x(post.url)}"/>`,
    `<published>${isoSeconds(comment.createdAt)}</published>`,
    `<updated>${isoSeconds(comment.updatedAt)}</updated>`,
    person(name),
    `<content type="html">${x(rebase(renderCommentMarkdown(comment.body), post.url))}</content>`,
    '</entry>',
  ].join('\n')
}

/** @param thread - the approved comments, newest first, and their total count. */
export function commentsFeed(
  web: AppContext,
  post: PostView,
  thread: { readonly comments: readonly CommentView[]; readonly total: number },
): Page {
  const path = postPath(post)
  const url = web.links.absolute(path)
  const { comments, total } = thread
  // A fragment is enough if all comments fit on one page. Otherwise the permalink redirects to the right page.
  const linkTo = ({ id }: CommentView): string =>
    total <= limits.pageComments
      ? `${url}#${commentAnchor(id)}`
      : web.links.absolute(commentPath(path, id))
  const postRef = { url, ref: getAtomEntryId(post) }
  const { settings, locale } = web.layoutCache.cached()
  const { messages } = locale
  return {
    status: 200,
    headers: feedHeaders('application/atom+xml; charset=utf-8'),
    body: envelope(web, {
      id: toUrn(`comments on ${post.id}`),
      title: `${fill(messages.comments.feed, { post: post.title })} : ${settings.title}`,
      subtitle: '',
      language: settings.language,
      url,
      selfUrl: `${url}/comments.atom`,
      updatedAt: latestTimestamp([
        post.publishedAt ?? post.updatedAt,
        ...comments.map((comment) => comment.updatedAt),
      ]),
      entries: comments.map((comment) => commentXml(comment, postRef, linkTo(comment), messages)),
    }),
    dependsOn: [`post:${post.id}`, `slug:${post.slug}`, `thread:${post.id}`, 'settings'],
  }
}
