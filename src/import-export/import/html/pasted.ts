/**
 * Converts HTML pasted from a web page or document to Markdown.
 *
 * Word, Google Docs and LibreOffice use styles instead of semantic elements, so these are normalised first:
 *
 *     <span style="font-weight:700">    ──▶  <strong>
 *     <p style="mso-list:l0 level2 …">  ──▶  <li> in a list in a list
 */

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
} from './html-tree.ts'
import type { HtmlElement, HtmlNode } from './html-tree.ts'

/** HTML from API clients needs no normalisation. */
export { htmlToMarkdown } from './html-to-markdown.ts'

/**
 * @returns undefined if the HTML has no formatting or comes from a code editor. An image without a public URL gets
 *   `pasted:` plus its index among all images, as in `![boat](pasted:0)`.
 */
export function pastedToMarkdown(html: string): string | undefined {
  // Code editors write each line as a `<div>` with preserved whitespace.
  if (
    /<(?:div|body)[^>]*\sstyle="[^"]*white-space:\s*pre(?:-wrap)?[;"]/i.test(html.slice(0, 4_000))
  ) {
    return undefined
  }
  const nodes = parseHtml(html)
  if (nodes === undefined) return undefined
  const elements = flattenElements(nodes)
  const hasReviewMarkup = elements.some(isReviewMarkup)
  const images = elements.filter(({ name }) => name === 'img')
  for (const [number, image] of images.entries()) {
    if (!isPublicUrl(attribute(image, 'src'))) image.attribs['src'] = `pasted:${number}`
  }
  const tidy = normalizeNodes(nodes, { isBold: false, heading: '' })
  // The clipboard's plain text can include comments and tracked deletions too.
  return hasReviewMarkup || hasFormatting(tidy) ? nodesToMarkdown(tidy) : undefined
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
  /^(?:a|b|strong|i|em|s|del|strike|code|tt|kbd|sub|sup|img|h[1-6]|li|table|blockquote|pre|hr|br)$/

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
    } else if (rawText(normalized).trim() !== '' || hasImage(normalized))
      addItem(output, lists, Number(level), list, normalized)
  }
  return output
}

const hasImage = (nodes: readonly HtmlNode[]): boolean =>
  flattenElements(nodes).some(({ name }) => name === 'img')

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
  if (isHeading) return [createElement(name === 'p' ? 'h1' : name, inner)]
  if (/^(?:td|tr|thead|tbody|table)$/.test(name)) return [normalizeTable(node, inner)]
  // Drop links within the source document, and a heading's link to itself.
  const href = attribute(node, 'href')
  const isExternal =
    /^(?:https?|mailto|tel):/i.test(href) && !href.endsWith(`#${ancestors.heading}`)
  if ((name === 'a' && !isExternal) || /^(?:time|small|bdi|abbr)$/.test(name)) return inner
  if (!/^(?:b|strong|i|em|span|font)$/.test(name)) {
    node.children = isList.test(name) ? withInnerLists(inner) : inner
    return [node]
  }
  const marks = styleToElements(name, style)
  const all = isStrong ? ['strong', ...marks] : marks
  return all.reduce<HtmlNode[]>((content, mark) => [createElement(mark, content)], inner)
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

/** Markdown tables need single-line cells and a header row. */
function normalizeTable(node: HtmlElement, inner: HtmlNode[]): HtmlElement {
  node.children = node.name === 'td' ? inner.flatMap(unwrapParagraph) : inner
  if (node.name !== 'table') return node
  const cells = flattenElements(inner)
  const first = cells.find(({ name }) => name === 'tr')
  if (first !== undefined && !cells.some(({ name }) => name === 'th')) {
    for (const cell of getChildren(first)) if (isElement(cell)) cell.name = 'th'
  }
  return node
}

function unwrapParagraph(node: HtmlNode): HtmlNode[] {
  return asElement(node, 'p', 'div') ? [...getChildren(node), createElement('br', [])] : [node]
}

function createElement(name: string, children: HtmlNode[]): HtmlElement {
  const output = asElement(parseHtml(`<${name}></${name}>`)?.[0], name)
  if (output === undefined) throw new Error(`cannot create element: ${name}`)
  output.children = children
  return output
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
