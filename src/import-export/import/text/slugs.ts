/** Assigns slugs to imported posts, and extracts the parts of their old URLs. */

import { decodeUri } from '../../../common/encoding/text.ts'
import { slugify, slugFromImportedName } from '../../../../buckets/names.ts'
import { limits } from '../../../common/limits.ts'
import type { PostKind } from '../../../../buckets/posts/fields/post-fields.ts'

/**
 * Derives a slug from a title. A post that an earlier import slugged with the file-name rule keeps that slug. The two
 * rules differ in accents, dots and underscores.
 *
 * @param importedSlug - looks up the slug that the last import assigned, if any.
 * @returns `""` for a title without letters or digits.
 */
export async function slugFromTitle(
  title: string,
  id: string,
  importedSlug: (id: string) => Promise<string | undefined>,
): Promise<string> {
  const slug = slugify(title)
  const asName = slugFromImportedName(title)
  if (slug === asName) return slug
  const storedSlug = (await importedSlug(id)) ?? ''
  const usesNameRule =
    storedSlug.startsWith(asName) && /^(?:-\d+)?$/.test(storedSlug.slice(asName.length))
  return usesNameRule ? asName : slug
}

/**
 * Makes slugs unique within a run, in the order of the calls: `a`, `a-2`, `a-3`.
 *
 * @returns a function whose `mark`, such as a language, is tried before a number: `a-de`.
 */
export function uniqueSlugs(): (preferred: string, mark?: string) => string {
  const taken = new Set<string>()
  const lastSuffix = new Map<string, number>()
  return (name, mark) => {
    const preferred = mark !== undefined && taken.has(name) ? withSuffix(name, `-${mark}`) : name
    let slug = preferred
    let n = lastSuffix.get(preferred) ?? 1
    while (taken.has(slug)) {
      n += 1
      slug = withSuffix(preferred, `-${n}`)
    }
    lastSuffix.set(preferred, n)
    taken.add(slug)
    return slug
  }
}

function withSuffix(name: string, tail: string): string {
  return name.slice(0, limits.slugCharsMax - tail.length) + tail
}

/** The path of a URL, decoded: no origin, query, fragment, leading or trailing slash. */
export function extractPath(url: string): string {
  const path = url
    .trim()
    .replace(/^[a-z][a-z\d+.-]*:\/\/[^/]*/i, '')
    .replace(/[?#].*$/s, '')
  return decodeUri(path)
    .normalize('NFC')
    .replace(/\/{2,}/g, '/')
    .replace(/^\/+|(?<!\/)\/+$/g, '')
}

/** The `?p=42` of a WordPress URL; undefined if it has none. */
export function extractIdQuery(url: string): string | undefined {
  const query = /[?&](p|page_id|attachment_id)=(\d{1,12})(?:&|#|$)/.exec(url)
  return query === null ? undefined : `?${query[1] ?? 'p'}=${query[2] ?? ''}`
}

/** @param host - with its port, if it has one. */
export function normalizeHost(host: string): string {
  return host.toLowerCase().replace(/^www\./, '')
}

/** The URL of a post in this blog. */
export const postPath = (kind: PostKind, slug: string): string =>
  `/${kind}s/${encodeURIComponent(slug)}`
