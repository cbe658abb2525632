/** Thrown for Markdown that the schema cannot represent. The enclosing top-level block becomes a source block. */
export class UnsupportedSyntax extends Error {}

const isBlank = (character: string): boolean => character === ' ' || character === '\t'

/**
 * Finds the spans of units. marked reports no offsets, but a token's text is a subsequence of the source, from which
 * only indentation, quote markers and a few backslashes are missing.
 */
export class Scanner {
  readonly source: string
  readonly spans: number[] = []
  offset = 0
  /** The source as the lexer read it. */
  readonly #masked: string

  constructor(source: string, masked = source) {
    this.source = source
    this.#masked = masked
  }

  /**
   * Moves past a token's text.
   * @returns the offset at which it starts.
   */
  skip(text: string): number {
    let start: number | undefined
    for (let index = 0; index < text.length; index++) {
      const character = text.charAt(index)
      if (isBlank(character)) {
        if (!isBlank(this.#masked.charAt(this.offset))) continue
        start ??= this.offset
        this.offset++
        continue
      }
      const found = this.#masked.indexOf(character, this.offset)
      if (found < 0) throw new UnsupportedSyntax()
      // marked removes the backslash from `\|` in a cell, and from `\]` in a link's text.
      start ??= found > this.offset && this.#masked[found - 1] === '\\' ? found - 1 : found
      this.offset = found + 1
    }
    return start ?? this.offset
  }

  /** Moves to the start of a token's text, not counting leading spaces. */
  seek(text: string): void {
    this.offset = this.skip(/[^ \t\n]/.exec(text)?.[0] ?? '')
  }

  /** @param pattern - a sticky pattern. */
  peek(pattern: RegExp): string {
    pattern.lastIndex = this.offset
    return pattern.exec(this.#masked)?.[0] ?? ''
  }

  /** As `peek`, and moves past the match. */
  read(pattern: RegExp): string {
    const text = this.peek(pattern)
    this.offset += text.length
    return text
  }

  /** Records a unit that ends at the current offset. */
  addUnit(start = this.offset): void {
    this.spans.push(start, this.offset)
  }

  /**
   * Reads a token's text as one unit, with the next line's prefix if it ends a line.
   * @returns its source.
   */
  readUnit(text: string): string {
    const start = this.skip(text)
    if (text.endsWith('\n')) this.read(/[ \t>]*/y)
    this.addUnit(start)
    return this.source.slice(start, this.offset)
  }
}
