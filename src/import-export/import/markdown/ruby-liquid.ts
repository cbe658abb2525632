/** Where Jekyll's Liquid differs from LiquidJS: Ruby distinguishes integers from floats, and reads YAML 1.1. */

import { Drop, toValue, type Liquid } from 'liquidjs'

/** A float without a fraction is a string such as `"5.0"`, because JavaScript has only one type of number. */
const isFloat = (value: unknown): boolean => String(toValue(value)).includes('.')

type Operation = (a: number, b: number, areIntegers: boolean) => number

const operations: Readonly<Record<string, Operation>> = {
  plus: (a, b) => a + b,
  minus: (a, b) => a - b,
  times: (a, b) => a * b,
  divided_by: (a, b, areIntegers) => (areIntegers ? Math.floor(a / b) : a / b),
  modulo: (a, b) => a - b * Math.floor(a / b),
}

export function useRubyArithmetic(engine: Liquid): void {
  for (const [name, operation] of Object.entries(operations)) {
    engine.registerFilter(name, (left: unknown, right: unknown) => {
      const [a = 0, b = 0] = [left, right].map(
        (item) => Number.parseFloat(String(toValue(item))) || 0,
      )
      const areIntegers = !isFloat(left) && !isFloat(right)
      const result = operation(a, b, areIntegers)
      if (!Number.isFinite(result)) throw new RangeError('division by zero')
      if (areIntegers) return result
      // Ruby's Liquid calculates in decimal, so 0.1 plus 0.2 is 0.3.
      const rounded = name === 'divided_by' ? result : Number(result.toPrecision(15))
      return Number.isInteger(rounded) ? rounded.toFixed(1) : rounded
    })
  }
}

/** Quotes literals such as `60.0`, which LiquidJS would read as integers. */
export function quoteFloats(expression: string): string {
  return expression.replace(
    /"[^"]*"|'[^']*'|(?<![\w.])(-?\d+\.0+)(?![\w.])/g,
    (match, float?: string) => (float === undefined ? match : `"${float}"`),
  )
}

/**
 * A YAML word such as `no` or `null`. Front matter does not record whether it was quoted, so it is a boolean or nil in
 * conditions, and is printed as it was written.
 */
export class YamlKeyword extends Drop {
  readonly text: string
  readonly #value: boolean | null

  private constructor(text: string, value: boolean | null) {
    super()
    this.text = text
    this.#value = value
  }

  static parse(text: string): YamlKeyword | undefined {
    if (/^(?:yes|on|true)$/i.test(text)) return new YamlKeyword(text, true)
    if (/^(?:no|off|false)$/i.test(text)) return new YamlKeyword(text, false)
    return /^(?:null|~|)$/i.test(text) ? new YamlKeyword('', null) : undefined
  }

  override valueOf(): boolean | null {
    return this.#value
  }

  // LiquidJS uses `equals` only if an object has all five comparisons.
  equals(other: unknown): boolean {
    const value: unknown = toValue(other)
    return value === this.#value || value === this.text
  }
  gt(): boolean {
    return false
  }
  geq(): boolean {
    return false
  }
  lt(): boolean {
    return false
  }
  leq(): boolean {
    return false
  }
}
