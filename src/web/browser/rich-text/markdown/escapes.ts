/** Decides which characters of a text block to escape. The result is parsed back, so these rules need not be complete. */

import { escapeHtml } from '../../../../common/encoding/text.ts'
import { findUrlEnd } from '../../../../content/syntax/url-end.ts'

/** How cautiously Markdown is written. Each style also does what the earlier ones do. */
export const styles = {
  /** Keeps the author's spelling, and escapes only likely syntax. */
  plain: 0,
  /** Uses the default spelling, and escapes all possible syntax. */
  escaped: 1,
  /** Writes formatting as HTML. */
  html: 2,
  /** Writes punctuation as character references. */
  references: 3,
} as const

export type Style = (typeof styles)[keyof typeof styles]

/** The page links a bare URL, and a backslash would become part of it. */
const url = /(?<url>(?:https?:\/\/|www\.)[a-z\d][^\s<\ufffc]*)/iu

const likelyInline = [
  /`|\\(?![\p{L}\d])|(?<=~)~|~(?=~)/u,
  /(?<!\S )\*|\*(?! )/u,
  /(?<![\p{L}\d])_|_(?![\p{L}\d])/u,
  /\[(?=[!^]|[ xX]\]|[^[\]]*\][(:[])/u,
  /<(?=[a-zA-Z/!?])|&(?=#?\w+;)|\{(?=[:#.])/u,
]
const possibleInline = /[\\`*_~[<${]|&(?=#?\w+;)|(?<=\ufffc)[:(]/u

const likelyLineStart =
  /^(?:[-+:](?= |$)|>|#(?=#*(?: |$))|[-=|:](?=[-=|: ]*$))|(?<=^\d{1,9})[.)](?= |$)/u
const possibleLineStart = /^[-+:>#=|]|(?<=^\d{1,9})[.)]/u
/** The page omits the import statements of MDX. */
const importQuote = /['"](?<=^import\s(?:.*\sfrom)?\s*.)/u
const closingHashes = /(?<=^| )#(?=#* *$)/u

const combine = (...patterns: readonly RegExp[]): RegExp =>
  new RegExp([url, ...patterns].map(({ source }) => source).join('|'), 'gmu')

const patterns = {
  paragraph: [
    combine(...likelyInline, likelyLineStart, importQuote),
    combine(possibleInline, possibleLineStart, importQuote),
  ],
  heading: [combine(...likelyInline, closingHashes), combine(possibleInline, closingHashes)],
  cell: [combine(...likelyInline), combine(possibleInline)],
  figure: [/[&<>\\]/g, /[&<>$\\]/g],
} as const

export type TextBlockName = keyof typeof patterns

/**
 * @param text - has U+FFFC for each inline leaf.
 * @returns the indexes to escape.
 */
export function findEscapes(text: string, block: TextBlockName, style: Style): ReadonlySet<number> {
  const pattern = patterns[block][style === styles.plain ? 0 : 1]
  const indexes = new Set<number>()
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    if (match.groups?.['url']) pattern.lastIndex = match.index + findUrlEnd(match[0])
    else indexes.add(match.index)
  }
  return indexes
}

export const toReference = (character: string): string => `&#${character.charCodeAt(0)};`

/** The page would also find formulas in an attribute. */
export const escapeAttribute = (value: string): string =>
  escapeHtml(value).replace(/[$\\\n]/g, toReference)

/** Lengthens a fence until the text does not contain it. */
export function chooseFence(text: string, shortest: string): string {
  let fence = shortest
  while (text.includes(fence)) fence += fence.charAt(0)
  return fence
}
