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
  childrenOf,
  isElement,
  isText,
  notText,
  rawText,
  readHtml,
  withAllBelow,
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
  const nodes = readHtml(html)
  if (nodes === undefined) return undefined
  const pictures = withAllBelow(nodes).filter(({ name }) => name === 'img')
  for (const [number, picture] of pictures.entries()) {
    if (!isForAll(attribute(picture, 'src'))) picture.attribs['src'] = `pasted:${number}`
  }
  const tidy = tidied(nodes, { isBold: false, heading: '' })
  return saysMore(tidy) ? nodesToMarkdown(tidy) : undefined
}

interface Ancestors {
  /** True inside a heading or bold text. */
  readonly isBold: boolean
  /** The id of the enclosing heading, if any. */
  readonly heading: string
}

const marked =
  /^(?:a|b|strong|i|em|s|del|strike|code|tt|kbd|sub|sup|img|h[1-6]|li|table|blockquote|pre|hr|br)$/

function saysMore(nodes: readonly HtmlNode[]): boolean {
  const all = withAllBelow(nodes)
  const paragraphs = all.filter(({ name }) => name === 'p' || name === 'div')
  return paragraphs.length > 1 || all.some(({ name }) => marked.test(name))
}

function tidied(nodes: readonly HtmlNode[], ancestors: Ancestors): HtmlNode[] {
  const made: HtmlNode[] = []
  let lists: HtmlElement[] = []
  for (const node of nodes) {
    if (isText(node)) {
      if (node.data.trim() !== '') lists = []
      made.push(node)
    }
    if (!isElement(node) || notText.has(node.name)) continue
    const style = attribute(node, 'style')
    if (/display:\s*none|mso-list:\s*Ignore/i.test(style)) continue
    const level = /mso-list:\s*l\d+\s+level([1-9])/i.exec(style)?.[1]
    const list = level !== undefined && isNumbered(node) ? 'ol' : 'ul'
    const kept = tidiedElement(node, style, ancestors)
    if (level === undefined) {
      if (!/^(?:o:p|meta|link)$/.test(node.name)) lists = []
      made.push(...kept)
    } else addItem(made, lists, Number(level), list, kept)
  }
  return made
}

function tidiedElement(node: HtmlElement, style: string, ancestors: Ancestors): HtmlNode[] {
  const { name } = node
  const isHead = /^h[1-6]$|^th$/.test(name) || /MsoTitle/.test(attribute(node, 'class'))
  const weight = /font-weight:\s*(\w+)/i.exec(style)?.[1]
  const isHeavy =
    weight === undefined ? /^(?:b|strong)$/.test(name) : /^(?:bold|[6-9]00)/.test(weight)
  const isStrong = isHeavy && !isBlock.test(name) && !ancestors.isBold
  const isBold = ancestors.isBold || isHead || isStrong
  const heading = isHead ? attribute(node, 'id') : ancestors.heading
  const inner = tidied(childrenOf(node), { ...ancestors, isBold, heading })
  if (name === 'img') return [node]
  if (isHead) return [element(name === 'p' ? 'h1' : name, inner)]
  if (/^(?:td|tr|thead|tbody|table)$/.test(name)) return [tidiedTable(node, inner)]
  // Drop links within the source document, and a heading's link to itself.
  const href = attribute(node, 'href')
  const isOutward = /^(?:https?|mailto|tel):/i.test(href) && !href.endsWith(`#${ancestors.heading}`)
  if ((name === 'a' && !isOutward) || /^(?:time|small|bdi|abbr)$/.test(name)) return inner
  if (!/^(?:b|strong|i|em|span|font)$/.test(name)) {
    node.children = isList.test(name) ? withInnerLists(inner) : inner
    return [node]
  }
  const marks = marksOf(name, style)
  const all = isStrong ? ['strong', ...marks] : marks
  return all.reduce<HtmlNode[]>((content, mark) => [element(mark, content)], inner)
}

const isList = /^[uo]l$/

/** Google Docs writes a nested list as a sibling of its parent item. */
function withInnerLists(items: readonly HtmlNode[]): HtmlNode[] {
  const made: HtmlNode[] = []
  for (const item of items) {
    const before = made.findLast(isElement)
    if (isElement(item) && isList.test(item.name) && before?.name === 'li')
      before.children.push(item)
    else made.push(item)
  }
  return made
}

const isBlock = /^(?:p|div|ul|ol|li|table|tbody|tr|td|th|blockquote|body|html|section|article)$/

/** Excludes local files, and Google Docs URLs, which expire after an hour. */
function isForAll(src: string): boolean {
  return /^https?:/i.test(src) && !/^https?:\/\/[\w-]+\.googleusercontent\.com\/docs/i.test(src)
}

/** Maps an inline element's style, except bold, to element names. */
function marksOf(name: string, style: string): readonly string[] {
  const slant = /font-style:\s*(\w+)/i.exec(style)?.[1]
  const isSlanted = slant === undefined ? /^(?:i|em)$/.test(name) : slant === 'italic'
  const raised = /vertical-align:\s*(super|sub)\b/i.exec(style)?.[1]
  return [
    ...(/font-family:[^;]*(?:courier|consolas|monospace|roboto mono)/i.test(style) ? ['code'] : []),
    ...(isSlanted ? ['em'] : []),
    ...(/text-decoration[^;]*line-through/i.test(style) ? ['del'] : []),
    ...(raised === undefined ? [] : [raised === 'super' ? 'sup' : 'sub']),
  ]
}

/** Markdown tables need single-line cells and a header row. */
function tidiedTable(node: HtmlElement, inner: HtmlNode[]): HtmlElement {
  node.children = node.name === 'td' ? inner.flatMap(unwrapped) : inner
  if (node.name !== 'table') return node
  const cells = withAllBelow(inner)
  const first = cells.find(({ name }) => name === 'tr')
  if (first !== undefined && !cells.some(({ name }) => name === 'th')) {
    for (const cell of childrenOf(first)) if (isElement(cell)) cell.name = 'th'
  }
  return node
}

function unwrapped(node: HtmlNode): HtmlNode[] {
  return asElement(node, 'p', 'div') ? [...childrenOf(node), element('br', [])] : [node]
}

function element(name: string, children: HtmlNode[]): HtmlElement {
  const made = asElement(readHtml(`<${name}></${name}>`)?.[0], name)
  if (made === undefined) throw new Error(`cannot create element: ${name}`)
  made.children = children
  return made
}

/** Word writes the list marker as text: `<span style="mso-list:Ignore">1.</span>`. */
function isNumbered(item: HtmlElement): boolean {
  const mark = withAllBelow(childrenOf(item)).find((each) =>
    /mso-list:\s*Ignore/i.test(attribute(each, 'style')),
  )
  return mark !== undefined && /^[\s\u00a0]*\(?(?:\d+|[a-z]{1,4})[.)]/i.test(rawText([mark]))
}

/** Builds lists from consecutive Word list paragraphs. @param open - the open lists, innermost last. */
function addItem(
  made: HtmlNode[],
  open: HtmlElement[],
  level: number,
  list: string,
  content: HtmlNode[],
): void {
  open.splice(level)
  while (open.length < level) {
    const inner = element(list, [])
    const around = open.at(-1)
    const item = asElement(around?.children.at(-1), 'li')
    if (around === undefined) made.push(inner)
    else if (item === undefined) around.children.push(element('li', [inner]))
    else item.children.push(inner)
    open.push(inner)
  }
  open.at(-1)?.children.push(element('li', content))
}
