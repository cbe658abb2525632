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
import {
  inlineHtml,
  footnoteStart,
  footnoteEnd,
  footnoteLabel,
  type References,
} from './rest-inline.ts'
import { parseTextTable } from './rest-tables.ts'
import { parseCsv } from '../text/csv.ts'
import { templateNotes, type Note } from '../text/notes.ts'
import { videoUrlPrefixes } from '../text/links.ts'

export interface BlockContext extends References {
  /** Heading adornment styles, ordered by level. */
  readonly levels: string[]
  /** The level of top headings: 1, or 2 if the document has a title. */
  readonly firstLevel: number
  readonly depth: number
  /** Receives unsupported directives. */
  readonly notes: Note[]
  /** Numbers footnote definitions, as `counter` numbers their references. */
  readonly definitions: { notes: number }
}

interface HtmlBlock {
  readonly html: string
  /** The index of the line after the block. */
  readonly end: number
}
type Lines = readonly string[]
type BlockParser = (lines: Lines, at: number, context: BlockContext) => HtmlBlock | undefined

/** Blocks nested deeper than this are shown as preformatted text. */
const depthMax = 24

export function blocksHtml(lines: Lines, outer: BlockContext): string {
  if (outer.depth > depthMax) return `<pre>${escapeText(lines.join('\n'))}</pre>`
  const context = { ...outer, depth: outer.depth + 1 }
  const parts: string[] = []
  for (let at = 0; at < lines.length;) {
    if (lines[at]?.trim() === '') {
      at += 1
      continue
    }
    const { html, end } = blockAt(lines, at, context)
    parts.push(html)
    at = Math.max(end, at + 1)
  }
  return parts.join('\n')
}

function blockAt(lines: Lines, at: number, context: BlockContext): HtmlBlock {
  for (const block of blocks) {
    const found = block(lines, at, context)
    if (found !== undefined) return found
  }
  return paragraph(lines, at, context)
}

const measureIndent = (line: string): number => /^ */.exec(line)?.[0].length ?? 0

/** The lines from `at` on that are indented or blank, without their indentation. */
function indented(lines: Lines, at: number): { lines: Lines; end: number } {
  let end = at
  let next = at
  let width = Number.POSITIVE_INFINITY
  for (; next < lines.length; next += 1) {
    const line = lines[next] ?? ''
    if (line.trim() === '') continue
    if (measureIndent(line) < 1) break
    width = Math.min(width, measureIndent(line))
    end = next + 1
  }
  return { lines: lines.slice(at, end).map((line) => line.slice(width)), end }
}

function findNextBlank(lines: Lines, at: number): number {
  let end = at + 1
  while (end < lines.length && lines[end]?.trim() !== '') end += 1
  return end
}

const quotation: BlockParser = (lines, at, context) => {
  if (!/^ /.test(lines[at] ?? '')) return undefined
  const inner = indented(lines, at)
  return { html: `<blockquote>${blocksHtml(inner.lines, context)}</blockquote>`, end: inner.end }
}

const ruler = /^([^\w\s])\1{2,}\s*$/

const section: BlockParser = (lines, at, context) => {
  const [first = '', second = '', third = ''] = lines.slice(at, at + 3)
  const hasOverline =
    ruler.test(first) && second.trim() !== '' && third.trimEnd() === first.trimEnd()
  const line = hasOverline ? first : second
  if (!hasOverline && (!ruler.test(second) || ruler.test(first))) {
    const isAlone = ruler.test(first) && second.trim() === ''
    return isAlone ? { html: '<hr>', end: at + 1 } : undefined
  }
  const style = (hasOverline ? 'over' : '') + line.charAt(0)
  if (!context.levels.includes(style)) context.levels.push(style)
  const level = Math.min(6, context.levels.indexOf(style) + context.firstLevel)
  const inlineText = inlineHtml((hasOverline ? second : first).trim(), context)
  return { html: `<h${level}>${inlineText}</h${level}>`, end: at + (hasOverline ? 3 : 2) }
}

