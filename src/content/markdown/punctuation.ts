/**
 * Smart punctuation: converts straight quotes, hyphens and dots to the typographic forms of the text's language.
 *
 * It runs on the whole page, so that titles and summaries match the body. Code, URLs, formulas, comments and ambiguous
 * characters are left unchanged.
 */

import type { ThemeSettings } from '../../../buckets/sites/theme.ts'

/**
 * Outer and inner quotation marks by language. Hebrew is omitted because it uses these characters for other purposes.
 */
const languagesByQuotes: Readonly<Record<string, string>> = {
  '“”‘’': 'en hi id ko nl pt tr vi zh',
  '„“‚‘': 'cs de sk',
  '»«›‹': 'da',
  '””’’': 'fi sv',
  '«»“”': 'ar ca el es fa fr it pt-PT',
  '«»„“': 'ru uk',
  '«»‘’': 'nb no',
  '«»‹›': 'de-CH',
  '„”«»': 'pl ro',
  '„”»«': 'hu',
  '「」『』': 'ja zh-Hant zh-HK zh-TW',
}
const quotesByLanguage = new Map(
  Object.entries(languagesByQuotes).flatMap(([marks, tags]) =>
    tags.split(' ').map((tag) => [tag, marks] as const),
  ),
)

const narrowSpace = '\u202f'

/** The scanner's state within a paragraph. */
interface Paragraph {
  last: string
  isInDouble: boolean
  isInSingle: boolean
}

const newParagraph = (): Paragraph => ({ last: ' ', isInDouble: false, isInSingle: false })

/** Matches URLs and formulas, which are skipped, or captures punctuation to convert. */
const punctuationPattern =
  /(?:https?:\/\/|www\.)(?:(?!&quot;)[^\s"])+|\$\$[^$]{1,2000}\$\$|\$[^\s$][^$\n]{0,200}(?<!\s)\$|&lt;!--|(&quot;|&#39;|["']|-{2,}|\.{3,})/g
/** An apostrophe at the beginning of a word: ’90s, ’tis, rock ’n’ roll, the Dutch ’s. */
const elided = /^(?:\d\d(?!\d)|(?:em|n|s|t|til|tis|twas|cause)(?![\p{L}]))/iu
const isLetter = (symbol: string): boolean => /[\p{L}\p{M}]/u.test(symbol)
/** Chinese and Japanese have no spaces around quotations, and no apostrophes. */
const unspacedScript = /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}，：；！？（]/u
const isInWord = (symbol: string): boolean => isLetter(symbol) && !unspacedScript.test(symbol)
const isDigit = (symbol: string): boolean => /\d/.test(symbol)

/** How far to look ahead for a closing quotation mark. */
const lookaheadChars = 200

