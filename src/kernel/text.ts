/** Plain texts: lines as people type them, words to search for, addresses, numbers in words, and escaping for HTML. */

import { decodeHTMLStrict } from 'entities/decode'

/**
 * Tidies a text of one line: a title, tag, name or address.
 *
 * Removes control characters and lone surrogates, makes line breaks and runs of blanks one space, and composes letters
 * (NFC), so that texts that look the same are equal.
 */
export function oneLine(text: string): string {
  return text
    .replace(/\p{Surrogate}|(?![\s\u0085])\p{Cc}/gu, '')
    .normalize('NFC')
    .replace(/[\s\u0085]+/g, ' ')
    .trim()
}

/** Each line ends with a line feed. A vertical tab is the line break within a paragraph of Word and PowerPoint. */
export function withPlainLineEnds(text: string): string {
  return text.replace(/\r\n?|\v/g, '\n')
}

/** Percent and plus decoded, one character a byte; a percent sign that begins no byte stands for itself. */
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

/** Each text once, without empty ones. */
export function unique(texts: readonly string[]): string[] {
  return [...new Set(texts)].filter((text) => text !== '')
}

/** What stands between separators, without blanks around it; empty parts do not count. */
export function trimmedParts(text: string, separator: string | RegExp): readonly string[] {
  return text
    .split(separator)
    .map((part) => part.trim())
    .filter((part) => part !== '')
}

/** Whether a text shows nothing: characters such as a zero-width space or a braille blank do not count. */
export function isBlank(text: string): boolean {
  return !/[^\s\u2800\p{Cc}\p{Surrogate}\p{Default_Ignorable_Code_Point}]/u.test(text)
}

/** The words typed into a search field above a list: the entries that contain all of them are shown. */
export function wordsOf(find: string): readonly string[] {
  return folded(find)
    .split(/\s+/)
    .filter((word) => word !== '')
}

/** @param words - of `wordsOf`. */
export function containsAll(texts: readonly string[], words: readonly string[]): boolean {
  if (words.length === 0) return true
  const text = folded(texts.join('\n'))
  return words.every((word) => text.includes(word))
}

/** Without case and accents: "zoe" finds "Zoë". */
function folded(text: string): string {
  return text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase()
}

/** As `decodeURIComponent`; undefined where a percent sign escapes nothing. */
export function decodedUri(text: string): string | undefined {
  try {
    return decodeURIComponent(text)
  } catch {
    return undefined
  }
}

/** As `decodedUri`; a text that cannot be decoded stays as it is. */
export function decodeUri(text: string): string {
  return decodedUri(text) ?? text
}

export function parseUrl(text: string, base?: string | URL): URL | undefined {
  // Not `URL.canParse`: after some thousand calls Node 20 returns false for texts with letters such as ü.
  try {
    return new URL(text, base)
  } catch {
    return undefined
  }
}

/** `mara.example.org/about`: names with dots between them, the last one of letters. */
const withoutScheme =
  /^(?:[\p{L}\p{N}][\p{L}\p{M}\p{N}-]*\.)+\p{L}[\p{L}\p{M}\p{N}-]+(?::\d{1,5})?(?:[/?#]\S*)?$/u

/** Adds `https://` where it is missing. @returns undefined for anything else: `javascript:…`, a mail address, words. */
export function webAddress(written: string): string | undefined {
  const typed = oneLine(written)
  // For commenters who name none, the error of `new URL` would cost an import 1 % of its time.
  if (typed === '') return undefined
  const whole = typed.replace(/^\/\//, 'https://')
  const text = withoutScheme.test(whole) ? `https://${whole}` : whole
  const url = parseUrl(text)
  if (url === undefined) return undefined
  const { protocol, href } = url
  // defence: web-addresses
  if (protocol !== 'http:' && protocol !== 'https:') return undefined
  return /^https?:\/\/\S+$/i.test(text) ? text : href
}

/** A web address, or a path of this site. */
export function webOrOwnAddress(written: string): string | undefined {
  return oneLine(written).startsWith('/') ? ownAddress(written) : webAddress(oneLine(written))
}

/** A path of this site. */
export function ownAddress(written: string): string | undefined {
  const typed = oneLine(written)
  // Two slashes lead to another site, which is not meant here.
  return /^\/(?![/\\])\S*$/.test(typed) ? typed : undefined
}

/** Whether only programs of this machine reach this host. */
export function isLoopback(host: string): boolean {
  return /^(?:127\.|::1$|localhost$)/.test(host)
}

/** A rough check: only a letter can tell whether the address exists. */
export function isMailAddress(text: string): boolean {
  return /^[^\s@\p{Cc}]+@[^\s@\p{Cc}]+$/u.test(text)
}

/** One mailbox at a domain, without quotes, comments or commas: a mailer would read those as other recipients. */
export function isPlainMailAddress(text: string): boolean {
  const [, name = '', domain = ''] = /^([^@]{1,64})@([^@]{3,189})$/.exec(text) ?? []
  return (
    name.split('.').every((part) => /^[\p{L}\p{M}\p{N}#$&'*+/=?^_`{|}~-]+$/u.test(part)) &&
    /^[\p{L}\p{M}\p{N}-]+(?:\.[\p{L}\p{M}\p{N}-]+)+$/u.test(domain)
  )
}

/** The same for every spelling of one mail address. */
export function mailKey(mail: string): string {
  return mail.normalize('NFKC').trim().toLowerCase()
}

/** As mails quote: each line after `> `. @param charsMax - the rest is left out. */
export function quoted(text: string, charsMax: number): string {
  const shown = text.length > charsMax ? `${text.slice(0, charsMax).trimEnd()} …` : text.trim()
  return shown.replace(/^/gm, '> ')
}

/** Ascending by UTF-16 code units, the order of `<`: the same on every machine. */
export function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0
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

/** Accents, and vowel points that Hebrew and Arabic can do without. Elsewhere a mark makes another word. */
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
export function grouped(count: number): string {
  return String(count).replace(/\B(?=(?:\d{3})+$)/g, ',')
}

/** `1 comment`, `2 comments`. @param one - the word for one of them. */
export function counted(count: number, one: string, several = `${one}s`): string {
  return `${grouped(count)} ${count === 1 ? one : several}`
}

/** `3.4 ms`, `12 ms`. */
export function inMs(ms: number): string {
  return `${ms < 10 ? ms.toFixed(1) : Math.round(ms)} ms`
}

/** `a`, `a and b`, `a, b and c`. */
export function listed(words: readonly string[]): string {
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
