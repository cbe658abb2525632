/**
 * Converts reStructuredText blocks to HTML: sections, lists, tables, quotations and code.
 *
 * Indentation defines nesting, so a block's lines are dedented and converted recursively. See `rest-inline.ts` for
 * inline markup.
 */

import {
  escapeText,
  escapeAttribute,
  imageHtml,
  linkHtml,
  tableHtml,
  elementHtml,
} from '../html/escape-html.ts'
import { inlineHtml, noteBegins, noteEnds, noteName, type References } from './rest-inline.ts'
import { drawnTable } from './rest-tables.ts'
import { csvRows } from '../text/csv.ts'
import { filmPlaces } from '../text/links.ts'

export interface Text extends References {
  /** Heading adornment styles, ordered by level. */
  readonly levels: string[]
  /** The level of top headings: 1, or 2 if the document has a title. */
  readonly firstLevel: number
  readonly depth: number
  /** Numbers footnote definitions, as `counter` numbers their references. */
  readonly definitions: { notes: number }
}

interface HtmlBlock {
  readonly html: string
  /** The index of the line after the block. */
  readonly end: number
}
type Lines = readonly string[]
type Block = (lines: Lines, at: number, text: Text) => HtmlBlock | undefined

/** Blocks nested deeper than this are shown as preformatted text. */
const depthMax = 24

export function blocksHtml(lines: Lines, outer: Text): string {
  if (outer.depth > depthMax) return `<pre>${escapeText(lines.join('\n'))}</pre>`
  const text = { ...outer, depth: outer.depth + 1 }
  const parts: string[] = []
  for (let at = 0; at < lines.length;) {
    if (lines[at]?.trim() === '') {
      at += 1
      continue
    }
    const { html, end } = blockAt(lines, at, text)
    parts.push(html)
    at = Math.max(end, at + 1)
  }
  return parts.join('\n')
}

function blockAt(lines: Lines, at: number, text: Text): HtmlBlock {
  for (const block of blocks) {
    const found = block(lines, at, text)
    if (found !== undefined) return found
  }
  return paragraph(lines, at, text)
}

const indentOf = (line: string): number => /^ */.exec(line)?.[0].length ?? 0

/** The lines from `at` on that are indented or blank, without their indentation. */
function indented(lines: Lines, at: number, least = 1): { lines: Lines; end: number } {
  let [end, next] = [at, at]
  let width = Number.POSITIVE_INFINITY
  for (; next < lines.length; next += 1) {
    const line = lines[next] ?? ''
    if (line.trim() === '') continue
    if (indentOf(line) < least) break
    width = Math.min(width, indentOf(line))
    end = next + 1
  }
  return { lines: lines.slice(at, end).map((line) => line.slice(width)), end }
}

function blankBehind(lines: Lines, at: number): number {
  let end = at + 1
  while (end < lines.length && lines[end]?.trim() !== '') end += 1
  return end
}

const quotation: Block = (lines, at, text) => {
  if (!/^ /.test(lines[at] ?? '')) return undefined
  const inner = indented(lines, at)
  return { html: `<blockquote>${blocksHtml(inner.lines, text)}</blockquote>`, end: inner.end }
}

const ruler = /^([^\w\s])\1{2,}\s*$/

const section: Block = (lines, at, text) => {
  const [first = '', second = '', third = ''] = lines.slice(at, at + 3)
  const isOver = ruler.test(first) && second.trim() !== '' && third.trimEnd() === first.trimEnd()
  const line = isOver ? first : second
  if (!isOver && (!ruler.test(second) || ruler.test(first))) {
    const isAlone = ruler.test(first) && second.trim() === ''
    return isAlone ? { html: '<hr>', end: at + 1 } : undefined
  }
  const style = (isOver ? 'over' : '') + line.charAt(0)
  if (!text.levels.includes(style)) text.levels.push(style)
  const level = Math.min(6, text.levels.indexOf(style) + text.firstLevel)
  const words = inlineHtml((isOver ? second : first).trim(), text)
  return { html: `<h${level}>${words}</h${level}>`, end: at + (isOver ? 3 : 2) }
}

