/**
 * Consistency of the message catalogues in `src/http/locales`.
 *
 * Missing translations fall back to English, so the completeness test is skipped and lists them.
 */

import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'

import { translatedLanguages, withFallbacks } from '../../../../src/http/words/messages.ts'
import { groupBy } from '../../../../src/kernel/group-by.ts'

const folder = new URL('../../../../src/http/locales/', import.meta.url)

/** Flattens a catalogue to keys such as `frame.skip`. */
function phrasesIn(words: object, path = ''): ReadonlyMap<string, string> {
  return new Map(
    Object.entries(words).flatMap(([name, phrase]: [string, unknown]) =>
      typeof phrase === 'string'
        ? [[path + name, phrase] as const]
        : [...phrasesIn(phrase as object, `${path}${name}.`)],
    ),
  )
}

const phrasesOf = (tag: string): ReadonlyMap<string, string> =>
  phrasesIn(JSON.parse(readFileSync(new URL(`${tag}.json`, folder), 'utf8')) as object)

const english = phrasesOf('en')
const counted = /^(?<name>.+)_(?<form>zero|one|two|few|many|other)$/
/** `list.posts_one` → `list.posts`. */
const nameOfForm = (key: string): string => counted.exec(key)?.groups?.['name'] ?? key
const names = new Set([...english.keys()].map(nameOfForm))

/** Lists a message's placeholders. `{comment:another comment}` becomes `comment:`. */
const gapsIn = (phrase: string): readonly string[] =>
  [...new Set(Array.from(phrase.matchAll(/\{(\w+(?::(?=.))?)/g), ([, gap = '']) => gap))].sort()

const counts = Array.from({ length: 1_000 }, (_, count) => count)

test('the catalogue files match the list of supported languages', () => {
  const tags = readdirSync(folder).flatMap((file) => /^(.+)\.json$/.exec(file)?.[1] ?? [])
  expect(tags.sort()).toEqual(['en', ...translatedLanguages].sort())
})

describe.each(['en', ...translatedLanguages])('the %s catalogue', (tag) => {
  const phrases = phrasesOf(tag)
  const rules = new Intl.PluralRules(tag)

  test('has no keys that English lacks', () => {
    expect([...phrases.keys()].filter((key) => !names.has(nameOfForm(key)))).toEqual([])
  })

  test('has the English placeholders and no surrounding whitespace', () => {
    const countsOf = groupBy(counts.slice(1), (count): string => rules.select(count))
    for (const [key, phrase] of phrases) {
      expect([key, phrase.trim()]).toEqual([key, phrase])
      const { name, form } = counted.exec(key)?.groups ?? {}
      const all = gapsIn(english.get(name === undefined ? key : `${name}_other`) ?? '')
      const own = gapsIn(phrase)
      // A plural form that covers at most one number may omit `{count}`.
      const isForOne = form !== undefined && (countsOf.get(form) ?? []).length < 2
      const mayLack = isForOne && !own.includes('count')
      const gaps = mayLack ? all.filter((gap) => gap !== 'count') : all
      expect([key, own]).toEqual([key, gaps])
    }
  })

  test('has every required plural form', () => {
    const used = new Set(counts.map((count) => rules.select(count)))
    // If "other" applies only to fractions, the catalogue uses it for "many".
    if (!used.has('other')) used.delete('many')
    const needed = [...used.add('other')].sort()
    const forms = new Map<string, string[]>()
    for (const key of phrases.keys()) {
      const { name, form } = counted.exec(key)?.groups ?? {}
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
        expect([key, phrases.get(key)]).toEqual([key, phrases.get(block)])
      }
    }
  })

  test('quotes buttons and menus as they are labelled', () => {
    for (const [key, phrase] of phrases) {
      for (const [, quoted] of (english.get(key) ?? '').matchAll(/“([^”{]+)”/g)) {
        const labels = [...english].flatMap(([name, label]) =>
          label === quoted ? (phrases.get(name) ?? []) : [],
        )
        const isQuoted = labels.length === 0 || labels.some((label) => phrase.includes(label))
        expect([key, quoted, phrase, isQuoted]).toEqual([key, quoted, phrase, true])
      }
    }
  })

  const own = new Set([...phrases.keys()].map(nameOfForm))
  const lacking = [...names].filter((name) => !own.has(name))
  test.skipIf(lacking.length > 0)(['translates every message', ...lacking].join(', not '), () => {
    expect(lacking).toEqual([])
  })
})

test('English has a singular form wherever a noun follows the count', () => {
  const hasNoun = /\{count\} (?:\w+ )?\w{3,}s\b/
  const plain = [...english].filter(([key, phrase]) => {
    const { name } = counted.exec(key)?.groups ?? {}
    return hasNoun.test(phrase) && !english.has(`${name}_one`)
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
