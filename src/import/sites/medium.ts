/**
 * An export of Medium: a page for each text, marked up as an h-entry.
 *
 *     posts/2016-09-04_A-trip-to-Porto-c6f875e29db7.html      posts/draft_Not-yet-0a1b2c3d4e5f.html
 *
 * Source: microformats.org/wiki/h-entry; exports that people have published.
 */

import { withReason } from '../front-matter/publication.ts'
import { plainLine } from '../html/html-tree.ts'
import type { Site, SiteFolder } from './site.ts'
import { headWith } from '../front-matter/names.ts'

const named = /(?:^|\/)posts\/(?:\d{4}-\d\d-\d\d|draft)_[^/]*-[\da-f]{8,12}\.html$/
const titleInText = /<h\d[^>]*\bgraf--title\b[^>]*>([^]*?)<\/h\d>/
const id = /-([\da-f]{8,12})(?=\.html$)/
/** `https://medium.com/@ann/two-ba9876543210`, also at an own domain, and `https://medium.com/p/ba9876543210`. */
const linkToText = /(\shref=")https?:\/\/[^"/]+\/[^"?#]*?([\da-f]{8,12})(?:[?#][^"]*)?(?=")/g

export function openMedium({ files }: SiteFolder): Site | undefined {
  const found = files.find(({ path }) => named.test(path))
  if (found === undefined) return undefined
  const pathsById = new Map(files.map(({ path }) => [id.exec(path)?.[1], path]))
  // A link to a file leads to the post that it becomes.
  const linked = (html: string): string =>
    html.replace(linkToText, (link, before: string, text: string) => {
      const path = pathsById.get(text)
      return path === undefined ? link : `${before}/${path.replace(/html$/, 'md')}`
    })
  return {
    seen: { origin: found.path, text: 'it is an export of Medium' },
    readHead(html, path) {
      const body = /<section data-field="body" class="e-content">([^]*)<\/section>\s*<footer>/.exec(
        html,
      )?.[1]
      if (body === undefined) return undefined
      const stated = (pattern: RegExp): string => plainLine(pattern.exec(html)?.[1] ?? '')
      const name = stated(/<h1 class="p-name">([^]*?)<\/h1>/)
      const head = headWith({
        // Lists and browser tabs have a shorter one.
        title: stated(titleInText) || name,
        summary: stated(/class="p-summary">([^]*?)<\/section>/),
        author: stated(/class="p-author[^"]*">([^]*?)<\/a>/),
        date: stated(/class="dt-published" datetime="([^"]*)"/),
        tags: Array.from(html.matchAll(/class="p-tag">([^<]*)</g), ([, tag = '']) => tag),
        aliases: stated(/<a href="([^"]*)" class="p-canonical"/),
        guid: named.test(path) ? `https://medium.com/p/${id.exec(path)?.[1] ?? ''}` : '',
        draft: String(/(?:^|\/)draft_[^/]*$/.test(path)),
      })
      const reason = isResponse(html, name, body)
        ? 'it seems to be a response to the text of another'
        : undefined
      return { kind: 'head', head: withReason(head, reason), body: linked(withoutFrame(body)) }
    },
    place: ({ path, head = new Map() }) => ({
      head,
      kind: 'post',
      path: path.replace(id, '').replace(/(^|\/)draft_/, '$1'),
    }),
  }
}

/** They are among the posts, but nobody gave them a title, a subtitle or tags: their first words name them. */
const isResponse = (html: string, name: string, body: string): boolean =>
  !titleInText.test(html) &&
  !/class="p-(?:summary|tag)"/.test(html) &&
  plainLine(body).startsWith(name.replace(/…$/, '').slice(0, 12).trim())

/** The line above the text, the title, and the ends of code blocks within code are no part of it. */
function withoutFrame(body: string): string {
  return withWholeCode(
    body
      .replace(/<div class="section-divider">\s*<hr class="section-divider">\s*<\/div>/, '')
      .replace(titleInText, ''),
  )
}

const betweenCode = /<\/pre><pre\b[^>]*\bgraf-after--pre\b[^>]*>/

/** A block ends at an empty line; in texts that were typed or pasted line by line, at each line. */
function withWholeCode(html: string): string {
  const parts = html.split(betweenCode)
  let made = ''
  let start = 0
  for (const [at, part] of parts.entries()) {
    const end = at === 0 ? -1 : part.indexOf('</pre>')
    if (end < 0) continue
    const first = parts[start] ?? ''
    const inner = parts.slice(start + 1, at)
    const blocks = [first.slice(first.lastIndexOf('<pre')), ...inner, part.slice(0, end)]
    const lines = blocks.filter((block) => !/<br[^>]*>(?!$|<br)|\n./.test(block))
    const gap = lines.length * 2 > blocks.length ? '\n' : '\n\n'
    made += [first, ...inner, ''].join(gap)
    start = at
  }
  return made + parts.slice(start).join('\n\n')
}
