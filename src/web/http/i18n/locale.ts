/**
 * A locale: the messages, date and number formats, and collation for a language and time zone.
 *
 *     settings ─▶ loadLocale ─▶ renderToText(<Page />, locale) ─▶ useLocale() in any component
 *
 * The Hono context is set without a `Provider`. Rendering is synchronous, so pages never share it.
 */

import { createContext, useContext, type Child } from 'hono/jsx'

import type { FaultCode, Reason } from '../../../common/validation/faults.ts'
import { languageTag } from '../../../common/validation/languages.ts'
import { createLruCache } from '../../../common/concurrency/promise-cache.ts'
import { formatInteger, joinWithAnd } from '../../../common/encoding/text.ts'
import {
  isZone,
  monthNames,
  wallMs,
  weekdayNames,
  zoneAbbreviation,
} from '../../../common/time/time-zone.ts'
import { createTimestampFormat } from '../../../common/time/timestamp.ts'
import {
  isRightToLeft,
  matchLanguage,
  loadCatalogue,
  translatedLanguages,
  english,
  fill,
  fillWith,
  type Catalogue,
  type AdminMessages,
  type PluralForms,
  type PlaceholderValues,
  type Messages,
} from './messages.ts'

export interface Locale {
  readonly messages: Messages
  /** The messages of the admin interface. */
  readonly admin: AdminMessages
  readonly dates: SiteDates
  /** The language of the messages. */
  readonly language: string
  readonly isEnglish: boolean
  /** Whether the site's language is right-to-left, even if the interface falls back to English. */
  readonly isRightToLeft: boolean
  /** `1,234,567`. */
  readonly number: (count: number) => string
  /** Selects the plural form for a count, without filling its placeholders. */
  readonly pluralForm: (forms: PluralForms, count: number) => string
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
export function createEnglishLocale(zone: string, isRtl = false): Locale {
  return {
    messages: english,
    admin: english.admin,
    dates: englishDates(zone),
    language: 'en',
    isEnglish: true,
    isRightToLeft: isRtl,
    number: formatInteger,
    pluralForm: ({ one, other }, count) => (count === 1 ? (one ?? other) : other),
    list: joinWithAnd,
    comma: ', ',
    stop: '.',
    compare: (a, b) => a.localeCompare(b, 'en'),
  }
}

function createLocale({ tag, messages }: Catalogue, zone: string): Locale {
  const numbers = new Intl.NumberFormat(tag)
  const plurals = new Intl.PluralRules(tag)
  return {
    messages,
    admin: messages.admin,
    dates: createDateFormatters(tag, zone),
    language: tag,
    isEnglish: false,
    isRightToLeft: isRightToLeft(tag),
    number: (count) => numbers.format(count),
    pluralForm: (forms, count) => forms[plurals.select(count)] ?? forms.other,
    list: (texts) => new Intl.ListFormat(tag).format(texts),
    comma: /^(?:ja|zh)\b/.test(tag) ? '、' : /^(?:ar|fa)\b/.test(tag) ? '، ' : ', ',
    stop: /^(?:ja|zh)\b/.test(tag) ? '。' : /^hi\b/.test(tag) ? '।' : '.',
    compare: new Intl.Collator(tag).compare,
  }
}

/** Cache the result: creating its formatters takes longer than rendering a page. */
export async function loadLocale(language: string, zone: string): Promise<Locale> {
  const catalogue = await loadCatalogue(language)
  if (catalogue !== undefined) return createLocale(catalogue, zone)
  const fallback = createEnglishLocale(zone, isRightToLeft(language))
  // A language without a translation still has its own alphabet.
  const tag = languageTag(language) ?? 'en'
  return tag === 'en' ? fallback : { ...fallback, compare: new Intl.Collator([tag, 'en']).compare }
}

/** The admin interface's locale, chosen from the browser's preferred languages. */
export interface AdminLocale extends Locale {
  /** The BCP 47 tag for the `lang` attribute. */
  readonly language: string
}

/**
 * Returns the first supported language.
 * @param preferred - language tags in order of preference.
 */
function negotiateLanguage(preferred: readonly string[]): string {
  for (const tag of preferred) {
    if (/^en\b/.test(tag)) return 'en'
    const near = matchLanguage(tag, translatedLanguages)
    if (near !== undefined) return near
  }
  return 'en'
}

/** Creating a locale takes longer than rendering a page. */
const adminLocales = createLruCache<AdminLocale>(100)

/**
 * @param preferred - language tags in order of preference.
 * @param zone - an IANA name.
 */
export async function loadAdminLocale(
  preferred: readonly string[],
  zone: string,
): Promise<AdminLocale> {
  const language = negotiateLanguage(preferred)
  const key = `${language} ${zone}`
  const cached = adminLocales.get(key)
  if (cached !== undefined) return cached
  const base = await loadLocale(language, zone)
  // Times without a date use the same 24-hour clock as timestamps.
  const dates = base.isEnglish ? base.dates : createDateFormatters(`${language}-u-hc-h23`, zone)
  let timestamps: Intl.DateTimeFormat | undefined
  const exactDate = (iso: string): string => {
    const ms = Date.parse(iso)
    timestamps ??= createTimestampFormat(language, isZone(zone) ? zone : 'UTC')
    return Number.isNaN(ms) ? iso : timestamps.format(ms)
  }
  const locale = { ...base, dates: { ...dates, exactDate }, language }
  adminLocales.set(key, locale)
  return locale
}

/** Formats a plural message such as `2 comments`, filling `{count}`. */
export function formatPlural(
  { pluralForm, number }: Locale,
  forms: PluralForms,
  count: number,
  placeholders: PlaceholderValues = {},
): string {
  return fill(pluralForm(forms, count), { count: number(count), ...placeholders })
}

/** Translates an error reason, and gives large sizes in kB. Otherwise, English keeps the original message. */
export function localiseReason(locale: Locale, { message, fault }: Reason): string {
  const kilobytes = fault?.code === 'bytes' ? Math.floor(Number(fault.values['count']) / 1024) : 0
  if (kilobytes >= 100) {
    const count = kilobytes.toLocaleString(locale.language, { style: 'unit', unit: 'kilobyte' })
    return formatPlural(locale, locale.admin.faults.most, kilobytes, { count })
  }
  if (locale.isEnglish || fault === undefined) return message
  const faults: Readonly<Record<FaultCode, string | PluralForms>> = locale.admin.faults
  const roles: PlaceholderValues = locale.admin.roles
  const { code, values } = fault
  const placeholders = Object.entries(values).map(([name, value]) => {
    const text = String(value)
    return [name, code === 'role' ? (roles[text] ?? text) : text] as const
  })
  const { count, ...others }: PlaceholderValues = Object.fromEntries(placeholders)
  const template = faults[code]
  return typeof template === 'string'
    ? fill(template, others)
    : formatPlural(locale, template, Number(count), others)
}

/** Joins JSX elements as `a, b and c`. */
export function formatElementList({ list }: Locale, elements: readonly Child[]): Child {
  const slots = elements.map((_element, at) => `{${at}}`)
  return fillWith(list(slots), Object.fromEntries(elements.entries()))
}

const context = createContext(createEnglishLocale('UTC'))

/** In components only: elsewhere it returns English in UTC. */
export function useLocale(): Locale {
  return useContext(context)
}

/** In components only. */
export function useMessages(): Messages {
  return useLocale().messages
}

/** In components only. */
export function useAdminMessages(): AdminMessages {
  return useLocale().admin
}

/** Renders with a locale. If it is undefined, the enclosing page's locale applies. */
export function withLocale<T>(locale: Locale | undefined, render: () => T): T {
  if (locale === undefined) return render()
  context.values.push(locale)
  try {
    return render()
  } finally {
    context.values.pop()
  }
}

/* Machine-readable dates use UTC. */

/** RFC 822 as RSS requires, e.g. `Tue, 26 Dec 2017 14:05:00 GMT`. */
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
  return useLocale().dates
}

