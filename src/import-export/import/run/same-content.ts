/**
 * Tests whether a file has the title, text, language and stated date of an imported post. Pure.
 *
 * An import rewrites links and adds the cover above the text, so neither is part of the text here.
 */

import { contentTypeFromName } from '../../../../buckets/media/file-types.ts'
import { fileNameFromUrl } from '../../../../buckets/media/urls.ts'
import type { PostFields } from '../../../../buckets/posts/fields/post-fields.ts'
import { derivedId } from '../../../common/encoding/ids.ts'
import { parseUrl } from '../../../common/encoding/text.ts'
import { convertWikiLinks } from '../text/wiki-links.ts'
import type { SourcePost } from '../source/import-source.ts'
import { findDestinations, replaceDestinations } from '../text/links.ts'
import { extractPath, normalizeHost } from '../text/slugs.ts'
import { leadingImage } from './blog-edits.ts'
import { sameDateMs } from './post-identity.ts'

export interface Content {
  readonly title: string
  /** A hash of the title, text and language. */
  readonly text: string
  /** Hashes of the linked files' names, and of the links to other sites. */
  readonly targets: readonly string[]
  /** NaN without a date. */
  readonly dateMs: number
  readonly slug: string
}

const dayMs = 86_400_000

/** @param hosts - those of the old site. Links to them may have been rewritten. */
export function describeContent(
  post: SourcePost | PostFields,
  hosts?: ReadonlySet<string>,
): Content {
  const body = convertWikiLinks(post.body).trim()
  let text = replaceDestinations(body, () => '-')
  while (leadingImage.test(text)) text = text.replace(leadingImage, '').trimStart()
  const targets = findDestinations(body).flatMap(({ target }) => {
    if (target.startsWith('data:')) return []
    if (contentTypeFromName(extractPath(target))) return derivedId(fileNameFromUrl(target) ?? '')
    const host = parseUrl(target)?.host
    return host === undefined || hosts?.has(normalizeHost(host)) ? [] : derivedId(target)
  })
  const isGuessed = 'dateSource' in post && post.dateSource === 'mtime'
  return {
    title: normalise(post.title),
    text: derivedId(...[post.title, text, post.language ?? ''].map(normalise)),
    targets,
    dateMs: isGuessed ? NaN : Date.parse(post.publishedAt ?? ''),
    slug: post.slug,
  }
}

export const normalise = (text: string): string => text.normalize('NFC').replace(/\s+/g, ' ').trim()

export function isSameContent(file: Content, post: Content): boolean {
  if (file.text !== post.text) return false
  const targets = new Set(post.targets)
  const isSameDate = Number.isNaN(file.dateMs) || Math.abs(file.dateMs - post.dateMs) <= sameDateMs
  return isSameDate && file.targets.every((target) => targets.has(target))
}

/** Among equal posts, a file gets the one with its slug, or else the one with exactly its date. */
const groupings: readonly ((content: Content, dayOffset: number) => string | number)[] = [
  ({ slug }) => slug,
  ({ dateMs }) => dateMs,
  ({ dateMs }, dayOffset) => Math.floor(dateMs / dayMs) + dayOffset,
]

/** Gives each post to at most one file with the same content. */
export function pairByContent<File>(
  files: ReadonlyMap<File, Content>,
  posts: ReadonlyMap<string, Content>,
): ReadonlyMap<File, string> {
  const pairs = new Map<File, string>()
  const free = new Map(posts)
  for (const group of [...groupings, undefined]) {
    const toKey = (content: Content, dayOffset = 0): string =>
      `${content.text} ${group?.(content, dayOffset) ?? ''}`
    const groups = new Map<string, Map<string, Content>>()
    for (const [id, post] of free) groups.getOrInsert(toKey(post), new Map()).set(id, post)
    for (const [file, content] of files) {
      // The last round is for files without a date.
      if (group === undefined && !Number.isNaN(content.dateMs)) continue
      for (const key of new Set([0, -1, 1].map((dayOffset) => toKey(content, dayOffset)))) {
        for (const [id, post] of groups.get(key) ?? []) {
          if (pairs.has(file)) break
          if (!isSameContent(content, post)) continue
          pairs.set(file, id)
          free.delete(id)
          groups.get(key)?.delete(id)
        }
      }
    }
  }
  return pairs
}
