/**
 * Splits text for merging: into lines, a line into sentences, and a sentence into tokens.
 *
 * Characters are classified by fixed ranges of code points, not by the engine's Unicode tables, so that every release of
 * Node.js merges in the same way.
 */

/** A text as its non-blank lines or its sentences. */
export interface SplitText {
  readonly units: readonly string[]
  /** The whitespace before each unit, and after the last one. */
  readonly gaps: readonly string[]
}

export interface Units extends SplitText {
  /** The words of each unit, for measuring similarity. */
  readonly words: readonly (readonly string[])[]
}

const cjkPunctuation =
  '\u3001\u3002\u3008-\u3011\u3014-\u301b\uff01\uff08\uff09\uff0c\uff1a\uff1b\uff1f'
const ideographs = '\u3040-\u9fff\uf900-\ufaff\u{20000}-\u{3ffff}'
const letters = 'A-Za-z\u00c0-\u1fff\ua000-\ud7ff\ufb00-\ufdff'
const capitals = 'A-Z\u00c0-\u00de\u010c\u0141\u015a\u0160\u017d\u0386-\u03ab\u0400-\u042f'
const spaces = ' \t\r\n\u3000'

/** Indentation, the Markdown marks of a heading, quote or list item, and the number of a table row. */
const marker = /^[ \t>]*(?:#{1,6} +|[-*+] +)?(?:\d{1,9}[.)] +|\| *\d{1,3} *(?=\|))?(?:\[[ xX]\] +)?/
const word = new RegExp(`[${ideographs}]|\\d+(?:[-.,:/]\\d+){1,8}|[\\d_${letters}]+`, 'gu')
const digits = '0-9\uff10-\uff19'
/** A full-width comma or colon between digits belongs to the number. */
const token = new RegExp(
  `[${spaces}]+|[${cjkPunctuation}]|(?:[^${spaces}${cjkPunctuation}]+|(?<=[${digits}])[，：](?=[${digits}]))+`,
  'g',
)
const blank = new RegExp(`^[${spaces}]*$`)
const abbreviation = /\b(?:[A-Z]|Mrs?|Ms|Dr|Prof|St|[ap]\.m)\.$/
const dayAndMonth = /\d\. (?:Jan|Feb|Mär|Apr|Mai|Jun|Jul|Aug|Sep|Okt|Nov|Dez)/
const sentenceEnd = /[.!?]["'\u2019\u201d)\]*_]{0,4}(?=[ \t\n]+[^ \t\n\d])|[。！？]+[」』）”]*/g

export const isBlank = (text: string): boolean => blank.test(text)

/** Tokens and the whitespace between them. Joining them gives the text. */
export const splitTokens = (text: string): readonly string[] => text.match(token) ?? []

const findMarker = (line: string): string => marker.exec(line)?.[0] ?? ''

/** What a line must have in common with its neighbours: indentation, list marker or number, and table columns. */
export function describeLayout(line: string): string {
  const columns = line.startsWith('|') ? line.split('|').length : 0
  return `${findMarker(line).replace(/\[.\] +$/, '')}${columns}`
}

export function parseLines(text: string): SplitText {
  return collectUnits(text.split(/(\n)/))
}

/** A line's marker is a unit of its own, so that it stays in front when sentences are added or moved. */
export function parseSentences(line: string): SplitText {
  const start = findMarker(line).length
  const ends = [...line.matchAll(sentenceEnd)].map((match) => match.index + match[0].length)
  const isEnd = (at: number): boolean => {
    const before = line.slice(Math.max(0, at - 6), at)
    return (
      at > start &&
      !abbreviation.test(before) &&
      !dayAndMonth.test(line.slice(Math.max(0, at - 2), at + 4))
    )
  }
  const cuts = [0, start, ...ends.filter(isEnd)]
  return collectUnits(cuts.flatMap((from, at) => splitPadding(line.slice(from, cuts[at + 1]))))
}

function splitPadding(text: string): readonly string[] {
  let [from, to] = [0, text.length]
  while (from < to && isBlank(text.charAt(from))) from++
  while (to > from && isBlank(text.charAt(to - 1))) to--
  return [text.slice(0, from), text.slice(from, to), text.slice(to)]
}

function collectUnits(parts: readonly string[]): SplitText {
  const units: string[] = []
  const gaps: string[] = []
  let gap = ''
  for (const part of parts) {
    if (isBlank(part)) gap += part
    else {
      units.push(part)
      gaps.push(gap)
      gap = ''
    }
  }
  return { units, gaps: [...gaps, gap] }
}

export function findWords(unit: string): readonly string[] {
  const content = unit.slice(findMarker(`${unit} `).length)
  return content.replace(/[A-Z]+/g, (upper) => upper.toLowerCase()).match(word) ?? []
}

const number = /^[("'*_$€£¥+-]{0,3}\d/
const name = new RegExp(`^[(["'“*_]{0,3}[${capitals}]`)
const unitOfMeasure = new RegExp(`^[\\d${letters}%°€$£µ]`)
const magnitude = /^(?:hundred|thousand|[mb]illion)\b/
const tens = /^(?:twenty|thirty|forty|fifty|sixty|seventy|eighty|ninety)$/i
const weekday = /^(?:[A-Z][a-z]{2,5}(?:day|tag)|Mittwoch),$/
const rangeMark = /^(?:to|bis|[-–—x×])$/
const connector = /^(?:of|de[lnr]?|d[aiu]|v[ao]n|[ap]\.?m\.?)$/

/**
 * Whether two successive tokens form one name, date or quantity, such as "San Diego", "3rd of May" or "5 mg".
 *
 * @param isContinued - `left` already belongs to the token before it.
 */
export function isOneValue(left: string, right: string, isContinued: boolean): boolean {
  if ((isContinued && connector.test(left)) || dayAndMonth.test(`${left} ${right}`)) return true
  if (tens.test(left) || (weekday.test(left) && (number.test(right) || name.test(right))))
    return true
  if (isContinued && rangeMark.test(left)) return number.test(right)
  if (left.endsWith(',')) return number.test(left) && /^\d{4}\b/.test(right)
  if (/[.;:!?]$/.test(left) && !abbreviation.test(left))
    return left.endsWith('.') && name.test(left) && number.test(right)
  if (number.test(left) || magnitude.test(left))
    return unitOfMeasure.test(right) || rangeMark.test(right)
  return (
    magnitude.test(right) ||
    (name.test(left) && [name, number, connector].some((kind) => kind.test(right)))
  )
}
