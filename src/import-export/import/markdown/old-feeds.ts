/** Decides where each feed of the old site redirects, and reports what its subscribers will notice. */

import { tagKey } from '../../../../buckets/names.ts'
import {
  encodeFeedRedirect,
  findFeedRedirect,
  type FeedRedirect,
} from '../../../../buckets/sites/feed-redirects.ts'
import { feedPath } from '../../../../buckets/sites/listing-paths.ts'
import { limits } from '../../../common/limits.ts'
import { pluralise } from '../../../common/encoding/text.ts'
import type { Site } from '../sites/site.ts'
import { lostUrls, type SourceListener, type SourcePost } from '../source/import-source.ts'
import { toAlias, type OldSiteUrl } from '../text/old-site.ts'
import type { PostWithUrls } from './old-urls.ts'

export interface FeedEntry extends Pick<SourcePost, 'tags'>, PostWithUrls {
  readonly hasFeedId: boolean
}

export function planFeedRedirects(
  site: Site,
  posts: readonly FeedEntry[],
  { basePath }: OldSiteUrl,
  listener: SourceListener,
): readonly FeedRedirect[] {
  const entries = posts.filter(({ kind, status }) => kind === 'post' && status === 'published')
  reportFeedIds(site, entries, listener)
  const tags = new Set(['*', ...entries.flatMap((post) => post.tags)])
  const redirects = new Map<string, FeedRedirect>()
  for (const { origin = site.detection.origin, format, ...feed } of site.feeds ?? []) {
    const alias = toAlias(feed.path ?? '')
    // A pattern must not match the URLs of posts.
    if (/^$|[{}]|\*.*\*|\*$/.test(alias) || alias.length > limits.aliasCharsMax) {
      const text = `the path of this feed is unknown: redirect it to /feed.${format} in your reverse proxy`
      listener.noted(origin, { kind: lostUrls.feeds, text })
      continue
    }
    const path = toAlias(`${basePath}/${feed.path}`)
    const tag = tagKey(feed.tag ?? '')
    // A tag without posts has no feed.
    redirects.getOrInsert(path, { path, format, tag: tags.has(tag) ? tag : undefined })
  }
  return entries.length === 0 ? [] : [...redirects.values()]
}

/** @returns a function that gives the new path of an old feed. */
export function indexFeeds(feeds: readonly FeedRedirect[]): (alias: string) => string | undefined {
  const stored = feeds.map(encodeFeedRedirect).map(([at, tag]) => ({ at, tag }))
  return (alias) => {
    const feed = findFeedRedirect(stored, alias)
    return feed && feedPath(feed)
  }
}

function reportFeedIds(site: Site, entries: readonly FeedEntry[], listener: SourceListener): void {
  const report = (origin: string, cause: string, remedy = 'set guid in the front matter'): void =>
    listener.noted(origin, {
      kind: lostUrls.feedIds,
      text: `${cause}, so subscribers may get old posts again: ${remedy} before the first import`,
    })
  const { origin } = site.detection
  const { length } = entries.filter(({ oldUrl, hasFeedId }) => oldUrl !== undefined && !hasFeedId)
  const custom = site.feeds?.find(({ hasCustomIds }) => hasCustomIds)
  if (length > 0 && site.buildFeedId !== undefined && site.url === undefined)
    report(origin, "the site's URL is unknown", 'add --old-site')
  else if (length > 0) report(origin, `the old ID is unknown for ${pluralise(length, 'post')}`)
  else if (custom !== undefined && entries.length > 0)
    report(custom.origin ?? origin, 'this feed may have its own IDs')
}
