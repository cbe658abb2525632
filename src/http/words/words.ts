/**
 * The supported languages, their message catalogues, and placeholder interpolation. See `../locales/README.md`.
 *
 *     { "list": { "posts_one": "{count} post", "posts_other": "{count} posts" } }  ─▶  messages.list.posts.one
 */

import { readFile } from 'node:fs/promises'

import type { Child } from 'hono/jsx'

import { languageTag } from '../../kernel/languages.ts'
import en from '../locales/en.json' with { type: 'json' }

/** One message per plural category of the language (`Intl.PluralRules`). */
export type Forms = { readonly other: string } & {
  readonly [form in Exclude<Intl.LDMLPluralRule, 'other'>]?: string
}

type PhrasesOf<File> = {
  readonly [
    Key in keyof File as Key extends `${infer Name}_${Intl.LDMLPluralRule}` ? Name : Key
  ]: Key extends `${string}_${Intl.LDMLPluralRule}`
    ? Forms
    : File[Key] extends string
      ? string
      : PhrasesOf<File[Key]>
}

/** All messages of one language. */
export type Words = PhrasesOf<typeof en>
export type AdminWords = Words['admin']

interface Phrases {
  readonly [name: string]: string | Phrases
}

/** Groups keys such as `posts_one` and `posts_other` into one plural message. */
function withForms(file: Phrases): Phrases {
  const phrases: Record<string, Phrases | string> = {}
  for (const [key, phrase] of Object.entries(file)) {
    const [, name, form = ''] = /^(.+)_(zero|one|two|few|many|other)$/.exec(key) ?? []
    if (typeof phrase !== 'string') phrases[key] = withForms(phrase)
    else if (name === undefined) phrases[key] = phrase
    else phrases[name] = { ...(phrases[name] as Phrases | undefined), [form]: phrase }
  }
  return phrases
}

export const english: Words = withForms(en) as unknown as Words

/** Fills missing translations from the English catalogue. */
export function completed(own: Phrases, all: Phrases): Phrases {
  const phrases = Object.entries(all).map(([name, phrase]) => {
    const known = own[name]
    const isPhrase = typeof phrase === 'string' || typeof phrase['other'] === 'string'
    if (isPhrase) return [name, known ?? phrase]
    return [name, completed(typeof known === 'object' ? known : {}, phrase)]
  })
  return Object.fromEntries(phrases) as Phrases
}

/** @param tag - the name of a file in `../locales`. */
export async function wordsOf(tag: string): Promise<Words> {
  const text = await readFile(new URL(`../locales/${tag}.json`, import.meta.url), 'utf8')
  const own = withForms(JSON.parse(text) as Phrases)
  return completed(own, english) as unknown as Words
}

/** Matches `{name}` or `{name:text}`. */
const gap = /\{(\w+)(?::([^{}]*))?\}/g

const fromRightToLeft = /\p{sc=Arabic}|\p{sc=Hebrew}/u
/** Bidi isolates keep a Latin name's punctuation in place. Without them, `C++.` in Arabic would display as `.++C`. */
const [apart, together] = ['\u2068', '\u2069'] as const

export type Gaps = Readonly<Record<string, string>>

/** @param values - plain text. Braces in values are not interpolated. */
export function fill(phrase: string, gaps: Gaps): string {
  const isRtl = fromRightToLeft.test(phrase)
  return phrase.replace(gap, (_match, name: string, words: string | undefined) => {
    const put = gaps[name] ?? words ?? ''
    return isRtl && /\p{sc=Latin}/u.test(put) ? apart + put + together : put
  })
}

/** @param values - JSX elements, or for `{name:text}` a function that wraps the text in an element. */
export function fillWith(
  phrase: string,
  gaps: Readonly<Record<string, Child | ((words: string) => Child)>>,
): Child {
  const isRtl = fromRightToLeft.test(phrase)
  const children: Child[] = []
  let end = 0
  for (const { 0: match, 1: name = '', 2: words = '', index } of phrase.matchAll(gap)) {
    const put = gaps[name]
    children.push(phrase.slice(end, index))
    if (typeof put === 'function') children.push(put(words))
    else children.push(...(isRtl ? [apart, put, together] : [put]))
    end = index + match.length
  }
  children.push(phrase.slice(end))
  return children
}

/** Tags of all languages but English: each has its file in `../locales`. */
export const translated: readonly string[] = [
  ...['ar', 'cs', 'da', 'de', 'el', 'es', 'fa', 'fi', 'fr', 'he', 'hi', 'hu', 'id', 'it', 'ja'],
  ...['ko', 'nb', 'nl', 'pl', 'pt-BR', 'ro', 'ru', 'sv', 'tr', 'uk', 'vi', 'zh-Hans', 'zh-Hant'],
]

export interface Spoken {
  /** The tag for dates and numbers. `de-AT` has its own formats but uses the `de` messages. */
  readonly tag: string
  readonly words: Words
}

/** @returns undefined if the language is English or has no translation. */
export async function spokenIn(language: string): Promise<Spoken | undefined> {
  if (/^en\b/i.test(language)) return undefined
  const tag = languageTag(language)
  const file = tag && nearest(tag, translated)
  return file ? { tag, words: await wordsOf(file) } : undefined
}

/** Nynorsk and unspecified Norwegian fall back to Bokmål. */
const norwegian = /^(?:no|nn)\b/

/**
 * `de-AT` → `de`, `zh-TW` → `zh-Hant`, `pt` → `pt-BR` rather than `pt-PT`.
 *
 * @returns undefined where none is the same language in the same script.
 */
export function nearest(tag: string, among: readonly string[]): string | undefined {
  const own = tag.replace(norwegian, 'nb')
  const languageOf = (of: string): string | undefined => of.split('-', 1)[0]
  const same = among.filter((each) => languageOf(each) === languageOf(own))
  // Skip the slow `Intl.Locale` lookups if no language matches.
  if (same.length === 0) return undefined
  const asked = new Intl.Locale(own).maximize()
  const near = same
    .map((each) => ({ each, is: new Intl.Locale(each).maximize() }))
    .filter(({ is }) => is.script === asked.script)
  return (near.find(({ is }) => is.region === asked.region) ?? near[0])?.each
}

const rightToLeft = new Set(['ar', 'ckb', 'dv', 'fa', 'he', 'ps', 'sd', 'ug', 'ur', 'yi'])

export function isRightToLeft(language: string): boolean {
  return rightToLeft.has(language.split('-', 1)[0] ?? '')
}
