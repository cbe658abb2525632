/**
 * Approximates the shortcodes of plugins and page builders, keeping the text, links and images that readers saw:
 *
 *     [vc_row][vc_column]Words[/vc_column][/vc_row]          ──▶  Words
 *     [vc_custom_heading text="About us"]                    ──▶  <p><strong>About us</strong></p>
 *     [et_pb_button button_text="Buy" button_url="/shop"]    ──▶  a link
 *     [su_button url="/shop"]Buy[/su_button]                 ──▶  the same
 *     [su_quote cite="Ada"]Words[/su_quote]                  ──▶  a quotation, with its author
 *     [vc_single_image image="42"]                           ──▶  the picture
 *     [contact-form-7 id="7" title="Write to us"]            ──▶  (nothing)
 *
 * `[sic]` and `[x = 5]` are ordinary text.
 */

import { decodeUri } from '../../kernel/text.ts'
import { isPicture } from '../text/links.ts'
import { attributesOf, galleryHtml, pictureHtml, type FindPictures } from './shortcodes.ts'
import { replaceEnclosed } from '../text/fences.ts'

export interface PluginShortcodes {
  readonly html: string
  /** The names of the removed shortcodes. */
  readonly gone: readonly string[]
}

const tagSource = String.raw`(\[?)\[(\/?)([a-z][\w-]{1,40})((?:\s[^[\]]*)?)\/?\]`
const anyTag = new RegExp(tagSource, 'gi')
/** Adjacent tags indicate a layout. */
const runOfTags = new RegExp(String.raw`${tagSource}(?:\s{0,99}${tagSource})*`, 'gi')
/** Matches attribute values that contain brackets, which can safely become character references. */
const bracketsInside = /=(?:"[^"<>]*[[\]][^"<>]*"|'[^'<>]*[[\]][^'<>]*')/g
const rawHtml = /\[vc_raw_html[^[\]]*\]([\w+/=\s]*)\[\/vc_raw_html\]/g

/** `[woocommerce_cart]` as a whole paragraph. */
const loneTag =
  /(?:^|>|\n[ \t]{0,99}\n)[ \t]{0,99}\[([a-z][a-z\d]{0,40}[_-][\w-]{1,40})\](?=[ \t]{0,99}(?:$|<|\n[ \t]{0,99}(?:$|\n)))/gi
const closingTag = /\[\/([a-z][\w-]{1,40})\]/gi

const namesMax = 20
/** Longer content is not link text: the URL then belongs to a column or container. */
const linkCharsMax = 200
const titles = new Set(['title', 'heading', 'text', 'button_text', 'header'])
const furtherWords = new Set(['subtitle', 'sub_title', 'subheading', 'caption', 'description'])
const addresses = ['link', 'url', 'href', 'button_url', 'button_link', 'target_url', 'permalink']
const pictureNames = [
  ...['image', 'images', 'img', 'photo', 'photos', 'src', 'image_url', 'ids', 'include'],
  ...['image_id', 'image_ids', 'gallery_ids', 'attachment_id', 'attachment_ids', 'attachments'],
]
const speakers = ['cite', 'author', 'name', 'by', 'source', 'client_name', 'person']
/** The titles of these shortcodes are shown only in the editor. */
const untitled = /form|slider|menu|map|gallery|mailchimp/i

