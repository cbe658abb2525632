/** A rendered post, indexed to look up whether it contains a piece of text or a URL from its source. */

import { parseMediaId, fileNameFromUrl } from '../../../buckets/media/urls.ts'
import { contentTypeFromName, stripThumbnailSuffix } from '../../../buckets/media/file-types.ts'
import { decodeUri, parseUrl, unescapeHtml } from '../../kernel/text.ts'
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

/**
 * Most lines follow each other as in the source and most URLs are unchanged. Trying that first, and building the
 * indexes only when it fails, avoids indexing the text of most posts.
 */
export class RenderedPost {
  readonly content: Content
  readonly #text: string
  readonly #letters: string
  readonly #urls: ReadonlySet<string>
  readonly #files: ReadonlySet<string>
  readonly #oldHosts: ReadonlySet<string>
  #normalUrls: ReadonlySet<string> | undefined
  #wordsAndPairs: ReadonlySet<string> | undefined
  #textAndUrls: string | undefined
  /** Where the last line that was found ends in `#letters`. */
  #position = 0
  /** Links that may have been rewritten, and that no source URL has been matched with yet. */
  #rewrittenLinks: number
  #searchedChars = 0

  /** @param metadata - title, summary and other text shown with the body. */
  constructor(html: string, metadata: string, oldHosts: ReadonlySet<string> = new Set()) {
    this.content = readContent(html)
    const { text, labels, links, media } = this.content
    const urls = [...links, ...media].filter((url) => !url.startsWith('data:'))
    this.#urls = new Set(urls)
    this.#text = [text, labels, metadata].join('\n')
    this.#letters = lettersOnly(this.#text)
    this.#files = new Set(urls.filter((url) => parseMediaId(url) !== undefined).map(fileName))
    this.#rewrittenLinks = links.filter(
      (url) => /^\/(?:posts|pages)\//.test(url) || contentTypeFromName(url) !== undefined,
    ).length
    this.#oldHosts = oldHosts
  }

  /** @returns the line if it is short or mostly missing, otherwise its missing part; empty if nothing is missing. */
  missingText(line: string): string {
    if (this.#advance(lettersOnly(line))) return ''
    const known = (this.#wordsAndPairs ??= indexWords(this.#fullText()))
    const label = splitWords(line)
    if (label.length >= phraseWordsMin && !wordPairs(label).some((pair) => known.has(pair)))
      return line
    // Markup inside a word may split it in the source but not in the rendered post, or vice versa.
    const missing = label.map((word) => !known.has(word) && this.#search(this.#letters, word) < 0)
    if (!missing.includes(true)) return ''
    const part = label.slice(missing.indexOf(true), missing.lastIndexOf(true) + 1)
    return label.length - part.length < contextWordsMax ? line : part.join(' ')
  }

  #advance(letters: string): boolean {
    const ahead = this.#letters
      .slice(this.#position, this.#position + letters.length + lookaheadChars)
      .indexOf(letters)
    const at = ahead < 0 ? this.#search(this.#letters, letters) : this.#position + ahead
    if (at >= 0) this.#position = at + letters.length
    return at >= 0
  }

  /** Call it once for each URL: a rewritten link accounts for only one of them. */
  matchUrl(rawUrl: string): boolean {
    if (this.#urls.has(rawUrl)) return true
    this.#normalUrls ??= new Set([...this.#urls].map(normalizeUrl))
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
      ...[...this.#urls].map(normalizeUrl),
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
