/** Describes the feeds of an old site, and recognises the templates that generate them. */

import type { FeedRedirect } from '../../../../buckets/sites/feed-redirects.ts'
import { readFrontMatter } from '../front-matter/front-matter.ts'
import type { MetadataTable } from '../front-matter/parse-metadata.ts'
import { isMarkdownName } from '../source/file-names.ts'
import type { SourceFolder } from '../source/source-folder.ts'

export interface OldFeed extends Omit<FeedRedirect, 'path'> {
  /** Relative to the site's URL. Undefined if it is computed. */
  readonly path: string | undefined
  /** The template, for the report. Defaults to the site's configuration. */
  readonly origin?: string
  /** Set if its entry IDs may differ from those that the import derives. */
  readonly hasCustomIds?: boolean
}

/** @param name - a format's name, or failing that, the feed's path. */
export const guessFeedFormat = (name: string): OldFeed['format'] =>
  /json/i.test(name) ? 'json' : /atom/i.test(name) ? 'atom' : 'rss'

export const feedAt = (path: string, tag?: string): OldFeed => ({
  path,
  format: guessFeedFormat(path.slice(path.lastIndexOf('/') + 1)),
  tag,
})

export interface FeedTemplate extends Pick<OldFeed, 'format'> {
  readonly origin: string
  readonly metadata: MetadataTable
  /** Includes the front matter. */
  readonly text: string
  /** The template code of an entry's ID; empty if it was not found. */
  readonly entryId: string
}

const templateName = /\.(?:xml|rss|atom|json|html|njk|liquid|hbs|ejs|erb|webc|vto|pug|[cm]?[jt]s)$/
const feedName = /(?<![a-z])(?:feeds?|rss|atom)(?![a-z])/i
const feedMarkup = [
  ['rss', /<rss\s|@astrojs\/rss/],
  ['atom', /<feed\s/],
  ['json', /jsonfeed\.org\/version/],
] as const
/** The name of a file whose markup comes from a layout, an include or a library. */
const feedOutput = /\.(?:xml|rss|atom|json)\b/

/**
 * Finds feeds by their markup or name.
 * @param isBuilt - whether the generator renders the file.
 */
export async function findFeedTemplates(
  folder: Pick<SourceFolder, 'paths' | 'readData'>,
  isBuilt: (path: string) => boolean,
): Promise<readonly FeedTemplate[]> {
  const templates: FeedTemplate[] = []
  for (const origin of folder.paths) {
    const isMarkdown = isMarkdownName(origin)
    if (!(isMarkdown ? feedName : templateName).test(origin) || !isBuilt(origin)) continue
    const text = (await folder.readData(origin)) ?? ''
    const read = readFrontMatter(text.replaceAll('\r\n', '\n'))
    const metadata: MetadataTable = read.kind === 'metadata' ? read.metadata : new Map()
    const output =
      /\bpermalink["']?:(.*)/.exec(
        text.slice(0, read.kind === 'none' ? undefined : text.length - read.body.length),
      )?.[1] ?? origin
    // An article may quote a feed.
    const isArticle =
      !feedOutput.test(output) && (isMarkdown || /<(?:pre|code)\b|\{%-? *highlight/.test(text))
    const [format] = feedMarkup.find(([, markup]) => !isArticle && markup.test(text)) ?? []
    const names = [output, origin, metadata.get('layout')]
      .filter((name) => typeof name === 'string')
      .join(' ')
    if (
      format === undefined &&
      !(feedOutput.test(output) && feedName.test(names) && !/sitemap|manifest|search/.test(output))
    )
      continue
    const entry = text.slice(text.search(/<(?:entry|item)\b|"items"/))
    const [, entryId = ''] =
      /(?:<(?:id|guid)\b[^>]{0,100}>|"id":)\s*([^<\n]{0,300})/.exec(entry) ??
      /<link>([^<]{0,300})/.exec(entry) ??
      []
    templates.push({ origin, metadata, text, entryId, format: format ?? guessFeedFormat(names) })
  }
  return templates
}

/** Whether an ID is the entry's URL, with no text or hash added. */
export const isUrlId = (entryId: string): boolean =>
  /^"?(?:https?:[^{]*)?(?:\{\{[^{}]*\}\})*\{\{-?\s*[\w.]*(?:url|\.permalink)\b[^{}]*\}\}"?,?\s*$/i.test(
    entryId,
  ) && !/\b(?:md5|sha\d*|hash|uuid|replace|remove)\b/i.test(entryId)

/** The ID in most generators' default feeds: the post's URL, which ends with a slash unless it names a file. */
export const urlAsFeedId = ({ href }: URL): string =>
  href.replace(/(?<!\.[a-z]?html?|\.php|\/)$/, '/')
