/**
 * Converts HTML to Markdown that is readable in the editor.
 *
 *     <p>Ann <b>said</b>:</p><ul><li>one</li></ul>   ──▶   Ann **said**:
 *                                                          ⏎
 *                                                          - one
 *
 * Anything Markdown cannot express (`<sub>`, definition lists, tables with merged cells) stays HTML. Styles, scripts
 * and form fields are dropped.
 *
 * Invariant: the rendered Markdown shows the same text as the HTML. Runs in linear time.
 *
 * Implemented here because libraries alter the text: on the random HTML of `round-trip.test.ts`, turndown does so in 27
 * of 100 lines and rehype-remark in 31.
 */

import {
  codeBegins,
  codeBlock,
  codeSpan,
  destination,
  escapeLine,
  escapeLineStarts,
  escapeLinkWords,
  escapeMarkdown,
  pictureBegins,
  resolveSigns,
  titlePart,
} from './escape-markdown.ts'
import { markOf, wrapMark, resolveMarks, tidyMarks } from './emphasis.ts'
import { galleryIn, pictureMarkdown, tableRows, turnIntoFigure } from './gallery.ts'
import {
  blockNames,
  attribute,
  childrenOf,
  isElement,
  isText,
  notText,
  openTag,
  rawText,
  readHtml,
  writeHtml,
  hasContent,
  hasOnlyPicture,
  withAllBelow,
  asElement,
  onlyOf,
} from './html-tree.ts'
import type { HtmlElement, HtmlNode } from './html-tree.ts'
import { withShownInstead } from './shown-instead.ts'
import { withGists } from '../text/links.ts'
import { quoted } from './escape-html.ts'

/** `post` allows inline HTML. `comment` is pure Markdown in which a newline is a line break. */
export type Flavour = 'post' | 'comment'

/** These stay as HTML tags, with Markdown inside. */
const keptInline = /^(?:sub|sup|abbr|kbd|mark|q|small|u|ins|samp|time|bdo|bdi|ruby|rt|rp)$/
/** These stay HTML with all their content. */
const keptBlock = /^(?:dl|details|iframe|video|audio|embed|object)$/

interface Context {
  readonly flavour: Flavour
  /** Ids that the text itself links to: their anchors are kept. */
  readonly targets: ReadonlySet<string>
  /** True inside a heading, cell or link, which cannot contain line breaks. */
  readonly isLine: boolean
  readonly isInLink: boolean
  /** True if the paragraph contains only images, whose titles would be rendered as captions. */
  readonly isOfPictures: boolean
  /** Shared by nested elements, because whitespace collapses across element boundaries. */
  readonly written: { endsInBlank: boolean }
}