// Displayed dates use the site's time zone, so pages can be cached. An invalid date is returned unchanged.

/** The examples are English. */
interface SiteDates {
  /** `Tuesday, December 26th, 2017`. */
  longDate(iso: string): string
  /** As `longDate`, for a date without a time zone, such as `2017-12-26`. */
  calendarDate(date: string): string
  /** `Dec 26`. */
  shortDate(iso: string): string
  /** `Dec 26, 2017`. */
  shortDateOfYear(iso: string): string
  /** `December 26th, 2017 at 14:05`. */
  commentDate(iso: string): string
  /** `December 26th, 2017 at 14:05 GMT+9`. Admin pages use it for every timestamp, as `Dec 26, 2017, 14:05 GMT+9`. */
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
  const formatIso = (iso: string, show: (at: Date) => string, timeZone = zone): string => {
    const ms = Date.parse(iso)
    return Number.isNaN(ms) ? iso : show(new Date(wallMs(ms, timeZone)))
  }
  const formatMonth = (at: Date): string => monthNames[at.getUTCMonth()] ?? ''
  const formatDay = (at: Date): string =>
    `${formatMonth(at)} ${ordinal(at.getUTCDate())}, ${at.getUTCFullYear()}`
  const longDay = (at: Date): string => `${weekdayNames[at.getUTCDay()] ?? ''}, ${formatDay(at)}`
  const shortDay = (at: Date): string => `${formatMonth(at).slice(0, 3)} ${at.getUTCDate()}`
  const formatTime = (at: Date): string => at.toISOString().slice(-13, -8)
  const commentDate = (iso: string): string =>
    formatIso(iso, (at) => `${formatDay(at)} at ${formatTime(at)}`)
  const timeOfDay = (ms: number): string => formatTime(new Date(wallMs(ms, zone)))
  const monthOfYear = (number: string): string => monthNames[Number(number) - 1] ?? number
  return {
    longDate: (iso) => formatIso(iso, longDay),
    calendarDate: (date) => formatIso(date, longDay, 'UTC'),
    shortDate: (iso) => formatIso(iso, shortDay),
    shortDateOfYear: (iso) => formatIso(iso, (at) => `${shortDay(at)}, ${at.getUTCFullYear()}`),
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
function getHourCycle(tag: string): Parts {
  const hour = new Intl.DateTimeFormat(tag, { hour: 'numeric' }).format(0)
  const isForeign = /[ap]m/i.test(hour) && new Intl.Locale(tag).maximize().script !== 'Latn'
  return isForeign ? { hourCycle: 'h23' } : {}
}

/**
 * Creates the date formatters for a language other than English.
 * @param zone - an IANA name.
 */
export function createDateFormatters(tag: string, zone: string): SiteDates {
  const validZone = isZone(zone) ? zone : 'UTC'
  /** Each formatter is made once, when a page first needs it. */
  const format = (parts: Parts, timeZone = validZone): ((ms: number) => string) => {
    let formatter: Intl.DateTimeFormat | undefined
    return (ms) => {
      // The archive uses Gregorian months in every language.
      formatter ??= new Intl.DateTimeFormat(tag, { calendar: 'gregory', ...parts, timeZone })
      return formatter.format(ms)
    }
  }
  /** @param parts - several formats are joined with spaces. */
  const isoFormatter = (
    parts: Parts | readonly Parts[],
    timeZone?: string,
  ): ((iso: string) => string) => {
    const shows = [parts].flat().map((each) => format(each, timeZone))
    return (iso) => {
      const ms = Date.parse(iso)
      return Number.isNaN(ms) ? iso : shows.map((show) => show(ms)).join(' ')
    }
  }
  /** Formats the zone name, such as `UTC`, or `UTC+9` in French. */
  let zoneFormatter: Intl.DateTimeFormat | undefined
  const formatZone = (ms: number): string => {
    zoneFormatter ??= new Intl.DateTimeFormat(tag, { timeZone: validZone, timeZoneName: 'short' })
    return zoneFormatter.formatToParts(ms).find(({ type }) => type === 'timeZoneName')?.value ?? ''
  }
  const time = { timeStyle: 'short', ...getHourCycle(tag) } as const
  const timeOfDay = format(time)
  // Persian uses the Solar Hijri calendar, for which Intl orders the parts of a long date incorrectly.
  const isPersian = /^fa\b/.test(tag)
  const calendarOptions = isPersian ? { calendar: 'persian' } : {}
  const longDay = isPersian ? [weekday, { ...day, ...calendarOptions }] : { ...weekday, ...day }
  const commentDate = isoFormatter({ dateStyle: 'long', ...time, ...calendarOptions })
  const monthOfYear = isoFormatter({ month: 'long' }, 'UTC')
  const shortMonth = isoFormatter({ month: 'short' }, 'UTC')
  const month = isoFormatter({ ...year, month: 'long' }, 'UTC')
  return {
    longDate: isoFormatter(longDay),
    calendarDate: isoFormatter(longDay, 'UTC'),
    shortDate: isoFormatter(shortDay),
    shortDateOfYear: isoFormatter({ ...year, ...shortDay, ...calendarOptions }),
    commentDate,
    exactDate: (iso) => {
      const ms = Date.parse(iso)
      return Number.isNaN(ms) ? iso : `${commentDate(iso)} ${formatZone(ms)}`
    },
    timeOfDay,
    exactTime: (ms) => `${timeOfDay(ms)} ${formatZone(ms)}`,
    month,
    // Intl returns a standalone Greek month in the genitive case.
    monthOfYear: (number) =>
      /^el\b/.test(tag)
        ? month(`2000-${number}`).replace(' 2000', '')
        : monthOfYear(`2000-${number}`),
    shortMonth: (number) => shortMonth(`2000-${number}`),
    // In Hungarian, a year is followed by a dot only if a month comes next.
    year: /^hu\b/.test(tag) ? (number) => number : isoFormatter(year, 'UTC'),
  }
}
