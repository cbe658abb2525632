/**
 * Parses the dates found in front matter, paths and file names into ISO 8601 UTC.
 *
 * A date without a zone is read as UTC, and one without a time as midnight, so the result is the same on every machine.
 * Impossible dates such as 30 February are rejected.
 *
 * `Date.parse` is unsuitable: it reads most of these forms in the server's time zone, and 30 February as a day in
 * March.
 */

import { isZone, wallMs } from '../../../common/time-zone.ts'
export interface ParsedDate {
  /** ISO 8601 UTC with milliseconds. */
  readonly iso: string
  /** How an ambiguous date was interpreted, such as `month/day/year` for `03/04/2017`. */
  readonly readAs?: string
  /** The local time as written: ISO 8601 without a zone. */
  readonly localTime: string
  /** Whether the input has no time zone. `iso` then assumes UTC. */
  readonly isLocal: boolean
}

/** `offset`: minutes east of Greenwich. */
type Moment = Record<
  'year' | 'month' | 'day' | 'hour' | 'minute' | 'second' | 'ms' | 'offset',
  number
>

const monthNames = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ')
/** RFC 2822 §4.3, and European zones; other names are ambiguous. */
const zoneMinutes: ReadonlyMap<string, number> = new Map(
  Object.entries({
    z: 0,
    utc: 0,
    gmt: 0,
    ut: 0,
    wet: 0,
    bst: 1,
    cet: 1,
    cest: 2,
    eet: 2,
    eest: 3,
    est: -5,
    edt: -4,
    cst: -6,
    cdt: -5,
    mst: -7,
    mdt: -6,
    pst: -8,
    pdt: -7,
  }).map(([name, hours]) => [name, hours * 60]),
)

/** 1970 and 2100, in days since 30 December 1899. */
const firstSerial = 25_569
const lastSerial = 73_051

/** @param isDayFirst - whether `03/04/2017` means 3 April. Undefined if unknown. */
export function readDate(text: string, isDayFirst?: boolean): ParsedDate | undefined {
  const trimmed = text
    .trim()
    .replace(/\s+/g, ' ')
    // Use the start of a Notion date range.
    .replace(/ → .*$/, '')
    // Grav writes the time before the date.
    .replace(/^(\d{1,2}:\d{2}(?::\d{2})?) (\S+)$/, '$2 $1')
  const read = (date: string): ParsedDate | undefined =>
    parseEpoch(date) ??
    parseSerial(date) ??
    parseIsoLike(date) ??
    parseNumeric(date, isDayFirst) ??
    parseTextual(date)
  return read(trimmed) ?? (/\p{N}/u.test(trimmed) ? read(translateDate(trimmed)) : undefined)
}

/** The date in a path: `2013/03/11/title.md`, `posts/2013-03-11-title.md`, `title-20130311.md`; a year and month alone mean the first. */
export function dateFromPath(path: string): string | undefined {
  const named = /(?:^|\/)(\d{4})[-_.]?(\d{2})[-_.]?(\d{2})(?:[-_. ][^/]*)?(?:\.\w+)?$/.exec(path)
  const inYearFolder = /(?:^|\/)(\d{4})\/(\d{2})-(\d{2})[-_. ][^/]*$/.exec(path)
  const inFolders =
    /(?:^|\/)(\d{4})\/(\d{1,2})\/(\d{1,2})(?:[-_. /])/.exec(path) ??
    /(?:^|\/)(\d{4})[-_.](\d{2})[-_.](\d{2})(?:[-_. ][^/]*)?\//.exec(path) ??
    /(?:^|\/)(\d{4})[-/](\d{2})(?:[-/][^/]*)/.exec(path) ??
    /(?:^|\/)((?:19|20)\d{2})\//.exec(path)
  // Jekyll allows months and days of one digit.
  const short = /(?:^|\/)(\d{4})-(\d{1,2})-(\d{1,2})-[^/]*$/.exec(path)
  // `weekly-20240203.md`
  const suffixed = /[-_. ]((?:19|20)\d{2})[-_.]?(\d{2})[-_.]?(\d{2})\.\w+$/.exec(path)
  for (const found of [named, short, inYearFolder, suffixed, inFolders]) {
    if (found === null) continue
    const [, year, month, day] = found
    const iso = toIso({ year: Number(year), month: Number(month ?? 1), day: Number(day ?? 1) })
    if (iso !== undefined) return iso
  }
  return undefined
}

