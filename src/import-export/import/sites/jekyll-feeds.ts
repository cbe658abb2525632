/**
 * The feeds of Jekyll and Hexo sites.
 * Source: jekyll/jekyll-feed lib/jekyll-feed/generator.rb, hexojs/hexo-generator-feed index.js.
 */

import { getString, getStrings, getTable } from '../front-matter/accessors.ts'
import type { MetadataTable } from '../front-matter/parse-metadata.ts'
import { findFeedTemplates, guessFeedFormat, isUrlId, urlAsFeedId, type OldFeed } from './feeds.ts'
import { relativeTo, type Site, type SiteFolder } from './site.ts'

type Feeds = Pick<Site, 'feeds' | 'buildFeedId'>

/** @param isPage - takes a path relative to `source`. */
export async function readJekyllFeeds(
  folder: SiteFolder,
  config: MetadataTable,
  source: string,
  isPage: (path: string) => boolean,
): Promise<Feeds> {
  const found = await findFeedTemplates(folder, (path) => isPage(relativeTo(source, path) ?? '_'))
  const templates = found.filter(({ text }) => text.startsWith('---'))
  const own = templates.map(({ origin, metadata, format, entryId }) => ({
    origin,
    format,
    path: (getString(metadata, 'permalink') ?? relativeTo(source, origin))?.replace(/^\//, ''),
    usesUrl: isUrlId(entryId),
    usesId: /^"?(?:https?:|\{\{).*\.id\b/.test(entryId),
  }))
  const plugin = listPluginFeeds(getTable(config, 'feed'))
  const hasPlugin = ['plugins', 'gems'].some((name) =>
    getStrings(config, name).includes('jekyll-feed'),
  )
  // A template replaces the plugin's feed at the same path.
  const main = own.find(({ path }) => path === plugin[0]?.path) ?? (hasPlugin ? undefined : own[0])
  const usesUrl = main?.usesUrl === true
  return {
    feeds: [
      ...own.map((feed) => ({ ...feed, hasCustomIds: !(usesUrl ? feed.usesUrl : feed.usesId) })),
      ...plugin,
    ],
    buildFeedId: usesUrl ? ({ href }) => href : ({ href }) => href.replace(/\.html$|\/$/, ''),
  }
}

/** A theme or GitHub Pages may enable jekyll-feed without the configuration naming it. */
function listPluginFeeds(settings: MetadataTable | undefined): readonly OldFeed[] {
  const atom = (path: string, tag?: string): OldFeed => ({ path, format: 'atom', tag })
  const collections = getTable(settings, 'collections')
  const names = new Set(['posts', ...(collections?.keys() ?? getStrings(settings, 'collections'))])
  const feeds = [...names].flatMap((name) => {
    const tables = [getTable(collections, name), name === 'posts' ? settings : undefined]
    const prefix = name === 'posts' ? 'feed' : `feed/${name}`
    return [
      atom(tables.map((table) => getString(table, 'path')).find(Boolean) ?? `${prefix}.xml`),
      ...tables
        .flatMap((table) => getStrings(table, 'categories'))
        .map((category) => atom(`${prefix}/${category}.xml`, category)),
    ]
  })
  const tagFolder = getString(getTable(settings, 'tags'), 'path') ?? 'feed/by_tag'
  return settings?.has('tags') === true ? [...feeds, atom(`${tagFolder}/*.xml`, '*')] : feeds
}

export function readHexoFeeds(config: MetadataTable): Feeds {
  const settings = getTable(config, 'feed')
  const types = settings?.has('type') === true ? getStrings(settings, 'type') : ['atom']
  return {
    feeds: types.map((type, at) => ({
      path: (getStrings(settings, 'path')[at] ?? type).replace(/^[^.]*$/, '$&.xml'),
      format: guessFeedFormat(type),
    })),
    buildFeedId: urlAsFeedId,
  }
}
