/** Writes an image whose caption is Markdown, as in shortcodes and front matter. */

import { Marked } from 'marked'

import { oneLine } from '../../../common/encoding/text.ts'
import { escapeAttribute, imageHtml } from './escape-html.ts'
import { captionedImage } from './html-tree.ts'
import { markdownLink } from '../text/links.ts'

interface Figure {
  readonly source: string
  readonly alt: string
  readonly caption: string
  readonly link?: string | undefined
}

/** marked takes quadratic time. */
const captionCharsMax = 1_000
/** Code, formulas, reference links, template tags and placeholders (`literals.ts`) work only outside an HTML block. */
const needsMarkdown = /[`${\p{Cc}]|\]\[|\[\^|\\[([]/u

/** A plain caption becomes the image's title, and a formatted one HTML. The result must be a block of its own. */
export function figureMarkdown({ source, alt, link, ...figure }: Figure): string {
  const caption = figure.caption.replace(/\s+/g, ' ').trim()
  const isPlain = !/\]\(|[*_`<]/.test(caption)
  if (!isPlain && caption.length <= captionCharsMax && !needsMarkdown.test(caption)) {
    const image = imageHtml(source, oneLine(alt))
    return captionedImage(
      link ? `<a href="${escapeAttribute(link)}">${image}</a>` : image,
      new Marked().parseInline(caption, { async: false, gfm: false }),
    )
  }
  const image = `!${markdownLink(alt.replace(/\s+/g, ' '), source, isPlain ? caption : '')}`
  const linked = link ? `[${image}](<${link.replace(/[<>\n]/g, '')}>)` : image
  return isPlain ? linked : `${linked}\n\n*${caption}*`
}
