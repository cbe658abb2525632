/**
 * Loads Temml, and declares the parts of it that we use. They are not its public API, so `package.json` pins the exact
 * version.
 */

import { createRequire } from 'node:module'

export interface Token {
  readonly text: string
  /** Runs the built-in command even if a macro has the same name. */
  readonly noexpand?: boolean
}

interface Expansion {
  /** In reverse order. */
  readonly tokens: readonly Token[]
  readonly numArgs: number
}

export type Macro = string | Expansion | ((expander: Expander) => string | Expansion)

/** The macro expander, which Temml passes to macros that are functions. */
export interface Expander {
  readonly settings: { wrapDelimiterPairs: boolean }
  readonly mode: 'math' | 'text'
  readonly macros: {
    /** Its length is the nesting depth of TeX groups, such as braces, at the current token. */
    readonly undefStack: readonly unknown[]
    get(name: string): Macro | undefined
    set(name: string, macro: Macro, isGlobal?: boolean): void
  }
  future(): Token
  popToken(): Token
  /** @param tokens - in reverse order. */
  pushTokens(tokens: readonly Token[]): void
  consumeSpaces(): void
  consumeArg(delimiters?: readonly string[]): { readonly tokens: Token[] }
  consumeArgs(...parameters: unknown[]): Token[][]
  expandNextToken(): Token
}

type Properties = Readonly<Record<string, string | number | boolean | null | undefined>>

/** An element if it has a `type`, a text node if it has `text`, and otherwise a fragment. */
export interface MathNode {
  readonly type?: string
  readonly text?: string
  attributes?: Properties
  classes?: readonly string[]
  readonly style?: Properties
  /** The argument of `\label`. */
  readonly label?: string
  children?: MathNode[]
}

interface Temml {
  __renderToMathMLTree(tex: string, options: object): MathNode
}

const require = createRequire(import.meta.url)
let temml: Temml | undefined

/**
 * Throws if the TeX is invalid.
 * @param macros - receives the global definitions.
 */
export function parseTex(tex: string, isDisplay: boolean, macros: Record<string, Macro>): MathNode {
  // Loaded on first use, because most blogs have no math.
  temml ??= require('temml') as Temml
  return temml.__renderToMathMLTree(tex, {
    displayMode: isDisplay,
    throwOnError: true,
    trust: false,
    maxExpand: 2_000,
    // In em and in pt.
    maxSize: [20, 200],
    macros,
  })
}

/** Defines `\@name` as the built-in `\name`, so that a macro can wrap the command that it replaces. */
export const aliasBuiltIn = (name: string): Record<string, Macro> => ({
  [`\\@${name}`]: { tokens: [{ text: `\\${name}`, noexpand: true }], numArgs: 0 },
})

/** The `children` of an arrow's empty label in `CD` are not an array. */
export const listChildren = ({ children }: MathNode): readonly MathNode[] =>
  Array.isArray(children) ? children : []

export const textContent = (node: MathNode): string =>
  node.text ?? listChildren(node).map(textContent).join('')

/** Consumes a macro's next argument without expanding it. */
export function readArgument(expander: Expander, delimiters?: readonly string[]): string {
  const { tokens } = expander.consumeArg(delimiters)
  return tokens.reduceRight((argument, { text }) => argument + text, '').trim()
}
