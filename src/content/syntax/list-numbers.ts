/**
 * Whether lines with these numbers can become a Markdown list. A list counts up from its first number and ignores the
 * others, so it would turn the dates "3. Mai" and "17. Mai" into 3 and 4. A list of ones is meant to count up.
 */
export function isListNumbering(numbers: readonly number[]): boolean {
  const [first = 1] = numbers
  return (
    numbers.every((number, index) => number === first + index) ||
    numbers.every((number) => number === 1)
  )
}
