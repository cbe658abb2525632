/**
 * Reads a Medium export, which has one h-entry HTML page per post.
 *
 *     posts/2016-09-04_A-trip-to-Porto-c6f875e29db7.html      posts/draft_Not-yet-0a1b2c3d4e5f.html
 *
 * Source: microformats.org/wiki/h-entry; publicly available exports.
 */

import { markUnpublished } from '../front-matter/publication.ts'
import { htmlToLine } from '../html/html-tree.ts'
import type { Site, SiteFolder } from './site.ts'
import { createMetadata } from '../front-matter/accessors.ts'

const postFile = /(?:^|\/)posts\/(?:\d{4}-\d\d-\d\d|draft)_[^/]*-[\da-f]{8,12}\.html$/
const titleInText = /<h\d(?=[^<>]*\bgraf--title\b)[^<>]*>((?:(?!<h\d)[^])*?)<\/h\d>/
const id = /-([\da-f]{8,12})(?=\.html$)/
/**
 * Matches `https://medium.com/@ann/two-ba9876543210`, the same on a custom domain, and
 * `https://medium.com/p/ba9876543210`.
 */
const postLink = /(\shref=")https?:\/\/[^"/]+\/[^"?#]*?([\da-f]{8,12})(?:[?#][^"]*)?(?=")/g

export function openMedium({ files }: SiteFolder): Site | undefined {
  const found = files.find(({ path }) => postFile.test(path))
  if (found === undefined) return undefined
  const pathsById = new Map(files.map(({ path }) => [id.exec(path)?.[1], path]))
  // Point links at the exported files, which are later resolved to posts.
  const rewriteLinks = (html: string): string =>
    html.replace(postLink, (link, before: string, text: string) => {
      const path = pathsById.get(text)
      return path === undefined ? link : `${before}/${path.replace(/html$/, 'md')}`
    })
  return {
    detection: { origin: found.path, text: 'detected a Medium export' },
    readMetadata(html, path) {
      const body = /^([^]*)<\/section>\s*<footer>/.exec(
        /<section data-field="body" class="e-content">([^]*)/.exec(html)?.[1] ?? '',
      )?.[1]
      if (body === undefined) return undefined
      const extract = (pattern: RegExp): string => htmlToLine(pattern.exec(html)?.[1] ?? '')
      const name = extract(/<h1 class="p-name">((?:(?!<h1)[^])*?)<\/h1>/)
      const metadata = createMetadata({
        // Prefer the title in the body, because `p-name` may be shortened.
        title: extract(titleInText) || name,
        summary: extract(/class="p-summary">((?:(?!"p-summary)[^])*?)<\/section>/),
        author: [extract(/class="p-author[^"]*">((?:(?!"p-author)[^])*?)<\/a>/)],
        date: extract(/class="dt-published" datetime="([^"]*)"/),
        tags: Array.from(html.matchAll(/class="p-tag">([^<]*)</g), ([, tag = '']) => tag),
        aliases: extract(/<a href="([^"]*)" class="p-canonical"/),
        guid: postFile.test(path) ? `https://medium.com/p/${id.exec(path)?.[1] ?? ''}` : '',
        draft: String(/(?:^|\/)draft_[^/]*$/.test(path)),
      })
      const reason = isResponse(html, name, body)
        ? 'it appears to be a response to another post'
        : undefined
      return {
        kind: 'metadata',
        metadata: markUnpublished(metadata, reason),
        body: rewriteLinks(cleanBody(body)),
      }
    },
    classify: ({ path, metadata = new Map() }) => ({
      metadata,
      kind: 'post',
      path: path.replace(id, '').replace(/(^|\/)draft_/, '$1'),
    }),
  }
}

/** Medium exports responses as posts. They have no title, subtitle or tags, and are named after their first words. */
const isResponse = (html: string, name: string, body: string): boolean =>
  !titleInText.test(html) &&
  !/class="p-(?:summary|tag)"/.test(html) &&
  htmlToLine(body).startsWith(name.replace(/…$/, '').slice(0, 12).trim())

/** Removes the leading divider and the title, and merges adjacent code blocks. */
function cleanBody(body: string): string {
  return mergeCodeBlocks(
    body
      .replace(/<div class="section-divider">\s*<hr class="section-divider">\s*<\/div>/, '')
      .replace(titleInText, ''),
  )
}

const betweenCode = /<\/pre><pre\b(?=[^<>]*\bgraf-after--pre\b)[^<>]*>/

/** Medium splits code into blocks at blank lines, or at every line if it was entered line by line. */
function mergeCodeBlocks(html: string): string {
  const parts = html.split(betweenCode)
  let output = ''
  let start = 0
  for (const [at, part] of parts.entries()) {
    const end = at === 0 ? -1 : part.indexOf('</pre>')
    if (end < 0) continue
    const first = parts[start] ?? ''
    const inner = parts.slice(start + 1, at)
    const blocks = [first.slice(first.lastIndexOf('<pre')), ...inner, part.slice(0, end)]
    const lines = blocks.filter((block) => !/<br[^<>]*>(?!$|<br)|\n./.test(block))
    const gap = lines.length * 2 > blocks.length ? '\n' : '\n\n'
    output += [first, ...inner, ''].join(gap)
    start = at
  }
  return output + parts.slice(start).join('\n\n')
}
