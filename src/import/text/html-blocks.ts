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
 * Runs in linear time. Code is left unchanged.
 */

import {
  fencedRanges,
  isInside,
  replaceOutside,
  replaceBlocks,
  applyEdits,
  type Edit,
  type Range,
} from './fences.ts'

const opening =
  /^ {0,3}<(table|div|ul|ol|dl|details|figure|section|article|aside|center)\b([^<>\n]*)>/gim
/** A line that ends an HTML block and is directly followed by Markdown. */
const blockEnd =
  /^ {0,3}(?:<(?:hr|br)\b[^<>\n]*>|<(?:p|h[1-6])\b[^\n]*<\/(?:p|h[1-6])>|<\/(?:table|div|ul|ol|dl|details|figure|section|article|aside|center)>)[ \t]*\n(?=[ \t]*[^\s<])/gim
/** A line of inline tags, such as `</br>` or `<img …>`, which starts an HTML block only in CommonMark. */
const inlineTagLine =
  /^(?<![^\s>][ \t]{0,9}\n) {0,3}(?:<\/?(?:br|img|a|span|font|b|i|em|strong|small|input|iframe|video|audio|source|embed)\b[^<>\n]*>[ \t]*){1,20}\n(?= {0,3}[^\s<])/gim
const rawText = {
  opens: /<(?:pre|script|style|textarea)\b/gi,
  closes: /<\/(?:pre|script|style|textarea)>/gi,
}

function separateFromInlineTags(text: string): string {
  if (text.search(inlineTagLine) < 0) return text
  const code = fencedRanges(text)
  const raw: Range[] = []
  replaceBlocks(text, rawText, code, ({ index, 0: tag }, inner) => {
    raw.push([index, index + tag.length + inner.length])
    return ''
  })
  return replaceOutside(text, code, inlineTagLine, ({ index, 0: line }) =>
    isInside(raw, index) ? undefined : `${line}\n`,
  )
}

/** The attribute that marks an element's content as Markdown. */
const markdownAttribute = /\smarkdown(?:=["']?(?:1|block|span)["']?)?(?=[\s/]|$)/i

/** @param convertsAll - if false, only elements with a `markdown` attribute are converted. */
export function convertHtmlBlocks(text: string, convertsAll: boolean): string {
  if (!convertsAll && text.search(opening) < 0) return text
  const code = fencedRanges(text)
  const outside = (start: number, end?: number): string =>
    text
      .slice(start, end)
      .replace(blockEnd, (line, at: number) =>
        convertsAll && !isInside(code, start + at) ? `${line}\n` : line,
      )
  const unclosed = new Set<string>()
  let output = ''
  let from = 0
  for (const found of text.matchAll(opening)) {
    const [tag, name = '', attributes = ''] = found
    if (found.index < from || unclosed.has(name) || isInside(code, found.index)) continue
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
      : tag + asHtml(inner)
    from = end
  }
  const converted = output + outside(from)
  return convertsAll ? separateFromInlineTags(converted) : converted
}

const markdownBelowTag =
  /^([ \t]*(?:<(?!\/?(?:pre|script|style|textarea)\b)\/?[a-z][^<>\n]*>[ \t]*\n|<(?:figcaption|div|section|aside|center)\b[^<>\n]*>))[ \t]*(?=(?:[-*+]|#+|\d+\.)[ \t]|[^\s<][^\n]{0,2000}?(?:\]\(|[*_`]\S))/gim

/** pandoc and MDX read Markdown within HTML where it has lines of its own. */
export function withMarkdownInHtml(text: string): string {
  return replaceOutside(
    text,
    fencedRanges(text),
    markdownBelowTag,
    ([, tag = '']) => `${tag.trimEnd()}\n\n`,
  )
}

/** An image or a video alone on its line. */
const mediaLine = /^[ \t]*(?:!\[[^\n]*\)|\[!\[[^\n]*\)|<https?:[^\s<>]+>)[ \t]*$/gm

/** Inserts a blank line before code, images and videos that directly follow HTML, which would otherwise absorb them. */
export function separateFromHtml(text: string): string {
  const code = fencedRanges(text)
  const images = Array.from(text.matchAll(mediaLine), ({ index }) => index).filter(
    (at) => !isInside(code, at),
  )
  const starts = [...code.map(([at]) => at), ...images].sort((a, b) => a - b)
  const edits = starts.map((start): Edit => {
    const followsTag = /<\/?[a-z][^<>\n]{0,200}>[ \t]{0,20}\n$/i.test(
      text.slice(Math.max(0, start - 300), start),
    )
    const [indent = ''] = /^[ \t]*(?=[!<[])/.exec(text.slice(start, start + 100)) ?? []
    return [start, start + indent.length, followsTag ? '\n' : undefined]
  })
  return applyEdits(text, edits)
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
  return (
    inner
      .replace(/(?<=\n)[ \t]+/g, (blanks) => blanks.slice(width))
      .trim()
      // Without a blank line, the line after `<summary>` would be parsed as HTML.
      .replace(/^(<summary\b[^\n]*<\/summary>)[ \t]*\n(?!\n)/gim, '$1\n\n')
  )
}

/** Removes all indentation, which means nothing in HTML. */
function asHtml(inner: string): string {
  let isCode = false
  return inner
    .split('\n')
    .map((line) => {
      const wasCode = isCode
      if (/^\s*(?:`{3}|~{3})/.test(line)) isCode = !isCode
      if (/<\/?pre\b/i.test(line)) isCode = !/<\/pre>/i.test(line)
      return wasCode ? line : line.trimStart()
    })
    .join('\n')
}
