/**
 * Expands permalink patterns (`/:year/:month/:slug/` → `2013/03/hello`) and matches globs.
 *
 * Source: gohugo.io/configuration/permalinks, jekyllrb.com/docs/permalinks.
 */

import { dayMs, monthNames, weekdayNames } from '../../../common/time-zone.ts'
import { toEdit, applyEdits } from '../../../content/syntax/fences.ts'

/** @returns undefined if a part of the pattern has no value. */
export function fillPattern(
  pattern: string,
  fill: (token: string, slice: string | undefined) => string | undefined,
): string | undefined {
  const url = replaceAllOrFail(
    pattern,
    /:([a-z]+(?:_[a-z]+)*|\d+|Jan(?:uary)?)(?:\[([^\]]*)\])?/g,
    ([, token = '', slice]) => fill(token, slice),
  )
  return url?.replace(/\/{2,}/g, '/')
}

/**
 * Replaces every match with its value.
 * @returns undefined if any match has no value.
 */
export function replaceAllOrFail(
  text: string,
  pattern: RegExp,
  fill: (found: RegExpExecArray) => string | undefined,
): string | undefined {
  const edits = Array.from(text.matchAll(pattern), (found) => toEdit(found, fill(found)))
  return edits.some(([, , value]) => value === undefined) ? undefined : applyEdits(text, edits)
}

/**
 * A part of a date, by the names that Hugo and Jekyll use.
 * @param localTime - local time: `2013-03-11T16:00:00`.
 */
export function datePart(token: string, localTime: string | undefined): string | undefined {
  const [, year = '', month = '', day = '', hour = '', minute = '', second = ''] =
    /^(\d{4})-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d)/.exec(localTime ?? '') ?? []
  if (year === '') return undefined
  const date = new Date(`${year}-${month}-${day}`)
  const dayOfYear = (date.getTime() - Date.parse(`${year}-01-01`)) / dayMs + 1
  const monthName = monthNames[date.getUTCMonth()] ?? ''
  const weekday = weekdayNames[date.getUTCDay()] ?? ''
  // An ISO week belongs to the year of its Thursday.
  const isoDay = date.getUTCDay() || 7
  const thursday = new Date(date.getTime() + (4 - isoDay) * dayMs)
  const week =
    Math.floor((thursday.getTime() - Date.UTC(thursday.getUTCFullYear())) / (7 * dayMs)) + 1
  const parts: Readonly<Record<string, string>> = {
    year,
    month,
    day,
    hour,
    minute,
    second,
    short_year: year.slice(2),
    i_month: String(Number(month)),
    i_day: String(Number(day)),
    monthname: monthName,
    long_month: monthName,
    short_month: monthName.slice(0, 3),
    weekday: String(date.getUTCDay()),
    weekdayname: weekday,
    long_day: weekday,
    short_day: weekday.slice(0, 3),
    w_year: String(thursday.getUTCFullYear()),
    week: String(week).padStart(2, '0'),
    w_day: String(isoDay),
    yearday: String(dayOfYear),
    y_day: String(dayOfYear).padStart(3, '0'),
  }
  return parts[token]
}

/**
 * Formats a date by its year, month and day.
 * @returns undefined for other directives, and without a date.
 */
export function strftime(format: string, localTime: string | undefined): string | undefined {
  const names: Readonly<Record<string, string>> = {
    Y: 'year',
    m: 'month',
    d: 'day',
    y: 'short_year',
    '-m': 'i_month',
    '-d': 'i_day',
    b: 'short_month',
  }
  return replaceAllOrFail(format, /%(-?.)/g, ([, char = '']) =>
    datePart(names[char] ?? '', localTime),
  )
}

/*
 * Matches glob patterns of configurations: `drafts/**`, `*.{txt,md}`.
 *
 * Patterns come from an untrusted configuration, so the time is bounded by the product of both lengths; glob libraries
 * compile to regular expressions, which can take exponential time.
 */

/** The maximum number of patterns that brace expansion may produce. */
const patternsMax = 50

export function matchesGlob(pattern: string, path: string): boolean {
  return expandBraces(pattern).some((item) =>
    isMatch(item.split('/'), path.split('/'), '**', matchesWildcard),
  )
}

/** Matches as Python's and Ruby's `fnmatch` do, where `*` also matches a slash. */
export function matchesWildcard(pattern: string, text: string): boolean {
  const parts = pattern.match(/\[[^[\]]+\]|[^]/gu) ?? []
  return pattern === text || isMatch(parts, Array.from(text), '*', matchesCharacter)
}

/** @param part - a character, `?`, or a class such as `[0-9]` or `[!_]`. */
function matchesCharacter(part: string, char: string): boolean {
  if (part.length < 3) return part === '?' || part === char
  const isNegated = /^\[[!^]/.test(part)
  const ranges = [...part.slice(isNegated ? 2 : 1, -1).matchAll(/(.)(?:-(.))?/gu)]
  return ranges.some(([, from = '', to = from]) => from <= char && char <= to) !== isNegated
}

/**
 * The string literals in a script's lists.
 * @param lists - a global pattern whose first group is a list's content.
 */
export function readListedStrings(script: string, lists: RegExp): readonly string[] {
  return [...script.matchAll(lists)].flatMap(([, list = '']) =>
    [...list.matchAll(/["'`]([^"'`]+)["'`]/g)].map(([, text = '']) => text),
  )
}

/** The patterns that start with `!`, without it. */
export const listNegated = (patterns: readonly string[]): readonly string[] =>
  patterns.filter((pattern) => pattern.startsWith('!')).map((pattern) => pattern.slice(1))

/**
 * @param patterns - globs for files or folders, which match at any depth. Comments and negations are ignored.
 * @returns the reason why the site did not publish the file, or undefined if no pattern matches.
 */
export function findExclusion(patterns: readonly string[], path: string): string | undefined {
  const matched = patterns
    .map((pattern) => pattern.trim().replace(/^\.?\/+|\/+$/g, ''))
    .filter((pattern) => pattern !== '' && !/^[#!]/.test(pattern))
    .find((pattern) => matchesGlob(`**/${pattern}/**`, path))
  return matched && `the site excludes ${matched}`
}

function expandBraces(pattern: string): readonly string[] {
  const done: string[] = []
  const open = [pattern]
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    const [braces, inner] = /\{([^{}]*)\}/.exec(next) ?? []
    if (braces === undefined || inner === undefined) done.push(next)
    else for (const item of inner.split(',')) open.push(next.replace(braces, () => item))
    if (done.length + open.length > patternsMax) return [pattern]
  }
  return done
}

/** @param any - the part of a pattern that matches any number of parts. */
function isMatch(
  pattern: readonly string[],
  parts: readonly string[],
  any: string,
  isSame: (pattern: string, part: string) => boolean,
): boolean {
  let at = 0
  let next = 0
  let lastAny = -1
  let from = 0
  while (next < parts.length) {
    const wanted = pattern[at]
    if (wanted === any) {
      lastAny = at
      from = next
      at += 1
    } else if (wanted !== undefined && isSame(wanted, parts[next] ?? '')) {
      at += 1
      next += 1
    } else if (lastAny >= 0) {
      at = lastAny + 1
      from += 1
      next = from
    } else return false
  }
  while (pattern[at] === any) at += 1
  return at === pattern.length
}
