/** Lists what an HTML fragment shows. The content check applies this to both the source and the rendered post. */

import { describeElement } from '../../../content/syntax/render-result.ts'
import { readCodeBlock } from '../html/highlighted-code.ts'
import {
  blockNames,
  containsElement,
  flattenElements,
  isElement,
  isText,
  invisibleElements,
  parseHtml,
  type HtmlElement,
  type HtmlNode,
} from '../html/html-tree.ts'

export interface Content {
  /** All text, with a line break between blocks. */
  text: string
  /** The text outside code. */
  prose: string
  /** Alternative texts, captions and titles in attributes. */
  labels: string
  readonly links: string[]
  /** URLs of images, players, frames and scripts. */
  readonly media: string[]
  /** Elements that show something other than text or a URL, as the renderer's warnings name them. */
  readonly widgets: string[]
}

/** These scripts only decorate a quotation or link beside them, or show advertisements. */
export const decoratingScript: RegExp =
  /\/(?:widgets|embeds?|ei|platform|sdk|adsbygoogle)\.js|mathjax|katex|jquery/i

/** Emoji images, and the controls and previews that editors generate beside a link. */
const decorationClass =
  /emoji|wp-smiley|wp-block-file__button|kg-bookmark-(?:metadata|thumbnail)|kg-(?:audio|video)-player/

export function readContent(html: string): Content {
  const content: Content = { text: '', prose: '', labels: '', links: [], media: [], widgets: [] }
  const append = (text: string, isCode: boolean): void => {
    content.text += text
    if (!isCode) content.prose += text
  }
  const visit = (node: HtmlNode, isCode: boolean): void => {
    if (isText(node)) append(node.data, isCode)
    if (!isElement(node)) return
    const { name, attribs, children } = node
    if (decorationClass.test(attribs['class'] ?? '')) return
    if (isWidget(node)) content.widgets.push(describeElement(name))
    readAttributes(node, content)
    // The children of a player or frame are a fallback.
    if (invisibleElements.has(name) || /^(?:svg|math|audio|video|iframe|object)$/.test(name)) return
    // Line numbers and buttons are not content.
    const block = isCode ? undefined : readCodeBlock(node)
    const gap =
      blockNames.has(name) || name === 'br' ? '\n' : /^(?:su[pb]|img|code)$/.test(name) ? ' ' : ''
    append(gap, isCode)
    if (block) {
      append(block.code, true)
      for (const element of flattenElements(children))
        if (!element.attribs['href']?.startsWith('#')) readAttributes(element, content)
    } else for (const child of children) visit(child, isCode || name === 'code')
    append(gap, isCode)
  }
  const nodes = parseHtml(html)
  if (nodes === undefined) content.text = html.replace(/<[^<>]*>/g, ' ')
  for (const node of nodes ?? []) visit(node, false)
  return content
}

function isWidget(element: HtmlElement): boolean {
  const { name, attribs } = element
  if (name === 'script')
    return attribs['src'] === undefined && !/json|math/.test(attribs['type'] ?? '')
  return /^(?:svg|canvas|form)$/.test(name) && attribs['aria-hidden'] !== 'true' && !isIcon(element)
}

function isIcon({ attribs, parent }: HtmlElement): boolean {
  const isInControl = parent !== null && 'name' in parent && /^(?:a|button)$/.test(parent.name)
  return isInControl || /icon/.test(attribs['class'] ?? '')
}

function readAttributes({ name, attribs, children }: HtmlElement, content: Content): void {
  if (/^(?:source|track|link|meta|template)$/.test(name)) return
  const { href, url, alt = '', title = '', caption = '', width = '', poster = '' } = attribs
  const alternative = children.filter(isElement).find((child) => child.name === 'source')
  const source = attribs['src'] ?? attribs['data'] ?? alternative?.attribs['src']
  const isDecoration = /^[01]$/.test(width) || decoratingScript.test(source ?? '')
  if (isDecoration) return
  // The page may show a frame's fallback link instead of its URL.
  const hasFallbackLink = /^(?:iframe|object)$/.test(name) && containsElement(children, 'a')
  if (source !== undefined && !hasFallbackLink) content.media.push(source)
  // An external poster is reported as a removed element.
  if (/^\/(?!\/)/.test(poster)) content.media.push(poster)
  const link = href ?? url
  if (link !== undefined && (name !== 'a' || children.length > 0)) content.links.push(link)
  const labels = name === 'iframe' ? '' : `${alt}\n${title}\n${caption}`.trim()
  if (labels !== '') content.labels += `${labels}\n`
}
