/**
 * The feeds of generators that leave them to a plugin or to the site's own code.
 * Source: the manuals of gatsby-plugin-feed, mkdocs-rss-plugin, lektor-atom and grav-plugin-feed;
 * quarto.org/docs/websites/website-listings, quartz.jzhao.xyz/plugins/ContentIndex.
 */

import { posix } from 'node:path'
import { flattenFields, getString, getTable } from '../front-matter/accessors.ts'
import { readFrontMatter } from '../front-matter/front-matter.ts'
import type { MetadataTable } from '../front-matter/parse-metadata.ts'
import { stripExtension } from '../source/file-names.ts'
import { feedAt, findFeedTemplates, type OldFeed } from './feeds.ts'
import { parseScript, readScript } from './scripts/script-modules.ts'
import { findProperties, findString, resolveDefault } from './scripts/script-settings.ts'
import { asString, getProperty, listItems } from './scripts/script-values.ts'
import { relativeTo, type DataFile, type SiteFolder } from './site.ts'

type Feeds = readonly OldFeed[]

/** @param root - the content folder. */
export type ReadFeeds = (
  config: DataFile,
  folder: SiteFolder,
  root: string,
) => Promise<Feeds> | Feeds

const unknownFeed: OldFeed = { path: undefined, format: 'rss' }

export const readGatsbyFeeds: ReadFeeds = async ({ path }, folder) => {
  const script = await readScript(folder, path)
  if (!script.text.includes('gatsby-plugin-feed')) return []
  const feeds = listItems(findProperties(script, 'feeds').flatMap(resolveDefault))
  if (feeds.length === 0) return [feedAt('rss.xml')]
  return feeds.map((feed) => ({ path: asString(getProperty([feed], 'output')), format: 'rss' }))
}

export const readMkDocsFeeds: ReadFeeds = ({ text }) =>
  (/^[ \t-]+rss\b/m.test(text)
    ? ['rss_created', 'rss_updated', 'json_created', 'json_updated']
    : []
  ).map((name) =>
    feedAt(
      new RegExp(`\\b${name}: *["']?([\\w./-]+)`).exec(text)?.[1] ??
        `feed_${name}.${name.startsWith('rss') ? 'xml' : 'json'}`,
    ),
  )

export const readQuartzFeeds: ReadFeeds = ({ path, text }) =>
  /\benableRSS: *false/.test(text)
    ? []
    : [
        feedAt(
          `${(path.endsWith('.ts') ? findString(parseScript({ path, text }), 'rssSlug') : /\brssSlug: *["']?([\w/-]+)/.exec(text)?.[1]) ?? 'index'}.xml`,
        ),
      ]

/** VitePress and VuePress have several plugins, so this looks for the file names. */
export const readVueFeeds: ReadFeeds = async ({ path }, folder) => {
  const { text: script } = await readScript(folder, path)
  if (!/(?:feed|rss)Plugin|plugin-(?:feed|rss)|new Feed\(/i.test(script)) return []
  const names = script.match(/(?<=["'`])(?!\/?sitemap)[\w/-]{1,100}\.(?:xml|rss|atom)(?=["'`])/g)
  return names?.map((name) => feedAt(name)) ?? [unknownFeed]
}

/** A listing's feed is named after its page. */
export const readQuartoFeeds: ReadFeeds = async (_config, folder) =>
  (await findPages(folder, 'listing')).flatMap(([path, metadata]) =>
    flattenFields(metadata)
      .filter(([name, value]) => name.startsWith('listing.feed') && value !== 'false')
      .flatMap(([name]) => [
        feedAt(`${stripExtension(path)}.xml`),
        ...(name.endsWith('.categories') ? [feedAt(`${stripExtension(path)}-*.xml`, '*')] : []),
      ]),
  )

/** A template in the content folder, or a route of Next.js, Nuxt or SvelteKit, is served at its own path. */
export const readTemplateFeeds: ReadFeeds = async (_config, folder, root) => {
  const templates = await findFeedTemplates(
    folder,
    (path) => relativeTo(root, path) !== undefined && !/(?:^|\/)_/.test(path),
  )
  return templates.map(({ origin, format, metadata }) => {
    const route =
      root === ''
        ? /\b(?:routes|app|pages|public|static)\/(.+)/.exec(origin)?.[1]
        : relativeTo(root, origin)
    const path = route
      ?.replace(/\([^()]*\)\/|(?:\/(?:route|\+server|index))?\.(?:[jt]s|erb|liquid)$/g, '')
      .replace(/\[[^[\]]*\]/g, '*')
    return { origin, format, path: getString(metadata, 'permalink') ?? path }
  })
}

/** Every page with a collection is also served as a feed. */
export async function readGravFeeds(folder: SiteFolder, root: string): Promise<Feeds> {
  return (await findPages(folder, 'content')).flatMap(([path, metadata]) => {
    const inner = relativeTo(root, posix.dirname(path))
    if (inner === undefined || getTable(metadata, 'content')?.has('items') !== true) return []
    return ['rss', 'atom'].map((format) =>
      feedAt(`${inner.replace(/(?<=^|\/)\d+\./g, '')}.${format}`),
    )
  })
}

export async function readKirbyFeeds(folder: SiteFolder): Promise<Feeds> {
  const origin = 'site/config/config.php'
  const routes = ((await folder.readData(origin)) ?? '').matchAll(/'pattern'\s*=>\s*'([^']*)'/g)
  return Array.from(routes, ([, path = '']) => path)
    .filter((path) => /\b(?:feed|rss|atom)\b/.test(path))
    .map((path) => ({ ...(path.includes('(') ? unknownFeed : feedAt(path)), origin }))
}

export async function readLektorFeeds(folder: SiteFolder): Promise<Feeds> {
  const sections = ((await folder.readData('configs/atom.ini')) ?? '').split(/^\[/m).slice(1)
  return sections.map((section) => {
    const read = (name: string): string | undefined =>
      new RegExp(`^${name} *= *(\\S+)`, 'm').exec(section)?.[1]
    return {
      path: read('url_path') ?? `${read('source_path') ?? ''}/${read('filename') ?? 'feed.xml'}`,
      format: 'atom',
    }
  })
}

/** The files whose front matter has this key. */
async function findPages(
  { files, readData }: SiteFolder,
  key: string,
): Promise<readonly [string, MetadataTable][]> {
  const pages: [string, MetadataTable][] = []
  for (const { path } of files) {
    const text = (await readData(path)) ?? ''
    const read = text.includes(`\n${key}:`)
      ? readFrontMatter(text.replaceAll('\r\n', '\n'))
      : undefined
    if (read?.kind === 'metadata') pages.push([path, read.metadata])
  }
  return pages
}