/** Explicit markup starts with two dots: directives, footnotes, link targets and comments. */
const explicit: Block = (lines, at, text) => {
  const line = lines[at] ?? ''
  if (/^__ \S/.test(line)) return { html: '', end: at + 1 }
  if (!/^\.\.(?: |$)/.test(line)) return undefined
  const inner = indented(lines, at + 1)
  const directive = /^\.\. +([\w:-]+)::(?: +(.*))?$/.exec(line)
  if (directive !== null) {
    const [, name = '', first = ''] = directive
    return { html: directiveHtml(name, first.trim(), inner.lines, text), end: inner.end }
  }
  const [, name, words = ''] = /^\.\. +\[(#[\w-]*|\*|[\w.-]+)\] *(.*)$/.exec(line) ?? []
  if (name !== undefined) {
    const content = [words, ...inner.lines].join(' ').trim()
    const mark = noteBegins + noteName(name, text.definitions) + noteEnds
    return { html: `<p>${mark}: ${inlineHtml(content, text)}</p>`, end: inner.end }
  }
  const isMore = /^\.\. +(?:TEASER_END|more)\b/.test(line)
  return { html: isMore ? '<!--more-->' : '', end: inner.end }
}

const table: Block = (lines, at, text) => {
  const drawn = drawnTable(lines, at)
  if (drawn === undefined) {
    if (!/^(?:\+(?:-+\+)+|=+(?: +=+)+)\s*$/.test(lines[at] ?? '')) return undefined
    const last = blankBehind(lines, at)
    return { html: `<pre>${escapeText(lines.slice(at, last).join('\n'))}</pre>`, end: last }
  }
  const cellHtml = (cell: string): string => inlineHtml(cell.replace(/\s+/g, ' ').trim(), text)
  const rows = drawn.rows.map((row) => row.map(cellHtml))
  return { html: tableHtml(rows, drawn.headRows), end: drawn.end }
}

const lineBlock: Block = (lines, at, text) => {
  let end = at
  while (/^\|(?: |$)/.test(lines[end] ?? '')) end += 1
  if (end === at) return undefined
  const shown = lines.slice(at, end).map((line) => inlineHtml(line.slice(2).trim(), text))
  return { html: `<p>${shown.join('<br>\n')}</p>`, end }
}

const session: Block = (lines, at) => {
  if (!/^>>> /.test(lines[at] ?? '')) return undefined
  const end = blankBehind(lines, at)
  return { html: codeHtml(lines.slice(at, end), 'pycon'), end }
}

const markers: readonly (readonly [element: string, marker: RegExp])[] = [
  ['ul', /^[-*+•‣⁃](?: +|$)/],
  ['ol', /^\(?(?:\d{1,9}|#)[.)](?: +|$)/],
]

const list: Block = (lines, at, text) => {
  const [element, marker] = markers.find(([, one]) => one.test(lines[at] ?? '')) ?? []
  if (element === undefined || marker === undefined) return undefined
  const items: string[] = []
  let end = at
  for (let next = at; ; next = end) {
    while (next < lines.length && lines[next]?.trim() === '') next += 1
    const [mark] = marker.exec(lines[next] ?? '') ?? []
    if (mark === undefined) break
    const rest = indented(lines, next + 1)
    const first = lines[next]?.slice(mark.length) ?? ''
    items.push(`<li>${itemHtml([first, ...rest.lines], text)}</li>`)
    end = Math.max(rest.end, next + 1)
  }
  const [number = '1'] = /\d+/.exec(lines[at] ?? '') ?? []
  const start = element === 'ol' && number !== '1' ? ` start="${number}"` : ''
  return { html: `<${element}${start}>${items.join('')}</${element}>`, end }
}

/** An item with a single paragraph needs no `<p>`. */
const itemHtml = (lines: Lines, text: Text): string =>
  blocksHtml(lines, text).replace(/^<p>((?:(?!<p>)[^])*)<\/p>$/, '$1')

const fields: Block = (lines, at, text) => {
  const [, name, value = ''] = /^:([^:\s][^:]{0,80}):(?: +(.*)|)$/.exec(lines[at] ?? '') ?? []
  if (name === undefined) return undefined
  const rest = indented(lines, at + 1)
  const words = inlineHtml([value, ...rest.lines].join('\n').trim(), text)
  return {
    html: `<p><strong>${escapeText(name)}:</strong> ${words}</p>`,
    end: Math.max(rest.end, at + 1),
  }
}

const definition: Block = (lines, at, text) => {
  const [term = '', next = ''] = lines.slice(at, at + 2)
  if (!/^ +\S/.test(next) || term.trimEnd().endsWith('::')) return undefined
  const rest = indented(lines, at + 1)
  const html = `<p><strong>${inlineHtml(term.trim(), text)}</strong></p>`
  return { html: `${html}<blockquote>${blocksHtml(rest.lines, text)}</blockquote>`, end: rest.end }
}

const blocks: readonly Block[] = [
  ...[quotation, table, section, explicit, lineBlock, session, list, fields, definition],
]

/** Code follows a paragraph that ends with `::`. */
function paragraph(lines: Lines, at: number, text: Text): HtmlBlock {
  const end = blankBehind(lines, at)
  const whole = lines.slice(at, end).join('\n').trimEnd()
  if (!whole.endsWith('::')) return { html: `<p>${inlineHtml(whole, text)}</p>`, end }
  const code = indented(lines, end)
  const words = whole.replace(/\s*::$/, (colons) =>
    /^\s/.test(colons) || whole === '::' ? '' : ':',
  )
  const content = words === '' ? '' : `<p>${inlineHtml(words, text)}</p>`
  return {
    html: content + (code.end > end ? codeHtml(code.lines, '') : ''),
    end: Math.max(end, code.end),
  }
}

/*
 * Converts directives (`.. name:: argument`) to HTML. Unknown directives keep their content.
 *
 * Source: docutils (directives), Sphinx, getnikola.com/handbook, docs.getpelican.com.
 */

/** Placeholders that enclose an alert type until the HTML has been converted to Markdown. */
export const boxBegins = '\uE012'
export const boxEnds = '\uE013'

const code = /^(?:code|code-block|sourcecode|prompt|parsed-literal|highlight)$/
const boxes: Readonly<Record<string, string>> = {
  ...{ note: 'NOTE', seealso: 'NOTE', admonition: 'NOTE', todo: 'NOTE', topic: 'NOTE' },
  ...{ tip: 'TIP', hint: 'TIP', important: 'IMPORTANT', warning: 'WARNING', attention: 'WARNING' },
  ...{ caution: 'CAUTION', danger: 'CAUTION', error: 'CAUTION' },
}
const quotes = /^(?:epigraph|highlights|pull-quote)$/
/** Directives that only matter to the site generator. */
const unseen =
  /^(?:contents|sectnum|meta|class|rst-class|role|default-role|index|toctree|include|literalinclude|post-list|header|footer|target-notes|title|tags)$/
const places: typeof filmPlaces = { ...filmPlaces, gist: 'https://gist.github.com/' }

/** @param argument - the rest of the first line. @param lines - the indented content. */
function directiveHtml(stated: string, words: string, lines: Lines, text: Text): string {
  const inner = (part: Lines): string => blocksHtml(part, text)
  const title = (name: string, line: string): string =>
    elementHtml('p', elementHtml(name, escapeText(line)))
  const name = stated.toLowerCase().replace(/^.*:/, '')
  const { options, body } = partsOf(lines)
  const place = places[name]
  if (code.test(name)) {
    return (
      title('em', options.get('caption') ?? '') +
      (body.length === 0 ? '' : codeHtml(body, words.split(' ')[0] ?? ''))
    )
  }
  if (name === 'raw') return /^html/.test(words) ? body.join('\n') : ''
  if (/^(?:image|figure|thumbnail)$/.test(name)) return pictureHtml(words, options, inner(body))
  if (place !== undefined) {
    const id = words.replace(/ .*$/, '')
    return `<p>${linkHtml(/^https?:/.test(id) ? id : place + id)}</p>`
  }
  const box = boxes[name]
  if (box !== undefined) {
    const isTitle = /^(?:admonition|topic)$/.test(name)
    const content = isTitle ? title('strong', words) + inner(body) : inner([words, ...lines])
    return `<blockquote><p>${boxBegins}${box}${boxEnds}</p>${content}</blockquote>`
  }
  if (quotes.test(name)) return `<blockquote>${inner([words, ...body])}</blockquote>`
  if (name === 'math') {
    return `<p>${escapeText(`$$${[words, ...body].join(' ').trim()}$$`)}</p>`
  }
  if (name === 'csv-table') return title('strong', words) + csvTableHtml(options, body, text)
  if (unseen.test(name)) return ''
  return (
    title('strong', /^(?:rubric|centered|sidebar|table)$/.test(name) ? words : '') + inner(body)
  )
}

function csvTableHtml(options: ReadonlyMap<string, string>, body: Lines, text: Text): string {
  // Tabs have been expanded to spaces by now.
  const delimiter = (options.get('delim') || ',')
    .replace('space', ' ')
    .replace('tab', ' '.repeat(8))
  const quote = options.get('quote') || '"'
  const header = options.get('header') ?? ''
  const rows = [
    ...csvRows(header, header.includes(delimiter) ? delimiter : ',', quote),
    ...csvRows(body.join('\n'), delimiter, quote),
  ]
  return tableHtml(
    rows.map((row) => row.map((cell) => inlineHtml(cell.trim(), text))),
    1,
  )
}

/** Options such as `:alt: The sea` precede the content. */
function partsOf(lines: Lines): { options: ReadonlyMap<string, string>; body: Lines } {
  const options = new Map<string, string>()
  let at = 0
  for (; at < lines.length; at += 1) {
    const [, name, value = ''] = /^:([\w-]+):(?: +(.*)|)$/.exec(lines[at]?.trimEnd() ?? '') ?? []
    if (name === undefined) break
    options.set(name, value.trim())
  }
  while (lines[at]?.trim() === '') at += 1
  return { options, body: lines.slice(at) }
}

function pictureHtml(source: string, options: ReadonlyMap<string, string>, below: string): string {
  const picture = imageHtml(source.replace(/\s+/g, ''), options.get('alt') ?? '')
  const target = options.get('target') ?? ''
  const isLink = /^(?:https?:|\/|\.)/.test(target)
  const shown = isLink ? `<a href="${escapeAttribute(target)}">${picture}</a>` : picture
  const caption = below.replace(/^<p>|<\/p>$/g, '')
  return caption === ''
    ? `<p>${shown}</p>`
    : `<figure>${shown}<figcaption>${caption}</figcaption></figure>`
}

function codeHtml(lines: readonly string[], language: string): string {
  const code = lines.join('\n').replace(/^(?:[ \t]*\n)+|\s+$/g, '')
  const named = /^[\w+#.-]{1,40}$/.test(language) ? ` class="language-${language}"` : ''
  return `<pre><code${named}>${escapeText(code)}</code></pre>`
}
