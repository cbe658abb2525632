/** Strips markup, formulas and link URLs from Markdown, in linear time. */

import { applyEdits } from '../../content/syntax/fences.ts'
import { blockRanges } from '../../content/syntax/markdown-code.ts'
import { findFormulas } from '../../content/syntax/tex.ts'
import { removeHiddenText } from './hidden-text.ts'

/** Keys, signatures and embedded images. The lookbehind keeps this fast by matching only at the start of a run. */
const encoded = /(?<![A-Za-z0-9+/])[A-Za-z0-9+/]{40,}={0,2}/g
/** Whitespace other than a single space. */
const spaces = /(?:[^\S\n ]| (?=[^\S\n]))[^\S\n]*/g
const whitespace = /(?:[^\S ]| (?=\s))\s*/g
const escape = /\\([!-/:-@[-`{-~])/
const fence = /^ ?(?:```|~~~).*$/gm
const rule = /^[ :|-]{3,}$/gm
/** Marks at the beginning of a line, also GitHub's `> [!NOTE]`. */
const lineMark = /^ ?(?:#{1,6} |(?:> ?)+(?:\[!\w{1,20}\](?!\())?|[-*+] (?:\[[ xX]\] )?)/gm
/** The leading lookahead skips the slow lookbehinds at most positions. */
const emphasis =
  /(?=[*_])(?:(?<![\p{L}\p{N}])[*_]{1,3}(?=[\p{L}\p{N}"“'(`])|(?<=[\p{L}\p{N}.,!?)"”'`])[*_]{1,3}(?![\p{L}\p{N}]))/u
/** One pass, so that an escaped delimiter is not emphasis. */
const escapeOrEmphasis = new RegExp(`${escape.source}|${emphasis.source}`, 'gu')

/** Marks that do not split a word, such as a soft hyphen. */
export const softBreaks: RegExp = /[\u00ad\u200b\u2060]/g

const mathFence = /(?:```|~~~) {0,4}math\s/
/** A formula such as `n + 1` is readable as it is. */
const plainFormula = /^[\p{L}\p{N} =<>+*/(),.'-]{1,40}$/u
const formulaText = /\\text(?:rm|it|bf)?\{([^\\{}$]{1,200})\}/g

function describeFormula(tex: string): string {
  if (plainFormula.test(tex)) return tex
  // As in `CO$_2$`.
  if (/^_\{?\d{1,3}\}?$/.test(tex)) return tex.replace(/\D/g, '')
  const words = Array.from(tex.matchAll(formulaText), ([, text = '']) => ` ${text} …`)
  return `…${words.join('')}`
}

/**
 * The steps before `removeFormatting`. They need the whole post, because a passage may begin inside a comment or link.
 *
 * @param hasMath - the post's `math` setting.
 */
export function prepareMarkdown(markdown: string, hasMath = false): string {
  return removeHiddenText(replaceFormulas(replaceMathFences(markdown), hasMath))
}

/** Replaces each formula with an ellipsis, keeping the words in `\text{}`. */
function replaceFormulas(markdown: string, hasMath: boolean): string {
  return applyEdits(
    markdown,
    findFormulas(markdown, hasMath).map(({ start, end, tex }) => [
      start,
      end,
      describeFormula(tex),
    ]),
  )
}

function replaceMathFences(markdown: string): string {
  if (!markdown.includes('math') || !mathFence.test(markdown)) return markdown
  return applyEdits(
    markdown,
    blockRanges(markdown, 'fenced').map(([start, end]) => {
      const code = markdown.slice(start, end)
      return [start, end, /^[`~]+ *math\s/.test(code) ? describeFormula(code) : undefined]
    }),
  )
}

/** The text of a whole post, on one line. */
export function readableText(markdown: string, hasMath = false): string {
  return removeFormatting(prepareMarkdown(markdown, hasMath))
}

/**
 * @param prepared - any part of the result of `prepareMarkdown`.
 * @returns one line.
 */
export function removeFormatting(prepared: string): string {
  return prepared
    .replace(softBreaks, '')
    .replace(spaces, ' ')
    .replace(encoded, ' ')
    .replace(fence, '')
    .replace(rule, '')
    .replace(lineMark, '')
    .replace(escapeOrEmphasis, '$1')
    .replace(/`+/g, '')
    .replace(/~~|\*\*|\|/g, ' ')
    .replace(whitespace, ' ')
    .trim()
}
