/** Accepts two things that MathJax or KaTeX accept and Temml rejects: `t_\max` and `\text{a_b & c}`. */

import type { Expander, Token } from './temml.ts'

const textSymbols: ReadonlyMap<string, string> = new Map([
  ['_', '\\_'],
  ['&', '\\&'],
  ['^', '\\textasciicircum'],
])
const operator =
  /^\\(?:max|min|sup|inf|lim|log|ln|lg|exp|(?:arc)?(?:sin|cos|tan|cot|sec|csc)h?|arg|deg|det|dim|gcd|hom|ker|Pr|sum|prod|int)$/
/** Commands with one argument, to which macros such as `\colon` expand. */
const wrapper = /^\\(?:math(?:punct|rel|bin|op|ord|open|close|inner)|operatorname(?:@|withlimits))$/

/** Tokens are shared with macro definitions, so they must not be changed. */
const withText = (token: Token, text: string): Token =>
  Object.create(token, { text: { value: text, writable: true } }) as Token

/** Escapes special characters in text, and adds braces around a command that is a subscript or superscript. */
export function acceptLenientTokens(expander: Expander): void {
  const expandNextToken = expander.expandNextToken.bind(expander)
  let isScript = false
  expander.expandNextToken = () => {
    const token = expandNextToken()
    const { text } = token
    if (text === ' ' || text === '\\relax') return token
    const needsBraces = isScript && (operator.test(text) || wrapper.test(text))
    isScript = expander.mode === 'math' && (text === '_' || text === '^')
    if (needsBraces) {
      const open = withText(token, '{')
      const close = withText(token, '}')
      const argument = wrapper.test(text) ? [close, ...expander.consumeArg().tokens, open] : []
      expander.pushTokens([close, ...argument, token])
      return open
    }
    const symbol = expander.mode === 'text' ? textSymbols.get(text) : undefined
    return symbol === undefined ? token : withText(token, symbol)
  }
}
