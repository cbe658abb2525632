/** Parsers for command-line options and arguments. */

import { InvalidArgumentError } from 'commander'

export function integerInRange(min: number, max: number): (text: string) => number {
  const digits = new RegExp(`^\\d{1,${String(max).length}}$`)
  return (text) => {
    const number = Number(text)
    if (digits.test(text) && number >= min && number <= max) return number
    throw new InvalidArgumentError(`It must be a number from ${min} to ${max}.`)
  }
}
