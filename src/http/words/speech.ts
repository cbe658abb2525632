/**
 * A locale: the messages, date and number formats, and collation for a language and time zone.
 *
 *     settings ─▶ loadLocale ─▶ renderToText(<Page />, locale) ─▶ useLocale() in any component
 *
 * The Hono context is set manually, because its `Provider` uses AsyncLocalStorage (see `renderToText`). Rendering is
 * synchronous, so pages never share it.
 */

import { createContext, useContext, type Child } from 'hono/jsx'

import type { FaultCode, Reason } from '../../kernel/faults.ts'
import { createLruCache } from '../../kernel/promise-cache.ts'
import { formatInteger, joinWithAnd } from '../../kernel/text.ts'
import {
  isZone,
  monthNames,
  wallMs,
  weekdayNames,
  zoneAbbreviation,
} from '../../kernel/time-zone.ts'
import { isRightToLeft, nearest, spokenIn, translated, english, fill, fillWith } from './words.ts'
import type { Spoken, AdminWords, Forms, Gaps, Words } from './words.ts'

export interface Speech {
  readonly words: Words
  /** The messages of the admin interface. */
  readonly admin: AdminWords
  readonly dates: SiteDates
  readonly isEnglish: boolean
  /** Whether the site's language is right-to-left, even if the interface falls back to English. */
  readonly isRightToLeft: boolean
  /** `1,234,567`. */
  readonly number: (count: number) => string
  /** Selects the plural form for a count, without filling its placeholders. */
  readonly form: (forms: Forms, count: number) => string
  /** `a, b and c`. */
  readonly list: (texts: readonly string[]) => string
  /** The separator for lists without a conjunction: `a, b, c`. */
  readonly comma: string
  /** The full stop. */
  readonly stop: string
  /** Compares strings alphabetically. */
  readonly compare: (a: string, b: string) => number
}

/** @param zone - an IANA name. */
export function englishIn(zone: string, isRtl = false): Speech {
  return {
    words: english,
    admin: english.admin,
    dates: englishDates(zone),
    isEnglish: true,
    isRightToLeft: isRtl,
    number: formatInteger,
    form: ({ one, other }, count) => (count === 1 ? (one ?? other) : other),
    list: joinWithAnd,
    comma: ', ',
    stop: '.',
    compare: (a, b) => a.localeCompare(b, 'en'),
  }
}

function speechOf({ tag, words }: Spoken, zone: string): Speech {
  const numbers = new Intl.NumberFormat(tag)
  const plurals = new Intl.PluralRules(tag)
  return {
    words,
    admin: words.admin,
    dates: datesOf(tag, zone),
    isEnglish: false,
    isRightToLeft: isRightToLeft(tag),
    number: (count) => numbers.format(count),
    form: (forms, count) => forms[plurals.select(count)] ?? forms.other,
    list: (texts) => new Intl.ListFormat(tag).format(texts),
    comma: /^(?:ja|zh)\b/.test(tag) ? '、' : /^(?:ar|fa)\b/.test(tag) ? '، ' : ', ',
    stop: /^(?:ja|zh)\b/.test(tag) ? '。' : /^hi\b/.test(tag) ? '।' : '.',
    compare: new Intl.Collator(tag).compare,
  }
}

/** Cache the result: creating its formatters takes longer than rendering a page. */
export async function speechFor(language: string, zone: string): Promise<Speech> {
  const spoken = await spokenIn(language)
  return spoken === undefined ? englishIn(zone, isRightToLeft(language)) : speechOf(spoken, zone)
}

/** The admin interface's locale, chosen from the browser's preferred languages. */
export interface AdminSpeech extends Speech {
  /** The BCP 47 tag for the `lang` attribute. */
  readonly language: string
}

/** Returns the first supported language. @param preferred - language tags in order of preference. */
function firstOf(liked: readonly string[]): string {
  for (const tag of liked) {
    if (/^en\b/.test(tag)) return 'en'
    const near = nearest(tag, translated)
    if (near !== undefined) return near
  }
  return 'en'
}

/** Creating a locale takes longer than rendering a page. */
const made = createLruCache<AdminSpeech>(100)

/** @param preferred - language tags in order of preference. @param zone - an IANA name. */
export async function speechTo(liked: readonly string[], zone: string): Promise<AdminSpeech> {
  const language = firstOf(liked)
  const key = `${language} ${zone}`
  const known = made.get(key)
  if (known !== undefined) return known
  const speech = { ...(await speechFor(language, zone)), language }
  made.set(key, speech)
  return speech
}

/** Formats a plural message such as `2 comments`, filling `{count}`. */
export function counted(
  { form, number }: Speech,
  forms: Forms,
  count: number,
  gaps: Gaps = {},
): string {
  return fill(form(forms, count), { count: number(count), ...gaps })
}

