/** Describes a published page and an editor's document in one notation, without using the editor's parser. */

import { DomUtils, parseDocument } from 'htmlparser2'
import type { Node } from 'prosemirror-model'

import { getAttributes } from '../../../../../../src/web/browser/rich-text/schema.ts'

type HtmlNode = ReturnType<typeof parseDocument>['children'][number]

/** A space at the edge of a format may be on either side of it, so only visible characters show their formats. */
function format(text: string, formats: readonly string[]): string {
  const suffix = [...new Set(formats)].sort().join()
  return suffix === '' ? text : text.replace(/\S/gu, (character) => `${character}‹${suffix}›`)
}

/** Keeps indentation, but not the length of other runs of spaces. */
function describeLine(name: string, content: string): string {
  const text = content
    .replace(/(?<=[^\s⏎])\s+/g, ' ')
    .replace(/\s+(?=⏎|$)/g, '')
    .replace(/\s/g, ' ')
  // A gallery has no text between its images, and no formats.
  const images = text.replace(/‹.*?›|[ ⏎]/g, '')
  return `${name}«${/^▣+$/.test(images) ? images : text}»`
}

/** In a list, marked expands tabs. */
const describeCode = (code: string): string => `code«${code.trimEnd().replace(/[ \t]+/g, ' ')}»`

function describeInline(block: Node): string {
  const symbols: Record<string, string> = { image: '▣', formula: '∑', footnoteReference: '†' }
  const parts = block.children.map(({ type, text, marks }) => {
    if (type.name === 'lineBreak') return '⏎'
    const names = marks
      .map((mark) => mark.type.name)
      .filter((name) => text !== undefined || name !== 'code')
    return type.name === 'footnoteReference' ? '†' : format(text ?? symbols[type.name]!, names)
  })
  return parts.join('').replaceAll('\n', '⏎')
}

const describeFigures = (captions: readonly string[]): string =>
  `paragraph«${'▣'.repeat(captions.length)}»${captions.join('').replaceAll('caption«»', '')}`

function describeNode(node: Node): string {
  const { name } = node.type
  const { start, checked, callout } = getAttributes(node)
  if (name === 'source' || name === 'footnote') return ''
  if (name === 'codeBlock') return describeCode(node.textContent)
  if (name === 'gallery') {
    const captions = node.children.map((figure) =>
      describeLine('caption', describeInline(figure).trimStart()),
    )
    return describeFigures(captions)
  }
  if (node.isTextblock) return describeLine(name, describeInline(node))
  const detail = { list: start, item: checked, quote: callout }[name] ?? ''
  return `${name}${detail}⟦${node.children.map(describeNode).join('')}⟧`
}

const formatTags = ['strong', 'em', 'del', 'code', 'sub', 'kbd']
const blockTags = /^(?:p|h\d|pre|ul|ol|li|blockquote|hr|div|figure|t[a-z]+)$/

