/** Compares records field by field, so that a report shows only what differs. */

import { diffTokens, stepsMax, type Hunk } from '../../../../buckets/text/hunks.ts'
import { isJsonObject, tryParseJson } from '../../../common/encoding/json.ts'

const lineCharsMax = 140
/** Shown before the first difference in a long line. */
const contextChars = 40

function flatten(value: unknown, path: string): readonly string[] {
  // Without indexes, an inserted item does not change the items after it.
  if (Array.isArray(value)) return value.flatMap((item) => flatten(item, path))
  if (isJsonObject(value))
    return Object.entries(value).flatMap(([name, item]) =>
      flatten(item, path === '' ? name : `${path}.${name}`),
    )
  const lines = String(value)
    .split('\n')
    .filter((line) => line !== '')
  return lines.map((line) => (path === '' ? line : `${path}: ${line}`))
}

/** One line for each JSON field, array item and line of text. */
export function listFieldLines(values: readonly string[]): readonly string[] {
  return values.flatMap((text) => flatten(tryParseJson(text) ?? text, ''))
}

function excerpt(line: string, counterpart = ''): string {
  if (line.length <= lineCharsMax) return line
  let at = 0
  while (at < line.length && line[at] === counterpart[at]) at++
  const start = Math.max(0, at - contextChars)
  const end = start + lineCharsMax
  return `${start > 0 ? '…' : ''}${line.slice(start, end)}${end < line.length ? '…' : ''}`
}

function diffLines(before: readonly string[], after: readonly string[]): readonly string[] {
  const everything: Hunk = { base: [0, before.length], side: [0, after.length] }
  const hunks = diffTokens(before, after, { steps: stepsMax }) ?? [everything]
  return hunks.flatMap(({ base, side }) => {
    const removed = before.slice(...base)
    const added = after.slice(...side)
    return [
      ...removed.map((line, at) => `- ${excerpt(line, added[at])}`),
      ...added.map((line, at) => `+ ${excerpt(line, removed[at])}`),
    ]
  })
}

/** @param words - the first line with each of these is always shown. */
function truncate(
  lines: readonly string[],
  words: readonly string[],
  linesMax = 10,
): readonly string[] {
  const required = words.map((word) => lines.findIndex((line) => line.includes(word)))
  const shown = lines.filter((_, index) => index < linesMax || required.includes(index))
  return shown.length < lines.length ? [...shown, `and ${lines.length - shown.length} more`] : shown
}

/**
 * Compares two values, each given as its siblings.
 * @returns the removed (`-`) and added (`+`) lines.
 */
export function diffValues(
  before: readonly string[],
  after: readonly string[],
  words: readonly string[] = [],
  linesMax?: number,
): readonly string[] {
  const fields = diffLines(listFieldLines(before), listFieldLines(after))
  // Field lines hide differences in types, empty values and empty lines.
  const lines =
    fields.length > 0 ? fields : diffLines([JSON.stringify(before)], [JSON.stringify(after)])
  return truncate(lines, words, linesMax)
}

/** Compares only the fields of these lines, and ignores order and repetition among siblings. */
export function diffFields(
  before: readonly string[],
  after: readonly string[],
  fieldLines: readonly string[],
  words: readonly string[],
): readonly string[] {
  const getField = (line: string) => /^\S+: /.exec(line)?.[0]
  const fields = new Set(fieldLines.map(getField))
  const select = (values: readonly string[], others: readonly string[]) =>
    subtractLines(values, others).filter((line) => fields.has(getField(line)))
  return truncate(diffLines(select(before, after), select(after, before)), words)
}

/** The distinct field lines that only the first value has. */
export function subtractLines(
  values: readonly string[],
  others: readonly string[],
): readonly string[] {
  const excluded = new Set(listFieldLines(others))
  return [...new Set(listFieldLines(values))].filter((line) => !excluded.has(line))
}
