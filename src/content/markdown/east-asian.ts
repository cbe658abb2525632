/**
 * CJK, Thai and related scripts often have no spaces between words. CommonMark's flanking rules would show the
 * asterisks in `**注意：**对于`, so here `*` and `~~` next to such a character may open or close a span.
 */

import { Tokenizer, type MarkedExtension } from 'marked'

import { easternPunctuation } from '../syntax/url-end.ts'
import { ifUsed } from './extensions.ts'

const letter =
  /[\u0e00-\u0eff\u1000-\u109f\u1780-\u17ff\u3040-\u30ff\u3400-\u9fff\uac00-\ud7af\uf900-\ufaff]/
const letters = new RegExp(letter, 'g')

const eastern = `(?:${letter.source}|${easternPunctuation.source})`
const easternAtMark = new RegExp(`${eastern}[*~]|[*~]${eastern}`)
const delimiters = '(?:\\*{1,9}|~~)'
const other = '[^\\s*~]'
/** Matches the characters around a delimiter if either is East Asian. Such a delimiter may open or close a span. */
const neighbour = new RegExp(
  [
    `${eastern}(?=${delimiters}${other})`,
    `${other}(?=${delimiters}${eastern})`,
    `(?<=${other}${delimiters})${eastern}`,
    `(?<=${eastern}${delimiters})${other}`,
  ].join('|'),
  'g',
)

/** `API**「甲」**` */
const beforePunctuation = new RegExp(`^\\*{1,9}${easternPunctuation.source}`)

/** Masks a letter while delimiters are matched. */
const hyphen = '\u2010'

const emphasis: MarkedExtension = {
  hooks: { emStrongMask: (text) => text.replace(neighbour, 'a').replace(letters, hyphen) },
  tokenizer: {
    emStrong(source, masked, before) {
      let at = masked.length - source.length
      while (masked[at - 1] === '_') at -= 1
      // `用__attr__修饰` contains no emphasis, just like `snake_case`.
      if (source.startsWith('_') && masked[at - 1] === hyphen) return undefined
      const previous = beforePunctuation.test(source) ? hyphen : before?.replace(letter, hyphen)
      return Tokenizer.prototype.emStrong.call(this, source, masked, previous)
    },
  },
}

export function eastAsian(text: string): readonly MarkedExtension[] {
  return ifUsed(text, easternAtMark, emphasis)
}
