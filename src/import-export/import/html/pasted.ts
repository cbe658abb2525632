/**
 * Converts HTML pasted from a web page or document to Markdown.
 *
 * Word, Google Docs and LibreOffice use styles instead of semantic elements, so these are normalised first:
 *
 *     <span style="font-weight:700">    ──▶  <strong>
 *     <p style="mso-list:l0 level2 …">  ──▶  <li> in a list in a list
 */

import { turnIntoFigure } from './gallery.ts'
import { nodesToMarkdown } from './html-to-markdown.ts'
import {
  attribute,
  getChildren,
  isElement,
  isText,
  invisibleElements,
  rawText,
  parseHtml,
  flattenElements,
  asElement,
  createElement,
  createText,
  type HtmlElement,
  type HtmlNode,
} from './html-tree.ts'
import { simplifyEmbed, simplifyFigure, simplifyTable } from './pasted-blocks.ts'
import { simplifyCodeBlocks } from './highlighted-code.ts'
import { hasMonospaceFont, isScreenReaderCopy, readStyle } from './inline-style.ts'
import { markFormulas, restoreFormulas } from './pasted-formulas.ts'
import { buildWordLists, convertTaskMarker, simplifyList } from './pasted-lists.ts'
import { applyStructure } from './structure.ts'
import { applyTextStyles } from './pasted-styles.ts'
import { readFieldValue } from './pasted-fields.ts'
import { markFootnotes, restoreFootnotes } from './pasted-footnotes.ts'
import { joinStanzas, markIndentation, restoreIndentation } from './pasted-lines.ts'

/** HTML from API clients needs no normalisation. */
export { htmlToMarkdown } from './html-to-markdown.ts'
export { createPastedPattern } from './pasted-pattern.ts'

/**
 * @returns undefined if the HTML has no formatting or comes from a code editor. An image without a public URL gets
 *   `pasted:` plus its index among all images, as in `![boat](pasted:0)`, unless the editor has already numbered it.
 */
export function pastedToMarkdown(html: string): string | undefined {
  // Code editors write each line as a `<div>` with preserved whitespace.
  const preservesSpace = /<(?:div|body)[^>]*\sstyle="[^"]*white-space:\s*pre(?:-wrap)?[;"]/i
  if (
    preservesSpace.test(html.slice(0, 4_000)) &&
    !/<(?:img|a|h[1-6]|li|table|pre|math|b|strong|em|su[bp]|del|s|ruby)\b/i.test(html)
  )
    return undefined
  const nodes = parseHtml(html)
  if (nodes === undefined) return undefined
  const elements = flattenElements(nodes)
  const hasReviewMarkup = elements.some(isReviewMarkup)
  const images = elements.filter(({ name }) => name === 'img')
  for (const [number, image] of images.entries()) {
    const src = attribute(image, 'src')
    if (!isPublicUrl(src) && !/^pasted:\d+$/.test(src)) image.attribs['src'] = `pasted:${number}`
  }
  const rewritten = new Set<HtmlNode>()
  for (const element of elements) {
    const value = readFieldValue(element)
    if (value === undefined) continue
    Object.assign(element, { name: 'span', attribs: {}, children: createText(` ${value} `) })
    rewritten.add(element)
  }
  for (const copy of elements.filter(isScreenReaderCopy)) {
    copy.name = 'template'
    rewritten.add(copy)
  }
  elements.forEach(convertTaskMarker)
  const hasFootnotes = markFootnotes(elements)
  const formulas: string[] = []
  const visible = removeUnseen(
    markFormulas(simplifyCodeBlocks(applyTextStyles(nodes, rewritten)), formulas),
  )
  const wordCount = countWords(visible)
  const structured = buildWordLists(applyStructure(visible))
  const hasGaps = countWords(structured) > wordCount
  const tidy = normalizeNodes(markIndentation(structured), {
    isBold: false,
    isInHeading: false,
    heading: '',
  })
  // The clipboard's plain text can include comments and tracked deletions too.
  const differsFromText =
    hasGaps || hasReviewMarkup || hasFootnotes || formulas.length + rewritten.size > 0
  if (!differsFromText && !hasFormatting(tidy)) return undefined
  return restoreFormulas(restoreFootnotes(restoreIndentation(nodesToMarkdown(tidy))), formulas)
}

const countWords = (nodes: readonly HtmlNode[]): number => rawText(nodes).trim().split(/\s+/).length

/** Whether the element is a tracked deletion, a comment or a comment's marker in a Word document. */
function isReviewMarkup(node: HtmlElement): boolean {
  return (
    isTrackedDeletion(node) ||
    /\b(?:msoDel|MsoCommentReference|MsoCommentText|msocom(?:anchor|off|txt))\b/i.test(
      attribute(node, 'class'),
    ) ||
    /mso-(?:element|special-character):\s*comment/i.test(attribute(node, 'style'))
  )
}

/** Word names the reviewer in `cite`. On a web page, `<del>` is visible strikethrough text. */
function isTrackedDeletion(node: HtmlElement): boolean {
  return node.name === 'del' && attribute(node, 'cite').startsWith('mailto:')
}

interface Ancestors {
  /** True inside a heading or bold text. */
  readonly isBold: boolean
  readonly isInHeading: boolean
  /** The id of the enclosing heading, if any. */
  readonly heading: string
}

