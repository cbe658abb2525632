/**
 * Adapts HTML blocks written for kramdown and Python-Markdown, where a block runs to its closing tag. In CommonMark a
 * blank line ends it, and indented lines after that become code.
 *
 *     <table>                              <table>
 *           <td>A</td>          ──▶        <td>A</td>
 *
 *           <td>B</td>                     <td>B</td>
 *
 *     <div markdown="1">*A*     ──▶        <div>, a blank line, *A*
 *
 * Runs in linear time, on masked text (`literals.ts`).
 */

import { replaceMatches } from '../../../content/syntax/fences.ts'
import { placeholderSource, type Literals } from './literals.ts'

const opening =
  /^ {0,3}<(table|div|ul|ol|dl|details|figure|section|article|aside|center)\b([^<>\n]*)>/gim
/** A line that ends an HTML block and is directly followed by Markdown. */
const blockEnd =
  /^ {0,3}(?:<(?:hr|br)\b[^<>\n]*>|<(?:p|h[1-6])\b[^\n]*<\/(?:p|h[1-6])>|<\/(?:table|div|ul|ol|dl|details|figure|section|article|aside|center)>)[ \t]*\n(?=[ \t]*[^\s<])/gim
/** A line of inline tags, such as `</br>` or `<img …>`, which starts an HTML block only in CommonMark. */
const inlineTagLine =
  /^(?<![^\s>][ \t]{0,9}\n) {0,3}(?:<\/?(?:br|img|a|span|font|b|i|em|strong|small|input|iframe|video|audio|source|embed)\b[^<>\n]*>[ \t]*){1,20}\n(?= {0,3}[^\s<])/gim

/** The attribute that marks an element's content as Markdown. */
const markdownAttribute = /\smarkdown(?:=["']?(?:1|block|span)["']?)?(?=[\s/]|$)/i

/** @param convertsAll - if false, only elements with a `markdown` attribute are converted. */
export function convertHtmlBlocks(text: string, convertsAll: boolean, literals: Literals): string {
  if (!convertsAll && text.search(opening) < 0) return text
  const outside = (start: number, end?: number): string =>
    convertsAll ? text.slice(start, end).replace(blockEnd, '$&\n') : text.slice(start, end)
  const unclosed = new Set<string>()
  let output = ''
  let from = 0
  for (const found of text.matchAll(opening)) {
    const [tag, name = '', attributes = ''] = found
    if (found.index < from || unclosed.has(name)) continue
    const isMarkdown = markdownAttribute.test(attributes)
    if (!isMarkdown && !convertsAll) continue
    const start = found.index + tag.length
    const end = findClosingTag(text, start, name)
    if (end === undefined) {
      unclosed.add(name)
      continue
    }
    const inner = text.slice(start, end)
    output += outside(from, found.index)
    output += isMarkdown
      ? `${tag.replace(markdownAttribute, '')}\n\n${asMarkdown(inner)}\n\n`
      : tag + (isCollapsedMarkdown(inner) ? inner : asHtml(inner, literals))
    from = end
  }
  const converted = output + outside(from)
  return convertsAll ? converted.replace(inlineTagLine, '$&\n') : converted
}

/** The content of `<details>` as `callouts.ts` writes it. Its indentation marks code and nested lists. */
const isCollapsedMarkdown = (inner: string): boolean =>
  /^<summary>.*<\/summary>\n\n+[^\s<]/.test(inner) && !/^[ \t]+</m.test(inner)

const markdownBelowTag = new RegExp(
  String.raw`^([ \t]*(?:<(?!/?(?:pre|script|style|textarea)\b)/?[a-z][^<>\n]*>[ \t]*\n|<(?:figcaption|div|section|aside|center)\b[^<>\n]*>))[ \t]*` +
    String.raw`(?=(?:[-*+]|#+|\d+\.)[ \t]|[^\s<][^\n]{0,2000}?(?:\]\(|[*_]\S)|(?![\s<])[^\n]{0,2000}?${placeholderSource('code', 'fenced')})`,
  'gim',
)

/** pandoc and MDX read Markdown within HTML where it has lines of its own. */
export function withMarkdownInHtml(text: string): string {
  return replaceMatches(text, markdownBelowTag, ([, tag = '']) => `${tag.trimEnd()}\n\n`)
}

/** An image, a video or fenced code alone on its line. */
const standaloneLine = new RegExp(
  String.raw`^(?:[ \t]*(\[?!\[[^\n]*\)|<https?:[^\s<>]+>)| {0,3}${placeholderSource('fenced')})(?=[ \t]*$)`,
  'gm',
)

/** Inserts a blank line before code, images and videos that directly follow HTML, which would otherwise absorb them. */
export function separateFromHtml(text: string): string {
  return replaceMatches(text, standaloneLine, ({ 0: line, 1: media, index }) => {
    const above = text.slice(Math.max(0, index - 300), index)
    return /<\/?[a-z][^<>\n]{0,200}>[ \t]{0,20}\n$/i.test(above) ? `\n${media ?? line}` : undefined
  })
}

/** @returns the offset of the closing tag, or undefined if there is none. */
function findClosingTag(text: string, start: number, name: string): number | undefined {
  const tags = new RegExp(`<(/?)${name}\\b`, 'gi')
  tags.lastIndex = start
  let depth = 1
  for (let tag = tags.exec(text); tag !== null; tag = tags.exec(text)) {
    depth += tag[1] === '/' ? -1 : 1
    if (depth === 0) return tag.index
  }
  return undefined
}

/** Removes the indentation that all lines have. */
function asMarkdown(inner: string): string {
  const widths = Array.from(inner.matchAll(/\n([ \t]*)(?=\S)/g), ([, blanks = '']) => blanks.length)
  const width = Math.min(...widths.slice(0, 1_000), 80)
  return inner
    .replace(/(?<=\n)[ \t]+/g, (blanks) => blanks.slice(width))
    .trim()
    // Without a blank line, the line after `<summary>` would be parsed as HTML.
    .replace(/^(<summary\b[^\n]*<\/summary>)[ \t]*\n(?!\n)/gim, '$1\n\n')
}

const rawContent = new RegExp(placeholderSource('raw'))

/** Removes all indentation, which means nothing in HTML. The lines within `<pre>` do not move with their tag. */
function asHtml(inner: string, literals: Literals): string {
  return inner.replace(/^[ \t].*/gm, (line) =>
    rawContent.test(line) ? literals.edit(line, (html) => html.trimStart()) : line.trimStart(),
  )
}