/** Seconds or milliseconds since 1970: ten or thirteen digits. */
function parseEpoch(text: string): ParsedDate | undefined {
  if (!/^\d{10}(?:\d{3})?$/.test(text)) return undefined
  const ms = text.length === 10 ? Number(text) * 1000 : Number(text)
  const iso = new Date(ms).toISOString()
  return { iso, localTime: iso.slice(0, -1), isLocal: false }
}

/** Parses a spreadsheet serial date such as `45678.5`, which is exported if the column has no date format. */
function parseSerial(text: string): ParsedDate | undefined {
  const days = /^\d{5}(?:[.,]\d+)?$/.test(text) ? Number(text.replace(',', '.')) : 0
  if (days < firstSerial || days > lastSerial) return undefined
  const iso = new Date(Math.round((days - firstSerial) * 86_400) * 1_000).toISOString()
  return { iso, readAs: 'days since 1900', localTime: iso.slice(0, -1), isLocal: true }
}

/** `2013-03-11`, `2013/3/11 16:00`, `20130311`, `2013-03-11T16:00:00.5+01:00`, `… -0500`, `… PST`. */
function parseIsoLike(text: string): ParsedDate | undefined {
  const day =
    /^(\d{4})[-/.](\d{1,2})[-/.](\d{1,2})(?:[Tt ,]+(.+))?$/.exec(text) ??
    /^(\d{4})(\d{2})(\d{2})(?:[Tt ](.+))?$/.exec(text) ??
    /^(\d{4})-(\d{1,2})()()$/.exec(text) ??
    /^((?:19|20)\d{2})()()()$/.exec(text)
  if (day === null) return undefined
  const [, year, month, date, rest] = day
  return buildDate([year, month || 1, date || 1], rest)
}

/** `12/26/2017` or `26.12.2017`. Where both orders are possible and none is known, the month comes first, as a guess. */
function parseNumeric(text: string, isKnownDayFirst: boolean | undefined): ParsedDate | undefined {
  const found = /^(\d{1,2})([-/.])(\d{1,2})\2(\d{4})(?:[ ,T]+(.+))?$/.exec(text)
  if (found === null) return undefined
  const [, first, separator, second, year, rest] = found
  const a = Number(first)
  const b = Number(second)
  // Dates with dots have the day first.
  const isDayFirst = a > 12 || separator === '.' || (isKnownDayFirst === true && b <= 12)
  const isGuess = isKnownDayFirst === undefined && !isDayFirst && b <= 12 && a !== b
  return buildDate(
    [year, isDayFirst ? b : a, isDayFirst ? a : b],
    rest,
    isGuess ? 'month/day/year' : undefined,
  )
}

/** `Tuesday, December 26th, 2017`, `26 Dec 2017 10:30 pm`, `Tue, 26 Dec 2017 10:00:00 +0000`. */
function parseTextual(text: string): ParsedDate | undefined {
  const plain = text.replace(/^[A-Za-z]{3,9}\.?,? (?=[A-Za-z\d])/, (weekday) =>
    /^(?:mon|tue|wed|thu|fri|sat|sun)/i.test(weekday) ? '' : weekday,
  )
  const groups = textualForms.map((form) => form.exec(plain)?.groups).find(Boolean)
  const { year, month = '', day, time = '', rest = '' } = groups ?? {}
  // An unknown month name gives 0, which `toIso` rejects.
  return (
    groups &&
    buildDate([year, monthNames.indexOf(month.slice(0, 3).toLowerCase()) + 1, day], time + rest)
  )
}

