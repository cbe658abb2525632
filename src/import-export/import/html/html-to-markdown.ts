/**
 * Converts HTML to Markdown that is readable in the editor.
 *
 *     <p>Ann <b>said</b>:</p><ul><li>one</li></ul>   ──▶   Ann **said**:
 *                                                          ⏎
 *                                                          - one
 *
 * Anything Markdown cannot express (`<sub>`, lettered lists, tables with merged cells) stays HTML. Styles, scripts
 * and form fields are dropped.
 *
 * Invariant: the rendered Markdown shows the same text as the HTML. Runs in linear time.
 *
 * Implemented here because libraries alter the text: on the random HTML of `round-trip.test.ts`, turndown does so in 27
 * of 100 lines and rehype-remark in 31.
 */

import {
  codeStart,
  codeBlock,
  codeSpan,
  formatDestination,
  escapeLine,
  escapeLineStarts,
  escapeLinkText,
  escapeMarkdown,
  imageStart,
  resolvePlaceholders,
  titlePart,
} from '../../../content/syntax/escape-markdown.ts'
import { preventFalseFormulas } from '../../../content/syntax/escape-formulas.ts'
import { marksByElement, wrapMark, resolveMarks, tidyMarks } from './emphasis.ts'
import { parseGallery, tableRows, turnIntoFigure } from './gallery.ts'
import {
  blockNames,
  attribute,
  containsElement,
  getChildren,
  isElement,
  isText,
  invisibleElements,
  openTag,
  rawText,
  readHiddenMacros,
  parseHtml,
  writeHtml,
  hasContent,
  asElement,
  createElement,
  createText,
  type HtmlElement,
  type HtmlNode,
} from './html-tree.ts'
import { renderCaptionedImage } from './captions.ts'
import { applyFallbacks } from './fallbacks.ts'
import { hideMacros } from './hidden-macros.ts'
import { readCodeBlock } from './highlighted-code.ts'
import { prefixLines, renderList, separateLists } from './list-markdown.ts'
import { applyStructure } from './structure.ts'
import { convertGists } from '../text/links.ts'
import { escapeMinimal } from './escape-html.ts'

/** `post` allows inline HTML. `comment` is pure Markdown in which a newline is a line break. */
export type Flavour = 'post' | 'comment'

/** These stay as HTML tags, with Markdown inside. */
const preservedInline = /^(?:sub|sup|abbr|kbd|mark|q|small|u|ins|samp|time|bdo|bdi|ruby|rt|rp)$/
/** These stay HTML with all their content. */
const preservedBlock = /^(?:dl|details|iframe|video|audio|embed|object)$/

interface Context {
  readonly flavour: Flavour
  /** Ids that the text itself links to: their anchors are kept. */
  readonly targets: ReadonlySet<string>
  /** True inside a heading, cell or link, which cannot contain line breaks. */
  readonly isLine: boolean
  readonly isInLink: boolean
  /** True if the paragraph contains only images, whose titles would be rendered as captions. */
  readonly isImageOnly: boolean
  /** Shared by nested elements, because whitespace collapses across element boundaries. */
  readonly whitespace: { endsInSpace: boolean }
}

