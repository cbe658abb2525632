/**
 * Converts other Markdown dialects to the one Ringpost renders:
 *
 *     ##A part##                 ──▶  ## A part
 *     ![](photos/my oven.png)    ──▶  ![](<photos/my oven.png>)
 *     [TOC]                      ──▶  (nothing: long posts have a table of contents)
 *     ![](https://youtu.be/x)    ──▶  https://youtu.be/x, which becomes an embed
 *     %[https://a.example/b]     ──▶  https://a.example/b; likewise @[card](https://a.example/b)
 *     ![](a.png =250x)           ──▶  ![](a.png); likewise ![](a.png align="left")
 *     Salt^[From the sea.]       ──▶  Salt[^note-1], and the note at the end
 *     Done :tada:                ──▶  Done 🎉
 *     **Note:**bring salt        ──▶  <strong>Note:</strong>bring salt
 *
 * Runs in linear time. The rewrites never see code or formulas (`literals.ts`).
 */

import { nameToEmoji } from 'gemoji'
import { applyEdits, replaceMatches, type Edit } from '../../../content/syntax/fences.ts'
import { htmlTagSource, splitMarkdownBlocks } from '../../../content/syntax/markdown-blocks.ts'
import { placeholderSource, rewriteProse, type Literals } from './literals.ts'
import { fromKramdown, keepCodeInCells, unwrapAttributeLists } from './kramdown.ts'
import { convertGists } from './links.ts'
import { separateFromHtml, convertHtmlBlocks } from './html-blocks.ts'

export interface Dialect {
  /**
   * Whether `#Part` is always a heading. By default it is one only if the text also has `##Part`, because `#word` may
   * be a tag.
   */
  readonly hasShortHeadings?: boolean
  /** Whether every newline in a paragraph is a line break. */
  readonly hasHardBreaks?: boolean
  /** `==words==` are highlighted. */
  readonly hasHighlights?: boolean
  /** As in kramdown and Python-Markdown, an HTML block runs to its closing tag, and `**` ignores the flanking rules. */
  readonly hasBalancedHtmlBlocks?: boolean
  readonly isKramdown?: boolean
}

