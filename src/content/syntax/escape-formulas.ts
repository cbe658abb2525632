/**
 * Escapes TeX formulas such as `$x_i^*$`, so that Markdown does not interpret their `_`, `*` and backslashes. Readers
 * and maths renderers then see them as typed.
 *
 * Runs in linear time. Currency amounts, code and HTML blocks are left unchanged.
 */

import {
  escapeFormulaText,
  escapeLineStarts,
  escapeMarkdown,
  texLikeBracket,
} from './escape-markdown.ts'
import { applyEdits, replaceOutside, toEdit, type Edit } from './fences.ts'
import type { MarkdownDialect } from './markdown-blocks.ts'
import {
  blockRanges,
  codeRanges,
  isInside,
  spanRanges,
  toRange,
  type Range,
} from './markdown-code.ts'
import { findFormulas } from './tex.ts'

const formula = /\$\$([^$`]+)\$\$|(?<![\w\\$])\$(?!\s)([^$`\n]*[^$`\s\\])\$(?![\w${])/g

/** Matches `\sum`, `x_1` and `x^{2}`, but not the prose between `$?` and `$*`. */
const texSyntax = /\\\S|[_^][\w{*\\]/

const isTex = (inLine = ''): boolean => texSyntax.test(inLine) && !inLine.includes('](')

function escapeMatch([fullMatch, block, inLine]: RegExpExecArray): string {
  if (/\n[ \t]*\n/.test(fullMatch)) return fullMatch
  if (isTex(inLine)) return escapeOnce(fullMatch, escapeFormulaText)
  return block === undefined ? fullMatch : escapeOnce(fullMatch, escapeBlock)
}

/** The changes that `escapeFormulas` makes. */
export function findFormulaEscapes(
  text: string,
  dialect: MarkdownDialect = 'post',
): readonly Edit[] {
  if (!text.includes('$')) return []
  const edits: Edit[] = []
  let literals: (readonly Range[])[] | undefined
  const candidates = new RegExp(formula)
  for (let match = candidates.exec(text); match !== null; match = candidates.exec(text)) {
    const { index } = match
    literals ??= [codeRanges(text, dialect), blockRanges(text, 'html', dialect)]
    // The closing delimiter of a rejected candidate may open a formula.
    if (literals.some((ranges) => isInside(ranges, index))) candidates.lastIndex = index + 2
    else {
      const escaped = escapeMatch(match)
      if (escaped !== match[0]) edits.push(toEdit(match, escaped))
    }
  }
  return edits
}

export function escapeFormulas(text: string, dialect?: MarkdownDialect): string {
  return applyEdits(text, findFormulaEscapes(text, dialect))
}

/**
 * Keeps a converter's own escapes and markup from being read as TeX. Formulas that the text had are left unchanged.
 *
 * @param line - the generated Markdown of a paragraph, heading or cell, in which all text is already escaped.
 */
export function preventFalseFormulas(line: string, dialect: MarkdownDialect = 'post'): string {
  const text = escapeDollarSpans(line)
  if (!text.includes('\\[')) return text
  const code = spanRanges(text)
  // Another escape of the same length stands in for the brackets, so that only real formulas are found.
  const masked = replaceOutside(text, code, texLikeBracket, ([, bracket]) => bracket && '\\*')
  if (masked === text) return text
  const formulas = dialect === 'comment' ? [] : findFormulas(masked, true, code).map(toRange)
  return replaceOutside(text, code, texLikeBracket, ({ 1: bracket, index }) =>
    bracket === undefined || isInside(formulas, index) ? undefined : '&#91;',
  )
}

/**
 * Gives a formula the escapes that `escapeOnce` recognises. Escapes two dollar signs with markup between them, which
 * `escapeFormulas` would turn into text.
 */
function escapeDollarSpans(line: string): string {
  if (!line.includes('$')) return line
  return replaceOutside(line, spanRanges(line), formula, ([fullMatch, block, inLine]) => {
    const bare = removeEscapes(fullMatch)
    if ((block !== undefined || isTex(inLine)) && escapeMarkdown(bare) === fullMatch)
      return escapeFormulaText(bare)
    const hasMarkup = /[*~[]|<[a-z/]|&#\d/.test(fullMatch.replace(/\\./g, ''))
    return hasMarkup && isTex(inLine) ? fullMatch.replaceAll('$', '\\$&') : undefined
  })
}

function escapeBlock(formula: string): string {
  const [first = '', ...lines] = escapeFormulaText(formula).split('\n')
  const isQuoted = lines.every((line) => /^\s*>/.test(line))
  const further = lines.map((line) => {
    const [quotePrefix = ''] = isQuoted ? (/^[\s>]*/.exec(line) ?? []) : []
    return `\n${quotePrefix}${escapeLineStarts(line.slice(quotePrefix.length))}`
  })
  return first + further.join('')
}

const removeEscapes = (escaped: string): string =>
  escaped.replace(/\\([\\`*[\]~_<#>+=|:.)-])/g, '$1').replaceAll('&amp;', '&')

/** Formulas from older imports and pasted pages may already be escaped. */
function escapeOnce(formula: string, escape: (text: string) => string): string {
  const escaped = formula.replaceAll('&#91;', '\\[')
  return escape(removeEscapes(escaped)) === escaped ? formula : escape(formula)
}
