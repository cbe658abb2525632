/** Finds TeX formulas in Markdown, in linear time. Code, URLs, prices, variables and regexes are not formulas. */

import { replaceEnclosed } from './fences.ts'
import { codeRanges, isInside, type Range } from './markdown-code.ts'

export interface Formula {
  /** The position in the Markdown, including the delimiters. */
  readonly start: number
  readonly end: number
  readonly tex: string
  readonly isDisplay: boolean
}

export const formulaCharsMax = 10_000

export const definesMacro = (tex: string): boolean =>
  /\\(?:[gex]?def|(?:future)?let|[a-z]{3,7}command|DeclareMathOperator)\b/.test(tex)

/** Removes the comments and elements in which TeX is not a formula. */
export const removeTexLiterals = (html: string): string =>
  replaceEnclosed(
    html,
    /<!--|<(pre|code|kbd|samp|script|noscript|style|template|textarea)(?=[\s>])/gi,
    ([, name]) => (name === undefined ? '-->' : `</${name}>`),
    () => ' ',
  )

const environments =
  '(?:equation|align|alignat|aligned|eqnarray|gather|gathered|multline|displaymath|split|cases|array|[pbBvV]?matrix|CD)'
/** Content ends before the next opening delimiter, so that unclosed formulas are scanned only once. */
const contentWithout = (opening: string): string => `(?:(?!${opening})[^\`]){1,${formulaCharsMax}}?`
/** As in MathJax, the dollar signs in `\text{if $x$ is odd}` do not end the formula. */
const textWithMath = String.raw`\\(?:text[a-z]{0,6}|[hm]box)\{(?:[^{}$\x60]{0,200}\$[^$\x60]{1,200}\$){1,9}[^{}$\x60]{0,200}\}`

/**
 * Backslashes may be doubled; see `unescapeTex`. The last alternatives skip escapes, URLs, HTML attributes and regexes
 * such as `^a+$`.
 */
const candidatePattern = [
  String.raw`(?<!\$)\$\$(?!\$)(?<dollars>${contentWithout('\\$\\$')})\$\$(?!\$)`,
  '\\$`(?<quoted>[^`\\n]+)`\\$',
  String.raw`(?<!\$)\$(?<dollar>(?:${textWithMath}|[^$\x60\\]|\\[^]){1,1000})\$(?!\$)`,
  String.raw`(?<p>\\{1,2})\((?<parens>${contentWithout('\\\\\\(')})\k<p>\)`,
  String.raw`(?<b>\\{1,3})\[(?!\k<b>\]|[-\d.]+[a-z]{2}\])(?<brackets>${contentWithout('\\k<b>\\[(?![-\\d.]+[a-z]{2}\\])')})\k<b>\]`,
  String.raw`(?<environment>\\{1,2}begin\{(?<name>${environments}(?:\\?\*)?)\}${contentWithout('begin\\{\\k<name>\\}')}\\end\{\k<name>\})`,
  String.raw`(?<reference>\\{1,2}(?:eq)?ref\{[\w:. -]{1,100}\})`,
  String.raw`(?<skipped>\\{3}\[|\\[\\$]|https?://[!-;=?-~]+|\]\([^\s()]*\)|<\w+ +[\w-]+=["'][^<>]*>|\^(?<![^\s/"'“‘(]\^)[^\s$]{0,200}\$(?![\w\\$]))`,
].join('|')

