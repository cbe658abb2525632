/** Writes captioned images. A plain caption is the image's title, and a formatted one needs HTML. */

import type { Node } from 'prosemirror-model'

import { findAttribute, readAttribute } from '../../shared/html-attributes.ts'
import { getAttributes } from '../schema.ts'
import { escapeAttribute, styles, type Style } from './escapes.ts'
import type { MappedTextBuilder } from './units.ts'
import { escapeTitle, formatImage, formatTarget, writeInline } from './write-inline.ts'

/** An emptied title keeps its quotation marks, because a co-author may be typing between them. */
const isTitled = (figure: Node): boolean =>
  figure.childCount > 0 || getAttributes(figure).spelling === '"'

const needsHtml = (figure: Node): boolean =>
  getAttributes(figure).spelling?.startsWith('<') === true ||
  figure.children.some(({ isText, marks }) => !isText || marks.length > 0)

/** @param needsTitle - without any title, the images would have no captions to type in. */
function writeTitledImage(
  output: MappedTextBuilder,
  figure: Node,
  style: Style,
  needsTitle: boolean,
): void {
  const { alt, src, href } = getAttributes(figure)
  const hasTitle = needsTitle || isTitled(figure)
  const image = formatImage({ alt, src, title: '' }, style).slice(0, -1)
  output.addSyntax(`${href && '['}${image}${hasTitle ? ' "' : ''}`)
  output.addUnit()
  for (const each of figure.textContent.split('')) output.addUnit(escapeTitle(each, style))
  output.addUnit()
  output.addSyntax(`${hasTitle ? '"' : ''})${href && formatTarget(href, '', style)}`)
}

function setAttribute(tag: string, name: string, value: string): string {
  if (readAttribute(tag, name) === value) return tag
  const old = findAttribute(tag, name)
  if (old) return tag.slice(0, old.from) + escapeAttribute(value) + tag.slice(old.to)
  return tag.replace(/ ?\/?>$/, (end) => ` ${name}="${escapeAttribute(value)}"${end}`)
}

/** The HTML before the caption. It keeps what the editor does not show, such as the image's width. */
function formatOpening(figure: Node, style: Style): string {
  const { src, alt, href, spelling } = getAttributes(figure)
  const source =
    (style === styles.plain && spelling !== '"' && spelling) || '<figure><img src="" alt="">'
  const keepsLink = readAttribute(source, 'href') === href
  return (keepsLink ? source : source.replace(/<\/?a\b[^<>]*>/g, '')).replace(
    /<img\s[^<>]*>/,
    (tag) => {
      const image = setAttribute(setAttribute(tag, 'src', src), 'alt', alt)
      return keepsLink || href === '' ? image : `<a href="${escapeAttribute(href)}">${image}</a>`
    },
  )
}

function writeHtmlFigure(
  output: MappedTextBuilder,
  figure: Node,
  prefix: string,
  style: Style,
): void {
  let opening = formatOpening(figure, style).replaceAll('\n', `\n${prefix}`)
  if (isTitled(figure) && !opening.includes('<figcaption')) opening += '<figcaption>'
  output.addSyntax(opening)
  output.addUnit()
  writeInline(output, figure, prefix, style)
  output.addUnit()
  output.addSyntax(`${opening.includes('<figcaption') ? '</figcaption>' : ''}</figure>`)
}

export function writeFigures(
  output: MappedTextBuilder,
  { children }: Node,
  prefix: string,
  style: Style,
): void {
  const isHtml = style >= styles.html || children.some(needsHtml)
  const isWrapped = isHtml && children.length > 1
  if (isWrapped) output.addSyntax('<div class="gallery">')
  for (const [index, figure] of children.entries()) {
    if (index > 0) output.addSyntax(`\n${prefix}`)
    if (isHtml) writeHtmlFigure(output, figure, prefix, style)
    else writeTitledImage(output, figure, style, index === 0 && !children.some(isTitled))
  }
  if (isWrapped) output.addSyntax('</div>')
}
