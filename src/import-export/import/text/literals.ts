/**
 * Keeps literals (code and formulas) away from the rewrites that convert other dialects.
 *
 *     source ──mask──▶ text with placeholders ──rewrites──▶ ──restore──▶ Markdown
 *
 * A placeholder is one word, even for a block. If a rewrite quotes or dedents its line, the whole literal follows.
 */

import { findCode, isInside, toRange, type Range } from '../../../content/syntax/markdown-code.ts'
import { containsTex, findFormulas } from '../../../content/syntax/tex.ts'

/** `raw` is the content of an element such as `<pre>`, or of a template tag such as `highlight`. */
type LiteralKind = 'fenced' | 'indented' | 'code' | 'math' | 'display' | 'raw'

interface Literal {
  readonly kind: LiteralKind
  readonly start: number
  readonly end: number
}

/** Only `markdown` has indented code. In `mdx`, elements and backticks may also hold JavaScript. */
type Syntax = 'markdown' | 'mdx' | 'template'

export const codeKinds: readonly LiteralKind[] = ['fenced', 'indented', 'code']
export const mathKinds: readonly LiteralKind[] = ['math', 'display']

/** Sorts literals, and joins those that overlap. */
function mergeLiterals(literals: readonly Literal[]): readonly Literal[] {
  const merged: Literal[] = []
  for (const literal of literals.toSorted((a, b) => a.start - b.start || b.end - a.end)) {
    const last = merged.at(-1)
    if (last === undefined || literal.start >= last.end) merged.push(literal)
    else if (literal.end > last.end) merged[merged.length - 1] = { ...last, end: literal.end }
  }
  return merged
}

