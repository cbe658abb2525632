/** Converts the text of a WordPress post. */

import { limits } from '../../kernel/limits.ts'
import type { Note } from '../text/notes.ts'
import { plainLine } from '../html/html-tree.ts'
import { escapeCode } from '../html/escape-html.ts'
import { fromDialect } from '../text/dialects.ts'
import { cut, printable } from '../text/plain-text.ts'
import { autop } from '../html/autop.ts'
import { type SharedTexts, withShared, withoutMarks } from './blocks.ts'
import { withoutPluginShortcodes } from './plugin-shortcodes.ts'
import { codeShortcodes, pictureHtml, shortcodesToHtml } from './shortcodes.ts'
import type { FindPictures, Picture } from './shortcodes.ts'
import { withTables } from './tables.ts'
import { parsedJson } from '../../kernel/json.ts'
import { replaceEnclosed } from '../text/enclosed.ts'
import { isInside, replaceOutside, type Range } from '../text/fences.ts'
import { listOf, objectOf } from '../text/json-values.ts'
import { textOfHtml } from '../html/post-html.ts'

export interface WxrText {
  readonly body: string
  /** Plain text before `<!--more-->`; empty without such a mark. */
  readonly teaser: string
}

export interface TextOptions {
  readonly html: 'keep' | 'markdown'
  /** Inserted above the text unless the text contains it. */
  readonly featured: Picture | undefined
  /** JSON of the block editor; empty where there are none. */
  readonly footnotes: string
  readonly pictures: FindPictures
  readonly shared: SharedTexts
  /** The text is Markdown already, as some programs have it that write the same items. */
  readonly isMarkdown: boolean
}

const moreMark = /<!--\s{0,99}more\b[^<>]{0,999}-->/i

export function readText(content: string, options: TextOptions, notes: Note[]): WxrText {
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
    const text = 'in Tools → Export, "All content" has them, and "Posts" does not'
    notes.push({ kind: 'galleries whose pictures are not in the export', text })
  }
  const others = gone.filter((name) => name !== 'gallery')
  if (others.length > 0) {
    notes.push({
      kind: 'shortcodes of plugins, of which the words were kept',
      text: others.map((name) => `[${name}]`).join(' '),
    })
  }
  const bare = withoutMarks(unescapedShortcodes(html), notes)
    // A file block has a link, and beside it a preview and a button that lead to the same.
    .replace(/<object\b[^<>]{0,4000}><\/object>(?=\s{0,99}<a\b)/gi, '')
    .replace(/(?<=<\/a>\s{0,99})<a\b[^<>]*>[^<]*<\/a>/gi, (link) =>
      link.includes('wp-block-file__button') ? '' : link,
    )
    // The `+` that unfolds a part of an accordion.
    .replace(/<span\b[^<>]*>[^<]{0,9}<\/span>/gi, (span) =>
      span.includes('wp-block-accordion-heading__toggle-icon') ? '' : span,
    )
    // Older cover blocks have their picture as a background.
    .replace(/<div\b[^<>]{0,4000}>/gi, (tag) => tag + backgroundOf(tag))
  // Also for texts of blocks: a classic block among them has no paragraph tags.
  const whole = autop(bare)
  // An address alone in a paragraph is an embed. Markdown makes a link of it, HTML needs one.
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

/** The words of a text, without shortcodes. */
export const plainWordsOf = (html: string): string =>
  plainLine(withoutMarks(html, []).replace(/\[[^[\]]*\]/g, ' '))

interface Footnote {
  readonly id: string
  readonly html: string
}

/** Simple Footnotes, Modern Footnotes, Easy Footnotes, Footnotes Made Easy and others have these. */
const shortcode =
  /\[(ref|mfn|modern_footnote|efn_note|footnote|footnotes?_note|fn|fnote|sidenote|bg_footnote)(?:\s[^[\]]{0,400})?\]/g
/** MCI Footnotes has them directly behind a word. */
const inBrackets = /(?<=[^\s(])\(\((?=[^()]{0,400}\s)((?:[^()]|\([^()]{0,400}\)){9,4000})\)\)/g
/** Where plugins put the list. */
const place = /\[(?:footnotes?(?:_list)?|efn_reference|references|reference_container)\s{0,9}\/?\]/g

/**
 * Footnotes of WordPress: those of its editor stand beside the text, those of plugins within it.
 *
 *     Bread needs time[ref]Twelve hours.[/ref]      ──▶      Bread needs time¹ … 1. Twelve hours. ↩
 *
 * @returns the text, and behind it the footnotes that stood in it.
 */
function withFootnotes(text: string): string {
  const found: Footnote[] = []
  const mark = (html: string): string => {
    const id = `footnote-${found.length + 1}`
    found.push({ id, html: html.trim() })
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

/** @param json - of the block editor; empty where there are none. */
function footnotesHtml(json: string, notes: Note[]): string {
  if (json === '' || json === '[]') return ''
  const items = listOf(parsedJson(json)).flatMap((each) => {
    const { id, content } = objectOf(each)
    const isWhole =
      typeof id === 'string' && typeof content === 'string' && /^[\w-]{1,80}$/.test(id)
    return isWhole ? [{ id, html: printable(content, notes) }] : []
  })
  if (items.length > 0) return listHtml(items)
  notes.push({ kind: 'footnotes that cannot be read', text: json.slice(0, 200) })
  return ''
}

/** The text links to them by id, and they link back. */
function listHtml(items: readonly Footnote[]): string {
  const lines = items.map(
    ({ id, html }) => `<li><p id="${id}">${html} <a href="#${id}-link">↩</a></p></li>`,
  )
  return `\n<hr />\n<ol>${lines.join('')}</ol>`
}
