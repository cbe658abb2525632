/**
 * The supported languages, their message catalogues, and placeholder interpolation. See `locales/README.md`.
 *
 *     { "list": { "posts_one": "{count} post", "posts_other": "{count} posts" } }  ─▶  messages.list.posts.one
 */

import { readFile } from 'node:fs/promises'

import type { Child } from 'hono/jsx'

import { languageTag } from '../../../common/validation/languages.ts'
import en from '../../../../locales/en.json' with { type: 'json' }

/** One message per plural category of the language (`Intl.PluralRules`). */
export type PluralForms = { readonly other: string } & {
  readonly [form in Exclude<Intl.LDMLPluralRule, 'other'>]?: string
}

type MessageTree<File> = {
  readonly [
    Key in keyof File as Key extends `${infer Name}_${Intl.LDMLPluralRule}` ? Name : Key
  ]: Key extends `${string}_${Intl.LDMLPluralRule}`
    ? PluralForms
    : File[Key] extends string
      ? string
      : MessageTree<File[Key]>
}

/** All messages of one language. */
export type Messages = MessageTree<typeof en>
export type AdminMessages = Messages['admin']

interface RawMessages {
  readonly [name: string]: string | RawMessages
}

/** Groups keys such as `posts_one` and `posts_other` into one plural message. */
function groupPlurals(file: RawMessages): RawMessages {
  const messages: Record<string, RawMessages | string> = {}
  for (const [key, message] of Object.entries(file)) {
    const [, name, form = ''] = /^(.+)_(zero|one|two|few|many|other)$/.exec(key) ?? []
    if (typeof message !== 'string') messages[key] = groupPlurals(message)
    else if (name === undefined) messages[key] = message
    else messages[name] = { ...(messages[name] as RawMessages | undefined), [form]: message }
  }
  return messages
}

export const english: Messages = groupPlurals(en) as unknown as Messages

/** Fills missing translations from the English catalogue. */
export function withFallbacks(source: RawMessages, fallbacks: RawMessages): RawMessages {
  const messages = Object.entries(fallbacks).map(([name, message]) => {
    const known = source[name]
    const isPhrase = typeof message === 'string' || typeof message['other'] === 'string'
    if (isPhrase) return [name, known ?? message]
    return [name, withFallbacks(typeof known === 'object' ? known : {}, message)]
  })
  return Object.fromEntries(messages) as RawMessages
}

/** @param tag - the name of a file in `locales`. */
export async function loadMessages(tag: string): Promise<Messages> {
  const text = await readFile(new URL(`../../../../locales/${tag}.json`, import.meta.url), 'utf8')
  const source = groupPlurals(JSON.parse(text) as RawMessages)
  return withFallbacks(source, english) as unknown as Messages
}

/** Matches `{name}` or `{name:text}`. */
const placeholder = /\{(\w+)(?::([^{}]*))?\}/g

const fromRightToLeft = /\p{sc=Arabic}|\p{sc=Hebrew}/u
/** Bidi isolates keep a Latin name's punctuation in place. Without them, `C++.` in Arabic would display as `.++C`. */
const isolateStart = '\u2068'
const isolateEnd = '\u2069'

export type PlaceholderValues = Readonly<Record<string, string>>

/** @param values - plain text. Braces in values are not interpolated. */
export function fill(message: string, values: PlaceholderValues): string {
  const isRtl = fromRightToLeft.test(message)
  return message.replace(placeholder, (_match, name: string, text: string | undefined) => {
    const value = values[name] ?? text ?? ''
    return isRtl && /\p{sc=Latin}/u.test(value) ? isolateStart + value + isolateEnd : value
  })
}

/** @param values - JSX elements, or for `{name:text}` a function that wraps the text in an element. */
export function fillWith(
  message: string,
  values: Readonly<Record<string, Child | ((text: string) => Child)>>,
): Child {
  const isRtl = fromRightToLeft.test(message)
  const children: Child[] = []
  let end = 0
  for (const { 0: match, 1: name = '', 2: text = '', index } of message.matchAll(placeholder)) {
    const value = values[name]
    children.push(message.slice(end, index))
    if (typeof value === 'function') children.push(value(text))
    else children.push(...(isRtl ? [isolateStart, value, isolateEnd] : [value]))
    end = index + match.length
  }
  children.push(message.slice(end))
  return children
}

/** Tags of all languages but English: each has its file in `locales`. */
export const translatedLanguages: readonly string[] = [
  ...['ar', 'cs', 'da', 'de', 'el', 'es', 'fa', 'fi', 'fr', 'he', 'hi', 'hu', 'id', 'it', 'ja'],
  ...['ko', 'nb', 'nl', 'pl', 'pt-BR', 'ro', 'ru', 'sv', 'tr', 'uk', 'vi', 'zh-Hans', 'zh-Hant'],
]

export interface Catalogue {
  /** The tag for dates and numbers. `de-AT` has its own formats but uses the `de` messages. */
  readonly tag: string
  readonly messages: Messages
}

/** @returns undefined if the language is English or has no translation. */
export async function loadCatalogue(language: string): Promise<Catalogue | undefined> {
  if (/^en\b/i.test(language)) return undefined
  const tag = languageTag(language)
  const file = tag && matchLanguage(tag, translatedLanguages)
  return file ? { tag, messages: await loadMessages(file) } : undefined
}

/** Nynorsk and unspecified Norwegian fall back to Bokmål. */
const norwegian = /^(?:no|nn)\b/

/**
 * `de-AT` → `de`, `zh-TW` → `zh-Hant`, `pt` → `pt-BR` rather than `pt-PT`.
 *
 * @returns undefined where none is the same language in the same script.
 */
export function matchLanguage(tag: string, available: readonly string[]): string | undefined {
  const source = tag.replace(norwegian, 'nb')
  const baseLanguage = (of: string): string | undefined => of.split('-', 1)[0]
  const same = available.filter((each) => baseLanguage(each) === baseLanguage(source))
  // Skip the slow `Intl.Locale` lookups if no language matches.
  if (same.length === 0) return undefined
  const requested = new Intl.Locale(source).maximize()
  const near = same
    .map((each) => ({ each, is: new Intl.Locale(each).maximize() }))
    .filter(({ is }) => is.script === requested.script)
  return (near.find(({ is }) => is.region === requested.region) ?? near[0])?.each
}

const rightToLeft = new Set(['ar', 'ckb', 'dv', 'fa', 'he', 'ps', 'sd', 'ug', 'ur', 'yi'])

export function isRightToLeft(language: string): boolean {
  return rightToLeft.has(language.split('-', 1)[0] ?? '')
}
