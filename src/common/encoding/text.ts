/** String helpers: normalisation, search terms, URLs, email addresses, number formatting and HTML escaping. */

import { decodeHTMLStrict } from 'entities/decode'

/**
 * Normalises single-line input such as a title, tag, name or URL.
 *
 * Removes control characters and lone surrogates, collapses whitespace, and applies NFC so that strings that look the
 * same are equal.
 */
export function oneLine(text: string): string {
  return text
    .replace(/\p{Surrogate}|(?![\s\u0085])\p{Cc}/gu, '')
    .normalize('NFC')
    .replace(/[\s\u0085]+/g, ' ')
    .trim()
}

/** Converts line endings to LF, including the vertical tab that Word and PowerPoint use for line breaks. */
export function withPlainLineEnds(text: string): string {
  return text.replace(/\r\n?|\v/g, '\n')
}

/** Decodes percent escapes and `+`, one character per byte. Invalid escapes are left unchanged. */
export function unquote(text: string): string {
  return text
    .replaceAll('+', ' ')
    .replace(/%([0-9a-fA-F]{2})/g, (_, hex: string) =>
      String.fromCharCode(Number.parseInt(hex, 16)),
    )
}

export function upperFirst(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1)
}

/** Removes duplicates and empty strings. */
export function unique(texts: readonly string[]): string[] {
  return [...new Set(texts)].filter((text) => text !== '')
}

/** Splits and trims, dropping empty parts. */
export function trimmedParts(text: string, separator: string | RegExp): readonly string[] {
  return text
    .split(separator)
    .map((part) => part.trim())
    .filter((part) => part !== '')
}

/** Whether the text has no visible characters. Zero-width spaces and the braille blank count as invisible. */
export function isBlank(text: string): boolean {
  return !/[^\s\u2800\p{Cc}\p{Surrogate}\p{Default_Ignorable_Code_Point}]/u.test(text)
}

/** Splits a list filter query into normalised terms. */
export function parseSearchTerms(query: string): readonly string[] {
  return foldForSearch(query)
    .split(/\s+/)
    .filter((word) => word !== '')
}

/** @param words - the result of `parseSearchTerms`. */
export function containsAll(texts: readonly string[], words: readonly string[]): boolean {
  if (words.length === 0) return true
  const text = foldForSearch(texts.join('\n'))
  return words.every((word) => text.includes(word))
}

/** Removes case and accents, so that "zoe" matches "Zoë". */
function foldForSearch(text: string): string {
  return text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase()
}

/** Like `decodeURIComponent`, but returns undefined for an invalid escape. */
export function tryDecodeUri(text: string): string | undefined {
  try {
    return decodeURIComponent(text)
  } catch {
    return undefined
  }
}

/** Like `decodeURIComponent`, but returns invalid input unchanged. */
export function decodeUri(text: string): string {
  return tryDecodeUri(text) ?? text
}

export function parseUrl(text: string, base?: string | URL): URL | undefined {
  // Browsers run this too, and Safari has `URL.parse` only from version 18.
  try {
    return new URL(text, base)
  } catch {
    return undefined
  }
}

