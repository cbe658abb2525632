/**
 * Approximates the shortcodes of plugins and page builders, keeping the text, links and images that readers saw:
 *
 *     [vc_row][vc_column]Words[/vc_column][/vc_row]          ──▶  Words
 *     [vc_custom_heading text="About us"]                    ──▶  <p><strong>About us</strong></p>
 *     [et_pb_button button_text="Buy" button_url="/shop"]    ──▶  a link
 *     [su_button url="/shop"]Buy[/su_button]                 ──▶  the same
 *     [su_quote cite="Ada"]Words[/su_quote]                  ──▶  a quotation, with its author
 *     [vc_single_image image="42"]                           ──▶  the image
 *     [contact-form-7 id="7" title="Write to us"]            ──▶  (nothing)
 *
 * `[sic]` and `[x = 5]` are ordinary text.
 */

import { decodeUri } from '../../../common/encoding/text.ts'
import { isImagePath } from '../text/links.ts'
import { parseAttributes, galleryHtml, imageTag, type FindImages } from './shortcodes.ts'
import { replaceEnclosed } from '../../../content/syntax/fences.ts'

export interface PluginShortcodes {
  readonly html: string
  readonly removedNames: readonly string[]
}

const tagSource = String.raw`(\[?)\[(\/?)([a-z][\w-]{1,40})((?:\s[^[\]]*)?)\/?\]`
const anyTag = new RegExp(tagSource, 'gi')
/** Adjacent tags indicate a layout. */
const runOfTags = new RegExp(String.raw`${tagSource}(?:\s{0,99}${tagSource})*`, 'gi')
/** Matches attribute values that contain brackets, which can safely become character references. */
const bracketsInside = /=(?:"[^"<>[\]]*[[\]][^"<>]*"|'[^'<>[\]]*[[\]][^'<>]*')/g
const rawHtml = /\[vc_raw_html[^[\]]*\]([\w+/=\s]*)\[\/vc_raw_html\]/g

/** `[woocommerce_cart]` as a whole paragraph. */
const loneTag =
  /(?:^|>|\n[ \t]{0,99}\n)[ \t]{0,99}\[([a-z][a-z\d]{0,40}[_-][\w-]{1,40})\](?=[ \t]{0,99}(?:$|<|\n[ \t]{0,99}(?:$|\n)))/gi
const closingTag = /\[\/([a-z][\w-]{1,40})\]/gi

const namesMax = 20
/** Longer content is not link text: the URL then belongs to a column or container. */
const linkCharsMax = 200
const titleAttributes = new Set(['title', 'heading', 'text', 'button_text', 'header'])
const textAttributes = new Set(['subtitle', 'sub_title', 'subheading', 'caption', 'description'])
const urlAttributes = [
  'link',
  'url',
  'href',
  'button_url',
  'button_link',
  'target_url',
  'permalink',
]
const imageAttributes = [
  ...['image', 'images', 'img', 'photo', 'photos', 'src', 'image_url', 'ids', 'include'],
  ...['image_id', 'image_ids', 'gallery_ids', 'attachment_id', 'attachment_ids', 'attachments'],
]
const authorAttributes = ['cite', 'author', 'name', 'by', 'source', 'client_name', 'person']
/** The titles of these shortcodes are shown only in the editor. */
const untitled = /form|slider|menu|map|gallery|mailchimp/i

