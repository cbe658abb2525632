/**
 * Prepares iframes, objects and players for `sanitize.ts`. The result is not safe yet.
 *
 *     <iframe src="…/player/7"><a href="…/album/tides">Tides</a></iframe>  ──▶  the link "Tides"
 *     <video><source src="a.mp4">Not supported.</video>                    ──▶  <video src="a.mp4"></video>
 */

import { escapeHtml, oneLine, unescapeHtml } from '../../common/encoding/text.ts'
import { findEmbedCard } from './embeds.ts'

const embedElement =
  /<(iframe|object|video|audio)(\s[^<>]*)?(?<!\/)>((?:(?!<\/?\1\b)[^]){1,4000})<\/\1\s*>/gi
const sourceAttribute = /<source\b[^<>]*?(\ssrc=(?:"[^"<>]*"|'[^'<>]*'))/i
const webLink =
  /<a\s[^<>]*?\bhref=["']?((?:https?:\/)?\/[^\s"'<>]*)(?:[\s"'][^<>]*)?>(?:(?!<a\s).)*?<\/a>/gis
const homePage = /^(?:https?:)?\/\/[^/?]+\/?$/i
/** A message about the reader's browser, or a placeholder such as "Loading…". */
const browserNotice =
  /\b(?:your|this|unsupported) (?:web )?browser|\biframes?\b|\b(?:no|inline) frames|\b(?:get|install|requires?) (?:adobe )?flash|\bnot support|\b(?:enable|requires?) javascript|^loading$|^.{0,20}(?:…|\.{3})$/i

const toText = (html: string): string => oneLine(unescapeHtml(html.replace(/<[^<>]*>/g, ''))).trim()

/** An embed without a card is shown as its fallback content, which names it better than its URL does. */
function replaceFrame(name: string, attributes: string, content: string): string | undefined {
  const [, url] = /\s(?:src|data)\s*=\s*["']?([^\s"']+)/i.exec(attributes) ?? []
  if (url === undefined) return name === 'iframe' ? content : undefined
  const frame = `<${name}${attributes}></${name}>`
  const text = toText(content)
  if (text === '' || findEmbedCard(unescapeHtml(url)) !== undefined) return frame
  const isNotice = browserNotice.test(text)
  const links = [...content.matchAll(webLink)].filter(([link]) => toText(link) !== '')
  // The first of two attributes with the same name applies.
  if (links.length === 0)
    return isNotice ? frame : `<${name} title="${escapeHtml(text)}"${attributes}></${name}>`
  const shown = isNotice ? links.map(([link]) => link).join(' ') : content.trim()
  // A link to the provider does not lead to the content.
  if (links.every(([, href = '']) => homePage.test(href))) return `${frame} ${shown}`
  return shown === links[0]?.[0] ? `<a class="embed"${shown.slice(2)}` : shown
}

function replacePlayer(name: string, attributes: string, content: string): string | undefined {
  const source = /\ssrc=/i.test(attributes) ? '' : sourceAttribute.exec(content)?.[1]
  // Tracks are removed later, with a warning.
  const tracks = content.match(/<track\s[^<>=]*=[^<>]*>/gi)?.join('') ?? ''
  return source === undefined ? undefined : `<${name}${attributes}${source}>${tracks}</${name}>`
}

/** Whether an iframe or object has fallback text that the page may not show. */
export function hasDroppedFallback(html: string): boolean {
  return [...html.matchAll(embedElement)].some(
    ([, tag = '', attributes = '', content = '']) =>
      toText(content) !== '' &&
      replaceFrame(tag.toLowerCase(), attributes, content)?.includes(content.trim()) !== true,
  )
}

export function resolveFallbacks(html: string): string {
  return html.replace(
    embedElement,
    (match, tag: string, attributes: string | undefined, content: string) => {
      const name = tag.toLowerCase()
      const replace = name === 'video' || name === 'audio' ? replacePlayer : replaceFrame
      return replace(name, attributes ?? '', content) ?? match
    },
  )
}
