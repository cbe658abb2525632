/**
 * Readers see a formula as it was typed: `$x_i^*$` is kept from Markdown, which takes `_`, `*` and backslashes for its
 * own. So is it by programs that draw formulas.
 *
 * Linear in the length of the text. Amounts of money are no formulas, and code stays.
 */

import { escapeLineStarts, escapeMarkdown } from './escape-markdown.ts'
import { replaceOutside, codeRanges } from '../text/fences.ts'

/** Indented code is passed over whole. */
const formula =
  /^(?: {4}|\t)[ \t]*(?!\$\$|[-*+\s]|\d+[.)]).*$|\$\$([^$`]+)\$\$|(?<![\w\\$])\$(?!\s)([^$`\n]*[^$`\s\\])\$(?![\w${])/gm

/** `\sum`, `x_1`, `x^{2}`: between the dollars of `$?` and `$*` stand words. */
const hasMarks = /\\\S|[_^][\w{*\\]/

export function withTypedFormulas(text: string): string {
  if (!text.includes('$')) return text
  return replaceOutside(text, codeRanges(text), formula, ([whole, block, inLine]) => {
    if (/\n[ \t]*\n/.test(whole) || inLine?.includes('](') === true) return undefined
    if (inLine !== undefined && hasMarks.test(inLine)) return escapeOnce(whole, escapeMarkdown)
    return block === undefined ? undefined : escapeOnce(whole, escapeBlock)
  })
}

function escapeBlock(formula: string): string {
  const [first = '', ...lines] = escapeMarkdown(formula).split('\n')
  const isQuoted = lines.every((line) => /^\s*>/.test(line))
  const further = lines.map((line) => {
    const [marks = ''] = isQuoted ? (/^[\s>]*/.exec(line) ?? []) : []
    return `\n${marks}${escapeLineStarts(line.slice(marks.length))}`
  })
  return first + further.join('')
}

/** Older imports, and pages that are pasted, have formulas that are escaped already. */
function escapeOnce(formula: string, escape: (text: string) => string): string {
  const bare = formula.replace(/\\([\\`*[\]~_<#>+=|:.)-])/g, '$1').replaceAll('&amp;', '&')
  return escape(bare) === formula ? formula : escape(formula)
}