export function convertPluginShortcodes(html: string, findImages: FindImages): PluginShortcodes {
  const shortcodeNames = new Set([
    // A gallery is still present at this point only if its images are missing.
    'gallery',
    ...[...html.matchAll(closingTag), ...html.matchAll(loneTag)].map(([, name = '']) => name),
  ])
  const removedNames = new Set<string>()
  /** A shortcode has attributes or a closing tag. Attributes of an HTML link inside brackets do not count. */
  const isShortcode = (outer: string, name: string, rest: string): boolean =>
    outer === '' &&
    (shortcodeNames.has(name) ||
      /^[^<]*\s[\w-]+=["'“”″]|^(?:\s+[\w-]+=[^\s"']+)+(?:\s[\s/]*)?$/.test(rest))
  const plain = html
    .replace(rawHtml, (_match, encoded: string) => decodeRawHtml(encoded))
    .replace(bracketsInside, (value) => value.replace(/\[/g, '&#91;').replace(/\]/g, '&#93;'))
  const rendered = convertLinksAndQuotes(plain).replace(runOfTags, (run: string) => {
    let removed = 0
    const content = run.replace(
      anyTag,
      (tag: string, outer: string, slash: string, name: string, rest: string) => {
        if (!isShortcode(outer, name, rest)) return tag
        removed += 1
        if (removedNames.size < namesMax) removedNames.add(name)
        return slash === '' ? shortcodeHtml(name, parseAttributes(rest), findImages) : ''
      },
    )
    if (removed === 0) return run
    return removed > 1 || content.includes('<p>') ? `\n\n${content.trim()}\n\n` : content
  })
  return { html: rendered, removedNames: [...removedNames] }
}

const tagWithAttributes = /\[([a-z][\w-]{1,40})(\s[^[\]]{1,4000})\]/gi

/** Converts enclosing shortcodes that represent a link or a quotation. */
function convertLinksAndQuotes(html: string): string {
  const closed = new Set(Array.from(html.matchAll(closingTag), ([, name]) => name))
  return replaceEnclosed(
    html,
    tagWithAttributes,
    // Unclosed names share one terminator that never occurs, so it is searched for only once.
    ([, name = '']) => (closed.has(name) ? `[/${name}]` : '\u0000'),
    (inner, [, name = '', rest = '']) => {
      const content = inner.trim()
      const values = parseAttributes(rest)
      const speaker = authorAttributes
        .map((item) => values.get(item) ?? '')
        .find((item) => item !== '')
      if (/quote|testimonial/i.test(name) && speaker !== undefined && !/\[\w/.test(content)) {
        return `\n\n<blockquote>${content}\n\n<cite>${speaker}</cite></blockquote>\n\n`
      }
      const url = findUrl(urlAttributes.map((item) => values.get(item) ?? ''))
      const isLink =
        content !== '' && !/\[\w|\n\s*\n|<(?:a|p|div|h\d|ul|ol|table|img)\b/i.test(content)
      if (url === undefined || !isLink || content.length > linkCharsMax) return undefined
      return link(url, content)
    },
  )
}

function shortcodeHtml(
  name: string,
  attributes: ReadonlyMap<string, string>,
  findImages: FindImages,
): string {
  const values = imageAttributes.map((item) => attributes.get(item) ?? '')
  const ids = values.find((item) => /^\d+(?:\s*,\s*\d+)*$/.test(item))?.split(/\s*,\s*/) ?? []
  const url = values.find(isImagePath)
  // NextGEN's image ids are not attachment ids.
  const attached = ids.length > 0 && !name.startsWith('ngg') ? findImages({ ids }) : []
  const images =
    url === undefined ? attached : [{ url, alt: attributes.get('alt') ?? '', caption: '' }]
  if (images.length > 1) return `\n\n${galleryHtml(images)}\n\n`
  const parts = images.map((item) => imageTag(item))
  if (untitled.test(name)) return paragraphs(parts)
  const href = findUrl(urlAttributes.map((item) => attributes.get(item) ?? ''))
  for (const [key, value] of attributes) {
    // `title="true"` is a setting.
    if (!/[\p{L}\p{N}]/u.test(value) || /^(?:true|false|yes|no|on|off)$/i.test(value)) continue
    if (textAttributes.has(key)) parts.push(value)
    if (titleAttributes.has(key))
      parts.push(href === undefined ? `<strong>${value}</strong>` : link(href, value))
  }
  if (parts.length === 0) parts.push(findEmbedUrl(name, attributes, href))
  return paragraphs(parts)
}

/** Returns a bare URL, which is rendered as an embed. */
function findEmbedUrl(
  name: string,
  attributes: ReadonlyMap<string, string>,
  url: string | undefined,
): string {
  const [slides] = /^\d+/.exec(name === 'slideshare' ? (attributes.get('id') ?? '') : '') ?? []
  if (slides !== undefined) return `https://www.slideshare.net/slideshow/embed_code/${slides}`
  return url !== undefined && /^https?:/.test(url) ? url : ''
}

/** Both arguments are already HTML. */
const link = (url: string, content: string): string =>
  `<a href="${url.replace(/"/g, '&quot;')}">${content}</a>`

const paragraphs = (parts: readonly string[]): string =>
  parts.map((part) => (part === '' ? '' : `<p>${part}</p>\n`)).join('')

/** WPBakery writes `url:https%3A%2F%2Fa.example|title:Read|target:_blank`. */
function findUrl(values: readonly string[]): string | undefined {
  return values
    .map((value) => {
      const encoded = /(?:^|\|)url:([^|]*)/.exec(value)?.[1]
      return encoded === undefined ? value : decodeUri(encoded)
    })
    .find((value) => /^(?:https?:\/|mailto:)?\/?[^\s/#]/i.test(value) && /[/:]/.test(value))
}

/** WPBakery URL-encodes raw HTML and then Base64-encodes it. */
function decodeRawHtml(text: string): string {
  const html = decodeUri(Buffer.from(text, 'base64').toString())
  return `\n\n${html}\n\n`
}
