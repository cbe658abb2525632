/** Renders one post's formulas with KaTeX. They share macros, equation numbers and a work budget. */

import { createRequire } from 'node:module'
import type Katex from 'katex'

import { formulaCharsMax } from '../../../kernel/tex.ts'
import { escapeHtml } from '../../../kernel/text.ts'
import { numberEquations, splitRows } from './equations.ts'
import { toMathmlCore } from './mathml-core.ts'
import { TexBudget } from './tex-budget.ts'

export interface TexInput {
  readonly tex: string
  readonly isDisplay: boolean
}

const expansionsMax = 2_000
const sizeEmMax = 20
/** An inline formula with more characters may not fit a phone, so it scrolls. */
const inlineCharsMax = 16

const defaultMacros = {
  '\\label': '\\@firstoftwo{}{#1}',
  '\\mbox': '\\text{#1}',
  // These would write to the server's console.
  '\\message': '',
  '\\errmessage': '',
  '\\show': '',
}

let katex: typeof Katex | undefined

/** Rewrites LaTeX that MathJax accepts and KaTeX does not. */
function toKatexDialect({ tex, isDisplay }: TexInput): string {
  const isEqnarray = tex.includes('{eqnarray')
  const converted = tex
    .replace(
      /\\DeclareMathOperator(\*?)\{?(\\[a-zA-Z]+)\}?\{([^{}]*)\}/g,
      '\\def$2{\\operatorname$1{$3}}',
    )
    .replace(
      /\\(?:re)?newcommand\*?(\{\\[a-zA-Z]+\}|\\[a-zA-Z]+)/g,
      '\\providecommand$1{}\\renewcommand$1',
    )
    .replace(/(\\(?:begin|end)\{)eqnarray/g, '$1align')
    .replace(/&\s*=\s*&/g, (cells) => (isEqnarray ? '&=' : cells))
    .replace(/\\begin\{multline(\*?)\}/, '\\begin{equation$1}\\begin{gathered}')
    .replace(/\\end\{multline(\*?)\}/, '\\end{gathered}\\end{equation$1}')
    .replace(/(\\(?:begin|end)\{)displaymath/g, '$1equation*')
  // MathML Core has no line breaks outside tables.
  const hasLines = isDisplay && splitRows(converted).length > 1
  return hasLines ? `\\begin{gathered}${converted}\n\\end{gathered}` : converted
}

/**
 * @param formulas - all formulas of the post, in order.
 * @returns a function that throws if a formula is invalid or exceeds a limit.
 */
export function createTexRenderer(formulas: readonly TexInput[]): (formula: TexInput) => string {
  // Loaded on first use, because most blogs have no math.
  const { renderToString } = (katex ??= createRequire(import.meta.url)('katex') as typeof Katex)
  const { rowNumbers, labels } = numberEquations(formulas)
  const budget = new TexBudget()
  const macros: Record<string, string | object> = { ...defaultMacros }

  return (formula) => {
    const { tex, isDisplay } = formula
    if (tex.length > formulaCharsMax) throw new Error('The formula is too long.')
    // This macro runs first and removes itself, so that the formula cannot call it.
    macros['\\@meter'] = (expander: object): string => {
      delete macros['\\@meter']
      budget.meter(expander)
      // The read that is in progress is not metered yet, so it must not return a token of the formula.
      return ' '
    }
    const resolved = toKatexDialect(formula).replace(
      /\\(eq)?ref\{([^{}]*)\}/g,
      (reference, isEquation: string | undefined, label: string) => {
        const number = labels.get(label)
        if (number === undefined) return reference
        return isEquation === undefined ? `\\text{${number}}` : `\\text{(${number})}`
      },
    )
    const output = renderToString(`\\@meter ${resolved}`, {
      output: 'mathml',
      displayMode: isDisplay,
      trust: false,
      strict: false,
      maxExpand: expansionsMax,
      maxSize: sizeEmMax,
      globalGroup: true,
      macros,
    })
    const [, content = ''] = /<semantics>(.*)<annotation /s.exec(output) ?? []
    const mathml = toMathmlCore(content, rowNumbers.get(formula) ?? [])
    const math =
      `<math xmlns="http://www.w3.org/1998/Math/MathML"${isDisplay ? ' display="block"' : ''}>` +
      `<semantics>${mathml}<annotation encoding="application/x-tex">${escapeHtml(tex)}</annotation></semantics></math>`
    const scrolls = isDisplay || content.replace(/<[^>]*>/g, '').length > inlineCharsMax
    return scrolls ? `<span class="math" tabindex="0">${math}</span>` : math
  }
}
