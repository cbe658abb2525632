/** Decides whether pasted text is Markdown, and escapes the signs that are not enough to tell. */

import { applyEdits, type Edit } from '../../../../content/syntax/fences.ts'
import { blockRanges, isInside } from '../../../../content/syntax/markdown-code.ts'
import { containsTex } from '../../../../content/syntax/tex.ts'
import { maskFormulas } from '../markdown/lex.ts'
import { hideVerbatim } from './pasted-markup.ts'
import { specialName } from './special-names.ts'

const fence = /^[ \t>]*(?:```|~~~)/m
const strongSigns = [
  fence,
  /^ {0,3}(?:#{2,6} \S|# (?!of ).+\n\n|={3,}$)/m,
  /^[ :|]*-+[ :]*\|[ :|-]*$/m,
  /\]\([^\s)]{1,2000}[ )]/,
  /^ {0,3}\[(?:\^[^\]\n]+\]:|[^\]\n]+\]: +<?(?:https?:)?\/)/m,
  /(?<!\w)(\*\*|~~)\S[^\n]*\1/,
  /\$\$[^$]+\$\$/,
]

/** Lists and dividers are no signs, because they are common in plain text too. */
const signs = [
  ...strongSigns,
  /^ {0,3}(?:# [^\s\d\p{Ll}]|> |: )/mu,
  /(?<![\w\\])`[^`\n]+`|(?:^|\s)([*_])[^\s*_][^\n*_]*\1(?!\w)/,
  /^<(?:iframe|video|audio|figure|details|table|blockquote|img)\b[^]*>\s*$/,
]

/** Whether the text has several types of syntax, so that it was certainly written as Markdown. */
export const isMarkdownDocument = (text: string): boolean =>
  strongSigns.filter((sign) => sign.test(text)).length > 1

/** A single `$a$` is not enough. */
export const hasFormulas = (text: string): boolean =>
  containsTex(text.replace(/(?<!\$)\$[a-z]\$/i, ''))

const hasUnderscoreBold = (text: string): boolean =>
  text
    .match(/(?<!\S)__\p{L}[^\n_]*__(?![\w(]|\.\w)/gu)
    ?.some((found) => !specialName.test(found)) ?? false

export const isMarkdown = (text: string): boolean =>
  signs.some((sign) => sign.test(text)) || hasUnderscoreBold(text) || hasFormulas(text)

const command =
  /^\s*(?:\$|npm|npx|git|sudo|cd|pip|curl|docker|echo|export|rm|mkdir|apt|brew) |^\w+=/m

/** Escapes the sign of `> 50 kg`, and the comments and backticks of a shell script. */
function escapeWeakSigns(paragraph: string): string {
  if (/^(?: {4}|\t|<\w)/.test(paragraph)) return paragraph
  const isScript = /^#[ !]|^(?:export )?\w+=`/m.test(paragraph) && command.test(paragraph)
  if (isScript) return paragraph.replace(/^# |(?<!\\)`/gm, '\\$&')
  const isQuote = /^ *>(?! [-\p{Sc}]?\d)|^ *> \d+[.)] /mu.test(paragraph)
  const weakSign = /^ *(?=> [-\p{Sc}]?\d)/gmu
  return isQuote ? paragraph : paragraph.replace(weakSign, '$&\\')
}

/** The page omits the cells for which a table has no header. Pipes within a word, as in `P(A|B)`, are escaped first. */
function escapeSurplusPipes(text: string): string {
  if (!text.includes('|')) return text
  const masked = maskFormulas(text, { from: 0, to: text.length }, 'auto')
  const isInWord = (at: number): boolean => /\S\|\S/.test(text.slice(at - 1, at + 2))
  const offsets = blockRanges(masked, 'table').flatMap(([start, end]) => {
    // Each row without its outer pipes.
    const rows = masked.slice(start, end).matchAll(/^([ \t>]*\|?)(.*[^\s|])?/gm)
    const pipes = Array.from(rows, ({ 1: prefix = '', 2: cells = '', index }) =>
      Array.from(
        cells.matchAll(/(?<!\\)\|/g),
        (pipe) => start + index + prefix.length + pipe.index,
      ),
    )
    const [, delimiters = [], ...body] = pipes
    return body.flatMap((row) =>
      row.sort((a, b) => Number(isInWord(a)) - Number(isInWord(b))).slice(delimiters.length),
    )
  })
  return applyEdits(
    text,
    offsets.map((at): Edit => [at, at, '\\']),
  )
}

/** Ends before the sign of `# of guests`, `- > 50 kg`, `- - 5 °C` or `- 3. Mai`, unless a nested list continues below. */
const beforeLiteralSign =
  /^[ \t>]*(?:(?=# of )|(?:[-*+]|\d+[.)]) +(?:(?=# of |>=? ?[-\p{Sc}]?\d|[-+] \d)|\d+(?=[.)] (?!.*\n[ \t>]+\d+[.)] ))))/gmu

/** These signs are text even in a Markdown document. */
function escapeLiteralSigns(text: string): string {
  const visible = hideVerbatim(text)
  const html = blockRanges(text, 'html')
  return text.replace(beforeLiteralSign, (prefix, index: number) => {
    const at = index + prefix.length
    return visible[at] === text[at] && !isInside(html, at) ? `${prefix}\\` : prefix
  })
}

/** Adds backslashes where valid syntax is more likely to be text. */
export function escapeAmbiguous(text: string): string {
  const escaped = escapeLiteralSigns(escapeSurplusPipes(text))
  if (isMarkdownDocument(text) || fence.test(text) || hasFormulas(text)) return escaped
  return escaped.replace(/.+(?:\n.+)*/g, escapeWeakSigns)
}
