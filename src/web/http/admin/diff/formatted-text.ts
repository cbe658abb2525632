/**
 * Reduces a post's HTML to the formatted text that conflicts and comparisons show. They appear inside forms, so it has
 * no links, controls, ids or headings.
 */

import { ElementType, parseDocument } from 'htmlparser2'

import { escapeHtml } from '../../../../common/encoding/text.ts'

type HtmlNode = ReturnType<typeof parseDocument>['children'][number]
type HtmlElement = Extract<HtmlNode, { attribs: unknown }>

export interface FormattedElement {
  readonly type: 'block' | 'inline'
  readonly name: string
  /** HTML, with a leading space. */
  readonly attributes: string
  readonly children: readonly FormattedNode[]
}

export type FormattedLeaf =
  | { readonly type: 'text'; readonly text: string }
  /** An image, formula, line break or divider. */
  | { readonly type: 'object'; readonly html: string }
  /** A value that readers do not see as text, such as the URL of the preceding link. */
  | { readonly type: 'attribute'; readonly name: string; readonly text: string }

export type FormattedNode = FormattedElement | FormattedLeaf

/** Bounds the recursion. Deeper content is shown as HTML source. */
const depthMax = 40

const keptBlocks = new Set(
  'p blockquote pre ul ol li dl dt dd table caption thead tbody tfoot tr th td figure figcaption'.split(
    ' ',
  ),
)
const keptInline = new Set('code em i strong b s sub sup kbd'.split(' '))
const otherBlocks = new Set(['div', 'section', 'details', 'summary'])

const lineBreak: FormattedLeaf = { type: 'object', html: '<br>' }

export const listLeaves = (nodes: readonly FormattedNode[]): readonly FormattedLeaf[] =>
  nodes.flatMap((node) => ('children' in node ? listLeaves(node.children) : node))

export const readText = (nodes: readonly FormattedNode[]): string =>
  listLeaves(nodes)
    .map((leaf) => (leaf.type === 'text' ? leaf.text : ''))
    .join('')

function convertElement(node: HtmlElement, html: string, depth: number): readonly FormattedNode[] {
  const { name, attribs } = node
  if (attribs['aria-hidden'] === 'true' || attribs['class'] === 'fn-back') return []
  const copy = (key: string) =>
    key in attribs ? ` ${key}="${escapeHtml(attribs[key] ?? '')}"` : ''
  const expose = (...keys: string[]): FormattedLeaf[] =>
    keys.flatMap((key) =>
      attribs[key] ? { type: 'attribute', name: key, text: attribs[key] } : [],
    )
  const outerHtml = html.slice(node.startIndex ?? 0, (node.endIndex ?? -1) + 1)
  if (depth > depthMax) return [{ type: 'text', text: outerHtml }]
  if (name === 'math') return [{ type: 'object', html: outerHtml }]
  if (name === 'br' || name === 'hr') return [{ type: 'object', html: `<${name}>` }]
  if (name === 'img') {
    const image = `<img${copy('src')}${copy('alt')}>`
    return [{ type: 'object', html: image }, ...expose('src', 'alt', 'title')]
  }
  // The editor writes an empty paragraph or list item as a non-breaking space.
  const isEmpty =
    (name === 'p' || name === 'li') && /^<\w+>(?:\u00a0|&nbsp;)<\/\w+>$/.test(outerHtml)
  const children = isEmpty ? [lineBreak] : convertNodes(node.children, html, depth + 1)
  const wrap = (type: FormattedElement['type'], tag: string, attributes = '') => [
    { type, name: tag, attributes, children },
  ]
  if (name === 'a') {
    if (attribs['class'] === 'self' || /^#fn-\d+$/.test(attribs['href'] ?? '')) return children
    const url = readText(children) === attribs['href'] ? [] : expose('href')
    return [...wrap('inline', 'u'), ...url, ...expose('title')]
  }
  if (/^h\d$/.test(name) || attribs['class'] === 'alert-title')
    return wrap('block', 'p', ' class="heading"')
  if (attribs['class']?.startsWith('alert ')) return wrap('block', 'blockquote', ' class="callout"')
  if (attribs['class'] === 'footnotes') return wrap('block', 'div', ' class="notes"')
  if (otherBlocks.has(name)) return wrap('block', 'div')
  if (keptBlocks.has(name))
    return wrap(
      'block',
      name,
      ['start', 'reversed', 'value', 'colspan', 'rowspan'].map(copy).join(''),
    )
  // In a comparison, `<del>` means that the text was deleted.
  if (name === 'del') return wrap('inline', 's')
  const language = /^language-(.+)/.exec(attribs['class'] ?? '')?.[1]
  if (language !== undefined)
    return [{ type: 'attribute', name: 'language', text: language }, ...wrap('inline', 'code')]
  return keptInline.has(name) ? wrap('inline', name) : children
}

/** Joins adjacent text, which syntax highlighting splits. */
function convertNodes(nodes: readonly HtmlNode[], html: string, depth: number): FormattedNode[] {
  const converted = nodes.flatMap((node): readonly FormattedNode[] => {
    if (node.type === ElementType.Text) return [{ type: 'text', text: node.data }]
    return 'attribs' in node ? convertElement(node, html, depth) : []
  })
  const joined: FormattedNode[] = []
  for (const node of converted) {
    const last = joined.at(-1)
    if (node.type === 'text' && last?.type === 'text')
      joined[joined.length - 1] = { type: 'text', text: last.text + node.text }
    else joined.push(node)
  }
  return joined
}

/** @param html - sanitised. */
export function parseFormattedText(html: string): readonly FormattedNode[] {
  const { children } = parseDocument(html, { withStartIndices: true, withEndIndices: true })
  return convertNodes(children, html, 0)
}
