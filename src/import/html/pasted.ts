/**
 * What was copied from a web page or a document → Markdown.
 *
 * Word, Google Docs and LibreOffice say with styles what HTML has elements for, so those come first:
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

/** HTML that an app sends needs no tidying. */
export { htmlToMarkdown } from './html-to-markdown.ts'

/**
 * @returns undefined where the HTML says no more than its plain text, or is code from an editor. A picture that others
 *   cannot load has `pasted:` and its number among all pictures for an address, as in `![boat](pasted:0)`.
 */
export function pastedToMarkdown(html: string): string | undefined {
  // Code editors: lines are `<div>`, and blanks count.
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
  /** Within a heading, or what is strong already. */
  readonly isBold: boolean
  /** Id of the heading around it, if any. */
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
  // Links within a document lead nowhere here, nor does that of a heading to itself.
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

/** Google Docs writes a list in a list beside the item that it belongs to. */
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

/** Whether everybody can load it: not a file of the writer, and not one that Google Docs gives out for an hour. */
function isForAll(src: string): boolean {
  return /^https?:/i.test(src) && !/^https?:\/\/[\w-]+\.googleusercontent\.com\/docs/i.test(src)
}

/** Elements for what an inline element's style says, without bold. */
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

/** Cells hold one line, and the first row is the head, as Markdown has it. */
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
  if (made === undefined) throw new Error(`no element: ${name}`)
  made.children = children
  return made
}

/** Word writes the mark itself, as in `<span style="mso-list:Ignore">1.</span>`. */
function isNumbered(item: HtmlElement): boolean {
  const mark = withAllBelow(childrenOf(item)).find((each) =>
    /mso-list:\s*Ignore/i.test(attribute(each, 'style')),
  )
  return mark !== undefined && /^[\s\u00a0]*\(?(?:\d+|[a-z]{1,4})[.)]/i.test(rawText([mark]))
}

/** Makes lists of Word's paragraphs that follow one another. @param open - the open lists, the innermost last. */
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
