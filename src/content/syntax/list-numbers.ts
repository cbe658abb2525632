/** The languages of `locales` that write a full stop after the day of a date. */
const dateLanguages = ['cs', 'da', 'de', 'de-AT', 'fi', 'nb']

let monthNames: ReadonlySet<string> | undefined

const readFirstWord = (text: string): string => /\p{L}+/u.exec(text)?.[0].toLowerCase() ?? ''

function listMonthNames(language: string): string[] {
  const dates = Array.from({ length: 12 }, (_, month) => new Date(2001, month))
  const formats = (['long', 'short'] as const).map(
    (month) => new Intl.DateTimeFormat(language, { day: 'numeric', month }),
  )
  const names = formats.flatMap((format) => dates.map((date) => readFirstWord(format.format(date))))
  return names.filter((name) => name !== '')
}

export function startsWithMonth(text: string): boolean {
  monthNames ??= new Set(dateLanguages.flatMap(listMonthNames))
  return monthNames.has(readFirstWord(text))
}

/**
 * Whether numbered lines can become a Markdown list. A list counts up from its first number and ignores the others, so
 * it would turn "3. Mai" and "17. Mai" into 3 and 4. A list of ones is meant to count up, unless they are all dates.
 *
 * @param lines - each from its number on. Only the number and the first word are read.
 */
export function isListNumbering(lines: readonly string[]): boolean {
  const numbers = lines.map((line) => Number.parseInt(line, 10))
  const [first = 1] = numbers
  return (
    numbers.every((number, index) => number === first + index) ||
    (numbers.every((number) => number === 1) && !lines.every(startsWithMonth))
  )
}
