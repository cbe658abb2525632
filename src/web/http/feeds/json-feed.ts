/** JSON Feed 1.1. */

import type { Page } from '../cache/cached-page.ts'
import { isoSeconds } from '../i18n/locale.ts'
import type { AppContext } from '../context/app-context.ts'
import { feedPage } from './atom.ts'
import type { Feed } from './feed-source.ts'

export function jsonFeed(web: AppContext, feed: Feed): Page {
  const body = JSON.stringify({
    version: 'https://jsonfeed.org/version/1.1',
    title: feed.title,
    home_page_url: feed.url,
    feed_url: feed.selfUrl,
    description: feed.subtitle || undefined,
    icon: web.links.absolute(web.assets.icon.path),
    language: feed.language,
    items: feed.entries.map((entry) => ({
      id: entry.id,
      url: entry.url,
      external_url: entry.home?.url,
      title: entry.title,
      ...(entry.html === undefined
        ? { content_text: entry.summary }
        : { content_html: entry.html }),
      summary: entry.summary,
      language: entry.language,
      date_published: isoSeconds(entry.publishedAt),
      date_modified: isoSeconds(entry.updatedAt),
      ...(entry.authors.length > 0 && { authors: entry.authors.map((name) => ({ name })) }),
      tags: entry.tags.map(({ name }) => name),
      attachments: entry.episode && [
        {
          url: entry.episode.url,
          mime_type: entry.episode.type,
          size_in_bytes: entry.episode.bytes || undefined,
        },
      ],
    })),
  })
  return feedPage(feed, 'application/feed+json', body)
}