const textualForms = [
  // As printed by Unix's `date` and `ctime`.
  /^(?<month>[A-Za-z]{3,9}) (?<day>\d{1,2}) (?<time>\d{1,2}:\d{2}(?::\d{2})?(?: [A-Za-z]{1,5})?) (?<year>\d{4})(?<rest> .+)?$/,
  /^(?<month>[A-Za-z]{3,9})\.? (?<day>\d{1,2})(?:st|nd|rd|th)?,? (?<year>\d{4})(?:,? (?:at )?(?<rest>.+))?$/i,
  /^(?<day>\d{1,2})(?:st|nd|rd|th|\.)?[ -](?:of )?(?<month>[A-Za-z]{3,9})\.?,?[ -](?<year>\d{4})(?:,? (?:at )?(?<rest>.+))?$/i,
]

function buildDate(
  numbers: readonly (string | number | undefined)[],
  rest = '',
  readAs?: string,
): ParsedDate | undefined {
  const [year = 0, month = 0, day = 0] = numbers.map(Number)
  const time = rest === '' ? {} : readTime(rest)
  if (time === undefined) return undefined
  const iso = toIso({ year, month, day, ...time })
  const localIso = toIso({ year, month, day, ...time, offset: 0 })
  if (iso === undefined || localIso === undefined) return undefined
  const isLocal = time.offset === undefined
  return { iso, ...(readAs && { readAs }), localTime: localIso.slice(0, -1), isLocal }
}

/** The part after the day: time, `am`/`pm`, zone as offset or name, a trailing `[Area/City]`. */
function readTime(rest: string): Partial<Moment> | undefined {
  const found =
    /^(\d{1,2}):?(\d{2})(?::?(\d{2}))?(?:[.,](\d{1,9}))?(?: ?([ap])\.?m\.?)?(?: ?([+-]\d{1,2}(?::?\d{2})?|[A-Za-z]{1,4}))?(?: ?([+-]\d{2}:?\d{2}))?(?: ?[[(].*[\])])?$/i.exec(
      rest,
    )
  if (found === null) return undefined
  const [, hourText, minute, second, fraction, meridiem, zone, extraOffset] = found
  let hour = Number(hourText)
  if (meridiem !== undefined) {
    if (hour < 1 || hour > 12) return undefined
    hour = (hour % 12) + (meridiem.toLowerCase() === 'p' ? 12 : 0)
  }
  const ms = Math.floor(Number(`0.${fraction ?? '0'}`) * 1000)
  const time = { hour, minute: Number(minute), second: Number(second ?? 0), ms }
  if (zone === undefined) return time
  const offset = parseOffset(zone, extraOffset)
  return offset === undefined ? undefined : { ...time, offset }
}

/** @returns minutes east of Greenwich; undefined for a name that is not known. */
function parseOffset(zone: string, extraOffset: string | undefined): number | undefined {
  // `GMT+0100`, as JavaScript prints its dates.
  const offset = /^([+-])(\d{1,2}):?(\d{2})?$/.exec(extraOffset ?? zone)
  if (offset === null) return zoneMinutes.get(zone.toLowerCase())
  const [, char, hours, minutes] = offset
  const size = Number(hours) * 60 + Number(minutes ?? 0)
  return size > 14 * 60 ? undefined : char === '-' ? -size : size
}

function toIso(
  moment: Partial<Moment> & Pick<Moment, 'year' | 'month' | 'day'>,
): string | undefined {
  const { year, month, day, hour = 0, minute = 0, second = 0, ms = 0, offset = 0 } = moment
  if (year < 1 || month < 1 || month > 12 || day < 1 || hour > 23 || minute > 59 || second > 60) {
    return undefined
  }
  const date = new Date(0)
  date.setUTCFullYear(year, month - 1, day)
  if (date.getUTCMonth() !== month - 1 || date.getUTCDate() !== day) return undefined
  date.setUTCHours(hour, minute - offset, second, ms)
  const utcYear = date.getUTCFullYear()
  return utcYear < 1 || utcYear > 9999 ? undefined : date.toISOString()
}

const languages = 'de fr es it pt nl sv da nb fi pl cs sk hu ro hr tr id ru uk bg el ar he th hi'
const beforeNoon = /^(?:오전|午前|上午)$/

let months: ReadonlyMap<string, string> | undefined