/** Distinguishes `'39 Steps'` from `'39 was the boys' year` by the next single quote outside a word. */
function startsQuotedNumber(after: string): boolean {
  const text = after.replaceAll('&#39;', "'").replace(/(?<=\p{L})'(?=\p{L})/gu, '')
  const [, quoted, next] = /^(\d\d(?!s\b)[^']*)(?<!\s)'(?![\p{L}\d])(.?)/u.exec(text) ?? []
  if (quoted === undefined) return false
  const mayBeApostrophe = /(?:s|in)$/.test(quoted) && next === ' '
  return !mayBeApostrophe || /^\d\d \p{Lu}/u.test(quoted)
}

const isElision = (after: string): boolean => elided.test(after) && !startsQuotedNumber(after)

/**
 * @param after - the following text, or empty before an element.
 * @returns undefined to leave the quote unchanged.
 */
function convertQuote(
  kind: 'isInDouble' | 'isInSingle',
  after: string,
  paragraph: Paragraph,
  language: string,
): string | undefined {
  const marks = quotesByLanguage.get(language) ?? quotesByLanguage.get(language.split('-')[0] ?? '')
  if (marks === undefined) return undefined
  const { last } = paragraph
  const next = after[0] ?? ''
  const isSingle = kind === 'isInSingle'
  const isGap = /[\s([{—–/“‘„‚«»‹›”]/.test(last) || unspacedScript.test(last)
  // Corner brackets do not suit an English sentence in a Japanese text.
  const isSuited = !unspacedScript.test(marks) || unspacedScript.test(last + next)
  const mayOpen = isGap && isSuited && !/\s/.test(next)
  if (isSingle && (mayOpen ? isElision(after) : isInWord(next) && /[\p{L}\d]/u.test(last))) {
    return '’'
  }
  const [open = '', close = ''] = isSingle ? marks.slice(2) : marks
  const space = !isSingle && /^fr\b/.test(language) ? narrowSpace : ''
  if (paragraph[kind] && !/\s/.test(last)) {
    paragraph[kind] = false
    return space + close
  }
  if (mayOpen) {
    paragraph[kind] = true
    return open + space
  }
  // 5' 10" are feet and inches.
  return isSingle && isLetter(last) ? '’' : undefined
}

/** Options such as `--force` stay, and so does `i--`. */
function convertDash(
  hyphens: string,
  after: string,
  paragraph: Paragraph,
  language: string,
): string | undefined {
  const { last, isInDouble, isInSingle } = paragraph
  const next = after[0] ?? ''
  const followsQuotation = /[”“’‘»«›‹]/.test(last) && !isInDouble && !isInSingle
  const followsText = isLetter(last) || /[\d?!)]/.test(last) || followsQuotation
  const precedesText = isLetter(next) || /^(?:["'“”„‘’«»]|&quot;|&#39;)/.test(after)
  const isSpaced = /\s/.test(last) && /\s/.test(next)
  if (isDigit(last) && isDigit(next) && hyphens === '--') return '–'
  if (hyphens.length > 3 || !(isSpaced || (followsText && precedesText))) return undefined
  const isLong = hyphens === '---' || /^(?:ru|uk)\b/.test(language)
  return isLong || (!isSpaced && /^en\b/.test(language)) ? '—' : '–'
}

function convertText(text: string, paragraph: Paragraph, language: string): string {
  let end = 0
  const converted = text.replace(
    punctuationPattern,
    (match, symbol: string | undefined, at: number) => {
      if (at > end) paragraph.last = text.charAt(at - 1)
      end = at + match.length
      const after = text.slice(end, end + lookaheadChars)
      const replacement =
        symbol === undefined ? undefined : convertSymbol(symbol, after, paragraph, language)
      paragraph.last = (replacement ?? match).trimEnd().slice(-1)
      return replacement ?? match
    },
  )
  if (end < text.length) paragraph.last = text.slice(-1)
  return converted
}

function convertSymbol(symbol: string, after: string, paragraph: Paragraph, language: string) {
  const { last } = paragraph
  const next = after[0] ?? ''
  if (symbol.startsWith('-')) return convertDash(symbol, after, paragraph, language)
  // `main...topic` is a Git range.
  if (symbol.startsWith('.'))
    return symbol === '...' && !(isInWord(last) && isInWord(next)) ? '…' : undefined
  const isDouble = symbol === '"' || symbol === '&quot;'
  return convertQuote(isDouble ? 'isInDouble' : 'isInSingle', after, paragraph, language)
}

/** An element that changes the language or disables conversion. */
interface Scope {
  readonly name: string
  /** Undefined disables conversion. */
  readonly language: string | undefined
  /** The number of open elements with this name, including this one. */
  depth: number
}

/** Matches the containers of authored text: posts, post lists and navigation. */
const contentStart = /<(?:article class="(?:post|entry)|ol class="entries|nav )/g
const tagName = /\/?[a-z0-9]*/y
const hasPunctuation = /["']|&quot;|&#39;|--|\.\.\./
const names = (list: string): ReadonlySet<string> => new Set(list.split(' '))
const verbatimTags = names('code pre kbd samp var tt textarea script style')
const inlineTags = names(
  'a abbr b bdi cite code del em i ins kbd mark s small span strong sub sup u',
)
const voidTags = names('br col hr img input source track wbr')

/** @returns the index after the match, or -1. */
function findMatchEnd(pattern: RegExp, text: string, from: number): number {
  pattern.lastIndex = from
  return pattern.test(text) ? pattern.lastIndex : -1
}

/** As `withPunctuation`, which converts only inside an article, for any part of one. */
export function punctuateFragment(
  html: string,
  language: string | undefined,
  site: Parameters<typeof withPunctuation>[1],
): string {
  const start = `<article class="post" lang="${language ?? site.language}">`
  const end = '</article>'
  return withPunctuation(start + html + end, site).slice(start.length, -end.length)
}

/**
 * Uses a loop instead of `replace`, because a long post has 20,000 tags, few matches, and blocks the event loop.
 *
 * @param html - sanitised, well-formed HTML. The result is too.
 */
export function withPunctuation(
  html: string,
  { language: siteLanguage, look }: { readonly language: string; readonly look: ThemeSettings },
): string {
  if (look.punctuation === 'typed') return html
  const scopes: Scope[] = []
  let paragraph = newParagraph()
  let output = ''
  let doneUpTo = 0
  for (let at = 0; ;) {
    const scope = scopes.at(-1)
    const next = scope ? html.indexOf('<', at) : findMatchEnd(contentStart, html, at)
    if (next === -1) return output + html.slice(doneUpTo)
    const start = scope ? next : html.lastIndexOf('<', next - 1)
    if (scope && start > at) {
      const text = html.slice(at, start)
      if (scope.language === undefined) paragraph.last = 'x'
      else if (!hasPunctuation.test(text)) paragraph.last = text.slice(-1)
      else {
        output += html.slice(doneUpTo, at) + convertText(text, paragraph, scope.language)
        doneUpTo = start
      }
    }
    if (html.startsWith('<math', start)) {
      // A formula counts as one word of its sentence.
      at = html.indexOf('</math>', start) + '</math>'.length
      paragraph.last = 'x'
      if (at > start) continue
    }
    at = html.indexOf('>', start) + 1 || html.length
    const isEnd = html[start + 1] === '/'
    const nameEnd = findMatchEnd(tagName, html, start + 1)
    const name = html.slice(start + (isEnd ? 2 : 1), nameEnd)
    if (name === 'br') paragraph.last = ' '
    else if (!inlineTags.has(name)) paragraph = newParagraph()
    if (isEnd) {
      if (scope?.name === name && --scope.depth === 0) scopes.pop()
      continue
    }
    const langAttribute = / lang="([^"]+)"/.exec(html.slice(nameEnd, at))?.[1]
    const language = verbatimTags.has(name)
      ? undefined
      : (langAttribute ?? scope?.language ?? siteLanguage)
    const opensScope = !scope || (scope.language !== undefined && language !== scope.language)
    if (opensScope && !voidTags.has(name)) scopes.push({ name, language, depth: 1 })
    else if (scope?.name === name) scope.depth++
  }
}
