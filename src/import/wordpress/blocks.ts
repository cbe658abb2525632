/**
 * Removes the comments by which WordPress's block editor marks blocks. Some blocks are a comment alone, because
 * WordPress renders them with the page:
 *
 *     <!-- wp:paragraph --><p>…</p><!-- /wp:paragraph -->      removed
 *     <!-- wp:block {"ref":42} /-->                            the text of the pattern 42
 *     <!-- wp:social-link {"url":"https://…"} /-->             a link
 *     <!-- wp:latest-posts /-->                                left out, with a note
 *
 * Source: wordpress-develop src/wp-includes/class-wp-block-parser.php.
 */

import { limits } from '../../kernel/limits.ts'
import type { Note } from '../text/notes.ts'
import { objectOf, stringOf } from '../text/json-values.ts'
import { replaceEnclosed } from '../text/enclosed.ts'
import { parsedJson, type JsonObject } from '../../kernel/json.ts'
import { wordsInJson } from '../html/html-tree.ts'
import { quoted } from '../html/escape-html.ts'

/** Patterns, which several posts may show, by post id. */
export type SharedTexts = ReadonlyMap<string, string>

interface Lone {
  /** `block`, `latest-posts`, `acf/quote`. */
  readonly name: string
  readonly attributes: JsonObject
}

/** Ends patterns that contain themselves. */
const sharedDepthMax = 5
/** Blocks without visible content. */
const silent = new Set(['more', 'nextpage', 'footnotes', 'spacer', 'separator'])

/** Inserts patterns. */
export function withShared(text: string, shared: SharedTexts, notes: Note[]): string {
  if (!text.includes('wp:block ')) return text
  let missing = 0
  let chars = text.length
  const expand = (within: string, depth: number): string =>
    replaceEnclosed(within, /<!--/g, '-->', (inner) => {
      const lone = loneOf(inner)
      if (lone?.name !== 'block') return `<!--${inner}-->`
      const found = shared.get(stringOf(lone.attributes['ref']))
      chars += found?.length ?? 0
      if (found !== undefined && depth < sharedDepthMax && chars <= limits.wxrSharedCharsMax) {
        return expand(found, depth + 1)
      }
      missing += 1
      return ''
    })
  const whole = expand(text, 0)
  if (missing > 0) {
    const kind = 'patterns that several posts share and that are not in the export'
    notes.push({ kind, text: `${missing} of them` })
  }
  return whole
}

/** Removes all block comments. @param notes - receives the blocks that only WordPress can render. */
export function withoutMarks(text: string, notes: Note[]): string {
  const isOfBlocks = /<!--\s*wp:/.test(text)
  const filled = new Set<string>()
  const plugins = new Set<string>()
  const bare = replaceEnclosed(
    isOfBlocks ? withoutEmptyCases(text) : text,
    /<!--/g,
    '-->',
    (inner) => {
      if (/^\s*nextpage\s*$/i.test(inner)) return '\n\n<hr />\n\n'
      if (!isOfBlocks || !/^\s*\/?wp:/.test(inner)) return ''
      const lone = loneOf(inner)
      if (lone === undefined || silent.has(lone.name)) return '\n'
      const shown = linkOf(lone)
      if (shown !== undefined) return shown
      const words = wordsInJson(lone.attributes['data'])
      const names = words.length > 0 ? plugins : filled
      if (names.size < 20) names.add(lone.name)
      return words.map((each) => `\n<p>${quoted(each)}</p>\n`).join('') || '\n'
    },
  )
  for (const [kind, names] of [
    ['blocks that WordPress fills by itself, left out', filled],
    ['blocks of plugins, of which the words were kept', plugins],
  ] as const) {
    if (names.size > 0) notes.push({ kind, text: [...names].join(', ') })
  }
  return bare
}

/** What a list of posts would say if it had none. */
const withoutEmptyCases = (text: string): string =>
  replaceEnclosed(
    text,
    /<!--\s{0,9}wp:query-no-results\b/g,
    '<!-- /wp:query-no-results -->',
    () => '',
  )

function loneOf(inner: string): Lone | undefined {
  const [, name, json = ''] = /^\s*wp:([a-z][\w/-]{0,80})(?:\s([\s\S]*))?\/\s*$/.exec(inner) ?? []
  return name === undefined ? undefined : { name, attributes: objectOf(parsedJson(json)) }
}

function linkOf({ name, attributes }: Lone): string | undefined {
  const url = stringOf(attributes['url'])
  if (name === 'social-link' && url !== '') {
    const service = stringOf(attributes['label']) || stringOf(attributes['service']) || url
    return `<li><a href="${quoted(url)}">${quoted(service)}</a></li>`
  }
  return /(?:^|-)embed(?:\/|$)/.test(name) && url !== '' ? `\n\n${quoted(url)}\n\n` : undefined
}
