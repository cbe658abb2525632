/** Renders one post's formulas with Temml. They share macros, equation numbers and a work budget. */

import { formulaCharsMax } from '../../syntax/tex.ts'
import { escapeHtml } from '../../../common/encoding/text.ts'
import { Equations } from './equations.ts'
import { acceptLenientTokens } from './lenient-tokens.ts'
import { defaultMacros, replaceEnvironments, replaceRawArguments } from './macros.ts'
import { adjustColours } from './readable-colours.ts'
import { serializeMathml } from './serialize-mathml.ts'
import { parseTex, textContent, type Expander, type Macro, type MathNode } from './temml.ts'
import { TexBudget } from './tex-budget.ts'

export interface TexInput {
  readonly tex: string
  readonly isDisplay: boolean
  /** Only its macros apply. It has no HTML and takes no equation number. */
  readonly isHidden?: true
}

/** An inline formula with more characters may not fit a phone, so it scrolls. */
const inlineCharsMax = 16

/** Makes the definitions in the outermost groups global, so that later formulas see them. */
function shareDefinitions({ macros }: Expander, depth: number): void {
  const set = macros.set.bind(macros)
  macros.set = (name, macro, isGlobal) => {
    set(name, macro, isGlobal === true || macros.undefStack.length <= depth)
  }
}

function createParser(equations: Equations): (formula: TexInput) => MathNode {
  const budget = new TexBudget()
  const macros = { ...defaultMacros, ...equations.macros }
  const prepared = new WeakSet<Expander>()
  let hasRows = false
  // Runs before each formula, and does nothing if the formula calls it again.
  const prepare: Macro = (expander) => {
    if (!prepared.has(expander)) {
      prepared.add(expander)
      budget.meter(expander)
      acceptLenientTokens(expander)
      // Otherwise, a row break between `(` and `)` is ignored.
      expander.settings.wrapDelimiterPairs = false
      // The formula is one group, and an environment and its cell are two more.
      shareDefinitions(expander, hasRows ? 3 : 1)
    }
    // The read that is in progress is not metered yet, so it must not return a token of the formula.
    return ' '
  }
  // Read-only, so that a formula cannot remove the limits by redefining it.
  Object.defineProperty(macros, '\\@prepare', { value: prepare })

  return ({ tex, isDisplay, isHidden }) => {
    if (tex.length > formulaCharsMax) throw new Error('The formula is too long.')
    const source = replaceEnvironments(replaceRawArguments(tex))
    // MathML Core has no line breaks outside tables.
    hasRows = isDisplay && tex.includes('\\\\')
    const body = hasRows ? `\\begin{gathered}${source}\n\\end{gathered}` : source
    const { children = [] } = parseTex(`\\@prepare ${body}`, isDisplay, macros)
    const content = { type: 'mrow', children: isHidden ? [] : children }
    equations.number(content)
    adjustColours(content)
    return content
  }
}

function toHtml({ tex, isDisplay }: TexInput, content: MathNode): string {
  const mathml = serializeMathml(content)
  const math =
    `<math xmlns="http://www.w3.org/1998/Math/MathML"${isDisplay ? ' display="block"' : ''}>` +
    `<semantics>${mathml}<annotation encoding="application/x-tex">${escapeHtml(tex)}</annotation></semantics></math>`
  const scrolls = isDisplay || textContent(content).length > inlineCharsMax
  return scrolls ? `<span class="math" tabindex="0">${math}</span>` : math
}

function attempt<Result>(run: () => Result): Result | Error {
  try {
    return run()
  } catch (error) {
    return error instanceof Error ? error : new Error(String(error))
  }
}

/**
 * @param formulas - all formulas of the post, in order.
 * @returns each formula's HTML, or an error if it is invalid or exceeds a limit.
 */
export function renderFormulas(formulas: readonly TexInput[]): Map<TexInput, string | Error> {
  const equations = new Equations()
  const parse = createParser(equations)
  const rendered = formulas.map(
    (formula) => [formula, attempt(() => toHtml(formula, parse(formula)))] as const,
  )
  // References are resolved last, because they may precede their equations.
  return new Map(
    rendered.map(([formula, html]) => [
      formula,
      html instanceof Error ? html : attempt(() => equations.resolve(html)),
    ]),
  )
}
