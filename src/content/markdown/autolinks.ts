/**
 * Decides which bare URLs and email addresses are links, and where they end. GFM ends a URL only at whitespace or
 * trailing ASCII punctuation, and takes `name@1.2.3` for an email address.
 */

import { Lexer, Tokenizer, type MarkedExtension, type Tokens } from 'marked'

import { easternPunctuation } from './east-asian.ts'
import { ifUsed } from './extensions.ts'

const urlStart = /^(?:(?:https?|ftp):\/\/|www\.)[a-z\d-]/i

const delimiters = new RegExp(
  [
    /\[\^/u,
    /(?<open>[([{]|(?<=[_/=(])[“«])|(?<close>\\?[)\]}”»])/u,
    // Page titles contain these too: `/wiki/Red–black_tree`, `/1914—1918`.
    /(?<joiner>[–’](?=[\p{L}\p{N}_])|(?<=[\d_])—(?=[\d_]))/u,
    /[\s<“„‘’‚«‹›–—―…،؛؟۔।\u200b\u200e\u200f]/u,
    /&(?:[lr][ds]quo|[lr]aquo|[mn]dash|hellip|nbsp);/u,
    easternPunctuation,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gu',
)
/** Keeps the search linear in a text full of unclosed brackets. */
const depthMax = 20
/** The end of `/sale–both` or `/shop’s`. */
const lastWord = /^\p{Ll}+(?![\p{L}\p{N}_/#=-]|[.?]\w)/u

/** @param text - starts with a URL. @returns where it ends at the latest. Trailing ASCII punctuation is included. */
export function findUrlEnd(text: string): number {
  let depth = 0
  for (const { groups = {}, index } of text.matchAll(delimiters)) {
    if (groups['open']) depth += 1
    else if (groups['close']) depth -= 1
    else if (!groups['joiner'] || !continuesUrl(text, index)) return index
    if (depth < 0 || depth > depthMax) return index
  }
  return text.length
}

function continuesUrl(text: string, joinerAt: number): boolean {
  const [hasPath, wiki] = /\w\/(wiki\/)?/.exec(text.slice(0, joinerAt)) ?? []
  return hasPath !== undefined && (wiki !== undefined || !lastWord.test(text.slice(joinerAt + 1)))
}

const topLevelDomain = /\.(?:[a-z]{2,}|xn--[a-z\d-]+)$/i
/** `name@1.0.0-rc.final`, `logo@2x.png` */
const versionOrScale = /@(?:v?\d+\.\d|\dx\.(?:png|jpe?g|gif|webp|avif|svg)$)/i
/** The rest of `git@host.example:repo` or `user@host.example/database`, but not a second address. */
const remotePath = /^[:/][\w~/](?![\w.+-]*@)/

function readAutolink(this: Tokenizer, source: string): Tokens.Link | undefined {
  if (urlStart.test(source))
    return Tokenizer.prototype.url.call(this, source.slice(0, findUrlEnd(source)))
  const link = Tokenizer.prototype.url.call(this, source)
  if (link === undefined || link.raw === link.href) return link
  const { raw } = link
  const isAddress =
    topLevelDomain.test(raw) &&
    !versionOrScale.test(raw) &&
    !remotePath.test(source.slice(raw.length))
  return isAddress ? link : undefined
}

/** `@name@host.example` is a Fediverse account. */
const handles: MarkedExtension = {
  extensions: [
    {
      name: 'handle',
      level: 'inline',
      tokenizer(source, tokens) {
        const [raw] = /^[\w.-]{1,64}@/.exec(source) ?? []
        const isHandle = raw !== undefined && tokens.at(-1)?.raw.endsWith('@') === true
        return isHandle ? { type: 'text', raw, text: raw } : undefined
      },
    },
  ],
}

export function autolinks(text: string): readonly MarkedExtension[] {
  return [{ tokenizer: { url: readAutolink } }, ...ifUsed(text, /@[\w.-]+@/, handles)]
}

/** Finds the links that a page would show in plain text. */
export function* findAutolinks(text: string): Generator<readonly [start: number, end: number]> {
  const tokenizer = new Tokenizer()
  const starts = /(?:https?|ftp):\/\/|(?<![^\s*_~(])www\.|(?<![\w.+@-])(?:mailto:)?[\w.+-]+@/gi
  // A lexer gives its tokenizer the rules.
  tokenizer.lexer = new Lexer({ gfm: true, tokenizer })
  for (let start = starts.exec(text); start !== null; start = starts.exec(text)) {
    const link = readAutolink.call(tokenizer, text.slice(start.index))
    if (link === undefined) continue
    starts.lastIndex = start.index + link.raw.length
    yield [start.index, starts.lastIndex]
  }
}
