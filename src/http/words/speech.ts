/**
 * How a blog speaks to its readers: words, dates, numbers and the order of names, in its language and time zone.
 *
 *     settings ─▶ speechFor ─▶ frame.speech ─▶ renderToText(<Page />, speech) ─▶ any component: useSpeech()
 *
 * A context of Hono's, set by hand: its `Provider` would run in an AsyncLocalStorage (`renderToText` says why not).
 * Rendering is synchronous, so that two pages never share it.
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
  /** The phrases of `/admin`. */
  readonly admin: AdminWords
  readonly dates: SiteDates
  readonly isEnglish: boolean
  /** Whether the blog's language runs from right to left, even if the words around its texts are English. */
  readonly isRightToLeft: boolean
  /** `1,234,567`. */
  readonly number: (count: number) => string
  /** The phrase for so many, with its gaps. */
  readonly form: (forms: Forms, count: number) => string
  /** `a, b and c`. */
  readonly list: (texts: readonly string[]) => string
  /** Joins texts that are only put side by side: `a, b, c`. */
  readonly comma: string
  /** At the end of a sentence. */
  readonly stop: string
  /** Alphabetical. */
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

/** Keep the result: making its formatters takes longer than a page. */
export async function speechFor(language: string, zone: string): Promise<Speech> {
  const spoken = await spokenIn(language)
  return spoken === undefined ? englishIn(zone, isRightToLeft(language)) : speechOf(spoken, zone)
}

/** How `/admin` speaks to somebody who works there: in the language that their browser asks for. */
export interface AdminSpeech extends Speech {
  /** Its tag, for `lang`. */
  readonly language: string
}

/** The first of these languages that `/admin` has. @param liked - tags, the best first. */
function firstOf(liked: readonly string[]): string {
  for (const tag of liked) {
    if (/^en\b/.test(tag)) return 'en'
    const near = nearest(tag, translated)
    if (near !== undefined) return near
  }
  return 'en'
}

/** Making one takes longer than a page. */
const made = createLruCache<AdminSpeech>(100)

/** @param liked - tags, the best first. @param zone - an IANA name. */
export async function speechTo(liked: readonly string[], zone: string): Promise<AdminSpeech> {
  const language = firstOf(liked)
  const key = `${language} ${zone}`
  const known = made.get(key)
  if (known !== undefined) return known
  const speech = { ...(await speechFor(language, zone)), language }
  made.set(key, speech)
  return speech
}

/** `2 comments`. The count is in the gap {count}. */
export function counted(
  { form, number }: Speech,
  forms: Forms,
  count: number,
  gaps: Gaps = {},
): string {
  return fill(form(forms, count), { count: number(count), ...gaps })
}

/** Why something was refused. Without a code, and in English, it is the message itself. */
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

/** `a, b and c`, of elements. */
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

/** @param speech - undefined: that of the page around it. */
export function spoken<T>(speech: Speech | undefined, render: () => T): T {
  if (speech === undefined) return render()
  context.values.push(speech)
  try {
    return render()
  } finally {
    context.values.pop()
  }
}

/* Dates in pages. What programs read (`isoSeconds`, `rssDate`) is UTC. */

/** RFC 822 as RSS wants it, e.g. `Tue, 26 Dec 2017 14:05:00 GMT`. */
export function rssDate(iso: string): string {
  return new Date(iso).toUTCString()
}

/** ISO 8601 without milliseconds, as Atom and `<time>` show it. */
export function isoSeconds(iso: string): string {
  const at = new Date(iso)
  return Number.isNaN(at.getTime()) ? iso : at.toISOString().replace(/\.\d{3}Z$/, 'Z')
}

/** As readers see them, in the language and time zone of the page. In components only. */
export function useDates(): SiteDates {
  return useSpeech().dates
}

// Dates as readers see them, in the site's time zone: so a page is the same for everybody and can be cached.
//
// An unreadable time is shown as it came.

/** The examples are English. */
export interface SiteDates {
  /** `Tuesday, December 26th, 2017`. */
  longDate(iso: string): string
  /** The same of a day that is one everywhere, such as a birthday: `2017-12-26`. */
  wholeDay(date: string): string
  /** `Dec 26`. */
  shortDate(iso: string): string
  /** `Dec 26, 2017`. */
  shortDateOfYear(iso: string): string
  /** `December 26th, 2017 at 14:05`. */
  commentDate(iso: string): string
  /** `December 26th, 2017 at 14:05 GMT+9`: for those who may be elsewhere. */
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

/** As people write them in another language. @param tag - of the language. @param zone - an IANA name. */
export function datesOf(tag: string, zone: string): SiteDates {
  const ownZone = isZone(zone) ? zone : 'UTC'
  /** Each formatter is made once, when a page first needs it. */
  const format = (parts: Parts, timeZone = ownZone): ((ms: number) => string) => {
    let made: Intl.DateTimeFormat | undefined
    return (ms) => {
      // The archive has the months of this calendar, in every language.
      made ??= new Intl.DateTimeFormat(tag, { calendar: 'gregory', ...parts, timeZone })
      return made.format(ms)
    }
  }
  /** @param parts - several: side by side. */
  const of = (parts: Parts | readonly Parts[], timeZone?: string): ((iso: string) => string) => {
    const shows = [parts].flat().map((each) => format(each, timeZone))
    return (iso) => {
      const ms = Date.parse(iso)
      return Number.isNaN(ms) ? iso : shows.map((show) => show(ms)).join(' ')
    }
  }
  /** After a time: `UTC`, in French `UTC+9`. */
  let letters: Intl.DateTimeFormat | undefined
  const zoneOf = (ms: number): string => {
    letters ??= new Intl.DateTimeFormat(tag, { timeZone: ownZone, timeZoneName: 'short' })
    return letters.formatToParts(ms).find(({ type }) => type === 'timeZoneName')?.value ?? ''
  }
  const time = { timeStyle: 'short', ...clockOf(tag) } as const
  const timeOfDay = format(time)
  // Persian blogs count days by the calendar of Iran, for which Intl puts the parts of a long date in a wrong order.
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
    // Alone, a Greek month would be "of March".
    monthOfYear: (number) =>
      /^el\b/.test(tag)
        ? month(`2000-${number}`).replace(' 2000', '')
        : monthOfYear(`2000-${number}`),
    shortMonth: (number) => shortMonth(`2000-${number}`),
    // A Hungarian year has its dot before a month only.
    year: /^hu\b/.test(tag) ? (number) => number : of(year, 'UTC'),
  }
}
