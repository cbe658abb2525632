/**
 * Unwraps `<noscript>` fallbacks, because scripts in posts never run, and replaces emoji images with characters:
 *
 *     <noscript><img src="chart.png"></noscript>          ──▶  <img src="chart.png">
 *     <img class="emoji" alt="😀" src="…/1f600.svg">       ──▶  😀
 */

import { replaceEnclosed } from '../../../content/syntax/fences.ts'

/** @param html - HTML, or masked Markdown (`literals.ts`). */
export function applyFallbacks(html: string): string {
  const withEmoji = /emoji|smil/i.test(html)
    ? html.replace(/<img\b[^<>]{1,4000}>/gi, (tag) => emojiFromImage(tag) ?? tag)
    : html
  return /<noscript/i.test(withEmoji) ? withoutNoscript(withEmoji) : withEmoji
}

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

const mediaTag = /<(?:img|iframe|video|audio|source|embed)\b[^<>]{1,4000}>/gi

/** Drops fallbacks that duplicate a lazy-loaded image or contain only a tracking pixel. */
function withoutNoscript(html: string): string {
  const replaced = (replace: (inner: string) => string): string =>
    replaceEnclosed(html, /<noscript\b[^<>]{0,400}>/gi, '</noscript>', replace)
  const outside = new Set(
    (replaced(() => '').match(mediaTag) ?? []).flatMap((tag) =>
      Array.from(tag.matchAll(/=\s*["']([^"']*)/g), ([, value = '']) => value)
        .flatMap((value) => value.split(/,?\s+/))
        .map(baseFileName),
    ),
  )
  return replaced((inner) => {
    const media = (inner.match(mediaTag) ?? []).filter((tag) => !isTrackingPixel(tag))
    const isNew = media.some((tag) => !outside.has(baseFileName(readAttribute(tag, 'src'))))
    const isLink = media.length === 0 && /<a\s/i.test(inner) && !/javascript|<img/i.test(inner)
    return isNew || isLink ? inner : ''
  })
}

/** `https://a.example/sea-300x200.jpg?w=9` → `sea.jpg`, so that different sizes of an image compare equal. */
const baseFileName = (url: string): string =>
  url
    .replace(/[?#].*$/, '')
    .replace(/^.*\//, '')
    .replace(/-\d+x\d+(?=\.\w+$)/, '')

const isTrackingPixel = (tag: string): boolean =>
  /display:\s*none/.test(tag) ||
  ['width', 'height'].some((side) => /^[01]$/.test(readAttribute(tag, side)))
