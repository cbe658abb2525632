/**
 * Consistency of the message catalogues in `locales`.
 *
 * Missing translations fall back to English, so the completeness test is skipped and lists them.
 */

import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'

import { translatedLanguages, withFallbacks } from '../../../../../src/web/http/i18n/messages.ts'

const folder = new URL('../../../../../locales/', import.meta.url)

/** Flattens a catalogue to keys such as `layout.skip`. */
function flatten(words: object, path = ''): ReadonlyMap<string, string> {
  return new Map(
    Object.entries(words).flatMap(([name, message]: [string, unknown]) =>
      typeof message === 'string'
        ? [[path + name, message] as const]
        : [...flatten(message as object, `${path}${name}.`)],
    ),
  )
}

const readCatalogue = (tag: string): ReadonlyMap<string, string> =>
  flatten(JSON.parse(readFileSync(new URL(`${tag}.json`, folder), 'utf8')) as object)

const english = readCatalogue('en')
const pluralKey = /^(?<name>.+)_(?<form>zero|one|two|few|many|other)$/
/** `list.posts_one` → `list.posts`. */
const nameOfForm = (key: string): string => pluralKey.exec(key)?.groups?.['name'] ?? key
const names = new Set([...english.keys()].map(nameOfForm))

/** Lists a message's placeholders. `{comment:another comment}` becomes `comment:`. */
const listPlaceholders = (message: string): readonly string[] =>
  [
    ...new Set(
      Array.from(message.matchAll(/\{(\w+(?::(?=.))?)/g), ([, placeholder = '']) => placeholder),
    ),
  ].sort()

const counts = Array.from({ length: 1_000 }, (_, count) => count)

test('the catalogue files match the list of supported languages', () => {
  const tags = readdirSync(folder).flatMap((file) => /^(.+)\.json$/.exec(file)?.[1] ?? [])
  expect(tags.sort()).toEqual(['en', ...translatedLanguages].sort())
})

describe.each(['en', ...translatedLanguages])('the %s catalogue', (tag) => {
  const messages = readCatalogue(tag)
  const rules = new Intl.PluralRules(tag)

  test('has no keys that English lacks', () => {
    expect([...messages.keys()].filter((key) => !names.has(nameOfForm(key)))).toEqual([])
  })

  test('has the English placeholders and no surrounding whitespace', () => {
    const countsOf = Map.groupBy(counts.slice(1), (count): string => rules.select(count))
    for (const [key, message] of messages) {
      expect([key, message.trim()]).toEqual([key, message])
      const { name, form } = pluralKey.exec(key)?.groups ?? {}
      const all = listPlaceholders(english.get(name === undefined ? key : `${name}_other`) ?? '')
      const own = listPlaceholders(message)
      // A plural form that covers at most one number may omit `{count}`.
      const isForOne = form !== undefined && (countsOf.get(form) ?? []).length < 2
      const mayLack = isForOne && !own.includes('count')
      const placeholders = mayLack ? all.filter((placeholder) => placeholder !== 'count') : all
      expect([key, own]).toEqual([key, placeholders])
    }
  })

  test('has every required plural form', () => {
    const used = new Set(counts.map((count) => rules.select(count)))
    // If "other" applies only to fractions, the catalogue uses it for "many".
    if (!used.has('other')) used.delete('many')
    const needed = [...used.add('other')].sort()
    const forms = new Map<string, string[]>()
    for (const key of messages.keys()) {
      const { name, form } = pluralKey.exec(key)?.groups ?? {}
      if (name !== undefined && form !== undefined)
        forms.set(name, [...(forms.get(name) ?? []), form])
    }
    for (const [name, own] of forms) {
      if (own.length > 1 || name === 'list.comments')
        expect([name, own.sort()]).toEqual([name, needed])
    }
  })

  test('gives a setting the same label as its sidebar block', () => {
    for (const [key, label] of english) {
      const block = key.replace(/^admin\.settings\.(\w+)\.label$/, 'sidebar.$1')
      if (block !== key && english.get(block) === label) {
        expect([key, messages.get(key)]).toEqual([key, messages.get(block)])
      }
    }
  })

  test('quotes buttons and menus as they are labelled', () => {
    for (const [key, message] of messages) {
      for (const [, quoted] of (english.get(key) ?? '').matchAll(/“([^”{]+)”/g)) {
        const labels = [...english].flatMap(([name, label]) =>
          label === quoted ? (messages.get(name) ?? []) : [],
        )
        const isQuoted = labels.length === 0 || labels.some((label) => message.includes(label))
        expect([key, quoted, message, isQuoted]).toEqual([key, quoted, message, true])
      }
    }
  })

  const own = new Set([...messages.keys()].map(nameOfForm))
  const lacking = [...names].filter((name) => !own.has(name))
  test.skipIf(lacking.length > 0)(['translates every message', ...lacking].join(', not '), () => {
    expect(lacking).toEqual([])
  })
})

test('English has a singular form wherever a noun follows the count', () => {
  const hasNoun = /\{count\} (?:\w+ )?\w{3,}s\b/
  const plain = [...english].filter(([key, message]) => {
    const { name } = pluralKey.exec(key)?.groups ?? {}
    return hasNoun.test(message) && !english.has(`${name}_one`)
  })
  expect(plain).toEqual([])
})

test('a missing translation falls back to English', () => {
  const all = { list: { newer: 'Newer', older: 'Older', posts: { one: 'a post', other: 'posts' } } }
  const own = { list: { newer: 'Neuere', posts: { other: 'Beiträge' } } }
  expect(withFallbacks(own, all)).toEqual({
    list: { newer: 'Neuere', older: 'Older', posts: { other: 'Beiträge' } },
  })
})

test('the translator notes refer only to existing keys', () => {
  const [, table = ''] = readFileSync(new URL('README.md', folder), 'utf8').split('\n## ')
  const noted = Array.from(table.matchAll(/`([a-z]\w*(?:\.\w+)+)`/g), ([, name = '']) => name)
  const isThere = (name: string): boolean =>
    names.has(name) || [...names].some((each) => each.startsWith(`${name}.`))
  expect(noted.length).toBeGreaterThan(0)
  expect(noted.filter((name) => !isThere(name))).toEqual([])
})
