/** Parses HTML into a tree, with the parser that also sanitises pages, and writes it again. */

import { DomHandler, Parser } from 'htmlparser2'
import { FallbackTokenizer, repairTags } from '../../../content/syntax/lenient-html.ts'
import { isHiddenElement, isPlayer, katexHtmlClass } from '../../../content/syntax/hidden-html.ts'
import { readImageSource } from '../../../content/syntax/lazy-images.ts'
import { voidNames } from '../../../content/syntax/html-elements.ts'
import { escapeAttribute, escapeText } from './escape-html.ts'
import { hideMacros, splitMacros } from './hidden-macros.ts'
import { oneLine } from '../../../common/encoding/text.ts'
import { isJsonObject } from '../../../common/encoding/json.ts'

export type HtmlNode = DomHandler['root']['children'][number]
export type HtmlElement = Extract<HtmlNode, { readonly attribs: unknown }>
type HtmlText = Extract<HtmlNode, { readonly nodeType: 3 }>

/** Deeper trees are rejected, so that recursion cannot overflow the stack. */
const depthMax = 200

/**
 * Elements without visible text, which the page sanitiser also drops. `<head>` is absent because browsers ignore that
 * tag inside a body. A MathML annotation holds the formula's source.
 */
export const invisibleElements: ReadonlySet<string> = new Set([
  ...['script', 'style', 'textarea', 'option', 'select', 'noscript', 'template', 'title'],
  ...['annotation', 'annotation-xml'],
])
/** Subscription forms and share buttons that platforms and plugins add to every post. */
const boilerplateClass =
  /(?:^|\s)(?:subscription-widget(?:-wrap(?:-editor)?)?|captioned-button-wrap|sharedaddy|jp-relatedposts|feedflare|addtoany_\w+|addthis_\w*toolbox|mc4wp-form|wp-block-jetpack-subscriptions|kg-signup-card|formkit-form)(?=\s|$)/
/** Screen-reader-only text. It is kept inside links, where it may be the only label. */
const screenReaderClass = /(?:^|\s)(?:hide-text|screen-reader-text|sr-only|visually-hidden)(?=\s|$)/

/** @returns undefined for a tree that is too deep. */
export function parseHtml(html: string): readonly HtmlNode[] | undefined {
  const tree = new DepthLimitedHandler()
  const options = { decodeEntities: true, recognizeSelfClosing: true, Tokenizer: FallbackTokenizer }
  new Parser(tree, options).end(repairTags(html))
  return tree.isTooDeep ? undefined : tree.root.children
}

class DepthLimitedHandler extends DomHandler {
  isTooDeep = false

  override onopentag(tag: string, attributes: Record<string, string>): void {
    this.isTooDeep ||= this.tagStack.length > depthMax
    const classes = attributes['class'] ?? ''
    const isHidden =
      !this.isTooDeep &&
      screenReaderClass.test(classes) &&
      !this.tagStack.some((item) => asElement(item, 'a', 'button'))
    const isDropped =
      isHidden ||
      isHiddenElement(tag, attributes) ||
      katexHtmlClass.test(classes) ||
      boilerplateClass.test(classes)
    const name = isDropped ? 'template' : /^(?:listing|xmp)$/.test(tag) ? 'pre' : tag
    const src = name === 'img' ? readImageSource(attributes) : ''
    super.onopentag(name, src === '' ? attributes : { ...attributes, src })
  }
}

export function createElement(
  name: string,
  children: HtmlNode[] = [],
  attributes: Record<string, string> = {},
): HtmlElement {
  const tree = new DomHandler()
  tree.onopentag(name, attributes)
  return Object.assign(tree.root.children[0] as HtmlElement, { children })
}

export function createText(text: string): HtmlNode[] {
  const tree = new DomHandler()
  tree.ontext(text)
  return tree.root.children
}

export function isElement(node: HtmlNode): node is HtmlElement {
  return 'attribs' in node
}

/** The node, if it is an element with one of these names. */
export function asElement(
  node: HtmlNode | undefined,
  ...names: readonly string[]
): HtmlElement | undefined {
  return node !== undefined && isElement(node) && names.includes(node.name) ? node : undefined
}

/** Returns the only node that is not whitespace, or undefined if there is not exactly one. */
export function soleNode(nodes: readonly HtmlNode[]): HtmlNode | undefined {
  const [only, other] = nodes.filter(hasContent)
  return other === undefined ? only : undefined
}

export function isText(node: HtmlNode): node is HtmlText {
  return node.nodeType === 3
}

export function getChildren(node: HtmlNode): readonly HtmlNode[] {
  return 'children' in node ? node.children : []
}

export function attribute(element: HtmlElement, name: string): string {
  return element.attribs[name] ?? ''
}

export function flattenElements(nodes: readonly HtmlNode[]): readonly HtmlElement[] {
  const elements: HtmlElement[] = []
  function visit(node: HtmlNode): void {
    if (!isElement(node)) return
    elements.push(node)
    node.children.forEach(visit)
  }
  nodes.forEach(visit)
  return elements
}

/** Searches the nodes and their descendants. */
export const containsElement = (nodes: readonly HtmlNode[], ...names: readonly string[]): boolean =>
  flattenElements(nodes).some(({ name }) => names.includes(name))

/** Whether the node is anything other than whitespace. */
export function hasContent(node: HtmlNode): boolean {
  return isElement(node) || rawText([node]).trim() !== ''
}