/** Explicit markup starts with two dots: directives, footnotes, link targets and comments. */
const explicit: BlockParser = (lines, at, context) => {
  const line = lines[at] ?? ''
  if (/^__ \S/.test(line)) return { html: '', end: at + 1 }
  if (!/^\.\.(?: |$)/.test(line)) return undefined
  // An empty comment only ends the block above it, so indented text after it is a quotation.
  if (line.trim() === '..' && (lines[at + 1] ?? '').trim() === '') return { html: '', end: at + 1 }
  const inner = indented(lines, at + 1)
  const directive = /^\.\. +(\w[\w:.+-]{0,80}?) ?::(?: +(.*))?$/.exec(line)
  if (directive !== null) {
    const [, name = '', first = ''] = directive
    return { html: directiveHtml(name, first.trim(), inner.lines, context), end: inner.end }
  }
  const [, name, inlineText = ''] = /^\.\. +\[(#[\w-]*|\*|[\w.-]+)\] *(.*)$/.exec(line) ?? []
  if (name !== undefined) {
    const content = [inlineText, ...inner.lines].join(' ').trim()
    const mark = footnoteStart + footnoteLabel(name, context.definitions) + footnoteEnd
    return { html: `<p>${mark}: ${inlineHtml(content, context)}</p>`, end: inner.end }
  }
  const isMore = /^\.\. +(?:TEASER_END|more)\b/.test(line)
  return { html: isMore ? '<!--more-->' : '', end: inner.end }
}

const table: BlockParser = (lines, at, context) => {
  const drawn = parseTextTable(lines, at)
  if (drawn === undefined) {
    if (!/^(?:\+(?:-+\+)+|=+(?: +=+)+)\s*$/.test(lines[at] ?? '')) return undefined
    const last = findNextBlank(lines, at)
    return { html: `<pre>${escapeText(lines.slice(at, last).join('\n'))}</pre>`, end: last }
  }
  const cellHtml = (cell: string): string => inlineHtml(cell.replace(/\s+/g, ' ').trim(), context)
  const rows = drawn.rows.map((row) => row.map(cellHtml))
  return { html: tableHtml(rows, drawn.headRows), end: drawn.end }
}

const lineBlock: BlockParser = (lines, at, context) => {
  let end = at
  while (/^\|(?: |$)/.test(lines[end] ?? '')) end += 1
  if (end === at) return undefined
  const rendered = lines.slice(at, end).map((line) => inlineHtml(line.slice(2).trim(), context))
  return { html: `<p>${rendered.join('<br>\n')}</p>`, end }
}

const doctest: BlockParser = (lines, at) => {
  if (!/^>>> /.test(lines[at] ?? '')) return undefined
  const end = findNextBlank(lines, at)
  return { html: codeHtml(lines.slice(at, end), 'pycon'), end }
}

const markers: readonly (readonly [element: string, marker: RegExp])[] = [
  ['ul', /^[-*+•‣⁃](?: +|$)/],
  ['ol', /^\(?(?:\d{1,9}|#)[.)](?: +|$)/],
]

const list: BlockParser = (lines, at, context) => {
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
    items.push(`<li>${itemHtml([first, ...rest.lines], context)}</li>`)
    end = Math.max(rest.end, next + 1)
  }
  const [number = '1'] = /\d+/.exec(lines[at] ?? '') ?? []
  const start = element === 'ol' && number !== '1' ? ` start="${number}"` : ''
  return { html: `<${element}${start}>${items.join('')}</${element}>`, end }
}

/** An item with a single paragraph needs no `<p>`. */
const itemHtml = (lines: Lines, context: BlockContext): string =>
  blocksHtml(lines, context).replace(/^<p>((?:(?!<p>)[^])*)<\/p>$/, '$1')

const fields: BlockParser = (lines, at, context) => {
  const [, name, value = ''] = /^:([^:\s][^:]{0,80}):(?: +(.*)|)$/.exec(lines[at] ?? '') ?? []
  if (name === undefined) return undefined
  const rest = indented(lines, at + 1)
  const inlineText = inlineHtml([value, ...rest.lines].join('\n').trim(), context)
  return {
    html: `<p><strong>${escapeText(name)}:</strong> ${inlineText}</p>`,
    end: Math.max(rest.end, at + 1),
  }
}

const definition: BlockParser = (lines, at, context) => {
  const [term = '', next = ''] = lines.slice(at, at + 2)
  if (!/^ +\S/.test(next) || term.trimEnd().endsWith('::')) return undefined
  const rest = indented(lines, at + 1)
  const html = `<p><strong>${inlineHtml(term.trim(), context)}</strong></p>`
  return {
    html: `${html}<blockquote>${blocksHtml(rest.lines, context)}</blockquote>`,
    end: rest.end,
  }
}

const blocks: readonly BlockParser[] = [
  ...[quotation, table, section, explicit, lineBlock, doctest, list, fields, definition],
]

/** Code follows a paragraph that ends with `::`. */
function paragraph(lines: Lines, at: number, context: BlockContext): HtmlBlock {
  const end = findNextBlank(lines, at)
  const source = lines.slice(at, end).join('\n').trimEnd()
  if (!source.endsWith('::')) return { html: `<p>${inlineHtml(source, context)}</p>`, end }
  const code = indented(lines, end)
  const inlineText = source.replace(/(?<!\s)\s*::$/, (colons) =>
    /^\s/.test(colons) || source === '::' ? '' : ':',
  )
  const content = inlineText === '' ? '' : `<p>${inlineHtml(inlineText, context)}</p>`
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
export const alertStart = '\uE012'
export const alertEnd = '\uE013'

const code = /^(?:code|code-block|sourcecode|prompt|parsed-literal|highlight)$/
const alertTypes: Readonly<Record<string, string>> = {
  note: 'NOTE',
  seealso: 'NOTE',
  admonition: 'NOTE',
  todo: 'NOTE',
  topic: 'NOTE',
  tip: 'TIP',
  hint: 'TIP',
  important: 'IMPORTANT',
  warning: 'WARNING',
  attention: 'WARNING',
  caution: 'CAUTION',
  danger: 'CAUTION',
  error: 'CAUTION',
}
const quotes = /^(?:epigraph|highlights|pull-quote)$/
/** Directives that only matter to the site generator. */
const ignoredDirectives =
  /^(?:contents|sectnum|meta|role|default-role|index|target-notes|title|tags)$/
/** Directives whose argument is a class name or a condition. */
const wrappers = /^(?:class|rst-class|container|compound|only|line-block)$/
const titled = /^(?:rubric|centered|sidebar|table|list-table|header|footer)$/
const embedPrefixes: typeof videoUrlPrefixes = {
  ...videoUrlPrefixes,
  gist: 'https://gist.github.com/',
}

/**
 * @param argument - the rest of the first line.
 * @param lines - the indented content.
 */
function directiveHtml(
  rawName: string,
  argument: string,
  lines: Lines,
  context: BlockContext,
): string {
  const inner = (part: Lines): string => blocksHtml(part, context)
  const title = (name: string, line: string): string =>
    elementHtml('p', elementHtml(name, escapeText(line)))
  const name = rawName.toLowerCase().replace(/^.*:/, '')
  const { options, body } = splitOptions(lines)
  const prefix = embedPrefixes[name]
  const noteUnsupported = (): void => {
    context.notes.push({ kind: templateNotes.unknownTags, text: `${name} is not supported` })
  }
  // Their content is in another file.
  if (options.has('file') || options.has('url')) noteUnsupported()
  if (code.test(name)) {
    return (
      title('em', options.get('caption') ?? '') +
      (body.length === 0 ? '' : codeHtml(body, argument.split(' ')[0] ?? ''))
    )
  }
  if (name === 'raw') return /^html/.test(argument) ? body.join('\n') : ''
  if (/^(?:image|figure|thumbnail)$/.test(name)) return figureHtml(argument, options, inner(body))
  if (prefix !== undefined) {
    const id = argument.replace(/ .*$/, '')
    return `<p>${linkHtml(/^https?:/.test(id) ? id : prefix + id)}</p>`
  }
  const alert = alertTypes[name]
  if (alert !== undefined) {
    const isTitle = /^(?:admonition|topic)$/.test(name)
    const content = isTitle ? title('strong', argument) + inner(body) : inner([argument, ...lines])
    return `<blockquote><p>${alertStart}${alert}${alertEnd}</p>${content}</blockquote>`
  }
  if (quotes.test(name)) return `<blockquote>${inner([argument, ...body])}</blockquote>`
  if (name === 'math') {
    return `<p>${escapeText(`$$${[argument, ...body].join(' ').trim()}$$`)}</p>`
  }
  if (name === 'csv-table') return title('strong', argument) + csvTableHtml(options, body, context)
  if (ignoredDirectives.test(name)) return ''
  if (wrappers.test(name)) return inner(body)
  if (titled.test(name)) return title('strong', argument) + inner(body)
  noteUnsupported()
  // The argument may be the first line of the text, or the name of a file.
  return inner(options.size === 0 ? [argument, ...lines] : [argument, '', ...body])
}

function csvTableHtml(
  options: ReadonlyMap<string, string>,
  body: Lines,
  context: BlockContext,
): string {
  // Tabs have been expanded to spaces by now.
  const delimiter = (options.get('delim') || ',')
    .replace('space', ' ')
    .replace('tab', ' '.repeat(8))
  const quote = options.get('quote') || '"'
  const header = options.get('header') ?? ''
  const rows = [
    ...parseCsv(header, header.includes(delimiter) ? delimiter : ',', quote),
    ...parseCsv(body.join('\n'), delimiter, quote),
  ]
  return tableHtml(
    rows.map((row) => row.map((cell) => inlineHtml(cell.trim(), context))),
    1,
  )
}

/** Options such as `:alt: The sea` precede the content. */
function splitOptions(lines: Lines): { options: ReadonlyMap<string, string>; body: Lines } {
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

function figureHtml(source: string, options: ReadonlyMap<string, string>, below: string): string {
  const image = imageHtml(source.replace(/\s+/g, ''), options.get('alt') ?? '')
  const target = options.get('target') ?? ''
  const isLink = /^(?:https?:|\/|\.)/.test(target)
  const rendered = isLink ? `<a href="${escapeAttribute(target)}">${image}</a>` : image
  const caption = below.replace(/^<p>|<\/p>$/g, '')
  return caption === ''
    ? `<p>${rendered}</p>`
    : `<figure>${rendered}<figcaption>${caption}</figcaption></figure>`
}

function codeHtml(lines: readonly string[], language: string): string {
  const code = lines
    .join('\n')
    .replace(/^(?:[ \t]*\n)+/, '')
    .trimEnd()
  const classAttribute = /^[\w+#.-]{1,40}$/.test(language) ? ` class="language-${language}"` : ''
  return `<pre><code${classAttribute}>${escapeText(code)}</code></pre>`
}