/** @returns undefined for HTML that is nested too deeply. */
export function htmlToMarkdown(html: string, flavour: Flavour = 'post'): string | undefined {
  const nodes = parseHtml(applyFallbacks(convertGists(html)))
  if (nodes === undefined) return undefined
  const targets = new Set(
    [...html.matchAll(/href\s*=\s*["']?#([^"'\s>]+)/gi)].map(([, id = '']) => id),
  )
  return nodesToMarkdown(applyStructure(nodes), flavour, targets)
}

/** @param targets - ids whose anchors are kept. */
export function nodesToMarkdown(
  nodes: readonly HtmlNode[],
  flavour: Flavour = 'post',
  targets: ReadonlySet<string> = new Set(),
): string {
  const whitespace = { endsInSpace: true }
  const initial = { isLine: false, isInLink: false, isImageOnly: false, whitespace }
  return renderBlocks(nodes, { flavour, targets, ...initial }).join('\n\n')
}

/** Converts to blocks; text between block elements becomes paragraphs. */
function renderBlocks(nodes: readonly HtmlNode[], context: Context): readonly string[] {
  const output: string[] = []
  let line: HtmlNode[] = []
  const endLine = (): void => {
    const text = renderParagraph(line, context)
    if (text !== '') output.push(text)
    line = []
  }
  for (const node of nodes.flatMap((item) => unwrap(item, context))) {
    if (isElement(node) && containsBlock(node)) {
      endLine()
      for (const block of renderBlock(node, context)) if (block !== '') output.push(block)
    } else line.push(node)
  }
  endLine()
  return separateLists(output)
}

/** Whether it is a block element, or an inline element around one, such as `<a><div>`. */
function containsBlock(node: HtmlNode): boolean {
  if (!isElement(node)) return false
  if (blockNames.has(node.name)) return true
  if (invisibleElements.has(node.name) || node.name === 'button') return false
  return node.children.some(containsBlock)
}

/** Drops an inline element around blocks, so that text at its edges joins the text beside it. */
function unwrap(node: HtmlNode, context: Context): readonly HtmlNode[] {
  const isWrapper =
    isElement(node) &&
    !blockNames.has(node.name) &&
    containsBlock(node) &&
    renderAnchor(node, context) === ''
  return isWrapper ? node.children.flatMap((item) => unwrap(item, context)) : [node]
}

function renderBlock(node: HtmlElement, context: Context): readonly string[] {
  const children = node.children
  if (invisibleElements.has(node.name)) return []
  if (context.flavour === 'post' && preservedBlock.test(node.name)) return [writeHtml([node])]
  const gallery = context.flavour === 'post' ? parseGallery(node) : undefined
  if (gallery !== undefined) return [gallery.images, ...renderCaption(gallery.caption, context)]
  if (preservedBlock.test(node.name)) return renderEmbedLink(node, context)
  const figure = context.flavour === 'post' && renderCaptionedImage(node)
  if (figure) return [renderAnchor(node, context), figure]
  if (/^h[1-6]$/.test(node.name)) return [renderHeading(node, context)]
  const block = readCodeBlock(node)
  // A code block cannot contain images, so they are placed below it.
  if (block)
    return [
      block.code && codeBlock(block.code, block.language),
      ...block.images.map((image) => renderParagraph([image], context)),
    ]
  switch (node.name) {
    case 'hr':
      return ['***']
    case 'ul':
    case 'ol':
    case 'menu':
    case 'dir':
      return renderList(node, context.flavour === 'post', (nodes) => renderBlocks(nodes, context))
    case 'blockquote':
      return [prefixLines(renderBlocks(children, context).join('\n\n'), '> ', '> ')]
    case 'table':
      return turnIntoFigure(node) ? renderBlock(node, context) : renderTable(node, context)
    case 'figure':
      return renderFigure(node, context)
    default: {
      const inner = renderBlocks(children, context)
      const anchor = renderAnchor(node, context)
      return anchor === '' || inner[0] === undefined
        ? inner
        : [anchor + inner[0], ...inner.slice(1)]
    }
  }
}

function renderParagraph(nodes: readonly HtmlNode[], context: Context): string {
  const isImageOnly = rawText(nodes).trim() === ''
  const lines = renderLine(nodes, { ...context, isImageOnly })
    .trim()
    .split('\n')
    .map((line) => line.replace(/^[ \t]+|(?<![ \t])[ \t]+$/g, ''))
    .join(context.flavour === 'post' ? '\\\n' : '\n')
  return /^[\s\u00a0]*$/.test(lines) ? '' : escapeLineStarts(lines)
}

/** Renders a paragraph, heading or cell, and resolves its placeholders. */
function renderLine(nodes: readonly HtmlNode[], context: Context): string {
  const text = renderInline(nodes, { ...context, whitespace: { endsInSpace: true } })
  const hasTags = context.flavour === 'post'
  return preventFalseFormulas(
    resolveMarks(resolvePlaceholders(text, hasTags), hasTags),
    context.flavour,
  )
}

/** Renders inline content with placeholders for marks. Newlines represent line breaks. */
function renderInline(nodes: readonly HtmlNode[], context: Context): string {
  const escape = context.isInLink ? escapeLinkText : escapeLine
  const parts = nodes.map((node) => {
    if (isText(node)) return escape(collapseWhitespace(node.data, context))
    if (!isElement(node)) return ''
    if (!invisibleElements.has(node.name)) return renderInlineElement(node, context)
    return context.flavour === 'post' ? hideMacros(escapeMarkdown(readHiddenMacros(node))) : ''
  })
  return parts.join('')
}

/** Collapses whitespace, including any at the end of the previous output. */
function collapseWhitespace(content: string, { whitespace }: Context): string {
  const text = content
    .replace(/[ \t\n\r\f]+/g, ' ')
    .replace(/^ /, whitespace.endsInSpace ? '' : ' ')
  if (text !== '') whitespace.endsInSpace = text.endsWith(' ')
  return text
}

function renderInlineElement(node: HtmlElement, context: Context): string {
  const children = node.children
  const mark = marksByElement[node.name]
  if (mark !== undefined) {
    const inner = renderInline(children, context)
    // In a comment two line breaks end the paragraph, and emphasis with it.
    const parts = context.flavour === 'comment' ? tidyMarks(inner).split(/(\n\s*\n)/) : [inner]
    return parts.map((part, at) => (at % 2 === 0 ? wrapMark(mark, part) : part)).join('')
  }
  if (context.flavour === 'post' && preservedInline.test(node.name)) {
    return wrapTrimmed(tidyMarks(renderInline(children, context)), openTag(node), `</${node.name}>`)
  }
  switch (node.name) {
    case 'br':
      context.whitespace.endsInSpace = true
      return context.isLine ? ' ' : '\n'
    case 'code':
    case 'tt':
      return renderCodeElement(node, context)
    case 'img':
      return renderImage(node, context)
    case 'a':
      return renderLink(node, context)
    case 'math':
      return renderMath(node, context)
    case 'acronym': {
      const title = attribute(node, 'title')
      const inner = renderInline(children, context)
      if (context.flavour === 'comment' || title === '') return inner
      return wrapTrimmed(tidyMarks(inner), `<abbr title="${escapeMinimal(title)}">`, '</abbr>')
    }
    default: {
      // Headings and buttons can contain blocks.
      const space = blockNames.has(node.name) ? createText(' ') : []
      return renderAnchor(node, context) + renderInline([...space, ...children, ...space], context)
    }
  }
}

/** Keeps MathML. Characters that are special in Markdown become character references. */
function renderMath(node: HtmlElement, context: Context): string {
  if (context.flavour === 'comment') return renderInline(node.children, context)
  context.whitespace.endsInSpace = false
  const annotation = node.children
    .flatMap(getChildren)
    .filter(isElement)
    .find((child) => attribute(child, 'encoding') === 'application/x-tex')
  const tex = rawText(annotation?.children ?? [])
    .replace(/\s+/g, ' ')
    .trim()
  if (tex !== '') return escapeMarkdown(`$$${tex}$$`)
  return writeHtml([node]).replace(/[*_`~[\]\\$|!]/g, (char) => `&#${char.codePointAt(0) ?? 0};`)
}

/** Wraps text in delimiters, leaving edge whitespace outside. A tag alone on a line would start an HTML block. */
function wrapTrimmed(inner: string, open: string, close: string): string {
  const [before, content, after] = splitEdges(inner)
  return content === '' ? before : before + open + content + close + after
}

function splitEdges(text: string): readonly [before: string, words: string, after: string] {
  const content = text.trim()
  const at = text.indexOf(content)
  return content === ''
    ? [text, '', '']
    : [text.slice(0, at), content, text.slice(at + content.length)]
}

/** A code span has no formatting, so a superscript or subscript gets a span of its own. */
function renderCodeElement({ children }: HtmlElement, context: Context): string {
  let output = ''
  let code = ''
  for (const child of children) {
    const script = context.flavour === 'post' && asElement(child, 'sup', 'sub')
    if (script) {
      output += renderInlineCode(code, context)
      output += wrapTrimmed(
        renderCodeElement(script, context),
        openTag(script),
        `</${script.name}>`,
      )
    }
    code = script ? '' : code + rawText([child])
  }
  return output + renderInlineCode(code, context)
}

/** Leading and trailing whitespace stays outside the span. */
function renderInlineCode(code: string, context: Context): string {
  const [before, inner, after] = splitEdges(code)
  const leading = collapseWhitespace(before, context)
  if (inner === '') return leading
  context.whitespace.endsInSpace = false
  // Within a link renderers do not find the end of code that contains backticks.
  const isSpan = !context.isInLink || !inner.includes('`')
  const rendered = isSpan ? codeStart + codeSpan(inner) : codeTag(inner, context.flavour)
  return leading + rendered.replaceAll('!', imageStart) + collapseWhitespace(after, context)
}

/** Renders code inside a link. */
function codeTag(source: string, flavour: Flavour): string {
  const code = source.replace(/\s+/g, ' ')
  if (flavour === 'comment') return escapeLinkText(code)
  const content = code.replace(/[^\p{L}\p{N}\s]/gu, (char) => `&#${char.codePointAt(0) ?? 0};`)
  return `<code>${content}</code>`
}

function renderLink(node: HtmlElement, context: Context): string {
  const href = attribute(node, 'href').trim()
  const content = renderInline(node.children, { ...context, isLine: true, isInLink: true })
  const anchor = renderAnchor(node, context)
  if (href === '' || /^(?:javascript|vbscript|data):/i.test(href)) return anchor + content
  if (content.trim() === '') return anchor + content
  const isAutolink = rawText(node.children).trim() === href && /^https?:\/\/[^\s<>]+$/.test(href)
  const text = resolveMarks(content, context.flavour === 'post')
  if (isAutolink && attribute(node, 'title') === '') {
    const [before, , after] = splitEdges(text)
    return `${before}${anchor}<${href}>${after}`
  }
  const end = `](${formatDestination(href)}${titlePart(attribute(node, 'title'))})`
  return wrapTrimmed(text, `${anchor}[`, end)
}

function renderImage(node: HtmlElement, context: Context): string {
  context.whitespace.endsInSpace = false
  const src = attribute(node, 'src').trim()
  const title = context.isImageOnly ? '' : attribute(node, 'title')
  const content = attribute(node, 'alt') || (context.isImageOnly ? attribute(node, 'title') : '')
  const alt = content.replace(/\s+/g, ' ').trim()
  if (src === '') return ''
  if (context.flavour === 'comment')
    return `[${escapeMarkdown(alt || src)}](${formatDestination(src)})`
  return `${imageStart}[${escapeMarkdown(alt)}](${formatDestination(src)}${titlePart(title)})`
}

/** An anchor for an element that the text links to. */
function renderAnchor(node: HtmlElement, context: Context): string {
  const id = attribute(node, 'id') || (node.name === 'a' ? attribute(node, 'name') : '')
  if (context.flavour === 'comment' || !context.targets.has(id)) return ''
  return `<a id="${id.replace(/&/g, '&amp;').replace(/"/g, '&quot;')}"></a>`
}

function renderHeading(node: HtmlElement, context: Context): string {
  const content = renderLine(node.children, { ...context, isLine: true })
    .replace(/\s+/g, ' ')
    .trim()
  if (content === '') return ''
  const text = renderAnchor(node, context) + content.replace(/(?<!#)(#+)$/, '\\$1')
  return `${'#'.repeat(Number(node.name.slice(1)))} ${text}`
}

function renderTable(node: HtmlElement, context: Context): readonly string[] {
  const rows = tableRows(node)
  const isPlain = rows?.every((row) => row.every((cell) => !cell.children.some(containsBlock)))
  if (context.flavour === 'comment') return renderBlocks(flattenCells(node), context)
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
  return renderLine(nodes, context)
    .trim()
    .replace(/(?<!\s)[^\S\n]*\n\s*/g, '<br>')
    .replace(/\s+/g, ' ')
    .replace(/\|/g, '\\|')
}

/** The content of all cells, one after another. */
function flattenCells(node: HtmlElement): readonly HtmlNode[] {
  return node.children.flatMap((child) =>
    isElement(child) && /^(?:t(?:head|body|foot|r)|caption)$/.test(child.name)
      ? flattenCells(child)
      : [child],
  )
}

/** Renders any other figure as its content followed by the caption. */
function renderFigure({ children }: HtmlElement, context: Context): readonly string[] {
  const caption = children.find((child) => asElement(child, 'figcaption'))
  const body = children.filter((child) => child !== caption && hasContent(child))
  return [
    ...renderBlocks(body, context),
    ...renderCaption(caption ? getChildren(caption) : [], context),
  ]
}

/** Italics set a caption apart from the prose, and keep it out of excerpts. */
function renderCaption(nodes: readonly HtmlNode[], context: Context): readonly string[] {
  const hasItalics = containsElement(nodes, 'em', 'i')
  return renderBlocks(hasItalics ? nodes : [createElement('em', [...nodes])], context)
}

/** Comments cannot embed anything, so they link to it. */
function renderEmbedLink(node: HtmlElement, context: Context): readonly string[] {
  const href = attribute(node, 'src') || attribute(node, 'data')
  if (href === '' || containsElement(node.children, 'a'))
    return renderBlocks(node.children, context)
  const link = createElement('a', createText(attribute(node, 'title') || href))
  return [renderParagraph([Object.assign(link, { attribs: { href } })], context)]
}