/** A heading, also in quotations and lists. */
const heading =
  /^((?: {0,3}(?:>|[-*+] ))* {0,3})(#{1,6})([ \t]*)([^#\s!].*?)((?<!#)#+|(?<![ \t]))[ \t]*$/gm
const tightHeading = /^(?: {0,3}(?:>|[-*+] ))* {0,3}#{2,6}[^#\s]/m
const tagsOnly = /^(?:#[^\s#]+[ \t]+)+#[^\s#]+[ \t]*$/
/**
 * Table of contents markers of markdown-it, Python-Markdown, GitLab and CSDN. kramdown's marker replaces the list item
 * above it.
 */
const tocMarker =
  /^[ \t]*(?:\[\[?_?toc_?\]\]?|@\[toc\](?:\([^()\n]*\))?)[ \t]*$|^ {0,3}(?:[-*+]|\d+\.)[ \t][^\n]{0,200}\n[ \t]{0,9}\{:[^{}\n]{0,200}\btoc\b[^{}\n]{0,200}\}[ \t]*$/gim
const highlight = /(?<![=\w])==(?=[^\s=])((?:[^=]|=(?!=))*[^\s=])==(?![=\w])/g
const tableCell = /(?:\\.|[^|\n])+/g
const looseTarget =
  /(\]\([ \t]*)(?![ \t])((?:[^()<>"\n]|\([^()<>"\n]*\))+?)(?<![ \t])((?:[ \t]+(?:"[^"\n]*"|'(?:\\.|[^\\'\n])*'|\([^()\n]*\)))?[ \t]*\))/g

/** Obsidian writes a video embed as an image, and Notion as a link whose text is its URL. */
const embed = /^([ \t]*)(!?)\[([^[\]\n]*)\]\((https?:\/\/[^\s()]+)\)[ \t]*$/gm
const video = /^https?:\/\/(?:(?:www\.|m\.)?youtube\.com\/watch|youtu\.be\/|vimeo\.com\/\d)/

export function convertDialect(text: string, dialect: Dialect = {}): string {
  return rewriteProse(text, (masked, literals) => convertMaskedDialect(masked, literals, dialect))
}

export function convertMaskedDialect(
  text: string,
  literals: Literals,
  dialect: Dialect = {},
): string {
  const unwrapped = unwrapAttributeLists(text)
  const plain =
    dialect.isKramdown === true
      ? fromKramdown(unwrapped, literals)
      : keepCodeInCells(unwrapped, literals)
  const noted = convertInlineFootnotes(convertGists(plain))
  const blocks = convertHtmlBlocks(
    separateFromHtml(noted),
    dialect.hasBalancedHtmlBlocks === true,
    literals,
  )
  const headed = withHeadings(convertCards(blocks), dialect.hasShortHeadings === true)
  const linked = convertEmbeds(withLooseTargets(removeTocMarkers(withEmoji(headed))))
  const marked = dialect.hasHighlights === true ? withHighlights(linked) : linked
  const bold = withBold(marked, dialect.hasBalancedHtmlBlocks === true)
  return dialect.hasHardBreaks === true ? withHardBreaks(bold) : bold
}

/** Cards and sizes as Hashnode, Zenn, CSDN and others write them. */
const cardOrSize =
  /^(?:%\[|@\[(\w{1,20})\]\()([^\s[\]()]+)[\])][ \t]*$|(!\[[^[\]\n]*\]\([^\s()]+) (?:align="\w+"|=\d*x\d*)(?=[ )])/gm

function convertCards(text: string): string {
  if (!/[%@]\[| align="| =\d*x/.test(text)) return text
  return replaceMatches(text, cardOrSize, ([, service = '', card, image]) => {
    if (card === undefined) return image
    const start = /^https?:/.test(card) ? '' : embedPrefixes[service]
    return start === undefined ? undefined : start + card
  })
}

/** URL prefixes for embeds that Zenn and others specify only by id. */
const embedPrefixes: Readonly<Record<string, string>> = {
  youtube: 'https://youtu.be/',
  vimeo: 'https://vimeo.com/',
  speakerdeck: 'https://speakerdeck.com/player/',
  slideshare: 'https://www.slideshare.net/slideshow/embed_code/key/',
}

/** Emoji shortcodes, as used by GitHub, VuePress, Qiita and others. */
const emoji = /(?<![\w:/]):([a-z\d_+-]{1,40}):(?![\w:/])/g

function withEmoji(text: string): string {
  return replaceMatches(text, emoji, ([, name = '']) =>
    Object.hasOwn(nameToEmoji, name) ? nameToEmoji[name] : undefined,
  )
}

const inlineFootnote =
  /(?<!\\)\^\[((?:\\.|[^\\[\]\n]|\[(?:\\.|[^\\[\]\n])*\](?:\([^()\s]*\))?)*)\](?!\^|\((?:https?:|\/))/g

function convertInlineFootnotes(text: string): string {
  if (!text.includes('^[')) return text
  const notes: string[] = []
  const noted = replaceMatches(text, inlineFootnote, ([, label = '']) => {
    // `^[1]` and `^[a-z]` are not footnotes.
    if (!/\p{L}{2}/u.test(label)) return undefined
    const name = `[^note-${notes.length + 1}]`
    notes.push(`${name}: ${label.trim()}`)
    return name
  })
  return notes.length === 0 ? text : `${noted.trimEnd()}\n\n${notes.join('\n\n')}\n`
}

function withHeadings(text: string, areAllShort: boolean): string {
  if (!areAllShort && !tightHeading.test(text)) return text
  return replaceMatches(text, heading, (found) => {
    const [line, indent = '', marks = '', blank, label = '', close = ''] = found
    if (blank === '' && !areAllShort && tagsOnly.test(line)) return undefined
    // In `# Learn C#`, the last character is text.
    const isClosed = close === marks && (marks !== '#' || blank === '')
    return `${indent}${marks} ${label}${isClosed ? '' : close}`.trimEnd()
  })
}

function removeTocMarkers(text: string): string {
  if (!/\btoc\b|_toc_/i.test(text)) return text
  return replaceMatches(text, tocMarker, () => '')
}

function convertEmbeds(text: string): string {
  if (!text.includes('](http')) return text
  return replaceMatches(text, embed, (found) => {
    const [, indent = '', char, label = '', url = ''] = found
    const isEmbed = char === '!' ? video.test(url) : label === url
    if (!isEmbed) return undefined
    // The label becomes the card's title. Obsidian may append a size to it.
    const title = label === url ? '' : label.replace(/(?:^|\|)[\dx]+$/, '')
    return indent + (title === '' ? url : `![${title}](${url})`)
  })
}

/** Rewrites each paragraph, heading, table cell and HTML block that has `marker`. Emphasis cannot cross their ends. */
function rewriteInline(text: string, marker: string, rewrite: (inline: string) => string): string {
  if (!text.includes(marker)) return text
  const edits = splitMarkdownBlocks(text, 'post').map(({ kind, start, end }): Edit => {
    const source = text.slice(start, end)
    if (!source.includes(marker)) return [start, end, undefined]
    return [start, end, kind === 'table' ? source.replace(tableCell, rewrite) : rewrite(source)]
  })
  return applyEdits(text, edits)
}

const withHighlights = (text: string): string =>
  rewriteInline(text, '==', (inline) => inline.replace(highlight, '<mark>$1</mark>'))

/**
 * Pairs asterisks from left to right, as kramdown does, and skips those in link targets and tags. Wrapped and nested
 * phrases must match too, or their end would open the next pair. Only a plain phrase may end in whitespace.
 */
const strong = new RegExp(
  String.raw`\]\([^()\s]*|${htmlTagSource}|(?<!\\)(\*{2,4})(?=[^\s*])` +
    String.raw`([^*\n]*[^\s*][ \t\u00a0]+|(?:\*?[^*])+(?<=\S))(?:\1|\*{2,})`,
  'gi',
)

/**
 * Converts bold text that the renderer would ignore: `**` between inner punctuation and a letter, or a closing `**`
 * after whitespace.
 *
 * @param isLoose - whether the old renderer accepted all of these. Otherwise only `**` after a non-breaking space is
 *   converted.
 */
function withBold(text: string, isLoose: boolean): string {
  const convertPair = (found: RegExpExecArray): string | undefined => {
    const { 0: pair, 1: marker, 2: content = '', index, input } = found
    const next = input.charAt(index + pair.length)
    if (marker !== '**' || next === '*' || pair.includes('\n')) return undefined
    const label = content.trimEnd()
    const blank = content.slice(label.length)
    if (!isLoose && !(blank.endsWith('\u00a0') && isLetter(label.charAt(0)))) return undefined
    const isIgnored =
      blank !== '' ||
      (/^[\p{P}\p{S}]/u.test(label) && isLetter(input.charAt(index - 1))) ||
      (/[\p{P}\p{S}]$/u.test(label) && isLetter(next))
    return isIgnored ? `<strong>${label}</strong>${blank}` : undefined
  }
  return rewriteInline(text, isLoose ? '**' : '\u00a0**', (inline) =>
    replaceMatches(inline, strong, convertPair),
  )
}

const isLetter = (char: string): boolean => /[\p{L}\p{N}]/u.test(char)

/**
 * Adds angle brackets to link targets that contain spaces. Text without a slash or an extension is just a parenthesis.
 */
function withLooseTargets(text: string): string {
  if (!/\]\([^()<>\n]* /.test(text)) return text
  return replaceMatches(text, looseTarget, (found) => {
    const [, open = '', target = '', close = ''] = found
    const isTarget = /\S[ \t]+\S/.test(target) && /^#|\/|\.[a-z]\w{1,4}$/i.test(target)
    return isTarget ? `${open}<${target.trim()}>${close}` : undefined
  })
}

const paragraph = /(?:^[^\n]*\S[^\n]*(?:\n|$))+/gm
/** Blocks that are not plain paragraphs. */
const otherBlock = /^\s*<|^(?: {4}|\t)|^[ \t>]*(?:\|[ \t]*)?:?-+:?[ \t]*\||^[ \t]*\{[%{]/m
const literalBlock = new RegExp(placeholderSource('fenced', 'indented', 'display'))
const quoteMarks = /^(?: {0,3}> ?)*/
const endsBlock =
  /^\s*(?:#{1,6}\s|\[[^\]\n]*\]:|(?:[-*_=]\s*){3,}$|\[!)|(?: {2}|\\|<br\s*\/?>)\s*$|^\s*$/i
const beginsBlock = /^\s*(?:[-*+]\s|\d{1,9}[.)]\s|#{1,6}\s|>|<|\[[^\]\n]*\]:|(?:[-*_=]\s*){2,}$|$)/

/**
 * Adds the hard line breaks that Ghost, Hexo and Obsidian imply. It uses two spaces, because a backslash would become
 * part of a preceding URL.
 *
 * Tables, lists, HTML, formulas and code are left unchanged.
 */
function withHardBreaks(text: string): string {
  return text.replace(paragraph, (block) => {
    if (otherBlock.test(block)) return block
    const lines = block.split('\n')
    return lines
      .map((line, index) => {
        const next = lines[index + 1]
        return next === undefined || !needsBreak(line, next) ? line : `${line.trimEnd()}  `
      })
      .join('\n')
  })
}

function needsBreak(line: string, next: string): boolean {
  if (literalBlock.test(line) || literalBlock.test(next)) return false
  const [marks = ''] = quoteMarks.exec(line) ?? []
  const [nextMarks = ''] = quoteMarks.exec(next) ?? []
  if (marks.replace(/ /g, '') !== nextMarks.replace(/ /g, '')) return false
  return (
    !endsBlock.test(line.slice(marks.length)) && !beginsBlock.test(next.slice(nextMarks.length))
  )
}
