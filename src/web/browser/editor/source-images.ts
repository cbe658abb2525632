/** Finds images in Markdown source. */

import { escapeHtml, oneLine, unescapeHtml } from '../../../common/encoding/text.ts'
import { findEmbedCard } from '../../../content/markdown/embeds.ts'
import { codeRanges, isInside } from '../../../content/syntax/markdown-code.ts'
import { findAttribute, readAttribute } from '../shared/html-attributes.ts'
import { parseDestination, unescapeText } from '../shared/urls.ts'
import type { TextChange } from '../shared/text-change.ts'
import type { TextRange } from './body-view.ts'

export interface SourceImage extends TextRange {
  readonly url: string
  readonly destination: TextRange
}

const imagePattern =
  /(?<!\\)(!\[(?:\\.|\[[^[\]]*\]|[^[\]\\])*\]\()(<[^<>\n]*>|(?:\\.|\([^\s()]*\)|[^\s()\\])+)(?:\s+(?:"(?:\\.|[^"\\])*"|'[^']*'))?\)/g

/** An image tag, with its figure if that contains no other image. */
const htmlImagePattern =
  /(<figure\b(?:(?!<img|<\/?figure)[^])*)(<img\s[^<>]*>)(?:(?!<img|<\/?figure)[^])*<\/figure>|(?<!\\)<img\s[^<>]*>/g

function findHtmlImages(markdown: string): SourceImage[] {
  return [...markdown.matchAll(htmlImagePattern)].flatMap((match) => {
    const [source, opening = '', tag = source] = match
    const src = findAttribute(tag, 'src')
    const start = match.index + opening.length
    if (!src) return []
    const destination = { from: start + src.from, to: start + src.to }
    return { from: match.index, to: match.index + source.length, url: src.value, destination }
  })
}

/** Skips code and embeds. The blog uses the first image as the post's cover, wherever it is. */
export function findImages(markdown: string): SourceImage[] {
  const code = codeRanges(markdown)
  const images = Array.from(markdown.matchAll(imagePattern), (match) => {
    const [source, opening = '', destination = ''] = match
    const start = match.index + opening.length
    return {
      from: match.index,
      to: match.index + source.length,
      url: parseDestination(destination),
      destination: { from: start, to: start + destination.length },
    }
  })
  return [...images, ...findHtmlImages(markdown)]
    .filter(({ from, url }) => !isInside(code, from) && !findEmbedCard(url))
    .sort((a, b) => a.from - b.from)
}

export interface ImageTexts {
  readonly alt: string
  readonly caption: string
}

const captionPattern = /<figcaption\b[^<>]*>([^]*)<\/figcaption>/

/** The caption is plain text. */
export function readImageTexts(
  markdown: string,
  { from, to, destination }: SourceImage,
): ImageTexts {
  const source = markdown.slice(from, to)
  if (source.startsWith('!')) {
    const read = (text: string): string => unescapeHtml(unescapeText(text))
    const title = markdown.slice(destination.to, to).trim().slice(1, -2)
    return { alt: read(markdown.slice(from + 2, destination.from - 2)), caption: read(title) }
  }
  const caption = captionPattern.exec(source)?.[1] ?? ''
  return {
    alt: readAttribute(/<img\s[^<>]*>/.exec(source)?.[0] ?? '', 'alt'),
    caption: oneLine(unescapeHtml(caption.replace(/<[^<>]*>/g, ''))),
  }
}

/** An unchanged caption keeps its links and formatting. The sizes go, because they belong to the old file. */
export function replaceImage(
  markdown: string,
  image: SourceImage,
  url: string,
  { alt, caption }: ImageTexts,
): TextChange {
  const { from, to } = image
  const [html] = (markdown[from] === '<' && captionPattern.exec(markdown.slice(from, to))) || []
  if (html !== undefined && caption === readImageTexts(markdown, image).caption)
    return {
      from,
      to,
      insert: `<figure><img src="${url}" alt="${escapeHtml(alt)}">${html}</figure>`,
    }
  const title = caption && ` "${caption.replace(/["\\$`]/g, '\\$&')}"`
  return { from, to, insert: `![${alt.replace(/[[\]\\`$<]/g, '\\$&')}](${url}${title})` }
}

/** Also removes a link around the image, and its paragraph if nothing else is in it. */
export function removeImage(markdown: string, image: TextRange): TextChange {
  const linkEnd = markdown[image.from - 1] === '[' && /^\]\([^()]*\)/.exec(markdown.slice(image.to))
  const from = image.from - (linkEnd ? 1 : 0)
  const to = image.to + (linkEnd ? linkEnd[0].length : 0)
  const startsBlock = /^\n*$/.test(markdown.slice(Math.max(0, from - 2), from))
  const [breaks = ''] = (startsBlock && /^\n+/.exec(markdown.slice(to, to + 2))) || []
  return { from, to: to + breaks.length, insert: '' }
}
