/** Recognises an image with its caption, however a platform wraps the two. */

import { imageMarkdown } from './gallery.ts'
import {
  asElement,
  attribute,
  captionedImage,
  createElement,
  createText,
  getChildren,
  hasContent,
  hasOnlyImage,
  invisibleElements,
  isElement,
  isText,
  rawText,
  writeHtml,
  type HtmlElement,
  type HtmlNode,
} from './html-tree.ts'

/** WordPress's rendered captions, as in feeds, and those of Squarespace and of themes. */
const captionClass = /(?:^|\s)(?:wp-caption-text|(?:image-|photo-)?(?:caption|credit))(?=\s|$)/

const isCaption = (node: HtmlNode): boolean =>
  isElement(node) && (node.name === 'figcaption' || captionClass.test(attribute(node, 'class')))

/** Drops the elements that only lay out an image or a caption. */
function stripWrappers(nodes: readonly HtmlNode[]): readonly HtmlNode[] {
  return nodes.flatMap((node) => {
    if (!isElement(node)) return [node]
    if (/^(?:source|svg|button)$/.test(node.name) || invisibleElements.has(node.name)) return []
    const children = stripWrappers(node.children)
    if (/^(?:div|p)$/.test(node.name)) return [...children, ...createText(' ')]
    if (/^(?:span|picture)$/.test(node.name)) return children
    return [Object.assign(node.cloneNode(), { children })]
  })
}

/**
 * A plain caption becomes the image's title, and a formatted one stays HTML.
 *
 * @returns undefined unless the element consists of one image and its caption.
 */
export function renderCaptionedImage({ name, children }: HtmlElement): string | undefined {
  const captions = children.filter(isCaption)
  if (!/^(?:figure|div|p)$/.test(name) || rawText(captions).trim() === '') return undefined
  const body = stripWrappers(children.filter((child) => !isCaption(child))).filter(hasContent)
  if (!hasOnlyImage(body)) return undefined
  const caption = stripWrappers(captions.map((each) => createElement('p', [...getChildren(each)])))
  const image = asElement(body[0], 'img')
  return image !== undefined && caption.every(isText)
    ? imageMarkdown(image, caption)
    : captionedImage(writeHtml(body), writeHtml(caption))
}
