/** Converts the body of a WordPress post. */

import { limits } from '../../../common/limits.ts'
import type { Note } from '../text/notes.ts'
import {
  captionedImage,
  parseHtml,
  writeHtml,
  htmlToLine,
  extractJsonText,
} from '../html/html-tree.ts'
import { escapeCode, escapeMinimal } from '../html/escape-html.ts'
import { convertMaskedDialect } from '../text/dialects.ts'
import { rewriteProse } from '../text/literals.ts'
import { truncate, sanitizeText } from '../text/plain-text.ts'
import { autop } from '../html/autop.ts'
import { tryParseJson, type JsonObject } from '../../../common/encoding/json.ts'
import { replaceEnclosed, replaceOutside } from '../../../content/syntax/fences.ts'
import { isInside, type Range } from '../../../content/syntax/markdown-code.ts'
import { selectLeadText } from '../../../content/syntax/lead-text.ts'
import { asArray, asObject, asString } from '../text/json-values.ts'
import { removeHiddenElements } from '../html/hidden-elements.ts'
import { convertPostHtml } from '../html/post-html.ts'
import { convertPluginShortcodes } from './plugin-shortcodes.ts'
import {
  convertCodeShortcodes,
  imageTag,
  shortcodesToHtml,
  withTables,
  type FindImages,
} from './shortcodes.ts'
import type { OldImage } from './old-post.ts'

export interface BodyOptions {
  readonly html: 'keep' | 'markdown'
  /** Inserted above the body unless the body already contains it. */
  readonly featured: OldImage | undefined
  /** The block editor's footnotes as JSON, or an empty string. */
  readonly footnotes: string
  readonly images: FindImages
  readonly shared: SharedBlocks
  /** Whether the body is already Markdown, as in some other CMSs. */
  readonly isMarkdown: boolean
}

const moreMark = /<!--\s{0,99}more\b[^<>]{0,999}-->/i

/** @returns the body, and as `teaser` the plain text before `<!--more-->`, if there is such a marker. */
export function convertWordPressBody(
  content: string,
  options: BodyOptions,
  notes: Note[],
): Record<'body' | 'teaser', string> {
  if (options.isMarkdown) {
    const shown = removeHiddenElements(sanitizeText(content, notes), 'markdown', notes)
    const body = rewriteProse(shown, (masked, literals) =>
      convertMaskedDialect(masked.replace(moreMark, ''), literals),
    )
    return { body: `${body.trim()}\n`, teaser: '' }
  }
  const text = escapeCode(expandPatterns(sanitizeText(content, notes), options.shared, notes))
  const more = moreMark.exec(text)
  const teaser = more === null ? '' : buildTeaser(text.slice(0, more.index), options)
  const html =
    withFeatured(toHtml(text, options, notes), options.featured) +
    footnotesHtml(options.footnotes, notes)
  return { body: convertPostHtml(html, options.html, notes), teaser }
}

/** Plain HTML, without shortcodes and block comments, and with all paragraphs. */
function toHtml(text: string, options: BodyOptions, notes: Note[]): string {
  const expanded = withTables(withFootnotes(convertCodeShortcodes(text)), options.shared)
  const known = shortcodesToHtml(expanded, options.images)
  const { html, removedNames } = convertPluginShortcodes(known, options.images)
  if (removedNames.includes('gallery')) {
    const text = 'in Tools → Export, choose "All content" instead of "Posts"'
    notes.push({ kind: 'galleries whose images are not in the export', text })
  }
  const others = removedNames.filter((name) => name !== 'gallery')
  if (others.length > 0) {
    notes.push({
      kind: 'plugin shortcodes reduced to their text',
      text: others.map((name) => `[${name}]`).join(' '),
    })
  }
  const bare = stripBlockComments(unescapedShortcodes(html), notes)
    // A file block has a link, a preview and a button for the same file. Keep only the link.
    .replace(/<object\b[^<>]{0,4000}><\/object>(?=\s{0,99}<a\b)/gi, '')
    .replace(/(?<=<\/a>\s{0,99})<a\b[^<>]*>[^<]*<\/a>/gi, (link) =>
      link.includes('wp-block-file__button') ? '' : link,
    )
    // Remove the `+` toggle of an accordion.
    .replace(/<span\b[^<>]*>[^<]{0,9}<\/span>/gi, (span) =>
      span.includes('wp-block-accordion-heading__toggle-icon') ? '' : span,
    )
    // Older cover blocks have their image as a background.
    .replace(/<div\b[^<>]{0,4000}>/gi, (tag) => tag + renderBackground(tag))
  // Block content needs this too, because a classic block has no paragraph tags.
  const paragraphs = autop(bare)
  // A URL alone in a paragraph is an embed. Markdown autolinks it, but HTML needs an explicit link.
  return options.html === 'markdown'
    ? paragraphs
    : paragraphs.replace(
        /<p>\s{0,99}(https?:\/\/[^\s<]{1,2000})\s{0,99}<\/p>/g,
        (_match, url: string) => `<p><a href="${url.replace(/"/g, '&quot;')}">${url}</a></p>`,
      )
}

