/**
 * Limits Temml's work. Its own `maxExpand` counts macro expansions but not their size, so a macro that doubles its
 * argument would exhaust memory and abort the process.
 *
 * Work is counted in tokens rather than in time, so that every server renders a post identically.
 */

import type { Expander, Token } from './temml.ts'

const formulaTokensMax = 30_000
const postTokensMax = 400_000
/** Lower than the token limit, because even a short post, which is not rendered in a worker, can reach it. */
const postCellsMax = 60_000
/** The fixed cost of a formula. */
const setupTokens = 40

/** Temml renders the arguments of these commands several times, so nesting them takes exponential time. */
const repeatingCommand = /^\\(?:(?:math)?llap|cancelto|equilibrium(?:Left|Right))$/
const repeatingDepthsMax = 2

/** Temml allocates as many columns as `alignat` declares. Macros can hide the number, so this checks expanded tokens. */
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
  #cells = 0

  /** Starts a formula, and charges for every token that its expander reads or copies. */
  meter(expander: Expander): void {
    this.#limit = Math.min(this.#spent + formulaTokensMax, postTokensMax)
    this.#spend(setupTokens)
    const getMacro = expander.macros.get.bind(expander.macros)
    const consumeArgs = expander.consumeArgs.bind(expander)
    let body: readonly Token[] = []
    expander.macros.get = (name) => {
      const macro = getMacro(name)
      body = typeof macro === 'object' ? macro.tokens : []
      this.#spend(1 + body.length)
      return macro
    }
    expander.consumeArgs = (...parameters) => {
      const copies = Math.max(1, body.filter(({ text }) => text === '#').length)
      const values = consumeArgs(...parameters)
      this.#spend(copies * Math.max(0, ...values.map(({ length }) => length)))
      return values
    }
    this.#meterLayout(expander)
    limitColumns(expander)
  }

  /** Charges for output that grows faster than the input. Short rows are padded, so a table costs rows × columns. */
  #meterLayout(expander: Expander): void {
    const expandNextToken = expander.expandNextToken.bind(expander)
    const repeatingDepths = new Set<number>()
    let rows = 0
    let columns = 0
    expander.expandNextToken = () => {
      const token = expandNextToken()
      if (token.text === '&') {
        columns += 1
        this.#spendCells(rows)
      } else if (token.text === '\\\\') {
        rows += 1
        this.#spendCells(columns)
      } else if (repeatingCommand.test(token.text)) {
        repeatingDepths.add(expander.macros.undefStack.length)
        if (repeatingDepths.size > repeatingDepthsMax)
          throw new Error(`${token.text} is nested too deeply.`)
      }
      return token
    }
  }

  #spendCells(cells: number): void {
    this.#spend(cells)
    this.#cells += cells
    if (this.#cells > postCellsMax)
      throw new Error('The post has too many table cells in formulas.')
  }

  #spend(tokens: number): void {
    const isOver = this.#spent + tokens > this.#limit
    this.#spent = Math.min(this.#spent + tokens, this.#limit)
    if (isOver) throw new Error('The formula or the post has too much math.')
  }
}