function findCodeLiterals(text: string, syntax: Syntax): readonly Literal[] {
  const isJavaScript = (at: number): boolean =>
    syntax === 'mdx' && /(?:\{|require\(|import\()$/.test(text.slice(Math.max(0, at - 8), at))
  return findCode(text, syntax === 'markdown' ? 'imported' : 'template')
    .filter(({ kind, start }) => kind !== 'span' || !isJavaScript(start))
    .map(({ kind, start, end }) => ({ kind: kind === 'span' ? 'code' : kind, start, end }))
}

function findMath(text: string, code: readonly Range[]): readonly Literal[] {
  let hasTex: boolean | undefined
  return findFormulas(text, true, code)
    // In a post without TeX, `\(` is an escaped parenthesis.
    .filter(({ start }) => text[start] === '$' || (hasTex ??= containsTex(text, code)))
    .map(({ start, end, isDisplay }) => ({ kind: isDisplay ? 'display' : 'math', start, end }))
}

/* In each pattern, the first group marks a closing tag and the second is the name. */
const rawElement = /<(\/)?(pre|code|kbd|samp|tt|math|script|style|textarea)(?:\s[^<>]{0,2000})?>/gi
const rawTemplateTag =
  /\{(?:%-?|\{[<%])\s*(end|\/\s*)?(highlight|codeblock|code|mermaid|plantuml|katex|math)(?![\w-])[^{}]{0,300}\}\}?/g
/** MathJax accepts any environment, including those that the renderer does not recognise. */
const texEnvironment = /\\(?:begin|(end))\{([a-zA-Z]{1,30}\*?)\}/g

function findRawContent(text: string, tags: RegExp, code: readonly Range[]): readonly Literal[] {
  const literals: Literal[] = []
  const starts = new Map<string, number>()
  for (const { 0: tag, 1: closing, 2: typedName = '', index } of text.matchAll(tags)) {
    const name = typedName.toLowerCase()
    const start = starts.get(name)
    starts.delete(name)
    if (closing === undefined) {
      if (!isInside(code, index)) starts.set(name, index + tag.length)
    } else if (start !== undefined && /\S/.test(text.slice(start, index)))
      literals.push({ kind: 'raw', start, end: index })
  }
  return literals
}

/** Most steps leave a post unchanged, so the next one searches the same text. */
let lastSearch: { text: string; syntax: Syntax; literals: readonly Literal[] } | undefined

/** The result is not sorted, and may overlap. */
function findLiterals(text: string, syntax: Syntax): readonly Literal[] {
  if (lastSearch?.text === text && lastSearch.syntax === syntax) return lastSearch.literals
  const code = findCodeLiterals(text, syntax)
  const ranges = code.map(toRange)
  const tags = [rawTemplateTag, texEnvironment, ...(syntax === 'mdx' ? [] : [rawElement])]
  const raw = tags.flatMap((pattern) => findRawContent(text, pattern, ranges))
  lastSearch = { text, syntax, literals: [...raw, ...code, ...findMath(text, ranges)] }
  return lastSearch.literals
}

/**
 * For steps that need offsets in the original text.
 * @param kinds - all by default.
 */
export function literalRanges(
  text: string,
  kinds?: readonly LiteralKind[],
  syntax: Syntax = 'markdown',
): readonly Range[] {
  const literals = findLiterals(text, syntax).filter(({ kind }) => kinds?.includes(kind) ?? true)
  return mergeLiterals(literals).map(toRange)
}

/** Like the literals themselves, placeholders start and end with punctuation. NUL is not allowed in Markdown. */
export const placeholderSource = (...kinds: readonly LiteralKind[]): string =>
  `§\0(?:${kinds.join('|')})\\d+§`

const anyPlaceholder = /§\0[a-z]+(\d+)§/g
const containerMarkers = /^(?:[ \t>]|(?:[-*+]|\d{1,9}[.)])(?=[ \t])){0,200}/

/** The indentation and quote markers that continue a line. */
export const readPrefix = (line: string): string =>
  (containerMarkers.exec(line)?.[0] ?? '').replace(/[^\t>]/g, ' ')

/** Changes the prefix of every line but the first. */
export function reindent(source: string, from: string, to: string): string {
  if (from === to) return source
  return source.replace(/\n([^\n]*)/g, (_, line: string, at: number) => {
    let shared = 0
    while (shared < from.length && line[shared] === from[shared]) shared++
    // A closing tag may follow the last line.
    if (shared === line.length && at + 1 + shared < source.length) return `\n${to.trimEnd()}`
    // A line that is indented less than the first one stays so.
    const width = Math.max(to.trimEnd().length, to.length - (from.length - shared))
    return `\n${to.slice(0, width)}${line.slice(shared)}`
  })
}

export class Literals {
  readonly #syntax: Syntax
  /** Each literal, and the text from the start of its placeholder's line. */
  readonly #masked: { readonly source: string; readonly line: string }[] = []

  constructor(syntax: Syntax) {
    this.#syntax = syntax
  }

  mask(source: string): string {
    const text = source.replaceAll('\0', '\uFFFD')
    let output = ''
    let at = 0
    let lineStart = 0
    for (const { kind, start, end } of mergeLiterals(findLiterals(text, this.#syntax))) {
      const prose = text.slice(at, start)
      const newline = prose.lastIndexOf('\n')
      if (newline >= 0) lineStart = at + newline + 1
      output += `${prose}§\0${kind}${this.#masked.length}§`
      this.#masked.push({ source: text.slice(start, end), line: text.slice(lineStart, start) })
      at = end
    }
    return output + text.slice(at)
  }

  restore(masked: string): string {
    return masked.replace(/[^\n]+/g, (newLine) =>
      newLine.replace(anyPlaceholder, (_, index: string) => {
        const { source = '', line = '' } = this.#masked[Number(index)] ?? {}
        return source.includes('\n')
          ? reindent(source, readPrefix(line), readPrefix(newLine))
          : source
      }),
    )
  }

  /** Edits text including its literals, for example to escape it for the element that it moves into. */
  edit(masked: string, change: (source: string) => string): string {
    return this.mask(change(this.restore(masked)))
  }
}

/** Runs rewrites on a text whose code and formulas are masked. Calls cannot be nested. */
export function rewriteProse(
  text: string,
  rewrite: (masked: string, literals: Literals) => string,
  syntax: Syntax = 'markdown',
): string {
  const literals = new Literals(syntax)
  const masked = literals.mask(text)
  const rewritten = rewrite(masked, literals)
  return rewritten === masked ? text : literals.restore(rewritten)
}