/** `[[name]]` shows `[name]`. */
const unescapedShortcodes = (html: string): string =>
  html.replace(/\[(\[\/?[a-z][^[\]]*\])\]/gi, '$1')

function renderBackground(tag: string): string {
  const [, url] = /wp-block-cover[\s\S]*background-image:\s*url\(["']?([^"')]+)/.exec(tag) ?? []
  return url === undefined ? '' : `<p>${imageTag({ url, alt: '' })}</p>`
}

function withFeatured(html: string, featured: OldImage | undefined): string {
  if (featured === undefined) return html
  // The body may contain the same image in another size.
  const name = /(?<![^/])([^/]+?)(?:-\d+x\d+)?\.\w+$/.exec(featured.url)?.[1]
  if (name !== undefined && html.includes(name)) return html
  return `${captionedImage(imageTag(featured), escapeMinimal(featured.caption))}\n${html}`
}

function buildTeaser(text: string, { images }: BodyOptions): string {
  const expanded = stripBlockComments(shortcodesToHtml(convertCodeShortcodes(text), images), [])
  const html = writeHtml(parseHtml(autop(expanded.replace(/\[[^[\]]*\]/g, ' '))) ?? [])
  return truncate(selectLeadText(html, limits.summaryCharsMax, htmlToLine), limits.summaryCharsMax)
}

/** Extracts the plain text, without shortcodes. */
export const extractPlainText = (html: string): string =>
  htmlToLine(stripBlockComments(html, []).replace(/\[[^[\]]*\]/g, ' '))

/** The shortcodes of Simple Footnotes, Modern Footnotes, Easy Footnotes, Footnotes Made Easy and others. */
const shortcode =
  /\[(ref|mfn|modern_footnote|efn_note|footnote|footnotes?_note|fn|fnote|sidenote|bg_footnote)(?:\s[^[\]]{0,400})?\]/g
/** MCI Footnotes uses double parentheses directly after a word. */
const inBrackets = /(?<=[^\s(])\(\((?=[^()]{0,400}\s)((?:[^()]|\([^()]{0,400}\)){9,4000})\)\)/g
/** The shortcodes that position the footnote list. */
const listShortcode =
  /\[(?:footnotes?(?:_list)?|efn_reference|references|reference_container)\s{0,9}\/?\]/g

/**
 * Converts the inline footnotes of plugins. The block editor stores its own separately.
 *
 *     Bread needs time[ref]Twelve hours.[/ref]      ──▶      Bread needs time¹ … 1. Twelve hours. ↩
 *
 * @returns the body followed by its footnotes.
 */
function withFootnotes(text: string): string {
  const footnotes: string[] = []
  const mark = (html: string): string => {
    const id = `footnote-${footnotes.length + 1}`
    footnotes.push(footnoteHtml(id, html.trim()))
    return `<sup><a href="#${id}" id="${id}-link">${footnotes.length}</a></sup>`
  }
  if (!/\[\w*(?:ref|note|mfn|fn)|\(\(/.test(text)) return text
  const code = findCodeRanges(text)
  const withMarks = replaceEnclosed(text, shortcode, '[/$1]', (inner, { index }) =>
    isInside(code, index) ? undefined : mark(inner),
  )
  const marked = replaceOutside(
    withMarks,
    findCodeRanges(withMarks),
    inBrackets,
    ([, inner = '']) => mark(inner),
  )
  return footnotes.length === 0 ? text : marked.replace(listShortcode, '') + listHtml(footnotes)
}

function findCodeRanges(html: string): readonly Range[] {
  const ranges: Range[] = []
  replaceEnclosed(html, /<(pre|code)\b/g, '</$1>', (inner, { index }) => {
    ranges.push([index, index + inner.length])
    return undefined
  })
  return ranges
}

/** @param json - the block editor's footnotes; empty if there are none. */
function footnotesHtml(json: string, notes: Note[]): string {
  if (json === '' || json === '[]') return ''
  const items = asArray(tryParseJson(json)).flatMap((item) => {
    const { id, content } = asObject(item)
    const isValid =
      typeof id === 'string' && typeof content === 'string' && /^[\w-]{1,80}$/.test(id)
    return isValid ? [footnoteHtml(id, sanitizeText(content, notes))] : []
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
 *     <!-- wp:latest-posts /-->                                skipped, with a note
 *
 * Source: wordpress-develop src/wp-includes/class-wp-block-parser.php.
 */

/** Reusable blocks (synced patterns), keyed by post id. */
export type SharedBlocks = ReadonlyMap<string, string>

interface VoidBlock {
  /** `block`, `latest-posts`, `acf/quote`. */
  readonly name: string
  readonly attributes: JsonObject
}

/** Stops patterns that include themselves. */
const sharedDepthMax = 5
/** Blocks without visible content. */
const invisibleBlocks = new Set(['more', 'nextpage', 'footnotes', 'spacer', 'separator'])

/** Inserts patterns. */
function expandPatterns(text: string, shared: SharedBlocks, notes: Note[]): string {
  if (!text.includes('wp:block ')) return text
  let missing = 0
  let chars = text.length
  const expand = (within: string, depth: number): string =>
    replaceEnclosed(within, /<!--/g, '-->', (inner) => {
      const block = parseVoidBlock(inner)
      if (block?.name !== 'block') return `<!--${inner}-->`
      const found = shared.get(asString(block.attributes['ref']))
      chars += found?.length ?? 0
      if (found !== undefined && depth < sharedDepthMax && chars <= limits.wxrSharedCharsMax) {
        return expand(found, depth + 1)
      }
      missing += 1
      return ''
    })
  const expanded = expand(text, 0)
  if (missing > 0) {
    const kind = 'synced patterns missing from the export'
    notes.push({ kind, text: `${missing} missing` })
  }
  return expanded
}

/**
 * Removes all block comments.
 * @param notes - receives the blocks that only WordPress can render.
 */
function stripBlockComments(text: string, notes: Note[]): string {
  const hasBlocks = /<!--\s*wp:/.test(text)
  const dynamic = new Set<string>()
  const plugins = new Set<string>()
  const bare = replaceEnclosed(hasBlocks ? stripNoResults(text) : text, /<!--/g, '-->', (inner) => {
    if (/^\s*nextpage\s*$/i.test(inner)) return '\n\n<hr />\n\n'
    if (!hasBlocks || !/^\s*\/?wp:/.test(inner)) return ''
    const block = parseVoidBlock(inner)
    if (block === undefined || invisibleBlocks.has(block.name)) return '\n'
    const rendered = renderBlockLink(block)
    if (rendered !== undefined) return rendered
    const texts = extractJsonText(block.attributes['data'])
    const names = texts.length > 0 ? plugins : dynamic
    if (names.size < 20) names.add(block.name)
    return texts.map((item) => `\n<p>${escapeMinimal(item)}</p>\n`).join('') || '\n'
  })
  for (const [kind, names] of [
    ['skipped: dynamic WordPress blocks', dynamic],
    ['plugin blocks reduced to their text', plugins],
  ] as const) {
    if (names.size > 0) notes.push({ kind, text: [...names].join(', ') })
  }
  return bare
}

/** Removes the "no results" message of query blocks. */
const stripNoResults = (text: string): string =>
  replaceEnclosed(
    text,
    /<!--\s{0,9}wp:query-no-results\b/g,
    '<!-- /wp:query-no-results -->',
    () => '',
  )

function parseVoidBlock(inner: string): VoidBlock | undefined {
  const [, name, json = ''] = /^\s*wp:([a-z][\w/-]{0,80})(?:\s([\s\S]*))?\/\s*$/.exec(inner) ?? []
  return name === undefined ? undefined : { name, attributes: asObject(tryParseJson(json)) }
}

function renderBlockLink({ name, attributes }: VoidBlock): string | undefined {
  const url = asString(attributes['url'])
  if (name === 'social-link' && url !== '') {
    const service = asString(attributes['label']) || asString(attributes['service']) || url
    return `<li><a href="${escapeMinimal(url)}">${escapeMinimal(service)}</a></li>`
  }
  return /(?:^|-)embed(?:\/|$)/.test(name) && url !== ''
    ? `\n\n${escapeMinimal(url)}\n\n`
    : undefined
}
