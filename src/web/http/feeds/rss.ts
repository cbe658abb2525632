/** RSS 2.0 feeds. */

import type { Page } from '../cache/cached-page.ts'
import { rssDate } from '../i18n/locale.ts'
import { xmlText as x, type Feed, type FeedEntry } from './feed-source.ts'
import { escapeHtml } from '../../../common/encoding/text.ts'
import { feedPage } from './atom.ts'

function item(entry: FeedEntry): string {
  const { episode } = entry
  return [
    '<item>',
    `<title>${x(entry.title)}</title>`,
    `<link>${x(entry.url)}</link>`,
    `<guid isPermaLink="false">${x(entry.id)}</guid>`,
    `<pubDate>${rssDate(entry.publishedAt)}</pubDate>`,
    ...entry.authors.map((name) => `<dc:creator>${x(name)}</dc:creator>`),
    ...(entry.language === undefined ? [] : [`<dc:language>${x(entry.language)}</dc:language>`]),
    ...entry.tags.map(({ name }) => `<category>${x(name)}</category>`),
    // Feed readers treat it as HTML, so it is escaped twice.
    // defence: summary-in-rss
    ...(entry.summary === '' ? [] : [`<description>${x(escapeHtml(entry.summary))}</description>`]),
    ...(entry.html === undefined ? [] : [`<content:encoded>${x(entry.html)}</content:encoded>`]),
    ...(entry.home === undefined
      ? []
      : [
          `<source url="${x(entry.home.site)}/feed.rss">${x(new URL(entry.home.site).host)}</source>`,
        ]),
    ...(episode === undefined
      ? []
      : [
          `<enclosure url="${x(episode.url)}" length="${episode.bytes}" type="${x(episode.type)}"/>`,
        ]),
    `<comments>${x(entry.url)}#comments</comments>`,
    '</item>',
  ].join('\n')
}

export function rssFeed(feed: Feed): Page {
  const cover = feed.entries.some(({ episode }) => episode) ? feed.cover : undefined
  const body = [
    '<?xml version="1.0" encoding="utf-8"?>',
    '<rss version="2.0" xmlns:atom="http://www.w3.org/2005/Atom" ' +
      'xmlns:content="http://purl.org/rss/1.0/modules/content/" ' +
      (cover === undefined ? '' : 'xmlns:itunes="http://www.itunes.com/dtds/podcast-1.0.dtd" ') +
      'xmlns:dc="http://purl.org/dc/elements/1.1/">',
    '<channel>',
    `<title>${x(feed.title)}</title>`,
    `<link>${x(feed.url)}</link>`,
    `<description>${x(feed.subtitle === '' ? feed.title : feed.subtitle)}</description>`,
    `<language>${x(feed.language)}</language>`,
    '<generator>Ringpost</generator>',
    `<lastBuildDate>${rssDate(feed.updatedAt)}</lastBuildDate>`,
    `<atom:link rel="self" type="application/rss+xml" href="${x(feed.selfUrl)}"/>`,
    ...(cover === undefined ? [] : [`<itunes:image href="${x(cover)}"/>`]),
    ...feed.entries.map(item),
    '</channel>',
    '</rss>',
    '',
  ].join('\n')
  return feedPage(feed, 'application/rss+xml', body)
}
