/** Assigns slugs to imported posts, and rewrites links between them to their new URLs. */

import { protectBrackets } from '../../../content/syntax/escape-markdown.ts'
import { decodeUri } from '../../../common/encoding/text.ts'
import { slugify, slugFromImportedName } from '../../../../buckets/names.ts'
import { limits } from '../../../common/limits.ts'
import type { Note } from './notes.ts'
import { replaceOutside } from '../../../content/syntax/fences.ts'
import { literalRanges } from './literals.ts'
import { replaceDestinations } from './links.ts'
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

/** The old and new URLs of an export's posts. */
export interface MovedUrls {
  /** Hosts of the old site, without `www.`. */
  readonly hosts: ReadonlySet<string>
  /** Old URLs → paths of this site. */
  readonly paths: ReadonlyMap<string, string>
  /** Old URLs of pages that show only a file → the file's old URL. */
  readonly files?: ReadonlyMap<string, string>
}

/** An autolink: `<https://a.example/b>`, or a URL alone on its line, as for an embedded post. */
const autolink = /<(https?:\/\/[^\s<>]+)>|^(https?:\/\/[^\s<>]+)$/gm

/**
 * @param notes - receives each rewritten link.
 * @param selfPath - the post's own new path. An autolink to it is kept, because it leads to the full text of a
 *   truncated post.
 */
export function rewritePostLinks(
  body: string,
  urls: MovedUrls,
  notes: Note[],
  selfPath?: string,
): string {
  const rewrite = (target: string): string | undefined => {
    const path = newPath(target, urls)
    if (path === undefined || /^https?:/.test(path)) return path
    notes.push({
      kind: 'links between posts rewritten to their new URLs',
      text: `${target.slice(0, 200)} is now ${path}`,
    })
    return path
  }
  const text = replaceDestinations(body, rewrite)
  if (urls.hosts.size === 0 || !text.includes('://')) return text
  return replaceOutside(text, literalRanges(text), autolink, ([, marked, alone]) => {
    const target = marked ?? alone ?? ''
    const path = newPath(target, urls) === selfPath ? undefined : rewrite(target)
    return path === undefined
      ? undefined
      : `[${protectBrackets(target.replace(/[\\`*_~[\]]/g, '\\$&'))}](${path})`
  })
}

function newPath(target: string, { hosts, paths, files }: MovedUrls): string | undefined {
  const [, host, rest = ''] = /^(?:https?:)?\/\/([^/?#]+)(.*)$/is.exec(target) ?? []
  const isInternal = host === undefined ? /^\/(?!\/)/.test(target) : hosts.has(normalizeHost(host))
  if (!isInternal) return undefined
  const local = host === undefined ? target : rest
  const key = extractIdQuery(local) ?? extractPath(local)
  const path = paths.get(key)
  if (path === undefined) return files?.get(key)
  const fragment = /#[^#]*$/.exec(target)?.[0] ?? ''
  // WordPress's "more" anchors do not exist here.
  return /^#more-\d+$/.test(fragment) ? path : path + fragment
}

/** @param host - with its port, if it has one. */
export function normalizeHost(host: string): string {
  return host.toLowerCase().replace(/^www\./, '')
}

/** The URL of a post in this blog. */
export const postPath = (kind: PostKind, slug: string): string =>
  `/${kind}s/${encodeURIComponent(slug)}`