/** Translates an error reason. Returns the original message for English or if there is no code. */
export function reasonWords(speech: Speech, { message, fault }: Reason): string {
  if (speech.isEnglish || fault === undefined) return message
  const faults: Readonly<Record<FaultCode, string | Forms>> = speech.admin.faults
  const roles: Gaps = speech.admin.roles
  const { code, values } = fault
  const gaps = Object.entries(values).map(([name, value]) => {
    const text = String(value)
    return [name, code === 'role' ? (roles[text] ?? text) : text] as const
  })
  const { count, ...others }: Gaps = Object.fromEntries(gaps)
  const phrase = faults[code]
  return typeof phrase === 'string'
    ? fill(phrase, others)
    : counted(speech, phrase, Number(count), others)
}

/** Joins JSX elements as `a, b and c`. */
export function listedWith({ list }: Speech, elements: readonly Child[]): Child {
  const places = elements.map((_element, at) => `{${at}}`)
  return fillWith(list(places), Object.fromEntries(elements.entries()))
}

const context = createContext(englishIn('UTC'))

/** In components only: elsewhere it returns English in UTC. */
export function useSpeech(): Speech {
  return useContext(context)
}

/** In components only. */
export function useWords(): Words {
  return useSpeech().words
}

/** In components only. */
export function useAdminWords(): AdminWords {
  return useSpeech().admin
}

/** Renders with a locale. If it is undefined, the enclosing page's locale applies. */
export function spoken<T>(speech: Speech | undefined, render: () => T): T {
  if (speech === undefined) return render()
  context.values.push(speech)
  try {
    return render()
  } finally {
    context.values.pop()
  }
}

/* Machine-readable dates use UTC. */

/** RFC 822 as RSS wants it, e.g. `Tue, 26 Dec 2017 14:05:00 GMT`. */
export function rssDate(iso: string): string {
  return new Date(iso).toUTCString()
}

/** ISO 8601 without milliseconds, as Atom and `<time>` show it. */
export function isoSeconds(iso: string): string {
  const at = new Date(iso)
  return Number.isNaN(at.getTime()) ? iso : at.toISOString().replace(/\.\d{3}Z$/, 'Z')
}

/** Returns the page's date formatters. Use it only in components. */
export function useDates(): SiteDates {
  return useSpeech().dates
}

// Displayed dates use the site's time zone, so pages can be cached. An invalid date is returned unchanged.

/** The examples are English. */
export interface SiteDates {
  /** `Tuesday, December 26th, 2017`. */
  longDate(iso: string): string
  /** As `longDate`, for a date without a time zone, such as `2017-12-26`. */
  wholeDay(date: string): string
  /** `Dec 26`. */
  shortDate(iso: string): string
  /** `Dec 26, 2017`. */
  shortDateOfYear(iso: string): string
  /** `December 26th, 2017 at 14:05`. */
  commentDate(iso: string): string
  /** `December 26th, 2017 at 14:05 GMT+9`. */
  exactDate(iso: string): string
  /** `14:05`. */
  timeOfDay(ms: number): string
  /** `14:05 GMT+9`. */
  exactTime(ms: number): string
  /** `2017-12` → `December 2017`. */
  month(month: string): string
  /** `12` → `December`. */
  monthOfYear(number: string): string
  /** `12` → `Dec`. */
  shortMonth(number: string): string
  /** `2017`. */
  year(year: string): string
}

function ordinal(day: number): string {
  if (day >= 11 && day <= 13) return `${day}th`
  return `${day}${['th', 'st', 'nd', 'rd'][day % 10] ?? 'th'}`
}

/** @param zone - an IANA name. */
function englishDates(zone: string): SiteDates {
  /** The UTC fields of `at` hold the local time of the zone. */
  const shown = (iso: string, show: (at: Date) => string, of = zone): string => {
    const ms = Date.parse(iso)
    return Number.isNaN(ms) ? iso : show(new Date(wallMs(ms, of)))
  }
  const monthOf = (at: Date): string => monthNames[at.getUTCMonth()] ?? ''
  const dayOf = (at: Date): string =>
    `${monthOf(at)} ${ordinal(at.getUTCDate())}, ${at.getUTCFullYear()}`
  const longDay = (at: Date): string => `${weekdayNames[at.getUTCDay()] ?? ''}, ${dayOf(at)}`
  const shortDay = (at: Date): string => `${monthOf(at).slice(0, 3)} ${at.getUTCDate()}`
  const clockOf = (at: Date): string => at.toISOString().slice(-13, -8)
  const commentDate = (iso: string): string => shown(iso, (at) => `${dayOf(at)} at ${clockOf(at)}`)
  const timeOfDay = (ms: number): string => clockOf(new Date(wallMs(ms, zone)))
  const monthOfYear = (number: string): string => monthNames[Number(number) - 1] ?? number
  return {
    longDate: (iso) => shown(iso, longDay),
    wholeDay: (date) => shown(date, longDay, 'UTC'),
    shortDate: (iso) => shown(iso, shortDay),
    shortDateOfYear: (iso) => shown(iso, (at) => `${shortDay(at)}, ${at.getUTCFullYear()}`),
    commentDate,
    exactDate: (iso) => `${commentDate(iso)} ${zoneAbbreviation(zone, Date.parse(iso))}`,
    timeOfDay,
    exactTime: (ms) => `${timeOfDay(ms)} ${zoneAbbreviation(zone, ms)}`,
    month: (month) => `${monthOfYear(month.slice(5))} ${month.slice(0, 4)}`,
    monthOfYear,
    shortMonth: (number) => monthOfYear(number).slice(0, 3),
    year: (year) => year,
  }
}