/** Maps month names, inflected as in a date (`января`), to English abbreviations. */
function foreignMonths(): ReadonlyMap<string, string> {
  const found = new Map<string, string>()
  for (const language of languages.split(' ')) {
    const format = new Intl.DateTimeFormat(`${language}-u-ca-gregory`, {
      day: 'numeric',
      month: 'long',
      year: 'numeric',
      timeZone: 'UTC',
    })
    for (const [month, name] of monthNames.entries()) {
      const parts = format.formatToParts(Date.UTC(2020, month, 1))
      const word = parts.find(({ type }) => type === 'month')?.value.toLowerCase() ?? ''
      if (!found.has(word)) found.set(word, name)
    }
  }
  return found
}

/**
 * Translates a date from another language to English:
 *
 *     2019年1月2日 14:05, 2019년 1월 2일 오후 2:05, 2019. 1. 2.    ──▶  2019-1-2 14:05 …
 *     2 de março de 2019, 1er août 2019, 2 января 2019 г.          ──▶  2 mar 2019 …
 */
function translateDate(date: string): string {
  months ??= foreignMonths()
  const known = months
  return (
    date
      .normalize('NFKC')
      .replace(/^(\d{4}) ?[年년.] ?(\d{1,2}) ?[月월.] ?(\d{1,2}) ?[日일号.]?(?!\d)/, '$1-$2-$3 ')
      .replace(
        /(오전|오후|午前|午後|上午|下午) ?(\d{1,2}:\d\d(?::\d\d)?)/,
        (_match, meridiem: string, time: string) =>
          `${time} ${beforeNoon.test(meridiem) ? 'am' : 'pm'}`,
      )
      .replace(/\p{L}[\p{L}\p{M}]+/gu, (word) => known.get(word.toLowerCase()) ?? word)
      // Drop a leading weekday.
      .replace(/^([\p{L}\p{M}]+)[.,]* (?=\d)/u, (fullMatch, word: string) =>
        monthNames.includes(word) ? fullMatch : '',
      )
      .replace(/ (?:à|um|в|o|às) (?=\d\d?:)/, ' ')
      .replace(/^1er /, '1 ')
      .replace(/ (?:de|del) /g, ' ')
      .replace(/ г\.?$/, '')
      .replace(/\s+/g, ' ')
      .trim()
  )
}

/* The time zone of a site, by its configuration or by the UTC offsets of its dates. */

/** @param text - a configuration value such as `Europe/Berlin` or `UTC+8`. */
export function parseTimeZone(text: string | undefined): string | undefined {
  const [, char, hours] =
    /^(?:UTC|GMT)? ?([+-])0?(\d{1,2})(?::?00)?$/i.exec(text?.trim() ?? '') ?? []
  // In `Etc/GMT` names the sign is reversed.
  const name = hours === undefined ? text?.trim() : `Etc/GMT${char === '+' ? '-' : '+'}${hours}`
  return isZone(name) ? name : undefined
}

/** Tried first: the most populous zone of each offset. */
const commonZones = [
  ...['Europe/London', 'Europe/Berlin', 'Europe/Helsinki', 'Europe/Moscow', 'America/New_York'],
  ...[
    'America/Chicago',
    'America/Denver',
    'America/Los_Angeles',
    'America/Sao_Paulo',
    'Asia/Dubai',
  ],
  ...['Asia/Kolkata', 'Asia/Bangkok', 'Asia/Shanghai', 'Asia/Tokyo', 'Australia/Sydney'],
  ...['Australia/Brisbane', 'Pacific/Auckland'],
]
const matchRatioMin = 0.9

export interface OffsetTime {
  readonly ms: number
  readonly offsetMs: number
}

/**
 * The zone whose offsets fit the dates of a site: +01:00 in winter and +02:00 in summer is Europe/Berlin.
 *
 * @returns undefined if no zone fits 90 % of the dates, or all are in UTC, which reveals no zone.
 */
export function inferTimeZone(times: readonly OffsetTime[]): string | undefined {
  if (times.every(({ offsetMs }) => offsetMs === 0)) return undefined
  const isFitting = (zone: string): boolean => {
    const fitting = times.filter(({ ms, offsetMs }) => wallMs(ms, zone) - ms === offsetMs)
    return fitting.length >= times.length * matchRatioMin
  }
  return commonZones.find(isFitting) ?? Intl.supportedValuesOf('timeZone').find(isFitting)
}
