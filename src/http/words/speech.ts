/**
 * How a blog speaks to its readers: words, dates, numbers and the order of names, in its language and time zone.
 *
 *     settings ─▶ speechFor ─▶ frame.speech ─▶ renderToText(<Page />, speech) ─▶ any component: useSpeech()
 *
 * A context of Hono's, set by hand: its `Provider` would run in an AsyncLocalStorage (`renderToText` says why not).
 * Rendering is synchronous, so that two pages never share it.
 */

import { createContext, useContext, type Child } from 'hono/jsx'

import { grouped, listed } from '../../kernel/text.ts'
import type { FaultCode, Reason } from '../../kernel/faults.ts'
import { latestEntries } from '../../kernel/kept-answers.ts'
import { datesOf, englishDates, type SiteDates } from './dates.ts'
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
    number: grouped,
    form: ({ one, other }, count) => (count === 1 ? (one ?? other) : other),
    list: listed,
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
const made = latestEntries<AdminSpeech>(100)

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
