/** Reads captioned images: a paragraph of images with titles, or `<figure>` elements. */

import type { Token, Tokens } from 'marked'
import type { Node } from 'prosemirror-model'

import { unescapeHtml } from '../../../../common/encoding/text.ts'
import { findEmbedCard } from '../../../../content/markdown/embeds.ts'
import { collectImages } from '../../../../content/markdown/linked-images.ts'
import { readAttribute } from '../../shared/html-attributes.ts'
import { nodes, schema } from '../schema.ts'
import { hasMask } from './lex.ts'
import { readInline } from './read-inline.ts'
import { UnsupportedSyntax, type Scanner } from './scanner.ts'

const titleUnit = /\\[!-/:-@[-`{-~]|[^]/g

/**
 * Splits an image's source around its title.
 * @returns undefined if the title is in a link definition.
 */
function splitAtTitle({ raw, title }: Tokens.Image) {
  const units = raw.match(titleUnit) ?? []
  const [closing = ''] = (title ? /["')]\s*\)$/ : /(?<=\s")"\)$|.$/).exec(raw) ?? []
  const end = units.length - closing.length
  const start = end - (title?.length ?? 0)
  const caption = units.slice(start, end)
  if (caption.map((unit) => unit.at(-1)).join('') !== (title ?? '')) return undefined
  return { opening: units.slice(0, start).join(''), caption, closing }
}

/** @returns undefined unless the paragraph consists of images, of which one has a title. It may be empty: `""`. */
export function readTitledImages(scanner: Scanner, tokens: readonly Token[]): Node | undefined {
  const images = collectImages(tokens)
  const figures = images.flatMap(({ image, link }) => {
    const parts = splitAtTitle(image)
    return parts && image.href !== '' && !findEmbedCard(image.href) ? { image, link, ...parts } : []
  })
  if (figures.length < images.length || figures.every(({ closing }) => closing.length < 2))
    return undefined
  if (tokens.some(({ type, raw }) => type === 'spanAttributes' || hasMask(raw))) return undefined
  const content = figures.map(({ image, link, opening, caption, closing }) => {
    scanner.skip(opening)
    scanner.addUnit()
    for (const unit of caption) scanner.readUnit(unit)
    scanner.addUnit()
    scanner.skip(closing + (link?.raw.slice(image.raw.length + 1) ?? ''))
    return nodes.figure.create(
      {
        src: image.href,
        alt: unescapeHtml(image.text),
        href: link?.href ?? '',
        spelling: closing.length > 1 ? '"' : null,
      },
      image.title ? schema.text(image.title.replace(/[\t\n]/g, ' ')) : null,
    )
  })
  return nodes.gallery.create(null, content)
}

/** What platforms put around an image: a link, layout, alternative sources and icons. */
const wrappers = String.raw`(?:\s*</?(?:a|div|p|span|picture|source|br|button|svg|g|path|(?:poly)?line)\b[^<>]*>)*\s*`
const figurePattern = new RegExp(
  String.raw`\s*(<figure\b[^<>]*>(${wrappers})(<img\s[^<>]*>)${wrappers})(?:(<figcaption\b[^<>]*>(?:\s*<p>|\n\s*(?!\s))?)((?:(?!</?fig)[^])*)</figcaption>\s*)?</figure>`,
  'gy',
)
const galleryPattern = /^<div class="gallery">([^]*)<\/div>$/
/** The end of a paragraph around the whole caption, or the last line break of indented HTML. */
const captionEnd = /(?:<\/p>\s*|\n[ \t]*)$/

/** On the page, the end of a span also ends any format that began inside it. */
function hasFormatAcrossSpan(html: string): boolean {
  const open: string[] = []
  for (const [, slash, name = ''] of html.matchAll(/<(\/?)(?!(?:w?br|img)\b)([a-z]+)/gi)) {
    if (slash === '') open.push(name)
    else if (open.pop() !== name && name === 'span') return true
  }
  return false
}

function readCaption(scanner: Scanner, caption: string): Node[] {
  if (/<\/?(?:p|div|[ou]l|h\d|pre|table|blockquote)\b/.test(caption)) throw new UnsupportedSyntax()
  // Ghost puts all text into spans, which have no effect without their attributes.
  const skipsSpans = !/<span\s/.test(caption) && !hasFormatAcrossSpan(caption)
  const tokens = caption.split(/(<[a-z/!][^<>]*>)/i).map((raw, index) => {
    if (skipsSpans && /^<\/?span>$/.test(raw)) return { type: 'wrapper', raw }
    return { type: index % 2 === 0 ? 'text' : 'html', raw }
  })
  scanner.addUnit()
  const content = readInline(scanner, tokens, true)
  scanner.addUnit()
  return content
}

/** @throws UnsupportedSyntax unless the HTML is one figure of an image, or a gallery of them. */
export function readHtmlFigures(scanner: Scanner, html: string): Node {
  const inner = galleryPattern.exec(html)?.[1]?.trim() ?? html
  const matches = [...inner.matchAll(figurePattern)].slice(0, inner === html ? 1 : undefined)
  if (inner === '' || matches.map(([source]) => source).join('') !== inner)
    throw new UnsupportedSyntax()
  scanner.skip(html.slice(0, html.indexOf(inner)))
  const content = matches.map((match) => {
    const [source, start = '', beforeImage = '', image = '', opening = '', rest = ''] = match
    const caption = rest.replace(captionEnd, '')
    const spelling = start + opening
    const src = readAttribute(image, 'src')
    if (src === '' || hasMask(spelling)) throw new UnsupportedSyntax()
    scanner.skip(spelling)
    const figure = nodes.figure.create(
      { src, alt: readAttribute(image, 'alt'), href: readAttribute(beforeImage, 'href'), spelling },
      readCaption(scanner, caption),
    )
    scanner.skip(source.trim().slice(spelling.length + caption.length))
    return figure
  })
  scanner.skip(html.slice(html.indexOf(inner) + inner.length))
  return nodes.gallery.create(null, content)
}
