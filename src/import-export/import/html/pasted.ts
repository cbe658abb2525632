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
} from './html-tree.ts'
import type { HtmlElement, HtmlNode } from './html-tree.ts'
import { findImages, simplifyEmbed, simplifyFigure, simplifyTable } from './pasted-blocks.ts'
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
  if (preservesSpace.test(html.slice(0, 4_000)) && !/<(?:img|a|h[1-6]|li|table)\b/i.test(html))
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
  markFootnotes(elements)
  const tidy = normalizeNodes(markIndentation(nodes), { isBold: false, heading: '' })
  // The clipboard's plain text can include comments and tracked deletions too.
  if (!hasReviewMarkup && !hasFormatting(tidy)) return undefined
  return restoreFootnotes(restoreIndentation(nodesToMarkdown(tidy)))
}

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
  /** The id of the enclosing heading, if any. */
  readonly heading: string
}

const formattingElement =
  /^(?:a|b|strong|i|em|s|del|strike|code|tt|kbd|sub|sup|img|h[1-6]|li|table|blockquote|pre|hr|br|video|audio|math)$/

function hasFormatting(nodes: readonly HtmlNode[]): boolean {
  const all = flattenElements(nodes)
  const paragraphs = all.filter(({ name }) => name === 'p' || name === 'div')
  return paragraphs.length > 1 || all.some(({ name }) => formattingElement.test(name))
}

function normalizeNodes(nodes: readonly HtmlNode[], ancestors: Ancestors): HtmlNode[] {
  const output: HtmlNode[] = []
  let lists: HtmlElement[] = []
  for (const node of nodes) {
    if (isText(node)) {
      if (node.data.trim() !== '') lists = []
      output.push(node)
    }
    if (!isElement(node) || invisibleElements.has(node.name) || isReviewMarkup(node)) continue
    const style = attribute(node, 'style')
    if (/display:\s*none|mso-list:\s*Ignore/i.test(style)) continue
    const level = /mso-list:\s*l\d+\s+level([1-9])/i.exec(style)?.[1]
    const list = level !== undefined && isNumbered(node) ? 'ol' : 'ul'
    const normalized = normalizeElement(node, style, ancestors)
    if (level === undefined) {
      if (!/^(?:o:p|meta|link)$/.test(node.name)) lists = []
      output.push(...normalized)
    } else if (rawText(normalized).trim() !== '' || findImages(normalized).length > 0)
      addItem(output, lists, Number(level), list, normalized)
  }
  return joinStanzas(output)
}

function normalizeElement(node: HtmlElement, style: string, ancestors: Ancestors): HtmlNode[] {
  const { name } = node
  const isHeading = /^h[1-6]$|^th$/.test(name) || /MsoTitle/.test(attribute(node, 'class'))
  const weight = /font-weight:\s*(\w+)/i.exec(style)?.[1]
  const isHeavy =
    weight === undefined ? /^(?:b|strong)$/.test(name) : /^(?:bold|[6-9]00)/.test(weight)
  const isStrong = isHeavy && !isBlock.test(name) && !ancestors.isBold
  const isBold = ancestors.isBold || isHeading || isStrong
  const heading = isHeading ? attribute(node, 'id') : ancestors.heading
  const inner = normalizeNodes(getChildren(node), { ...ancestors, isBold, heading })
  if (name === 'img') return [node]
  if (name === 'ins') return inner
  // Word draws a rule above its footnotes.
  if (/mso-element:\s*(?:foot|end)note-list/.test(style))
    return inner.filter((child) => !asElement(child, 'hr'))
  if (isHeading && name !== 'th') return [createElement(name === 'p' ? 'h1' : name, inner)]
  node.children = isList.test(name) ? withInnerLists(inner) : inner
  const simplified = simplifyBlock(node)
  if (simplified) return simplified
  // Drop links within the source document, and a heading's link to itself.
  const href = attribute(node, 'href')
  const isExternal =
    /^(?:https?|mailto|tel):/i.test(href) && !href.endsWith(`#${ancestors.heading}`)
  if ((name === 'a' && !isExternal) || /^(?:time|small|bdi|abbr)$/.test(name)) return inner
  // Word processors underline links explicitly.
  if (name === 'u' && (asElement(node.parent ?? undefined, 'a') || asElement(inner[0], 'a')))
    return inner
  if (!/^(?:b|strong|i|em|span|font)$/.test(name)) return [node]
  const marks = styleToElements(name, style)
  const all = isStrong ? ['strong', ...marks] : marks
  return all.reduce<HtmlNode[]>((content, mark) => [createElement(mark, content)], inner)
}

