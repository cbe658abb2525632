/** A rendered post, indexed to look up whether it contains a piece of text or a URL from its source. */

import { parseMediaId, fileNameFromUrl } from '../../../../buckets/media/urls.ts'
import { contentTypeFromName, stripThumbnailSuffix } from '../../../../buckets/media/file-types.ts'
import { isBlogPath } from '../../../common/blog/base-path.ts'
import { decodeUri, parseUrl, unescapeHtml } from '../../../common/encoding/text.ts'
import { extractPath, normalizeHost } from '../text/slugs.ts'
import { splitWords, wordPairs } from '../text/words.ts'
import { readContent, type Content } from './html-content.ts'
import { placeholder } from './source-content.ts'

/** The budget of substring searches for one post. Beyond it only the indexes are used, which keeps the cost linear. */
const searchedCharsMax = 200_000_000
const lookaheadChars = 300
const contextWordsMax = 8
/** A line of at least this many words counts as missing if no two of them are adjacent in the post. */
const phraseWordsMin = 4

const normalizeUrl = (url: string): string =>
  decodeUri(unescapeHtml(url))
    .replace(/^(?:https?:)?\/\/(?:www\.)?|[\\\s]|\/$/g, '')
    .toLowerCase()

/** Imported files get a new path, and may be replaced by their full-size original. */
const fileName = (url: string): string =>
  stripThumbnailSuffix(fileNameFromUrl(url.slice(-300)) ?? '').replace(/\.\w+$/, '')

const lettersOnly = (text: string): string =>
  text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\p{M}]+/gu, '')

/** The letters and digits of a text, which is mostly searched in order. */
class Letters {
  readonly all: string
  /** Where the last match ends. */
  position = 0

  constructor(text: string) {
    this.all = lettersOnly(text)
  }

  /** Whether these letters follow shortly after the last match. */
  advance(letters: string): boolean {
    const end = this.position + letters.length + lookaheadChars
    const ahead = this.all.slice(this.position, end).indexOf(letters)
    if (ahead >= 0) this.position += ahead + letters.length
    return ahead >= 0
  }
}

const linkDestination = /\]\((https?:[^\s()]+)\)/g

/**
 * Most lines follow each other as in the source and most URLs are unchanged. Trying that first, and building the
 * indexes only when it fails, avoids indexing the text of most posts.
 */
export class RenderedPost {
  readonly content: Content
  readonly #text: string
  readonly #letters: Letters
  readonly #plainLines: readonly string[]
  #plainLetters: Letters | undefined
  #plainUrls: ReadonlySet<string> | undefined
  readonly #urls: ReadonlySet<string>
  readonly #files: ReadonlySet<string>
  readonly #oldHosts: ReadonlySet<string>
  #normalUrls: ReadonlySet<string> | undefined
  #wordsAndPairs: ReadonlySet<string> | undefined
  #textAndUrls: string | undefined
  /** Links that may have been rewritten, and that no source URL has been matched with yet. */
  #rewrittenLinks: number
  #searchedChars = 0

  /**
   * @param metadata - title, summary and other text shown with the body.
   * @param plainLines - the part of the body that is not in `html` (`plain-lines.ts`).
   */
  constructor(
    html: string,
    metadata: string,
    oldHosts: ReadonlySet<string> = new Set(),
    plainLines: readonly string[] = [],
  ) {
    this.#plainLines = plainLines
    this.content = readContent(html)
    const { text, labels, links, media } = this.content
    const urls = [...links, ...media].filter((url) => !url.startsWith('data:'))
    this.#urls = new Set(urls)
    this.#text = [text, labels, metadata].join('\n')
    this.#letters = new Letters(this.#text)
    this.#files = new Set(
      urls
        .map((url) => url.replace(/#.*/s, ''))
        .filter((url) => parseMediaId(url) !== undefined)
        .map(fileName),
    )
    this.#rewrittenLinks = links.filter(
      (url) => isBlogPath(url) || contentTypeFromName(url) !== undefined,
    ).length
    this.#oldHosts = oldHosts
  }

