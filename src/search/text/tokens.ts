/**
 * Splits text into search terms, normalising case and accents (`fold`).
 *
 *     "Node.js"    node, js, nodejs        "$BIGCMS"   bigcms, $bigcms
 *     "v20.11.1"   20, 20.11.1             "C++"       c, c++
 *     "l'été"      l, ete, lete            "搜索引擎"   搜索, 索引, 引擎, 擎
 *     "הספר"       ספר, הספר               "والكتاب"   كتاب, والكتاب
 *     "getUserId"  getuserid, ^get, ^getuser, ^user, ^userid
 *
 * Scripts without spaces are split into overlapping bigrams. Pure.
 */

import { fold } from '../../common/encoding/text.ts'

/** Longer words, such as checksums, are not indexed. */
const searchTermCharsMax = 39

/** A word in the text. A plain word is one term, and a word with punctuation, such as `Node.js`, is several. */
export interface Token {
  /** UTF-16 offsets in the text, `end` exclusive. */
  readonly at: number
  readonly end: number
  /** The segments between punctuation marks. */
  readonly parts: readonly string[]
  /** The parts in lower case with their accents, which stemmers need. */
  readonly spellings: readonly string[]
  /** The parts of a camelCase name, alone and with their neighbours, each after `namePartMark`. */
  readonly nameParts: readonly string[]
  /** The concatenated parts, e.g. `nodejs`. Undefined if there is only one part. */
  readonly joined: string | undefined
  /** The word with its leading or trailing symbol, e.g. `c++` or `$bigcms`. */
  readonly signed: string | undefined
  /** Whether this is a bigram, or the last character of a run, in a script written without spaces. */
  readonly isDense: boolean
}

/** Keeps the parts of camelCase names apart from whole words, so that `"java"` does not match `JavaScript`. */
export const namePartMark = '^'