function describeHtmlInline(nodes: readonly HtmlNode[], formats: readonly string[] = []): string {
  const parts = nodes.map((node) => {
    if (!('attribs' in node)) return format(DomUtils.textContent(node), formats)
    const { name, attribs, children } = node
    if (name === 'br') return '⏎'
    if (name === 'sup') return '†'
    if (name === 'img') return format('▣', formats)
    if (name === 'math' || attribs['class'] === 'tex') return format('∑', formats)
    if (attribs['class'] === 'task' || attribs['class'] === 'fn-back') return ''
    // The tests link only to paths. Other links are bare URLs and heading anchors.
    const added = /^(?!#|https?:)./.test(attribs['href'] ?? '')
      ? 'link'
      : formatTags.find((tag) => tag === ({ b: 'strong', i: 'em' }[name] ?? name))
    return describeHtmlInline(children, added ? [...formats, added] : formats)
  })
  return parts.join('')
}

/** Browsers do not show ordinary spaces at the start of a line. */
function describeHtmlLine(name: string, nodes: readonly HtmlNode[]): string {
  return describeLine(name, describeHtmlInline(nodes).replace(/(?<=^|⏎)[ \n]+/g, ''))
}

/** A tight list item has text without a paragraph element. */
function describeHtmlBlocks(nodes: readonly HtmlNode[]): string {
  let outline = ''
  let inline: HtmlNode[] = []
  for (const node of [...nodes, undefined]) {
    if (node && !('attribs' in node && blockTags.test(node.name))) {
      inline.push(node)
      continue
    }
    if (/[^ \n]/.test(describeHtmlInline(inline))) outline += describeHtmlLine('paragraph', inline)
    inline = []
    if (node) outline += describeHtmlBlock(node)
  }
  return outline
}

function describeHtmlBlock(node: HtmlNode): string {
  if (!('attribs' in node) || node.attribs['class'] === 'footnotes') return ''
  const { name, attribs, children } = node
  const text = DomUtils.textContent(node)
  if (attribs['class'] === 'alert-title') return ''
  if (name === 'pre') return describeCode(text)
  if (/^h\d/.test(name)) return describeHtmlLine('heading', children)
  if (name === 'td' || name === 'th') return describeHtmlLine('cell', children)
  if (name === 'p') return describeHtmlLine('paragraph', children)
  if (name === 'figure' || attribs['class'] === 'gallery') {
    // At the start of an item, the editor has inline images, whose titles are not part of its text.
    const isInline =
      DomUtils.prevElementSibling(node) === null &&
      (node.parent as typeof node).name === 'li' &&
      DomUtils.textContent(node.prev ?? []).trim() === ''
    const captions = DomUtils.getElementsByTagName('figure', node).map((figure) => {
      const [caption] = isInline ? [] : DomUtils.getElementsByTagName('figcaption', figure)
      return describeLine('caption', describeHtmlInline(caption?.children ?? []).trimStart())
    })
    return describeFigures(captions)
  }
  const label = {
    ul: 'list',
    ol: `list${attribs['start'] ?? 1}`,
    li: `item${{ '☑': true, '☐': false }[text.charAt(0)] ?? ''}`,
    blockquote: `quote${attribs['class']?.replace('alert alert-', '') ?? ''}`,
    hr: 'divider',
    table: 'table',
    tr: 'row',
  }[name]
  return label ? `${label}⟦${describeHtmlBlocks(children)}⟧` : describeHtmlBlocks(children)
}

/** Removes the empty blocks that the page omits: headings, header rows, sole paragraphs and trailing ones. */
function removeEmptyBlocks(outline: string): string {
  return outline
    .replaceAll(/heading«[⏎† ]*»/g, '')
    .replaceAll(/(?<=table⟦)(?:row⟦(?:cell«»)+⟧)+|(?<=⟦)paragraph«»(?=⟧)|(?:paragraph«»)+$/g, '')
}

interface Outline {
  readonly body: string
  readonly footnotes: readonly string[]
}

export function outlineDocument(doc: Node): Outline {
  const describe = ({ children }: Node): string =>
    removeEmptyBlocks(children.map(describeNode).join(''))
  const notes = doc.children.filter(({ type }) => type.name === 'footnote')
  const shown = new Set<Node>([doc])
  for (const container of shown) {
    container.descendants(({ type, attrs }) => {
      if (type.name === 'footnoteReference')
        shown.add(notes.find((note) => note.attrs['label'] === attrs['label'])!)
      return type.name !== 'footnote'
    })
  }
  return { body: describe(doc), footnotes: [...shown].slice(1).map(describe).sort() }
}

export function outlinePage(html: string): Outline {
  const describe = ({ children }: { children: HtmlNode[] }): string =>
    removeEmptyBlocks(describeHtmlBlocks(children))
  const page = parseDocument(html)
  const notes = DomUtils.findAll(({ name, attribs }) => name === 'li' && 'id' in attribs, page)
  return { body: describe(page), footnotes: notes.map(describe).sort() }
}