/** @returns undefined unless the element could stay HTML in Markdown. */
function simplifyBlock(node: HtmlElement): HtmlNode[] | undefined {
  const { name } = node
  if (name === 'table') return turnIntoFigure(node) ? simplifyFigure(node) : simplifyTable(node)
  if (name === 'figure' || /\bwp-caption(?!-)/.test(attribute(node, 'class')))
    return simplifyFigure(node)
  if (/^(?:iframe|video|audio|embed|object)$/.test(name)) return simplifyEmbed(node)
  return name === 'dl' || name === 'details' ? [createElement('div', node.children)] : undefined
}

const isList = /^[uo]l$/

/** Google Docs writes a nested list as a sibling of its parent item. */
function withInnerLists(items: readonly HtmlNode[]): HtmlNode[] {
  const output: HtmlNode[] = []
  for (const item of items) {
    const before = output.findLast(isElement)
    if (isElement(item) && isList.test(item.name) && before?.name === 'li')
      before.children.push(item)
    else output.push(item)
  }
  return output
}

const isBlock = /^(?:p|div|ul|ol|li|table|tbody|tr|td|th|blockquote|body|html|section|article)$/

/** Excludes local files, and Google Docs URLs, which expire after an hour. */
function isPublicUrl(src: string): boolean {
  return /^https?:/i.test(src) && !/^https?:\/\/[\w-]+\.googleusercontent\.com\/docs/i.test(src)
}

/** Maps an inline element's style, except bold, to element names. */
function styleToElements(name: string, style: string): readonly string[] {
  const slant = /font-style:\s*(\w+)/i.exec(style)?.[1]
  const isItalic = slant === undefined ? /^(?:i|em)$/.test(name) : slant === 'italic'
  const raised = /vertical-align:\s*(super|sub)\b/i.exec(style)?.[1]
  return [
    ...(/font-family:[^;]*(?:courier|consolas|monospace|roboto mono)/i.test(style) ? ['code'] : []),
    ...(isItalic ? ['em'] : []),
    ...(/text-decoration[^;]*line-through/i.test(style) ? ['del'] : []),
    ...(raised === undefined ? [] : [raised === 'super' ? 'sup' : 'sub']),
  ]
}

/** Word writes the list marker as text: `<span style="mso-list:Ignore">1.</span>`. */
function isNumbered(item: HtmlElement): boolean {
  const mark = flattenElements(getChildren(item)).find((item) =>
    /mso-list:\s*Ignore/i.test(attribute(item, 'style')),
  )
  return mark !== undefined && /^[\s\u00a0]*\(?(?:\d+|[a-z]{1,4})[.)]/i.test(rawText([mark]))
}

/** Builds lists from consecutive Word list paragraphs. @param open - the open lists, innermost last. */
function addItem(
  output: HtmlNode[],
  open: HtmlElement[],
  level: number,
  list: string,
  content: HtmlNode[],
): void {
  open.splice(level)
  while (open.length < level) {
    const inner = createElement(list, [])
    const parent = open.at(-1)
    const item = asElement(parent?.children.at(-1), 'li')
    if (parent === undefined) output.push(inner)
    else if (item === undefined) parent.children.push(createElement('li', [inner]))
    else item.children.push(inner)
    open.push(inner)
  }
  open.at(-1)?.children.push(createElement('li', content))
}