/** HTML as one line of plain text, for titles, summaries and names. */
export function htmlToLine(html: string): string {
  if (!/[<&]/.test(html)) return html.replace(/\s+/g, ' ').trim()
  const parts = parseHtml(html)?.map(spacedText) ?? []
  return parts.join('').replace(/\s+/g, ' ').trim()
}

/** The text of a tree unchanged, with a newline for `<br>`. */
export function rawText(nodes: readonly HtmlNode[]): string {
  let text = ''
  for (const node of nodes)
    text += isText(node) ? node.data : asElement(node, 'br') ? '\n' : rawText(getChildren(node))
  return text
}

/** The formulas that define TeX macros, if the element is hidden. */
export const readHiddenMacros = ({ name, attribs, children }: HtmlElement): string =>
  name === 'template' && isHiddenElement(name, attribs) ? splitMacros(rawText(children)).macros : ''

/** The text of a node, with a space between blocks, and without invisible elements or a player's fallback. */
function spacedText(node: HtmlNode): string {
  if (isText(node)) return node.data
  if (!isElement(node) || invisibleElements.has(node.name)) return ''
  // defence: import-fallback-title
  if (isPlayer(node.name) || node.name === 'mphantom') return ' '
  const inner = node.children.map(spacedText).join('')
  return /^(?:p|div|br|li|h[1-6]|tr|td|th|dt|dd|blockquote|pre|figcaption)$/.test(node.name)
    ? ` ${inner} `
    : inner
}

/** Classes and styles of the old theme mean nothing here. */
const allowedAttributes = new Set([
  ...['href', 'src', 'alt', 'title', 'width', 'height', 'cite', 'datetime', 'id', 'lang', 'dir'],
  ...[
    'colspan',
    'rowspan',
    'scope',
    'start',
    'reversed',
    'type',
    'value',
    'poster',
    'span',
    'data',
  ],
])
const booleanAttributes = new Set(['open', 'loop', 'muted', 'playsinline', 'autoplay'])

export function openTag(element: HtmlElement): string {
  const attributes = Object.entries(element.attribs)
    .filter(
      ([name, value]) =>
        booleanAttributes.has(name) || (allowedAttributes.has(name) && value !== ''),
    )
    .map(([name, value]) => ` ${name}="${escapeAttribute(value.replace(/(?<!\s)\s*\n\s*/g, ' '))}"`)
  return `<${element.name}${attributes.join('')}>`
}

/**
 * Serialises a tree without blank lines, which would end a Markdown HTML block. In `<pre>` they become character
 * references.
 */
export function writeHtml(nodes: readonly HtmlNode[], isPre = false): string {
  return nodes
    .map((node) => {
      if (isText(node)) {
        const text = escapeText(node.data)
        return isPre ? text.replace(/\n(?=[ \t]*(?:\n|$))/g, '&#10;') : text.replace(/\s+/g, ' ')
      }
      if (!isElement(node)) return ''
      if (invisibleElements.has(node.name)) return hideMacros(escapeText(readHiddenMacros(node)))
      if (voidNames.has(node.name)) return openTag(node)
      const inner = writeHtml(getChildren(node), isPre || node.name === 'pre')
      return `${openTag(node)}${inner}</${node.name}>`
    })
    .join('')
}

/** Whether the nodes consist of a single, optionally linked, image. */
export function hasOnlyImage(nodes: readonly HtmlNode[]): boolean {
  const only = asElement(soleNode(nodes), 'img', 'a')
  return only !== undefined && (only.name === 'img' || hasOnlyImage(only.children))
}

/** An image with its caption, or in a paragraph if the caption has no text. Both are HTML. */
export const captionedImage = (image: string, caption: string): string =>
  htmlToLine(caption) === ''
    ? `<p>${image}</p>`
    : `<figure>${image}<figcaption>${caption.trim()}</figcaption></figure>`

/** Only these elements are treated as HTML in a title, so that `Vec<T>` remains text. */
const inlineTags =
  /<\/?(?:a|abbr|b|big|br|cite|code|del|em|font|i|ins|kbd|mark|q|s|small|span|strong|sub|sup|tt|u|wbr)(?:\s[^<>]{0,500})?\/?>/gi

/** Generators insert front matter into HTML unescaped: `Fish &amp; <em>chips</em>` → `Fish & chips`. */
export function stripInlineHtml(text: string): string {
  if (!/[<&]/.test(text)) return oneLine(text)
  return htmlToLine(text.replace(inlineTags, '').replace(/</g, '&lt;'))
}

const jsonDepthMax = 16

/** Collects the multi-word strings and URLs in a JSON value. */
export function extractJsonText(value: unknown, depth = 0): readonly string[] {
  if (depth > jsonDepthMax) return []
  if (typeof value === 'string') {
    const plain = htmlToLine(value)
    return /\s|^https?:/.test(plain) ? [plain] : []
  }
  if (Array.isArray(value)) return value.flatMap((item) => extractJsonText(item, depth + 1))
  if (!isJsonObject(value)) return []
  return Object.values(value).flatMap((item) => extractJsonText(item, depth + 1))
}

export const blockNames: ReadonlySet<string> = new Set(
  `address article aside audio blockquote body caption center dd details dialog dir div dl dt embed
  fieldset figcaption figure footer form h1 h2 h3 h4 h5 h6 header hgroup hr html iframe legend li main
  menu nav object ol p pre search section summary table tbody td tfoot th thead tr ul video`.split(
    /\s+/,
  ),
)
