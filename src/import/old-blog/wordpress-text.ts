/** Converts the body of a WordPress post. */

import { limits } from '../../kernel/limits.ts'
import type { Note } from '../text/notes.ts'
import { plainLine, wordsInJson } from '../html/html-tree.ts'
import { escapeCode, quoted } from '../html/escape-html.ts'
import { fromDialect } from '../text/dialects.ts'
import { cut, printable } from '../text/plain-text.ts'
import { autop } from '../html/autop.ts'
import { parsedJson, type JsonObject } from '../../kernel/json.ts'
import { replaceEnclosed, isInside, replaceOutside, type Range } from '../text/fences.ts'
import { listOf, objectOf, stringOf } from '../text/json-values.ts'
import { textOfHtml } from '../html/post-html.ts'
import { withoutPluginShortcodes } from './plugin-shortcodes.ts'
import { codeShortcodes, pictureHtml, shortcodesToHtml, withTables } from './shortcodes.ts'
import type { FindPictures } from './shortcodes.ts'
import type { Picture } from './old-post.ts'

export interface TextOptions {
  readonly html: 'keep' | 'markdown'
  /** Inserted above the body unless the body already contains it. */
  readonly featured: Picture | undefined
  /** The block editor's footnotes as JSON, or an empty string. */
  readonly footnotes: string
  readonly pictures: FindPictures
  readonly shared: SharedTexts
  /** Whether the body is already Markdown, as in some other CMSs. */
  readonly isMarkdown: boolean
}

const moreMark = /<!--\s{0,99}more\b[^<>]{0,999}-->/i

/** @returns the body, and as `teaser` the plain text before `<!--more-->`, if there is such a marker. */
export function readText(
  content: string,
  options: TextOptions,
  notes: Note[],
): Record<'body' | 'teaser', string> {
  if (options.isMarkdown) {
    const body = fromDialect(printable(content, notes).replace(moreMark, ''))
    return { body: `${body.trim()}\n`, teaser: '' }
  }
  const text = escapeCode(withShared(printable(content, notes), options.shared, notes))
  const more = moreMark.exec(text)
  const teaser = more === null ? '' : teaserOf(text.slice(0, more.index))
  const html =
    withFeatured(toHtml(text, options, notes), options.featured) +
    footnotesHtml(options.footnotes, notes)
  return { body: textOfHtml(html, options.html, notes), teaser }
}

/** Plain HTML, without shortcodes and block comments, and with all paragraphs. */
function toHtml(text: string, options: TextOptions, notes: Note[]): string {
  const written = withTables(withFootnotes(codeShortcodes(text)), options.shared)
  const known = shortcodesToHtml(written, options.pictures)
  const { html, gone } = withoutPluginShortcodes(known, options.pictures)
  if (gone.includes('gallery')) {
    const text = 'in Tools → Export, choose "All content" instead of "Posts"'
    notes.push({ kind: 'galleries whose images are not in the export', text })
  }
  const others = gone.filter((name) => name !== 'gallery')
  if (others.length > 0) {
    notes.push({
      kind: 'plugin shortcodes reduced to their text',
      text: others.map((name) => `[${name}]`).join(' '),
    })
  }
  const bare = withoutMarks(unescapedShortcodes(html), notes)
    // A file block has a link, a preview and a button for the same file. Keep only the link.
    .replace(/<object\b[^<>]{0,4000}><\/object>(?=\s{0,99}<a\b)/gi, '')
    .replace(/(?<=<\/a>\s{0,99})<a\b[^<>]*>[^<]*<\/a>/gi, (link) =>
      link.includes('wp-block-file__button') ? '' : link,
    )
    // Remove the `+` toggle of an accordion.
    .replace(/<span\b[^<>]*>[^<]{0,9}<\/span>/gi, (span) =>
      span.includes('wp-block-accordion-heading__toggle-icon') ? '' : span,
    )
    // Older cover blocks have their picture as a background.
    .replace(/<div\b[^<>]{0,4000}>/gi, (tag) => tag + backgroundOf(tag))
  // Block content needs this too, because a classic block has no paragraph tags.
  const whole = autop(bare)
  // A URL alone in a paragraph is an embed. Markdown autolinks it, but HTML needs an explicit link.
  return options.html === 'markdown'
    ? whole
    : whole.replace(
        /<p>\s{0,99}(https?:\/\/[^\s<]{1,2000})\s{0,99}<\/p>/g,
        (_whole, url: string) => `<p><a href="${url.replace(/"/g, '&quot;')}">${url}</a></p>`,
      )
}

/** `[[name]]` shows `[name]`. */
const unescapedShortcodes = (html: string): string =>
  html.replace(/\[(\[\/?[a-z][^[\]]*\])\]/gi, '$1')