type Parts = Intl.DateTimeFormatOptions
const year = { year: 'numeric' } as const
const day = { ...year, month: 'long', day: 'numeric' } as const
const shortDay = { month: 'short', day: 'numeric' } as const
const weekday = { weekday: 'long' } as const

/** Uses 24 hours where a 12-hour clock would put "PM" between letters of another script, as in Korean. */
function clockOf(tag: string): Parts {
  const hour = new Intl.DateTimeFormat(tag, { hour: 'numeric' }).format(0)
  const isForeign = /[ap]m/i.test(hour) && new Intl.Locale(tag).maximize().script !== 'Latn'
  return isForeign ? { hourCycle: 'h23' } : {}
}

/** Creates the date formatters for a language other than English. @param zone - an IANA name. */
export function datesOf(tag: string, zone: string): SiteDates {
  const ownZone = isZone(zone) ? zone : 'UTC'
  /** Each formatter is made once, when a page first needs it. */
  const format = (parts: Parts, timeZone = ownZone): ((ms: number) => string) => {
    let made: Intl.DateTimeFormat | undefined
    return (ms) => {
      // The archive uses Gregorian months in every language.
      made ??= new Intl.DateTimeFormat(tag, { calendar: 'gregory', ...parts, timeZone })
      return made.format(ms)
    }
  }
  /** @param parts - several formats are joined with spaces. */
  const of = (parts: Parts | readonly Parts[], timeZone?: string): ((iso: string) => string) => {
    const shows = [parts].flat().map((each) => format(each, timeZone))
    return (iso) => {
      const ms = Date.parse(iso)
      return Number.isNaN(ms) ? iso : shows.map((show) => show(ms)).join(' ')
    }
  }
  /** Formats the zone name, such as `UTC`, or `UTC+9` in French. */
  let letters: Intl.DateTimeFormat | undefined
  const zoneOf = (ms: number): string => {
    letters ??= new Intl.DateTimeFormat(tag, { timeZone: ownZone, timeZoneName: 'short' })
    return letters.formatToParts(ms).find(({ type }) => type === 'timeZoneName')?.value ?? ''
  }
  const time = { timeStyle: 'short', ...clockOf(tag) } as const
  const timeOfDay = format(time)
  // Persian uses the Solar Hijri calendar, for which Intl orders the parts of a long date incorrectly.
  const isPersian = /^fa\b/.test(tag)
  const own = isPersian ? { calendar: 'persian' } : {}
  const longDay = isPersian ? [weekday, { ...day, ...own }] : { ...weekday, ...day }
  const commentDate = of({ dateStyle: 'long', ...time, ...own })
  const monthOfYear = of({ month: 'long' }, 'UTC')
  const shortMonth = of({ month: 'short' }, 'UTC')
  const month = of({ ...year, month: 'long' }, 'UTC')
  return {
    longDate: of(longDay),
    wholeDay: of(longDay, 'UTC'),
    shortDate: of(shortDay),
    shortDateOfYear: of({ ...year, ...shortDay, ...own }),
    commentDate,
    exactDate: (iso) => {
      const ms = Date.parse(iso)
      return Number.isNaN(ms) ? iso : `${commentDate(iso)} ${zoneOf(ms)}`
    },
    timeOfDay,
    exactTime: (ms) => `${timeOfDay(ms)} ${zoneOf(ms)}`,
    month,
    // Intl returns a standalone Greek month in the genitive case.
    monthOfYear: (number) =>
      /^el\b/.test(tag)
        ? month(`2000-${number}`).replace(' 2000', '')
        : monthOfYear(`2000-${number}`),
    shortMonth: (number) => shortMonth(`2000-${number}`),
    // A Hungarian year has its dot before a month only.
    year: /^hu\b/.test(tag) ? (number) => number : of(year, 'UTC'),
  }
}
