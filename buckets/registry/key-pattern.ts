/**
 * Key patterns, such as `deliveries/:post`.
 *
 *     :post      a post id, up to the next slash
 *     :account   an account name, to the end of the key
 *     :hash      a SHA-256 hash in hex
 *     :other     any other name matches up to the next slash
 *     *          the rest of the key
 */

/** What the placeholders `:post` and `:account` matched. Erasure and restore act on them. */
export interface KeyParts {
  readonly post?: string
  readonly account?: string
}

const placeholder = /(:[a-z]+|\*)/

const expressions: Readonly<Record<string, string>> = {
  ':post': '(?<post>[^/]+)',
  ':account': '(?<account>.+)',
  ':hash': '[0-9a-f]{64}',
  '*': '.+',
}

export class KeyPattern {
  readonly text: string
  /** The text before the first placeholder. */
  readonly prefix: string
  /** Whether the pattern has no placeholder, and so is the only key that it matches. */
  readonly isLiteral: boolean
  readonly #expression: RegExp

  constructor(text: string) {
    const tokens = text.split(placeholder)
    const source = tokens.map((token, index) =>
      index % 2 === 0 ? token.replace(/[^\w/]/g, '\\$&') : (expressions[token] ?? '[^/]+'),
    )
    this.text = text
    this.prefix = tokens[0] ?? ''
    this.isLiteral = tokens.length === 1
    this.#expression = new RegExp(`^${source.join('')}$`, 's')
  }

  match(key: string): KeyParts | undefined {
    const match = this.#expression.exec(key)
    return match === null ? undefined : { ...match.groups }
  }
}
