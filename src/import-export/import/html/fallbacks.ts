/**
 * Unwraps `<noscript>` fallbacks, because scripts in posts never run, and replaces emoji images with characters:
 *
 *     <noscript><img src="chart.png"></noscript>          ──▶  <img src="chart.png">
 *     <img class="emoji" alt="😀" src="…/1f600.svg">       ──▶  😀
 */

import { unwrapNoscript } from '../../../content/syntax/lazy-images.ts'

/** @param html - HTML, or masked Markdown (`literals.ts`). */
export function applyFallbacks(html: string): string {
  const withEmoji = /emoji|smil/i.test(html)
    ? html.replace(/<img\b[^<>]{1,4000}>/gi, (tag) => emojiFromImage(tag) ?? tag)
    : html
  return unwrapNoscript(withEmoji, isLink)
}

/** Such a fallback leads to what the script would have shown, such as a poll. */
const isLink = (content: string): boolean =>
  /<a\s/i.test(content) && !/javascript|<(?:img|iframe|video|audio|embed)/i.test(content)

const readAttribute = (tag: string, name: string): string => {
  const [, double, single] =
    new RegExp(`\\s${name}\\s*=\\s*(?:"([^"]*)"|'([^']*)')`, 'i').exec(tag) ?? []
  return double ?? single ?? ''
}

/** WordPress, Twitter, GitHub, Google and forums name an emoji image after its code points. */
function emojiFromImage(tag: string): string | undefined {
  const source = readAttribute(tag, 'src')
  const isEmoji =
    /(?:^|\s)(?:emoji|g-emoji|twemoji|wp-smiley)(?:\s|$)/.test(readAttribute(tag, 'class')) ||
    /\/(?:images\/)?(?:core\/emoji|emoji|emoji\.php|twemoji|notoemoji|smilies|smileys)\//.test(
      source,
    )
  if (!isEmoji) return undefined
  const alt = readAttribute(tag, 'alt')
  if (/[^\x00-\x7f]/.test(alt)) return alt
  const [, codes] =
    /\/(?:emoji_u)?([\da-f]{4,5}(?:[-_][\da-f]{2,5})*)(?:\/\d+)?\.(?:svg|png|gif)/i.exec(source) ??
    []
  const chars = codes?.split(/[-_]/).map((code) => String.fromCodePoint(Number.parseInt(code, 16)))
  return chars?.join('') ?? (alt === '' ? undefined : alt)
}