function backgroundOf(tag: string): string {
  const [, url] = /wp-block-cover[\s\S]*background-image:\s*url\(["']?([^"')]+)/.exec(tag) ?? []
  return url === undefined ? '' : `<p>${pictureHtml({ url, alt: '' })}</p>`
}

function withFeatured(html: string, featured: Picture | undefined): string {
  if (featured === undefined) return html
  // The text may contain it in another size.
  const name = /([^/]+?)(?:-\d+x\d+)?\.\w+$/.exec(featured.url)?.[1]
  if (name !== undefined && html.includes(name)) return html
  return `<p>${pictureHtml(featured)}</p>\n${html}`
}

const teaserOf = (html: string): string => cut(plainWordsOf(html), limits.summaryCharsMax)

/** Extracts the plain text, without shortcodes. */
export const plainWordsOf = (html: string): string =>
  plainLine(withoutMarks(html, []).replace(/\[[^[\]]*\]/g, ' '))

/** The shortcodes of Simple Footnotes, Modern Footnotes, Easy Footnotes, Footnotes Made Easy and others. */
const shortcode =
  /\[(ref|mfn|modern_footnote|efn_note|footnote|footnotes?_note|fn|fnote|sidenote|bg_footnote)(?:\s[^[\]]{0,400})?\]/g
/** MCI Footnotes uses double parentheses directly after a word. */
const inBrackets = /(?<=[^\s(])\(\((?=[^()]{0,400}\s)((?:[^()]|\([^()]{0,400}\)){9,4000})\)\)/g
/** The shortcodes that position the footnote list. */
const place = /\[(?:footnotes?(?:_list)?|efn_reference|references|reference_container)\s{0,9}\/?\]/g

/**
 * Converts the inline footnotes of plugins. The block editor stores its own separately.
 *
 *     Bread needs time[ref]Twelve hours.[/ref]      ──▶      Bread needs time¹ … 1. Twelve hours. ↩
 *
 * @returns the body followed by its footnotes.
 */
function withFootnotes(text: string): string {
  const found: string[] = []
  const mark = (html: string): string => {
    const id = `footnote-${found.length + 1}`
    found.push(footnoteHtml(id, html.trim()))
    return `<sup><a href="#${id}" id="${id}-link">${found.length}</a></sup>`
  }
  if (!/\[\w*(?:ref|note|mfn|fn)|\(\(/.test(text)) return text
  const code = codeIn(text)
  const withMarks = replaceEnclosed(text, shortcode, '[/$1]', (inner, { index }) =>
    isInside(code, index) ? undefined : mark(inner),
  )
  const marked = replaceOutside(withMarks, codeIn(withMarks), inBrackets, ([, inner = '']) =>
    mark(inner),
  )
  return found.length === 0 ? text : marked.replace(place, '') + listHtml(found)
}

function codeIn(html: string): readonly Range[] {
  const ranges: Range[] = []
  replaceEnclosed(html, /<(pre|code)\b/g, '</$1>', (inner, { index }) => {
    ranges.push([index, index + inner.length])
    return undefined
  })
  return ranges
}

/** @param json - the block editor's footnotes; empty where there are none. */
function footnotesHtml(json: string, notes: Note[]): string {
  if (json === '' || json === '[]') return ''
  const items = listOf(parsedJson(json)).flatMap((each) => {
    const { id, content } = objectOf(each)
    const isWhole =
      typeof id === 'string' && typeof content === 'string' && /^[\w-]{1,80}$/.test(id)
    return isWhole ? [footnoteHtml(id, printable(content, notes))] : []
  })
  if (items.length > 0) return listHtml(items)
  notes.push({ kind: 'unreadable footnotes', text: json.slice(0, 200) })
  return ''
}

/** The text links to a footnote by its id, and that links back. */
const footnoteHtml = (id: string, html: string): string =>
  `<li><p id="${id}">${html} <a href="#${id}-link">↩</a></p></li>`

const listHtml = (items: readonly string[]): string => `\n<hr />\n<ol>${items.join('')}</ol>`

/*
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

/** Reusable blocks (synced patterns), keyed by post id. */
export type SharedTexts = ReadonlyMap<string, string>

interface LoneBlock {
  /** `block`, `latest-posts`, `acf/quote`. */
  readonly name: string
  readonly attributes: JsonObject
}

/** Stops patterns that include themselves. */
const sharedDepthMax = 5
/** Blocks without visible content. */
const silent = new Set(['more', 'nextpage', 'footnotes', 'spacer', 'separator'])

/** Inserts patterns. */
function withShared(text: string, shared: SharedTexts, notes: Note[]): string {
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
    const kind = 'synced patterns missing from the export'
    notes.push({ kind, text: `${missing} missing` })
  }
  return whole
}

/** Removes all block comments. @param notes - receives the blocks that only WordPress can render. */
function withoutMarks(text: string, notes: Note[]): string {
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
    ['skipped: dynamic WordPress blocks', filled],
    ['plugin blocks reduced to their text', plugins],
  ] as const) {
    if (names.size > 0) notes.push({ kind, text: [...names].join(', ') })
  }
  return bare
}

/** Removes the "no results" message of query blocks. */
const withoutEmptyCases = (text: string): string =>
  replaceEnclosed(
    text,
    /<!--\s{0,9}wp:query-no-results\b/g,
    '<!-- /wp:query-no-results -->',
    () => '',
  )

function loneOf(inner: string): LoneBlock | undefined {
  const [, name, json = ''] = /^\s*wp:([a-z][\w/-]{0,80})(?:\s([\s\S]*))?\/\s*$/.exec(inner) ?? []
  return name === undefined ? undefined : { name, attributes: objectOf(parsedJson(json)) }
}

function linkOf({ name, attributes }: LoneBlock): string | undefined {
  const url = stringOf(attributes['url'])
  if (name === 'social-link' && url !== '') {
    const service = stringOf(attributes['label']) || stringOf(attributes['service']) || url
    return `<li><a href="${quoted(url)}">${quoted(service)}</a></li>`
  }
  return /(?:^|-)embed(?:\/|$)/.test(name) && url !== '' ? `\n\n${quoted(url)}\n\n` : undefined
}
