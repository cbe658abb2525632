/**
 * Simplifies pasted tables and figures to what Markdown can express. An import keeps them as HTML, but the editor would
 * show that as source.
 */

import {
  asElement,
  attribute,
  blockNames,
  containsElement,
  createElement,
  createText,
  flattenElements,
  getChildren,
  invisibleElements,
  isElement,
  rawText,
  type HtmlElement,
  type HtmlNode,
} from './html-tree.ts'
import { writeMarkersAsText } from './list-markers.ts'
import { hasFormula } from './pasted-formulas.ts'
import { markIndentation } from './pasted-lines.ts'

/** These bound the grid that a small table with large spans can produce. */
const spanMax = 50
const columnsMax = 1_000
const positionsPerCellMax = 10

const findImages = (nodes: readonly HtmlNode[]): readonly HtmlElement[] =>
  flattenElements(nodes).filter(({ name }) => name === 'img')

/** Replaces blocks with line breaks. */
function flattenBlocks(nodes: readonly HtmlNode[]): HtmlNode[] {
  return nodes.flatMap((node) => {
    if (!isElement(node)) return [node]
    if (node.name === 'pre')
      node.children = markIndentation(node.children, true).map((line) =>
        isElement(line) ? line : createElement('code', [line]),
      )
    node.children = flattenBlocks(node.name === 'ol' ? writeMarkersAsText(node) : node.children)
    if (!blockNames.has(node.name)) return [node]
    return [createElement('br'), ...node.children, createElement('br')]
  })
}

function readRows(node: HtmlNode): HtmlElement[][] {
  const children = getChildren(node)
  if (asElement(node, 'tr')) return [children.flatMap((cell) => asElement(cell, 'td', 'th') ?? [])]
  return children.flatMap(readRows)
}

const readSpan = (cell: HtmlElement, name: string): number =>
  Math.min(Math.max(1, Number.parseInt(attribute(cell, name), 10) || 1), spanMax)

/** The content of a merged cell goes into the first position that it covers. */
function splitMergedCells(rows: readonly HtmlElement[][]): (HtmlElement | undefined)[][] {
  const firstFreeRow: number[] = []
  return rows.map((cells, row) => {
    const positions: HtmlElement[] = []
    let column = 0
    for (const cell of cells) {
      while (column < columnsMax && (firstFreeRow[column] ?? 0) > row) column++
      positions[column] = cell
      const end = column + readSpan(cell, 'colspan')
      while (column < end) firstFreeRow[column++] = row + readSpan(cell, 'rowspan')
    }
    return positions
  })
}

/** The first row becomes the header. A table that only arranges a page or an email is replaced by its content. */
export function simplifyTable(table: HtmlElement): HtmlNode[] {
  const caption = table.children.filter((child) => asElement(child, 'caption'))
  const isCaptionLast = table.children.findLast(isElement)?.name === 'caption'
  const addCaption = (content: HtmlNode[]): HtmlNode[] =>
    isCaptionLast ? [...content, ...caption] : [...caption, ...content]
  const rows = readRows(table)
  const cells = rows.flat()
  const grid = splitMergedCells(rows).filter(({ length }) => length > 0)
  const width = grid.reduce((widest, { length }) => Math.max(widest, length), 0)
  const hasCodeBlock = flattenElements(cells).some(
    (node) => node.name === 'pre' && rawText([node]).includes('\n'),
  )
  const isTabular = (width > 1 && grid.length > 1) || cells.some(({ name }) => name === 'th')
  const isLayout =
    cells.length < 2 ||
    (hasCodeBlock && !isTabular) ||
    attribute(table, 'role') === 'presentation' ||
    width * grid.length > cells.length * positionsPerCellMax
  if (isLayout) return addCaption(cells.map(({ children }) => createElement('div', children)))
  table.children = grid.map((positions, row) => {
    const name = row === 0 ? 'th' : 'td'
    const contents = Array.from(positions, (cell) => flattenBlocks(cell?.children ?? []))
    return createElement(
      'tr',
      contents.map((content) => createElement(name, content)),
    )
  })
  return addCaption([table])
}

const captionFormat = /^(?:strong|b|em|i|del|s|code|sup|sub|u|kbd|mark|small)$/

/** Keeps the links, formats and line breaks that the editor can show. */
function simplifyCaption(nodes: readonly HtmlNode[], open: readonly string[] = []): HtmlNode[] {
  return nodes.flatMap((node) => {
    if (!isElement(node)) return [node]
    const { name } = node
    if (invisibleElements.has(name)) return []
    if (name === 'br') return [createElement(name)]
    const content = simplifyCaption(node.children, [...open, name])
    if (blockNames.has(name)) return [...createText(' '), ...content, ...createText(' ')]
    if (open.includes(name) || rawText(content).trim() === '') return content
    const href = attribute(node, 'href')
    if (name === 'a' && href !== '')
      return [Object.assign(createElement(name, content), { attribs: { href } })]
    return captionFormat.test(name) ? [createElement(name, content)] : content
  })
}

/** Reduces a figure to its image, the link around that, and its caption. */
export function simplifyFigure(figure: HtmlElement): HtmlNode[] {
  const elements = flattenElements(figure.children)
  const caption = elements.find(
    (node) => node.name === 'figcaption' || /\bwp-caption-text\b/.test(attribute(node, 'class')),
  )
  if (caption === undefined) return [figure]
  const [image, ...others] = findImages(figure.children)
  const hasOtherText = rawText([figure]).trim() !== rawText([caption]).trim()
  if (others.length > 0 && !hasOtherText && /gallery/.test(attribute(figure, 'class')))
    return [figure]
  // The editor has no formulas in captions.
  const isParagraph = hasFormula(caption)
  if (isParagraph) Object.assign(caption, { name: 'p', attribs: {} })
  if (image === undefined || others.length > 0 || hasOtherText || isParagraph)
    return [createElement('div', figure.children)]
  const link = elements.find(
    ({ name, children }) => name === 'a' && findImages(children).length > 0,
  )
  if (link) link.children = [image]
  // The page's own layout sizes a pasted image.
  image.attribs = { src: attribute(image, 'src'), alt: attribute(image, 'alt') }
  const content = simplifyCaption(caption.children)
  const simple = createElement('figure', [link ?? image, createElement('figcaption', content)])
  if (content.some(isElement)) return [simple]
  // Unlike a figure, a gallery item is converted to Markdown even if it is linked.
  return [Object.assign(createElement('div', [simple]), { attribs: { class: 'gallery' } })]
}

/** A frame becomes its URL, which the page shows as an embed card or a link. */
export function simplifyEmbed(element: HtmlElement): HtmlNode[] {
  const url = flattenElements([element])
    .map((node) => attribute(node, 'src').replace(/^\/\//, 'https://'))
    .find((src) => /^https?:/i.test(src))
  if (url === undefined) return element.children
  if (element.name === 'video' || element.name === 'audio')
    return [Object.assign(createElement(element.name), { attribs: { src: url } })]
  const hasLink = containsElement(element.children, 'a')
  return [createElement('p', createText(url)), ...(hasLink ? element.children : [])]
}
