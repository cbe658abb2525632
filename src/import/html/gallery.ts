/**
 * Galleries of WordPress, its plugins and Ghost become one paragraph of pictures, each on its line.
 *
 *     <figure class="wp-block-gallery">      ![A](a.jpg "One")
 *       <figure><img>…</figure> …       ──▶  ![B](b.jpg)
 *     </figure>
 *
 * A gallery that contains other text than captions is converted like any other element. Tables are read here as well,
 * as some are a picture with its caption.
 */

import { destination, escapeMarkdown, titlePart } from './escape-markdown.ts'
import {
  attribute,
  childrenOf,
  isElement,
  isText,
  notText,
  openTag,
  rawText,
  writeHtml,
  hasContent,
  asElement,
  onlyOf,
  withAllBelow,
  blockNames,
  hasOnlyPicture,
} from './html-tree.ts'
import type { HtmlElement, HtmlNode } from './html-tree.ts'

const galleryClass =
  /(?:^|\s)(?:wp-block-gallery|blocks-gallery-grid|wp-block-jetpack-tiled-gallery|tiled-gallery|gallery|kg-gallery-container)(?=\s|$)/

interface GalleryPicture {
  readonly image: HtmlElement
  readonly link: HtmlElement | undefined
  readonly caption: readonly HtmlNode[]
}

export interface Gallery {
  readonly pictures: string
  /** Caption of the whole gallery. */
  readonly caption: readonly HtmlNode[]
}

/** @returns undefined if the element is not a gallery, or contains more than images and captions. */
export function galleryIn(node: HtmlElement): Gallery | undefined {
  if (!galleryClass.test(attribute(node, 'class'))) return undefined
  const shown: GalleryPicture[] = []
  const caption: HtmlNode[] = []
  if (!collect(childrenOf(node), shown, caption) || shown.length === 0) return undefined
  const isPlain = shown.every(({ caption: words }) => !words.some(hasLink))
  const pictures = isPlain
    ? shown.map(markdownOf).join('\n')
    : `<div class="gallery">${shown.map(htmlOf).join('')}</div>`
  return { pictures, caption }
}

/** @returns false where it finds anything but pictures and captions. */
function collect(
  nodes: readonly HtmlNode[],
  shown: GalleryPicture[],
  caption: HtmlNode[],
): boolean {
  return nodes.every((node) => {
    if (isText(node)) return node.data.trim() === ''
    if (!isElement(node) || notText.has(node.name) || node.name === 'br') return true
    if (node.name === 'figcaption') {
      caption.push(...childrenOf(node))
      return true
    }
    const only = pictureIn(node)
    if (only === undefined) return collect(childrenOf(node), shown, caption)
    shown.push(only)
    return true
  })
}

/** A picture with the link or figure around it; classic galleries use `<dl>` as figure. */
function pictureIn(node: HtmlElement): GalleryPicture | undefined {
  if (node.name === 'img') return { image: node, link: undefined, caption: [] }
  if (node.name === 'a') {
    const image = asElement(onlyOf(node.children), 'img')
    return image && { image, link: node, caption: [] }
  }
  if (!/^(?:figure|dl|li|div|dt|p)$/.test(node.name)) return undefined
  const words = node.children.filter((child) => asElement(child, 'figcaption', 'dd'))
  const only = onlyOf(node.children.filter((child) => !words.includes(child)))
  const found = only && isElement(only) ? pictureIn(only) : undefined
  if (found === undefined || words.length === 0) return found
  return { ...found, caption: words.flatMap(childrenOf) }
}

function hasLink(node: HtmlNode): boolean {
  return isElement(node) && (node.name === 'a' || childrenOf(node).some(hasLink))
}

/** @param caption - becomes the image's title. */
export function pictureMarkdown(image: HtmlElement, caption: readonly HtmlNode[]): string {
  const alt = escapeMarkdown(attribute(image, 'alt').replace(/\s+/g, ' ').trim())
  return `![${alt}](${destination(attribute(image, 'src'))}${titlePart(rawText(caption))})`
}

function markdownOf({ image, link, caption }: GalleryPicture): string {
  const picture = pictureMarkdown(image, caption)
  const href = link === undefined ? '' : attribute(link, 'href').trim()
  return href === '' ? picture : `[${picture}](${destination(href)})`
}

function htmlOf({ image, link, caption }: GalleryPicture): string {
  const picture = link === undefined ? openTag(image) : `${openTag(link)}${openTag(image)}</a>`
  const words = caption.length === 0 ? '' : `<figcaption>${writeHtml(caption)}</figcaption>`
  return `<figure>${picture}${words}</figure>`
}

/** @returns the cells of each row, or undefined if the table has merged cells, a caption or no rows. */
export function tableRows(table: HtmlElement): readonly (readonly HtmlElement[])[] | undefined {
  const rows: HtmlElement[][] = []
  const isCell = ({ name, attribs: { colspan = '', rowspan = '' } }: HtmlElement): boolean =>
    /^t[dh]$/.test(name) && /^1?$/.test(colspan) && /^1?$/.test(rowspan)
  const visit = (node: HtmlNode): boolean => {
    if (!isElement(node)) return !hasContent(node)
    if (/^(?:thead|tbody|tfoot)$/.test(node.name)) return node.children.every(visit)
    if (node.name !== 'tr') return node.name === 'colgroup' || node.name === 'col'
    const cells = node.children.filter(isElement)
    if (cells.length > 0) rows.push(cells)
    return cells.every(isCell)
  }
  return table.children.every(visit) && rows.length > 0 ? rows : undefined
}

/** Blogger and old editors write a captioned image as a two-row table. @returns whether the table was converted. */
export function turnIntoFigure(table: HtmlElement): boolean {
  const rows = tableRows(table) ?? []
  const [picture, words, other] = rows.flat()
  if (rows.length !== 2 || picture === undefined || words === undefined || other !== undefined)
    return false
  const isCaption = withAllBelow(words.children).every(
    ({ name }) => !blockNames.has(name) && name !== 'img',
  )
  if (!isCaption || !hasOnlyPicture(picture.children)) return false
  words.name = 'figcaption'
  table.name = 'figure'
  table.children = [...picture.children, words]
  return true
}
