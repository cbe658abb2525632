/**
 * The feeds that Hugo builds for the home page, sections and taxonomies of one language.
 * Source: gohugo.io/configuration (outputs, output-formats, media-types, taxonomies).
 */

import { getString, getStrings, getTable, isTrue } from '../front-matter/accessors.ts'
import type { MetadataTable } from '../front-matter/parse-metadata.ts'
import { guessFeedFormat, type OldFeed } from './feeds.ts'

export interface HugoListing {
  readonly kind: 'home' | 'section' | 'taxonomy' | 'term'
  /** Undefined if it cannot be derived. */
  readonly url: string | undefined
  /** The language's folder, with which `url` starts. */
  readonly prefix: string
  /** The front matter of its `_index.md`. */
  readonly metadata?: MetadataTable | undefined
  readonly tag?: string | undefined
}

export function listHugoFeeds(
  config: MetadataTable,
  { kind, url, prefix, metadata, tag }: HugoListing,
): readonly OldFeed[] {
  const disabled = getStrings(config, 'disablekinds').map((name) => name.toLowerCase())
  if (disabled.includes(kind) || isTrue(metadata?.get('draft'))) return []
  const outputs = [getStrings(metadata, 'outputs'), getStrings(getTable(config, 'outputs'), kind)]
  return (outputs.find(({ length }) => length > 0) ?? ['rss']).flatMap((output) => {
    const name = output.toLowerCase()
    const settings = getTable(getTable(config, 'outputformats'), name)
    const mediaType =
      getString(settings, 'mediatype') ?? (name === 'rss' ? 'application/rss+xml' : '')
    const baseName = getString(settings, 'basename') ?? 'index'
    const names = `${name} ${mediaType} ${baseName}`
    if (disabled.includes(name) || !/rss|atom|feed/.test(names)) return []
    const format = guessFeedFormat(names)
    // A module that is not in the folder defines this format.
    if (settings === undefined && name !== 'rss') return [{ path: undefined, format, tag }]
    const [suffix = format === 'json' ? 'json' : 'xml'] = getStrings(
      getTable(getTable(config, 'mediatypes'), mediaType),
      'suffixes',
    )
    const folder = getString(settings, 'path') ?? ''
    const path = url && `${url.replace(prefix, () => `${prefix}/${folder}/`)}/${baseName}.${suffix}`
    return [{ path, format, tag }]
  })
}