/** @returns undefined for HTML that is nested too deeply. */
export function htmlToMarkdown(html: string, flavour: Flavour = 'post'): string | undefined {
  const nodes = readHtml(withShownInstead(withGists(html)))
  if (nodes === undefined) return undefined
  const targets = new Set(
    [...html.matchAll(/href\s*=\s*["']?#([^"'\s>]+)/gi)].map(([, id = '']) => id),
  )
  return nodesToMarkdown(nodes, flavour, targets)
}

/** @param targets - ids whose anchors are kept. */
export function nodesToMarkdown(
  nodes: readonly HtmlNode[],
  flavour: Flavour = 'post',
  targets: ReadonlySet<string> = new Set(),
): string {
  const written = { endsInBlank: true }
  const place = { isLine: false, isInLink: false, isOfPictures: false, written }
  return blocks(nodes, { flavour, targets, ...place }).join('\n\n')
}

/** Converts to blocks; text between block elements becomes paragraphs. */
function blocks(nodes: readonly HtmlNode[], context: Context): readonly string[] {
  const made: string[] = []
  let line: HtmlNode[] = []
  const endLine = (): void => {
    const text = paragraph(line, context)
    if (text !== '') made.push(text)
    line = []
  }
  for (const node of nodes.flatMap((each) => unwrap(each, context))) {
    if (isElement(node) && holdsBlock(node)) {
      endLine()
      for (const block of blockOf(node, context)) if (block !== '') made.push(block)
    } else line.push(node)
  }
  endLine()
  return separated(made)
}

/** Whether it is a block element, or an inline element around one, such as `<a><div>`. */
function holdsBlock(node: HtmlNode): boolean {
  if (!isElement(node)) return false
  if (blockNames.has(node.name)) return true
  if (notText.has(node.name) || node.name === 'button') return false
  return node.children.some(holdsBlock)
}

/** Drops an inline element around blocks, so that text at its edges joins the text beside it. */
function unwrap(node: HtmlNode, context: Context): readonly HtmlNode[] {
  const isAround =
    isElement(node) &&
    !blockNames.has(node.name) &&
    holdsBlock(node) &&
    anchorOf(node, context) === ''
  return isAround ? node.children.flatMap((each) => unwrap(each, context)) : [node]
}

/** Two adjacent lists would become one: the second gets other markers. */
function separated(made: readonly string[]): readonly string[] {
  const blocks: string[] = []
  for (const block of made) {
    const before = blocks.at(-1) ?? ''
    const isSame = [/^- /, /^\d+\. /].some((mark) => mark.test(before) && mark.test(block))
    blocks.push(isSame ? block.replace(/^- /gm, '* ').replace(/^(\d+)\. /gm, '$1) ') : block)
  }
  return blocks
}

function blockOf(node: HtmlElement, context: Context): readonly string[] {
  const children = node.children
  if (notText.has(node.name)) return []
  if (context.flavour === 'post' && keptBlock.test(node.name)) return [writeHtml([node])]
  const gallery = context.flavour === 'post' ? galleryIn(node) : undefined
  if (gallery !== undefined) return [gallery.pictures, ...blocks(gallery.caption, context)]
  if (/^h[1-6]$/.test(node.name)) return [heading(node, context)]
  switch (node.name) {
    case 'hr':
      return ['***']
    case 'pre':
      // A code block cannot contain images, so they are placed below it.
      return [
        preformatted(node),
        ...withAllBelow(children)
          .filter(({ name }) => name === 'img')
          .map((each) => paragraph([each], context)),
      ]
    case 'ul':
    case 'ol':
    case 'menu':
    case 'dir':
      return [list(node, context)]
    case 'blockquote':
      return [prefixed(blocks(children, context).join('\n\n'), '> ', '> ')]
    case 'table':
      return turnIntoFigure(node) ? figure(node, context) : table(node, context)
    case 'figure':
      return figure(node, context)
    default: {
      const inner = blocks(children, context)
      const anchor = anchorOf(node, context)
      return anchor === '' || inner[0] === undefined
        ? inner
        : [anchor + inner[0], ...inner.slice(1)]
    }
  }
}

function paragraph(nodes: readonly HtmlNode[], context: Context): string {
  const isOfPictures = rawText(nodes).trim() === ''
  const lines = finished(nodes, { ...context, isOfPictures })
    .trim()
    .split('\n')
    .map((line) => line.replace(/^[ \t]+|[ \t]+$/g, ''))
    .join(context.flavour === 'post' ? '\\\n' : '\n')
  return /^[\s\u00a0]*$/.test(lines) ? '' : escapeLineStarts(lines)
}

/** Renders a paragraph, heading or cell, and resolves its placeholders. */
function finished(nodes: readonly HtmlNode[], context: Context): string {
  const text = inline(nodes, { ...context, written: { endsInBlank: true } })
  const hasTags = context.flavour === 'post'
  return resolveMarks(resolveSigns(text, hasTags), hasTags)
}

/** Renders inline content with placeholders for marks. Newlines represent line breaks. */
function inline(nodes: readonly HtmlNode[], context: Context): string {
  const escape = context.isInLink ? escapeLinkWords : escapeLine
  const parts = nodes.map((node) => {
    if (isText(node)) return escape(collapseBlanks(node.data, context))
    return isElement(node) && !notText.has(node.name) ? inlineOf(node, context) : ''
  })
  return parts.join('')
}

/** Collapses whitespace, including any at the end of the previous output. */
function collapseBlanks(words: string, { written }: Context): string {
  const text = words.replace(/[ \t\n\r\f]+/g, ' ').replace(/^ /, written.endsInBlank ? '' : ' ')
  if (text !== '') written.endsInBlank = text.endsWith(' ')
  return text
}

function inlineOf(node: HtmlElement, context: Context): string {
  const children = node.children
  const mark = markOf[node.name]
  if (mark !== undefined) {
    const inner = inline(children, context)
    // In a comment two line breaks end the paragraph, and emphasis with it.
    const parts = context.flavour === 'comment' ? tidyMarks(inner).split(/(\n\s*\n)/) : [inner]
    return parts.map((part, at) => (at % 2 === 0 ? wrapMark(mark, part) : part)).join('')
  }
  if (context.flavour === 'post' && keptInline.test(node.name)) {
    return around(tidyMarks(inline(children, context)), openTag(node), `</${node.name}>`)
  }
  switch (node.name) {
    case 'br':
      context.written.endsInBlank = true
      return context.isLine ? ' ' : '\n'
    case 'code':
    case 'tt':
      return codeInLine(rawText(children), context)
    case 'img':
      return image(node, context)
    case 'a':
      return link(node, context)
    case 'math':
      return formula(node, context)
    case 'acronym': {
      const title = attribute(node, 'title')
      const inner = inline(children, context)
      if (context.flavour === 'comment' || title === '') return inner
      return around(tidyMarks(inner), `<abbr title="${quoted(title)}">`, '</abbr>')
    }
    default:
      return anchorOf(node, context) + inline(children, context)
  }
}

/** Keeps MathML. Characters that are special in Markdown become character references. */
function formula(node: HtmlElement, context: Context): string {
  if (context.flavour === 'comment') return inline(node.children, context)
  context.written.endsInBlank = false
  return writeHtml([node]).replace(/[*_`~[\]\\$|!]/g, (sign) => `&#${sign.codePointAt(0) ?? 0};`)
}

/** Wraps text in delimiters, leaving edge whitespace outside. A tag alone on a line would start an HTML block. */
function around(inner: string, open: string, close: string): string {
  const [before, words, after] = edgesOf(inner)
  return words === '' ? before : before + open + words + close + after
}

function edgesOf(text: string): readonly [before: string, words: string, after: string] {
  const words = text.trim()
  const at = text.indexOf(words)
  return words === '' ? [text, '', ''] : [text.slice(0, at), words, text.slice(at + words.length)]
}

/** Leading and trailing whitespace stays outside the span. */
function codeInLine(code: string, context: Context): string {
  const [before, inner, after] = edgesOf(code)
  const begun = collapseBlanks(before, context)
  if (inner === '') return begun
  context.written.endsInBlank = false
  // Within a link renderers do not find the end of code that contains backticks.
  const isSpan = !context.isInLink || !inner.includes('`')
  const shown = isSpan ? codeBegins + codeSpan(inner) : codeTag(inner, context.flavour)
  return begun + shown.replaceAll('!', pictureBegins) + collapseBlanks(after, context)
}

/** Renders code inside a link. */
function codeTag(written: string, flavour: Flavour): string {
  const code = written.replace(/\s+/g, ' ')
  if (flavour === 'comment') return escapeLinkWords(code)
  const words = code.replace(/[^\p{L}\p{N}\s]/gu, (sign) => `&#${sign.codePointAt(0) ?? 0};`)
  return `<code>${words}</code>`
}

function link(node: HtmlElement, context: Context): string {
  const href = attribute(node, 'href').trim()
  const words = inline(node.children, { ...context, isLine: true, isInLink: true })
  const anchor = anchorOf(node, context)
  if (href === '' || /^(?:javascript|vbscript|data):/i.test(href)) return anchor + words
  if (words.trim() === '') return anchor + words
  const isItself = rawText(node.children).trim() === href && /^https?:\/\/[^\s<>]+$/.test(href)
  const text = resolveMarks(words, context.flavour === 'post')
  if (isItself && attribute(node, 'title') === '') {
    const [before, , after] = edgesOf(text)
    return `${before}${anchor}<${href}>${after}`
  }
  const end = `](${destination(href)}${titlePart(attribute(node, 'title'))})`
  return around(text, `${anchor}[`, end)
}

function image(node: HtmlElement, context: Context): string {
  context.written.endsInBlank = false
  const src = attribute(node, 'src').trim()
  const title = context.isOfPictures ? '' : attribute(node, 'title')
  const words = attribute(node, 'alt') || (context.isOfPictures ? attribute(node, 'title') : '')
  const alt = words.replace(/\s+/g, ' ').trim()
  if (src === '') return ''
  if (context.flavour === 'comment') return `[${escapeMarkdown(alt || src)}](${destination(src)})`
  return `${pictureBegins}[${escapeMarkdown(alt)}](${destination(src)}${titlePart(title)})`
}

/** An anchor for an element that the text links to. */
function anchorOf(node: HtmlElement, context: Context): string {
  const id = attribute(node, 'id') || (node.name === 'a' ? attribute(node, 'name') : '')
  if (context.flavour === 'comment' || !context.targets.has(id)) return ''
  return `<a id="${id.replace(/&/g, '&amp;').replace(/"/g, '&quot;')}"></a>`
}

function heading(node: HtmlElement, context: Context): string {
  const words = finished(node.children, { ...context, isLine: true })
    .replace(/\s+/g, ' ')
    .trim()
  if (words === '') return ''
  const text = anchorOf(node, context) + words.replace(/(#+)$/, '\\$1')
  return `${'#'.repeat(Number(node.name.slice(1)))} ${text}`
}

function preformatted(node: HtmlElement): string {
  const code = rawText(node.children)
    .replace(/^(?:[ \t]*\n)+/, '')
    .replace(/\s+$/, '')
  return code.trim() === '' ? '' : codeBlock(code, languageOf(node))
}

/** The language of code, as set by WordPress, its plugins, Prism and highlight.js. */
function languageOf(pre: HtmlElement): string {
  const code = pre.children.flatMap((child) => asElement(child, 'code') ?? []).slice(0, 1)
  const names = [pre, ...code].flatMap((node) => [
    ...['data-lang', 'data-language', 'data-enlighter-language', 'lang'].map((name) =>
      attribute(node, name),
    ),
    /(?:language|lang)[-:]([\w+#-]+)/.exec(attribute(node, 'class'))?.[1] ?? '',
    /brush:\s*([\w+#-]+)/.exec(attribute(node, 'class'))?.[1] ?? '',
  ])
  return names.find((name) => /^[\w+#-]+$/.test(name))?.toLowerCase() ?? ''
}

function list(node: HtmlElement, context: Context): string {
  const items = node.children.filter(hasContent)
  const first = Number.parseInt(attribute(node, 'start') || '1', 10)
  const isNumbered = node.name === 'ol'
  let number = Number.isSafeInteger(first) && first >= 0 && first < 1e8 ? first : 1
  const made = items.flatMap((item) => {
    const isItem = isElement(item) && item.name === 'li'
    const inner = blocks(isItem ? childrenOf(item) : [item], context)
    // Markers of nested empty items would be a thematic break.
    if (inner.length === 0 && !(isItem && isNumbered)) return []
    const mark = isNumbered ? `${number++}. ` : '- '
    const box = isItem && context.flavour === 'post' ? boxOf(item) : ''
    return [{ inner: withBox(inner, box), mark }]
  })
  // A list is loose if an item has several blocks; a nested list does not count.
  const isLoose = made.some(({ inner }) => inner.some((block, at) => at > 0 && !isListBlock(block)))
  return made
    .map(({ inner, mark }) => {
      // In a tight list, all blocks but the first are lists.
      const text = inner.join(isLoose ? '\n\n' : '\n')
      return prefixed(text, mark, ' '.repeat(mark.length)) || mark.trimEnd()
    })
    .join(isLoose ? '\n\n' : '\n')
}

/** The checkbox at the beginning of an item. */
function boxOf(item: HtmlElement): '' | '[x] ' | '[ ] ' {
  const first = asElement(item.children.find(hasContent), 'input')
  if (first === undefined || attribute(first, 'type').toLowerCase() !== 'checkbox') return ''
  return 'checked' in first.attribs ? '[x] ' : '[ ] '
}

function withBox(inner: readonly string[], box: string): readonly string[] {
  const [first, ...rest] = inner
  return box === '' || first === undefined || isListBlock(first) ? inner : [box + first, ...rest]
}

function isListBlock(block: string): boolean {
  return /^(?:[-*] |\d+[.)] )/.test(block)
}

/** @param first - the prefix for the first line. @param rest - the prefix for the other lines. */
function prefixed(text: string, first: string, rest: string): string {
  if (text === '') return ''
  return text
    .split('\n')
    .map((line, at) => (line === '' ? rest.trimEnd() : (at === 0 ? first : rest) + line))
    .join('\n')
}

function table(node: HtmlElement, context: Context): readonly string[] {
  const rows = tableRows(node)
  const isPlain = rows?.every((row) => row.every((cell) => !cell.children.some(holdsBlock)))
  if (context.flavour === 'comment') return blocks(cellsOf(node), context)
  if (rows === undefined || isPlain !== true) return [writeHtml([node])]
  const width = Math.max(...rows.map((row) => row.length))
  const lines = rows.map((row) => {
    const cells = row.map((cell) => cellText(cell.children, context))
    return `| ${[...cells, ...Array<string>(width - cells.length).fill('')].join(' | ')} |`
  })
  const hasHead = rows[0]?.every((cell) => cell.name === 'th') === true
  const head = hasHead ? [] : [`|${'   |'.repeat(width)}`]
  lines.splice(hasHead ? 1 : 0, 0, ...head, `|${' --- |'.repeat(width)}`)
  return [lines.join('\n')]
}

/** A cell must fit on one line, so line breaks become `<br>`. */
function cellText(nodes: readonly HtmlNode[], context: Context): string {
  return finished(nodes, context)
    .trim()
    .replace(/[^\S\n]*\n\s*/g, '<br>')
    .replace(/\s+/g, ' ')
    .replace(/\|/g, '\\|')
}

/** The content of all cells, one after another. */
function cellsOf(node: HtmlElement): readonly HtmlNode[] {
  return node.children.flatMap((child) =>
    isElement(child) && /^(?:t(?:head|body|foot|r)|caption)$/.test(child.name)
      ? cellsOf(child)
      : [child],
  )
}

/**
 * Renders a single image with its caption as the title, and any other figure as its content followed by the caption.
 */
function figure(node: HtmlElement, context: Context): readonly string[] {
  const caption = node.children.find((child) => asElement(child, 'figcaption'))
  const shown = node.children.filter((child) => child !== caption && hasContent(child))
  const words = caption === undefined ? [] : childrenOf(caption)
  const isComment = context.flavour === 'comment'
  const only = asElement(onlyOf(shown), 'img')
  const isPlain = isComment || (words.length > 0 && words.every(isText))
  if (only !== undefined && isPlain) return [pictureMarkdown(only, words)]
  if (!isComment && words.length > 0 && hasOnlyPicture(shown)) return [writeHtml([node])]
  return [...blocks(shown, context), ...blocks(words, context)]
}