/** A URL without a scheme, such as `mara.example.org/about`. */
const withoutScheme =
  /^(?:[\p{L}\p{N}][\p{L}\p{M}\p{N}-]*\.)+\p{L}[\p{L}\p{M}\p{N}-]+(?::\d{1,5})?(?:[/?#]\S*)?$/u

/**
 * Returns an HTTP(S) URL, adding `https://` if it is missing. Returns undefined for anything else, e.g. `javascript:…`.
 */
export function normaliseWebUrl(input: string): string | undefined {
  const line = oneLine(input)
  // Many commenters give no URL, and letting `new URL` throw for each would cost 1% of an import's time.
  if (line === '') return undefined
  const absolute = line.replace(/^\/\//, 'https://')
  const text = withoutScheme.test(absolute) ? `https://${absolute}` : absolute
  const url = parseUrl(text)
  if (url === undefined) return undefined
  const { protocol, href } = url
  // defence: http-links-only
  if (protocol !== 'http:' && protocol !== 'https:') return undefined
  return /^https?:\/\/\S+$/i.test(text) ? text : href
}

/** Accepts an HTTP(S) URL or a site-relative path. */
export function normaliseUrlOrPath(input: string): string | undefined {
  return oneLine(input).startsWith('/')
    ? normaliseLocalPath(input)
    : normaliseWebUrl(oneLine(input))
}

/** Accepts only a site-relative path. */
export function normaliseLocalPath(input: string): string | undefined {
  const line = oneLine(input)
  // Reject protocol-relative URLs, which point to another host.
  return /^\/(?![/\\])\S*$/.test(line) ? line : undefined
}

export function isLoopback(host: string): boolean {
  return /^(?:127\.|::1$|localhost$)/.test(host)
}

/** A rough syntax check. Only sending an email proves that the address exists. */
export function isEmailAddress(text: string): boolean {
  return /^[^\s@\p{Cc}]+@[^\s@\p{Cc}]+$/u.test(text)
}

/** One mailbox at a domain, without quotes, comments or commas: a mailer would read those as other recipients. */
export function isPlainEmailAddress(text: string): boolean {
  const [, name = '', domain = ''] = /^([^@]{1,64})@([^@]{3,189})$/.exec(text) ?? []
  return (
    name.split('.').every((part) => /^[\p{L}\p{M}\p{N}#$&'*+/=?^_`{|}~-]+$/u.test(part)) &&
    /^[\p{L}\p{M}\p{N}-]+(?:\.[\p{L}\p{M}\p{N}-]+)+$/u.test(domain)
  )
}

/** Normalises an email address for comparison. */
export function normaliseEmail(email: string): string {
  return email.normalize('NFKC').trim().toLowerCase()
}

/** Quotes text with `> ` for an email, truncated to `charsMax`. */
export function quoteForEmail(text: string, charsMax: number): string {
  const shown = text.length > charsMax ? `${text.slice(0, charsMax).trimEnd()} …` : text.trim()
  return shown.replace(/^/gm, '> ')
}

/** Ascending by UTF-16 code units, the order of `<`: the same on every machine. */
export function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0
}

/** Sorts entries by key, in the order of `compareText`. */
export function sortedEntries<V>(
  entries: Iterable<readonly [string, V]>,
): (readonly [string, V])[] {
  return [...entries].sort(([a], [b]) => compareText(a, b))
}

/** Letters that Unicode normalisation does not split. */
const letters: Readonly<Record<string, string>> = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  ø: 'o',
  đ: 'd',
  ð: 'd',
  þ: 'th',
  ł: 'l',
  ħ: 'h',
  ı: 'i',
  ς: 'σ',
}
const foldedLetters = new RegExp(`[${Object.keys(letters).join('')}]`, 'g')

/** Accents and optional Hebrew and Arabic vowel points. In other scripts, combining marks change the word. */
const marks = /[\u0300-\u036f\u0591-\u05bd\u05bf\u05c1\u05c2\u064b-\u065f\u0670]/g

const outsideAscii = /[^\u0000-\u007f]/

/** @example fold('Ærøskøbing') // 'aeroskobing' */
export function fold(word: string): string {
  const lower = word.toLowerCase()
  if (!outsideAscii.test(lower)) return lower
  return lower
    .normalize('NFKD')
    .replace(marks, '')
    .normalize('NFKC')
    .replace(foldedLetters, (letter) => letters[letter] ?? letter)
}

/** `1234567` → `1,234,567`. */
export function formatInteger(count: number): string {
  return String(count).replace(/\B(?=(?:\d{3})+$)/g, ',')
}

/** `1 comment`, `2 comments`. */
export function pluralise(count: number, singular: string, plural = `${singular}s`): string {
  return `${formatInteger(count)} ${count === 1 ? singular : plural}`
}

/** `3.4 ms`, `12 ms`. */
export function formatMs(ms: number): string {
  return `${ms < 10 ? ms.toFixed(1) : Math.round(ms)} ms`
}

/** `a`, `a and b`, `a, b and c`. */
export function joinWithAnd(words: readonly string[]): string {
  if (words.length < 2) return words.join('')
  return `${words.slice(0, -1).join(', ')} and ${words.at(-1) ?? ''}`
}

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
}

/** Safe in element content and in quoted attributes. */
export function escapeHtml(text: string): string {
  return text.replace(/[&<>"']/g, (char) => entities[char] ?? char)
}

/** Decodes the character references that end in a semicolon. */
export function unescapeHtml(text: string): string {
  return decodeHTMLStrict(text)
}