const none: readonly string[] = []
const word =
  /[$@#.]?[\p{L}\p{N}\p{M}]+(?:[.'’_\u00ad\u2010\u2011-][\p{L}\p{N}\p{M}]+)*(?:\+\+|(?<=(?<![\p{L}\p{N}])\p{L})#)?/gu
const symbols = /^[$@#.]|(?:\+\+|#)$/g
const connectors = /[.'’_-]/
const otherHyphens = /[\u00ad\u2010\u2011]/g
const version = /^v?\d+$/
const outsideAscii = /[^\u0000-\u007f]/
const dense =
  /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Thai}\p{scx=Lao}\p{scx=Khmer}\p{scx=Myanmar}]+/u
const denseSplit = new RegExp(`(${dense.source})`, 'u')
/** Arabic and Hebrew attach the article, and prefixes such as "and", "in" or "for", to the following word. */
const article = /^(?:[وفبك]?ال|لل)(?=\p{sc=Arabic}{3,}$)|^ו?ה(?=\p{sc=Hebrew}{3,}$)/u
/** A token with more parts is probably a URL or a list, and gets no `joined` term. */
const partsJoinedMax = 4

/** Whether the term is in a script written without spaces. */
export function isDense(term: string): boolean {
  return outsideAscii.test(term) && dense.test(term)
}

/** The fast path for words without punctuation or accents. */
const plain = /^(?:[A-Z]?[a-z]+|[A-Z]+)$/
const caseChange = /(?<=\p{Ll}\d{0,4})(?=\p{Lu})|(?<=[\p{Lu}\d])(?=\p{Lu}\p{Ll}{2})/u
const namePartsJoinedMax = 3
const nameCharsMax = 100

/** @param from - the text's offset within a longer text, added to all token offsets. */
export function* tokens(text: string, from = 0): Generator<Token> {
  for (const { 0: raw, index } of text.matchAll(word)) {
    if (plain.test(raw)) yield plainToken(raw, from + index)
    else if (isDense(raw)) yield* tokeniseMixed(raw, from + index)
    else yield toSpacedToken(raw, from + index)
  }
}

function plainToken(raw: string, at: number): Token {
  const parts = isIndexable(raw) ? [raw.toLowerCase()] : []
  const end = at + raw.length
  return simpleToken(at, end, parts, false)
}

function simpleToken(at: number, end: number, parts: readonly string[], isDense: boolean): Token {
  return {
    at,
    end,
    parts,
    spellings: parts,
    nameParts: none,
    joined: undefined,
    signed: undefined,
    isDense,
  }
}

export function listTerms(token: Token): readonly string[] {
  const { parts, nameParts, joined, signed } = token
  if (joined === undefined && signed === undefined && nameParts.length === 0) return parts
  return [
    ...parts,
    ...nameParts,
    ...(joined === undefined ? [] : [joined]),
    ...(signed === undefined ? [] : [signed]),
  ]
}

function toSpacedToken(written: string, at: number): Token {
  const raw = written.replace(otherHyphens, (hyphen) => (hyphen === '\u00ad' ? '' : '-'))
  const unsigned = raw.replace(symbols, '')
  const bare = fold(unsigned)
  const signed = unsigned === raw ? undefined : keepIndexable(fold(raw))
  const toToken = (
    parts: readonly string[],
    joined: string | undefined,
    spellings = parts,
    nameParts = none,
  ): Token => {
    return {
      at,
      end: at + written.length,
      parts,
      spellings,
      nameParts,
      joined,
      signed,
      isDense: false,
    }
  }
  const segments = connectors.test(bare) ? bare.split(connectors) : [bare]
  if (segments.every((part) => version.test(part))) {
    const numbers = segments.map((part) => part.replace(/^v/, ''))
    const joined = numbers.length > 1 ? keepIndexable(numbers.join('.')) : undefined
    // Only the first number of a version is a term of its own: many texts have a 1 somewhere.
    return toToken(numbers.slice(0, 1).filter(isIndexable), joined)
  }
  const withoutArticle = outsideAscii.test(bare) ? bare.replace(article, '') : bare
  if (withoutArticle !== bare)
    return toToken([withoutArticle].filter(isIndexable), keepIndexable(bare))
  const parts = segments.filter(isIndexable)
  const isName = segments.length > 1 && segments.length <= partsJoinedMax
  const joined = isName ? keepIndexable(parts.join('')) : undefined
  const lower = unsigned.toLowerCase()
  const accented = lower === bare ? parts : lower.normalize('NFC').split(connectors)
  const nameParts = lower === unsigned ? none : unsigned.split(connectors).flatMap(splitName)
  return toToken(parts, joined, accented.length === parts.length ? accented : parts, nameParts)
}

function splitName(name: string): readonly string[] {
  const parts = name.length > nameCharsMax ? [] : name.split(caseChange)
  const lengthMax = Math.min(namePartsJoinedMax, parts.length - 1)
  const terms: string[] = []
  for (let length = 1; length <= lengthMax; length++) {
    for (let from = 0; from + length <= parts.length; from++) {
      const term = fold(parts.slice(from, from + length).join(''))
      if (term.length > 2 && isIndexable(term)) terms.push(namePartMark + term)
    }
  }
  return terms
}

/** Longer terms are checksums, keys or URLs. */
function keepIndexable(term: string): string | undefined {
  return term === '' || term.length > searchTermCharsMax ? undefined : term
}

function isIndexable(part: string): boolean {
  return keepIndexable(part) !== undefined
}

/** Text that mixes both kinds of scripts, e.g. `用Riak存储`. */
function* tokeniseMixed(raw: string, at: number): Generator<Token> {
  let from = at
  for (const piece of raw.split(denseSplit)) {
    if (dense.test(piece)) yield* toBigrams(piece, from)
    else if (/[\p{L}\p{N}]/u.test(piece)) yield toSpacedToken(piece, from)
    from += piece.length
  }
}

function* toBigrams(run: string, from: number): Generator<Token> {
  let at = from
  const letters = Array.from(run)
  for (const [index, letter] of letters.entries()) {
    const next = letters[index + 1] ?? ''
    const end = at + letter.length + next.length
    const term = toHiragana(fold(letter + next))
    yield simpleToken(at, end, [term], true)
    at += letter.length
  }
}

/** Japanese words are written in either of two scripts: `りんご`, `リンゴ`. */
export function toHiragana(term: string): string {
  return term.replace(/[ァ-ヶ]/g, (letter) => String.fromCharCode(letter.charCodeAt(0) - 0x60))
}
