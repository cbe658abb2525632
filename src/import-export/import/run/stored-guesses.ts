/** Keeps a repeated import from changing values that it cannot determine from the source. */

import { toShortHash, parseMediaId, fileNameFromUrl } from '../../../../buckets/media/urls.ts'
import type { PostFields } from '../../../../buckets/posts/fields/post-fields.ts'
import type { SourcePost } from '../source/import-source.ts'
import { findDoubt } from '../text/notes.ts'
import { extractPdfFragment, findDestinations, replaceDestinations } from '../text/links.ts'

/**
 * Prefers the stored values for anything the import can only guess: a date from the file's modification time (which
 * copying changes), the zone of a date without one, the site-wide default author, a slug's numeric suffix, a doubtful status, and links to files that were stored earlier
 * but are missing now.
 */
export function keepGuesses(
  post: SourcePost,
  wanted: PostFields,
  existing: PostFields,
): PostFields {
  const base = (slug: string): string => slug.replace(/-\d+$/, '')
  const keepsSlug = !post.isSlugExplicit && base(wanted.slug) === base(existing.slug)
  // A post whose import was undone starts anew.
  const { earlierReadings = [] } = existing.status === 'deleted' ? {} : post
  const keepsDate =
    post.dateSource === 'mtime' || earlierReadings.includes(existing.publishedAt ?? '')
  const { socialImage = '' } = existing
  const isStored = (url = ''): boolean => parseMediaId(url) !== undefined
  const keepsImage =
    !!post.socialImage &&
    isStored(socialImage) &&
    !isStored(wanted.socialImage) &&
    fileNameFromUrl(socialImage) === fileNameFromUrl(post.socialImage)
  return {
    ...wanted,
    body: reuseStoredMedia(existing.body, wanted.body),
    ...(post.isDefaultAuthor === true && existing.author === '' ? { author: '' } : {}),
    ...(keepsDate ? { publishedAt: existing.publishedAt } : {}),
    ...(findDoubt(post) && existing.status === 'published'
      ? { status: 'published', isDoubtful: false }
      : {}),
    ...(keepsImage ? { socialImage } : {}),
    ...(keepsSlug ? { slug: existing.slug } : {}),
  }
}

/**
 * Rewrites the links in `wanted` to the media URLs already used in `existing`, matching by content hash or file name.
 */
export function reuseStoredMedia(existing: string, wanted: string): string {
  if (existing === wanted || !existing.includes('/media/')) return wanted
  const unresolved = new Set<string>()
  const byDigits = new Map<string, string>()
  const byName = new Map<string, string>()
  for (const { target: link } of findDestinations(existing)) {
    const target = link.replace(extractPdfFragment(link), '')
    const mark = parseMediaId(target)
    if (mark === undefined) {
      unresolved.add(link)
      continue
    }
    byDigits.set(toShortHash(mark), target)
    const name = fileNameFromUrl(target)
    if (name === undefined) continue
    // Two files of one name cannot be told apart.
    const known = byName.get(name) ?? target
    byName.set(name, known === target ? target : '')
  }
  return replaceDestinations(wanted, (target) => {
    if (unresolved.has(target)) return undefined
    const mark = parseMediaId(target)
    const name = fileNameFromUrl(target)
    const file = mark === undefined ? byName.get(name ?? '') : byDigits.get(toShortHash(mark))
    return file ? file + extractPdfFragment(target) : undefined
  })
}
