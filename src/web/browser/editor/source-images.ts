/** Finds images in Markdown source. */

import { findEmbedCard } from '../../../content/markdown/embeds.ts'
import { codeRanges, isInside } from '../../../content/syntax/markdown-code.ts'
import { findAttribute } from '../shared/html-attributes.ts'
import { parseDestination } from '../shared/urls.ts'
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

/** Keeps the caption. The alt text and sizes go, because the author would not see that they are outdated. */
export function replaceImage(markdown: string, image: SourceImage, url: string): TextChange {
  const { from, to, destination } = image
  if (markdown[from] === '!') return { from, to: destination.to, insert: `![](${url}` }
  const caption = markdown.slice(from, to).indexOf('<figcaption')
  if (caption < 0) return { from, to, insert: `![](${url})` }
  return from + caption < destination.from
    ? { ...destination, insert: url }
    : { from, to: from + caption, insert: `<figure><img src="${url}" alt="">` }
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