export function withoutPluginShortcodes(html: string, pictures: FindPictures): PluginShortcodes {
  const meant = new Set([
    // A gallery is still present at this point only if its images are missing.
    'gallery',
    ...[...html.matchAll(closingTag), ...html.matchAll(loneTag)].map(([, name = '']) => name),
  ])
  const gone = new Set<string>()
  /** A shortcode has attributes or a closing tag. Attributes of an HTML link inside brackets do not count. */
  const isMeant = (outer: string, name: string, rest: string): boolean =>
    outer === '' &&
    (meant.has(name) || /^[^<]*\s[\w-]+=["'“”″]|^(?:\s+[\w-]+=[^\s"']+)+[\s/]*$/.test(rest))
  const plain = html
    .replace(rawHtml, (_whole, packed: string) => unpacked(packed))
    .replace(bracketsInside, (value) => value.replace(/\[/g, '&#91;').replace(/\]/g, '&#93;'))
  const shown = withMeaning(plain).replace(runOfTags, (run: string) => {
    let removed = 0
    const words = run.replace(
      anyTag,
      (tag: string, outer: string, slash: string, name: string, rest: string) => {
        if (!isMeant(outer, name, rest)) return tag
        removed += 1
        if (gone.size < namesMax) gone.add(name)
        return slash === '' ? shortcodeHtml(name, attributesOf(rest), pictures) : ''
      },
    )
    if (removed === 0) return run
    return removed > 1 || words.includes('<p>') ? `\n\n${words.trim()}\n\n` : words
  })
  return { html: shown, gone: [...gone] }
}

const withWords = /\[([a-z][\w-]{1,40})(\s[^[\]]{1,4000})\]/gi

/** Converts enclosing shortcodes that represent a link or a quotation. */
function withMeaning(html: string): string {
  const closed = new Set(Array.from(html.matchAll(closingTag), ([, name]) => name))
  return replaceEnclosed(
    html,
    withWords,
    // Unclosed names share one terminator that never occurs, so it is searched for only once.
    ([, name = '']) => (closed.has(name) ? `[/${name}]` : '\u0000'),
    (inner, [, name = '', rest = '']) => {
      const words = inner.trim()
      const given = attributesOf(rest)
      const speaker = speakers.map((each) => given.get(each) ?? '').find((each) => each !== '')
      if (/quote|testimonial/i.test(name) && speaker !== undefined && !/\[\w/.test(words)) {
        return `\n\n<blockquote>${words}\n\n<cite>${speaker}</cite></blockquote>\n\n`
      }
      const address = addressIn(addresses.map((each) => given.get(each) ?? ''))
      const isLink = words !== '' && !/\[\w|\n\s*\n|<(?:a|p|div|h\d|ul|ol|table|img)\b/i.test(words)
      if (address === undefined || !isLink || words.length > linkCharsMax) return undefined
      return link(address, words)
    },
  )
}

function shortcodeHtml(
  name: string,
  attributes: ReadonlyMap<string, string>,
  pictures: FindPictures,
): string {
  const given = pictureNames.map((each) => attributes.get(each) ?? '')
  const ids = given.find((each) => /^\d+(?:\s*,\s*\d+)*$/.test(each))?.split(/\s*,\s*/) ?? []
  const url = given.find(isPicture)
  // NextGEN's image ids are not attachment ids.
  const attached = ids.length > 0 && !name.startsWith('ngg') ? pictures({ ids }) : []
  const images =
    url === undefined ? attached : [{ url, alt: attributes.get('alt') ?? '', caption: '' }]
  if (images.length > 1) return `\n\n${galleryHtml(images)}\n\n`
  const parts = images.map((each) => pictureHtml(each))
  if (untitled.test(name)) return paragraphs(parts)
  const address = addressIn(addresses.map((each) => attributes.get(each) ?? ''))
  for (const [key, value] of attributes) {
    // `title="true"` is a setting.
    if (!/[\p{L}\p{N}]/u.test(value) || /^(?:true|false|yes|no|on|off)$/i.test(value)) continue
    if (furtherWords.has(key)) parts.push(value)
    if (titles.has(key))
      parts.push(address === undefined ? `<strong>${value}</strong>` : link(address, value))
  }
  if (parts.length === 0) parts.push(playerOf(name, attributes, address))
  return paragraphs(parts)
}

/** Returns a bare URL, which is rendered as an embed. */
function playerOf(
  name: string,
  attributes: ReadonlyMap<string, string>,
  address: string | undefined,
): string {
  const [slides] = /^\d+/.exec(name === 'slideshare' ? (attributes.get('id') ?? '') : '') ?? []
  if (slides !== undefined) return `https://www.slideshare.net/slideshow/embed_code/${slides}`
  return address !== undefined && /^https?:/.test(address) ? address : ''
}

/** Both arguments are already HTML. */
const link = (address: string, words: string): string =>
  `<a href="${address.replace(/"/g, '&quot;')}">${words}</a>`

const paragraphs = (parts: readonly string[]): string =>
  parts.map((part) => (part === '' ? '' : `<p>${part}</p>\n`)).join('')

/** WPBakery writes `url:https%3A%2F%2Fa.example|title:Read|target:_blank`. */
function addressIn(values: readonly string[]): string | undefined {
  return values
    .map((value) => {
      const packed = /(?:^|\|)url:([^|]*)/.exec(value)?.[1]
      return packed === undefined ? value : decodeUri(packed)
    })
    .find((value) => /^(?:https?:\/|mailto:)?\/?[^\s/#]/i.test(value) && /[/:]/.test(value))
}

/** WPBakery URL-encodes raw HTML and then Base64-encodes it. */
function unpacked(text: string): string {
  const html = decodeUri(Buffer.from(text, 'base64').toString())
  return `\n\n${html}\n\n`
}