  /** @returns the line if it is short or mostly missing, otherwise its missing part; empty if nothing is missing. */
  missingText(line: string): string {
    const letters = lettersOnly(line)
    if (this.#letters.advance(letters) || this.#plainLetters?.advance(letters) === true) return ''
    if (this.#seek(this.#letters, letters)) return ''
    const label = splitWords(line)
    // Usually the line is there, and only markup within it differs.
    const isRendered = (part: string): boolean => this.#search(this.#letters.all, part) >= 0
    const hasRun =
      label.length < phraseWordsMin ||
      label
        .slice(phraseWordsMin - 1)
        .some((_, at) => isRendered(label.slice(at, at + phraseWordsMin).join('')))
    if (hasRun && label.every(isRendered)) return ''
    if (this.#findInPlainLines(letters)) return ''
    const known = (this.#wordsAndPairs ??= indexWords(this.#fullText()))
    if (label.length >= phraseWordsMin && !wordPairs(label).some((pair) => known.has(pair)))
      return line
    // Markup inside a word may split it in the source but not in the rendered post, or vice versa.
    const missing = label.map(
      (word) => !known.has(word) && !isRendered(word) && !this.#findInPlainLines(word),
    )
    if (!missing.includes(true)) return ''
    const part = label.slice(missing.indexOf(true), missing.lastIndexOf(true) + 1)
    return label.length - part.length < contextWordsMax ? line : part.join(' ')
  }

  /** Searches the complete text, and continues from the match. */
  #seek(within: Letters, letters: string): boolean {
    const at = this.#search(within.all, letters)
    if (at >= 0) within.position = at + letters.length
    return at >= 0
  }

  #findInPlainLines(letters: string): boolean {
    return this.#seek((this.#plainLetters ??= new Letters(this.#plainText())), letters)
  }

  #plainText(): string {
    return unescapeHtml(this.#plainLines.join('\n').replace(linkDestination, ''))
  }

  #getPlainUrls(): ReadonlySet<string> {
    return (this.#plainUrls ??= new Set(
      Array.from(this.#plainLines.join('\n').matchAll(linkDestination), ([, url = '']) => url),
    ))
  }

  /** Call it once for each URL: a rewritten link accounts for only one of them. */
  matchUrl(rawUrl: string): boolean {
    if (this.#urls.has(rawUrl)) return true
    if (this.#getPlainUrls().has(rawUrl)) return true
    this.#normalUrls ??= new Set([...this.#urls, ...this.#getPlainUrls()].map(normalizeUrl))
    const url = rawUrl.slice(rawUrl.lastIndexOf(placeholder) + 1).trim()
    const normal = normalizeUrl(url)
    if (/^(?:#|data:|javascript:|$)/.test(normal) || this.#normalUrls.has(normal)) return true
    if (
      this.#files.has(fileName(url)) ||
      this.mentions(url.toLowerCase()) ||
      this.mentions(normal.replace(/^(?:\.{0,2}\/|\{\w+\})+/, ''))
    )
      return true
    if (contentTypeFromName(extractPath(url)) !== undefined)
      return this.mentions(stripThumbnailSuffix(normal))
    const parsed = parseUrl(url.replace(/^\/\//, 'https://'))
    if (parsed === undefined || this.#oldHosts.has(normalizeHost(parsed.host)))
      return this.#rewrittenLinks-- > 0
    // An embed becomes a link to the service's page for the same id.
    const id =
      parsed.searchParams.get('v') ?? /\/([\w-]{5,})(?:\.js)?\/?$/.exec(parsed.pathname)?.[1]
    return (
      id !== undefined &&
      /youtu|vimeo|gist\.|twitter/.test(parsed.host) &&
      this.mentions(id.toLowerCase())
    )
  }

  /** @param text - in lower case. */
  mentions(text: string): boolean {
    return this.#search(this.#fullText(), text) >= 0
  }

  #fullText(): string {
    return (this.#textAndUrls ??= [
      this.#text.toLowerCase(),
      this.#plainText().toLowerCase(),
      ...[...this.#urls, ...this.#getPlainUrls()].map(normalizeUrl),
    ].join('\n'))
  }

  #search(within: string, text: string): number {
    this.#searchedChars += within.length
    return this.#searchedChars > searchedCharsMax ? -1 : within.indexOf(text)
  }
}

function indexWords(text: string): ReadonlySet<string> {
  const label = splitWords(text)
  return new Set([...label, ...wordPairs(label)])
}