const formattingElement =
  /^(?:a|b|strong|i|em|s|del|strike|code|tt|kbd|sub|sup|ruby|img|h[1-6]|li|table|blockquote|pre|hr|br|video|audio)$/

function hasFormatting(nodes: readonly HtmlNode[]): boolean {
  const all = flattenElements(nodes)
  const paragraphs = all.filter((node) => asElement(node, 'p', 'div', 'section'))
  return (
    paragraphs.length > 1 ||
    (paragraphs.length > 0 && nodes.filter((node) => rawText([node]).trim() !== '').length > 1) ||
    all.some(({ name }) => formattingElement.test(name))
  )
}

function removeUnseen(nodes: readonly HtmlNode[]): HtmlNode[] {
  return nodes.filter((node) => {
    if (!isElement(node)) return isText(node)
    node.children = removeUnseen(node.children)
    return !invisibleElements.has(node.name) && !isReviewMarkup(node)
  })
}

function normalizeNodes(nodes: readonly HtmlNode[], ancestors: Ancestors): HtmlNode[] {
  const output: HtmlNode[] = []
  for (const node of nodes.flatMap((each) =>
    isElement(each) ? normalizeElement(each, ancestors) : [each],
  )) {
    const last = output.at(-1)
    // Text is escaped node by node, which would miss a tag or character reference that spans several.
    if (last && isText(last) && isText(node)) last.data += node.data
    else output.push(node)
  }
  return joinStanzas(output)
}

function isHeavy(element: HtmlElement): boolean {
  const weight = readStyle(element, 'font-weight')
  return asElement(element, 'b', 'strong')
    ? !/^(?:normal|lighter|[1-4]00)$/.test(weight)
    : /^(?:bold|[6-9]\d\d)/.test(weight)
}

function normalizeElement(node: HtmlElement, ancestors: Ancestors): HtmlNode[] {
  const { name } = node
  const isHeading = /^h[1-6]$|^th$/.test(name) || /MsoTitle/.test(attribute(node, 'class'))
  const isStrong = isHeavy(node) && !isBlock.test(name) && !ancestors.isBold
  const isBold = ancestors.isBold || isHeading || isStrong
  const isInHeading = ancestors.isInHeading || (isHeading && name !== 'th')
  const heading = isHeading ? attribute(node, 'id') : ancestors.heading
  const inner = normalizeNodes(getChildren(node), { isBold, isInHeading, heading })
  if (name === 'img') return [node]
  if (name === 'ins') return inner
  // Word draws a rule above its footnotes.
  if (/^(?:foot|end)note-list/.test(readStyle(node, 'mso-element')))
    return inner.filter((child) => !asElement(child, 'hr'))
  if (isHeading && name !== 'th') return [createElement(name === 'p' ? 'h1' : name, inner)]
  node.children = inner
  const simplified = simplifyBlock(node)
  if (simplified) return simplified
  // Drop links within the source document, and a heading's link to itself.
  const href = attribute(node, 'href')
  if (ancestors.isInHeading && href.includes('#') && /^\s*[#¶¤§🔗]\s*$/u.test(rawText(inner)))
    return []
  const isExternal =
    /^(?:https?|mailto|tel):/i.test(href) && !href.endsWith(`#${ancestors.heading}`)
  if ((name === 'a' && !isExternal) || /^(?:time|small|bdi|abbr)$/.test(name)) return inner
  // Word processors underline links explicitly.
  if (name === 'u' && (asElement(node.parent ?? undefined, 'a') || asElement(inner[0], 'a')))
    return inner
  if (!/^(?:b|strong|i|em|span|font)$/.test(name)) return [node]
  const marks = styleToElements(node)
  const all = isStrong ? ['strong', ...marks] : marks
  return all.reduce<HtmlNode[]>((content, mark) => [createElement(mark, content)], inner)
}

/** @returns undefined unless the element could stay HTML in Markdown. */
function simplifyBlock(node: HtmlElement): HtmlNode[] | undefined {
  const { name } = node
  if (/^(?:[uo]l|menu|dir)$/.test(name)) return simplifyList(node)
  if (name === 'table') return turnIntoFigure(node) ? simplifyFigure(node) : simplifyTable(node)
  if (name === 'figure' || /\bwp-caption(?!-)/.test(attribute(node, 'class')))
    return simplifyFigure(node)
  if (/^(?:iframe|video|audio|embed|object)$/.test(name)) return simplifyEmbed(node)
  return name === 'dl' || name === 'details' ? [createElement('div', node.children)] : undefined
}

const isBlock = /^(?:p|div|ul|ol|li|table|tbody|tr|td|th|blockquote|body|html|section|article)$/

/** Excludes local files, and Google Docs URLs, which expire after an hour. */
function isPublicUrl(src: string): boolean {
  return /^https?:/i.test(src) && !/^https?:\/\/[\w-]+\.googleusercontent\.com\/docs/i.test(src)
}

/** Maps an inline element's style, except bold, to element names. */
function styleToElements(element: HtmlElement): readonly string[] {
  const slant = readStyle(element, 'font-style')
  const isItalic = asElement(element, 'i', 'em')
    ? slant !== 'normal'
    : /^(?:italic|oblique)/.test(slant)
  const decoration =
    readStyle(element, 'text-decoration') + readStyle(element, 'text-decoration-line')
  return [
    ...(hasMonospaceFont(element) ? ['code'] : []),
    ...(isItalic ? ['em'] : []),
    ...(decoration.includes('line-through') ? ['del'] : []),
  ]
}
