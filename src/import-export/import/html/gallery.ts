/**
 * Galleries of WordPress, its plugins and Ghost become one paragraph of images, each on its line.
 *
 *     <figure class="wp-block-gallery">      ![A](a.jpg "One")
 *       <figure><img>…</figure> …       ──▶  ![B](b.jpg)
 *     </figure>
 *
 * A gallery that contains other text than captions is converted like any other element. Tables are read here as well,
 * as some are an image with its caption.
 */

import {
  formatDestination,
  escapeMarkdown,
  protectBrackets,
  titlePart,
} from '../../../content/syntax/escape-markdown.ts'
import {
  attribute,
  getChildren,
  isElement,
  isText,
  invisibleElements,
  openTag,
  rawText,
  writeHtml,
  hasContent,
  asElement,
  soleNode,
  flattenElements,
  blockNames,
  hasOnlyImage,
  type HtmlElement,
  type HtmlNode,
} from './html-tree.ts'

const galleryClass =
  /(?:^|\s)(?:wp-block-gallery|blocks-gallery-grid|wp-block-jetpack-tiled-gallery|tiled-gallery|gallery|kg-gallery-container)(?=\s|$)/

interface GalleryItem {
  readonly image: HtmlElement
  readonly link: HtmlElement | undefined
  readonly caption: readonly HtmlNode[]
}

export interface Gallery {
  readonly images: string
  /** Caption of the whole gallery. */
  readonly caption: readonly HtmlNode[]
}

/** @returns undefined if the element is not a gallery, or contains more than images and captions. */
export function parseGallery(node: HtmlElement): Gallery | undefined {
  if (!galleryClass.test(attribute(node, 'class'))) return undefined
  const items: GalleryItem[] = []
  const caption: HtmlNode[] = []
  if (!collect(getChildren(node), items, caption) || items.length === 0) return undefined
  const isPlain = items.every(({ caption: captionContent }) => !captionContent.some(hasFormatting))
  const images = isPlain
    ? items.map(itemToMarkdown).join('\n')
    : `<div class="gallery">${items.map(itemToHtml).join('')}</div>`
  return { images, caption }
}

/** @returns false if it finds anything but images and captions. */
function collect(nodes: readonly HtmlNode[], items: GalleryItem[], caption: HtmlNode[]): boolean {
  return nodes.every((node) => {
    if (isText(node)) return node.data.trim() === ''
    if (!isElement(node) || invisibleElements.has(node.name) || node.name === 'br') return true
    if (node.name === 'figcaption') {
      caption.push(...getChildren(node))
      return true
    }
    const only = parseItem(node)
    if (only === undefined) return collect(getChildren(node), items, caption)
    items.push(only)
    return true
  })
}

/** An image with the link or figure around it; classic galleries use `<dl>` as figure. */
function parseItem(node: HtmlElement): GalleryItem | undefined {
  if (node.name === 'img') return { image: node, link: undefined, caption: [] }
  if (node.name === 'a') {
    const image = asElement(soleNode(node.children), 'img')
    return image && { image, link: node, caption: [] }
  }
  if (!/^(?:figure|dl|li|div|dt|p)$/.test(node.name)) return undefined
  const captionContent = node.children.filter((child) => asElement(child, 'figcaption', 'dd'))
  const only = soleNode(node.children.filter((child) => !captionContent.includes(child)))
  const found = only && isElement(only) ? parseItem(only) : undefined
  if (found === undefined || captionContent.length === 0) return found
  return { ...found, caption: captionContent.flatMap(getChildren) }
}

function hasFormatting(node: HtmlNode): boolean {
  return (
    isElement(node) &&
    (!/^(?:span|p|div)$/.test(node.name) || getChildren(node).some(hasFormatting))
  )
}

/** @param caption - becomes the image's title. */
export function imageMarkdown(image: HtmlElement, caption: readonly HtmlNode[]): string {
  const alt = escapeMarkdown(attribute(image, 'alt').replace(/\s+/g, ' ').trim())
  return `![${protectBrackets(alt)}](${formatDestination(attribute(image, 'src'))}${titlePart(rawText(caption))})`
}

function itemToMarkdown({ image, link, caption }: GalleryItem): string {
  const markdown = imageMarkdown(image, caption)
  const href = link === undefined ? '' : attribute(link, 'href').trim()
  return href === '' ? markdown : `[${markdown}](${formatDestination(href)})`
}

function itemToHtml({ image, link, caption }: GalleryItem): string {
  const html = link === undefined ? openTag(image) : `${openTag(link)}${openTag(image)}</a>`
  const captionContent =
    caption.length === 0 ? '' : `<figcaption>${writeHtml(caption)}</figcaption>`
  return `<figure>${html}${captionContent}</figure>`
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

/**
 * Blogger and old editors write a captioned image as a two-row table.
 * @returns whether the table was converted.
 */
export function turnIntoFigure(table: HtmlElement): boolean {
  const rows = tableRows(table) ?? []
  const [image, captionContent, other] = rows.flat()
  if (
    rows.length !== 2 ||
    image === undefined ||
    captionContent === undefined ||
    other !== undefined
  )
    return false
  const isCaption = flattenElements(captionContent.children).every(
    ({ name }) => !blockNames.has(name) && name !== 'img',
  )
  if (!isCaption || !hasOnlyImage(image.children)) return false
  captionContent.name = 'figcaption'
  table.name = 'figure'
  table.children = [...image.children, captionContent]
  return true
}