const texSyntax =
  /\\[a-zA-Z]{2}|\\[{%,]|\^[\w{*\\+-]|_[{\\]|(?<![a-zA-Z]{2})_[a-zA-Z\d](?![a-zA-Z])/
const hasOperator = /[\w)|'!] ?[=<>+] ?[\w(|-]|\b[a-zA-Z]'?\(\w/
const hasWords = /(?:^|\s)\p{L}{3,}[\s,.]|\s\p{L}{3,}$|^[\d.,]+ \p{L}{2} /u

/** Whether the content is math even between delimiters that ordinary text uses. */
const isClearlyMath = (tex: string): boolean =>
  texSyntax.test(tex) || (hasOperator.test(tex) && !hasWords.test(tex))

/** A price or variable that the next word follows, or a dollar sign that a word precedes: `$5 or`, `, and $`. */
const continuesSentence = /^\P{L}*\p{L}{2,}[\s,.:;]|\p{L}{2}[^\p{L}\s]*\s+$/u

/** Words that formulas often contain without a backslash. */
const mathWords =
  /\b(?:times|plus|minus|mod|div|xor|log|ln|lg|exp|sqrt|sin|cos|tan|min|max|lim|det|gcd|pi|d[rstuvxyz])\b/g
/** A word between two others, unless it is an operand or an item of a list. */
const proseWord =
  /(?<=[^\s=<>+*&|-] [("“]?)(?<! \/ |, (?=\p{L}+,))\p{L}[\p{Ll}\p{Lo}\p{M}'’]+(?=[,.:;!?)"”]? (?:[^\s=<>+*&|-]|\*+\w))/gu
/** What follows the sign in `$HOME`, `${name}`, `$(date)`, `$?`, `$4.50` and `/a$/`. */
const variableStart =
  /^(?:\/|[a-zA-Z]{2}(?!\w*\()|_[a-zA-Z]{2}|\{[#!]?\w|\([a-z]{2}|[?!@#*_][\s,]|\d[\d.,]*[kKM]?(?:\s(?![=<>+*\\-])|\/[a-z]{2}))/
/** What precedes the sign in `^a$`, `.*$`, `\d+$` and `\.md$`. */
const regexEnd = /(?:\s["'“/]?\^\S*|(?:[.\]]|\\[dswDSW])[*+]\)?|\\\.\w+|\\b)$/
/** `$HOME, foo$`, `$HOME，foo$` and `$HOME ^foo$` have no word in the middle. */
const variableBeforeText =
  /^[A-Z][A-Z\d_]{2,}(?:(?:[,.:;]| [&–—])? (?:[a-z]{3}|\^[^\d{])|\s?[，。、\p{Lo}])/u

/** Whether the content is part of a sentence, as in `$HOME and end it with foo$`. */
function isSentence(content: string): boolean {
  // Words in braces are arguments, as in `\text{for all}`.
  const bare = content
    .replace(/(?<=.)\{[^{}]*\}/gs, '{}')
    .replace(mathWords, '+')
    .replace(/\s+/g, ' ')
  const words = bare.match(proseWord)?.length ?? 0
  if (words > 0 && regexEnd.test(bare)) return true
  if (/\\[a-zA-Z]{2}/.test(bare)) return words > 1 && /^[A-Z_]{3}/.test(bare)
  if (words === 0) return variableBeforeText.test(bare)
  return (
    variableStart.test(bare) || (!texSyntax.test(bare) && (words > 2 || /\p{L}{3}$/u.test(bare)))
  )
}

/** Formulas that touch text but resemble no price or variable: `$|$S$|$`, `$p<$0.05`, `$k$NN` and `$2^{k}$x`. */
function isFormulaFragment(before: string, content: string, after: string): boolean {
  if (/^(?:[|<>=]|\\[{}|])$/.test(content)) return /\w/.test(before + after.charAt(0))
  if (/\w/.test(before)) return false
  if (/^[a-zA-Z] ?[<>=]$/.test(content)) return /^\d/.test(after)
  // `$2^{10}=$1024` and `$S = \{$1, 2$\}$`.
  if (/^\S.*[=<>]$/.test(content) && /^\d/.test(after))
    return /\^[\w{]|_\{|\\[a-z]{2}/.test(content)
  if (/^\S.*\\\{$/.test(content)) return after.includes('$\\}')
  if (/^[a-z\d]$/.test(content)) return /^[A-Z]{1,2}s?\b/.test(after)
  return /^\w{1,3}(?:\^\w|[\^_]\{[^{}]+\})$/.test(content)
}

/**
 * Whether either of two dollar signs belongs to a price, a variable or a regex. Otherwise they delimit a formula.
 *
 * @param before - the character before the first sign.
 * @param after - the text after the second sign.
 */
function isLiteralDollar(before: string, content: string, after: string): boolean {
  if (isSentence(content)) return true
  // jQuery's `$('a')`, and `$4 (net), R$ 10`.
  if (/^\((['"])[#.<]?\w[^'"]*\1\)[.;]/.test(content)) return true
  if (/^\d[^\\=]*[\p{L},;] (?:R|US|AU|CA|NZ|HK|MX|NT)$/u.test(content) && /^ \d/.test(after))
    return true
  if (isFormulaFragment(before, content, after)) return false
  const isPadded = /^\s|\s$/.test(content)
  // `US$7` and `8$`, but not `CO$_2$`, `5$\mu$m` or `n$)$`.
  if (/\w/.test(before))
    return isPadded || !/^(?:\^|_[\d{\\]|_[a-zA-Z]$|\\\S+$|[)\]]+$)/.test(content)
  // The rest of a formula may be written as text: `$k \le$10`, `$O($n$)$`.
  const isUnfinished =
    /\\[a-zA-Z]{2,} ?$/.test(content) ||
    (/(?:\w|\\[a-z]+ )[([]$/.test(content) && /\$[)\]][^$]*\$/.test(after))
  // `$env:TEMP\logs $x` is a Windows path.
  if (isUnfinished && !/^(?:\s|[A-Z_]{3}|[\w:]{3,}\\)/.test(content)) return false
  // `${a}:${b}`, but not `$S=${1, 2}`.
  const isExpansion =
    after.startsWith('{') && (variableStart.test(content) || /^\{[^\s,]*\}/.test(after))
  // `$5-$10` and `$HOME/$USER`, but not `$n$th` or `$^{14}$C`.
  if (isExpansion || /^(?!(?:th|st|nd|rd|s)\b)\w/.test(after))
    return isPadded || !/^(?:\\[a-zA-Z]|\^|_[\d{])/.test(content)
  // `$5 and $\pi$`, `$a = $(date)`
  if (/^\S.*\s$/s.test(content) && /^[\\(]/.test(after)) return true
  if (isClearlyMath(content)) return false
  // `5 $ or 8 $`, `$? and $!`, `| $ | $ |`
  if (isPadded) return continuesSentence.test(content) || !/\p{L}|^\s*[\d.]+\s*$/u.test(content)
  // `$f($` and `$n-$`, but not `$a/$(date)`.
  if (/^[a-zA-Z][(/-]$/.test(content)) return /^[({]/.test(after)
  // `$5 ($\pi$)`, `$5 or 8$`, `($) and ($)`
  return /.[(/"“–—-]$/.test(content) || (/^[\d,.;:)"”?!]/.test(content) && hasWords.test(content))
}

/**
 * Removes the Markdown escapes from formulas that were converted from HTML, or written for a site that rendered math
 * after Markdown: `\\sum\_{i}` becomes `\sum_{i}`.
 */
function unescapeTex(source: string, hasEscapedDelimiters: boolean): string {
  const tex = source
    .replace(/<br ?\/?>|&nbsp;/g, ' ')
    .replaceAll('&#91;', '\\[')
    .replaceAll('&#93;', '\\]')
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&amp;', '&')
  const hasPlainCommand = /\\[a-zA-Z]/.test(tex.replaceAll('\\\\', ''))
  const hasEscapes =
    hasEscapedDelimiters || /\\\\[a-zA-Z]{2}|\\\\[{}%,]|\\{4}|(?<!\\)\\[_*[<]|^\\[-+=]/m.test(tex)
  if (hasEscapes && !hasPlainCommand) return tex.replace(/\\([\\*[\]~_<#>+=|:.)\n-])/g, '$1')
  const repaired = tex
    .replace(/(?<!\\)\\(\*|_(?=[{\\]|\w\b))/g, '$1')
    .replace(/(\\(?:left|right))\\(?=\\[{}|])/g, '$1')
  return hasEscapedDelimiters ? repaired.replace(/\\(\\[{},;])|\\\\(\\\\)/g, '$1$2') : repaired
}

/** Enough to see the rest of a variable or of a split formula. */
const lookaheadChars = 80

/** An empty line, or the start of a list item, heading or table row. */
const endsBlock = /\n[ \t]*(?:\r?\n|(?:[-*+#|]|\d+\.) )/
const linePrefix = /(?<=^([ \t>]*)(?:[-*+] +|\d+[.)] +|<(?:p|div)>)?)/my
const lineEnd = /[.,]?[ \t]*(?:$|\\$|\{#|<\/(?:p|div)>)/my

function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at
  return pattern.exec(text)
}

/** kramdown allows them in a `$$` block, but an unclosed delimiter must not turn paragraphs into a formula. */
function allowsBlankLines(tex: string, isBlock: boolean): boolean {
  if (/^\s*\\/.test(tex)) return true
  return isBlock && isClearlyMath(tex) && !hasWords.test(tex.replace(/\{[^{}]*\}/g, ''))
}

function toFormula(match: RegExpExecArray, hasMath: boolean): Formula | undefined {
  const { index: start, input: text, groups = {} } = match
  const { dollars, quoted, dollar, parens, brackets, environment, reference, p, b } = groups
  const end = start + match[0].length
  const raw = dollars ?? quoted ?? dollar ?? parens ?? brackets ?? environment ?? reference ?? ''
  const prefix = matchAt(linePrefix, text, start)?.[1]
  const isOnOwnLines = prefix !== undefined && matchAt(lineEnd, text, end) !== null
  const isInQuote = prefix?.includes('>') ?? !/\n(?! *>)/.test(raw)
  const hasEscapedDelimiters = (p ?? b ?? '').length > 1
  const tex = unescapeTex(isInQuote ? raw.replace(/\n[ >]*/g, '\n') : raw, hasEscapedDelimiters)
  const leavesParagraph =
    /\n[ \t]*\n/.test(tex) && !allowsBlankLines(tex, isOnOwnLines && dollars !== undefined)
  if (tex.trim() === '' || leavesParagraph || /<\/[a-z]|\]\((?:https?:|[/#])/.test(raw))
    return undefined

  const formula = { start, end, tex: tex.trim(), isDisplay: environment !== undefined }
  const isText = (): boolean =>
    isLiteralDollar(text.charAt(start - 1), tex, text.slice(end, end + lookaheadChars))
  if (dollars !== undefined) {
    // `$$` is also a price range and the shell's process id.
    const isProse = hasWords.test(tex) || /^\s*[|,.)]\s|\n|^\W*$|^ \p{L}{2} $/u.test(tex)
    const isInWord = /\w/.test(text.charAt(start - 1))
    const isBlock = isOnOwnLines && !/\n[-*+] $/.test(tex)
    const isAmbiguous = !isBlock && !isClearlyMath(tex) && (isProse || isInWord)
    if (isAmbiguous && (!hasMath || endsBlock.test(tex) || isText())) return undefined
    // kramdown uses `$$` for inline math too.
    return { ...formula, isDisplay: isBlock || /^\s*\n|\\tag|\\begin\{(?:al|eq|ga)/.test(tex) }
  }
  if (brackets !== undefined) {
    // `\[1\]` and `\[sic\]` are escaped brackets.
    const isMath = hasEscapedDelimiters || isClearlyMath(tex) || (isOnOwnLines && /^\s/.test(tex))
    return isMath ? { ...formula, isDisplay: true } : undefined
  }
  if (dollar === undefined) return formula
  // WordPress.com writes `$latex x^2&s=2$`.
  if (tex.startsWith('latex '))
    return { ...formula, tex: formula.tex.replace(/^latex |&(?:s|bg|fg)=[\w-]+/g, '') }
  return endsBlock.test(tex) || isText() ? undefined : formula
}

/**
 * @param hasMath - the post's `math` setting. Without it, only `$$…$$` is a formula.
 * @param knownCode - the ranges of code, if the text is in another dialect.
 */
export function findFormulas(
  text: string,
  hasMath: boolean,
  knownCode?: readonly Range[],
): readonly Formula[] {
  if (!(hasMath ? /\$|\\[([ber]/ : /\$\$/).test(text)) return []
  let code = knownCode
  const candidates = new RegExp(candidatePattern, 'g')
  const formulas: Formula[] = []
  for (let match = candidates.exec(text); match !== null; match = candidates.exec(text)) {
    const { index, groups = {} } = match
    if (groups['skipped'] !== undefined) continue
    const isEnabled = hasMath || groups['dollars'] !== undefined
    const isCandidate = isEnabled && !isInside((code ??= codeRanges(text)), index)
    const formula = isCandidate ? toFormula(match, hasMath) : undefined
    // The closing delimiter of a rejected candidate may open a formula.
    if (formula === undefined) candidates.lastIndex = index + 2
    else formulas.push(formula)
  }
  return formulas
}

/** Whether to enable a post's `math` setting. Ambiguous text such as `$Id$` or `file\(s\)` is not enough. */
export function containsTex(text: string, knownCode?: readonly Range[]): boolean {
  return findFormulas(text, true, knownCode).some(({ tex, start, end }) => {
    const isLoose = /^\$\s|\s\$$/.test(text.slice(start, end))
    if (isLoose) return texSyntax.test(tex)
    return isClearlyMath(tex) || (/^[a-zA-Z]$/.test(tex) && !/\w/.test(text.charAt(start - 1)))
  })
}
