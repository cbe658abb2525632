/**
 * Limits KaTeX's work. Its own `maxExpand` counts macro expansions but not their size, so a macro that doubles its
 * argument would exhaust memory and abort the process.
 *
 * Work is counted in tokens rather than in time, so that every server renders a post identically.
 */

import type { Token } from 'katex'

const formulaTokensMax = 30_000
const postTokensMax = 400_000
/** The fixed cost of a formula. */
const setupTokens = 40

/** The part of KaTeX's macro expander that is metered. KaTeX passes it to macros that are functions. */
interface Expander {
  readonly macros: { get(name: string): { readonly tokens?: readonly Token[] } | undefined }
  consumeArgs(...parameters: unknown[]): Token[][]
  expandNextToken(): Token
}

/** KaTeX allocates as many columns as `alignat` declares. Macros can hide the number, so this checks expanded tokens. */
function limitColumns(expander: Expander): void {
  const expandNextToken = expander.expandNextToken.bind(expander)
  /** The arguments of the current `\begin`, each followed by a semicolon. */
  let header: string | undefined
  expander.expandNextToken = () => {
    const token = expandNextToken()
    if (header !== undefined) {
      header += token.text === 'EOF' ? ';' : token.text.trim()
      if (!/^[a-zA-Z*]{0,20}(?:;\d{0,2};?)?$/.test(header))
        throw new Error('The environment has an invalid name or too many columns.')
      if (token.text === 'EOF' && !/at\*?;$/.test(header)) header = undefined
    } else if (token.text === '\\begin') header = ''
    return token
  }
}

/** The budget of one post. Its methods throw when it is exhausted. */
export class TexBudget {
  #spent = 0
  #limit = 0

  /** Starts a formula, and charges for every token that its expander reads or copies. */
  meter(context: object): void {
    this.#limit = Math.min(this.#spent + formulaTokensMax, postTokensMax)
    this.#spend(setupTokens)
    const expander = context as Expander
    const getMacro = expander.macros.get.bind(expander.macros)
    const consumeArgs = expander.consumeArgs.bind(expander)
    let body: readonly Token[] = []
    expander.macros.get = (name) => {
      const macro = getMacro(name)
      body = macro?.tokens ?? []
      this.#spend(1 + body.length)
      return macro
    }
    expander.consumeArgs = (...parameters) => {
      const copies = Math.max(1, body.filter(({ text }) => text === '#').length)
      const values = consumeArgs(...parameters)
      this.#spend(copies * Math.max(0, ...values.map(({ length }) => length)))
      return values
    }
    limitColumns(expander)
  }

  #spend(tokens: number): void {
    const isOver = this.#spent + tokens > this.#limit
    this.#spent = Math.min(this.#spent + tokens, this.#limit)
    if (isOver) throw new Error('The formula or the post has too much math.')
  }
}
