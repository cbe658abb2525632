/** The editor and the importers put a featured image at the start of the body. An image further down belongs to the text. */

import { unescapeHtml } from '../../../common/encoding/text.ts'
import { resolvePostLink } from '../../../content/markdown/html-fragments.ts'

/** `html` is the whole block, with any link and sizes. It and `caption` are sanitised HTML, and `alt` is plain text. */
export type FeaturedImage = Readonly<
  Record<'url' | 'alt' | 'caption' | 'html', string> & Record<'width' | 'height', number | null>
>

/** A block with only one image, which may be a link, and its caption. */
const leadingImage = new RegExp(
  [
    String.raw`^\s*<(p|figure)(?: [^>]*)?>\s*(?:<(?:a|picture|source)(?: [^>]*)?>\s*)*`,
    String.raw`<img [^>]*>\s*(?:</(?:a|picture)>\s*)*`,
    String.raw`(?:<figcaption[^>]*>((?:(?!</?fig).)*?)</figcaption>\s*)?</\1>\s*`,
  ].join(''),
  's',
)

export const resolveImageUrl = ({ url }: FeaturedImage, postUrl: string): string =>
  resolvePostLink(url, postUrl)?.href ?? url

/** @param html - a rendered body. Its URLs are not resolved. */
export function splitFeaturedImage(html: string): {
  readonly image: FeaturedImage | null
  readonly remainingHtml: string
} {
  const [block = '', , caption = ''] = leadingImage.exec(html) ?? []
  const [tag = ''] = /<img [^>]*>/.exec(block) ?? []
  const [url = '', alt = ''] = [/ src="([^"]*)"/, / alt="([^"]*)"/].map((attribute) =>
    unescapeHtml(attribute.exec(tag)?.[1] ?? ''),
  )
  if (url === '' || url.startsWith('data:')) return { image: null, remainingHtml: html }
  const [width = null, height = null] = [/ width="(\d{1,9})"/, / height="(\d{1,9})"/].map(
    (attribute) => Number(attribute.exec(tag)?.[1]) || null,
  )
  return {
    image: { url, alt, width, height, caption: caption.trim(), html: block.trim() },
    remainingHtml: html.slice(block.length),
  }
}
