/**
 * Decides which bare URLs and email addresses are links, and where they end. GFM ends a URL only at whitespace or
 * trailing ASCII punctuation, and takes `name@1.2.3` for an email address.
 */

import { Lexer, Tokenizer, type MarkedExtension, type Tokens } from 'marked'

import { findUrlEnd } from '../syntax/url-end.ts'
import { ifUsed } from './extensions.ts'

const urlStart = /^(?:(?:https?|ftp):\/\/|www\.)[a-z\d-]/i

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
